"""The format and validation of envelopes: signed, encrypted batches of changes.

`batching` groups changes, `envelope` and `payload` encode them, and `validation` checks
what other devices send. Checkpoint parts and confirmations have similar formats, and
are defined here too. Storage is in `crdt.envelope_log`.

Read first: `envelope`, then `validation`.
"""
