"""Hears what a person types into the terminal of the daemon, without waiting for it."""

import asyncio
import os
import signal
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Final

_LINE_BYTES: Final = 4096


@contextmanager
def lines_heard(typed: Callable[[bytes], None]) -> Iterator[None]:
    """Call `typed` with each line that a person types, if there is a terminal."""
    if not sys.stdin.isatty():
        yield
        return
    loop, terminal = asyncio.get_running_loop(), sys.stdin.fileno()

    def read() -> None:
        try:
            line = os.read(terminal, _LINE_BYTES)
        except OSError:
            line = b""  # This process is in the background.
        if line:
            typed(line)
        else:
            loop.remove_reader(terminal)

    # Otherwise the system stops a process in the background that reads.
    before = signal.signal(signal.SIGTTIN, signal.SIG_IGN)
    loop.add_reader(terminal, read)
    try:
        yield
    finally:
        loop.remove_reader(terminal)
        signal.signal(signal.SIGTTIN, before)
