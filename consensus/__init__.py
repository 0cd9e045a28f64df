"""Clusters the posts of a circle by meaning, and analyses the votes on them.

A post is called a contribution in the code, and a cluster of similar posts (a topic) a
consensus node. `records` defines the signed records, `circle_sets` validates and holds
them, and `embedding` computes their vectors. `rule` finds the topics, and `opinions`,
`guests`, `collective` and `views` build on its result. `verify` recomputes a result
from a file.

Devices and relays both run this code, so storage and sync do not belong here.

Read first: `rule.resonance`.
"""
