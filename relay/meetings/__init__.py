"""Brings devices together that are on at the same time: calls, and relayed links.

Nothing here is stored, and nothing can be read. Read first: `meetings`, then `passing`.
"""
