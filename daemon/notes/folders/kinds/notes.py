"""Syncs Markdown notes, which are read whole and merged as text in the graph."""

from collections.abc import Generator, Iterable, Iterator, Sequence
from contextlib import nullcontext
from posixpath import basename
from typing import Final

from crdt.errors import InvalidError
from crdt.store.sources.notes_folders import BaselineEntry, FileMark, content_digest
from daemon.formats.markdown.note_text import check_whole
from daemon.formats.markdown.notes import MAX_NOTE_BYTES
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.disk.errors import CHANGED, NoteChangedError
from daemon.notes.folders.disk.flush_group import FlushGroup
from daemon.notes.folders.graph.file_contents import ReadNote, RenderedFile
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.in_owner import in_groups
from daemon.notes.folders.kinds.handler import IncomingFile, TakenFile, TakeResult
from daemon.notes.folders.note_paths import item_at
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.plan.states import FileNow, NodeNow

_SINGLE: Final = 100
"""More new notes than this go through the importer, which is faster."""
_MANY: Final = 500
"""The batch size for the baseline entries of imported notes, to save commits."""
_SMALL_BYTES: Final = 16 * 1024
_HELD_BYTES: Final = 8 * 1024 * 1024


class NoteHandler:
    """The `FileHandler` of notes."""

    def __init__(self, disk: NotesDisk, graph: FolderGraph, baseline: Baseline) -> None:
        self._disk = disk
        self._graph = graph
        self._baseline = baseline
        self._held: dict[str, tuple[FileMark, bytes]] = {}
        """Contents cached by `read`, so that `take` need not read them again."""
        self._room = _HELD_BYTES

    def read(self, path: str, mark: FileMark) -> FileNow:
        """Return the digest of a note. One that only moved with its folder is known."""
        entry = self._baseline.by_inode.get(mark.inode) if mark.inode else None
        if (
            entry is not None
            and entry.file.proves(mark)
            and entry.path != path
            and basename(entry.path) == basename(path)
        ):
            return FileNow(mark, entry.digest)
        mark, content = self._read(path)
        if len(content) <= min(self._room, _SMALL_BYTES):
            self._held[path] = mark, content
            self._room -= len(content)
        return FileNow(mark, content_digest(content))

    def take(self, files: Sequence[IncomingFile]) -> Iterator[tuple[str, TakeResult]]:
        """Merge notes into their nodes."""
        # Notes with adjacent items share database pages, so a commit writes each page
        # only once.
        files = sorted(files, key=lambda each: each.item)
        self._look_ahead(files)
        failed: dict[str, TakeResult] = {}
        new = {e.path: e for e in files if not e.entry and e.item == item_at(e.path)}
        if len(new) > _SINGLE:
            skipped = yield from self._take_many([*new.values()], failed)
            files = [e for e in files if e.path not in new or e.path in skipped]
        groups, intake = [*in_groups(files)], self._graph.intake
        with intake.deferring_links() if len(groups) > 1 else nullcontext():
            for group in groups:
                notes = [*self._notes(group, failed)]
                taken = intake.take(notes, self._baseline.entries)
                for note, found in zip(notes, taken, strict=True):
                    if isinstance(found, BaselineEntry):
                        yield note.path, TakenFile(found, is_stored=not found.state)
                    else:
                        yield note.path, found
        self._held, self._room = {}, _HELD_BYTES
        yield from failed.items()

    def render(self, nodes: Sequence[NodeNow]) -> Sequence[RenderedFile]:
        """Render nodes as notes, omitting the nodes that are gone."""
        return self._graph.written([each.key for each in nodes], self._baseline.entries)

    def prepare(self, path: str, file: RenderedFile, group: FlushGroup) -> str:
        """Write a note to a temporary file that `group` flushes; return its path."""
        return self._disk.prepare(path, [file.content or b""], file.now.mode, group)

    def expected(self, entry: BaselineEntry) -> bytes:
        """Return the hash that an unchanged note has; notes are cheap to rehash."""
        return entry.digest

    def _read(self, path: str) -> tuple[FileMark, bytes]:
        found = self._held.get(path)
        if found is None or not found[0].proves(self._disk.mark(path)):
            found = self._disk.read(path, MAX_NOTE_BYTES)
        if found is None:
            raise NoteChangedError(CHANGED)
        return found

    def _notes(
        self, files: Iterable[IncomingFile], failed: dict[str, TakeResult]
    ) -> Iterator[ReadNote]:
        for each in files:
            try:
                mark, content = self._read(each.path)
                check_whole(content)  # a partial read would later truncate the file
            except (InvalidError, NoteChangedError) as error:
                failed[each.path] = error
                continue
            if (mode := self._disk.effective_mode(each.path, mark)) is None:
                failed[each.path] = NoteChangedError(CHANGED)
            else:
                yield ReadNote(each.path, mark, content, each.entry, each.item, mode)

    def _look_ahead(self, files: Sequence[IncomingFile]) -> None:
        """Record the added lines of all batches in advance, so that a line moved
        between files is not mistaken for a stale save.
        """
        stale_saves, groups = self._graph.intake.stale_saves, [*in_groups(files)]
        known = [each.entry.node for each in files if each.entry]
        if len(groups) > 1 and any(map(stale_saves.are_possible, in_groups(known))):
            for group in groups:
                stale_saves.look_ahead([*self._notes(group, {})])

    def _take_many(
        self, files: Sequence[IncomingFile], failed: dict[str, TakeResult]
    ) -> Generator[tuple[str, TakeResult], None, set[str]]:
        """Import new notes; return the paths that must be merged individually."""
        intake, paired = self._graph.intake, self._baseline.entries
        notes = self._notes(files, failed)
        faults, skipped = intake.take_many(notes, self._disk.name, paired)
        files = [each for each in files if each.path not in skipped]
        for group in in_groups([e for e in files if e.path not in failed], _MANY):
            for entry in intake.agree([*self._notes(group, failed)], paired):
                faults.pop(entry.item, None)  # imported, so it was only a warning
                yield entry.path, TakenFile(entry)
        failed |= {
            each.path: faults[each.item] for each in files if each.item in faults
        }
        return skipped
