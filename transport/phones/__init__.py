"""Encodes and seals what a phone and its daemon say to each other.

Nothing here waits: the daemon's API carries it. Read first: `sealing`.
"""
