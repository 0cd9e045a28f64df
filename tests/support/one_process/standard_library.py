"""Puts simulated clocks, threads, sockets and randomness into the standard library.

This cannot be undone, so it needs a process of its own, with a fixed PYTHONHASHSEED.
"""

import asyncio
import concurrent.futures.thread  # noqa: F401  # its locks for forking stay real
import gc
import os
import queue
import random
import selectors
import signal
import socket
import threading
import time

import watchfiles

from tests.support.one_process import files, sockets, threads
from tests.support.one_process.file_events import file_events
from tests.support.one_process.scheduler import scheduler

_entropy = random.Random(0)
_hashes = {}


def install():
    """Call this before the product is imported, which keeps some of these names."""
    time.monotonic = time.perf_counter = threading._time = lambda: scheduler.now
    time.monotonic_ns = time.clock_gettime_ns = lambda *_: int(scheduler.now * 1e9)
    time.time, time.time_ns = lambda: scheduler.wall_ns() / 1e9, scheduler.wall_ns
    time.sleep = scheduler.block
    threading.Lock = threading._allocate_lock = threads.Lock
    threading.Thread, queue.SimpleQueue = threads.Thread, threads.SimpleQueue
    os.cpu_count = os.process_cpu_count = lambda: 2  # the size of thread pools
    os.urandom = random._urandom = _entropy.randbytes
    socket.socket, socket.getaddrinfo = sockets.Socket, sockets.getaddrinfo
    socket.gethostname = lambda: scheduler.process.name
    selectors.DefaultSelector, watchfiles.watch = sockets.Selector, file_events.watch
    _install_asyncio()
    hash_by_first_use(threads.Thread)
    # A collection would run finalizers at moments that depend on earlier stories.
    gc.disable()
    gc.enable = lambda: None


def install_files():
    """Call this after the imports, so that their files play no part."""
    os.stat, os.fstat, os.lstat = files.stat, files.stat, files.lstat
    os.scandir, os.listdir = files.Listing, files.listdir
    for name in ("chmod", "link", "rename", "replace", "utime"):
        setattr(os, name, files.changing_status(getattr(os, name)))
    os.fsync = lambda _: scheduler.preempt()  # so a kill can come at each flush


def begin(seed):
    """Seed the schedule and all randomness, and start to watch files."""
    scheduler.seed(seed)
    _entropy.seed(f"entropy {seed}")
    random.seed(seed)
    file_events.open()


def hash_by_first_use(kind):
    """Make the order of a class's objects in sets independent of their addresses."""
    # The object is kept, so that its id is not used again.
    kind.__hash__ = lambda self: _hashes.setdefault(id(self), (len(_hashes), self))[0]


def _install_asyncio():
    loop = asyncio.selector_events.BaseSelectorEventLoop
    loop._make_self_pipe = loop._close_self_pipe = lambda _: None
    loop._write_to_self = lambda self: self._selector and self._selector.interrupt()
    asyncio.tasks.Task = type("Task", (asyncio.Task,), {})
    for each in (asyncio.tasks.Task, asyncio.Event, asyncio.Queue):
        hash_by_first_use(each)
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # else each loop would handle it
