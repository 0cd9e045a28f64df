"""Writes backups, on request and by schedule.

The file format is in `crdt.replica.backup`. Read first: `backup_writer`.
"""
