"""Syncs devices through a synced or removable folder, such as a USB stick.

The code calls such a folder a shared folder. `shared_folders` manages the list of them,
and `exchange` reads and writes one. What to read and write is decided in
`transport.folder_sync`.

Read first: `exchange`, then `shared_folders`.
"""
