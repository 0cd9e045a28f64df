"""Runs the threads of several simulated processes as greenlets, in simulated time.

A thread runs until it blocks. Each wake-up is delayed by a seeded amount, so the seed
decides which thread runs next. Computing takes no time.
"""

import asyncio
import heapq
import random
import resource
import sys
import zlib
from itertools import count

from greenlet import getcurrent, greenlet

_EPOCH_NS = 1_750_000_000 * 10**9
"""In the past, so that `files` can tell simulated times from real ones."""
_FIRST_PID = 10**8
"""Above all real process ids."""
_LATENCIES = (0.001, 0.004, 0.016)


class Process:
    """Owns threads, and the resources that the system frees when it ends."""

    def __init__(self, name, pid):
        self.name, self.pid = name, pid
        self.is_dead = self.is_disk_full = False
        self.closers = {}
        """The function that closes each open resource."""
        self.threads = []
        """Kept after a kill: freeing a greenlet would run its `finally` blocks."""

    def kill(self):
        self.is_dead = True
        for close in reversed([*self.closers.values()]):
            close()


class _Thread(greenlet):
    """`turn` counts its runs, which invalidates the wake-ups of an earlier wait."""

    def __init__(self, function, process, parent):
        super().__init__(function, parent)
        self.process, self.turn = process, 0


class Scheduler:
    """The clock, the processes, and the queue of wake-ups."""

    def __init__(self):
        self.now = 1000.0
        self.skipped_seconds = 0
        """How far the wall clock was set forward."""
        self.active_at = self.now
        """When a link last carried data, or a watched file changed."""
        self.trace = 0
        """A hash of the schedule so far, and of all that was recorded."""
        self.dice, self._latency = random.Random(0), _LATENCIES[0]
        self.processes = {}
        self.process = self._driver = self.new_process("driver")
        """The process whose thread is running."""
        self._hub, self._queue, self._order = getcurrent(), [], count()

    def seed(self, seed):
        self.dice.seed(f"schedule {seed}")
        self._latency = self.dice.choice(_LATENCIES)

    def wall_ns(self):
        return _EPOCH_NS + int((self.now + self.skipped_seconds) * 1e9)

    def record(self, data):
        """Add bytes to the trace."""
        self.trace = hash((self.trace, zlib.crc32(data)))

    def new_process(self, name):
        pid = _FIRST_PID + len(self.processes)
        return self.processes.setdefault(pid, Process(name, pid))

    def spawn(self, function, process):
        thread = _Thread(function, process, self._hub)
        process.threads.append(thread)
        self.wake(thread)
        return thread

    def run(self, function):
        """Run all threads until a function returns. Any thread's error is raised."""
        main, result = self.spawn(function, self._driver), None
        try:
            while not main.dead:
                at, number, thread, turn = heapq.heappop(self._queue)
                if turn == thread.turn and not thread.process.is_dead:
                    self.now, self.trace = at, hash((self.trace, at, number))
                    thread.turn += 1
                    self._enter(thread.process)
                    result = thread.switch()
        finally:
            self._enter(self._driver)
        return result

    def wake(self, thread):
        self._wake_after(self._latency * self.dice.random() ** 3, thread)

    def block(self, seconds=None):
        """Suspend the running thread until it is woken, or the time is over."""
        if seconds is not None:
            self._wake_after(max(seconds, 0) + 1e-6, getcurrent())
        # Python keeps these three for each real thread.
        loop, hooks = asyncio._get_running_loop(), sys.get_asyncgen_hooks()
        task = loop and asyncio.tasks._swap_current_task(loop, None)
        asyncio._set_running_loop(None)
        self._hub.switch()
        if loop is not None:
            asyncio._set_running_loop(loop)
            asyncio.tasks._swap_current_task(loop, task)
            sys.set_asyncgen_hooks(*hooks)

    def preempt(self):
        """Let other threads run for a moment."""
        self.block(self._latency * self.dice.random())

    def _wake_after(self, seconds, thread):
        entry = self.now + seconds, next(self._order), thread, thread.turn
        heapq.heappush(self._queue, entry)

    def _enter(self, process):
        if process.is_disk_full != self.process.is_disk_full:
            most = 0 if process.is_disk_full else resource.RLIM_INFINITY
            resource.setrlimit(resource.RLIMIT_FSIZE, (most, resource.RLIM_INFINITY))
        self.process = process


scheduler = Scheduler()


class WaitQueue:
    """The threads that wait for a condition."""

    def __init__(self):
        self._threads = []

    def wait_for(self, condition, seconds=None):
        """Block until a condition holds; return False if the time is over first."""
        deadline = None if seconds is None else scheduler.now + seconds
        while not condition():
            if deadline is not None and scheduler.now >= deadline:
                return False
            self._threads.append(getcurrent())
            scheduler.block(deadline and deadline - scheduler.now)
            self._threads.remove(getcurrent())
        return True

    def notify(self):
        for each in self._threads:
            scheduler.wake(each)
