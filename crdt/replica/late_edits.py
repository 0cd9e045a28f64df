"""Recognises an edit whose author lacked versions that this device has forgotten.

`crdt.merging.late_versions` says what happens then. A false alarm is harmless, as the
author answers it, so deletions are judged by their signs.
"""

from collections.abc import Iterator

from crdt.envelope_log.authorship import (
    body_document,
    lacks_envelopes,
    lacks_unnoted,
    unknown_clocks,
)
from crdt.graph.records import Node
from crdt.ids import format_id
from crdt.merging.conflict_records import ConflictRecord, records_in
from crdt.merging.version_graph import contains
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.devices import OWN_DEVICE
from crdt.store.text_versions import inherited_author, note_unmerged
from crdt.yjs.derived_clients import is_derived, read_first_text
from crdt.yjs.profile import BODY
from crdt.yjs.rewrite import Deletes, new_deletes
from crdt.yjs.update import ParsedUpdate, parse


def is_late(batch: WriteBatch, number: int, author: int, update: ParsedUpdate) -> bool:
    """Whether the author of an update lacked a part of the text's oldest version."""
    store, own_count = batch.connection, batch.versions.next_sequence - 1
    if not lacks_envelopes(store, author, own_count):
        return False
    content = batch.versions.unconfirmed_base(number, author)
    if content is None:
        return False
    if (first := read_first_text(content)) and first[0] in update.needs:
        return False
    base = parse(content, BODY)
    unknown = unknown_clocks(store, author, body_document(number))
    return (
        any(unknown.get(client, end) < end for client, (_, end) in base.clients.items())
        or any(new_deletes(each, base.deletes) != each for each in _visible(update))
        or (
            not all(map(is_derived, base.clients))
            and lacks_unnoted(store, author, batch.versions.count_before(number))
        )
    )


def is_late_checkpoint(batch: WriteBatch, number: int, body: ParsedUpdate) -> bool:
    """Whether a body in a checkpoint lacks a part of the text's oldest version."""
    content = batch.versions.unconfirmed_base(number, None)
    return content is not None and not contains(body, parse(content, BODY))


def is_in_base(batch: WriteBatch, number: int, update: ParsedUpdate) -> bool:
    """Whether an unfinished checkpoint has put an envelope's edit into the text's
    oldest version already. Such an edit is neither late nor a new version.
    """
    query = "SELECT 1 FROM brought WHERE device = ? AND sequence >= ?"
    if batch.origin is None or not batch.connection.execute(query, batch.origin).get:
        return False
    content = batch.versions.unconfirmed_base(number, None)
    return content is not None and contains(parse(content, BODY), update)


def _visible(update: ParsedUpdate) -> Iterator[Deletes]:
    """Yield the clock ranges that an update deletes or names as right neighbours, which
    its author therefore saw.
    """
    for client, ranges in update.deletes.items():
        yield {client: [*ranges]}
    for *_, right in update.items:
        if right is not None:
            yield {right[0]: [(right[1], right[1] + 1)]}


def records_to_answer(
    batch: WriteBatch, node: Node
) -> dict[int, dict[str, ConflictRecord]]:
    """Return the conflict records that flag an edit in this store as late: based on a
    version that other devices no longer store.

    They are grouped by the number of the author: this device, or one whose store it
    took over by a restore or a new invitation.
    """
    found: dict[int, dict[str, ConflictRecord]] = {}
    for name, record in records_in(node.metadata).items():
        if not record.late:
            continue
        device = record.authors[0].device
        if device == format_id(batch.device):
            found.setdefault(OWN_DEVICE, {})[name] = record
        elif former := inherited_author(batch.connection, device, record.late):
            found.setdefault(former, {})[name] = record
    return found


def note_late_records(batch: WriteBatch, number: int, node: Node) -> None:
    """Queue a node for a merge if a conflict record flags a local edit as late, or is
    that of a stale save. Such a save may have changed no text, so only this merge keeps
    its conflict open after a concurrent edit.
    """
    kinds = {each.kind for each in records_in(node.metadata).values()}
    if "stale_save" in kinds or records_to_answer(batch, node):
        note_unmerged(batch.connection, number)
