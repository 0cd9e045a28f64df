"""The operator's tools to back up, restore and shard a relay's database.

`catalog` finds the tables, on which `backing_up`, `restoring` and `distributing` work.
Each job is the same on the embedded server, PostgreSQL, TimescaleDB and Citus. The
commands are in `daemon.cli`.

Read first: `catalog`, then `backup_folder`.
"""
