"""The scan stage: reads the files that have changed, once they have settled.

A file has *settled* when it has stopped changing. Its *mark* (size, times and inode)
shows whether it has changed, without reading it.

Invariants:

- A file counts as present or absent only once it has settled. An unreadable file is
  neither, and is reported.
- The old and new path of a possible rename are returned together, so that a rename is
  not mistaken for a deletion.
- Files of one kind never wait for those of another kind.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping
from contextlib import suppress
from posixpath import basename
from typing import Final

import msgspec

from crdt.store.sources.notes_folders import UNMARKED, BaselineEntry, FileMark
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.disk.classifier import PathObstacle
from daemon.notes.folders.disk.errors import BlockedFileError, NoteChangedError
from daemon.notes.folders.kinds.handler import FileHandler, Handlers
from daemon.notes.folders.note_paths import SyncKind, folded, is_synced, kind_at
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.plan.states import FileNow, Scanned
from daemon.notes.folders.scan.settled_files import SettlingFiles
from daemon.notes.folders.scan.unreadable_files import still_listed
from daemon.notes.folders.skip_rules import SkipRule
from daemon.notes.folders.transfers import TransferPendingError, Transfers
from daemon.notes.foreign_files import is_helper
from daemon.sync.store_and_forward.disk import FolderFaultError
from fractality_client.messages import message_of

_MOVED_MS: Final = 10_000


class _Search(msgspec.Struct, frozen=True):
    """A search for the new paths of files that have disappeared."""

    since_ms: int
    found: Mapping[str, FileMark] = {}
    """The unknown files that the last attempt found."""


class FolderScanner(SettlingFiles):
    """Tracks the files of a folder that may have changed, until they are read."""

    def __init__(
        self,
        disk: NotesDisk,
        baseline: Baseline,
        handlers: Handlers,
        transfers: Transfers,
        awake_ms: Callable[[], int],
    ) -> None:
        super().__init__(disk, baseline.mark_at, awake_ms)
        self._baseline = baseline
        self._handlers = handlers
        self._transfers = transfers
        self._searches: dict[SyncKind, _Search] = {}
        self.is_folding = False
        """Whether the file system is case-insensitive."""
        self.left_out: dict[str, str] = {}
        """Files that cannot be synced to the graph, with the reasons."""
        self.skipped: dict[str, str] = {}
        """Files and folders that are not even read, with the reasons."""

    def __contains__(self, path: object) -> bool:
        """Whether a file has yet to settle, or the worker is processing it."""
        return path in self.seen or path in self._transfers.pending

    def is_wanted(self, path: str) -> bool:
        """Whether a file syncs. One that synced under earlier rules still does."""
        if path not in self._baseline.paths and not self._disk.is_ignored(path):
            self._disk.ignored.trace(path)
        is_kept = (
            path in self._baseline.paths
            or is_synced(path)
            or self._is_moved_helper(path)
        )
        return is_kept and not self._disk.is_ignored(path)

    def has_obstacle(self, paths: Iterable[str]) -> bool:
        """Whether a full scan would report a problem with one of these new paths."""
        classifier = self._disk.classifier(self.is_wanted)
        new = (path for path in paths if path not in self._baseline.paths)
        verdicts = (classifier.of_path(each)[1] for each in new)
        return any(isinstance(e, PathObstacle) or e is SkipRule.LINK for e in verdicts)

    def _is_moved_helper(self, path: str) -> bool:
        """Whether a helper file is an already synced one whose folder was renamed."""
        with suppress(FolderFaultError):
            if is_helper(path) and (mark := self._disk.mark(path)) is not None:
                entry = self._baseline.by_inode.get(mark.inode)
                return (
                    entry is not None
                    and basename(entry.path) == basename(path)
                    and entry.file.is_renamed(mark)
                )
        return False

    def walk(self) -> dict[str, FileMark | None]:
        """Scan all files; return the marks that differ from the baseline."""
        skipped: dict[str, str] = {}
        found = self._disk.scan(self.is_wanted, skipped)
        self.skipped = {at: why for at, why in skipped.items() if at not in found}
        self.left_out = {at: why for at, why in self.left_out.items() if at in found}
        unplugged = tuple(f"{each}/" for each in self._disk.mounts.missing())
        unseen = self._baseline.paths.keys() - found.keys()
        missing = (
            e for e in unseen if not e.startswith(unplugged) and self.is_wanted(e)
        )
        changed = {
            at: e for at, e in found.items() if not e.proves(self._agreed_mark(at))
        }
        return {**dict.fromkeys(sorted(missing)), **changed}

    def add_again(self, files: Scanned) -> None:
        """Requeue scanned files; if unchanged, they are read without another wait."""
        self.add_settled(
            {at: file.mark if file else None for at, file in files.items()}
        )

    def recheck(self, entry: BaselineEntry) -> None:
        """Remove a file from `left_out` if its stat matches the baseline again."""
        if entry.path in self.left_out and entry.file.proves(
            self._disk.mark(entry.path)
        ):
            del self.left_out[entry.path]

    def unread(self) -> set[str]:
        """Return the files that are still to be read."""
        jobs = self._transfers.pending.values()
        return {*self.seen, *(job.path for job in jobs if not job.is_write)}

    def vanishing(self) -> set[str]:
        """Return the known files that are gone or empty, but not yet processed."""
        marks = {at: e.mark for at, e in self._transfers.pending.items() if e.mark}
        looked = {**marks, **{at: each.mark for at, each in self.seen.items() if each}}
        gone = (at for at, mark in looked.items() if mark is None or not mark.size)
        return {at for at in gone if at in self._baseline.paths}

    def take(self) -> Scanned:
        """Read and return the files that have settled; None for one that is gone.

        A new file waits while a known file is disappearing, and vice versa. They may be
        the same file, renamed to a new name or over another file.
        """
        now_ms, taken = self._awake_ms(), dict[str, FileNow | None]()
        by_kind, self._held_back = defaultdict[SyncKind, list[str]](list), {}
        for path in self.seen:
            by_kind[kind_at(path)].append(path)
        for kind, handler in self._handlers.items():
            if not (files := self._read(self._ready(by_kind[kind], now_ms), handler)):
                continue
            if self._awaits_hash(files, kind) or self._search_gone(files, kind, now_ms):
                self.add_again(files)
                continue
            self._follow_case(files)
            if self._finds_leaving(files):
                self.add_again(files)
            else:
                taken |= files
        return taken

    def _ready(self, paths: Iterable[str], now_ms: int) -> list[str]:
        known = self._baseline.paths
        ready: list[str] = []
        displaced = set[int]()
        """The inodes of known files that were replaced by files still being written."""
        coming = set[int]()
        """The inodes of the files that have not settled."""
        is_leaving = False
        for path in paths:
            seen = self.seen[path]
            mark, is_settled = self.look(path, now_ms)
            if seen is None and self._is_agreed(path, mark):
                del self.seen[path]
                continue
            is_waiting = self.seen[path] is seen and not is_settled
            is_missing = mark is None and path in known
            if is_missing and not is_waiting and self._is_hidden(path):
                del self.seen[path]
                continue
            if is_settled:
                ready.append(path)
            elif mark is None:
                is_leaving = True
            else:
                coming.add(mark.inode)
                agreed = self._agreed_mark(path)
                if agreed is not None and agreed.inode != mark.inode:
                    displaced.add(agreed.inode)
        gone = [path for path in ready if self._inode(path) is None]
        # A settled file that has to wait may still be the new name of one that is gone.
        is_coming = bool(coming) or (is_leaving and len(gone) < len(ready))
        moving = {
            path
            for path in gone
            if is_coming and path in known and self._may_move(path, now_ms)
        }
        free = [e for e in gone if e not in moving] if is_leaving or moving else ready
        free = [path for path in free if self._inode(path) not in displaced]
        free = [e for e in free if not (coming and self._is_among(e, coming, now_ms))]
        self._held_back |= {path: self.seen[path] for path in {*ready} - {*free}}
        return free

    def _is_among(self, path: str, inodes: set[int], now_ms: int) -> bool:
        """Whether a path's known file was just renamed to one of some `inodes`."""
        agreed = self._agreed_mark(path)
        is_renamed = agreed is not None and agreed.inode != 0 and agreed.inode in inodes
        return is_renamed and self._may_move(path, now_ms)

    def finds_renamed(self, inodes: Collection[int], files: Scanned) -> bool:
        """Queue the new paths that have the `inodes` of replaced `files`; return if
        there are any. The notification of such a rename may arrive later.
        """
        new = [
            path
            for path, mark in self._disk.scan(self.is_wanted).items()
            if mark.inode in inodes and path not in self._baseline.paths
            if not (path in files or path in self or path in self.left_out)
        ]
        self.add(new)
        return bool(new)

    def _read(
        self, paths: Iterable[str], handler: FileHandler
    ) -> dict[str, FileNow | None]:
        files: dict[str, FileNow | None] = {}
        for path in paths:
            seen = self.seen.pop(path)
            try:
                if seen is not None and seen.mark is not None:
                    files[path] = handler.read(path, seen.mark)
                elif path in self._baseline.paths:
                    files[path] = None
                else:
                    self.left_out.pop(path, None)
            except TransferPendingError:
                pass
            except BlockedFileError as error:
                self.left_out[path] = message_of(error)
            except NoteChangedError:
                self.add([path])
        return files

    def _awaits_hash(self, files: Scanned, kind: SyncKind) -> bool:
        """Whether a missing file may be one that the worker is still hashing."""
        marks = (self._agreed_mark(path) for path, file in files.items() if not file)
        sizes = {mark.size for mark in marks if mark}
        return bool(sizes) and any(
            job.mark.size in sizes or UNMARKED.size in sizes
            for job in self._transfers.pending.values()
            if job.mark and not job.is_write and kind_at(job.path) is kind
        )

    def _search_gone(
        self, files: dict[str, FileNow | None], kind: SyncKind, now_ms: int
    ) -> bool:
        """Scan for new files before any counts as deleted; return if there are some.

        A missing file may have been renamed again, with the notification still to come.
        If it may be one of the unreadable files, it is removed from `files`.
        """
        inodes = {file.mark.inode for file in files.values() if file is not None}
        marks = ((at, self._agreed_mark(at)) for at in files if files[at] is None)
        gone = {at: mark for at, mark in marks if mark and mark.inode not in inodes}
        search = self._searches.pop(kind, _Search(now_ms))
        if not gone:
            return False
        skipped: dict[str, str] = {}
        is_known = self._baseline.paths.__contains__
        found = {
            path: mark
            for path, mark in self._disk.scan(self.is_wanted, skipped).items()
            if path not in files and not is_known(path) and kind_at(path) is kind
        }
        # A file that the last attempt found, and that is still unread, is unreadable.
        new = [path for path in found if found[path] != search.found.get(path)]
        if new and now_ms - search.since_ms < _MOVED_MS:
            self._searches[kind] = _Search(search.since_ms, found)
            self.add(new)
            return True
        for path, why in still_listed(
            self._disk, gone, found, skipped, is_known
        ).items():
            self.left_out[path] = why
            del files[path]
        return False

    def _follow_case(self, files: dict[str, FileNow | None]) -> None:
        """Resolve names that differ only in case: the one not listed is gone."""
        for path in [
            e for e in files if self.is_folding and e not in self._baseline.paths
        ]:
            for key in self._baseline.by_folded_path[folded(path)][:1]:
                if self._disk.is_listed(path):
                    files[self._baseline.entries[key].path] = None
                else:
                    del files[path]

    def _finds_leaving(self, files: Scanned) -> bool:
        """Queue the old paths of files with known inodes; return if there are any.

        The notification that a file has left its old path may arrive later.
        """
        left = [
            entry.path
            for path, file in files.items()
            if file and (entry := self._baseline.by_inode.get(file.mark.inode))
            if entry.path not in files and entry.path not in self.left_out
            if kind_at(entry.path) is kind_at(path)
            if self._has_left(entry.path, path, file.mark)
        ]
        self.add(left)
        return bool(left)

    def _has_left(self, old: str, new: str, mark: FileMark) -> bool:
        """Whether a file is gone from its `old` path, or two notes have swapped."""
        if new not in self._baseline.paths:
            return not self._disk.has(old)
        other = self._disk.mark(old) if kind_at(old) is SyncKind.NOTE else None
        agreed = self._agreed_mark(new)
        return bool(other and agreed and other.inode == agreed.inode != mark.inode)

    def _is_hidden(self, path: str) -> bool:
        """Whether a file that seems gone may only be unreachable; if so, report it."""
        try:
            self._disk.check_reachable(path)
        except BlockedFileError as error:
            self.left_out[path] = message_of(error)
            return True
        return False

    def _inode(self, path: str) -> int | None:
        """Return the inode that a file had when it was last checked."""
        seen = self.seen[path]
        return None if seen is None or seen.mark is None else seen.mark.inode

    def _may_move(self, path: str, now_ms: int) -> bool:
        """Whether a file vanished so recently that it may reappear under a new name."""
        seen = self.seen[path]
        return seen is not None and now_ms - seen.since_ms < _MOVED_MS
