"""The polling loop for relays and transfer folders, with retries and backoff."""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from typing import Final

from crdt.errors import FractalityError
from transport.containment import report_fault
from transport.waiting import wait_at_most

logger = logging.getLogger(__name__)


FIRST_PAUSE_SECONDS: Final = 2.0
MAX_PAUSE_SECONDS: Final = 600.0


class Visits:
    """Schedules the exchanges ("visits") with one relay or folder, driven by events.

    A visit that fails is retried with exponential backoff.
    """

    def __init__(
        self,
        what: str,
        *,
        gather_seconds: float = 0,
        pauses: tuple[float, float] | None = None,
    ) -> None:
        """`what` names the visits in the log.

        Each visit waits `gather_seconds` to batch further events. `pauses` are the
        first and the longest backoff, in seconds.
        """
        self._what = what
        self._gather_seconds = gather_seconds
        self._pauses = pauses or (FIRST_PAUSE_SECONDS, MAX_PAUSE_SECONDS)
        self._is_hurried = asyncio.Event()
        self.is_due: Final = asyncio.Event()
        """Set whenever a visit is requested. A long visit may await and clear it."""
        self.fault: FractalityError | None = None
        """Why the last visit failed, if it did."""

    def wake(self) -> None:
        """Request a visit, without ending the backoff after a failure."""
        self.is_due.set()

    def hurry(self) -> None:
        """Request a visit at once, ending any backoff: the cause may be gone."""
        self.is_due.set()
        self._is_hurried.set()

    async def keep(
        self,
        visit: Callable[[], Awaitable[float | None]],
        is_wanted: Callable[[], bool] = lambda: True,
    ) -> None:
        """Run `visit` now and on each request, until `is_wanted` is False after a run.

        `visit` returns the seconds until it should run unrequested, or None for never.
        """
        while True:
            rest = await self.succeed(visit)
            if not is_wanted():
                return
            await wait_at_most(self.is_due, rest)

    async def succeed[Result](self, visit: Callable[[], Awaitable[Result]]) -> Result:
        """Retry `visit` with backoff until it succeeds, and return its result."""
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
            except Exception as error:  # noqa: BLE001  # it ends only this visit
                report_fault(self._what, error)
            else:
                self.fault = None
                return result
            await wait_at_most(self._is_hurried, pause)
            pause = min(2 * pause, longest)
