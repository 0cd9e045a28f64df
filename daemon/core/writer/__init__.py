"""Runs the thread that owns the graph's replica, and all work on it.

Other packages give the owner work and wait for it. Read first: `owner`, then `upkeep`.
"""
