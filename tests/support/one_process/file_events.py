"""`watchfiles.watch` in simulated time, on the real inotify.

The kernel queues an event before the write returns, so the events replay exactly.
"""

import ctypes
import os
import struct
from contextlib import suppress

from watchfiles import Change

from tests.support.one_process.scheduler import scheduler

_MODIFIED, _ADDED, _DELETED = 0x2, 0x80 | 0x100, 0x40 | 0x200 | 0x400 | 0x800
"""Masks of inotify(7). Without IN_ATTRIB, which `files.stat` would cause."""
_KINDS = {_MODIFIED: Change.modified, _ADDED: Change.added, _DELETED: Change.deleted}
_EVENT = struct.Struct("iIII")
_libc = ctypes.CDLL(None, use_errno=True)


class FileEvents:
    """One inotify instance for all watches."""

    def __init__(self):
        self._descriptor, self._watches = None, []

    def open(self):
        """Begin with a new instance, as a fork must."""
        self._descriptor = _checked(_libc.inotify_init1(os.O_NONBLOCK))
        for each in self._watches:
            each.folders = self._add(each.folders.values())

    def watch(self, *paths, debounce, step, stop_event, **_):
        self._read()
        watch, seen, since = _Watch(self._add(paths)), 0, scheduler.now
        self._watches.append(watch)
        try:
            while True:
                scheduler.block(step / 1000)
                if stop_event.is_set():
                    return
                self._read()
                since = since if seen else scheduler.now
                is_due = scheduler.now > since + debounce / 1000
                if watch.changes and (len(watch.changes) == seen or is_due):
                    changes, watch.changes = sorted(watch.changes), set()
                    yield changes
                seen = len(watch.changes)
        finally:
            self._watches.remove(watch)

    def _add(self, paths):
        add, mask = _libc.inotify_add_watch, sum(_KINDS)
        return {_checked(add(self._descriptor, os.fsencode(e), mask)): e for e in paths}

    def _read(self):
        with suppress(BlockingIOError):
            while events := os.read(self._descriptor, 4096):
                scheduler.active_at = scheduler.now
                while events:
                    number, mask, _, length = _EVENT.unpack_from(events)
                    end = _EVENT.size + length
                    name = os.fsdecode(events[_EVENT.size : end].rstrip(b"\0"))
                    for each in self._watches:
                        each.add(number, mask, name)
                    events = events[end:]


class _Watch:
    def __init__(self, folders):
        self.folders, self.changes = folders, set()

    def add(self, number, mask, name):
        if folder := self.folders.get(number):
            path = f"{folder}/{name}" if name else folder
            self.changes.update((_KINDS[each], path) for each in _KINDS if each & mask)


def _checked(result):
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result


file_events = FileEvents()
