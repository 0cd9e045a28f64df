"""Exchanges a circle's records with offline members, through mailboxes at relays.

The code calls a mailbox a box. `circle_boxes` runs one `exchange` for each relay, and
`ticket_boxes` holds join requests while the inviter is offline. Incoming records are
validated by `daemon.circles.records`, as on a connection.

Read first: `circle_boxes`, then `exchange`.
"""
