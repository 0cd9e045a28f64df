"""Serves queries that tolerate lag from a standby, a replica of the database.

A standby cannot report its own lag: when cut off, it appears up to date. So the relay
samples the primary's WAL position. Once the standby has replayed that far, it has all
data from the time of the sample. No other machine's clock is used.
"""

import asyncio
import logging
import time
from collections import deque
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack, suppress
from typing import Any, Final

import msgspec

from crdt.confidential import Confidential
from crdt.errors import StoreError
from relay.database.connecting import PostgresConnection
from relay.database.reader import DatabaseReader
from transport.lifetime import RunningPart, run_with

_log: Final = logging.getLogger(__name__)

COMPARE_SECONDS: Final = 0.5
"""The interval between checks of the standby's lag."""
ANSWER_SECONDS: Final = 10.0
"""After this time the primary is asked instead."""
MAX_NOTES: Final = 256


class StandbyOptions(Confidential, frozen=True):
    """A standby's address and maximum lag."""

    dsn: str
    max_lag_seconds: float


class LogPosition(msgspec.Struct, frozen=True):
    """A position in PostgreSQL's write-ahead log."""

    log: str
    """The log's id: a standby has its primary's, unless either was rolled back."""
    offset: int


class CopyAge:
    """Measures a standby's lag. All times are seconds of one clock."""

    def __init__(self) -> None:
        """Until it is measured, the copy counts as infinitely old."""
        self._notes: deque[tuple[float, LogPosition]] = deque()
        self._had_all_at = -float("inf")

    def note(self, now: float, written: LogPosition) -> None:
        """Record the primary's log position as sampled at `now`."""
        if self._notes and self._notes[0][1].log != written.log:
            self._notes.clear()  # no copy will reach them
        if len(self._notes) < MAX_NOTES:  # the oldest notes are reached first
            self._notes.append((now, written))

    def replayed(self, copy: LogPosition) -> None:
        """Update the lag from the log position that the standby has replayed."""
        while self._notes and _has(copy, self._notes[0][1]):
            self._had_all_at, _ = self._notes.popleft()

    def distrust(self) -> None:
        """Treat the lag as infinite until the standby reaches another sample."""
        self._had_all_at = -float("inf")

    def seconds(self, now: float) -> float:
        """Return an upper bound of the standby's lag."""
        return now - self._had_all_at


class StandbyReader(RunningPart):
    """Reads from a standby while its lag is acceptable, otherwise from the primary."""

    def __init__(
        self,
        options: StandbyOptions,
        primary: DatabaseReader,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        """The new reader enters and closes `primary`."""
        self._primary = primary
        self._standby = DatabaseReader(options.dsn, _give_up)
        self._max_lag_seconds = options.max_lag_seconds
        self._clock = clock
        self._age = CopyAge()
        self.answers = 0
        """Queries that the standby answered."""
        self.fallbacks = 0
        """Queries that the primary had to answer."""

    async def _start(self, parts: AsyncExitStack) -> None:
        """Start monitoring the standby's lag; it need not be reachable yet."""
        await parts.enter_async_context(self._primary)
        await parts.enter_async_context(self._standby)
        await run_with(parts, self._keep_comparing())

    @property
    def lag_seconds(self) -> float:
        """How old answers of the standby are at most; infinite if that is unknown."""
        return self._age.seconds(self._clock())

    @property
    def is_in_step(self) -> bool:
        """Whether the standby is current enough to be queried."""
        return self.lag_seconds <= self._max_lag_seconds

    async def read[Result](
        self, read: Callable[..., Awaitable[Result]], *arguments: Any
    ) -> Result:
        """Return `read(connection, *arguments)`, which may be slightly stale.

        An empty result is retried on the primary, since the data may be new. Raises a
        `StoreError` if neither server answers.
        """
        if self.is_in_step:
            try:
                async with asyncio.timeout(ANSWER_SECONDS):
                    found = await self._standby.read(read, *arguments)
            except StoreError, TimeoutError:
                self._age.distrust()
            else:
                if found:
                    self.answers += 1
                    return found
        self.fallbacks += 1
        return await self._primary.read(read, *arguments)

    async def compare(self) -> None:
        """Sample both servers' log positions; `StoreError` if either is down."""
        now, written = await self._primary.read(_written, self._clock)
        self._age.note(now, written)
        replayed = await self._standby.read(_replayed)
        if replayed is not None:
            self._age.replayed(replayed)

    async def _keep_comparing(self) -> None:
        was_in_step = True
        await self._try_comparing()  # the standby reaches this sample a moment later
        while True:
            await asyncio.sleep(COMPARE_SECONDS)
            await self._try_comparing()
            if self.is_in_step != was_in_step:
                was_in_step = self.is_in_step
                _log.warning(_IN_STEP if was_in_step else _BEHIND)

    async def _try_comparing(self) -> None:
        """Compare log positions, ignoring a server that is down: the lag then grows."""
        with suppress(StoreError, TimeoutError):
            async with asyncio.timeout(ANSWER_SECONDS):
                await self.compare()


_LOG: Final = "system_identifier || '/' || timeline_id"
_CONTROL: Final = "FROM pg_control_system(), pg_control_checkpoint()"
_IN_STEP: Final = "The standby has caught up and is in use again."
_BEHIND: Final = (
    "The standby is not responding or lags too far behind: using the primary instead."
)


def _has(copy: LogPosition, written: LogPosition) -> bool:
    return copy.log == written.log and copy.offset >= written.offset


async def _written(
    connection: PostgresConnection, clock: Callable[[], float]
) -> tuple[float, LogPosition]:
    """Return the time, and the primary's log position at or just after that time."""
    now = clock()
    ((log, offset),) = await connection.fetch(
        f"SELECT {_LOG}, pg_current_wal_lsn() - '0/0'::pg_lsn {_CONTROL}"
    )
    return now, LogPosition(log, int(offset))


async def _replayed(connection: PostgresConnection) -> LogPosition | None:
    """Return a standby's replay position; None if the server is not a standby."""
    for log, offset in await connection.fetch(
        f"SELECT {_LOG}, pg_last_wal_replay_lsn() - '0/0'::pg_lsn {_CONTROL}"
        " WHERE pg_is_in_recovery()"
    ):
        return LogPosition(log, int(offset))
    return None


async def _give_up() -> None:
    """Raise `StoreError` instead of waiting for a standby: the primary can answer."""
    raise StoreError("The standby does not answer.")
