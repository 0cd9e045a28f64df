"""The tables that say what files outside the graph held when they were last read.

Read first: `given_items`, then `notes_folders`.
"""
