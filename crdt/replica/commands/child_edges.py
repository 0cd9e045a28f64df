"""Reads and stages `child` edges with their claims, see `crdt.graph.placements`."""

from collections.abc import Collection, Iterable, Iterator
from functools import cache, partial
from typing import Final

from msgspec.structs import replace

from crdt.graph.branch_deletions import branch_entry
from crdt.graph.origin import as_used
from crdt.graph.placements import (
    DEVICE_CHARACTERS,
    PlacementClaim,
    claims_in,
    naming_claims,
    next_stamp,
    short_id,
    with_claims,
    without_claims,
)
from crdt.graph.records import DEFAULT_EDGE_TYPE, Edge, Metadata, is_same_edge
from crdt.graph.schema import EdgeTimes, edge_times, next_version
from crdt.ids import EdgeId, NodeKey, edge_id
from crdt.read_model.past.node_past import last_step
from crdt.replica.commands.nodes import to_trash
from crdt.replica.staging.write_batch import WriteBatch

MAX_PARENTS: Final = 500
MAX_ANCESTORS: Final = 10_000
"""Maximum ancestors visited per change. `child` is also the default edge type, so such
edges need not form a tree.
"""


def edges_to(batch: WriteBatch, child: str) -> list[Edge]:
    """Return the `child` edges that end at a node, also deleted ones."""
    return _read(batch, batch.index.edges.incoming(batch.index.keys.number(child)))


def edges_from(batch: WriteBatch, parent: str) -> list[Edge]:
    """Return the `child` edges that begin at a node, also deleted ones."""
    return _read(batch, batch.index.edges.outgoing(batch.index.keys.number(parent)))


def parent_edges(batch: WriteBatch, child: str) -> list[Edge]:
    """Return the present `child` edges from visible nodes to a node."""
    present = (edge for edge in edges_to(batch, child) if not edge.is_deleted)
    return [edge for edge in present if is_visible(batch, edge.source)]


def child_edges(batch: WriteBatch, parent: str) -> list[Edge]:
    """Return the present `child` edges from a node to visible ones."""
    present = (edge for edge in edges_from(batch, parent) if not edge.is_deleted)
    return [edge for edge in present if is_visible(batch, edge.target)]


def find_edge(batch: WriteBatch, parent: str, child: str) -> Edge | None:
    """Return the `child` edge between two nodes, also a deleted one."""
    return batch.edge(_number(batch, parent, child))


def is_visible(batch: WriteBatch, key: str) -> bool:
    """Whether a node is visible, with the changes of the batch."""
    return batch.is_visible(batch.index.keys.number(key))


def new_nonce(batch: WriteBatch) -> str:
    """Return an id that no other step of any device has."""
    step = last_step(batch.connection), len(batch.events)
    return short_id(batch.client_id)[:DEVICE_CHARACTERS] + short_id(batch.now_ms, step)


def times_of(batch: WriteBatch, edge: Edge) -> EdgeTimes:
    """Return when an edge was made and deleted."""
    entries = {} if edge.version == 1 else batch.edge_entries(edge)
    return edge_times(edge, entries)


def parent_history(batch: WriteBatch, child: str) -> list[Edge]:
    """Return all `child` edges to a node; none if they are too many for a topic."""
    index = batch.index
    kind = index.edge_type_number(DEFAULT_EDGE_TYPE)
    incoming = index.edges.incoming(index.keys.number(child))
    numbers = [number for number in incoming if index.edges.types[number] == kind]
    return _read(batch, numbers) if len(numbers) <= MAX_PARENTS else []


def claims_by_edge(
    batch: WriteBatch, edges: Iterable[Edge]
) -> dict[EdgeId, list[PlacementClaim]]:
    """Return the placement claims of `child` edges; a plain link has none.

    A program can move a node without claims: it makes one edge and deletes another in
    the same transaction. Such a move gets its claims here.
    """
    history = cache(partial(_EdgeHistory, batch))
    return {
        edge.id: claims_in(edge.metadata) or history(edge.target).claims(edge)
        for edge in edges
    }


def claims_of(batch: WriteBatch, edge: Edge) -> list[PlacementClaim]:
    """Return a `child` edge's claims to tree positions, stored or inferred."""
    return claims_by_edge(batch, [edge])[edge.id]


def placements_of(batch: WriteBatch, edge: Edge) -> set[str]:
    """Return the ids of the tree positions that an edge claims, or its implicit one."""
    claimed = {claim.placement for claim in claims_of(batch, edge)}
    return claimed or {short_id(edge.id, times_of(batch, edge).revived_ms)}


def named_claims(batch: WriteBatch, edge: Edge) -> list[PlacementClaim]:
    """Return the placement claims that an edge must have when changed in place."""
    return claims_of(batch, edge) or naming_claims(placements_of(batch, edge))


def write_inferred_claims(batch: WriteBatch, children: Iterable[NodeKey]) -> None:
    """Stage placement claims for moves without any, before other edges get new ones."""
    for child in children:
        edges = parent_edges(batch, child)
        claims = claims_by_edge(batch, edges)
        for edge in edges:
            if claims[edge.id] and not claims_in(edge.metadata):
                metadata = with_claims(edge.metadata, claims[edge.id])
                put_child(batch, (edge.source, child), metadata, edge.weight)


