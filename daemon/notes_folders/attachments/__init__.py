"""Keeps the pictures and other files of a notes folder in step, beside its notes.

They are never merged, so they have a plan of their own. Read first:
`attachment_planning`, then `attachment_mirror`.
"""
