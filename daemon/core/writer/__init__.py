"""Runs the writer thread, called the owner because it alone uses the replica.

Other packages submit work to `owner` and await the result. `event_log` keeps recent
events for subscribers, and `upkeep` maintains the store while the thread is idle. What
a write does is defined in `crdt.replica`.

Read first: `owner`, then `upkeep`.
"""
