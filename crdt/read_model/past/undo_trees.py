"""Finds the `child` edges that an undo must leave alone, so that a tree stays whole."""

from collections import defaultdict
from collections.abc import Container, Iterable

import msgspec

from crdt.graph.placements import claims_in
from crdt.graph.records import Edge


class ReplacedChildEdge(msgspec.Struct, frozen=True):
    """A `child` edge that a step made or deleted."""

    number: int
    edge: Edge
    """The edge's current state."""
    was_present: bool
    can_revert: bool
    """Whether nobody changed it since, and its source is visible after the undo."""


def kept_child_edges(
    edges: Iterable[ReplacedChildEdge], new_topics: Container[str]
) -> set[int]:
    """Return the numbers of the edges that the undo does not change.

    A move is undone with both its edges or not at all. The edge to a new topic stays:
    it is hidden with the topic, and needed if another device keeps that.
    """
    by_target = defaultdict[str, list[ReplacedChildEdge]](list)
    for each in edges:
        by_target[each.edge.target].append(each)
    kept: set[int] = set()
    for target, group in by_target.items():
        left = [each for each in group if each.was_present]
        made = [each for each in group if not each.was_present]
        is_move = left and made and any(claims_in(e.edge.metadata) for e in group)
        can_revert = all(any(e.can_revert for e in side) for side in (left, made))
        if target in new_topics or (is_move and not can_revert):
            kept.update(each.number for each in group)
    return kept
