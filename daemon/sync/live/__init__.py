"""Live editing: several clients edit the body of a node over the y-websocket protocol.

Links to other devices do not belong here. Read first: `y_protocol`, then `room`.
"""
