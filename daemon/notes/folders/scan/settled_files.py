"""Waits until changed files are no longer being written."""

from collections.abc import Callable, Iterable, Mapping
from typing import Final

import msgspec

from crdt.store.sources.notes_folders import FileMark
from daemon.formats.markdown.notes import is_note
from daemon.notes.folders.notes_disk import NotesDisk

SETTLED_MS: Final = 60
"""How long a note must stay unchanged to count as completely written."""
_SETTLED_OTHER_MS: Final = 300
"""How long any other file must stay unchanged to count as completely written."""
EMPTIED_MS: Final = 1_000
"""The wait for an empty or missing file, which an editor may be about to rewrite."""
_LARGE_BYTES: Final = 1_000_000
_FIRST_REST_MS: Final = 2_000
MAX_REST_MS: Final = 30_000
"""The limit of the backoff between readings of a large file that keeps changing."""


class SeenFile(msgspec.Struct, frozen=True):
    """A file's state when it was last checked."""

    mark: FileMark | None
    since_ms: int


class _Reading(msgspec.Struct, frozen=True):
    """The last reading of a large file, and the least time until the next one."""

    mark: FileMark
    at_ms: int
    rest_ms: int


class SettlingFiles:
    """Tracks possibly changed files, and how long each has been stable."""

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
        """The pending files; None for one that was not checked yet."""
        self._held_back: dict[str, SeenFile | None] = {}
        """The settled files that last had to wait for unsettled ones."""
        self._readings: dict[str, _Reading] = {}

    def hurry(self) -> None:
        """Let files that keep changing be read as soon as they have settled."""
        self._readings.clear()

    def add(self, paths: Iterable[str]) -> None:
        """Queue files, to be read once they have stopped changing."""
        for path in paths:
            self.seen.setdefault(path, None)

    def add_settled(self, marks: Mapping[str, FileMark | None]) -> None:
        """Queue files that can be read at once if their stats still equal `marks`."""
        since_ms = self._awake_ms() - EMPTIED_MS
        self.seen |= {path: SeenFile(mark, since_ms) for path, mark in marks.items()}

    def has_changes(self) -> bool:
        """Whether a pending file may have changed. Drops those that have not."""
        for path, seen in [*self.seen.items()]:
            if seen is not None or not self._is_agreed(path, self._disk.mark(path)):
                return True
            del self.seen[path]
        return False

    def _is_agreed(self, path: str, mark: FileMark | None) -> bool:
        """Whether a file is unchanged: the system also reports the daemon's writes."""
        return mark is not None and mark.proves(self._agreed_mark(path))

    def look(self, path: str, now_ms: int) -> tuple[FileMark | None, bool]:
        """Return a pending file's stat, and whether it has stopped changing."""
        mark, seen = self._disk.mark(path), self.seen[path]
        if seen is None or seen.mark != mark:
            since_ms = now_ms
            if seen and seen.mark and seen.mark.is_still(mark):
                since_ms = seen.since_ms
            seen = self.seen[path] = SeenFile(mark, since_ms)
        is_settled = now_ms >= self._due_ms(path, seen)
        if is_settled and mark and mark.size > _LARGE_BYTES and not is_note(path):
            self._note_reading(path, mark, now_ms)
        return mark, is_settled

    def _note_reading(self, path: str, mark: FileMark, now_ms: int) -> None:
        last = self._readings.get(path)
        if mark == self._agreed_mark(path) or (last and last.mark == mark):
            return
        is_busy = last is not None and now_ms - last.at_ms < 2 * MAX_REST_MS
        rest_ms = 2 * last.rest_ms if last and is_busy else _FIRST_REST_MS
        self._readings[path] = _Reading(mark, now_ms, min(rest_ms, MAX_REST_MS))

    def next_ms(self) -> int | None:
        """Return the milliseconds until the next pending file settles, if any."""
        now_ms = self._awake_ms()
        waits = [
            SETTLED_MS if seen is None else self._due_ms(path, seen) - now_ms
            for path, seen in self.seen.items()
            if seen is None or seen is not self._held_back.get(path)
        ]
        soon = SETTLED_MS if self.seen else None
        return min((ms if ms > 0 else SETTLED_MS for ms in waits), default=soon)

    def _due_ms(self, path: str, seen: SeenFile) -> int:
        mark, agreed = seen.mark, self._agreed_mark(path)
        if mark == agreed:
            return seen.since_ms
        is_emptied = agreed is not None and (mark is None or mark.size == 0)
        settled_ms = SETTLED_MS if is_note(path) else _SETTLED_OTHER_MS
        due_ms = seen.since_ms + (EMPTIED_MS if is_emptied else settled_ms)
        last = self._readings.get(path)
        if last is None or mark is None or last.mark == mark:
            return due_ms
        return max(due_ms, last.at_ms + last.rest_ms)
