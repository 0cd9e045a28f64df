"""The protocol for sync through a transfer folder.

Each device writes a `manifest` of what it has. From its `view` of the folder, `reading`
and `writing` decide which files to read, write and delete. Nothing here touches a disk;
`daemon.sync.transfer_folders` does.

Read first: `view`, then `writing`.
"""
