"""Finds the erasures that a store received before it had a queue of erasures.

They were merged like any change, so the history of their nodes still has the content.
"""

from typing import Final

from crdt.graph.erasure import MARKER, NO_SCRUB, marked_kind, may_have_marker
from crdt.graph.origin import is_erased
from crdt.graph.shard_content import shard_content
from crdt.ids import SHARD_COUNT, ShardNumber
from crdt.read_model.past.node_past import changes_of
from crdt.read_model.rows import read_node
from crdt.replica.graph_writer import GraphWriter
from crdt.replica.staging.arrived_erasures import GRACE_MS
from crdt.store.devices import UNKNOWN_DEVICE
from crdt.store.erasures import (
    ErasureKind,
    PendingErasure,
    read_pending,
    read_searched_shards,
    removed_devices,
    write_pending,
    write_searched_shards,
)

_SHARDS_AT_ONCE: Final = 256


def search_shards(writer: GraphWriter, now_ms: int) -> bool:
    """Queue the erasures found in the next shards; return whether there was work."""
    store, shards = writer.connection, writer.shards
    first = read_searched_shards(store)
    if first >= SHARD_COUNT:
        return False
    occupied = [each for each in shards.occupied() if each >= first]
    some, rest = occupied[:_SHARDS_AT_ONCE], occupied[_SHARDS_AT_ONCE:]
    marked = [each for each in some if any(map(may_have_marker, shards.updates(each)))]
    with writer.transaction():
        for shard in marked:
            _note_markers(writer, shard, now_ms)
        write_searched_shards(store, rest[0] if rest else SHARD_COUNT)
    return True


def _note_markers(writer: GraphWriter, shard: ShardNumber, now_ms: int) -> None:
    store, held = writer.connection, writer.shards.thaw(shard).entries()
    for key, entries in shard_content(
        held, shard, writer.keys.shard_secret
    ).nodes.items():
        kinds = {marked_kind(entries, e) for e in entries if e.startswith(MARKER)}
        number = writer.index.keys.number(key)
        node, changes = read_node(store, number), changes_of(store, number)
        if not (node and changes and kinds - {NO_SCRUB}) or read_pending(store, number):
            continue
        kind = ErasureKind.NODE if is_erased(node) else ErasureKind.VERSIONS
        # The erasure is the last change of its fields.
        first = next((each.id for each in changes if each.before.fields), 0)
        due_ms, removed = now_ms + GRACE_MS, removed_devices(store)
        pending = PendingErasure(kind, due_ms, UNKNOWN_DEVICE, removed, first)
        write_pending(store, number, pending)
