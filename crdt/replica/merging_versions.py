"""Writes the three-way merge of a text's concurrent versions.

Rules of this file:
1. The first merge changes only the differences. Two devices that know the same versions
   write the same bytes, so the text has them once.
2. Merges of different sets of versions would interleave. So a device that sees another
   merge rewrites the whole text, or keeps another device's rewrite. Of several
   rewrites, all devices keep the same one and only delete the others, so the process
   terminates.
3. A merge brings a node back from the trash. So it is written there only if Yjs has
   made a line that nobody wrote.
4. A device that erased a text has no base for concurrent edits, so its checkpoint has
   them merged by characters. That must not replace the merges of other devices.
5. A reader, or a device that is installing a checkpoint, writes no merge. It lists the
   lines that nobody wrote as conflicts of its own.
"""

from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import cache, partial
from itertools import islice
from zlib import crc32

from crdt.envelopes.payload import BodyChange
from crdt.errors import PeerError
from crdt.graph.handovers import REJOINED
from crdt.graph.origin import has_outlived_erasure, is_erased, is_mixture
from crdt.graph.records import Node
from crdt.graph.schema import written_metadata
from crdt.ids import MAX_BODY_BYTES
from crdt.merging.conflict_records import (
    MAX_RECORDS,
    ConflictRecord,
    ConflictText,
    by_name,
    differences,
    records_in,
)
from crdt.merging.front_merge import merge_fronts, split_front
from crdt.merging.late_versions import answer, late_conflicts, own_version
from crdt.merging.results import MergedText, SideAuthor
from crdt.merging.stored_fronts import front_of
from crdt.merging.version_graph import GapError
from crdt.merging.version_history import Meeting, TextHistory
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.commands.conflict_recording import (
    last_editors,
    record_conflicts,
    set_metadata,
    write_front,
)
from crdt.replica.late_edits import records_to_answer
from crdt.replica.merging_properties import merge_properties
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.devices import OWN_DEVICE
from crdt.store.interim_conflicts import write_interim
from crdt.store.property_changes import take_replaced
from crdt.yjs.merges import merge_update
from crdt.yjs.versions import Version, VersionKind


def merge_versions(batch: WriteBatch, number: int, *, may_write: bool) -> None:
    """Stage the three-way merge of a node, if it differs from the Yjs result."""
    versions, node = batch.versions.take(number), batch.node(number)
    replaced = take_replaced(batch.connection, number)
    _list_mixed(batch, number, [] if may_write else versions)
    if not may_write or node is None or is_erased(node):
        return
    if is_mixture(node):
        return  # two notes share this key; each device imports its own file again
    is_in_trash = node.deleted_ms is not None
    if is_in_trash and not _has_mixed_line(batch.text(number), versions):
        return
    batch.past.begin(UNDO_REQUEST)  # automatic merges are not offered for undo
    if versions:
        _merge_text(batch, number, node, versions)
    if replaced:
        merge_properties(batch, number, batch.node(number) or node, replaced)


def list_unmerged(batch: WriteBatch, number: int) -> None:
    """List, on this device only, the places of a text that still await their merge."""
    _list_mixed(batch, number, batch.versions.read(number))


def _list_mixed(batch: WriteBatch, number: int, versions: list[Version]) -> None:
    records: dict[str, ConflictRecord] = {}
    with suppress(PeerError):
        history = TextHistory(versions) if versions else None
        if history and len(history.graph.heads(history.graph.everything)) > 1:
            text = batch.text(number)
            try:
                right = history.outcome().merged.text
            except GapError:
                right = own_version(history, text, OWN_DEVICE) or ""
            within, mixed = ConflictText(text), _as_mixed(MergedText(right), text)
            found = (within.record(e, "edits", "text") for e in mixed.conflicts)
            records = by_name(filter(None, islice(found, MAX_RECORDS)), 0)
    write_interim(
        batch.connection, number, {e: r.as_json() for e, r in records.items()}
    )


def _has_mixed_line(text: str, versions: list[Version]) -> bool:
    """Whether Yjs's text has a line that nobody wrote in place of a conflict."""
    with suppress(GapError, PeerError):
        merged = TextHistory(versions).outcome().merged
        return bool(merged.conflicts and _as_mixed(merged, text).conflicts)
    return False


