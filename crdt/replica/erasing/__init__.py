"""Erases nodes and their history permanently.

An erasure is first an ordinary commit that syncs (`erasure_commit`). Each device then
scrubs the remaining copies from its own store (`node_scrub`, `store_scrub`), at a time
that `erasures` chooses. Erasures by other devices are detected in
`crdt.replica.staging`, and reverted in `crdt.replica.commands`.

Read first: `erasures`.
"""
