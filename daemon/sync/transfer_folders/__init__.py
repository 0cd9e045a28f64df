"""Syncs devices through a synced or removable folder, such as a USB stick.

`folder_list` manages the list of them, and `exchange` reads and writes one. What to
read and write is decided in `transport.folder_sync`.

Read first: `exchange`, then `folder_list`.
"""
