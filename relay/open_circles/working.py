"""A worker: takes jobs from the queue, one slice at a time.

Rules of this file:

1. Circles come before cells, but do not starve them.
2. A machine that refuses connections stops only the jobs in its slices.
"""

import asyncio
import logging
import random
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Final

from relay.database.connecting import (
    PostgresConnection,
    connect,
    end_when_silent,
    is_of_other_machine,
    share,
)
from relay.open_circles.slices import all_slices
from relay.open_circles.work import CHANNEL, QueuedJob, WorkKind, try_job

logger = logging.getLogger(__name__)

_SURVEYED: Final = 256
_CANDIDATES: Final = 16
_IDLE_SECONDS: Final = 1.0
"""The poll interval: dead workers and jobs that become due send no notification."""
_SILENT_SECONDS: Final = 600
"""A worker that is silent this long is hung, and another one gets its job."""
TURN_SECONDS: Final = 5.0
"""At least this often, a job of the collective map runs even if circles wait."""
_OF_THE_MAP: Final = (
    WorkKind.VOICES,
    WorkKind.SPLIT,
    WorkKind.BRANCH,
    WorkKind.CELL,
    WorkKind.VOTES,
)
_DUE: Final = "kind = ANY($1::smallint[]) AND due_at <= now()"


class QueueCursor:
    """One worker's view of which queue slices may have jobs."""

    def __init__(
        self, connection: PostgresConnection, jobs: Mapping[WorkKind, QueuedJob]
    ) -> None:
        self._connection = connection
        self._jobs = jobs
        self._waiting: dict[bytes, int] = {}
        """By slice, the most urgent kind of work that it is thought to have."""
        self._surveyed_at = -_IDLE_SECONDS

    def hear(self, notice: str) -> None:
        """Mark the slices in a NOTIFY payload as having jobs."""
        kind, *slices = notice.split()
        for name in slices:
            self._note(bytes.fromhex(name), int(kind))

    async def work_once(self) -> bool:
        """Run the most urgent unclaimed job; return whether there was one."""
        is_recent = time.monotonic() - self._surveyed_at < _IDLE_SECONDS
        if is_recent and await self._work_in_slices():
            return True
        await self._survey()
        return await self._work_in_slices()

    def _note(self, name: bytes, kind: int) -> None:
        self._waiting[name] = min(kind, self._waiting.get(name, kind))

    async def _survey(self) -> None:
        self._surveyed_at = time.monotonic()
        try:
            found = await self._connection.fetch(
                f"SELECT slice, kind FROM job WHERE {_DUE}"
                " ORDER BY kind, due_at LIMIT $2",
                [*self._jobs],
                _SURVEYED,
            )
            rows = [(name, kind) for name, kind in found]
        except Exception as error:
            if not await is_of_other_machine(self._connection, error):
                raise
            rows = [(name, WorkKind.UPGRADE) for name in all_slices()]
        # So that workers do not all begin with the same slice.
        for name, kind in random.sample(rows, len(rows)):
            self._note(name, kind)

    async def _work_in_slices(self) -> bool:
        waiting = self._waiting
        while waiting:
            name = min(waiting, key=waiting.__getitem__)
            del waiting[name]
            for kind, key, waited in await self._candidates(name):
                if any(other < kind for other in waiting.values()):
                    self._note(name, kind)
                    break
                job = self._jobs[kind]
                if await try_job(self._connection, job, kind, key, waited):
                    self._note(name, kind)  # at the end: slices take turns
                    return True
        return False

    async def _candidates(self, name: bytes) -> list[tuple[WorkKind, bytes, float]]:
        """Return the first jobs of a slice, and how many seconds each has waited."""
        try:
            rows = await self._connection.fetch(
                f"SELECT kind, key, now() - asked_at FROM job WHERE {_DUE}"
                " AND slice = $2 ORDER BY kind, due_at LIMIT $3",
                [*self._jobs],
                name,
                _CANDIDATES,
            )
        except Exception as error:
            if not await is_of_other_machine(self._connection, error):
                raise
            return []
        return [(WorkKind(k), key, waited.total_seconds()) for k, key, waited in rows]


async def work_once(
    connection: PostgresConnection, jobs: Mapping[WorkKind, QueuedJob]
) -> bool:
    """Run the most urgent unclaimed job; return whether there was one."""
    return await QueueCursor(connection, jobs).work_once()


async def keep_working(
    dsn: str,
    jobs: Mapping[WorkKind, QueuedJob],
    has_room: Callable[[], bool] = lambda: True,
) -> None:
    """Run queued jobs forever, despite errors, while the database's disk has space."""
    while True:
        has_begun = False
        try:
            connection = await connect(dsn)
            try:
                await share(connection)
                await end_when_silent(connection, _SILENT_SECONDS)
                # It fails if the tables are missing.
                await connection.execute("SELECT 'job'::regclass")
                has_begun = True
                await _work_by(connection, jobs, has_room)
            finally:
                connection.terminate()
        except Exception as error:  # noqa: BLE001  # one job must not end the worker
            logger.warning("job failed: %s", type(error).__name__)
            await asyncio.sleep(_IDLE_SECONDS / 100 if has_begun else _IDLE_SECONDS)


async def _work_by(
    connection: PostgresConnection,
    jobs: Mapping[WorkKind, QueuedJob],
    has_room: Callable[[], bool],
) -> None:
    cursor, is_asked = QueueCursor(connection, jobs), asyncio.Event()

    def hear(_connection: object, _process: int, _channel: str, notice: object) -> None:
        cursor.hear(str(notice))
        is_asked.set()

    await connection.add_listener(CHANNEL, hear)
    turn_at = time.monotonic() + TURN_SECONDS
    while True:
        is_asked.clear()
        if not has_room() or not await cursor.work_once():
            with suppress(TimeoutError):
                await asyncio.wait_for(is_asked.wait(), _IDLE_SECONDS)
            turn_at = time.monotonic() + TURN_SECONDS
        elif time.monotonic() >= turn_at:
            for kind in jobs.keys() & _OF_THE_MAP:
                await work_once(connection, {kind: jobs[kind]})
            turn_at = time.monotonic() + TURN_SECONDS
