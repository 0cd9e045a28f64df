"""The tables of circles: who is in them, their records, and this device's own notes.

Read first: `circles`.
"""
