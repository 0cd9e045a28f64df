"""Reads and writes the files of one folder, while other programs may be editing them.

No lock keeps those programs out, so every change is optimistic: check, change, check
again. A file's *mark* (size, times and inode) shows whether it has changed.

Rules of this file:

1. Writes are atomic: a file appears under its name only when it is complete and
   flushed.
2. Before a file is replaced, moved or removed, it is compared with what was read. If it
   has changed, it is left alone and `NoteChangedError` is raised. The displaced file is
   compared once more afterwards, because another program may have saved it in between.
3. Nothing is read or written through a symbolic link, or by a name that the system
   would misinterpret, as Windows does with a backslash, `a:b` and `NUL`.
4. A problem with one file or subfolder does not stop the folder. A file that the system
   lists is never reported as gone.
5. A temporary file never has wider permissions than the final file will have.
6. A file that a program has open for writing is not replaced or removed, because what
   the program writes later would be lost. That is checked before and afterwards, too.
"""

import hashlib
import os
import posixpath
import secrets
import stat
import time
import unicodedata
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from itertools import filterfalse
from pathlib import Path
from typing import BinaryIO, Final

from crdt.graph.file_modes import READABLE
from crdt.store.sources.notes_folders import (
    YOUNG,
    FileMark,
    NotesFolder,
    PlannedWrite,
)
from daemon.formats.folder_marker import is_marked_for
from daemon.formats.markdown.notes import is_note
from daemon.notes import foreign_files
from daemon.notes.folders.disk.classifier import PathClassifier, PathVerdict
from daemon.notes.folders.disk.errors import (
    BLOCKS,
    CHANGED,
    FAULTS,
    HELD,
    LINKED,
    MISSING_DISK,
    REFUSED,
    REFUSED_NAMES,
    UNOPENABLE,
    BlockedFileError,
    NameRefusedError,
    NameTakenError,
    NoteChangedError,
    changes,
    folder_faults,
    read_failure,
)
from daemon.notes.folders.disk.flush_group import FlushGroup
from daemon.notes.folders.disk.ignore_file import IgnoreFile
from daemon.notes.folders.disk.ignored_files import IgnoredFiles
from daemon.notes.folders.disk.inner_mounts import InnerMounts
from daemon.notes.folders.disk.marker_stamp import MarkerStamp, marker_stamp
from daemon.notes.folders.disk.modes import PERMISSIONS, closed_by, first_mode
from daemon.notes.folders.disk.settings_files import SettingsFiles
from daemon.notes.folders.disk.subfolders import Subfolders
from daemon.notes.folders.disk.walk import WalkedPaths, files_below, has_vanished
from daemon.notes.folders.editor_paths import NO_EDITOR_FILES, EditorChoice
from daemon.notes.folders.note_paths import (
    SyncKind,
    folded,
    item_at,
    kind_at,
    numbered_paths,
    second_version,
)
from daemon.notes.moving.folder_tree import folders_of
from daemon.sync.store_and_forward.careful_renames import exchange, rename_if_free
from daemon.sync.store_and_forward.disk import FolderFault, FolderFaultError
from fractality_client import platform
from fractality_client.messages import message_of

MAX_FILES: Final = 400_000
_CHUNK_BYTES: Final = 1024 * 1024
_NEW_FILE: Final = os.O_WRONLY | os.O_CREAT | os.O_EXCL
_TICK_NS: Final = 2_100_000_000
"""FAT file systems store times with a resolution of two seconds."""


