"""Runs the cycle of a folder in a thread, and wakes it when something changes.

A folder can be on a network that hangs. So nobody waits for these threads, neither the
event loop nor the end of the daemon.
"""

import logging
import queue
import threading
import time
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from typing import Final

import msgspec

from crdt.errors import DiskFullError
from crdt.ids import NodeKey
from daemon.core.faults import logged
from daemon.formats.ignore_rules import IgnoreFileError
from daemon.notes.folders.cycle import FolderCycle
from daemon.notes.folders.note_paths import is_any_below
from daemon.sync.store_and_forward.disk import FolderFault, FolderFaultError

logger = logging.getLogger(__name__)

LOOK_SECONDS: Final = 600.0
"""The interval of full scans, which find changes that the watcher missed."""
_RETRY_SECONDS: Final = 3.0
_MANY_NODES: Final = 20
_GAP_SECONDS: Final = 0.25
_GATHER_SECONDS: Final = 3.0
"""The longest that a sync step waits for the end of a bulk change of nodes."""
_SAVE_SECONDS: Final = 2.0
"""The idle time after which unsaved baseline entries are stored."""


class Scan(msgspec.Struct, eq=False):
    """A requested full scan, including the reading of changed files."""

    waiting: set[str] | None = None
    """The changed files that the scan has yet to read. Later saves are not added."""
    unread: Collection[str] = ()
    """Files that could not be read."""
    has_failed: bool = False
    """Whether the sync step failed, or a mass deletion awaits confirmation."""
    is_over: bool = False


