"""A shared folder: its files, and the decisions what to read, write and delete there.

Nothing here touches a disk; the room folders of the daemon does. Read first: `view`,
then `writing`.
"""
