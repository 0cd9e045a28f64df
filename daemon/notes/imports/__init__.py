"""Reads folders and files into the graph, as often as they change.

A source is a folder or file that gives nodes, and an item is a part of it that gives
one node. `naming` decides which source a folder is, by its `likeness` to known ones,
and which keys its items get. `renames` finds items that only have another name.
`reading` takes a whole source into the graph, `changed_notes` single notes of it. What
of an item changes its node is decided in `crdt.graph.items`.
Read first: `reading`.
"""
