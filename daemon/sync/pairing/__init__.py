"""Adds a device to a person's devices: the side that invites and the side that joins.

The protocol between them is in `transport.pairing`. Read first: `pairing`, then
`joining`.
"""
