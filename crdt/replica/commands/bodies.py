"""Stages commands that write or edit the text of a node."""

from crdt.envelopes.payload import BodyChange
from crdt.errors import (
    ConflictError,
    InvalidError,
    PeerError,
    UnfoundedError,
    decoder_message,
)
from crdt.graph import limits
from crdt.graph.commands import (
    EditBody,
    EditText,
    MergeBody,
    PutBody,
    text_tag,
)
from crdt.ids import format_id
from crdt.merging.conflict_records import as_stale, records_in
from crdt.merging.results import SideAuthor, with_authors
from crdt.replica.commands.conflict_recording import (
    drop_settled,
    keep_conflicts,
    keep_unsettled,
    last_editor,
    record_conflicts,
)
from crdt.replica.commands.nodes import visible_node
from crdt.replica.commands.outcome import Outcome
from crdt.replica.commands.preconditions import check_unchanged
from crdt.replica.commands.text_merging import checked_merge, merged_text
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.devices import OWN_DEVICE
from crdt.store.text_versions import forget_versions
from crdt.yjs.document import merge
from crdt.yjs.versions import VersionKind


def put_body(
    batch: WriteBatch,
    command: PutBody | MergeBody,
    *,
    is_stale: bool = False,
    saved_ms: int = 0,
) -> Outcome:
    """Stage a node's new body, merged with the edits that its writer has not read.

    `saved_ms` is when the note's file was saved; 0 means just now.
    """
    limits.check_body(command.text)
    number, node = visible_node(batch, command.key)
    if not command.text and not batch.has_body(number):
        return Outcome(node.key, is_changed=False)
    if isinstance(command, MergeBody):
        keeps_time = False
        merged = checked_merge(command.read, command.text, batch.text(number))
    else:
        keeps_time = command.keeps_time and not batch.has_body(number)
        merged = merged_text(batch.connection, number, command, batch.text(number))
    if is_stale:
        merged = as_stale(merged, command.text)
    if merged.conflicts:
        own = SideAuthor(format_id(batch.device), saved_ms or batch.now_ms)
        merged = with_authors(merged, last_editor(batch, node.key), own)
    present = batch.text(number) if records_in(node.metadata) else None
    is_changed = batch.write_text(number, node.key, lambda _: merged.text)
    drop_settled(batch, number)
    record_conflicts(batch, number, merged, "stale_save" if is_stale else "edits")
    if present is not None and merged.text != command.text:
        keep_conflicts(batch, number, node, present)
    elif present is not None:
        keep_unsettled(batch, number, node, "text", (present, merged.text))
    if is_changed and not keeps_time:
        batch.note_edit(number, saved_ms=saved_ms)
    return Outcome(node.key, is_changed=is_changed)


def edit_text(batch: WriteBatch, command: EditText) -> Outcome:
    """Apply an `EditText` command to a node's body, if its precondition holds."""
    number, node = visible_node(batch, command.key)
    present = batch.text(number)
    check_unchanged(command, present)
    text = command.edits.applied(present)
    is_changed = put_body(batch, PutBody(node.key, text)).is_changed
    return Outcome(node.key, is_changed=is_changed, tag=text_tag(text))


def edit_body(batch: WriteBatch, command: EditBody) -> Outcome:
    """Stage the updates of an editor."""
    number, node = visible_node(batch, command.key)
    batch.refill()
    document = batch.bodies.load(number)
    before = document.text()
    size = len(before.encode())
    try:
        own = document.editors.of(OWN_DEVICE, document.clocks().keys())
        updates = document.edit(command.updates, (batch.client_id, *own))
        if not updates:
            return Outcome(node.key, is_changed=False)
        text = document.text()
        if len(text.encode()) > size:
            # Two devices can together exceed the limit: then edits may still shorten.
            limits.check_body(text)
        document.editors.claim(document.writers, OWN_DEVICE)
        if batch.has_others:
            batch.versions.add_own(number, VersionKind.TYPED, merge(updates))
        else:
            forget_versions(batch.connection, number)  # they would lack this edit
        hashes = batch.bodies.save(number, document)
    except UnfoundedError as error:
        raise ConflictError(decoder_message(error), "update") from None
    except PeerError as error:
        raise InvalidError("update", decoder_message(error)) from None
    batch.note_edit(number, is_typed=True)
    batch.past.note_edited_text(number, before, text, is_typed=True)
    edits = [BodyChange(node.key, update) for update in updates]
    batch.changes += edits
    batch.set_body(number, text, hashes, edits)
    drop_settled(batch, number)
    return Outcome(node.key)
