"""The membership of spaces and circles, computed from a log of signed statements.

`statement` encodes the entries, `rules` says who may make which, and `conflicts`
resolves concurrent ones. `roster` is the result, and `epochs` distributes the keys.
Modules named `circle_…` apply only to circles. Storage is in `crdt.store`.

Read first: `statement_kinds`, then `roster`.
"""
