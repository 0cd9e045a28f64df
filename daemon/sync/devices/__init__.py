"""Syncs a space with its other devices, and reports their status.

`mesh` is the entry point. `sessions` runs one sync session per connection, and
`sync_port` connects each to the replica. `peer_record` tracks what a peer has, from
which `status` derives a diagnosis. Circles sync separately, in `daemon.circles`.

Read first: `mesh`, then `sessions`.
"""
