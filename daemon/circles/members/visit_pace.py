"""Says when a device visits the relay of an open circle.

Specification: docs/protocol/open-circle.md. Rules of this file:

1. The number of visits that one change causes does not grow with the circle.
2. A restore loses the newest records. So who has just brought some comes again soon,
   and then less and less often.
"""

from collections.abc import Callable
from typing import Final

import msgspec

_SHARE_OF_QUIET: Final = 0.5
_JITTER: Final = 0.2


class VisitPace(msgspec.Struct, frozen=True):
    """Times in seconds. A `dice` returns a number from 0 to 1."""

    gather: float = 2.0
    """Changes within this time are brought together."""
    checkers: int = 8
    """About so many members check that the change of another one has arrived."""
    check_delays: tuple[float, float] = (5.0, 30.0)
    rests: tuple[float, float] = (15.0, 3600.0)
    """The shortest and the longest time between visits without a reason."""
    pauses: tuple[float, float] = (10.0, 1800.0)
    """The first and the longest time after a failure."""

    def check_delay(self, members: int, dice: Callable[[], float]) -> float | None:
        """Return when to visit for the change of another device; None: by the timer."""
        if dice() * members >= self.checkers:
            return None
        least, most = self.check_delays
        return least + dice() * (most - least)

    def rest(self, quiet: float, dice: Callable[[], float]) -> float:
        """Return when to come again, `quiet` seconds after bringing records."""
        least, most = self.rests
        rest = min(max(least, _SHARE_OF_QUIET * quiet), most)
        return rest * (1 - _JITTER * dice())
