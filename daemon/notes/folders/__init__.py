"""Syncs a folder of notes and attachments with the graph, in both directions.

`cycle` runs four stages, each in a package: it reads the changed files (`scan`), says
which notes they are (`match`), decides what to do (`plan`), and does it (`apply`). The
`baseline` records the result.
`kinds` says how each kind of file is read, written and merged. `disk.classifier`
decides which paths sync, and `path_states` explains that to the user.

Only `notes_disk` and `disk` touch files, and only `graph` touches the replica. `ledger`
does both, to keep a log of the baseline with the files. Folders of encrypted changes
are a different feature: `daemon.sync.transfer_folders`.

Read first: `plan.planner`, then `cycle`.
"""
