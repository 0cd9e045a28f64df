"""Synchronises through a synced or removable folder, such as a USB stick.

The package folder_sync of transport decides, and this one reads, writes and waits. Read
first: `exchange`, then `shared_folders`.
"""
