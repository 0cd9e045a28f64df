"""Keeps the person's devices in step, and tells whether they are.

Circles do not belong here: see `daemon.circles`. Read first: `mesh`, then `sessions`.
"""
