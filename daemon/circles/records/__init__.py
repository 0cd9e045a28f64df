"""A circle's records on this device, in the database and in memory.

`records` makes all changes and notifies listeners, `store` gives it access to the
database, and `sync_port` adapts it to a sync session. Validation rules are in
`consensus.circle_sets`, and connections in `daemon.circles.members`.

Read first: `records`.
"""
