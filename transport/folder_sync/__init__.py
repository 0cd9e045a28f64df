"""A shared folder: its files, and the decisions what to read, write and delete there.

Nothing here touches a disk; `daemon.sync.transfer_folders` does. Read first: `view`,
then `writing`.
"""
