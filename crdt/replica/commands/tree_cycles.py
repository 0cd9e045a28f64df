"""Takes back moves that together formed a cycle of `child` edges.

No device allows a move or an attachment that closes a cycle. So a cycle is an accident
if it has two of them, and no plain link on it was made after the latest move.
"""

from collections import Counter, deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import cache, partial
from itertools import islice

from crdt.graph.placements import PlacementClaim, claims_in, next_stamp, with_claims
from crdt.graph.records import Edge
from crdt.ids import NodeKey
from crdt.replica.commands.child_edges import (
    MAX_ANCESTORS,
    claims_by_edge,
    claims_of,
    edges_to,
    find_edge,
    is_visible,
    named_claims,
    parent_edges,
    placements_of,
    put_child,
    remove_child,
    times_of,
)
from crdt.replica.staging.write_batch import WriteBatch

type _Parents = Callable[[NodeKey], Sequence[Edge]]


def break_cycles(batch: WriteBatch, keys: Iterable[NodeKey]) -> None:
    """Revert concurrent moves that formed a cycle among the ancestors of `keys`."""
    starts = [*keys]
    # A repair closes no cycle and removes an edge of one, so this ends.
    while moves := _closing_moves(batch, starts):
        for move in moves:
            if (parent := _former_ancestor(batch, move)) is not None:
                _take_back(batch, move, parent)
                break
        else:
            firsts = [each for each in moves if len(edges_to(batch, each.target)) == 1]
            if not firsts:
                return
            move = firsts[0]  # it had no parent before
            remove_child(batch, move, placements_of(batch, move))
        starts.append(move.source)


def _closing_moves(batch: WriteBatch, starts: Sequence[NodeKey]) -> list[Edge]:
    """Return the moves on accidental cycles above some nodes, the latest first."""
    parents = cache(partial(parent_edges, batch))
    above = islice(_ancestors(starts, parents), len(starts) + MAX_ANCESTORS)
    edges = _cyclic_edges({key: parents(key) for key in above})
    claims = claims_by_edge(batch, edges)
    stamps = {
        identity: max((claim.stamp for claim in each), default=0)
        for identity, each in claims.items()
    }
    if sum(stamp > 0 for stamp in stamps.values()) < 2:
        return []
    linked_ms = {e.id: times_of(batch, e).made_ms for e in edges if not stamps[e.id]}

    def is_closed(move: Edge, is_allowed: Callable[[Edge], bool]) -> bool:
        def allowed(key: NodeKey) -> list[Edge]:
            return [e for e in parents(key) if e.id in stamps and is_allowed(e)]

        return move.target in _ancestors([move.source], allowed)

    def is_accident(move: Edge) -> bool:
        stamp = stamps[move.id]
        is_move = any(claim.is_move for claim in claims[move.id])
        return (
            stamp > 0
            and (is_move or len(parents(move.target)) == 1)
            and is_closed(move, lambda edge: linked_ms.get(edge.id, 0) <= stamp)
            and not is_closed(move, lambda edge: edge.id in linked_ms)
        )

    moves = filter(is_accident, edges)
    return sorted(moves, key=lambda e: (stamps[e.id], e.target, e.source), reverse=True)


def _ancestors(starts: Iterable[NodeKey], parents: _Parents) -> Iterator[NodeKey]:
    """Yield `starts` and their ancestors, each once, the nearest first."""
    waiting = deque(dict.fromkeys(starts))
    seen = set(waiting)
    while waiting:
        key = waiting.popleft()
        yield key
        for edge in parents(key):
            if edge.source not in seen:
                seen.add(edge.source)
                waiting.append(edge.source)


def _cyclic_edges(parents: Mapping[NodeKey, Sequence[Edge]]) -> list[Edge]:
    """Return the edges that are on a cycle or above one; in a tree, none."""
    children = Counter(edge.source for edges in parents.values() for edge in edges)
    leaves = [key for key in parents if not children[key]]
    while leaves:
        for edge in parents.get(leaves.pop(), ()):
            children[edge.source] -= 1
            if not children[edge.source]:
                leaves.append(edge.source)
    return [edge for key, edges in parents.items() if children[key] for edge in edges]


def _former_ancestor(batch: WriteBatch, move: Edge) -> NodeKey | None:
    """Return a moved node's nearest former ancestor that is not now its descendant."""
    parents = cache(partial(parent_edges, batch))
    placements = placements_of(batch, move)

    def recency(edge: Edge) -> tuple[bool, bool, int, NodeKey]:
        is_same = any(each.placement in placements for each in claims_in(edge.metadata))
        deleted_ms = max(times_of(batch, edge).deleted_ms, default=0)
        return not edge.is_deleted, is_same, deleted_ms, edge.source

    def all_parents(key: NodeKey) -> list[Edge]:
        edges = (e for e in edges_to(batch, key) if key != move.target or e.is_deleted)
        return sorted(edges, key=recency, reverse=True)

    unrooted: list[NodeKey] = []
    for key in _ancestors([move.target], all_parents):
        above = {*_ancestors([key], parents)}
        if is_visible(batch, key) and move.target not in above:
            # A node that has lost its parents is no longer part of the map.
            if any(not edges_to(batch, each) for each in above):
                return key
            unrooted.append(key)
    return next(iter(unrooted), None)


def _take_back(batch: WriteBatch, move: Edge, parent: NodeKey) -> None:
    claims = claims_of(batch, move)
    stamp = next_stamp(claim.stamp for claim in claims)
    placements = sorted({claim.placement for claim in claims})
    claims = [PlacementClaim(each, stamp, is_move=True) for each in placements]
    edge = find_edge(batch, parent, move.target) or move
    if edge is not move and not edge.is_deleted:
        claims += named_claims(batch, edge)
    metadata = with_claims(edge.metadata, claims)
    put_child(batch, (parent, move.target), metadata, edge.weight)
    remove_child(batch, move, placements)
