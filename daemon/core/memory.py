"""Returns memory to the system.

The C library keeps freed memory for later use. Without this, a daemon that is idle
after an import would hold hundreds of megabytes more.
"""

import gc
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Final

from fractality_client import platform

GROWN_BYTES: Final = 8 * 1024 * 1024
"""Memory is released when a process takes so much more than after the last time."""
_EXAMINE_SECONDS: Final = 3600.0
"""After this time all objects are examined, however few there are."""


@contextmanager
def uncollected() -> Iterator[None]:
    """Turn the garbage collector off while many objects are made that mostly stay.

    Each collection would stop the other threads. The objects that remain are not
    examined until `MemoryWatch.release` examines all.
    """
    gc.disable()
    try:
        yield
    finally:
        gc.freeze()
        gc.enable()


class MemoryWatch:
    """Releases memory after work that took much: it stops all threads for a while."""

    def __init__(self) -> None:
        self._least_bytes = platform.resident_bytes()
        self._examined = gc.get_freeze_count()
        """How many objects remained when all of them were last examined."""
        self._due = time.monotonic() + _EXAMINE_SECONDS
        """When all of them are examined at the latest, on the monotonic clock."""

    def release(self, drop: Callable[[], None] = lambda: None) -> None:
        """Collect garbage and return free memory, if the process has grown since.

        `drop` frees what can be had again.
        """
        now = platform.resident_bytes()
        self._least_bytes = min(self._least_bytes, now)
        # If the system does not tell, both are 0.
        if now and now < self._least_bytes + GROWN_BYTES:
            return
        drop()
        self._collect()
        platform.return_free_memory()
        self._least_bytes = platform.resident_bytes()

    def _collect(self) -> None:
        """Collect garbage among new objects; among all if they have doubled, or hourly.

        To examine all takes 0.1 to 0.2 s with 100,000 nodes, and stops every thread.
        """
        has_doubled = gc.get_freeze_count() >= 2 * self._examined
        examines_all = has_doubled or time.monotonic() >= self._due
        if examines_all:
            gc.unfreeze()
        gc.collect()
        gc.freeze()
        if examines_all:
            self._examined = gc.get_freeze_count()
            self._due = time.monotonic() + _EXAMINE_SECONDS
