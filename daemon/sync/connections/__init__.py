"""Keeps connections to other devices, for `devices` and `circles`.

What is sent over them does not belong here. Read first: `connections`, then `calling`.
"""
