"""The one loop that visits a relay or a folder, and comes again after a failure."""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from typing import Final, TypeVar

from crdt.errors import FractalityError
from transport.waiting import wait_at_most

logger = logging.getLogger(__name__)

Result = TypeVar("Result")

FIRST_PAUSE_SECONDS: Final = 2.0
MAX_PAUSE_SECONDS: Final = 600.0


class Visits:
    """Decides when one place is visited. Events wake it; it does not look by itself.

    A visit fails by raising a `FractalityError`. Then it is tried again after a pause,
    which doubles each time.
    """

    def __init__(
        self,
        what: str,
        *,
        gather_seconds: float = 0,
        pauses: tuple[float, float] | None = None,
    ) -> None:
        """`what` names the visits in the log.

        Each visit waits `gather_seconds` for further reasons. `pauses` are the first
        and the longest pause, in seconds.
        """
        self._what = what
        self._gather_seconds = gather_seconds
        self._pauses = pauses or (FIRST_PAUSE_SECONDS, MAX_PAUSE_SECONDS)
        self._is_hurried = asyncio.Event()
        self.is_due: Final = asyncio.Event()
        """Set by each reason to come. A long visit may wait for it, and clear it."""
        self.fault: FractalityError | None = None
        """Why the last visit failed, if it did."""

    def wake(self) -> None:
        """Note a reason to come. A pause after a failure goes on."""
        self.is_due.set()

    def hurry(self) -> None:
        """Come at once, also after a failure: its cause may be gone."""
        self.is_due.set()
        self._is_hurried.set()

    async def keep(
        self,
        visit: Callable[[], Awaitable[float | None]],
        is_wanted: Callable[[], bool] = lambda: True,
    ) -> None:
        """Visit now and whenever it is due, until a visit ends that is not wanted.

        `visit` returns after how many seconds to come again without a reason, if ever.
        """
        while True:
            rest = await self.succeed(visit)
            if not is_wanted():
                return
            await wait_at_most(self.is_due, rest)

    async def succeed(self, visit: Callable[[], Awaitable[Result]]) -> Result:
        """Return the result of the first visit that does not fail."""
        pause, longest = self._pauses
        while True:
            await asyncio.sleep(self._gather_seconds)
            self.is_due.clear()
            self._is_hurried.clear()
            try:
                result = await visit()
            except FractalityError as error:
                if self.fault is None:
                    logger.info("%s failed: %s", self._what, type(error).__name__)
                self.fault = error
            else:
                self.fault = None
                return result
            await wait_at_most(self._is_hurried, pause)
            pause = min(2 * pause, longest)
