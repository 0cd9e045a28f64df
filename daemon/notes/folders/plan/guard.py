"""The guard stage: asks the user before a mass deletion is synced.

Many files that vanish at once may be an accident, which sync would spread to all
devices. The answer applies to every file that the question covered, including one that
settles later than the others, or whose removal is retried.
"""

from collections import deque
from collections.abc import Callable, Iterable, Mapping, Sequence, Set
from enum import Enum, auto
from typing import Final

import msgspec

from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.note_paths import SyncKind, kind_at
from daemon.notes.folders.plan.actions import (
    FileAction,
    RemoveFile,
    RemoveNode,
    TakeFile,
)
from daemon.notes.folders.plan.states import Absence, Known, Scanned
from daemon.notes.imports.vanishing import IN_FOLDERS

_RECENT_MS: Final = 60_000


class GoneFiles(msgspec.Struct, frozen=True):
    """A mass deletion on one side, which the user must confirm or reject."""

    paths: Sequence[str]
    known: int
    """The number of files before the deletion."""
    is_in_graph: bool = False
    """Whether the nodes are gone and the files remain, rather than the reverse."""


class GuardDecision(Enum):
    """What happens to the removals of a plan."""

    ALLOW = auto()
    DEFER = auto()
    """Wait: more files are vanishing, and should be part of the same question."""
    ASK = auto()
    RESTORE = auto()


def removals_in(
    actions: Iterable[FileAction], known: Known, files: Scanned
) -> dict[str, FileAction]:
    """Return the actions that propagate a deleted or emptied file, by path."""
    found: dict[str, FileAction] = {}
    for each in actions:
        if isinstance(each, RemoveFile | RemoveNode):
            is_moved = isinstance(each, RemoveNode) and each.moved_to is not None
            if not is_moved and known.nodes.absent.get(each.node) is not Absence.MOVED:
                found[known.baseline.entries[each.node].path] = each
        elif isinstance(each, TakeFile) and not known.is_read_only:
            entry, file = known.baseline.at(each.path), files.get(each.path)
            if entry is None or file is None or entry.node in known.nodes.absent:
                continue
            if not file.mark.size and file.digest != entry.digest:
                found[each.path] = each
    return found


class DeletionGuard:
    """Checks the removals in a folder's plans. At most one question is open."""

    def __init__(self, baseline: Baseline, is_waiting: Callable[[str], bool]) -> None:
        """`is_waiting` says whether a file has still to be read."""
        self._baseline = baseline
        self._is_waiting = is_waiting
        self._removed_ms = {False: deque[int](), True: deque[int]()}
        """The times of recent removals, by whether they were editor settings."""
        self._asked: set[str] = set()
        self._are_deleted: bool | None = None
        self.gone: GoneFiles | None = None
        """The open question, if any."""

    def answer(self, *, are_deleted: bool) -> None:
        """Answer the open question: confirm the deletion, or restore the files."""
        self._are_deleted, self.gone = are_deleted, None

    def check(
        self, removals: Mapping[str, FileAction], vanishing: Set[str], now_ms: int
    ) -> GuardDecision:
        """Decide on a plan's removals; the `vanishing` files may soon join them."""
        paths, before = {*removals}, self.gone
        waiting = set(filter(self._is_waiting, self._asked - paths))
        self._asked, self.gone = (self._asked & paths) | waiting, None
        if not self._asked:
            self._are_deleted = None
        for times in self._removed_ms.values():
            while times and times[0] < now_ms - _RECENT_MS:
                times.popleft()

        if self._are_deleted is False and paths:
            self._asked = waiting
            return GuardDecision.RESTORE
        if not (self._are_deleted and paths <= self._asked):
            gone = paths | waiting if before else paths
            if paths and vanishing and not before:
                if self._is_accident(gone | vanishing):
                    return GuardDecision.DEFER
            elif self._is_accident(gone):
                in_graph = [isinstance(each, RemoveFile) for each in removals.values()]
                is_in_graph = before.is_in_graph if before else all(in_graph)
                known = len(self._baseline.entries)
                self.gone = GoneFiles(sorted(gone), known, is_in_graph)
                self._asked, self._are_deleted = waiting | paths, None
                return GuardDecision.ASK
        for path in paths:
            self._removed_ms[kind_at(path) is SyncKind.EDITOR].append(now_ms)
        return GuardDecision.ALLOW

    def _is_accident(self, gone: Set[str]) -> bool:
        """Whether too many files are gone. Editor settings are counted separately."""
        settings = sum(kind_at(path) is SyncKind.EDITOR for path in gone)
        all_settings = self._baseline.counts[SyncKind.EDITOR]
        others = len(gone) - settings, len(self._baseline.entries) - all_settings
        return any(
            IN_FOLDERS.is_accident(*counts, len(self._removed_ms[is_editor]))
            for is_editor, counts in ((False, others), (True, (settings, all_settings)))
        )
