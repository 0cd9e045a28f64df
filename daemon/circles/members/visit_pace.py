"""Schedules a device's syncs with the relay of an open circle.

Specification: docs/protocol/open-circle.md. Rules of this file:

1. The number of syncs that one change causes does not grow with the circle.
2. A restore loses the newest records. So a device that has just uploaded syncs again
   soon, and then less and less often.
"""

from collections.abc import Callable
from typing import Final

import msgspec

_SHARE_OF_QUIET: Final = 0.5
_JITTER: Final = 0.2


class VisitPace(msgspec.Struct, frozen=True):
    """The timing of syncs with a relay, in seconds. A `dice` returns a random number
    from 0 to 1.
    """

    gather: float = 2.0
    """Changes within this time are uploaded together."""
    checkers: int = 8
    """The expected number of members who check that another member's change reached the
    relay.
    """
    check_delays: tuple[float, float] = (5.0, 30.0)
    rests: tuple[float, float] = (15.0, 3600.0)
    """The minimum and maximum interval between periodic syncs."""
    pauses: tuple[float, float] = (10.0, 1800.0)
    """The initial and maximum backoff after a failure."""

    def check_delay(self, members: int, dice: Callable[[], float]) -> float | None:
        """Return the delay before checking that a remote change reached the relay; None
        to wait for the periodic sync.
        """
        if dice() * members >= self.checkers:
            return None
        least, most = self.check_delays
        return least + dice() * (most - least)

    def rest(self, quiet: float, dice: Callable[[], float]) -> float:
        """Return the jittered seconds until the next sync. They grow with `quiet`, the
        seconds since the last upload.
        """
        least, most = self.rests
        rest = min(max(least, _SHARE_OF_QUIET * quiet), most)
        return rest * (1 - _JITTER * dice())