class CycleRunner:
    """Runs a folder's sync cycle in a thread, from `begin` until `end`."""

    def __init__(self, cycle: FolderCycle) -> None:
        self._cycle = cycle
        self._work: queue.SimpleQueue[Callable[[], None]] = queue.SimpleQueue()
        self._ended, self._stopped = threading.Event(), threading.Event()
        self._is_idle = False
        self._heard_nodes = 0
        self.fault: FolderFault | IgnoreFileError | None = None
        """Why the folder cannot be used now."""
        self.is_failing = False
        """Whether the last sync step or save failed for a reason other than `fault`,
        such as a store error.
        """
        self.is_store_full = False
        """Whether storing failed because the home's disk is full."""
        self._scans: list[Scan] = []
        self.gone = cycle.gone
        """The mass deletion that the person must confirm or reject, if any."""
        self.left_out: Mapping[str, str] = {}
        """Files that are not in step, with the reasons."""
        self.marked: Sequence[str] = ()
        """The subfolders that are skipped because they belong to shared spaces."""

    @property
    def is_idle(self) -> bool:
        """Whether all reported changes have been processed."""
        return self._work.empty() and self._is_idle

    def begin(self, wait: Callable[[], None]) -> None:
        """Start the thread, which begins to sync once `wait` returns."""
        threading.Thread(
            target=self._run, args=(wait,), name="notes", daemon=True
        ).start()

    def nodes_changed(self, keys: Collection[NodeKey]) -> None:
        """Queue nodes to be reloaded."""
        self._work.put(lambda: self._nodes_changed(keys))

    def files_changed(self, paths: Collection[str] | None) -> None:
        """Queue files to be checked; None requests a full scan."""
        if paths is None:
            self._work.put(self._cycle.look_again)
        else:
            self._work.put(lambda: self._files_changed(paths))

    def scan(self) -> Scan:
        """Start a full scan, which also finds changes that the watcher missed."""
        scan = Scan()

        def begin() -> None:
            self._cycle.hurry()
            self._scans.append(scan)

        self._work.put(begin)
        return scan

    def answer(self, *, are_deleted: bool) -> None:
        """Confirm the pending mass deletion, or restore its files."""
        self._work.put(lambda: self._cycle.answer(are_deleted=are_deleted))

    def answer_erased(self, *, are_deleted: bool) -> None:
        """Delete the files that may be old copies of erased ones, or sync them."""
        self._work.put(lambda: self._cycle.answer_erased(are_deleted=are_deleted))

    def stop_waiting(self) -> None:
        self._work.put(self._cycle.stop_waiting)

    def share_withheld(self) -> None:
        self._work.put(self._cycle.share_withheld)

    def forget_disk(self, mount: str, *, are_deleted: bool) -> None:
        """Give up on a missing disk: its files are deleted, or else written again."""
        self._work.put(lambda: self._cycle.forget_disk(mount, are_deleted=are_deleted))

    def end(self, seconds: float) -> None:
        """Stop, and wait at most `seconds` for writes in progress."""
        self._ended.set()
        self._work.put(lambda: None)
        self._stopped.wait(seconds)

    def _nodes_changed(self, keys: Collection[NodeKey]) -> None:
        self._cycle.nodes_changed(keys)
        self._heard_nodes += len(keys)

    def _files_changed(self, paths: Collection[str]) -> None:
        self._cycle.files_reported(paths)
        if is_any_below(self.left_out, {*paths}):
            self._cycle.look_again()  # a file may have made way for a folder

    def _run(self, wait: Callable[[], None]) -> None:
        wait()
        deadline = time.monotonic() + LOOK_SECONDS
        while not self._ended.is_set():
            if time.monotonic() >= deadline:
                self._cycle.look_again()
                deadline = time.monotonic() + LOOK_SECONDS
            self._gather()
            seconds = self._step()
            if seconds is not None:
                self._hear(seconds)
            elif not self._hear(_SAVE_SECONDS):
                is_saved = self._guarded(self._cycle.save)
                self._hear(deadline - time.monotonic() if is_saved else _RETRY_SECONDS)
        self._guarded(self._cycle.save)
        self._cycle.cancel_transfers()
        self._stopped.set()

    def _gather(self) -> None:
        """Wait for the rest of a bulk change, since each step has a fixed cost. A saved
        file does not wait.
        """
        deadline = time.monotonic() + _GATHER_SECONDS
        while self._heard_nodes >= _MANY_NODES and time.monotonic() < deadline:
            self._heard_nodes = 0
            if self._cycle.is_urgent() or self._ended.wait(_GAP_SECONDS):
                return
            self._hear(0)
        self._heard_nodes = 0

    def _hear(self, seconds: float) -> bool:
        """Wait at most `seconds` for notifications and process all; return whether
        there were any.
        """
        try:
            work = self._work.get(timeout=max(0, seconds))
        except queue.Empty:
            return False
        self._is_idle = False
        with suppress(queue.Empty):
            while True:
                work()
                work = self._work.get_nowait()
        return True

    def _step(self) -> float | None:
        """Run one sync step; return the seconds until the next is due."""
        next_ms: int | None = None

        def step() -> None:
            nonlocal next_ms
            next_ms = self._cycle.step(self._ended.is_set)
            if self._cycle.gone is None and not self._ended.is_set():
                self._follow_scans()

        is_done = self._guarded(step)
        self.gone, self.left_out = self._cycle.gone, dict(self._cycle.left_out)
        self.marked = self._cycle.marked
        self._is_idle = is_done and next_ms is None and self.gone is None
        has_failed = not is_done or self.gone is not None
        for scan in self._scans:
            scan.has_failed = has_failed
            scan.is_over = has_failed or scan.waiting == set()
        self._scans = [each for each in self._scans if not each.is_over]
        if has_failed:
            self._cycle.look_again()
        if not is_done:
            return _RETRY_SECONDS
        # An open question ends only by an answer or a change, which both wake us.
        return None if next_ms is None else next_ms / 1000

    def _follow_scans(self) -> None:
        waiting = self._cycle.waiting() if self._scans else None
        for scan in self._scans:
            if waiting is None:
                scan.waiting = None
                continue
            before = waiting if scan.waiting is None else scan.waiting
            scan.waiting = {path for path in before if path in waiting}
            if not scan.waiting:
                scan.unread = self._cycle.unread()

    def _guarded(self, job: Callable[[], None]) -> bool:
        """Run a job, recording the cause if it fails; return whether it succeeded."""
        try:
            job()
        except FolderFaultError as error:
            self.fault = error.fault
            return False
        except IgnoreFileError as error:
            self.fault = error
            return False
        except Exception as error:  # noqa: BLE001  # it is tried again
            if not self.is_failing and not self._ended.is_set():
                what = logged(error)
                logger.warning("could not sync a notes folder: %s", what)
            self.is_store_full = isinstance(error, DiskFullError)
            self.is_failing = True
            return False
        self.fault, self.is_failing, self.is_store_full = None, False, False
        return True
