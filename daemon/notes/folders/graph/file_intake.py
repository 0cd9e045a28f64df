"""Merges new and changed note files into their nodes, in the writer thread.

To *take* a file is to merge it into the graph, and to *agree* on it is to record its
baseline entry. Invariant: a file's changes and its baseline entry are written in one
transaction. So after a crash no change is applied twice, and no text is merged with
itself.
"""

from collections.abc import Callable, Container, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.errors import ConflictError, RefusedError
from crdt.graph.commands import (
    AdoptConflicts,
    Executable,
    PatchNode,
    Pulse,
    Revive,
    SaidItem,
    SetOrigin,
)
from crdt.graph.origin import (
    as_dated,
    became,
    has_outlived_erasure,
    is_erased,
    is_mixture,
    moved_to,
    origin_of,
)
from crdt.graph.records import Metadata
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node, visible_node
from crdt.replica.replica import Replica
from crdt.store.sources.given_items import read_given
from crdt.store.sources.notes_folders import (
    BaselineEntry,
    NotesFolder,
    content_digest,
)
from daemon.formats.markdown import reader
from daemon.formats.markdown.note_names import folded
from daemon.formats.tar import ArchivedFile
from daemon.notes.folders.disk.errors import ERASED
from daemon.notes.folders.graph import first_meetings
from daemon.notes.folders.graph.file_contents import ReadNote
from daemon.notes.folders.graph.folder_source import FolderSource
from daemon.notes.folders.graph.node_modes import NEW_FILE, NodeModes
from daemon.notes.folders.graph.remarks import Remarks
from daemon.notes.folders.graph.save_base import base_for_changed_note
from daemon.notes.folders.graph.stale_saves import OPEN_MS, SaveOrigin, StaleSaves
from daemon.notes.folders.graph.unseen_conflicts import UnseenConflicts
from daemon.notes.folders.in_owner import InOwner
from daemon.notes.folders.match.former_paths import resembles
from daemon.notes.folders.note_paths import item_at, numbered_paths
from daemon.notes.folders.plan.states import NodeNow
from daemon.notes.imports.changed_notes import is_as_read
from daemon.notes.imports.reading import ReadingOptions, SourceReading
from daemon.notes.migrations.backdated_notes import correct_times
from daemon.notes.moving.labels import label_at

_LATE_MS: Final = 2_000
"""A change that is read later than this also records the file's own time."""
_SITTING_MS: Final = 3_600_000
"""Edits of a note within this interval add energy (a pulse) only once."""
_BY_HAND: Final = 3
"""If more files than this change at once, a program did it, and they get no pulse."""
type _Result = BaselineEntry | NodeKey | RefusedError


class _Staged(msgspec.Struct, frozen=True):
    """The changes that one file makes, before they are committed."""

    read: ReadNote
    agreed: BaselineEntry
    commands: Sequence[Executable]
    placeholders: Sequence[str]
    is_alone: bool
    """Whether only the file, and not its node, has changed since the last sync."""


class _Transaction:
    """Files that are committed together. None is staged with the others' changes."""

    def __init__(self) -> None:
        self.files: list[_Staged] = []
        self._keys: set[NodeKey] = set()
        self._items: set[str] = set()
        self._placeholders: dict[str, str] = {}
        """The names of the staged files' placeholders, by their case-folded form."""

    def conflicts(self, staged: _Staged) -> bool:
        """Whether a file depends on this transaction's files, and must be staged after
        their commit.
        """
        return (
            staged.agreed.node in self._keys
            or staged.agreed.item in self._items
            or any(
                self._placeholders.get(folded(e), e) != e for e in staged.placeholders
            )
        )

    def add(self, staged: _Staged) -> None:
        """Add a file that has no conflict."""
        self.files.append(staged)
        self._keys.add(staged.agreed.node)
        self._items.add(staged.agreed.item)
        self._placeholders |= {folded(each): each for each in staged.placeholders}