class NotesDisk:
    """The files of one folder. All methods block, and may raise `FolderFaultError`."""

    def __init__(
        self,
        folder: NotesFolder,
        advance: Callable[[], object] = bool,
        space: str | None = None,
    ) -> None:
        """`advance` is called to signal progress.

        `space` is the id of the shared space whose marker file the folder must have.
        """
        self._space = space
        self._advance = advance
        self.path: Final = Path(folder.path)
        self._root = Path(platform.long_path(folder.path))
        self._start = os.path.join(self._root, "")
        self._moved: dict[str, str] = {}
        """Maps a missing file to the unreadable path to which it may have moved."""
        self._mount = folder.mount
        self._prefix = f".fractality-{folder.mark}-"
        self.ignore: Final = IgnoreFile(self._root, folder.shared_paths)
        self.ignored: Final = IgnoredFiles(
            self._root, self.ignore, is_shared=space is not None
        )
        self.walked = WalkedPaths()
        """The folders and ignored paths that the last scan found."""
        self.settings: Final = SettingsFiles(self._root)
        self.mounts: Final = InnerMounts(folder.path, folder.inner_mounts)
        self.folders: Final = Subfolders(self._root, self.mounts)
        chosen = EditorChoice(folder.syncs_settings, folder.syncs_plugins)
        self.editor: Final = chosen if space is None else NO_EDITOR_FILES

    @property
    def name(self) -> str:
        return self.path.name

    def check(self) -> int:
        """Check that the folder is present and readable; return its inode."""
        if self._mount is not None and not os.path.ismount(self._mount):
            # An unmounted disk leaves an empty folder, which must not look as if its
            # notes were deleted.
            raise FolderFaultError(FolderFault.ABSENT)
        try:
            found = self._root.stat()
        except PermissionError as error:
            raise FolderFaultError(FolderFault.UNREADABLE) from error
        except OSError as error:
            raise FolderFaultError(FolderFault.ABSENT) from error
        if not stat.S_ISDIR(found.st_mode):
            raise FolderFaultError(FolderFault.ABSENT)
        # Check this first, so that the error does not blame the ignore file or the
        # marker.
        with folder_faults(FolderFault.UNREADABLE):
            os.scandir(self._root).close()
        if self._space is not None and not is_marked_for(self._root, self._space):
            # Without the marker, these may be files of an enclosing personal folder.
            raise FolderFaultError(FolderFault.UNMARKED)
        return found.st_ino % 2**64

    def marker_stamp(self) -> MarkerStamp | None:
        """Return the stamp of a shared folder's marker; None for a personal folder."""
        if self._space is None:
            return None
        if (found := marker_stamp(self._root)) is None:
            raise FolderFaultError(FolderFault.UNMARKED)
        return found

    def is_ignored(self, path: str) -> bool:
        """Whether a file is excluded from sync on this device."""
        if kind_at(path) is SyncKind.EDITOR and not self.editor.has_file(path):
            return True
        return self.ignore.rules.ignores(path) or self.ignored.is_withheld(path)

    def classifier(self, is_wanted: Callable[[str], bool]) -> PathClassifier:
        """Return a classifier of paths, with the current ignore rules."""
        rules = self.ignore.rules
        return PathClassifier(
            self._root,
            rules,
            self.editor,
            self.mounts,
            is_wanted,
            self.ignored.is_withheld,
        )

    def is_folding(self) -> bool:
        """Whether the file system is case-insensitive; a probe file shows that."""
        try:
            temporary = self.prepare(f"{self._prefix}probe", [])
        except BlockedFileError as error:
            raise FolderFaultError(FolderFault.FAILING) from error
        try:
            return self.has(temporary.upper())
        finally:
            self.discard(temporary)

    def allowed_mode(self) -> int | None:
        """Return the bits that the umask allows; None if the disk has no modes."""
        probe = self._root / self.aside("probe")
        with folder_faults():
            file = platform.open_file(probe, _NEW_FILE, PERMISSIONS)
        try:
            allowed = os.fstat(file).st_mode & PERMISSIONS
            for mode in (0o600, 0o744):
                platform.set_mode(file, mode)
                if os.fstat(file).st_mode & PERMISSIONS != mode:
                    return None
        except OSError:
            return None
        finally:
            os.close(file)
            self.discard(probe.name)
        return allowed

    def mode(self, path: str, mark: FileMark | None = None) -> int | None:
        """Return a file's mode; None if it is missing or does not match `mark`."""
        try:
            found = os.lstat(self._at(path))
        except OSError:
            return None
        is_same_file = stat.S_ISREG(found.st_mode) and (
            not mark or _is_marked(found, mark)
        )
        return found.st_mode & PERMISSIONS if is_same_file else None

    def effective_mode(
        self, path: str, mark: FileMark, closed: dict[str, int] | None = None
    ) -> int | None:
        """Return `mode` without the classes that a subfolder on its way keeps out.

        `closed` caches those by folder.
        """
        mode, folder = self.mode(path, mark), posixpath.dirname(path)
        return mode and mode & ~self.closed_bits(
            folder, {} if closed is None else closed
        )

    def closed_bits(self, folder: str, known: dict[str, int]) -> int:
        """Return the bits of the classes that cannot reach a subfolder's files."""
        if folder and folder not in known:
            known[folder] = self.closed_bits(posixpath.dirname(folder), known)
            with suppress(OSError):  # it has just moved, with its files
                known[folder] |= closed_by(os.lstat(self._at(folder)).st_mode)
        return known.get(folder, 0)

    def set_mode(self, path: str, mark: FileMark, mode: int) -> None:
        """Set the mode of the file with this mark, or raise `NoteChangedError`."""
        self.check_reachable(path)
        with self._faults(), changes(), self._open(path) as file:
            if not _is_marked(os.fstat(file.fileno()), mark):
                raise NoteChangedError(CHANGED)
            platform.set_mode(file.fileno(), mode)

    def scan(
        self,
        is_wanted: Callable[[str], bool] = is_note,
        passed: dict[str, str] | None = None,
    ) -> dict[str, FileMark]:
        """Return the mark of each wanted file, by its path in the folder.

        `passed` is filled with the skipped files and folders that the user should know
        about, and the reasons. For that, `is_wanted` must accept all files that sync.
        """
        found: dict[str, FileMark] = {}
        passed = {} if passed is None else passed
        with folder_faults(FolderFault.UNREADABLE):
            for path, entry, verdict in self._files(is_wanted, passed):
                self._advance()
                if verdict is not None:
                    continue
                if len(found) == MAX_FILES:
                    raise FolderFaultError(FolderFault.CROWDED)
                try:
                    # On Windows, `entry.stat` lacks the inode.
                    found[path] = _mark(entry.path, os.lstat(entry))
                except OSError as error:
                    if not has_vanished(error, Path(entry)):
                        passed[path] = read_failure(error, entry.path)
        return found

    def mark(self, path: str) -> FileMark | None:
        """Return the mark of the regular file at a path; None if none is visible."""
        if not platform.allows_path(path) or self._meets_link(path):
            return None
        if self.mounts.missing_around(path) is not None:
            return None
        try:
            found = os.lstat(self._at(path))
        except OSError as error:
            if FAULTS.get(error.errno or 0) is FolderFault.ABSENT:
                raise FolderFaultError(FolderFault.ABSENT) from error
            return None
        is_file = stat.S_ISREG(found.st_mode)
        return _mark(self._at(path), found) if is_file else None

    def check_reachable(self, path: str, *, is_new: bool = False) -> None:
        """Raise `BlockedFileError` if a file that seems missing may still exist.

        A symbolic link does not block a file that `is_new`, which gets another name
        instead.
        """
        self._check_mounted(path)
        if not platform.allows_path(path):
            return
        whole = self._at(path)
        if not is_new and (self._meets_link(path) or os.path.islink(whole)):
            raise BlockedFileError(LINKED)
        try:
            os.lstat(whole)
        except FileNotFoundError, NotADirectoryError:
            if any(map(self.has, foreign_files.placeholders_of(path))):
                raise BlockedFileError(foreign_files.PLACEHOLDER) from None
            if not is_new and path in self._moved:
                if (reason := self.why_unreadable(self._moved[path])) is not None:
                    raise BlockedFileError(reason) from None
                del self._moved[path]
        except OSError as error:
            if error.errno not in REFUSED_NAMES:
                raise BlockedFileError(read_failure(error, whole)) from error

    def is_held(self, path: str) -> bool:
        """Whether a program has a file open, so that it must stay in its place."""
        return platform.is_held(self._root / path)

    def check_closed(self, path: str) -> None:
        """Raise `BlockedFileError` if a file `is_held`."""
        if self.is_held(path):
            raise BlockedFileError(HELD)

    def note_moved(self, path: str, to: str) -> None:
        """Record that a missing file may have moved to `to`, so that it does not count
        as deleted while `to` is unreadable.
        """
        self._moved[path] = to

    def why_unreadable(self, path: str) -> str | None:
        """Return why a listed file, or a folder (ending in `/`), is unreadable."""
        if not platform.allows_path(path):
            return UNOPENABLE if self.is_listed(path) else None
        whole = self._root / path
        try:
            if path.endswith("/"):
                os.listdir(whole)
            else:
                with self._open(path) as file:
                    file.read(1)
        except BlockedFileError as error:
            return message_of(error)
        except OSError as error:
            if not has_vanished(error, whole):
                return read_failure(error, whole)
            if any(map(self.has, foreign_files.placeholders_of(path))):
                return foreign_files.PLACEHOLDER
        return None

    def spelt(self, path: str) -> str:
        """Return a path in the Unicode normal form that it has on this disk."""
        if path.isascii() or self.has(path) or not platform.allows_path(path):
            return path
        *folders, name = path.split("/")
        found = ""
        for part in folders:
            same: list[str] = []
            if not self.has(found + part):
                with suppress(OSError):
                    names = os.listdir(self._root / found)
                    same = [each for each in names if item_at(each) == item_at(part)]
            found += f"{min(same, default=part)}/"
        of_a_mac = found + unicodedata.normalize("NFD", name)
        is_other = self.has(of_a_mac) and not self.has(found + name)
        return of_a_mac if is_other else found + name

    def date(self, temporary: str, path: str, time_ms: int) -> None:
        """Set a temporary file's modification time to when its content was made.

        The time at `path` never goes backwards, or other programs would miss the
        change.
        """
        before, own = self.mark(path), self.mark(temporary)
        time_ns = time_ms * 1_000_000
        if own and (before.time_ns if before else 0) < time_ns < own.time_ns:
            with suppress(OSError):  # not all file systems support it
                os.utime(self._at(temporary), ns=(own.time_ns, time_ns))

    def read(self, path: str, max_bytes: int) -> tuple[FileMark, bytes] | None:
        """Return the mark and the content of a note, or None if it is gone.

        Raises `NoteChangedError` if it changed during the read, or may not be read.
        """
        before = self.mark(path)
        if before is None:
            return None
        with self._read_faults(path):
            try:
                with self._open(path) as file:
                    # Limit the size: Python allocates as much as is requested.
                    content = file.read(min(before.size, max_bytes) + 1)
            except FileNotFoundError:
                return None
        if not before.is_still(self.mark(path)):
            message = "A note was changed while it was read. It is read again."
            raise NoteChangedError(message)
        return before, content

    def contents(self, paths: Iterable[str], max_bytes: int) -> dict[str, bytes]:
        """Return the contents of notes, omitting those that are being changed."""
        found: dict[str, bytes] = {}
        for path in paths:
            with suppress(NoteChangedError):
                read = self.read(path, max_bytes)
                found[path] = b"" if read is None else read[1]
        return found

    def chunks(self, path: str, mark: FileMark) -> Iterator[bytes]:
        """Yield the content of a large file that had this mark.

        Raises `NoteChangedError` at the end if its mark has changed.
        """
        with self._read_faults(path), changes():
            if mark.is_still(self.mark(path)):
                with self._open(path) as file:
                    while chunk := file.read(_CHUNK_BYTES):
                        self._advance()
                        yield chunk
        self._check_same(path, mark)

    def sha256(self, path: str, mark: FileMark) -> bytes:
        """Return the hash of a file that has this mark, or raise `NoteChangedError`."""
        hashed = hashlib.sha256()
        for chunk in self.chunks(path, mark):
            hashed.update(chunk)
        return hashed.digest()

    def prepare(
        self,
        path: str,
        chunks: Iterable[bytes],
        shared: int = READABLE,
        group: FlushGroup | None = None,
    ) -> str:
        """Write a temporary file next to `path`, and return the temporary's path.

        It is flushed at once, or later with its `group`. It gets the mode of the
        existing file, as far as the synced mode `shared` allows.
        """
        temporary, folder = self.aside(path), posixpath.dirname(path)
        self._check_way(path)
        self.check_closed(path)  # fail before writing in vain
        with self._faults():
            self._make_folder(folder)
            try:
                with self._create(temporary, self.mode(path), shared) as file:
                    for chunk in chunks:
                        self._advance()
                        file.write(chunk)
                    file.flush()
                    if group is None:
                        platform.flush(file.fileno())
                    else:
                        group.add(temporary, file.fileno())
            except BaseException:
                self.discard(temporary)
                raise
        return temporary

    def flush(self, group: FlushGroup) -> dict[str, BlockedFileError]:
        """Flush temporary files; discard and return those that failed."""
        failed: dict[str, BlockedFileError] = {}
        for temporary, error in group.flush().items():
            self.discard(temporary)
            try:
                with self._faults():
                    raise error
            except BlockedFileError as blocked:
                failed[temporary] = blocked
        return failed

    def place(
        self, temporary: str, path: str, expected: bytes | FileMark | None
    ) -> FileMark:
        """Atomically move a temporary file to `path`; return its mark.

        The file that it replaces must have the digest or mark `expected`. With None,
        there must be no file.
        """
        before = self._check_same(path, expected)
        if before is not None:
            platform.copy_attributes(self._at(path), self._at(temporary))
            platform.copy_creation_time(self._at(path), self._at(temporary))
            self._narrow(temporary, path)
            self.check_closed(path)
        # Take the mark before the rename: afterwards, another program may already have
        # replaced the file.
        found = self.mark(temporary)
        if found is None:
            message = "A note is gone since it was written. The folder is read again."
            raise NoteChangedError(message)
        here, there = self._at(temporary), self._at(path)
        with self._faults(), changes():
            if before is None:
                _rename_to_new(here, there)
            elif not exchange(here, there):
                os.replace(here, there)
            elif self._is_untouched(temporary, before):
                self.discard(temporary)
            else:
                exchange(here, there)
                if self.is_held(temporary):  # both versions have a writer
                    self._keep_beside(temporary, path)
                elif not found.is_renamed(self.mark(temporary)):  # saved yet again
                    exchange(here, there)
                    if self.is_held(temporary):
                        self._keep_beside(temporary, path)
                raise NoteChangedError(CHANGED)
        placed = self.mark(path)
        return placed if placed and found.is_renamed(placed) else found

    def is_done(self, planned: PlannedWrite, path: str, replaced: bytes) -> bool:
        """After a crash, return whether a planned write or removal had happened.

        If it had, the former file is gone or has the temporary name. If that file does
        not have the digest `replaced`, another program had just saved it. It then gets
        its name back, or a new name if a newer file exists by now.
        """
        size = len(planned.digest or replaced)
        aside = self._digest(planned.temporary)[:size]
        if aside in (b"", planned.digest, replaced):
            is_removal = not aside and not planned.digest
            return not self.has(path) if is_removal else aside != planned.digest
        here, there = self._at(planned.temporary), self._at(path)
        with self._faults():
            if planned.digest:
                is_placed = self._digest(path)[:size] == planned.digest
                if is_placed and exchange(here, there):
                    return False
            else:
                with suppress(FileExistsError):
                    rename_if_free(here, there)
                    return False
            with suppress(FileExistsError):  # that file has the same content
                rename_if_free(here, self._at(second_version(path, aside)))
        return True

    def discard(self, temporary: str) -> None:
        """Remove a temporary file, if it is there."""
        with suppress(OSError):
            os.unlink(self._at(temporary))

    def has(self, path: str) -> bool:
        """Whether there is anything at a path."""
        return platform.allows_path(path) and os.path.lexists(self._at(path))

    def is_listed(self, path: str) -> bool:
        """Whether a file has exactly this name, with the same case."""
        folder = self._root
        try:
            for part in path.split("/"):
                if item_at(part) not in map(item_at, os.listdir(folder)):
                    return False
                folder /= part
        except OSError:
            return False
        return True

    def move(self, path: str, to: str, expected: bytes | FileMark) -> None:
        """Rename a file to a path that is free."""
        self._check_same(path, expected)
        self._check_way(to)
        before, after = self._at(path), self._at(to)
        with self._faults():
            self._make_folder(posixpath.dirname(to))
            with changes():
                is_same = folded(to) == folded(path) and (
                    _are_one(before, after) or (self.has(to) and not self.is_listed(to))
                )
                (os.rename if is_same else _rename_to_new)(before, after)
                if is_same and self.is_listed(path) and not self.is_listed(to):
                    # Some systems ignore a rename that changes only the case.
                    between = self._at(next(filterfalse(self.has, numbered_paths(to))))
                    _rename_to_new(before, between)
                    _rename_to_new(between, after)
            self.folders.prune(posixpath.dirname(path))

    def remove(
        self, path: str, expected: bytes | FileMark, leaving: str | None = None
    ) -> None:
        """Remove a file, and any folders that this leaves empty.

        The file is first renamed to `leaving`. If the caller has stored that name,
        `is_done` can tell after a crash whether the removal happened.
        """
        before, leaving = self._check_same(path, expected), leaving or self.aside(path)
        self.check_closed(path)
        with self._faults(), changes():
            os.rename(self._root / path, self._root / leaving)
            if before is None or not self._is_untouched(leaving, before):
                try:
                    rename_if_free(self._at(leaving), self._at(path))
                except FileExistsError:  # it was saved again meanwhile
                    if self.is_held(leaving):
                        self._keep_beside(leaving, path)
                raise NoteChangedError(CHANGED)
            self.discard(leaving)
            self.folders.prune(posixpath.dirname(path))

    def remove_leftovers(self) -> None:
        """Remove the temporary files that the last scan found, as after a crash."""
        for path in self.walked.hidden:
            # The prefix of an attachment's leftover may have one more letter.
            if posixpath.basename(path).startswith(self._prefix.removesuffix("-")):
                self.discard(path)

    def _files(
        self, is_wanted: Callable[[str], bool], passed: dict[str, str]
    ) -> Iterator[tuple[str, os.DirEntry[str], PathVerdict]]:
        self.walked = WalkedPaths()
        self.folders.empty = self.walked.empty
        return files_below(self.classifier(is_wanted), passed, self.walked)

    def _is_untouched(self, displaced: str, before: FileMark) -> bool:
        """Whether no program has opened or saved a file since it had a mark."""
        # In this order: a writer that closes the file in between has changed its mark.
        return not self.is_held(displaced) and before.is_renamed(self.mark(displaced))

    def _keep_beside(self, displaced: str, path: str) -> None:
        """Give a displaced file a name beside `path`, under which it syncs."""
        name = second_version(path, hashlib.sha256(displaced.encode()).digest())
        rename_if_free(self._at(displaced), self._at(name))

    def _check_mounted(self, path: str) -> None:
        if self.mounts.missing_around(path) is not None:
            raise BlockedFileError(MISSING_DISK)

    def _at(self, path: str) -> str:
        """Return the system path for a path in the folder; faster than `Path`."""
        return self._start + path.replace("/", os.sep)

    def _open(self, path: str) -> BinaryIO:
        flags = os.O_RDONLY | platform.NO_FOLLOW
        try:
            return open(platform.open_file(self._at(path), flags), "rb")
        except PermissionError as error:
            raise BlockedFileError(read_failure(error, self._at(path))) from error

    def _make_folder(self, folder: str) -> None:
        if os.path.isdir(self._at(folder)):
            return
        self.check()  # if the notes folder was just renamed, it must not be made anew
        try:
            (self._root / folder).mkdir(parents=True, exist_ok=True)
        except FileNotFoundError as error:  # see `_rename_to_new`
            raise NameRefusedError(REFUSED) from error

    @contextmanager
    def _faults(self) -> Iterator[None]:
        """Turn an `OSError` into an error of one file, or else of the whole folder."""
        self._advance()
        with folder_faults():
            try:
                yield
            except OSError as error:
                is_held = platform.means_held(error)
                reason = HELD if is_held else BLOCKS.get(error.errno or 0)
                if reason and platform.may_change(self._root):
                    raise BlockedFileError(reason) from error
                raise

    @contextmanager
    def _read_faults(self, path: str) -> Iterator[None]:
        """Turn any `OSError` into an error of one file, unless its disk is gone."""
        self._advance()
        try:
            yield
        except OSError as error:
            if FAULTS.get(error.errno or 0) is FolderFault.ABSENT:
                raise FolderFaultError(FolderFault.ABSENT) from error
            raise BlockedFileError(read_failure(error, self._at(path))) from error

    def _digest(self, path: str) -> bytes:
        """Return the hash of a file, or empty bytes if there is no file."""
        mark = self.mark(path)
        return b"" if mark is None else self.sha256(path, mark)

    def _create(self, path: str, replaced: int | None, shared: int) -> BinaryIO:
        mode = first_mode(replaced, shared)
        file = platform.open_file(self._at(path), _NEW_FILE, mode)
        if replaced is not None:  # restore bits that the umask removed
            with suppress(OSError):  # not all file systems have modes
                platform.set_mode(file, mode)
        return open(file, "wb")

    def _narrow(self, temporary: str, path: str) -> None:
        """Preserve a `chmod` that has restricted the file since `prepare`."""
        own, other = self.mode(temporary), self.mode(path)
        if own and other and own & ~other and (mark := self.mark(temporary)):
            self.set_mode(temporary, mark, own & other)

    def aside(self, path: str) -> str:
        """Return a new path for a temporary file next to `path`.

        Names are never reused, because the store may still refer to one after a crash.
        """
        name = f"{self._prefix}{secrets.token_hex(8)}.tmp"
        return posixpath.join(posixpath.dirname(path), name)

    def _check_same(
        self, path: str, expected: bytes | FileMark | None
    ) -> FileMark | None:
        """Return a file's mark; raise `NoteChangedError` if it is not as expected."""
        if expected is None:
            mark, is_same = None, not self.has(path)
        elif isinstance(expected, FileMark):
            mark = self.mark(path)
            is_same = expected.is_still(mark)
        else:
            mark = self.mark(path)
            digest = self.sha256(path, mark) if mark else None
            is_same = bool(digest and expected and digest.startswith(expected))
        if not is_same:
            raise NoteChangedError(CHANGED)
        return mark

    def _check_way(self, path: str) -> None:
        """Raise `NameRefusedError` if no file can be created at a path.

        A folder or a link may be there, or a file may be in place of a parent folder.
        """
        self._check_mounted(path)
        if not platform.allows_path(path):
            raise NameRefusedError(REFUSED)
        with self._faults():
            for each in (path, *folders_of(path)):
                try:
                    mode = os.lstat(self._at(each)).st_mode
                except FileNotFoundError, NotADirectoryError:
                    continue
                if not (stat.S_ISREG(mode) if each == path else stat.S_ISDIR(mode)):
                    message = "Something else has the name of a note, or of its folder."
                    raise NameTakenError(message)

    def _meets_link(self, path: str) -> bool:
        """Whether any parent folder of a path is a symbolic link."""
        end = path.rfind("/")
        while end > 0:
            if os.path.islink(self._at(path[:end])):
                return True
            end = path.rfind("/", 0, end)
        return False


