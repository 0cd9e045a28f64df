"""Repairs trees of `child` edges after concurrent edits, with ordinary changes.

Rules of this file (docs/decisions/tree-moves.md):
1. Of the edges that claim one placement, the latest move stays.
2. A node that was deleted with its branch comes back if it has a visible child.
3. A move that closed a cycle is taken back, see `tree_cycles`.

Each depends only on replicated data. So devices with the same state write the same
repair, and a repaired state needs none.
"""

from collections.abc import Iterable

from crdt.graph.branch_deletions import (
    branch_deletions,
    has_branch_entry,
    is_deletion_pending,
)
from crdt.graph.placements import claims_in, with_claims
from crdt.graph.records import Edge
from crdt.ids import NodeKey
from crdt.replica.commands.child_edges import (
    child_edges,
    claims_by_edge,
    is_visible,
    parent_history,
    put_child,
    remove_child,
)
from crdt.replica.commands.nodes import from_trash
from crdt.replica.commands.tree_cycles import break_cycles
from crdt.replica.staging.write_batch import WriteBatch


def repair_trees(batch: WriteBatch, keys: Iterable[NodeKey]) -> None:
    """Stage the repairs for nodes whose edges or state have changed."""
    checked = dict.fromkeys(keys)
    for key in [*checked]:
        if not is_visible(batch, key):
            checked |= dict.fromkeys(edge.target for edge in child_edges(batch, key))
    waiting = [*checked]
    while waiting:
        key = waiting.pop()
        _keep_latest_moves(batch, key)
        restored = _restore_parents(batch, key) if is_visible(batch, key) else []
        checked |= dict.fromkeys(restored)
        waiting += restored
    break_cycles(batch, [key for key in checked if _may_close_cycle(batch, key)])


def _may_close_cycle(batch: WriteBatch, key: NodeKey) -> bool:
    """Whether a visible node was moved or attached, or is back from the trash."""
    if not is_visible(batch, key):
        return False
    present = [edge for edge in parent_history(batch, key) if not edge.is_deleted]
    claims = claims_by_edge(batch, present).values()
    is_moved = any(claim.stamp for each in claims for claim in each)
    return is_moved or (bool(present) and has_branch_entry(batch.node_entries(key)))


def _keep_latest_moves(batch: WriteBatch, key: NodeKey) -> None:
    edges = [edge for edge in parent_history(batch, key) if not edge.is_deleted]
    if len(edges) < 2:
        return
    claimed = claims_by_edge(batch, edges)
    rivals = [
        (edge, claims)
        for edge in edges
        if (claims := claimed[edge.id])
        if is_visible(batch, edge.source) or _branch_deletions(batch, edge.source)
    ]
    ranked = sorted(
        (claim.stamp, edge.source, claim.placement)
        for edge, claims in rivals
        for claim in claims
    )
    winners = {placement: source for _, source, placement in ranked}
    if all(winners[placement] == source for _, source, placement in ranked):
        return
    for edge, claims in rivals:
        won = [claim for claim in claims if winners[claim.placement] == edge.source]
        if not won:
            remove_child(batch, edge, {claim.placement for claim in claims})
        elif won != claims_in(edge.metadata):
            metadata = with_claims(edge.metadata, won)
            put_child(batch, (edge.source, key), metadata, edge.weight)


def _restore_parents(batch: WriteBatch, key: NodeKey) -> list[NodeKey]:
    """Restore and return a visible node's parents that were deleted with a branch."""
    restored: list[NodeKey] = []
    for edge in parent_history(batch, key):
        if not edge.is_deleted and _is_parent_needed(batch, edge):
            number = batch.index.keys.number(edge.source)
            if (parent := batch.node(number)) is not None:
                from_trash(batch, number, parent)
                restored.append(parent.key)
    return restored


def _is_parent_needed(batch: WriteBatch, edge: Edge) -> bool:
    deletions = _branch_deletions(batch, edge.source)
    return bool(deletions) and not is_deletion_pending(
        deletions, edge.id, batch.node_entries(edge.target)
    )


def _branch_deletions(batch: WriteBatch, key: NodeKey) -> dict[str, str]:
    """Return the mind map branch deletions that trashed a node, by entry suffix."""
    node = None if is_visible(batch, key) else batch.node(batch.index.keys.number(key))
    return {} if node is None else branch_deletions(node, batch.node_entries(key))
