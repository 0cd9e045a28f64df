"""Syncs a folder of notes and attachments with the graph, in both directions.

`cycle` runs five stages: it scans the disk (`scan`), makes a plan (`reconcile`), guards
against mass deletions, applies the plan (`apply`) and records the new `baseline`.
`kinds` says how each kind of file is read, written and merged. `disk.classifier`
decides which paths sync, and `path_states` explains that to the user.

Only `notes_disk` and `disk` touch files, and only `graph` touches the replica. `ledger`
does both, to keep a log of the baseline with the files. Folders of encrypted changes
are a different feature: `daemon.sync.transfer_folders`.

Read first: `reconcile.plan`, then `cycle`.
"""