def _merge_text(
    batch: WriteBatch, number: int, node: Node, versions: list[Version]
) -> None:
    entries = batch.node_entries(node.key)
    former = [*records_in(node.metadata | written_metadata(entries)).values()]
    records = [e for e in records_in(node.metadata).values() if e.part == "text"]
    author_of = partial(_author, cache(partial(last_editors, batch, node.key)))
    try:
        history = TextHistory(
            versions, former, author_of, has_copies=REJOINED in entries
        )
    except PeerError:
        return
    outcome = None
    with suppress(GapError, PeerError):
        outcome = history.outcome()
    if by_author := records_to_answer(batch, node):
        author = max(by_author)  # a former device wrote before this one
        asked = by_author[author]
        present = outcome or Meeting(MergedText(batch.text(number)))
        with suppress(GapError, PeerError):
            outcome = answer(history, present, [*asked.values()], (author, OWN_DEVICE))
            rest = {name: e for name, e in node.metadata.items() if name not in asked}
            set_metadata(batch, number, rest)
    if not by_author and has_outlived_erasure(node) and _ends_in_checkpoint(history):
        return
    if outcome is None:
        _record_late(batch, number, history, [each for each in records if each.late])
        return
    tracked = history.tracked([e for e in records if not e.late], outcome.merged.text)
    _write_outcome(batch, number, node, outcome)
    batch.mixtures.forget(number)
    fresh = {(each.start, each.passage) for each in outcome.merged.conflicts}
    for record, conflict in tracked:
        if (conflict.start, conflict.passage) not in fresh:
            merged = MergedText(outcome.merged.text, conflicts=(conflict,))
            salt = crc32(record.hash.encode())
            record_conflicts(batch, number, merged, record.kind, salt=salt)


def _ends_in_checkpoint(history: TextHistory) -> bool:
    """Whether one checkpoint has all edits of a text."""
    graph = history.graph
    heads = graph.heads(graph.everything)
    return len(heads) == 1 and graph.versions[heads[0]].is_checkpoint


def _author(
    editors: Callable[[], Mapping[int, SideAuthor]], version: Version
) -> SideAuthor:
    """Return a version's author; for a checkpoint or the base, the latest editor."""
    known, is_checkpoint = editors(), version.is_checkpoint
    if version.kind is not VersionKind.BASE and not is_checkpoint:
        return known.get(version.device, SideAuthor())
    others = [e for n, e in known.items() if not is_checkpoint or n != OWN_DEVICE]
    editing = [each for each in others if each.time_ms]
    return max(editing, key=lambda each: each.time_ms, default=SideAuthor())


def _record_late(
    batch: WriteBatch, number: int, history: TextHistory, records: list[ConflictRecord]
) -> None:
    """Record conflicts in a Yjs-merged text, for an edit whose base version is gone."""
    text = batch.text(number)
    try:
        merged, late = late_conflicts(history, text, records)
    except GapError, PeerError:
        merged, late = MergedText(text, own_version(history, text, OWN_DEVICE)), 0
    record_conflicts(batch, number, merged, salt=late, late=late)


def _write_outcome(
    batch: WriteBatch, number: int, node: Node, outcome: Meeting
) -> None:
    merged = outcome.merged
    if len(merged.text.encode()) > MAX_BODY_BYTES:
        merged = _as_mixed(merged, batch.text(number))
    elif outcome.is_correction:
        batch.write_text(number, node.key, lambda _: outcome.merged.text)
    else:
        _write_merge(batch, number, node, outcome)
    if node.deleted_ms is not None:
        batch.fold_again(number)
    record_conflicts(batch, number, merged, salt=outcome.base_size)
    if merged.removed_front and (valid := front_of(node)):
        # One side has corrected the front matter, which thus left the text.
        edited, body = split_front(merged.text)
        front = merge_fronts(merged.removed_front, edited, valid)
        write_front(batch, number, front, body)


def _as_mixed(merged: MergedText, mixed: str) -> MergedText:
    """Return Yjs's text in place of a merge, with a conflict at each line that the
    merge does not have.
    """
    lines = {*merged.text.splitlines()}
    found = differences(mixed, merged.text)
    conflicts = (e for e in found if not lines.issuperset(e.passage.splitlines()))
    return MergedText(mixed, merged.other, (*conflicts,))


def _write_merge(batch: WriteBatch, number: int, node: Node, outcome: Meeting) -> None:
    document = batch.bodies.load(number)
    before, text = document.text(), outcome.merged.text
    if before == text:
        return
    update = merge_update(document, text, node.key, outcome.rivals)
    document.add_own(update)
    document.editors.claim(document.writers, OWN_DEVICE)
    if not batch.mixtures.holds(number, before):
        batch.past.note_text(number, before, is_typed=False)
    batch.versions.add_own(number, VersionKind.MERGE, update)
    edit = BodyChange(node.key, update)
    batch.changes.append(edit)
    batch.set_body(number, text, batch.bodies.save(number, document), (edit,))
