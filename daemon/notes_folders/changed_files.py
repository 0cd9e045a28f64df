"""Reads the notes that have changed, those together that may be one renamed note."""

from collections.abc import Callable, Collection, Container, Mapping
from typing import Final

import msgspec

from crdt.errors import InvalidError
from crdt.store.sources.notes_folders import FileMark, content_digest
from daemon.interchange.markdown.note_text import check_whole
from daemon.interchange.markdown.notes import MAX_NOTE_BYTES
from daemon.notes_folders.disk.errors import BlockedFileError, NoteChangedError
from daemon.notes_folders.graph.read_note import ReadNote
from daemon.notes_folders.note_paths import is_kept_note
from daemon.notes_folders.notes_disk import NotesDisk
from daemon.notes_folders.planning import FileNow
from daemon.notes_folders.settled_files import SettlingFiles
from daemon.notes_folders.unreadable_files import still_listed
from fractality_client.messages import message_of

SETTLED_MS: Final = 60
"""A file that is the same for so long is not being written any more."""
_MOVED_MS: Final = 10_000
_SMALL_BYTES: Final = 16 * 1024
_HELD_BYTES: Final = 8 * 1024 * 1024


class _Search(msgspec.Struct, frozen=True):
    """A search for notes whose files are gone."""

    since_ms: int
    found: Mapping[str, FileMark] = {}
    """The unknown files that it saw last."""


class ChangedFiles(SettlingFiles):
    """The files of a folder that may have changed."""

    def __init__(
        self,
        disk: NotesDisk,
        agreed_mark: Callable[[str], FileMark | None],
        awake_ms: Callable[[], int],
    ) -> None:
        """Know of none; `agreed_mark` returns the mark that a known file had last."""
        super().__init__(disk, agreed_mark, awake_ms, SETTLED_MS)
        self.left_out: dict[str, str] = {}
        """Files that cannot be read, or not whole, with the reasons for the person."""
        self._search: _Search | None = None
        self._held: dict[str, ReadNote] = {}
        """Files that `take` has read, so that `read` need not read them again."""

    def add_again(self, files: Mapping[str, FileNow | None]) -> None:
        """Look once more at files that were just taken."""
        self.add_settled(
            {path: None if file is None else file.mark for path, file in files.items()}
        )

    def take(self, known: Container[str]) -> dict[str, FileNow | None]:
        """Return how the files are that have settled; `known` has those of notes.

        What is new at a path waits while a known file leaves, and the other way round:
        it may be the same file under a new name, also under that of another note.
        """
        now_ms = self._awake_ms()
        files = self._read(self._ready(known, now_ms), known)
        return self._search_gone(files, now_ms) if files else files

    def _ready(self, known: Container[str], now_ms: int) -> list[str]:
        ready: list[str] = []
        displaced = set[int]()
        """Inodes of notes whose paths have files that are still being written."""
        is_leaving = is_coming = False
        for path, seen in list(self.seen.items()):
            mark, is_settled = self.look(path, now_ms)
            if (
                seen is None
                and mark is not None
                and mark.proves(self._agreed_mark(path))
            ):
                # The system also reports what this program has written.
                del self.seen[path]
                continue
            if mark is None and path in known and self._is_hidden(path):
                del self.seen[path]
                continue
            if is_settled:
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
        moving = {
            path
            for path in gone
            if is_coming and path in known and self._may_move(path, now_ms)
        }
        if is_leaving or moving:
            ready = [path for path in gone if path not in moving]
        return [path for path in ready if self._inode(path) not in displaced]

    def release(self) -> None:
        """Free the memory of the files that were taken last."""
        self._held = {}

    def read(self, path: str) -> ReadNote | None:
        """Return a note as it is now; if it is just changing, it is read later.

        One that no node can hold whole is left out: else what is missing there would be
        removed from the file.
        """
        held = self._held.get(path)
        if held is not None and held.mark.proves(self._disk.mark(path)):
            return held
        try:
            found = self._disk.read(path, MAX_NOTE_BYTES)
            if found is not None:
                check_whole(found[1])
                return ReadNote(path, *found)
        except (InvalidError, BlockedFileError) as error:
            self.left_out[path] = message_of(error)
            return None
        except NoteChangedError:
            pass
        self.add([path])
        return None

    def _search_gone(
        self, files: dict[str, FileNow | None], now_ms: int
    ) -> dict[str, FileNow | None]:
        """Look at all files before a note counts as deleted; return those to plan for.

        It may just have been renamed once more, and the system has not told yet. Or it
        may be a file that cannot be read.
        """
        inodes = {file.mark.inode for file in files.values() if file is not None}
        marks = ((at, self._agreed_mark(at)) for at in files if files[at] is None)
        gone = {at: mark for at, mark in marks if mark and mark.inode not in inodes}
        search, self._search = self._search or _Search(now_ms), None
        if not gone:
            return files
        skipped: dict[str, str] = {}
        found = {
            path: mark
            for path, mark in self._disk.scan(is_kept_note, skipped).items()
            if path not in files and not self._is_known(path)
        }
        # What was found before and is still not read cannot be read.
        new = [path for path in found if found[path] != search.found.get(path)]
        if new and now_ms - search.since_ms < _MOVED_MS:
            self._search = _Search(search.since_ms, found)
            self.add(new)
            self.add_again(files)
            return {}
        listed = still_listed(self._disk, gone, found, skipped, self._is_known)
        self.left_out |= listed
        return {path: file for path, file in files.items() if path not in listed}

    def _is_known(self, path: str) -> bool:
        return self._agreed_mark(path) is not None

    def _is_hidden(self, path: str) -> bool:
        """Whether a file that cannot be seen may still be there; then it is named."""
        try:
            self._disk.check_reachable(path)
        except BlockedFileError as error:
            self.left_out[path] = message_of(error)
            return True
        return False

    def _inode(self, path: str) -> int | None:
        """Return the inode that a file had when somebody last looked."""
        seen = self.seen[path]
        return None if seen is None or seen.mark is None else seen.mark.inode

    def _may_move(self, path: str, now_ms: int) -> bool:
        """Whether a file left so lately that it may come under another name."""
        seen = self.seen[path]
        return seen is not None and now_ms - seen.since_ms < _MOVED_MS

    def _read(
        self, paths: Collection[str], known: Container[str]
    ) -> dict[str, FileNow | None]:
        files: dict[str, FileNow | None] = {}
        self._held, room = {}, _HELD_BYTES
        for path in paths:
            self.left_out.pop(path, None)
            try:
                read = self._disk.read(path, MAX_NOTE_BYTES)
                if read is None and path in known:
                    self._disk.check_reachable(path)
            except BlockedFileError as error:
                self.left_out[path] = message_of(error)
                del self.seen[path]
                continue
            except NoteChangedError:
                self.seen[path] = None
                continue
            del self.seen[path]
            if read is not None:
                files[path] = FileNow(read[0], content_digest(read[1]))
                if len(read[1]) <= min(room, _SMALL_BYTES):
                    self._held[path] = ReadNote(path, *read)
                    room -= len(read[1])
            elif path in known:
                files[path] = None
        return files
