"""Computes the positions of nodes in the graph view, which the code calls the land.

The method is landmark t-SNE. A sample of nodes, the beacons, is laid out once
(`planning`, `layout`) and then keeps its positions (`plan`). Every other node is placed
between the beacons that are most similar to it (`placing`). There is no I/O here:
`crdt.read_model.meaning.land_reader` supplies vectors and rows.

Read first: `plan`, then `land_table`.
"""
