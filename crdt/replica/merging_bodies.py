"""Merges another device's change into a body, and notes it as a version of the text."""

from collections.abc import Mapping

from msgspec.structs import replace

from crdt.envelope_log.authorship import Beginning, body_document, grown_clocks
from crdt.envelopes.payload import (
    BodyChange,
)
from crdt.merging.stored_fronts import front_in
from crdt.replica.late_edits import is_in_base, is_late, is_late_checkpoint
from crdt.replica.staging.joined_texts import MAX_CHARACTERS, JoinedText
from crdt.replica.staging.mass_deletions import Deletion
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.bodies import OpenBody
from crdt.store.devices import OWN_DEVICE
from crdt.store.editors import claim_editors
from crdt.store.property_changes import note_invalid_front
from crdt.store.text_versions import is_unmerged
from crdt.store.unseen_changes import ChangeFlag
from crdt.store.withheld_trash import write_text_hash
from crdt.yjs.derived_clients import is_derived, read_first_text
from crdt.yjs.profile import BODY
from crdt.yjs.update import ParsedUpdate, parse
from crdt.yjs.versions import Version, VersionKind, kind_of


def merge_body(
    batch: WriteBatch,
    change: BodyChange,
    author: int | None = None,
    giver: Version | None = None,
    parsed: ParsedUpdate | None = None,
) -> list[Beginning]:
    """Stage a body change from an envelope or a checkpoint.

    `author` is the device's local number, and `giver` the version of a checkpoint.
    `parsed` is the parsed update, if available. Returns the first clocks of the new
    content. Raises `MalformedError` or `ForgedError`.
    """
    number = batch.ensure_number(change.node)
    first, withheld = read_first_text(change.update), batch.withheld_text(number)
    is_first = first and first[0] != batch.client_id and not batch.bodies.has(number)
    if first and is_first and withheld is None:
        return _merge_first_text(batch, number, change, first, author)
    parsed = parsed or parse(change.update, BODY)
    document = batch.bodies.load(number)
    before, text = document.clocks(), document.text()
    if author is None:
        document.apply(change.update, None, parsed)
    else:
        editors = document.editors.of(author, before.keys())
        document.apply(change.update, editors, parsed)
        document.editors.claim(document.writers, author)
    beginnings = _beginnings(number, document, before, parsed)
    if withheld is not None:
        batch.bodies.save(number, document)
        write_text_hash(batch.connection, number, withheld)
        return beginnings
    merged = document.text()
    is_by_letters = False
    if author is not None and not is_in_base(batch, number, parsed):
        kind = kind_of(parsed, text, merged)
        kind = VersionKind.LATE if is_late(batch, number, author, parsed) else kind
        version = _version(batch, number, change.update, kind)
        is_by_letters = batch.versions.add(number, version, is_delayed=batch.is_delayed)
    if giver is not None and before and (merged, before) != (text, document.clocks()):
        _note_checkpoint(batch, number, replace(giver, update=change.update), parsed)
    hashes = batch.bodies.save(number, document)
    if merged != text:
        is_typed = not any(map(is_derived, document.writers))
        _note_history(batch, number, text, merged, is_typed=is_typed)
        if not merged and batch.is_visible(number):
            batch.deletions.append(Deletion(batch.now_ms, change.node))
        has_new_front = front_in(merged) and not front_in(text)
        if has_new_front and author is not None and (node := batch.node(number)):
            note_invalid_front(batch.connection, (number, author), node.metadata)
        if is_by_letters and batch.joined_characters < MAX_CHARACTERS:
            _note_joined(batch, JoinedText(change.node, merged, document.text_apart()))
    batch.set_body(number, merged, hashes, (change,))
    batch.fold_again(number)
    return beginnings


def _beginnings(
    number: int, document: OpenBody, before: Mapping[int, int], parsed: ParsedUpdate
) -> list[Beginning]:
    """Return the first clocks that an update added to those `before`."""
    place = body_document(number)
    again = [
        (place, client, 0)
        for client in document.writers
        if client in before and is_derived(client)
    ]
    after = document.clocks()
    ends = {client: after.get(client, 0) for client in parsed.clients}
    return again + grown_clocks(place, before, ends)


def _note_checkpoint(
    batch: WriteBatch, number: int, version: Version, body: ParsedUpdate
) -> None:
    if is_late_checkpoint(batch, number, body):
        version = replace(version, kind=VersionKind.LATE)
    batch.versions.add(number, version)


def _note_history(
    batch: WriteBatch, number: int, before: str, after: str, *, is_typed: bool
) -> None:
    """Add the replaced text to the history, unless it was an interim Yjs merge."""
    batch.past.note_arrival(number, ChangeFlag.TEXT)
    if batch.mixtures.holds(number, before):
        batch.past.note_arrival(number, ChangeFlag.MIXED)
    else:
        batch.past.note_edited_text(number, before, after, is_typed=is_typed)
    if is_unmerged(batch.connection, number):
        batch.mixtures.add(number, after)


def _note_joined(batch: WriteBatch, joined: JoinedText) -> None:
    if joined.apart != joined.text:
        batch.joined.append(joined)
        batch.joined_characters += len(joined.text)


def _version(
    batch: WriteBatch, number: int, update: bytes, kind: VersionKind | None
) -> Version:
    """Wrap a body update as a text version, with its envelope's author and past.

    `kind` is None if the update only deletes.
    """
    author, sequence = batch.origin or (OWN_DEVICE, 0)
    if kind is None:
        kind = (
            VersionKind.TYPED
            if batch.versions.was_typing(number, author)
            else VersionKind.WHOLE
        )
    query = "SELECT device, sequence FROM past WHERE author = ?"
    knew = dict[int, int](batch.connection.execute(query, (author,)))
    return Version(author, sequence, kind, knew, update)


def _merge_first_text(
    batch: WriteBatch,
    number: int,
    change: BodyChange,
    first: tuple[int, str],
    author: int | None,
) -> list[Beginning]:
    """Stage the first text of a body that was never written; see `merge_body`."""
    client, text = first
    if author is not None:
        claim_editors(batch.connection, (client,), author)
        if batch.origin is not None:
            batch.versions.first_authors[number] = batch.origin
    hashes = batch.bodies.begin(number, text, change.update)
    batch.past.note_arrival(number, ChangeFlag.TEXT)
    batch.past.note_text(number, "", is_typed=not is_derived(client))
    batch.set_body(number, text, hashes, (change,))
    batch.fold_again(number)
    return [(body_document(number), client, 0)]
