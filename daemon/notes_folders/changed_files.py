"""Knows which files have changed, and waits until nobody writes them any more."""

from collections.abc import Callable, Collection, Container, Iterable, Mapping
from typing import Final

import msgspec

from crdt.errors import InvalidError
from crdt.store.notes_folders import FileMark, content_digest
from daemon.interchange.markdown.note_text import check_whole
from daemon.interchange.markdown.notes import MAX_NOTE_BYTES
from daemon.notes_folders.notes_disk import (
    BlockedFileError,
    NoteChangedError,
    NotesDisk,
)
from daemon.notes_folders.notes_graph import ReadNote
from daemon.notes_folders.planning import FileNow

SETTLED_MS: Final = 60
"""A file that is the same for so long is not being written any more."""
EMPTIED_MS: Final = 1_000
"""Some editors empty a file before they write it, or remove it and write a new one."""

_MOVED_MS: Final = 10_000


class SeenFile(msgspec.Struct, frozen=True):
    """How a file was when somebody last looked."""

    mark: FileMark | None
    since_ms: int


class ChangedFiles:
    """The files of a folder that may have changed."""

    def __init__(
        self,
        disk: NotesDisk,
        agreed_mark: Callable[[str], FileMark | None],
        awake_ms: Callable[[], int],
    ) -> None:
        """Know of none; `agreed_mark` returns the mark that a known file had last."""
        self._disk = disk
        self._agreed_mark = agreed_mark
        self._awake_ms = awake_ms
        self._seen: dict[str, SeenFile | None] = {}
        self.left_out: dict[str, str] = {}
        """Files that cannot be read, or not whole, with the reasons for the person."""

    def __contains__(self, path: object) -> bool:
        """Whether a file may have changed."""
        return path in self._seen

    def add(self, paths: Iterable[str]) -> None:
        """Look at some files when they have settled."""
        for path in paths:
            self._seen.setdefault(path, None)

    def add_settled(self, marks: Mapping[str, FileMark | None]) -> None:
        """Look at some files at once, if they still have these marks."""
        since_ms = self._awake_ms() - EMPTIED_MS
        self._seen |= {path: SeenFile(mark, since_ms) for path, mark in marks.items()}

    def add_again(self, files: Mapping[str, FileNow | None]) -> None:
        """Look once more at files that were just taken."""
        self.add_settled(
            {path: None if file is None else file.mark for path, file in files.items()}
        )

    def clear(self) -> None:
        """Forget all."""
        self._seen.clear()

    def take(self, known: Container[str]) -> dict[str, FileNow | None]:
        """Return how the files are that have settled; `known` has those of notes.

        What is new at a path waits while a known file leaves, and the other way round:
        it may be the same file under a new name, also under that of another note.
        """
        now_ms = self._awake_ms()
        ready: list[str] = []
        displaced = set[int]()
        """Inodes of notes whose paths have files that are still being written."""
        is_leaving = is_coming = False
        for path, seen in list(self._seen.items()):
            mark = self._disk.mark(path)
            if seen is None and mark is not None and mark == self._agreed_mark(path):
                # The system also reports what this program has written.
                del self._seen[path]
                continue
            if mark is None and path in known and self._is_hidden(path):
                del self._seen[path]
                continue
            is_same = seen is not None and seen.mark == mark
            since_ms = seen.since_ms if seen is not None and is_same else now_ms
            self._seen[path] = SeenFile(mark, since_ms)
            if now_ms - since_ms >= _patience_ms(mark, is_known=path in known):
                ready.append(path)
            elif mark is None:
                is_leaving = True
            else:
                is_coming = True
                agreed = self._agreed_mark(path)
                if agreed is not None and agreed.inode != mark.inode:
                    displaced.add(agreed.inode)
        gone = [path for path in ready if self._inode(path) is None]
        # What has to wait is still to come for those that have left.
        is_coming = is_coming or (is_leaving and len(gone) < len(ready))
        moving = [
            path
            for path in gone
            if is_coming and path in known and self._may_move(path, now_ms)
        ]
        if is_leaving or moving:
            ready = [path for path in gone if path not in moving]
        ready = [path for path in ready if self._inode(path) not in displaced]
        return self._read(ready, known)

    def read(self, path: str, before: ReadNote | None = None) -> ReadNote | None:
        """Return a note as it is now; if it is just changing, it is read later.

        It need not be read if it is as it was `before`. One that no node can hold whole
        is left out: else what is missing there would be removed from the file.
        """
        if before is not None and self._disk.mark(path) == before.mark:
            return before
        try:
            found = self._disk.read(path, MAX_NOTE_BYTES)
            if found is not None:
                check_whole(found[1])
                return ReadNote(path, *found)
        except (InvalidError, BlockedFileError) as error:
            self.left_out[path] = str(error)
            return None
        except NoteChangedError:
            pass
        self.add([path])
        return None

    def _is_hidden(self, path: str) -> bool:
        """Whether a file that cannot be seen may still be there; then it is named."""
        try:
            self._disk.check_reachable(path)
        except BlockedFileError as error:
            self.left_out[path] = str(error)
            return True
        return False

    def _inode(self, path: str) -> int | None:
        """Return the inode that a file had when somebody last looked."""
        seen = self._seen[path]
        return None if seen is None or seen.mark is None else seen.mark.inode

    def _may_move(self, path: str, now_ms: int) -> bool:
        """Whether a file left so lately that it may come under another name."""
        seen = self._seen[path]
        return seen is not None and now_ms - seen.since_ms < _MOVED_MS

    def _read(
        self, paths: Collection[str], known: Container[str]
    ) -> dict[str, FileNow | None]:
        files: dict[str, FileNow | None] = {}
        for path in paths:
            self.left_out.pop(path, None)
            try:
                read = self._disk.read(path, MAX_NOTE_BYTES)
                if read is None and path in known:
                    self._disk.check_reachable(path)
            except BlockedFileError as error:
                self.left_out[path] = str(error)
                del self._seen[path]
                continue
            except NoteChangedError:
                self._seen[path] = None
                continue
            del self._seen[path]
            if read is not None:
                files[path] = FileNow(read[0], content_digest(read[1]))
            elif path in known:
                files[path] = None
        return files

    def next_ms(self, known: Container[str]) -> int | None:
        """Return in how many milliseconds the first file has settled, None if none."""
        now_ms = self._awake_ms()
        waits = [
            SETTLED_MS
            if seen is None
            else seen.since_ms
            + _patience_ms(seen.mark, is_known=path in known)
            - now_ms
            for path, seen in self._seen.items()
        ]
        return max(1, min(waits)) if waits else None


def _patience_ms(mark: FileMark | None, *, is_known: bool) -> int:
    if mark is None:
        return EMPTIED_MS if is_known else 0
    return EMPTIED_MS if is_known and mark.size == 0 else SETTLED_MS
