"""Deletes a node again that came back only because its folder was renamed.

Any concurrent change overrides a deletion, also a new path. But whoever renames a
folder does not mean to keep each note in it. Rule: only the device that deleted the
node repeats that, with the same time, so that a mark of a move stays valid.
"""

from msgspec.structs import replace

from crdt.graph.origin import has_only_followed, is_marked
from crdt.graph.records import Node
from crdt.graph.schema import overridden_deletion
from crdt.ids import NodeKey
from crdt.replica.commands.nodes import replace_node
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.devices import OWN_DEVICE
from crdt.store.settings import write_unchecked_key


def note_revival(batch: WriteBatch, before: Node | None, after: Node) -> None:
    """Queue a node for `delete_again` if a remote rename of its folder revived it."""
    if before is None or before.deleted_ms is None or after.deleted_ms is not None:
        return
    if not is_marked(before) and has_only_followed(before.metadata, after.metadata):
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
