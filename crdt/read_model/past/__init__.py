"""Node history: what each change replaced, for versions, undo and the trash.

`node_past` stores it, `history` queries it, and `thinning` keeps it within its size
limit. `undo_plan` and `erasure_plan` only compute what to change; `crdt.replica` makes
the change.

Read first: `node_past`.
"""
