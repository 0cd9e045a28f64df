"""Collects the changes of one transaction in memory until they are committed.

`write_batch` is the unit of work. It uses `staged_rows` for the read model,
`staged_counts` for counts and the digest, and `staged_past` for node history. Commands
are interpreted in `crdt.replica.commands`, and envelopes in `crdt.replica.merge`.

Read first: `write_batch`.
"""
