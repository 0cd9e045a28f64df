"""Keeps and drops this device's copy of a withheld node, as its entries change.

See `crdt.graph.withholding`. Rule: rows and texts show the copy, so that the trash, an
undo and the notes folders treat the node like any other in the trash.
"""

from collections.abc import Collection

from crdt.graph.erasure import MARKER, NO_SCRUB, marked_kind
from crdt.graph.origin import is_erased
from crdt.graph.records import TAG_PREFIX, Edge, Node
from crdt.graph.schema import Entries
from crdt.graph.withholding import WithheldFields, has_unknown_edit
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.bodies import load_body
from crdt.store.text_versions import forget_versions, note_unmerged
from crdt.store.withheld_trash import (
    delete_withheld_text,
    read_withheld_fields,
    read_withheld_text,
    write_text_hash,
    write_withheld_fields,
    write_withheld_text,
)


def with_copy(
    batch: WriteBatch,
    number: int,
    change: tuple[Node | None, Node],
    entries: Entries,
    created: Collection[str],
) -> Node:
    """Return a withheld node with this device's copy, which is made if it is new.

    `change` is the node before and after, and `created` are the new suffixes. No copy
    is made of what an erasure among them has taken.
    """
    store, (before, blank) = batch.connection, change
    fields = read_withheld_fields(store, number)
    if fields is None:
        kinds = {marked_kind(entries, e) for e in created if e.startswith(MARKER)}
        if before is None or is_erased(before) or kinds - {NO_SCRUB}:
            return blank
        is_edited = has_unknown_edit(before, entries)
        fields = WithheldFields.of(before, _tags(batch, number), is_edited=is_edited)
        write_withheld_fields(store, number, fields)
        write_withheld_text(store, number, batch.text(number))
        forget_versions(store, number)
        if fields.is_edited:
            note_unmerged(store, number)  # for `revive_edited`
    return fields.shown(blank)


def _tags(batch: WriteBatch, number: int) -> tuple[Edge, ...]:
    edges = filter(None, map(batch.edge, batch.index.edges.outgoing(number)))
    return (
        *(e for e in edges if e.target.startswith(TAG_PREFIX) and not e.is_deleted),
    )


def drop_copy(batch: WriteBatch, number: int) -> bool:
    """Move this device's copy of a node to its history; return whether it had one."""
    store = batch.connection
    if (text := read_withheld_text(store, number)) is None:
        return False
    write_withheld_fields(store, number, None)
    delete_withheld_text(store, number)
    write_text_hash(store, number, load_body(store, number, 1).text())
    if text:
        batch.past.note_text(number, text, is_typed=False)
    return True