class FileIntake:
    """Merges the new and changed notes of one folder. All methods block."""

    def __init__(
        self,
        in_owner: InOwner,
        source: FolderSource,
        settings: NotesFolder,
        wall_ms: Callable[[], int],
    ) -> None:
        self._in_owner = in_owner
        self._source = source
        self._settings = settings
        self._wall_ms = wall_ms
        self._pulsed_ms: dict[NodeKey, int] = {}
        self.remarks: Final = Remarks(in_owner, source)
        self.stale_saves: Final = StaleSaves(in_owner, source, wall_ms)
        self.unseen_conflicts: Final = UnseenConflicts()
        self.modes: Final = NodeModes(in_owner, settings, wall_ms)

    def take(
        self, read: Sequence[ReadNote], paired: Container[NodeKey]
    ) -> list[_Result]:
        """Merge files into the graph, and record their baseline, in one transaction.

        A returned entry has an empty `state` if the node has other changes, too. If a
        file now belongs to another node, nothing is done, and that node's key is
        returned. The same holds for a new file whose item belongs to a node that is
        already `paired` with another file.
        """

        def take(replica: Replica) -> list[_Result]:
            self._source.notes(replica).follow(())
            for each in read:
                if each.agreed is None:  # before any of these files gets a key
                    self._source.set_apart_at(replica, each.item)
            self.stale_saves.note_lines(replica, read)
            results: dict[str, _Result] = {}
            transaction = _Transaction()
            for each in read:
                owner = self._source.notes(replica).keys().get(each.item)
                is_paired = each.agreed is None and owner in paired
                if owner and is_paired and visible_node(replica, owner):
                    results[each.path] = owner
                    continue
                try:
                    staged = self._stage(replica, each)
                    if isinstance(staged, _Staged) and transaction.conflicts(staged):
                        results |= self._commit(replica, transaction.files)
                        transaction = _Transaction()
                        self._source.forget_notes()  # it cached a key for this file
                        staged = self._stage(replica, each)
                except RefusedError as error:
                    results[each.path] = error
                    continue
                if isinstance(staged, _Staged):
                    is_by_hand = len(read) <= _BY_HAND
                    transaction.add(self._with_pulse(staged) if is_by_hand else staged)
                else:
                    results[each.path] = staged
            results |= self._commit(replica, transaction.files)
            return [results[each.path] for each in read]

        return self._in_owner(take)

    @contextmanager
    def deferring_links(self) -> Iterator[None]:
        """Defer link updates for changed names to the end of the block, instead of once
        per group.
        """
        readings = self._in_owner(self._source.linker).readings
        readings.add(self)
        try:
            yield
        finally:
            readings.discard(self)

    def take_many(
        self, read: Iterator[ReadNote], name: str, paired: Container[NodeKey]
    ) -> tuple[dict[str, RefusedError], set[str]]:
        """Import many new files, whose links may point to each other.

        `name` is the folder's name. Returns the errors by item, including those of
        files that were imported anyway, and the paths that were skipped because a
        `paired` node has their item. The caller must then call `agree`.
        """
        options = ReadingOptions(
            file_name=name, source=self._source.name, has_only_notes=True
        )
        request = b"folder %d %d" % (self._source.folder, self._wall_ms())
        reading = SourceReading(options, self._source.linker, self._wall_ms, request)
        faults, skipped = dict[str, RefusedError](), set[str]()

        def files() -> Iterator[ArchivedFile]:
            for each in read:
                if reading.node_of(each.item) in paired:
                    skipped.add(each.path)
                    continue
                reading.own[each.item] = partial(self._own, each)
                yield ArchivedFile(each.item, each.content)

        for step in reading.steps(reader.commands(files(), reading.known)):
            for refusal in self._in_owner(step).refusals:
                faults[refusal.item] = refusal.error
        self._source.forget_notes()  # its cache lacks the imported notes
        return faults, skipped

    def agree(
        self, read: Sequence[ReadNote], paired: Container[NodeKey]
    ) -> list[BaselineEntry]:
        """Record the baseline of the files that `take_many` imported unchanged."""

        def agree(replica: Replica) -> list[BaselineEntry]:
            found = {k: e for e in read if (k := self._taken_by(replica, e, paired))}
            states = self._source.shown.states(replica, found)
            agreed = [
                self._agreed(replica, each, key, states.get(key))
                for key, each in found.items()
            ]
            contents = [(key, each.content) for key, each in found.items()]
            self._source.write(replica, agreed, contents)
            return agreed

        return self._in_owner(agree)

    def correct_times(self) -> None:
        """Give backdated notes the modification times of their files."""
        source, now_ms = self._source.name, self._wall_ms()
        self._in_owner(partial(correct_times, source=source, now_ms=now_ms))

    def _stage(self, replica: Replica, read: ReadNote) -> _Staged | NodeKey:
        """Return a file's changes, or the key of the other node that now has it."""
        notes, agreed = self._source.notes(replica), read.agreed
        if agreed is not None:
            self._check_base(replica, agreed)
            if first_meetings.was_deleted_with(replica, agreed, read.content):
                entry = _agreement(read, agreed.node, _item_of(replica, read), agreed)
                return _Staged(read, entry, (), (), is_alone=False)
            self._revive(replica, agreed.node)
        item, mixed = _item_of(replica, read), None
        if agreed is not None and first_meetings.has_mixture(replica, agreed.node):
            mixed, agreed, item = agreed, None, read.item
            self._source.set_apart_at(replica, item)
        if agreed is not None and notes.keys().get(item) != agreed.node:
            owner = notes.keys().get(item, agreed.node)
            if visible_node(replica, owner) is not None:
                return owner
            if any_node(replica, agreed.node) is None:  # it has expired in the trash
                agreed = None
        own = partial(self._own, replace(read, agreed=agreed, item=item), replica)
        file = ArchivedFile(item, read.content)
        taken = notes.take(file, own, agreed.node if agreed else None)
        held = None if agreed is None else self._source.content(replica, agreed)
        save = None if held is None else self._origin_of(replica, read, held)
        base = save.base if save else self._base_of_new(replica, read, taken.key)
        is_stale = base != held  # the editor saved over changes it had not seen
        said = SaidItem(source=self._source.name, item=item)
        if base is not None:
            said = notes.said(ArchivedFile(item, base), taken)
        is_alone = not is_stale and self._is_as_agreed(replica, agreed)
        if base is not None and not is_alone:
            taken = taken.edited_from(base, is_stale=is_stale)
        elif agreed is None:
            taken = taken.as_new()
        reviving = _reviving(replica, taken.key) if agreed and not is_alone else []
        commands = [*reviving, said, *taken.commands]
        if save and held is not None:
            unseen = self.unseen_conflicts.kept_by(replica, taken.key, read, held)
            commands += self._listing(taken.key, [*save.dropped, *unseen])
        if mixed is not None:
            commands += first_meetings.parting(
                replica, self._source.folder, mixed, taken
            )
        found = _agreement(read, taken.key, item, agreed)
        return _Staged(read, found, commands, taken.placeholders, is_alone)

    def _base_of_new(
        self, replica: Replica, read: ReadNote, key: NodeKey
    ) -> bytes | None:
        """Return the base of a new file that is a stale save of a deleted note."""
        if read.agreed is not None:
            return None
        since_ms = self._wall_ms() - OPEN_MS
        base = first_meetings.loaded_before_deletion(
            replica, key, read.content, since_ms
        )
        # Otherwise it is a new note, whose name has become free.
        return base if base is not None and resembles(read.content, base) else None

    def _origin_of(self, replica: Replica, read: ReadNote, held: bytes) -> SaveOrigin:
        """Return the merge base of a saved file; its last synced content is `held`."""
        save, agreed = self.stale_saves.origin_of(replica, read, held), read.agreed
        if agreed is None or save.base == held or self._is_as_agreed(replica, agreed):
            return save
        now = self._source.shown.content(replica, agreed.node) or held  # if deleted
        base = base_for_changed_note(save.base, held, read.content, now)
        return replace(save, base=base)

    def _listing(
        self, key: NodeKey, records: Sequence[Metadata]
    ) -> Iterator[AdoptConflicts]:
        """Yield the command that gives a note some conflict records, if any."""
        if records:
            yield AdoptConflicts(key=key, moved_ms=self._wall_ms(), records=records)

    def _commit(self, replica: Replica, files: Sequence[_Staged]) -> dict[str, _Result]:
        """Commit files together; on a refusal, bisect so that only that file fails."""
        if not files:
            return {}
        try:
            self._source.write(
                replica,
                [each.agreed for each in files],
                [(each.agreed.node, each.read.content) for each in files],
                gone=[each.read.agreed.node for each in files if each.read.agreed],
                commands=[command for each in files for command in each.commands],
            )
        except RefusedError as error:
            if len(files) == 1:
                return {files[0].read.path: error}
            half = len(files) // 2
            first = self._commit(replica, files[:half])
            return first | self._commit(replica, files[half:])
        self._source.notes(replica).follow([each.agreed.node for each in files])
        states = self._source.shown.states(replica, [e.agreed.node for e in files])
        return {
            e.read.path: self._after_commit(replica, e, states.get(e.agreed.node))
            for e in files
        }

    def _after_commit(
        self, replica: Replica, staged: _Staged, now: NodeNow | None
    ) -> BaselineEntry:
        """Return the baseline entry, with the node's state if the file matches it."""
        found, content = staged.agreed, staged.read.content
        if is_as_read(replica, self._source.name, found.item):
            self._source.linker(replica).note_derived([found.node])
        if now and (
            staged.is_alone or self._source.shown.content(replica, now.key) == content
        ):
            return msgspec.structs.replace(found, state=now.state)
        return found

    def _check_base(self, replica: Replica, agreed: BaselineEntry) -> None:
        """Raise `ConflictError` if an erasure has taken the base of a file. Its edit
        cannot be told from the erased text then, which must not return unasked.
        """
        node = any_node(replica, agreed.node)
        if node is None or became(node):
            return
        is_revived = has_outlived_erasure(node)
        if is_erased(node) or (
            is_revived and not self._source.content(replica, agreed)
        ):
            raise ConflictError(ERASED)

    def _revive(self, replica: Replica, key: NodeKey) -> None:
        """Revive a trashed node for an edit of its file, with a path of its own if
        another note has taken that one.

        If it was renamed or merged, the edit then moves on to its successor, as if
        another device had made it.
        """
        node, notes = any_node(replica, key), self._source.notes(replica)
        if node is None or node.deleted_ms is None or is_mixture(node):
            return
        if (origin := origin_of(node)) is None:
            return
        commands: list[Executable] = [Revive(key)]
        keys = notes.keys()
        if visible_node(replica, keys.get(origin.item, key)) is not None:
            item = next(e for e in numbered_paths(origin.item) if e not in keys)
            own = msgspec.structs.replace(origin, item=item)
            commands.append(SetOrigin(key=key, origin=own, is_displaced=True))
            if not became(node):  # else its successor would get that label
                commands.append(PatchNode(key, label=label_at(replica, node, item)))
        elif not became(node):
            return  # the edit itself revives it
        self._source.write(replica, commands=commands)
        notes.follow([key])

    def _with_pulse(self, staged: _Staged) -> _Staged:
        """Add energy to a note that the user has just edited, in the save's commit."""
        read, key, now_ms = staged.read, staged.agreed.node, self._wall_ms()
        if (
            read.agreed is None
            or read.agreed.digest == staged.agreed.digest
            or abs(now_ms - read.mark.time_ns // 1_000_000) >= _SITTING_MS
            or now_ms - self._pulsed_ms.get(key, 0) < _SITTING_MS
        ):
            return staged
        self._pulsed_ms[key] = now_ms
        commands = [*staged.commands, Pulse(key, 1.0)]
        return msgspec.structs.replace(staged, commands=commands)

    def _own(self, read: ReadNote, replica: Replica, key: NodeKey) -> Metadata:
        """Return the internal metadata for a file's node, such as its time and mode."""
        if read.agreed is None:
            made = first_meetings.birth_marks(replica, self._settings, key, read.item)
            return (
                _dated(read)
                | made
                | self.modes.marks(replica, key, read.mode, NEW_FILE)
                | read.own
            )
        is_late = abs(self._wall_ms() - read.mark.time_ns // 1_000_000) > _LATE_MS
        edited = first_meetings.edit_marks(replica, read.agreed, read.mark)
        edited |= self.modes.marks(replica, key, read.mode, read.agreed.modes)
        return edited | (_dated(read) if is_late else {})

    def _is_as_agreed(self, replica: Replica, agreed: BaselineEntry | None) -> bool:
        """Whether the node of a known file is unchanged since the last sync."""
        if agreed is None:
            return False
        now = self._source.shown.now(replica, agreed.node)
        return now is not None and now.state == agreed.state

    def _agreed(
        self, replica: Replica, read: ReadNote, key: NodeKey, now: NodeNow | None
    ) -> BaselineEntry:
        """Return the baseline entry for a file that was just imported."""
        item, digest = item_at(read.path), content_digest(read.content)
        is_same = now is not None and is_as_read(replica, self._source.name, item)
        state = now.state if now is not None and is_same else b""
        return BaselineEntry(key, item, read.path, read.mark, digest, state)

    def _taken_by(
        self, replica: Replica, read: ReadNote, paired: Container[NodeKey]
    ) -> NodeKey | None:
        """Return the node into which exactly this content was imported, if any."""
        item = item_at(read.path)
        given = replica.read_store(
            partial(read_given, source=self._source.name, item=item)
        )
        if given is None or given.content != content_digest(read.content):
            return None
        key = self._source.notes(replica).keys().get(item)
        # A node with another file may have been renamed to this item since.
        return replica.index.keys.key(given.node) if key in paired else key


def _agreement(
    read: ReadNote, key: NodeKey, item: str, before: BaselineEntry | None
) -> BaselineEntry:
    """Return the baseline entry for a file whose node may have other changes, too."""
    digest, modes = content_digest(read.content), before.modes if before else None
    return BaselineEntry(key, item, read.path, read.mark, digest, b"", modes=modes)


def _reviving(replica: Replica, key: NodeKey) -> list[Executable]:
    """Return the command that revives a moved note for a late edit. Otherwise an edit
    that merges to no change would look like a restore from the trash.
    """
    node = any_node(replica, key)
    return [Revive(key)] if node and moved_to(node) is not None else []


def _item_of(replica: Replica, read: ReadNote) -> str:
    """Return the item of a file: that of its node, if it has one."""
    if read.agreed is None:
        return read.item
    node = any_node(replica, read.agreed.node)
    origin = None if node is None else origin_of(node)
    return read.agreed.item if origin is None else origin.item


def _dated(read: ReadNote) -> Metadata:
    return as_dated(content_digest(read.content), read.mark.time_ns // 1_000_000)
