"""Threads, locks and queues that block in the scheduler.

The standard library builds its events, futures and thread pools on these three.
"""

import queue
from collections import deque
from functools import partial
from types import GenericAlias

from tests.support.one_process.scheduler import WaitQueue, scheduler


class Thread:
    """In place of `threading.Thread`."""

    def __init__(self, target, args=(), name="", daemon=None):
        self.name, self._target = name, partial(target, *args)
        self._is_alive, self._joiners = False, WaitQueue()

    def start(self, process=None):
        self._is_alive = True
        scheduler.spawn(self._run, process or scheduler.process)

    def is_alive(self):
        return self._is_alive

    def join(self, timeout=None):
        self._joiners.wait_for(lambda: not self._is_alive, timeout)

    def _run(self):
        self._target()
        self._is_alive = False
        self._joiners.notify()


class Lock:
    """In place of `threading.Lock`. All processes share the locks of a module, so a
    kill releases those that its process holds.
    """

    def __init__(self):
        self._holder, self._waiters = None, WaitQueue()

    def locked(self):
        return self._holder is not None and not self._holder.is_dead

    def acquire(self, blocking=True, timeout=-1):
        if self._holder is not None:
            seconds = 0 if not blocking else None if timeout < 0 else timeout
            if not self._waiters.wait_for(lambda: not self.locked(), seconds):
                return False
        self._holder = scheduler.process
        return True

    def release(self, *_):
        self._holder = None
        self._waiters.notify()

    __enter__, __exit__, _at_fork_reinit = acquire, release, release


class SimpleQueue:
    """In place of `queue.SimpleQueue`."""

    __class_getitem__ = classmethod(GenericAlias)

    def __init__(self):
        self._items, self._readers = deque(), WaitQueue()

    def empty(self):
        return not self._items

    def put(self, item):
        self._items.append(item)
        self._readers.notify()

    def get(self, block=True, timeout=None):
        if not self._readers.wait_for(self._items.__len__, timeout if block else 0):
            raise queue.Empty
        return self._items.popleft()

    def get_nowait(self):
        return self.get(block=False)
