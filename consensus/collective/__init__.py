"""The algorithms of the collective map, which clusters the topics of many circles.

Each topic of a circle becomes one input record (`voices`). The vector space is
partitioned into `cells`, which a tree of centroids indexes (`centre_tree`). In each
cell, the clustering rule of a circle runs on a sample (`sampling`) and yields
`collective_nodes`. Storage and jobs are in `relay.collective`.

Specification: docs/protocol/collective-map.md. Read first: `voices`.
"""
