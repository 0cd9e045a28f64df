"""The protocol by which two members of a circle sync their sets of records.

`session` is a state machine without I/O. It finds differences by range-based set
`reconciliation`, and spreads new records by `gossip`. Only `exchange` waits for the
connection and the store. `space_sync` has the same structure, for spaces.

Read first: `session`, then `frames`.
"""