def disk_at(folder: Path) -> NotesDisk:
    """Return a `NotesDisk` for a one-off job; it has not read any ignore file."""
    return NotesDisk(NotesFolder(str(folder), "", "-"))


def _rename_to_new(path: str, to: str) -> None:
    """Rename to a free name. exfat-fuse reports a refused name as "no such file"."""
    try:
        rename_if_free(path, to)
    except FileNotFoundError as error:
        if os.path.lexists(path) and os.path.isdir(os.path.dirname(to)):
            raise NameRefusedError(REFUSED) from error
        raise


def _are_one(path: str, other: str) -> bool:
    """Whether two names refer to the same file."""
    return os.path.lexists(other) and os.path.samestat(os.lstat(path), os.lstat(other))


def _is_marked(found: os.stat_result, mark: FileMark) -> bool:
    """Whether a file matches a mark, ignoring changes of its name and mode."""
    now = FileMark(found.st_size, found.st_mtime_ns, found.st_ino % 2**64)
    return mark.is_renamed(now)


def _mark(file: str, found: os.stat_result) -> FileMark:
    changed_ns = found.st_mtime_ns
    is_young = not changed_ns % 10**9 and abs(time.time_ns() - changed_ns) < _TICK_NS
    touched_ns = YOUNG if is_young else platform.touched_ns(file, found)
    return FileMark(found.st_size, changed_ns, found.st_ino % 2**64, touched_ns)
