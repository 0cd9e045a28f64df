"""Erases nodes and their versions for good, and scrubs the store of their remains.

How another device's erasure is noted is in `crdt.replica.staging`, and how it is undone
in `crdt.replica.commands`. Begin with `erasures.py`.
"""
