"""Undoes the last step of this device, and brings versions of nodes back.

Rule: both are new changes. Other devices get them like any others.
"""

import msgspec

from crdt.errors import ConflictError, NotFoundError
from crdt.graph.commands import RevertChanges
from crdt.graph.origin import as_moved_back, is_made_for_link, is_unused
from crdt.graph.placements import claims_in, with_claims, without_claims
from crdt.graph.records import Edge, Node, is_same
from crdt.graph.schema import next_version
from crdt.ids import NodeKey, edge_id
from crdt.read_model.past.node_past import (
    EdgeBefore,
    changes_of,
    fields_of,
    replaced_since,
)
from crdt.read_model.past.revert_plan import RevertedChanges, plan_revert
from crdt.read_model.past.undo_plan import FormerNode, UndoPlan, former_node
from crdt.replica.commands.conflict_recording import record_conflicts
from crdt.replica.commands.nodes import from_trash, set_aside
from crdt.replica.commands.outcome import Outcome
from crdt.replica.commands.undo_trees import undoing_in_trees
from crdt.replica.staging.write_batch import WriteBatch
from fractality_client.messages import Message


def undo(batch: WriteBatch, plan: UndoPlan) -> None:
    """Stage an undo plan, and mark its steps as undone."""
    with undoing_in_trees(batch, plan):
        _stage_plan(batch, plan)
    batch.connection.executemany(
        "UPDATE step SET is_undone = 1 WHERE id = ?", [(each,) for each in plan.passed]
    )


def _stage_plan(batch: WriteBatch, plan: UndoPlan) -> None:
    for number in plan.removed_edges:
        edge = batch.edge(number)
        if edge is not None:
            _set_edge(batch, number, edge, is_present=False)
    for number in plan.removed:
        node = batch.node(number)
        if node is None:
            continue
        if is_made_for_link(node.type, node.metadata) and not batch.written(number):
            set_aside(batch, number, node)
        else:
            _set_node(batch, number, node, deleted_ms=batch.now_ms)
    for number, former in plan.reverted.items():
        _revert_as_edit(batch, number, former, is_undo=True)


def bring_back(batch: WriteBatch, number: int, change: int) -> None:
    """Stage a node as it was before one of its changes.

    Raises `NotFoundError` if its past does not have the change.
    """
    known = {each.id for each in changes_of(batch.connection, number)}
    node = batch.node(number)
    if change not in known or node is None:
        message = Message(
            "version.gone", "There is no such version any more. Nothing was changed."
        )
        raise NotFoundError(message)
    before = replaced_since(batch.connection, number, change)
    if before.was_absent:
        message = Message(
            "version.before_creation",
            "The note did not exist then. To remove it, use 'fractality rm'.",
        )
        raise ConflictError(message)
    _revert_as_edit(batch, number, former_node(batch, number, node, before, None))


def revert_changes(batch: WriteBatch, command: RevertChanges) -> Outcome:
    """Stage the plans of `revert_plan`."""
    batch.past.write()
    changes = RevertedChanges(command.seen, command.through)
    numbers = dict.fromkeys(map(batch.index.keys.number, command.keys))
    plans = {n: plan for n in numbers if (plan := plan_revert(batch, n, changes))}
    for number, plan in plans.items():
        for former in plan.steps:
            _revert_as_edit(batch, number, former)
    return Outcome("", is_changed=bool(plans))


def _revert_as_edit(
    batch: WriteBatch, number: int, former: FormerNode, *, is_undo: bool = False
) -> None:
    """Revert a node, and make this device the last writer of its text."""
    text = batch.text(number)
    revert(batch, number, former, is_undo=is_undo)
    if batch.is_visible(number) and batch.text(number) != text:
        batch.note_edit(number)


def revert(
    batch: WriteBatch, number: int, former: FormerNode, *, is_undo: bool = False
) -> None:
    """Stage a node's fields, text and outgoing edges as `former` has them."""
    node = batch.node(number)
    if node is None:
        return
    # Letters that are written in the trash would bring the node back.
    is_in_trash = node.deleted_ms is not None
    if is_in_trash:
        _revert_fields(batch, number, former)
    if former.text is not None and batch.is_visible(number):
        text = former.text
        batch.write_text(number, node.key, lambda _: text)
    if not is_in_trash:
        _revert_fields(batch, number, former)
    if former.merge is not None and batch.is_visible(number):
        record_conflicts(batch, number, former.merge)
    for edge in former.edges:
        _revert_edge(batch, node.key, edge, is_undo=is_undo)


def _revert_fields(batch: WriteBatch, number: int, former: FormerNode) -> None:
    node, fields = batch.node(number), former.fields
    if node is None or fields is None:
        return
    _set_node(
        batch,
        number,
        node,
        label=fields.label,
        type=fields.type,
        network=fields.network,
        metadata=as_moved_back(fields.metadata, node.metadata),
        deleted_ms=(node.deleted_ms or batch.now_ms) if fields.is_deleted else None,
    )


def _set_node(batch: WriteBatch, number: int, node: Node, **changes: object) -> None:
    after = msgspec.structs.replace(node, **changes)
    if not is_same(fields_of(after), fields_of(node)):
        stamped = msgspec.structs.replace(
            after,
            updated_ms=max(node.updated_ms, batch.now_ms),
            version=next_version(node.version),
        )
        batch.change_node(number, node, stamped)


def _revert_edge(
    batch: WriteBatch, source: NodeKey, before: EdgeBefore, *, is_undo: bool
) -> None:
    target = NodeKey(before.target)
    ends = batch.index.keys.number(source), batch.index.keys.number(target)
    number = batch.index.find_edge(ends[0], before.type, ends[1])
    edge, end = batch.edge(number), batch.node(ends[1])
    if before.is_present and end and is_unused(end) and batch.is_visible(ends[0]):
        from_trash(batch, ends[1], end)
    if edge is not None:
        # Outside of an undo, a `child` edge that comes back is a further parent.
        claims = claims_in(edge.metadata) if is_undo or not edge.is_deleted else []
        _set_edge(
            batch,
            number,
            edge,
            is_present=before.is_present,
            weight=before.weight,
            metadata=with_claims(before.metadata, claims),
        )
    elif before.is_present:
        edge = Edge(
            edge_id(source, before.type, target),
            source,
            target,
            before.type,
            before.weight,
            without_claims(before.metadata),
            batch.now_ms,
            1,
        )
        batch.create_edge(edge, ends)


def _set_edge(
    batch: WriteBatch, number: int, edge: Edge, *, is_present: bool, **changes: object
) -> None:
    if not is_present and edge.is_deleted:
        return
    after = msgspec.structs.replace(edge, is_deleted=not is_present, **changes)
    if not is_same(after, edge):
        version = next_version(edge.version)
        batch.change_edge(number, edge, msgspec.structs.replace(after, version=version))
