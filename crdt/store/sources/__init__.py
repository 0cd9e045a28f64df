"""The database tables that record the last known state of imported and synced files.

`given_items` stores what each item of a source contained when it was last read, and
`notes_folders` the baseline of each synced folder. The files themselves are read in
`daemon.notes`.

Read first: `given_items`, then `notes_folders`.
"""
