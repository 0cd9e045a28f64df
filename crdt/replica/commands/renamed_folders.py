"""Deletes a node again that came back only because its folder was renamed.

Any concurrent change overrides a deletion, also a new path. But whoever renames a
folder does not mean to keep each note in it. Rule: only the device that deleted the
node repeats that, with the same time, so that a mark of a move stays valid. It repeats
an erasure too, for the new path comes with the note's front matter.
"""

from msgspec.structs import replace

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
from crdt.graph.schema import fold_node, overridden_deletion, stamp_of
from crdt.ids import NodeKey
from crdt.index.adjacency import PRESENT
from crdt.replica.commands.nodes import replace_node
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.devices import OWN_DEVICE
from crdt.store.erasures import read_pending
from crdt.store.settings import write_unchecked_key


def note_revival(batch: WriteBatch, before: Node | None, after: Node) -> None:
    """Queue a node for a repair if a remote rename of its folder has revived it."""
    if before is None or before.deleted_ms is None or after.deleted_ms is not None:
        return
    is_followed = has_only_followed(before.metadata, after.metadata)
    if is_erased(before) or (is_followed and not is_marked(before)):
        write_unchecked_key(batch.connection, after.key, is_unchecked=True)


def delete_again(batch: WriteBatch, key: NodeKey) -> None:
    """Stage a node's deletion if only renamed folders have overridden this device's."""
    number = batch.index.keys.number(key)
    node = batch.node(number)
    if node is None or node.deleted_ms is not None:
        return
    deleted = _as_deleted_here(batch, number, node)
    if deleted is None or not has_only_followed(deleted.metadata, node.metadata):
        return
    written = batch.written(number) + len(batch.index.edges.outgoing(number))
    time_ms = overridden_deletion(batch.node_entries(key), deleted, written)
    if time_ms is not None:
        replace_node(batch, number, node, deleted_ms=time_ms)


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
