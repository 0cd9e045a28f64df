"""Waits until nobody writes a file any more."""

from collections.abc import Callable, Iterable, Mapping
from typing import Final

import msgspec

from crdt.store.sources.notes_folders import FileMark
from daemon.formats.markdown.notes import is_note
from daemon.notes.folders.notes_disk import NotesDisk

SETTLED_MS: Final = 60
"""A note that is the same for so long is not being written any more,"""
_SETTLED_OTHER_MS: Final = 300
"""and this is the time for other files."""
EMPTIED_MS: Final = 1_000
"""Some editors empty a file before they write it, or remove it and write a new one."""


class SeenFile(msgspec.Struct, frozen=True):
    """How a file was when somebody last looked."""

    mark: FileMark | None
    since_ms: int


class SettlingFiles:
    """Files that may have changed, and since when each is as it is."""

    def __init__(
        self,
        disk: NotesDisk,
        agreed_mark: Callable[[str], FileMark | None],
        awake_ms: Callable[[], int],
    ) -> None:
        """`agreed_mark` returns the mark that a known file had at its last sync."""
        self._disk = disk
        self._agreed_mark = agreed_mark
        self._awake_ms = awake_ms
        self.seen: dict[str, SeenFile | None] = {}
        """The files that wait; None if nobody has looked yet."""

    def add(self, paths: Iterable[str]) -> None:
        """Look at some files when they have settled."""
        for path in paths:
            self.seen.setdefault(path, None)

    def add_settled(self, marks: Mapping[str, FileMark | None]) -> None:
        """Look at some files at once, if they still have these marks."""
        since_ms = self._awake_ms() - EMPTIED_MS
        self.seen |= {path: SeenFile(mark, since_ms) for path, mark in marks.items()}

    def look(self, path: str, now_ms: int) -> tuple[FileMark | None, bool]:
        """Return the mark of a file that waits, and whether it has settled."""
        mark, seen = self._disk.mark(path), self.seen[path]
        if seen is None or seen.mark != mark:
            since_ms = now_ms
            if seen and seen.mark and seen.mark.is_still(mark):
                since_ms = seen.since_ms
            seen = self.seen[path] = SeenFile(mark, since_ms)
        return mark, now_ms >= self._due_ms(path, seen)

    def next_ms(self) -> int | None:
        """Return in how many milliseconds the first file has settled, None if none."""
        now_ms = self._awake_ms()
        waits = [
            SETTLED_MS if seen is None else self._due_ms(path, seen) - now_ms
            for path, seen in self.seen.items()
        ]
        # One that is overdue waits for another file.
        return min((ms if ms > 0 else SETTLED_MS for ms in waits), default=None)

    def _due_ms(self, path: str, seen: SeenFile) -> int:
        mark, agreed = seen.mark, self._agreed_mark(path)
        if mark == agreed:
            return seen.since_ms
        is_emptied = agreed is not None and (mark is None or mark.size == 0)
        settled_ms = SETTLED_MS if is_note(path) else _SETTLED_OTHER_MS
        return seen.since_ms + (EMPTIED_MS if is_emptied else settled_ms)
