"""Reads lines from the daemon's terminal without blocking."""

import sys
from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext

from fractality_client import platform


def lines_heard(typed: Callable[[bytes], None]) -> AbstractContextManager[None]:
    """Call `typed` with each line that a person types, if there is a terminal."""
    return platform.typed_lines(typed) if sys.stdin.isatty() else nullcontext()
