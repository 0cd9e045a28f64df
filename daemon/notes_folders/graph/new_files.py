"""Tells the graph of files before they are read, so that links to them can wait.

Notes are read in groups, and attachments by another thread. A placeholder for a file
that is read a moment later would be made and removed on all devices.
"""

from collections.abc import Container, Iterable

from daemon.interchange.markdown.notes import is_note
from daemon.notes_folders.graph.notes_graph import NotesGraph
from daemon.notes_folders.note_paths import is_kept_attachment, is_kept_note
from daemon.notes_folders.notes_disk import NotesDisk


class NewFiles:
    """The files of one folder that may not be in the graph yet."""

    def __init__(self, disk: NotesDisk, graph: NotesGraph) -> None:
        """Know of none."""
        self._disk = disk
        self._graph = graph
        self._reported: set[str] = set()
        self._expected: set[str] = set()

    def report(self, paths: Iterable[str]) -> None:
        """Note that files have come, changed or gone."""
        self._reported.update(paths)

    def scanned(self, paths: Iterable[str], agreed: Container[str]) -> None:
        """Pass on all files that the folder has. Blocks."""
        self._reported.clear()
        self._expect({e for e in paths if e not in agreed and _is_synced(e)})

    def pass_on(self, agreed: Container[str], waiting: Container[str]) -> None:
        """Pass on the files that were reported, and which notes are still `waiting`.

        Blocks.
        """
        reported, self._reported = self._reported, set()
        new = (e for e in reported if e not in agreed and _is_synced(e))
        rules = self._disk.ignore.rules
        present = {e for e in new if not rules.ignores(e) and self._disk.has(e)}
        expected = (self._expected - reported) | present
        self._expect({e for e in expected if e in waiting or not is_note(e)})

    def _expect(self, paths: set[str]) -> None:
        if paths != self._expected:
            self._graph.expect(paths - self._expected, self._expected - paths)
            self._expected = paths


def _is_synced(path: str) -> bool:
    return is_kept_note(path) or is_kept_attachment(path)
