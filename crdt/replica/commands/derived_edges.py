"""Updates the derived edges of a node to match its text.

Rules of this file:
1. An explicit edge is deleted only when a link that stood for it is removed.
2. An explicitly deleted edge is recreated only by a new link.
"""

from collections.abc import Collection, Iterator, Sequence

import msgspec

from crdt.graph.commands import AddNode, DeriveEdges, ImportEdge, PutEdge
from crdt.graph.derived import DERIVED, is_derived
from crdt.graph.items import LinkPlace
from crdt.graph.origin import is_unused
from crdt.graph.records import Edge
from crdt.replica.commands.edges import put_edge, remove_edge
from crdt.replica.commands.nodes import put_node, visible_node
from crdt.replica.commands.outcome import Outcome
from crdt.replica.staging.write_batch import WriteBatch


def derive_edges(batch: WriteBatch, command: DeriveEdges) -> Outcome:
    """Stage the edges for a text's links, and delete those whose links are gone."""
    number, _ = visible_node(batch, command.key)
    others: dict[LinkPlace, tuple[int, Edge]] = {
        (edge.type, edge.target): (at, edge) for at, edge in _outgoing(batch, number)
    }
    missing = {each.key: each for each in command.missing}
    is_changed = False
    for link in command.links:
        place = link.type, link.target
        edge = others.pop(place)[1] if place in others else None
        is_new = place in command.new
        needed = missing.get(link.target)
        if needed and _may_add(batch, needed, edge, is_new=is_new):
            is_changed |= add_target(batch, needed, command.missing, command.beyond)
            # Read again, as recreating a trashed target deletes its edges.
            edge = batch.edge(_find(batch, number, place))
        is_due = _is_due(edge, link, is_new=is_new, may_mark=command.may_mark)
        if is_due and batch.is_visible(batch.index.keys.number(link.target)):
            derived = msgspec.structs.replace(link, metadata=DERIVED)
            is_changed |= put_edge(batch, derived, batch.now_ms).is_changed
    unlinked: list[str] = []
    for place, (at, other) in others.items():
        if not other.is_deleted and (is_derived(other) or place in command.gone):
            remove_edge(batch, at, other, DERIVED)
            unlinked.append(other.target)
    is_changed |= bool(unlinked)
    return Outcome(command.key, is_changed=is_changed, unlinked=tuple(unlinked))


def add_target(
    batch: WriteBatch,
    node: AddNode,
    missing: Collection[AddNode],
    beyond: Sequence[PutEdge],
) -> bool:
    """Stage a tag or placeholder, and the tags above it; return whether it is new."""
    if not put_node(batch, node).is_created:
        return False
    for edge in (each for each in beyond if each.source == node.key):
        for above in (each for each in missing if each.key == edge.target):
            add_target(batch, above, missing, beyond)
        if batch.is_visible(batch.index.keys.number(edge.target)):
            put_edge(batch, edge, batch.now_ms)
    return True


def _may_add(
    batch: WriteBatch, node: AddNode, edge: Edge | None, *, is_new: bool
) -> bool:
    """Whether to create a link's missing target, which a person may have deleted."""
    number = batch.index.keys.number(node.key)
    if batch.is_visible(number):
        return False
    if edge is None or edge.is_deleted:
        return edge is None or is_new or is_derived(edge)
    former = batch.node(number)
    return former is None or is_unused(former) or is_new


def _is_due(
    edge: Edge | None, link: PutEdge | ImportEdge, *, is_new: bool, may_mark: bool
) -> bool:
    """Whether a link's derived edge must be written, given the stored `edge`."""
    if edge is None:
        return True
    if edge.is_deleted:
        return is_new or is_derived(edge)
    if is_derived(edge):
        return edge.weight != link.weight
    return not edge.metadata and edge.weight == link.weight if may_mark else is_new


def _find(batch: WriteBatch, number: int, place: LinkPlace) -> int:
    return batch.index.find_edge(number, place[0], batch.index.keys.number(place[1]))


def _outgoing(batch: WriteBatch, number: int) -> Iterator[tuple[int, Edge]]:
    for at in batch.index.edges.outgoing(number):
        if (edge := batch.edge(at)) is not None:
            yield at, edge
