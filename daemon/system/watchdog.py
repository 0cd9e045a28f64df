"""Ends this process if its event loop is blocked.

A blocked loop answers no request and not even SIGTERM. systemd has a watchdog of its
own, but a daemon that was started in a terminal has only this one. Acknowledged writes
are on the disk, so ending is safe; systemd then starts the daemon again.
"""

import asyncio
import logging
import os
import sys
import threading
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Final

logger = logging.getLogger(__name__)

STUCK: Final = 1
"""The exit status: for systemd it is a failure, so it starts the daemon again."""
_CHECK_SECONDS: Final = 5.0
_MISSED_CHECKS: Final = 4
"""Missed checks in a row that end the process. Unlike seconds, they exclude sleep."""


@contextmanager
def loop_watched(
    pause: Callable[[threading.Event], bool] = lambda is_over: is_over.wait(
        _CHECK_SECONDS
    ),
) -> Iterator[None]:
    """End the process if the running loop is blocked for four checks in a row.

    `pause` waits between checks, and returns True as soon as its event is set.
    """
    loop, thread = asyncio.get_running_loop(), threading.get_ident()
    has_turned, is_over = threading.Event(), threading.Event()

    def watch() -> None:
        missed = 0
        loop.call_soon_threadsafe(has_turned.set)
        while not pause(is_over):
            missed = 0 if has_turned.is_set() else missed + 1
            if missed == _MISSED_CHECKS:
                _end(thread)
            if not missed:
                has_turned.clear()
                loop.call_soon_threadsafe(has_turned.set)

    watcher = threading.Thread(target=watch, name="watchdog", daemon=True)
    watcher.start()
    try:
        yield
    finally:
        is_over.set()
        watcher.join()


def _end(thread: int) -> None:
    """Log where the loop's thread is blocked, then exit without waiting for it."""
    frame = sys._current_frames().get(thread)  # noqa: SLF001  # documented, CPython's own
    places = "".join(traceback.format_list(traceback.extract_stack(frame)))
    logger.critical(
        "The daemon is blocked and will exit. Acknowledged writes are safe; start it"
        " again. It was blocked here:\n%s",
        places,
    )
    os._exit(STUCK)
