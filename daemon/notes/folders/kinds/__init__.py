"""Says how each kind of file is read, written and merged.

Read first: `handler`.
"""
