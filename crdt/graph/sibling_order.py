"""Defines the order of the children of a node, from replicated data only.

A `child` edge has a number in its metadata `order`. Edges without a valid one come
after the others. Ties are broken by creation time, then by the key of the child.
"""

import math
from collections.abc import Iterator, Sequence
from typing import Final

from crdt.graph.records import DEFAULT_EDGE_TYPE, Edge, Metadata

ORDER: Final = "order"
type SiblingRank = tuple[float, int, str]
_MAX_ORDER: Final = 2**53
_MIN_GAP: Final = 2**-20
_RENUMBERED_GAP: Final = 2**-4
"""Leaves room for the next insertions."""
_MAX_PRECISE: Final = 2**30
"""Up to here, floats can tell numbers apart that differ by `_MIN_GAP`."""


def order_of(metadata: Metadata) -> float | None:
    """Return the `order` of an edge, or None if it has no valid one."""
    order = metadata.get(ORDER)
    if isinstance(order, bool) or not isinstance(order, int | float):
        return None
    return order if abs(order) <= _MAX_ORDER else None


def sibling_rank(metadata: Metadata, created_ms: int, child: str) -> SiblingRank:
    """Return the sort key of an edge among those with the same source."""
    order = order_of(metadata)
    return math.inf if order is None else order, created_ms, child


def edge_rank(edge: Edge) -> SiblingRank:
    return sibling_rank(edge.metadata, edge.created_ms, edge.target)


def with_ordered_children(edges: Sequence[Edge]) -> Iterator[Edge]:
    """Yield one node's outgoing edges, with the `child` edges in sibling order."""
    children = (edge for edge in edges if edge.type == DEFAULT_EDGE_TYPE)
    ordered = iter(sorted(children, key=edge_rank))
    return (next(ordered) if e.type == DEFAULT_EDGE_TYPE else e for e in edges)


def filled_orders(orders: Sequence[float | None]) -> list[float]:
    """Replace each None by a number between its neighbours.

    The given numbers must not decrease. Where there is no room between two of them,
    the following ones are renumbered until there is.
    """
    filled: list[float] = []
    while len(filled) < len(orders):
        start = len(filled)
        if (order := orders[start]) is not None:
            filled.append(order)
            continue
        low, gap = filled[-1] if filled else None, _MIN_GAP
        for end in range(start + 1, len(orders) + 1):
            high = orders[end] if end < len(orders) else None
            if high is None and end < len(orders):
                continue
            if numbers := _between(low, high, end - start, gap):
                filled += numbers
                break
            gap = _RENUMBERED_GAP
        else:
            return [*range(1, len(orders) + 1)]
    return filled


def _between(
    low: float | None, high: float | None, count: int, min_gap: float
) -> list[float]:
    """Return increasing numbers between two bounds, or none if they do not fit."""
    if max(abs(low or 0), abs(high or 0)) > _MAX_PRECISE:
        return []
    if low is None or high is None:
        first = 1 if low is None else math.floor(low) + 1
        if high is not None:
            first = math.ceil(high) - count
        return [*range(first, first + count)]
    gap = (high - low) / (count + 1)
    return [low + gap * step for step in range(1, count + 1)] if gap >= min_gap else []
