"""Compact in-memory indexes of the graph, for traversals and searches.

`graph_index` holds keys, edges and energy as arrays, and `traversal` walks them.
`sign_index` and `passage_index` find candidates for a vector search. Nothing here reads
the store: `crdt.read_model` loads, saves and updates the indexes.

Read first: `graph_index`, then `traversal`.
"""
