"""Describes a step of the sweep, and measures its wait and its CPU time."""

import os
import resource
import time
from collections.abc import Callable
from contextlib import suppress
from statistics import median
from typing import Final

import msgspec

from bench.folder_sync.usage import family
from bench.sweep.device import PATIENCE_SECONDS
from tests.support.daemons.daemons import wait_until

type Action = Callable[[], object]

_LONG_MS: Final = 1500
"""A step that waits longer is not repeated."""
_IDLE_SHARE: Final = 0.1
"""Processes that use less than this share of a core are idle."""
_PAUSE_SECONDS: Final = 0.06
WRITE_SECONDS: Final = 0.3
"""The idle time after which the work that follows a write is done."""


class SweepStep(msgspec.Struct, frozen=True):
    """Something that a user does."""

    name: str
    act: Action
    """If it returns a `BrowserWait`, that is its wait."""
    before: Action | None = None
    """Prepares each call, and is not timed."""
    job: int = 1
    """How many times larger the job is on the whole vault: 1 or 10."""
    times: int = 3
    is_bulk: bool = False
    """Whether a user expects to wait for it. It then runs once."""
    is_needed: bool = False
    """Whether it runs if any step of its part does."""
    idle_seconds: float = 0
    """Its CPU time runs until all processes have been idle for so long."""


class BrowserWait(float):
    """Milliseconds from an input until its result is drawn, by the browser's clock."""

    __slots__ = ()


class StepTiming(msgspec.Struct, frozen=True):
    """What a step took, in milliseconds."""

    step: SweepStep
    wait: float
    first_wait: float
    cpu: float


type Timings = dict[str, StepTiming | str]
"""By the name of each step that was run, its timing or its error."""


def bulk_step(
    name: str,
    act: Action,
    *,
    before: Action | None = None,
    job: int = 10,
    is_needed: bool = False,
    idle_seconds: float = WRITE_SECONDS,
) -> SweepStep:
    """Return a step that a user expects to wait for."""
    return SweepStep(
        name,
        act,
        before,
        job,
        times=1,
        is_bulk=True,
        is_needed=is_needed,
        idle_seconds=idle_seconds,
    )


def write_step(
    name: str, act: Action, before: Action | None = None, times: int = 3
) -> SweepStep:
    """Return an interactive step whose CPU time includes the work that follows."""
    return SweepStep(name, act, before, times=times, idle_seconds=WRITE_SECONDS)


def measure(step: SweepStep) -> StepTiming:
    """Run a step, and return the medians of its calls."""
    waits, used = list[float](), list[float]()
    while len(waits) < step.times and max(waits, default=0) < _LONG_MS:
        if step.before is not None:
            step.before()
        settle(_PAUSE_SECONDS if step.before is None else WRITE_SECONDS)
        cpu_before, begun = _cpu_seconds(), time.perf_counter()
        result = step.act()
        passed = 1000 * (time.perf_counter() - begun)
        waits.append(result if isinstance(result, BrowserWait) else passed)
        if step.idle_seconds:
            settle(step.idle_seconds)
        used.append(1000 * (_cpu_seconds() - cpu_before))
    return StepTiming(step, median(waits), waits[0], median(used))


def settle(seconds: float) -> None:
    """Wait until all child processes have been idle for so long."""

    def is_idle() -> bool:
        before = _cpu_seconds()
        time.sleep(seconds)
        return _cpu_seconds() - before < seconds * _IDLE_SHARE

    wait_until(is_idle, PATIENCE_SECONDS)


def _cpu_seconds() -> float:
    """Return the CPU time of all running descendants, and of children that have ended.

    It reads their clocks: /proc counts in steps of 10 ms, and many steps take less.
    """
    ended = resource.getrusage(resource.RUSAGE_CHILDREN)
    seconds = ended.ru_utime + ended.ru_stime
    for process in family(os.getpid())[1:]:
        with suppress(OSError):  # it has ended meanwhile
            seconds += time.clock_gettime(~process << 3 | 2)  # clock_getcpuclockid(3)
    return seconds
