"""Compares files with known notes, to find those that only have new names."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Set
from itertools import islice
from posixpath import dirname
from typing import Final

from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import (
    BaselineEntry,
)
from daemon.formats.markdown.notes import MAX_NOTE_BYTES, is_note
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.plan.states import Scanned
from daemon.notes.imports.renames import BY_LINES, own_text, similar, template_lines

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

    def swapped(self, notes: Scanned) -> dict[str, NodeKey]:
        """Map known paths to the other known notes whose lines they now mostly have."""
        if not (mixed := _mixed_up(notes, self._baseline)):
            return {}
        found = self._likely(*self._own_texts(mixed), [each.path for each in mixed])
        return {at: key for at, key in found.items() if self._baseline.paths[at] != key}

    def displaced(self, notes: Scanned) -> dict[str, NodeKey]:
        """Return, by new path, the notes that moved while another text took their old
        path.

        That text may be another renamed note. But some editors keep a note's old text
        under another name; the file at the original path is then still the note.
        """
        found = [path for path in notes if path not in self._baseline.paths]
        if not (found and (changed := _changed(notes, self._baseline))):
            return {}
        others, template = self._replaced(changed)
        return self._likely(others, template, found) if others else {}

    def replaced(self, notes: Scanned) -> list[BaselineEntry]:
        """Return the known notes at whose paths are other files with other texts."""
        changed = [
            each
            for each in _changed(notes, self._baseline)
            if (file := notes[each.path]) and file.mark.inode != each.file.inode
        ]
        others = self._replaced(changed)[0] if changed else {}
        return [each for each in changed if each.node in others]

    def successors(
        self, gone: list[BaselineEntry], new: Mapping[str, bytes]
    ) -> dict[str, NodeKey]:
        """Map `new` files of another folder to the missing notes that they resemble."""
        return _similar(*self._own_texts(gone), new)

    def _replaced(
        self, changed: list[BaselineEntry]
    ) -> tuple[dict[NodeKey, str], set[str]]:
        """Return the `_own_texts` of the notes whose files no longer resemble them."""
        before, template = self._own_texts(changed)
        now = self._disk.contents([each.path for each in changed], MAX_NOTE_BYTES)
        others = {
            each.node: before[each.node]
            for each in changed
            if each.path in now
            if not BY_LINES.holds(before[each.node], _own(now[each.path], template))
        }
        return others, template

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
        return _similar(gone, template, self._disk.contents(paths, MAX_NOTE_BYTES))


def _similar(
    gone: Mapping[NodeKey, str], template: Set[str], new: Mapping[str, bytes]
) -> dict[str, NodeKey]:
    now = {path: _own(content, template) for path, content in new.items()}
    return {path: key for key, path in similar(gone, now, BY_LINES).items()}


def _changed(files: Scanned, baseline: Baseline) -> list[BaselineEntry]:
    """Return the entries of the files that have other content now."""
    known = ((baseline.at(path), file) for path, file in files.items())
    return [e for e, file in known if e and file and e.digest != file.digest]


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


def _mixed_up(files: Scanned, baseline: Baseline) -> list[BaselineEntry]:
    """Return the entries of changed notes of which one has another's former content,
    or which have exchanged their inodes. Other changed notes need no comparison.
    """
    known = ((baseline.at(path), file) for path, file in files.items())
    changed = [(e, file) for e, file in known if e and file and e.digest != file.digest]
    by_digest = {entry.digest: entry for entry, _ in changed}
    by_inodes = {(entry.file.inode, file.mark.inode): entry for entry, file in changed}
    mixed: dict[NodeKey, BaselineEntry] = {}
    for entry, file in changed:
        other = by_digest.get(file.digest)
        if other is None and file.mark.inode != entry.file.inode:
            other = by_inodes.get((file.mark.inode, entry.file.inode))
        if other is not None:
            mixed |= {entry.node: entry, other.node: other}
    return [*mixed.values()]


def _own(content: bytes, template: Set[str]) -> str:
    return own_text(_text(content), template)


def _text(content: bytes) -> str:
    return content.decode(errors="replace")
