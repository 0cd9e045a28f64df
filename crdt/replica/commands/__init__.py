"""Checks commands, and stages what they change.

Commits belong to `crdt.replica.graph_writer`.
Read first: `execution`, then `nodes`.
"""
