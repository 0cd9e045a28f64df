"""Measures two devices that sync a folder of notes, with Fractality and Syncthing.

`python -m bench.folder_sync FOLDER` takes any folder, and only reads it. Read first:
`workload`, then `programs`.
"""
