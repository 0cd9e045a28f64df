"""Compares files with known notes, to find those that only have new names."""

from collections import defaultdict
from collections.abc import Container, Mapping

from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import AgreedNote
from daemon.interchange.markdown.notes import MAX_NOTE_BYTES
from daemon.notes_folders.graph.notes_graph import NotesGraph
from daemon.notes_folders.notes_disk import NotesDisk
from daemon.notes_folders.planning import FileNow, NodeNow, NoteMoved, moved_note
from daemon.sources.renames import BY_LINES, similar


class RenamedFiles:
    """Reads what is needed to tell a renamed note from a new one.

    `agreed` has all notes of the folder, and `paths` the node of each known file.
    """

    def __init__(self, disk: NotesDisk, graph: NotesGraph) -> None:
        """Read nothing yet."""
        self._disk = disk
        self._graph = graph

    def likely(
        self,
        files: Mapping[str, FileNow | None],
        agreed: Mapping[NodeKey, AgreedNote],
        paths: Mapping[str, NodeKey],
    ) -> dict[str, NodeKey]:
        """Return which new files may be notes that are gone, by their lines."""
        gone, found = _gone_and_found(files, agreed, paths)
        contents = self._disk.contents(found, MAX_NOTE_BYTES)
        return _likely(self._graph.contents(gone), contents) if gone else {}

    def heirs(
        self, agreed: Mapping[NodeKey, AgreedNote], nodes: Container[NodeKey]
    ) -> dict[NodeKey, NodeKey]:
        """Return which nodes have all that the nodes of notes had that are gone."""
        return self._graph.heirs([key for key in agreed if key not in nodes])

    def displaced(
        self,
        files: Mapping[str, FileNow | None],
        agreed: Mapping[NodeKey, AgreedNote],
        paths: Mapping[str, NodeKey],
        nodes: Mapping[NodeKey, NodeNow],
    ) -> list[NoteMoved]:
        """Return notes with new paths, while files with other text got their old ones.

        Those files may be other notes that were renamed. Some editors keep the old text
        of a note under another name. Then what has its name now is the note.
        """
        notes, found = _changed_and_found(files, agreed, paths)
        if not notes:
            return []
        before = self._graph.contents(notes)
        now = self._disk.contents([each.path for each in notes], MAX_NOTE_BYTES)
        others = {
            each.node: before[each.node]
            for each in notes
            if each.path in now
            and not BY_LINES.holds(_text(before[each.node]), _text(now[each.path]))
        }
        if not others:
            return []
        places = _likely(others, self._disk.contents(found, MAX_NOTE_BYTES))
        return [
            moved_note(agreed[key], nodes.get(key), path)
            for path, key in places.items()
        ]


def _gone_and_found(
    files: Mapping[str, FileNow | None],
    agreed: Mapping[NodeKey, AgreedNote],
    paths: Mapping[str, NodeKey],
) -> tuple[list[AgreedNote], list[str]]:
    """Return the notes whose files are gone, and the new files.

    `paths` has the node of each known file. A note whose name another one got is gone,
    too. What is at another path as it was is left out. Both are empty if one of them
    is.
    """
    known = {
        file.digest
        for path, file in files.items()
        if file and not (path in paths and agreed[paths[path]].digest == file.digest)
    }
    renamed = defaultdict[bytes, list[AgreedNote]](list)
    missing: list[AgreedNote] = []
    for path, file in files.items():
        note = agreed[paths[path]] if path in paths else None
        if note is not None and file is None:
            missing.append(note)
        elif note is not None and file is not None and file.digest != note.digest:
            renamed[file.digest].append(note)
    gone: list[AgreedNote] = []
    while missing:
        note = missing.pop()
        missing += renamed.pop(note.digest, ())
        if note.digest not in known:
            gone.append(note)
    found = [path for path, file in files.items() if file and path not in paths]
    return (gone, found) if gone and found else ([], [])


def _changed_and_found(
    files: Mapping[str, FileNow | None],
    agreed: Mapping[NodeKey, AgreedNote],
    paths: Mapping[str, NodeKey],
) -> tuple[list[AgreedNote], list[str]]:
    """Return the notes whose files have other bytes, and the new files.

    Both are empty if one of them is.
    """
    present = {path: file for path, file in files.items() if file is not None}
    found = [path for path in present if path not in paths]
    known = {path: agreed[paths[path]] for path in present if path in paths}
    changed = [n for path, n in known.items() if n.digest != present[path].digest]
    return (changed, found) if changed and found else ([], [])


def _likely(
    gone: Mapping[NodeKey, bytes], found: Mapping[str, bytes]
) -> dict[str, NodeKey]:
    """Return which new files hold most of the lines of notes that are gone."""
    before = {key: _text(content) for key, content in gone.items()}
    now = {path: _text(content) for path, content in found.items()}
    return {path: key for key, path in similar(before, now, BY_LINES).items()}


def _text(content: bytes) -> str:
    return content.decode(errors="replace")
