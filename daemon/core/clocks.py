"""The clocks and random sources of a device; tests replace them."""

from collections.abc import Callable

import msgspec


class Clocks(msgspec.Struct, frozen=True):
    """Clocks in milliseconds, and random sources."""

    wall_ms: Callable[[], int]
    """Time since 1970; it can jump."""
    steady_ms: Callable[[], int]
    """A monotonic clock that goes on while the machine sleeps."""
    awake_ms: Callable[[], int]
    """A monotonic clock that stops while the machine sleeps."""
    randomness: Callable[[int], bytes]
    """Returns this many random bytes, safe for keys."""
    dice: Callable[[], float]
    """Returns a number from 0 to 1, for random delays (jitter)."""
