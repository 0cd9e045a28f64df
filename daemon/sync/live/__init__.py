"""Live editing: several clients edit a node's body over the y-websocket protocol.

`bodies` keeps one `room` for each open body, with one `editor` per client. Edits reach
other devices by ordinary sync, which is in `daemon.sync.devices`.

Read first: `y_protocol`, then `room`.
"""
