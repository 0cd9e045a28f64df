"""Deletes a node again that came back although nobody has edited it.

Any concurrent change overrides a deletion, also a new path or a derived edge. But
whoever renames a folder, or makes a note to which a link leads, does not mean to keep
other notes. Rule: only the device that deleted the node repeats that, with the same
time, so that a mark of a move stays valid. It repeats an erasure too, for the new path
comes with the note's front matter.
"""

from itertools import dropwhile

from msgspec.structs import replace

from crdt.graph.derived import is_derived
from crdt.graph.erasure import MARKER
from crdt.graph.origin import (
    Origin,
    folder_renames,
    has_only_followed,
    has_outlived_erasure,
    is_erased,
    is_marked,
    item_in,
    item_tag,
    origin_of,
    with_origin,
)
from crdt.graph.records import Node
from crdt.graph.schema import TOMBSTONE, fold_node, overridden_deletion, stamp_of
from crdt.ids import NodeKey
from crdt.index.adjacency import PRESENT
from crdt.read_model.past.node_past import NodeChange, changes_of, first_edge_after
from crdt.replica.commands.nodes import replace_node
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.devices import OWN_DEVICE
from crdt.store.erasures import read_pending
from crdt.store.settings import write_unchecked_key


def note_revival(batch: WriteBatch, before: Node | None, after: Node) -> None:
    """Queue a node for a repair if a folder's rename or an edge has revived it."""
    if before is None or before.deleted_ms is None or after.deleted_ms is not None:
        return
    is_followed = has_only_followed(before.metadata, after.metadata)
    is_unedited = is_followed or before.version == after.version
    if is_erased(before) or (is_unedited and not is_marked(before)):
        write_unchecked_key(batch.connection, after.key, is_unchecked=True)


def delete_again(batch: WriteBatch, key: NodeKey) -> None:
    """Move a node to the trash again if this device had deleted it, and only renamed
    folders or derived edges have brought it back.
    """
    number = batch.index.keys.number(key)
    node = batch.node(number)
    if node is None or node.deleted_ms is not None:
        return
    deleted, entries = _as_deleted_here(batch, number, node), batch.node_entries(key)
    if deleted is None:
        return
    tombstones = (stamp_of(e) for s, e in entries.items() if s.startswith(TOMBSTONE))
    versions = {version for _, version in filter(None, tombstones)}
    is_same = node.version in versions and deleted.metadata == node.metadata
    if not (is_same or has_only_followed(deleted.metadata, node.metadata)):
        return
    written = batch.written(number) + _counted_edges(batch, number)
    time_ms = overridden_deletion(entries, deleted, written)
    if time_ms is not None:
        replace_node(batch, number, node, deleted_ms=time_ms)


def _counted_edges(batch: WriteBatch, number: int) -> int:
    """Count the outgoing edges of the node `number` that count as edits of it.

    An edge that was derived from its links after its last deletion does not.
    """
    changes = changes_of(batch.connection, number)
    was_trashed = dropwhile(lambda e: not _was_in_trash(e), changes)
    visible = (e for e in was_trashed if e.before.fields and not _was_in_trash(e))
    deletion = next(visible, None)
    first = deletion and first_edge_after(batch.connection, deletion.step)
    edges = batch.index.edges.outgoing(number)
    later = (batch.edge(each) for each in edges if first and each >= first)
    return len(edges) - sum(map(is_derived, filter(None, later)))


def _was_in_trash(change: NodeChange) -> bool:
    return change.before.fields is not None and change.before.fields.is_deleted


def must_erase_again(batch: WriteBatch, key: NodeKey) -> bool:
    """Whether only renamed folders have overridden this device's erasure of a node."""
    number, edges = batch.index.keys.number(key), batch.index.edges
    node, pending = batch.node(number), read_pending(batch.connection, number)
    if not node or not has_outlived_erasure(node) or not (origin := origin_of(node)):
        return False
    # The history is scrubbed, but the erasure has written the only base.
    entries = batch.node_entries(key)
    blank = fold_node(key, {s: e for s, e in entries.items() if s.startswith("@")})
    moved = with_origin(node.metadata, Origin(origin.source, origin.item))
    is_own = pending is None or pending.device == OWN_DEVICE
    if not (is_own and blank and has_only_followed(blank.metadata, moved)):
        return False
    # An edit of the front matter would show only as a version more than the renames.
    renames = folder_renames(moved).index(item_tag(item_in(blank.metadata) or "")) + 1
    markers = (stamp_of(e) for s, e in entries.items() if s.startswith(MARKER))
    erased_version = max((version for _, version in filter(None, markers)), default=0)
    linked = sum(edges.states[each] == PRESENT for each in edges.outgoing(number))
    erased, written = replace(node, metadata=blank.metadata), batch.written(number)
    time_ms = overridden_deletion(entries, erased, written + linked)
    return time_ms is not None and node.version < erased_version + renames


def _as_deleted_here(batch: WriteBatch, number: int, node: Node) -> Node | None:
    """Return a node with the metadata that it last had in the trash; None if another
    device had put it there.
    """
    deleted = None
    for device, fields in batch.past.fields_before(number):
        if fields.is_deleted:
            deleted = deleted or replace(node, metadata=fields.metadata)
        elif deleted is not None:
            return deleted if device == OWN_DEVICE else None
    return None
