"""Asks the person before many files are taken for deleted.

A question and its answer hold for each file that was asked about, also for one that
settles later than the others, or whose removal is tried again.
"""

from collections import deque
from collections.abc import Callable, Iterable, Mapping, Sequence, Set
from enum import Enum, auto
from typing import Final

import msgspec

from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.note_paths import SyncKind, kind_at
from daemon.notes.folders.reconcile.actions import (
    FileAction,
    RemoveFile,
    RemoveNode,
    TakeFile,
)
from daemon.notes.folders.reconcile.states import Absence, Known, Scanned
from daemon.notes.imports.vanishing import IN_FOLDERS

_RECENT_MS: Final = 60_000


class GoneFiles(msgspec.Struct, frozen=True):
    """Files that are gone on one side, and the person must say what that means."""

    paths: Sequence[str]
    known: int
    """How many files there were."""
    is_in_graph: bool = False
    """Whether the nodes are gone and the files are there, not the other way."""


class GuardDecision(Enum):
    """What happens to the removals of a plan."""

    ALLOW = auto()
    DEFER = auto()
    """Wait for other files that are just vanishing."""
    ASK = auto()
    RESTORE = auto()


def removals_in(
    actions: Iterable[FileAction], known: Known, files: Scanned
) -> dict[str, FileAction]:
    """Return the actions that pass on a deleted or emptied file, by its path."""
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
    """The one question of a folder."""

    def __init__(self, baseline: Baseline, is_waiting: Callable[[str], bool]) -> None:
        """`is_waiting` says whether a file has still to be read."""
        self._baseline = baseline
        self._is_waiting = is_waiting
        self._removed_ms = {False: deque[int](), True: deque[int]()}
        """When files were removed lately, by whether they were the editor's."""
        self._asked: set[str] = set()
        self._are_deleted: bool | None = None
        self.gone: GoneFiles | None = None
        """What is asked now."""

    def answer(self, *, are_deleted: bool) -> None:
        """Say what `gone` means."""
        self._are_deleted, self.gone = are_deleted, None

    def check(
        self, removals: Mapping[str, FileAction], vanishing: Set[str], now_ms: int
    ) -> GuardDecision:
        """Decide on some removals; the `vanishing` files may soon be among them."""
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
        """Whether too many are gone. The editor's files are counted apart."""
        settings = sum(kind_at(path) is SyncKind.EDITOR for path in gone)
        all_settings = self._baseline.counts[SyncKind.EDITOR]
        others = len(gone) - settings, len(self._baseline.entries) - all_settings
        return any(
            IN_FOLDERS.is_accident(*counts, len(self._removed_ms[is_editor]))
            for is_editor, counts in ((False, others), (True, (settings, all_settings)))
        )
