"""Checks that a shared space's folder is still the one that the person shared.

A marker is copied with its folder, so it proves nothing by its content. Rule: another
folder at the same path is accepted only if all its files are as they were last synced.
"""

from contextlib import suppress
from typing import Final

from crdt.store.sources.notes_folders import IGNORED, BaselineEntry, FileMark
from daemon.notes.folders.disk.errors import NoteChangedError
from daemon.notes.folders.disk.marker_stamp import MarkerStamp, is_same_marker
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.note_paths import is_synced
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.sync.store_and_forward.disk import FolderFault, FolderFaultError


class MarkerCheck:
    """Compares the marker on the disk with the stored stamp. All methods block."""

    def __init__(self, disk: NotesDisk, graph: FolderGraph) -> None:
        self._disk: Final = disk
        self._graph: Final = graph
        self._refused: MarkerStamp | None = None

    def is_current(self) -> bool:
        """Whether the stamp is the stored one. Raises `FolderFaultError`."""
        return self._disk.marker_stamp() in (None, self._graph.marker_stamp)

    def accept(self) -> None:
        """Store the new stamp, or raise `FolderFaultError`. Save the baseline first."""
        known, found = self._graph.marker_stamp, self._disk.marker_stamp()
        if found is None:
            return
        # A folder may have no stored stamp yet.
        is_same = known is None or is_same_marker(known, found)
        if not is_same and (found == self._refused or not self._is_as_synced()):
            self._refused = found
            raise FolderFaultError(FolderFault.REPLACED)
        self._graph.store_marker_stamp(found)

    def _is_as_synced(self) -> bool:
        disk = self._disk
        synced = {e.path: e for e in self._graph.load() if e.file != IGNORED}
        files = disk.scan(lambda path: path in synced or is_synced(path))
        return files.keys() == synced.keys() and all(
            self._is_unchanged(synced[path], mark) for path, mark in files.items()
        )

    def _is_unchanged(self, entry: BaselineEntry, mark: FileMark) -> bool:
        with suppress(NoteChangedError):
            found = self._disk.sha256(entry.path, mark)
            return bool(entry.digest) and found.startswith(entry.digest)
        return False
