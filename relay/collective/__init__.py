"""Stores and serves the collective map, which clusters the topics of many circles.

Two jobs maintain it: `placing` assigns a circle's topics to cells, and `computing`
clusters a cell or splits it. `reading` answers queries, `pages` renders them, and the
`takedown` modules apply the operator's moderation. The algorithms are in
`consensus.collective`, and the tables in the migrations of `relay.open_circles`.

Read first: `collective_map`.
"""
