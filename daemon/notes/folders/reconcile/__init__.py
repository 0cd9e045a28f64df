"""Decides what to do with each file, without I/O.

Read first: `states`, then `plan`.
"""
