"""Decides when to dial a device and at which addresses, and explains failures.

`policy` is the state machine, which uses the `address_book` and a backoff per peer.
`endpoint` is the small HTTP server that receives signalling. The connection itself is
made in `transport.links`.

Read first: `policy`, then `endpoint`.
"""
