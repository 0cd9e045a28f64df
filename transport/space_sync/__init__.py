"""The protocol by which two devices sync a space: its roster and its envelopes.

`session` is a state machine without I/O, built from `roster`, `sending`, `receiving`
and `progress`. Only `exchange` waits for the connection and the store. `circle_sync`
has the same structure, for circles.

Read first: `session`, then `frames`.
"""
