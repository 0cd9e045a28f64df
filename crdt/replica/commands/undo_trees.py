"""Makes an undo merge like the edits of a tree that it amounts to."""

from collections.abc import Iterator
from contextlib import contextmanager

from crdt.graph.branch_deletions import has_branch_entry
from crdt.graph.placements import PlacementClaim, claims_in, next_stamp, with_claims
from crdt.graph.records import DEFAULT_EDGE_TYPE, TOPIC_TYPE, Edge, Node
from crdt.ids import EdgeId
from crdt.read_model.past.undo_plan import UndoPlan
from crdt.replica.commands.child_edges import (
    claims_of,
    edges_to,
    find_edge,
    mark_branch,
    new_nonce,
    put_child,
)
from crdt.replica.commands.tree_repair import repair_trees
from crdt.replica.staging.write_batch import WriteBatch


@contextmanager
def undoing_in_trees(batch: WriteBatch, plan: UndoPlan) -> Iterator[None]:
    """After the block has staged an undo, stage its tree claims and repairs."""
    deleted = [*_deleted_edges(batch, plan)]
    removed = (batch.node(number) for number in plan.removed)
    toggled = [node for node in removed if node and node.type == TOPIC_TYPE]
    for number, former in plan.reverted.items():
        node = batch.node(number) if former.fields else None
        is_toggled = (
            node
            and former.fields
            and (former.fields.is_deleted != (node.deleted_ms is not None))
        )
        if node and is_toggled and _is_in_branch(batch, node):
            toggled.append(node)
    present = {
        edge.id
        for each in deleted
        for edge in edges_to(batch, each.target)
        if not edge.is_deleted
    }
    yield
    for edge in deleted:
        _claim_again(batch, edge, present)
    mark_branch(batch, {node.key for node in toggled if node.deleted_ms is None})
    repair_trees(batch, [*(e.target for e in deleted), *(e.key for e in toggled)])


def _deleted_edges(batch: WriteBatch, plan: UndoPlan) -> Iterator[Edge]:
    """Yield the deleted `child` edges with tree positions that an undo restores."""
    for number, former in plan.reverted.items():
        for before in former.edges:
            if before.type == DEFAULT_EDGE_TYPE and before.is_present:
                edge = find_edge(batch, batch.index.keys.key(number), before.target)
                if edge is not None and edge.is_deleted and claims_in(edge.metadata):
                    yield edge


def _is_in_branch(batch: WriteBatch, node: Node) -> bool:
    return has_branch_entry(batch.node_entries(node.key))


def _claim_again(batch: WriteBatch, deleted: Edge, present: set[EdgeId]) -> None:
    """Give a restored `child` edge new placement claims. `present` has the edges before
    the undo.
    """
    edges = edges_to(batch, deleted.target)
    is_move = any(edge.is_deleted and edge.id in present for edge in edges)
    stamps = (claim.stamp for edge in edges for claim in claims_of(batch, edge))
    stamp, nonce = next_stamp(stamps, batch.now_ms), new_nonce(batch)
    placements = sorted({claim.placement for claim in claims_in(deleted.metadata)})
    claims = [PlacementClaim(each, stamp, is_move, nonce) for each in placements]
    for edge in edges:
        if edge.id == deleted.id:
            metadata = with_claims(edge.metadata, claims)
            put_child(batch, (edge.source, edge.target), metadata, edge.weight)
