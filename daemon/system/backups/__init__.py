"""Writes backups, on request and on a schedule.

`backup_writer` makes one backup of all spaces, and `backups` repeats that and deletes
old ones. `automatic_backups` does so unasked. The file format is in
`crdt.replica.backup`.

Read first: `backup_writer`.
"""
