"""Walks from a consensus node through the person's graph, with decaying resonance.

Rule: this is a breadth-first search. Each node is returned once, by a shortest path.
"""

from collections.abc import Callable, Iterable, Sequence

import msgspec

from crdt.ids import NodeKey

type TreeStep = tuple[NodeKey, str]
"""A node that an edge leads to, and the edge's type."""


class WalkLimits(msgspec.Struct, frozen=True):
    """The limits of a breadth-first search from a topic through a person's graph."""

    depth: int
    """The maximum number of edges from a root."""
    decay: float
    """The factor, 0 to 1, by which a node's score shrinks with each edge from
    a root.
    """
    min_score: float
    """Nodes with less resonance are left out."""
    limit: int
    """How many nodes are returned at most."""


class Branch(msgspec.Struct, frozen=True):
    """A node that the walk reached."""

    key: NodeKey
    parent: NodeKey | None
    edge_type: str | None
    """The type of the edge from the parent; None for a root."""
    depth: int
    resonance: float


def walk(
    roots: Sequence[NodeKey],
    steps: Callable[[NodeKey], Iterable[TreeStep]],
    reach: WalkLimits,
) -> list[Branch]:
    """Return the nodes that can be reached from `roots`, nearest first."""
    found: list[Branch] = []
    met = set(roots)
    level = [Branch(key, None, None, 0, 1.0) for key in dict.fromkeys(roots)]
    while level and level[0].resonance >= reach.min_score:
        found += level[: reach.limit - len(found)]
        depth = level[0].depth + 1
        if depth > reach.depth or len(found) == reach.limit:
            break
        resonance = reach.decay**depth
        following: list[Branch] = []
        for each in level:
            for key, edge_type in steps(each.key):
                if key not in met and len(following) < reach.limit:
                    met.add(key)
                    following.append(Branch(key, each.key, edge_type, depth, resonance))
        level = following
    return found
