"""Commands that write, read, arrange and restore nodes.

Read first: `writing`.
"""
