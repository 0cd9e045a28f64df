"""The data model: nodes, edges and energy, with their commands, events and limits.

`records` defines nodes and edges, and `schema` maps them to the entries of a Yjs shard.
Most other modules define one kind of metadata. All functions here are pure; SQL and
files belong in `crdt.store`.

Read first: `records`, then `schema`.
"""
