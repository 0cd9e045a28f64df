"""Keeps a file that was ignored out of a shared space, until a person lets it in.

A pattern stops covering a file if a folder around it is renamed or moved, or if a
program such as git changes the ignore file. Such a file is *withheld*: it still counts
as ignored, and the person is asked. Rules of this file:

1. Every folder records its ignored files, since they may move into a shared one.
2. A file is identified by its path, or by its inode and name. Renaming the file itself
   to a name that no pattern covers counts as consent to share it.
3. A subfolder is identified by its path, or by its inode once that path is gone.
"""

import os
import stat
from collections.abc import Callable, Iterable
from pathlib import Path
from posixpath import basename
from typing import Final

from msgspec.structs import replace

from crdt.store.sources.ignored_files import IgnoredEntry, IgnoreRecord
from daemon.notes.folders.disk.ignore_file import IgnoreFile
from daemon.notes.folders.note_paths import is_synced
from daemon.notes.moving.folder_tree import folders_of

_MISSING_MS: Final = 24 * 3_600_000
"""How long a missing ignored file is remembered: a git stash may bring it back."""

OtherRecords = Callable[[], Iterable[tuple[str, IgnoreRecord]]]
"""Returns the folder paths of other spaces, each with its record of ignored files."""


class IgnoredFiles:
    """The ignored files of one folder. All methods block."""

    def __init__(self, root: Path, ignore: IgnoreFile, *, is_shared: bool) -> None:
        self._root, self._ignore, self._is_shared = root, ignore, is_shared
        self.record = IgnoreRecord()
        self.others: OtherRecords = tuple
        self.is_unsaved = False
        self._allowed: set[str] = set()
        """Withheld paths that the person has released. Other folders' records may still
        list them.
        """

    def is_withheld(self, path: str) -> bool:
        known = self.record.by_path
        return (
            self._is_shared
            and bool(known)
            and any(each in known for each in (path, *folders_of(path)))
            and os.path.lexists(self._root / path)
        )

    def note(self, path: str) -> None:
        """Add the path and inode of a file or subfolder to the ignore record."""
        if (found := self._entry(path)) and (found.is_folder or is_synced(path)):
            self.is_unsaved |= self.record.by_path.get(path) != found
            self.record.by_path[path] = self.record.by_inode[found.inode] = found

    def trace(self, path: str) -> None:
        """Withhold a new file if it was ignored under another path."""
        if not self._is_shared or self._allowed.intersection((path, *folders_of(path))):
            return
        records = [(str(self._root), self.record), *self.others()]
        if not any(each.by_inode or each.folders for _, each in records):
            return
        for entry in filter(None, map(self._entry, (*folders_of(path), path))):
            if any(_is_moved(entry, root, each) for root, each in records):
                self.note(entry.path)
                return
            # It may have been made and moved while the daemon did not run.
            former = self.record.folders.get(entry.inode, entry.path)
            if former != entry.path and self._ignore.rules.ignores(
                former + path.removeprefix(entry.path)
            ):
                self.note(path)
                return

    def update(
        self, ignored: Iterable[str], folders: Iterable[str], now_ms: int
    ) -> None:
        """Update the record of ignored files after a full scan that called `trace` on
        all new files.
        """
        record, seen = self.record, {*ignored}
        for path in seen:
            self.note(path)
        kept: dict[str, IgnoredEntry] = {}
        for path, entry in record.by_path.items():
            since_ms = entry.missing_since_ms or now_ms
            if path in seen or (self._is_shared and self._entry(path)):
                kept[path] = replace(entry, missing_since_ms=0)
            elif now_ms - since_ms < _MISSING_MS and not self._entry(path):
                kept[path] = replace(entry, missing_since_ms=since_ms)
        is_needed = self._is_shared and self._ignore.rules.has_patterns
        entries = filter(None, map(self._entry, folders if is_needed else ()))
        inodes = {each.inode: each.path for each in entries}
        self.is_unsaved |= inodes != record.folders
        record.folders = inodes
        self._replace(kept)

    def allow(self) -> None:
        """Release all withheld files, so that they sync."""
        rules, known = self._ignore.rules, self.record.by_path
        covered = {
            path: each
            for path, each in known.items()
            if self._entry(path)
            if (rules.ignores_folder if each.is_folder else rules.ignores)(path)
        }
        self._allowed |= {each for each in known.keys() - covered if self._entry(each)}
        self._replace(covered)

    def _replace(self, entries: dict[str, IgnoredEntry]) -> None:
        self.is_unsaved |= entries != self.record.by_path
        self.record.by_path = entries
        self.record.by_inode = {each.inode: each for each in entries.values()}

    def _entry(self, path: str) -> IgnoredEntry | None:
        try:
            found = os.lstat(self._root / path)
        except OSError:
            return None
        return IgnoredEntry(path, found.st_ino, stat.S_ISDIR(found.st_mode))


def _is_moved(entry: IgnoredEntry, root: str, record: IgnoreRecord) -> bool:
    """Whether `entry` was moved from an ignored path in `record`, judging by inode."""
    known = record.by_inode.get(entry.inode) if entry.inode else None
    if known is None or known.is_folder != entry.is_folder:
        return False
    if basename(known.path) == basename(entry.path):
        return True
    # A deleted folder leaves its inode to the next one.
    is_recent = entry.is_folder and not known.missing_since_ms
    return is_recent and not os.path.lexists(os.path.join(root, known.path))
