"""The replication log: each device's chain of envelopes, as stored on this device.

`outbox` appends this device's changes, `chains` stores all chains, and `reader` reads
them for peers. `acknowledgements` records what each peer has stored, which determines
what can be pruned. The envelope format is in `crdt.envelopes`.

Read first: `chains`.
"""
