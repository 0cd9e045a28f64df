"""Brings devices together that are on at the same time: calls, and passed-on links.

Nothing here is stored, and nothing can be read. Read first: `meetings`, then `passing`.
"""
