"""Erases nodes and their versions for good, and scrubs the store of their remains.

How another device's erasure is noted or undone is in the neighbouring folders. Begin
with `erasures`.
"""
