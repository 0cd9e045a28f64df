"""The cryptographic keys of a person, a device and a space.

`crypto` wraps the primitives, `phrase` encodes the recovery phrase, and `identity` and
`space_keys` hold the keys. Membership is in `crdt.roster`, and key storage in
`crdt.store`.

Read first: `crypto`, then `identity`.
"""