def put_child(
    batch: WriteBatch,
    ends: tuple[NodeKey, NodeKey],
    metadata: Metadata,
    weight: float = 1.0,
) -> None:
    """Stage the edge from a parent to a child as present, with these values."""
    parent, child = ends
    number = _number(batch, parent, child)
    if not number:
        # Claims stay out of the base entry: a concurrent creation can replace that.
        identity = edge_id(parent, DEFAULT_EDGE_TYPE, child)
        values = DEFAULT_EDGE_TYPE, weight, without_claims(metadata), batch.now_ms, 1
        numbers = batch.index.keys.number(parent), batch.index.keys.number(child)
        number = batch.create_edge(Edge(identity, parent, child, *values), numbers)
    _change(batch, number, weight=weight, metadata=metadata, is_deleted=False)


def remove_child(batch: WriteBatch, edge: Edge, placements: Iterable[str]) -> None:
    """Stage a `child` edge's deletion, keeping its tree position ids for a restore."""
    metadata = with_claims(edge.metadata, naming_claims(placements))
    number = _number(batch, edge.source, edge.target)
    _change(batch, number, metadata=metadata, is_deleted=True)


def trash_branch(batch: WriteBatch, keys: Collection[NodeKey]) -> None:
    """Stage that visible nodes go to the trash together, with the edges among them."""
    for key in keys:
        number = batch.index.keys.number(key)
        if (node := batch.node(number)) is not None:
            to_trash(batch, number, node, as_used(node.metadata))
    mark_branch(batch, keys)


def mark_branch(batch: WriteBatch, keys: Collection[NodeKey]) -> None:
    """Mark just deleted nodes as deleted together, as one branch."""
    deletion = new_nonce(batch) if keys else ""
    for key in sorted(keys):
        if (node := batch.node(batch.index.keys.number(key))) is not None:
            present = (each for each in edges_from(batch, key) if not each.is_deleted)
            inner = (edge.id for edge in present if edge.target in keys)
            batch.write_entries(key, branch_entry(node, deletion, inner))


class _EdgeHistory:
    """When the `child` edges to one node were made and deleted."""

    def __init__(self, batch: WriteBatch, child: NodeKey) -> None:
        edges = parent_history(batch, child)
        has_changes = len(edges) > 1 and any(edge.version > 1 for edge in edges)
        self._edges = edges if has_changes else []
        self._times = {edge.id: times_of(batch, edge) for edge in self._edges}

    def claims(self, edge: Edge) -> list[PlacementClaim]:
        """Infer the placement claims of an edge that has none in its metadata."""
        if edge.id not in self._times:
            return []
        made_ms = self._times[edge.id].made_ms
        replaced = self._replaced(edge, made_ms)
        stamps = (claim.stamp for e in replaced for claim in claims_in(e.metadata))
        stamp = next_stamp(stamps, made_ms)
        placements = sorted(self._placements(replaced, made_ms))
        return [PlacementClaim(each, stamp, is_move=True) for each in placements]

    def _replaced(self, edge: Edge, made_ms: int) -> list[Edge]:
        """Return the edges deleted at `made_ms`, if only `edge` was created then."""
        others = [each for each in self._edges if each.id != edge.id]
        if any(self._times[each.id].made_ms == made_ms for each in others):
            return []
        return [each for each in others if made_ms in self._times[each.id].deleted_ms]

    def _placements(self, edges: Iterable[Edge], deleted_ms: int) -> set[str]:
        """Return the tree position ids that edges had when they were deleted."""
        found: set[str] = set()
        waiting = [(edge, deleted_ms) for edge in edges]
        seen: set[tuple[EdgeId, int]] = set()
        while waiting:
            edge, time_ms = waiting.pop()
            if (edge.id, time_ms) not in seen:
                seen.add((edge.id, time_ms))
                found.update(self._follow(edge, time_ms, waiting))
        return found

    def _follow(
        self, edge: Edge, deleted_ms: int, waiting: list[tuple[Edge, int]]
    ) -> Iterator[str]:
        """Yield a deleted edge's tree position ids, or add the edges from which it
        inherited them to `waiting`.
        """
        if claims := claims_in(edge.metadata):
            yield from (claim.placement for claim in claims)
            return
        times = self._times[edge.id]
        revived_ms = times.revived_ms
        if revived_ms is not None and revived_ms > deleted_ms:
            # The edge was restored since. Only its first deletion can still be traced.
            revived_ms = None if deleted_ms == min(times.deleted_ms) else deleted_ms
        made_ms = edge.created_ms if revived_ms is None else revived_ms
        earlier = self._replaced(edge, made_ms) if made_ms < deleted_ms else []
        waiting += ((each, made_ms) for each in earlier)
        if not earlier:
            yield short_id(edge.id, revived_ms)


def _number(batch: WriteBatch, parent: str, child: str) -> int:
    number = batch.index.keys.number
    return batch.index.find_edge(number(parent), DEFAULT_EDGE_TYPE, number(child))


def _read(batch: WriteBatch, numbers: Iterable[int]) -> list[Edge]:
    types, child = (
        batch.index.edges.types,
        batch.index.edge_type_number(DEFAULT_EDGE_TYPE),
    )
    found = (batch.edge(number) for number in numbers if types[number] == child)
    return [edge for edge in found if edge is not None]


def _change(batch: WriteBatch, number: int, **changes: object) -> None:
    before = batch.edge(number)
    if before is not None:
        after = replace(before, version=next_version(before.version), **changes)
        if not is_same_edge(before, after):
            batch.change_edge(number, before, after)
