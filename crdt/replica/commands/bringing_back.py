"""Restores nodes that another device erased, emptied or deleted without a tombstone."""

from msgspec.structs import replace

from crdt.errors import NotFoundError
from crdt.graph.commands import RestoreNode
from crdt.graph.erasure import MARKER, PLAIN_MARKER
from crdt.graph.origin import as_used, has_outlived_erasure, is_erased, shown_metadata
from crdt.graph.records import UNLISTED, Node
from crdt.graph.schema import TOMBSTONE
from crdt.ids import MAX_BODY_BYTES
from crdt.merging.results import MergedText
from crdt.merging.unknown_base import both_versions
from crdt.read_model.past.node_past import UNDO_REQUEST, changes_of, replaced_since
from crdt.read_model.past.undo_plan import FormerNode
from crdt.replica.commands.conflict_recording import record_conflicts
from crdt.replica.commands.nodes import restore_node, revive, to_trash
from crdt.replica.commands.outcome import Outcome
from crdt.replica.commands.undo import revert
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.devices import OWN_DEVICE
from crdt.store.erasures import (
    LostNode,
    PendingErasure,
    read_pending,
    write_lost,
    write_pending,
)
from crdt.store.withheld_trash import read_withheld_fields
from fractality_client.messages import Message


def restore(batch: WriteBatch, command: RestoreNode) -> Outcome:
    """Restore a node from the trash, or from an erasure within its grace period."""
    number = batch.index.keys.number(command.key)
    node = batch.node(number)
    if node is not None and is_erased(node):
        return _restore_erased(batch, number, node)
    text = None if node is None else emptied_text(batch, number, is_in_trash=True)
    outcome = restore_node(batch, command)
    if node is not None and text is not None:
        batch.write_text(number, node.key, lambda _: text)
    return outcome


def cancel_erasure(batch: WriteBatch, number: int, pending: PendingErasure) -> None:
    """Stage a node as it was before its erasure, which may be in the trash.

    A node that was edited or made anew since stays as it is, and keeps its past.
    """
    node = batch.node(number)
    fields = replaced_since(batch.connection, number, pending.first_change).fields
    if node is not None and is_erased(node) and fields is not None:
        _restore_erased(batch, number, node)
        if fields.is_deleted and (restored := batch.node(number)) is not None:
            to_trash(batch, number, restored, fields.metadata)
    write_pending(batch.connection, number, None)


def refill_restored(batch: WriteBatch, number: int) -> None:
    """Rewrite from history a node restored here while another device erased it.

    A new file revives the node of the same name and reuses its Yjs characters, which
    the erasure deleted too. The erasure stays pending for the node's history.
    """
    store, node = batch.connection, batch.node(number)
    if node is None or not has_outlived_erasure(node):
        return
    pending = read_pending(store, number)
    # The restore entry survives only if the erasing device had not seen it.
    if pending is None or TOMBSTONE not in batch.node_entries(node.key):
        return
    past = [e for e in changes_of(store, number) if e.id < pending.first_change]
    restorers = (
        e.device for e in past if e.before.fields and e.before.fields.is_deleted
    )
    before = replaced_since(store, number, pending.first_change)
    if next(restorers, None) != OWN_DEVICE or before.fields is None:
        return
    present, text = batch.text(number), before.text
    if text is None and past[0].device != OWN_DEVICE:
        text = past[0].before.text  # an edit came with the erasure, and was not merged
    merged = MergedText(present if text is None else text)
    # Another device may have added lines.
    if {*present.splitlines()} - {*merged.text.splitlines()}:
        merged = both_versions(merged.text, present)
    if len(merged.text.encode()) > MAX_BODY_BYTES:
        return
    metadata = as_used(before.fields.metadata) | shown_metadata(node.metadata)
    fields = replace(before.fields, metadata=metadata, is_deleted=False)
    revert(batch, number, FormerNode(fields, merged.text, before.edges))
    record_conflicts(batch, number, merged)


def revive_edited(batch: WriteBatch, number: int) -> None:
    """Bring back a withheld node that was edited here: an edit wins over a deletion."""
    node, fields = batch.node(number), read_withheld_fields(batch.connection, number)
    if node is not None and fields is not None and fields.is_edited:
        batch.past.begin(UNDO_REQUEST)
        revive(batch, number, node)


def emptied_text(batch: WriteBatch, number: int, *, is_in_trash: bool) -> str | None:
    """Return the text of a node that another device has emptied, if it still is empty.

    With `is_in_trash`, only if that came with the deletion of the node, or later.
    """
    if batch.has_body(number) or not batch.bodies.has(number):
        return None
    for change in changes_of(batch.connection, number):
        text, fields = change.before.text, change.before.fields
        if text is not None:
            return text if text and change.device != OWN_DEVICE else None
        if is_in_trash and fields is not None and not fields.is_deleted:
            break
    return None


def trash_lost_node(batch: WriteBatch, number: int, lost: LostNode) -> None:
    """Recreate from history a node whose entries were deleted, and trash it."""
    write_lost(batch.connection, number, None)
    before = replaced_since(batch.connection, number, lost.first_change)
    fields, key = before.fields, batch.index.keys.key(number)
    if fields is None or batch.node(number) is not None:
        return
    batch.past.device = (
        lost.device
    )  # it is that device's deletion, and nobody's to undo
    batch.past.begin()
    content = fields.label, fields.type, as_used(fields.metadata), fields.network
    batch.create_node(Node(key, *content, lost.created_ms, batch.now_ms, 1))
    if key in UNLISTED:
        return
    revert(batch, number, FormerNode(None, before.text, before.edges))
    if (node := batch.node(number)) is not None:
        to_trash(batch, number, node, fields.metadata)


def _restore_erased(batch: WriteBatch, number: int, node: Node) -> Outcome:
    store = batch.connection
    pending = read_pending(store, number)
    before = pending and replaced_since(store, number, pending.first_change)
    if not pending or not before or before.fields is None:
        message = Message(
            "node.erased",
            "The note '{key}' was erased, and cannot be restored.",
            key=node.key,
        )
        raise NotFoundError(message)
    metadata = as_used(before.fields.metadata)
    fields = replace(before.fields, metadata=metadata, is_deleted=False)
    revert(batch, number, FormerNode(fields, before.text, before.edges))
    edges = batch.index.edges
    for source in {edges.sources[each] for each in edges.incoming(number)} - {number}:
        former = replaced_since(store, source, pending.first_change).edges
        incoming = [each for each in former if each.target == node.key]
        revert(batch, source, FormerNode(edges=incoming))
    write_pending(store, number, None)
    held = batch.handovers.entries(node.key)
    markers = (each for each in held if each.startswith(MARKER))
    batch.write_entries(node.key, dict.fromkeys(markers, PLAIN_MARKER))
    return Outcome(node.key, is_created=True)
