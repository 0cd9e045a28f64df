"""Reads and writes the two ends of a move between spaces, in their owner threads.

A *late change* is an edit or rename that a note gets in its former space, from a device
that did not know of the move.
"""

from collections.abc import Container, Iterator, Mapping, Sequence
from functools import partial
from itertools import pairwise
from posixpath import basename, dirname, join
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.errors import RefusedError
from crdt.graph.commands import AdoptConflicts, Executable, TrashMoved
from crdt.graph.erasure import last_incarnations
from crdt.graph.moves import NoteRef
from crdt.graph.origin import (
    became,
    is_erased_unaware,
    item_in,
    origin_of,
)
from crdt.graph.records import Metadata, Node
from crdt.ids import DeviceId, NodeKey
from crdt.merging.conflict_records import (
    MAX_RECORDS,
    ConflictRecord,
    ConflictText,
    NotePart,
    differences,
)
from crdt.merging.line_difference import hunks
from crdt.merging.stored_fronts import front_of
from crdt.read_model.graph_view import any_node, body_text, visible_node
from crdt.read_model.origins import item_key
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.replica import Replica
from crdt.store.devices import OWN_DEVICE, device_ids
from crdt.store.sources.departures import Departure
from crdt.store.sources.notes_folders import content_digest
from daemon.attachments.described import described_file
from daemon.formats.markdown.notes import is_note
from daemon.formats.tar import ArchivedFile
from daemon.notes.folders.graph.first_meetings import (
    past_contents,
    past_versions,
    timed_versions,
)
from daemon.notes.folders.graph.note_names import NewNames
from daemon.notes.folders.graph.old_copies import BasedFile
from daemon.notes.folders.graph.shown_notes import ShownNotes
from daemon.notes.imports.changed_notes import SourceNotes
from daemon.notes.links.linker import Linker

_MAX_RENAMES: Final = 100


class NoteVersion(msgspec.Struct, frozen=True):
    """The present state of a note or an attachment, which may be in the trash."""

    node: Node
    item: str
    digest: bytes
    content: bytes | None
    """The bytes of a note's file; None for an attachment."""
    text: str


class Edit(msgspec.Struct, frozen=True):
    """A change of a note's file, from `base` to `content`."""

    base: bytes
    content: bytes
    editors: Sequence[DeviceId] = ()
    """The other devices that have a part in it."""
    is_base_inferred: bool = False
    """Whether the successor may have had the edit, and taken it back on purpose."""


class NewPath(msgspec.Struct, frozen=True):
    """A change of a note's path. It holds for each part that is still as `before`."""

    before: str
    after: str
    with_folder: bool = False
    """Whether the folder changes too, and not only the name."""

    def applied(self, item: str) -> str:
        folder, name = dirname(item), basename(item)
        if self.with_folder and folder == dirname(self.before):
            folder = dirname(self.after)
        is_unchanged = name == basename(self.before)
        return join(folder, basename(self.after) if is_unchanged else name)


def version_of(replica: Replica, key: NodeKey) -> NoteVersion | None:
    """Return the present state of a node; None if it has no file."""
    node = any_node(replica, key)
    if node is None or (item := item_in(node.metadata)) is None:
        return None
    if (file := described_file(node)) is not None:
        return NoteVersion(node, item, bytes.fromhex(file.hash), None, "")
    if not is_note(item):
        return None
    content = next(past_contents(replica, key))
    text = body_text(replica, key)
    return NoteVersion(node, item, content_digest(content), content, text)


def departure_of(
    now: NoteVersion, now_ms: int, older: BasedFile | None = None
) -> Departure:
    """Return the departure of a note whose successor gets its present version, or that
    of an `older` file.
    """
    digest, content = (older[0].digest, older[1]) if older else (now.digest, None)
    if is_erased_unaware(now.node):
        digest, content = b"", None
    tags = last_incarnations(now.node)
    return Departure(tags, now_ms, now.item, digest, content=content)


def present_node(replica: Replica, note: NoteRef) -> Node | None:
    """Return the visible node of a note, also if it has got another key."""
    node = any_node(replica, note.key)
    if node is None or not note.is_same(NoteRef.of(note.space, node)):
        return None
    for _ in range(_MAX_RENAMES):
        if node is None or (key := became(node)) is None:
            break
        node = any_node(replica, key)
    return node if node and node.deleted_ms is None else None


def edit_since(replica: Replica, now: NoteVersion, departure: Departure) -> Edit | None:
    """Return how a note has changed since the version that its successor has got; None
    if that is unknown.
    """
    if now.content is None:
        return None
    changes = list[tuple[int, int]]()
    for base, device, time_ms in timed_versions(replica, now.node.key):
        changes.append((device, time_ms))
        if content_digest(base) == departure.digest:
            return Edit(base, now.content, _editors(replica, changes))
    if departure.content is None:
        return None
    # The base lies within the last run of typing that began before the move.
    later = [each for each in changes if each[1] >= departure.time_ms]
    earlier = [each for each in changes[1:] if each[1] < departure.time_ms]
    return Edit(departure.content, now.content, _editors(replica, later + earlier[:1]))


def _editors(replica: Replica, changes: Sequence[tuple[int, int]]) -> list[DeviceId]:
    """Return the other devices among some changes, each a (device number, time)."""
    numbers = {device for device, _ in changes}
    ids = replica.read_store(device_ids)
    others = (ids.get(each) for each in sorted(numbers - {OWN_DEVICE}))
    return [*filter(None, others)]


