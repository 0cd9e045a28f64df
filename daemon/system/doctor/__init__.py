"""Checks a home and its machine for `fractality doctor`.

It only reads, so it can run beside the daemon. Read first: `doctor`.
"""
