"""Syncs folders of notes and other files with the graph, both ways.

`cycle` runs five stages for all files: `scan`, `reconcile`, its guard, `apply`, and
recording the `baseline`. The package `kinds` says how a file is read, written and
merged. Only `notes_disk` and `disk` touch files, and only `graph` the replica. Shared
folders with sealed files are in `daemon.sync.transfer_folders`. `disk.classifier`
decides which paths sync, and `path_states` explains that for one path. Read first:
`reconcile.plan`, then `cycle`.
"""
