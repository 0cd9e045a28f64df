"""Converts a relay's backup in an earlier format, so that `restoring` knows only one.

Read first: `dumps`.
"""