def with_known_lines(
    replica: Replica, keys: Sequence[NodeKey], edit: Edit
) -> Edit | None:
    """Return an edit without the unchanged lines that the histories of some notes lack.

    Return None if they lack a line that it adds.
    """
    contents = (each for key in keys for each in past_contents(replica, key))
    unknown = {*edit.content.splitlines()}.difference(*map(bytes.splitlines, contents))
    if not unknown <= {*edit.base.splitlines()}:
        return None

    def known(file: bytes) -> bytes:
        lines = file.splitlines(keepends=True)
        return b"".join(each for each in lines if each.rstrip(b"\r\n") not in unknown)

    return replace(edit, base=known(edit.base), content=known(edit.content))


def deleted_lines(base: bytes, content: bytes) -> tuple[int, ...]:
    """Return the indexes of the lines that an edit deletes, and does not move."""
    old, new = base.splitlines(), content.splitlines()
    blocks = (e for e in hunks(old, new) if e.new_start == e.new_end)
    kept = {*filter(bytes.strip, new)}
    return (
        *(at for e in blocks for at in range(e.start, e.end) if old[at] not in kept),
    )


def deleting(
    replica: Replica, key: NodeKey, base: bytes, lines: Container[int]
) -> Edit:
    """Return the edit that deletes some `lines` of `base`, except those that this
    device has typed into the note `key` again.
    """
    typed = set[bytes]()
    for (after, _), (before, device) in pairwise(past_versions(replica, key)):
        if device == OWN_DEVICE:
            typed |= {*after.splitlines()}.difference(before.splitlines(), [b""])
    numbered = enumerate(base.splitlines(keepends=True))
    kept = (e for at, e in numbered if at not in lines or e.rstrip(b"\r\n") in typed)
    return Edit(base, b"".join(kept))


def trashing(key: NodeKey, departure: Departure, *, is_shared: bool) -> TrashMoved:
    """Return the command that trashes a moved note. Members learn no target."""
    place = departure.target or departure.destination
    return TrashMoved(key, "" if is_shared or place is None else place.space)


class Successors:
    """Applies late changes to the successors in one space."""

    def __init__(self, linker: Linker, now_ms: int) -> None:
        self._linker, self._replica, self._now_ms = linker, linker.replica, now_ms
        self._notes: dict[str, SourceNotes] = {}

    def merge(self, key: NodeKey, edit: Edit, own: Metadata | None = None) -> bool:
        """Merge an edit into a note, as if its file had got it; return whether that
        was possible. Repeating it changes nothing. `own` is internal metadata.
        """
        node = visible_node(self._replica, key)
        origin = None if node is None else origin_of(node)
        if origin is None or not is_note(origin.item):
            return False
        notes = self._notes_of(origin.source)
        try:
            taken = notes.take(
                ArchivedFile(origin.item, edit.content), lambda _: own or {}
            )
            said = notes.said(ArchivedFile(origin.item, edit.base), taken)
        except RefusedError:
            return False
        if taken.key != key:  # its path is disputed just now
            return False
        commands = [said, *taken.edited_from(edit.base, is_stale=False).commands]
        before = self._parts(key) if edit.is_base_inferred else {}
        outcomes = self._replica.apply(commands, self._now_ms, UNDO_REQUEST)
        if before:
            self._list_changes(key, before)
        notes.follow([key])
        return not isinstance(outcomes[1], RefusedError)

    def _parts(self, key: NodeKey) -> dict[NotePart, str]:
        node = any_node(self._replica, key)
        front = "" if node is None else front_of(node)
        return {"front": front, "text": body_text(self._replica, key)}

    def _list_changes(self, key: NodeKey, before: Mapping[NotePart, str]) -> None:
        """Record a conflict wherever a note differs from the stale save `before`."""
        found: list[ConflictRecord | None] = []
        for part, text in self._parts(key).items():
            within, changes = ConflictText(text), differences(text, before[part])
            found += (within.record(each, "stale_save", part) for each in changes)
        records = [each.as_json() for each in found[:MAX_RECORDS] if each]
        command = AdoptConflicts(key=key, moved_ms=self._now_ms, records=records)
        self._replica.apply([command], self._now_ms, UNDO_REQUEST)

    def rename(self, paths: Mapping[NodeKey, NewPath]) -> None:
        """Rename notes by key; skip a note whose new path another note occupies."""
        commands: list[Executable] = []
        for key, source, item in self._renames(paths):
            shown = ShownNotes(source, has_new_thoughts=False)
            names = NewNames(self._replica, self._notes_of(source), shown, int)
            commands += names.renaming({key: item})
        with self._linker.moving(paths):
            self._replica.apply(commands, self._now_ms, UNDO_REQUEST)

    def _renames(
        self, paths: Mapping[NodeKey, NewPath]
    ) -> Iterator[tuple[NodeKey, str, str]]:
        """Yield (key, source, new item) for each note whose new path will be free."""
        for key, path in paths.items():
            node = visible_node(self._replica, key)
            if node is None or (origin := origin_of(node)) is None:
                continue
            item = path.applied(origin.item)
            find = partial(item_key, source=origin.source, item=item)
            holder = self._replica.read_store(find)
            is_taken = (
                holder and holder not in paths and visible_node(self._replica, holder)
            )
            if item != origin.item and not is_taken:
                yield key, origin.source, item

    def _notes_of(self, source: str) -> SourceNotes:
        if source not in self._notes:
            self._notes[source] = SourceNotes(self._linker, source)
        return self._notes[source]
