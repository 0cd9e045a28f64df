"""Compares files with known notes, to find those that only have new names."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Set
from contextlib import suppress
from itertools import islice
from pathlib import Path
from posixpath import basename, dirname
from typing import Final, TypeGuard

from msgspec.structs import replace

from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import (
    UNMARKED,
    BaselineEntry,
    FileMark,
    content_digest,
)
from daemon.formats.markdown.notes import MAX_NOTE_BYTES, is_note
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.note_paths import is_synced
from daemon.notes.folders.notes_disk import NotesDisk, disk_at
from daemon.notes.folders.reconcile.actions import FileAction, RemoveNode, WriteFile
from daemon.notes.folders.reconcile.states import Scanned
from daemon.notes.imports.renames import BY_LINES, own_text, similar, template_lines
from daemon.sync.store_and_forward.disk import FolderFaultError

_NEIGHBOURS: Final = 16
"""The number of nearby notes that are searched for the lines of a template."""


class RenamedFiles:
    """Distinguishes renamed notes from new ones by their content."""

    def __init__(self, disk: NotesDisk, graph: FolderGraph, baseline: Baseline) -> None:
        self._disk = disk
        self._graph = graph
        self._baseline = baseline

    def likely(self, notes: Scanned) -> dict[str, NodeKey]:
        """Map new files to the missing notes whose lines they mostly contain."""
        found = [path for path in notes if path not in self._baseline.paths]
        gone = _gone(notes, self._baseline) if found else []
        return self._likely(*self._own_texts(gone), found) if gone else {}

    def displaced(self, notes: Scanned) -> dict[str, NodeKey]:
        """Return, by new path, the notes that moved while another text took their old
        path.

        That text may be another renamed note. But some editors keep a note's old text
        under another name; the file at the original path is then still the note.
        """
        found = [path for path in notes if path not in self._baseline.paths]
        known = ((self._baseline.at(path), file) for path, file in notes.items())
        changed = [e for e, file in known if e and file and e.digest != file.digest]
        if not (changed and found):
            return {}
        before, template = self._own_texts(changed)
        now = self._disk.contents([each.path for each in changed], MAX_NOTE_BYTES)
        others = {
            each.node: before[each.node]
            for each in changed
            if each.path in now
            if not BY_LINES.holds(before[each.node], _own(now[each.path], template))
        }
        return self._likely(others, template, found) if others else {}

    def with_moves(
        self, actions: list[FileAction], neighbours: Callable[[], Mapping[str, str]]
    ) -> list[FileAction]:
        """Return `actions` with the removals marked whose files moved to another
        space's folder.
        """
        if not any(map(_is_of_missing_file, actions)):
            return actions
        spaces: dict[object, str] = {}
        missing = (
            self._baseline.entries[e.node] for e in actions if _is_of_missing_file(e)
        )
        # After a kill, the baseline may lack the marks of the last files it wrote.
        unmarked = {basename(each.path) for each in missing if each.file == UNMARKED}
        for root, space in neighbours().items():
            with suppress(FolderFaultError):
                marks = (disk := disk_at(Path(root))).scan(is_synced)
                for path, mark in marks.items():
                    spaces |= dict.fromkeys(_identities(path, mark), space)
                named = [e for e in marks if is_note(e) and basename(e) in unmarked]
                for path, content in disk.contents(named, MAX_NOTE_BYTES).items():
                    spaces[content_digest(content), basename(path)] = space

        def located(action: RemoveNode | WriteFile) -> FileAction:
            entry = self._baseline.entries[action.node]
            by_content = entry.digest, basename(entry.path)
            identities = *_identities(entry.path, entry.file), by_content
            known = (each for each in identities if each in spaces)
            return next((RemoveNode(action.node, spaces[e]) for e in known), action)

        return [located(e) if _is_of_missing_file(e) else e for e in actions]

    def _own_texts(
        self, notes: list[BaselineEntry]
    ) -> tuple[dict[NodeKey, str], set[str]]:
        """Return the `own_text` that notes had at their last sync, and the lines of the
        templates in their folders.
        """
        folders = {dirname(each.path) for each in notes}
        beside = (
            each
            for each in self._baseline.entries.values()
            if dirname(each.path) in folders and is_note(each.path)
        )
        contents = self._graph.contents([*notes, *islice(beside, _NEIGHBOURS)])
        template = template_lines(map(_text, {*contents.values()}))
        return {e.node: _own(contents[e.node], template) for e in notes}, template

    def _likely(
        self, gone: Mapping[NodeKey, str], template: Set[str], paths: Iterable[str]
    ) -> dict[str, NodeKey]:
        """Map new `paths` to the `gone` notes whose own lines they mostly contain."""
        found = self._disk.contents(paths, MAX_NOTE_BYTES)
        now = {path: _own(content, template) for path, content in found.items()}
        return {path: key for key, path in similar(gone, now, BY_LINES).items()}


def _is_of_missing_file(action: FileAction) -> TypeGuard[RemoveNode | WriteFile]:
    is_rewrite = isinstance(action, WriteFile) and action.is_gone
    return is_rewrite or isinstance(action, RemoveNode)


def _identities(path: str, mark: FileMark) -> list[object]:
    """Return the keys that identify a moved file: its stat, and (inode, name)."""
    by_name = [(mark.inode, basename(path))] if mark.inode else []
    return [replace(mark, touched_ns=0), *by_name]


def _gone(files: Scanned, baseline: Baseline) -> list[BaselineEntry]:
    """Return the entries of missing notes whose content no scanned file has.

    This includes a note that another one was renamed over.
    """
    new = defaultdict[bytes, list[BaselineEntry | None]](list)
    missing: list[BaselineEntry | None] = []
    for path, file in files.items():
        note = baseline.at(path)
        if file is None:
            missing.append(note)
        elif note is None or file.digest != note.digest:
            new[file.digest].append(note)
    gone: list[BaselineEntry] = []
    while missing:
        if (note := missing.pop()) is None:
            continue
        if note.digest in new:
            missing += new[note.digest]
            new[note.digest] = []
        else:
            gone.append(note)
    return gone


def _own(content: bytes, template: Set[str]) -> str:
    return own_text(_text(content), template)


def _text(content: bytes) -> str:
    return content.decode(errors="replace")
