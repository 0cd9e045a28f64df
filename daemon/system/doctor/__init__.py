"""Checks a home and its machine for `fractality doctor`.

`doctor` runs the checks, including those of the store (`store_examination`) and of
shared spaces (`space_examination`). It only reads, so it can run beside the daemon.

Read first: `doctor`.
"""
