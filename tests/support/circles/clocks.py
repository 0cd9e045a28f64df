"""Clocks that a test moves."""

import random
import secrets
from collections.abc import Callable

from daemon.core.clocks import Clocks


def clocks_of(
    wall_ms: Callable[[], int], passed_ms: Callable[[], int] | None = None
) -> Clocks:
    """Return clocks that show what a test says, and real randomness.

    Without `passed_ms`, as much time passes as the wall clock shows.
    """
    passed_ms = passed_ms or wall_ms
    return Clocks(wall_ms, passed_ms, passed_ms, secrets.token_bytes, random.random)
