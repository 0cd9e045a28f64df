"""Compares the files that were saved between a backup and its restore with their notes.

Such a file may have synced with versions that the restored baseline lacks.
"""

from collections.abc import Callable, Iterator, Sequence

from crdt.graph.commands import CompareSave
from crdt.ids import NodeKey
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import (
    BaselineEntry,
    FileMark,
    NotesFolder,
    content_digest,
)
from daemon.formats.markdown.notes import text_of
from daemon.notes.folders.graph.file_contents import ReadNote
from daemon.notes.folders.graph.first_meetings import past_contents
from daemon.notes.folders.graph.folder_source import FolderSource
from daemon.notes.folders.in_owner import InOwner


class RestoredSaves:
    """The saves in one folder that its backup lacks. Methods with a `replica` run in
    the owner thread; the others wait for it.
    """

    def __init__(
        self,
        in_owner: InOwner,
        source: FolderSource,
        settings: Callable[[], NotesFolder],
        wall_ms: Callable[[], int],
    ) -> None:
        self._in_owner, self._source = in_owner, source
        self._settings, self._wall_ms = settings, wall_ms

    def compare_all(self, entries: Sequence[BaselineEntry]) -> None:
        """Call `compare` for each baseline entry whose file predates the restore."""

        def compare(replica: Replica) -> None:
            for each in due:
                self.compare(replica, each)

        if due := [each for each in entries if self._is_before_restore(each.file)]:
            self._in_owner(compare)

    def compare(self, replica: Replica, entry: BaselineEntry) -> None:
        """List the changes that a file lacks, if it was saved before the restore."""
        is_due = self._is_before_restore(entry.file)
        if is_due and (saved := self._source.content(replica, entry)):
            note = text_of(saved)
            command = CompareSave(
                key=entry.node,
                front=note.front,
                text=note.body,
                since_ms=self._settings().backup_ms,
                saved_ms=entry.file.time_ns // 1_000_000,
            )
            replica.apply([command], self._wall_ms(), UNDO_REQUEST)

    def synced_digests(self, files: Sequence[ReadNote]) -> dict[NodeKey, bytes]:
        """Return the digests of the files that are outdated versions of their notes."""

        def synced(replica: Replica) -> Iterator[tuple[NodeKey, bytes]]:
            for each in restored:
                if each.agreed is not None:
                    past = past_contents(replica, each.agreed.node)
                    if next(past, None) != each.content and each.content in past:
                        yield each.agreed.node, content_digest(each.content)

        restored = [each for each in files if self._is_before_restore(each.mark)]
        return self._in_owner(lambda e: dict(synced(e))) if restored else {}

    def _is_before_restore(self, file: FileMark) -> bool:
        folder, saved_ms = self._settings(), file.time_ns // 1_000_000
        return 0 < folder.backup_ms < saved_ms <= folder.added_ms
