"""Reads and stages `child` edges with their claims, see `crdt.graph.placements`."""

from collections.abc import Collection, Iterable, Iterator, Sequence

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
from crdt.ids import NodeKey, edge_id
from crdt.read_model.past.node_past import last_step
from crdt.replica.commands.nodes import to_trash
from crdt.replica.staging.write_batch import WriteBatch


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


def claims_of(batch: WriteBatch, edge: Edge) -> list[PlacementClaim]:
    """Return the claims of an edge, none for a plain link.

    Devices up to 0.5.0 and programs move a node without claims: they make one edge
    and delete another in the same transaction. Such a move gets the claims here.
    """
    if claims := claims_in(edge.metadata):
        return claims
    siblings = edges_to(batch, edge.target)
    if all(each.version == 1 for each in siblings):
        return []
    history = _EdgeHistory(batch, siblings)
    made_ms = history.times[edge.id].made_ms
    replaced = history.replaced(edge, made_ms)
    stamps = (claim.stamp for each in replaced for claim in claims_in(each.metadata))
    stamp = next_stamp(stamps, made_ms)
    placements = history.placements(replaced, made_ms)
    return [PlacementClaim(each, stamp, is_move=True) for each in sorted(placements)]


def placements_of(batch: WriteBatch, edge: Edge) -> set[str]:
    """Return the placements that an edge holds; a plain link has one of its own."""
    claimed = {claim.placement for claim in claims_of(batch, edge)}
    return claimed or {short_id(edge.id, times_of(batch, edge).revived_ms)}


def named_claims(batch: WriteBatch, edge: Edge) -> list[PlacementClaim]:
    """Return the claims that an edge must have when it is changed in place."""
    return claims_of(batch, edge) or naming_claims(placements_of(batch, edge))


def write_inferred_claims(batch: WriteBatch, children: Iterable[NodeKey]) -> None:
    """Stage the claims of moves that had none, before other edges get new ones."""
    for child in children:
        edges = parent_edges(batch, child)
        for edge, claims in [(edge, claims_of(batch, edge)) for edge in edges]:
            if claims and not claims_in(edge.metadata):
                metadata = with_claims(edge.metadata, claims)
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
    """Stage an edge as deleted. It still names its placements, in case it returns."""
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
    """Stage that nodes which were just deleted went as a branch."""
    deletion = new_nonce(batch) if keys else ""
    for key in sorted(keys):
        if (node := batch.node(batch.index.keys.number(key))) is not None:
            present = (each for each in edges_from(batch, key) if not each.is_deleted)
            inner = (edge.id for edge in present if edge.target in keys)
            batch.write_entries(key, branch_entry(node, deletion, inner))


class _EdgeHistory:
    """When the `child` edges to one node were made and deleted."""

    def __init__(self, batch: WriteBatch, edges: Sequence[Edge]) -> None:
        self._edges = edges
        self.times = {edge.id: times_of(batch, edge) for edge in edges}

    def replaced(self, edge: Edge, made_ms: int) -> list[Edge]:
        """Return the edges that were deleted when this one alone was made."""
        others = [each for each in self._edges if each.id != edge.id]
        if any(self.times[each.id].made_ms == made_ms for each in others):
            return []
        return [each for each in others if made_ms in self.times[each.id].deleted_ms]

    def placements(self, edges: Iterable[Edge], deleted_ms: int) -> set[str]:
        """Return the placements that edges held when they were deleted."""
        found: set[str] = set()
        waiting = [(edge, deleted_ms) for edge in edges]
        while waiting:
            found.update(self._follow(*waiting.pop(), waiting))
        return found

    def _follow(
        self, edge: Edge, deleted_ms: int, waiting: list[tuple[Edge, int]]
    ) -> Iterator[str]:
        """Yield the placements of an edge, or queue the edges that it replaced."""
        if claims := claims_in(edge.metadata):
            yield from (claim.placement for claim in claims)
            return
        times = self.times[edge.id]
        revived_ms = times.revived_ms
        if revived_ms is not None and revived_ms > deleted_ms:
            # It was made again since. Only its first life can still be traced.
            revived_ms = None if deleted_ms == min(times.deleted_ms) else deleted_ms
        made_ms = edge.created_ms if revived_ms is None else revived_ms
        earlier = self.replaced(edge, made_ms) if made_ms < deleted_ms else []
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
