"""Stages the edits of a tree, all of them or none."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from typing import Final

import msgspec

from crdt.graph.commands import (
    DeleteEdge,
    EditTree,
    MoveNodes,
    PatchNode,
    PutBody,
    PutEdge,
)
from crdt.graph.derived import without_mark
from crdt.graph.placements import (
    ATTACHED,
    PlacementClaim,
    claims_in,
    naming_claims,
    next_stamp,
    short_id,
    with_claims,
)
from crdt.graph.records import Edge, Metadata
from crdt.graph.sibling_order import ORDER, edge_rank, filled_orders, order_of
from crdt.graph.tree_edits import CROSS_LINK, MoveTopic
from crdt.ids import NodeKey
from crdt.read_model.past.node_past import last_step
from crdt.replica.commands.bodies import put_body
from crdt.replica.commands.child_edges import (
    MAX_ANCESTORS,
    claims_by_edge,
    find_edge,
    named_claims,
    new_nonce,
    placements_of,
    put_child,
    remove_child,
    trash_branch,
    write_inferred_claims,
)
from crdt.replica.commands.edges import delete_edge, put_edge
from crdt.replica.commands.nodes import patch_node, put_node
from crdt.replica.commands.outcome import Outcome
from crdt.replica.commands.tree_draft import DraftEdge, TreeDraft
from crdt.replica.staging.write_batch import WriteBatch

_MAX_TOUCHED: Final = 32


class _PlannedEdge(msgspec.Struct, frozen=True):
    ends: tuple[NodeKey, NodeKey]
    metadata: Metadata
    weight: float


def edit_tree(batch: WriteBatch, command: EditTree) -> Outcome:
    """Stage tree edits as one undo step, whose number is in the outcome."""
    if not stage_edits(batch, command):
        return Outcome(command.root, is_changed=False)
    batch.past.write()
    return Outcome(command.root, step=last_step(batch.connection))


def move_nodes(batch: WriteBatch, command: MoveNodes) -> Outcome:
    """Detach nodes from all their parents, and append them to a new parent."""
    edits = [MoveTopic(key, None, command.parent) for key in command.keys]
    is_changed = stage_edits(batch, EditTree(root=command.parent, edits=edits))
    return Outcome(command.parent, is_changed=is_changed)


def stage_edits(batch: WriteBatch, command: EditTree) -> bool:
    """Stage edits, and return whether they change anything."""
    draft = TreeDraft(batch, command.root, command.scope)
    for edit in command.edits:
        draft.apply(edit)
    # Claims depend on the edges as they were, so all are computed before any changes.
    planned = _EdgePlanner(batch, draft).planned()
    removed = [
        (edge, placements_of(batch, edge))
        for parent, child in draft.left
        if parent not in draft.parents(child)
        if (edge := find_edge(batch, parent, child)) and not edge.is_deleted
    ]
    events = len(batch.events)
    changed = [*(each.ends[1] for each in planned), *(e.target for e, _ in removed)]
    write_inferred_claims(
        batch, [k for k in dict.fromkeys(changed) if k not in draft.added]
    )
    for node in draft.added.values():
        put_node(batch, node)
    for key, label in draft.labels.items():
        patch_node(batch, PatchNode(key, label))
    for key, text in draft.bodies.items():
        put_body(batch, PutBody(key, text))
    for ends, is_linked in draft.links.items():
        _stage_link(batch, *ends, is_linked=is_linked)
    for each in planned:
        put_child(batch, each.ends, each.metadata, each.weight)
    for edge, placements in removed:
        remove_child(batch, edge, placements)
    trash_branch(batch, draft.trashed)
    return len(batch.events) > events


def _stage_link(
    batch: WriteBatch, source: str, target: str, *, is_linked: bool
) -> None:
    number = batch.index.keys.number
    edge = batch.edge(batch.index.find_edge(number(source), CROSS_LINK, number(target)))
    if edge is None or edge.is_deleted:
        if is_linked:
            put_edge(batch, PutEdge(source, target, CROSS_LINK), batch.now_ms)
    elif not is_linked:
        delete_edge(batch, DeleteEdge(edge.id))


class _EdgePlanner:
    """Computes the values of the edges that a draft adds or changes."""

    def __init__(self, batch: WriteBatch, draft: TreeDraft) -> None:
        self._batch = batch
        self._draft = draft
        self._placed = {
            (parent, child): edge
            for parent in draft.rearranged
            for child, edge in self._placed_below(parent)
        }
        arrivals = {
            ends: edge for ends, edge in self._placed.items() if not _stays(ends, edge)
        }
        self._above = [
            *islice(self._stored_above(parent for parent, _ in arrivals), MAX_ANCESTORS)
        ]
        known = [*self._above, *(e for each in arrivals.values() for e in each.stored)]
        claimed = claims_by_edge(batch, known).values()
        # Later than all claims that it supersedes, whatever the clocks say.
        self._stamp = next_stamp(
            [
                *(edge.created_ms for edge in known),
                *(claim.stamp for each in claimed for claim in each),
            ],
            batch.now_ms,
        )
        self._nonce = new_nonce(batch)

    def planned(self) -> list[_PlannedEdge]:
        found = {
            each.ends: each
            for parent in self._draft.rearranged
            for each in self._below(parent)
        }
        above = self._above if self._batch.has_others else []
        exposed = (edge for edge in above if self._is_only_unlinked(edge.target))
        for edge in islice(exposed, _MAX_TOUCHED):
            ends = edge.source, edge.target
            found[ends] = self._touched(edge, found.get(ends))
        return [*found.values()]

    def _placed_below(self, parent: NodeKey) -> Iterator[tuple[NodeKey, DraftEdge]]:
        for child in self._draft.children(parent):
            edge = self._draft.placed_edge(parent, child)
            if edge is not None:
                yield child, edge

    def _stored_above(self, keys: Iterable[NodeKey]) -> Iterator[Edge]:
        """Yield the unchanged `child` edges among the ancestors of `keys`."""
        waiting = [*dict.fromkeys(keys)]
        seen = set(waiting)
        while waiting:
            child = waiting.pop()
            for parent, edge in self._draft.parents(child).items():
                if _stays((parent, child), edge):
                    yield edge.stored[0]
                if parent not in seen:
                    seen.add(parent)
                    waiting.append(parent)

    def _is_only_unlinked(self, key: NodeKey) -> bool:
        """Whether a deletion of this topic would leave it out of the trash."""
        return self._draft.is_note(key) or len(self._draft.parents(key)) > 1

    def _touched(self, edge: Edge, planned: _PlannedEdge | None) -> _PlannedEdge:
        """Return a change of an edge that makes it outlive a concurrent deletion."""
        metadata = edge.metadata if planned is None else planned.metadata
        claims = claims_in(metadata) or named_claims(self._batch, edge)
        named = naming_claims({claim.placement for claim in claims}, self._nonce)
        metadata = with_claims(metadata, [*claims, *named])
        return _PlannedEdge((edge.source, edge.target), metadata, edge.weight)

    def _below(self, parent: NodeKey) -> Iterator[_PlannedEdge]:
        """Yield the edges from a node that are new or get another `order`."""
        children = [*self._draft.children(parent)]
        stored = self._draft.stored_children(parent)
        orders = self._orders(parent, children, stored)
        for child, order in zip(children, orders, strict=True):
            ends, edge = (parent, child), self._placed.get((parent, child))
            numbered = {} if order is None else {ORDER: order}
            if edge is not None and not _stays(ends, edge):
                yield self._arriving(ends, edge, numbered)
            elif order != order_of((kept := stored[child]).metadata):
                claims = named_claims(self._batch, kept)
                metadata = with_claims(kept.metadata | numbered, claims)
                yield _PlannedEdge(ends, metadata, kept.weight)

    def _orders(
        self, parent: NodeKey, children: Sequence[NodeKey], stored: dict[NodeKey, Edge]
    ) -> Sequence[float | None]:
        """Return the `order` of each child, with as few changes as possible."""
        orders = [
            order_of(stored[c].metadata) if c in stored else None for c in children
        ]
        kept = [edge_rank(stored[child]) for child in children if child in stored]
        if kept == sorted(kept):
            if len(kept) == len(children):
                return orders
            # The edges of a large parent without numbers need none for one more child.
            is_appended = (
                len(kept) == len(children) - 1 > 0
                and orders[-2] is None
                and find_edge(self._batch, parent, children[-1]) is None
                and kept[-1][1] < self._batch.now_ms
            )
            if is_appended:
                return orders
        return filled_orders(
            [
                None if (parent, child) in self._placed else order
                for child, order in zip(children, orders, strict=True)
            ]
        )

    def _arriving(
        self, ends: tuple[NodeKey, NodeKey], edge: DraftEdge, numbered: Metadata
    ) -> _PlannedEdge:
        """Plan the edge to a new or moved child; `numbered` has its `order`, if any."""
        metadata = without_mark(edge.stored[0].metadata) if edge.stored else {}
        metadata.pop(ORDER, None)
        metadata |= numbered | ({ATTACHED: True} if edge.is_attached else {})
        claims = self._claims(ends, edge)
        weight = edge.stored[0].weight if edge.stored else 1.0
        return _PlannedEdge(ends, with_claims(metadata, claims), weight)

    def _claims(
        self, ends: tuple[NodeKey, NodeKey], edge: DraftEdge
    ) -> list[PlacementClaim]:
        batch, child = self._batch, ends[1]
        moved = {p for each in edge.stored for p in placements_of(batch, each)}
        if not moved and edge.is_attached:
            begun = short_id(*ends, self._nonce)
            return [PlacementClaim(begun, self._stamp, is_move=False)]
        node = batch.node(batch.index.keys.number(child))
        if not moved and node is not None and node.created_ms != batch.now_ms:
            moved = {short_id(child)}  # it had no parent
        return [
            PlacementClaim(each, self._stamp, is_move=True, nonce=self._nonce)
            for each in sorted(moved)
        ]


def _stays(ends: tuple[NodeKey, NodeKey], edge: DraftEdge) -> bool:
    """Whether a draft edge is exactly the stored edge between the same nodes."""
    return [(each.source, each.target) for each in edge.stored] == [ends]
