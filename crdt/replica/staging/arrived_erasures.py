"""Notes that another device erased a node, or deleted its entries without a tombstone.

Rule: what the node was stays in its past, from which it can be brought back.
"""

from collections.abc import Collection
from typing import Final

from crdt.graph.erasure import MARKER, NO_SCRUB, marked_kind
from crdt.graph.events import Event
from crdt.graph.origin import has_outlived_erasure, is_erased
from crdt.graph.records import UNLISTED, Node
from crdt.graph.schema import TOMBSTONE, Entries
from crdt.graph.withholding import is_bare_tag
from crdt.read_model.past.node_past import DAY_MS, write_deleted
from crdt.read_model.past.past_blocks import newest_change
from crdt.read_model.past.trash import expiry_ms
from crdt.replica.staging.mass_deletions import Deletion
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.erasures import (
    ErasureKind,
    LostNode,
    PendingErasure,
    read_pending,
    removed_devices,
    write_lost,
    write_pending,
)
from crdt.store.text_versions import note_unmerged

GRACE_MS: Final = 7 * DAY_MS
"""How long a device can restore erased content after it learned of the erasure."""


def note_erasure(
    batch: WriteBatch,
    change: tuple[Node | None, Node],
    entries: Entries,
    created: Collection[str],
) -> None:
    """Record a pending erasure that new entries imply, before the node is staged.

    `change` is the node before and after, and `created` are the new suffixes.
    """
    before, after = change
    if before is None:
        return
    store, number = batch.connection, batch.index.keys.number(after.key)
    kinds = {marked_kind(entries, each) for each in created if each.startswith(MARKER)}
    kinds.discard(NO_SCRUB)
    if is_erased(after) and not is_erased(before) and ErasureKind.EXPIRED not in kinds:
        kinds.add(ErasureKind.NODE)
    if not kinds:
        if is_erased(before) and not is_erased(after):
            _note_kept(batch, number, entries)
        return
    # Write the history first: the deletion may be in this batch, and its own date is
    # untrusted.
    first = _begin_step(batch)
    kind, due_ms = ErasureKind.NODE, batch.now_ms + GRACE_MS
    if kinds == {ErasureKind.VERSIONS}:
        kind = ErasureKind.VERSIONS
    elif kinds == {ErasureKind.EXPIRED} and before.deleted_ms is not None:
        kind, due_ms = ErasureKind.EXPIRED, expiry_ms(store, number, before.deleted_ms)
    known = read_pending(store, number)
    if (
        known is not None
        and known.kind is not ErasureKind.VERSIONS
        and _is_blank(before)
    ):
        first = known.first_change  # else a second erasure would hide the first
        if kind is not ErasureKind.NODE:
            kind, due_ms = known.kind, known.due_ms
    device, removed = batch.past.device, removed_devices(store)
    write_pending(store, number, PendingErasure(kind, due_ms, device, removed, first))
    write_deleted(store, after.key, is_deleted=False)
    if TOMBSTONE in entries:
        note_unmerged(store, number)  # for `refill_restored`
    if after.key not in UNLISTED:
        is_whole = kind is not ErasureKind.VERSIONS
        name = "node.erased" if is_whole else "history.erased"
        batch.events.append(Event(name, after.key))


def note_lost_node(batch: WriteBatch, number: int, before: Node) -> None:
    """Queue a node for the trash whose shard entries another device deleted. Call it
    before the node's row is cleared.

    A bare tag stays away: it is made again when a note has it.
    """
    if is_bare_tag(before):
        return
    lost = LostNode(batch.past.device, _begin_step(batch), before.created_ms)
    write_lost(batch.connection, number, lost)
    if before.deleted_ms is None and before.key not in UNLISTED:
        batch.deletions.append(Deletion(batch.now_ms, before.key))


def _is_blank(node: Node) -> bool:
    return is_erased(node) or has_outlived_erasure(node)


def _note_kept(batch: WriteBatch, number: int, entries: Entries) -> None:
    """Cancel the scrub of a node that another device has brought back."""
    kinds = {marked_kind(entries, each) for each in entries if each.startswith(MARKER)}
    if kinds == {NO_SCRUB}:
        write_pending(batch.connection, number, None)


def _begin_step(batch: WriteBatch) -> int:
    """Write the staged history; return the id of the next change."""
    batch.past.write()
    return newest_change(batch.connection) + 1
