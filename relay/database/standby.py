"""Reads what may be a little old from a standby: a copy of the database.

A standby cannot say how old it is: when it is cut off, it believes that it lacks
nothing. So the relay notes how far the log (WAL) of the first server, the primary, has
got. When the standby has replayed that much, it has all that was stored at the time of
the note. No clock of another machine counts.
"""

import asyncio
import logging
import time
from collections import deque
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack, suppress
from typing import Any, Final, TypeVar

import msgspec

from crdt.confidential import Confidential
from crdt.errors import StoreError
from relay.database.connecting import PostgresConnection
from relay.database.reader import DatabaseReader
from transport.lifetime import RunningPart, run_with

Result = TypeVar("Result")
_log: Final = logging.getLogger(__name__)

COMPARE_SECONDS: Final = 0.5
"""How often the relay looks how far the standby is."""
ANSWER_SECONDS: Final = 10.0
"""After this time the primary is asked instead."""
MAX_NOTES: Final = 256


class StandbyOptions(Confidential, frozen=True):
    """Where a standby is, and how old its answers may be."""

    dsn: str
    max_lag_seconds: float


class LogPosition(msgspec.Struct, frozen=True):
    """How far a server has written or replayed a log."""

    log: str
    """Names it: a copy has the log of its primary, unless one of them was set back."""
    offset: int


class CopyAge:
    """Tells how old a copy is. All times are seconds of one clock."""

    def __init__(self) -> None:
        """Until it is measured, the copy counts as infinitely old."""
        self._notes: deque[tuple[float, LogPosition]] = deque()
        self._had_all_at = -float("inf")

    def note(self, now: float, written: LogPosition) -> None:
        """Note how far the primary was, at a time that is over."""
        if self._notes and self._notes[0][1].log != written.log:
            self._notes.clear()  # no copy will reach them
        if len(self._notes) < MAX_NOTES:  # the oldest notes are reached first
            self._notes.append((now, written))

    def replayed(self, copy: LogPosition) -> None:
        """Take in how far the copy is."""
        while self._notes and _has(copy, self._notes[0][1]):
            self._had_all_at, _ = self._notes.popleft()

    def distrust(self) -> None:
        """Count the copy as infinitely old until it has reached another note."""
        self._had_all_at = -float("inf")

    def seconds(self, now: float) -> float:
        """Return how old the copy is at most."""
        return now - self._had_all_at


class StandbyReader(RunningPart):
    """Reads from a standby while it is young enough, otherwise from the primary."""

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
        """Of the standby."""
        self.fallbacks = 0
        """Questions that the primary had to answer."""

    async def _start(self, parts: AsyncExitStack) -> None:
        """Begin to look how old the standby is; it need not answer yet."""
        await parts.enter_async_context(self._primary)
        await parts.enter_async_context(self._standby)
        await run_with(parts, self._keep_comparing())

    @property
    def lag_seconds(self) -> float:
        """How old answers of the standby are at most; infinite if that is unknown."""
        return self._age.seconds(self._clock())

    @property
    def is_in_step(self) -> bool:
        """Whether the standby is asked."""
        return self.lag_seconds <= self._max_lag_seconds

    async def read(
        self, read: Callable[..., Awaitable[Result]], *arguments: Any
    ) -> Result:
        """Return `read(connection, *arguments)`, which may be a little old.

        If the standby finds nothing, the primary is asked: it may be new.
        Raises a `StoreError` if neither server answers.
        """
        if self.is_in_step:
            try:
                async with asyncio.timeout(ANSWER_SECONDS):
                    found = await self._standby.read(read, *arguments)
            except (StoreError, TimeoutError):
                self._age.distrust()
            else:
                if found:
                    self.answers += 1
                    return found
        self.fallbacks += 1
        return await self._primary.read(read, *arguments)

    async def compare(self) -> None:
        """Look how far both servers are. Raises a `StoreError` if one is gone."""
        now, written = await self._primary.read(_written, self._clock)
        self._age.note(now, written)
        replayed = await self._standby.read(_replayed)
        if replayed is not None:
            self._age.replayed(replayed)

    async def _keep_comparing(self) -> None:
        was_in_step = True
        await self._try_comparing()  # what it notes is reached a moment later
        while True:
            await asyncio.sleep(COMPARE_SECONDS)
            await self._try_comparing()
            if self.is_in_step != was_in_step:
                was_in_step = self.is_in_step
                _log.warning(_IN_STEP if was_in_step else _BEHIND)

    async def _try_comparing(self) -> None:
        """Do nothing if a server is gone: the standby grows older by itself."""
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
    """Return the time, and how far the log of a primary was then, or a bit farther."""
    now = clock()
    ((log, offset),) = await connection.fetch(
        f"SELECT {_LOG}, pg_current_wal_lsn() - '0/0'::pg_lsn {_CONTROL}"
    )
    return now, LogPosition(log, int(offset))


async def _replayed(connection: PostgresConnection) -> LogPosition | None:
    """Return how far a standby is, None if the server is none."""
    for log, offset in await connection.fetch(
        f"SELECT {_LOG}, pg_last_wal_replay_lsn() - '0/0'::pg_lsn {_CONTROL}"
        " WHERE pg_is_in_recovery()"
    ):
        return LogPosition(log, int(offset))
    return None


async def _give_up() -> None:
    """Let nobody wait for a standby: the primary answers, too."""
    raise StoreError("The standby does not answer.")
