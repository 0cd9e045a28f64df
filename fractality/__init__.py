"""The start of the command `fractality`, under a name that nobody else uses.

Read first: `launcher`.
"""
