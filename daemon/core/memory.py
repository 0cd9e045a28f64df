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
"""Memory is released once the process has grown this much since the last release."""
_EXAMINE_SECONDS: Final = 3600.0
"""Maximum time between two full garbage collections."""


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
    """Releases memory, which pauses all threads, only after the process has grown."""

    def __init__(self) -> None:
        self._least_bytes = platform.resident_bytes()
        self._examined = gc.get_freeze_count()
        """The number of objects that survived the last full collection."""
        self._due = time.monotonic() + _EXAMINE_SECONDS
        """The deadline of the next full collection, on the monotonic clock."""

    def release(
        self, drop: Callable[[], None] = lambda: None, *, is_due: bool = False
    ) -> None:
        """Collect garbage and return free memory, if that `is_due` or the process has
        grown enough.

        `drop` is called first, to clear caches.
        """
        now = platform.resident_bytes()
        self._least_bytes = min(self._least_bytes, now)
        # Both are 0 if the system does not report resident memory.
        if not is_due and now and now < self._least_bytes + GROWN_BYTES:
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
