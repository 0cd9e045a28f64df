"""A queue of work in a table, and a worker that takes from it.

Rules of this file:

1. Work is asked for in the transaction that makes it necessary. So none is forgotten.
2. A worker holds a lock of its connection on the work, and writes by that connection.
   If it dies, the lock is free, and what it had begun is rolled back.
3. A job brings something up to date. It may be done again at any time.
4. Work waits for a worker that prefers it, but not for long, and not for a dead one.
"""

import asyncio
import hashlib
import logging
from collections.abc import Awaitable, Callable, Iterable, Mapping
from contextlib import suppress
from enum import IntEnum
from typing import Final, TypeAlias

from relay.database.connecting import (
    PostgresConnection,
    connect,
    end_when_silent,
    share,
)

logger = logging.getLogger(__name__)

QueuedJob: TypeAlias = Callable[[PostgresConnection, bytes], Awaitable[None]]
"""Does the work for a key; it begins its transactions itself."""
PREFERENCE_SECONDS: Final = 15.0
"""How long work waits for a busy worker that prefers it."""
_CHANNEL: Final = "relay_work"
_CANDIDATES: Final = 64
_IDLE_SECONDS: Final = 1.0
"""No notice tells that a worker has died, or that work has become due."""
_RETRY_SECONDS: Final = 5.0
_SILENT_SECONDS: Final = 600
"""No job computes for so long: the worker hangs, and another one gets its work."""


class WorkKind(IntEnum):
    """What is brought up to date."""

    CIRCLE = 1
    """The consensus of a circle, by its id."""
    VOICES = 2
    """The voices of a circle in the cells of the collective map, by its id."""
    CELL = 3
    """The collective nodes of a cell, by its id in four bytes."""
    INDEX = 4
    """The approximate index of the contributions of a large circle, by its id."""


async def ask_for(
    connection: PostgresConnection, kind: WorkKind, keys: Iterable[bytes]
) -> None:
    """Ask for work, as the last step of a transaction: it locks rows that all need."""
    ordered = sorted(set(keys))  # so that two transactions cannot deadlock
    if ordered:
        await connection.execute(
            "INSERT INTO work (kind, key) SELECT $1, unnest($2::bytea[])"
            " ON CONFLICT (kind, key) DO UPDATE SET serial = work.serial + 1",
            kind,
            ordered,
        )
        await connection.execute(f"NOTIFY {_CHANNEL}")


async def measure_queue(connection: PostgresConnection) -> tuple[int, float]:
    """Return how much work is not done, and the seconds since the oldest was asked."""
    (row,) = await connection.fetch(
        "SELECT count(*), extract(epoch FROM clock_timestamp() - min(asked_at))"
        " FROM work AS waiting"
    )
    return row[0], float(row[1] or 0)


async def prefer(connection: PostgresConnection, kind: WorkKind, key: bytes) -> bool:
    """Let other workers leave a key to this one; return False if one was earlier."""
    taken = "SELECT pg_try_advisory_lock($1)"
    return bool(await connection.fetchval(taken, -_lock(kind, key)))


async def give_up(connection: PostgresConnection, kind: WorkKind, key: bytes) -> None:
    """End a preference."""
    await connection.execute("SELECT pg_advisory_unlock($1)", -_lock(kind, key))


def _lock(kind: int, key: bytes) -> int:
    """Return the number of the lock on some work; its negative is the preference."""
    return int.from_bytes(hashlib.sha256(bytes([kind]) + key).digest()[:7])


async def work_once(
    connection: PostgresConnection, jobs: Mapping[WorkKind, QueuedJob]
) -> bool:
    """Do the oldest work that nobody else does; return whether there was any."""
    rows = await connection.fetch(
        "SELECT kind, key, asked_at < clock_timestamp() - $3 * interval '1 s' FROM work"
        " WHERE kind = ANY($1::smallint[]) AND due_at <= statement_timestamp()"
        " ORDER BY due_at LIMIT $2",
        [*jobs],
        _CANDIDATES,
        PREFERENCE_SECONDS,
    )
    for kind, key, is_overdue in rows:
        lock = _lock(kind, key)
        if await connection.fetchval(
            "SELECT CASE WHEN $2 OR pg_try_advisory_xact_lock_shared(-$1::bigint)"
            " THEN pg_try_advisory_lock($1) END",
            lock,
            is_overdue,
        ):
            await _do(connection, jobs[kind], kind, key)
            await connection.execute("SELECT pg_advisory_unlock($1)", lock)
            return True
    return False


async def _do(
    connection: PostgresConnection, job: QueuedJob, kind: int, key: bytes
) -> None:
    this = "WHERE kind = $1 AND key = $2"
    serial = await connection.fetchval(
        f"UPDATE work SET due_at = clock_timestamp() + $3 * interval '1 s' {this}"
        " RETURNING serial",  # if it fails or kills its worker, others come first
        kind,
        key,
        _RETRY_SECONDS,
    )
    if serial is not None:
        await job(connection, key)
        await connection.execute(
            f"DELETE FROM work {this} AND serial = $3", kind, key, serial
        )
        await connection.execute(
            f"UPDATE work SET due_at = now(), asked_at = now() {this}", kind, key
        )


async def keep_working(
    dsn: str,
    jobs: Mapping[WorkKind, QueuedJob],
    has_room: Callable[[], bool] = lambda: True,
) -> None:
    """Do work as it comes, whatever fails, while the disk of the database has room."""
    while True:
        has_begun = False
        try:
            connection = await connect(dsn)
            try:
                await share(connection)
                await end_when_silent(connection, _SILENT_SECONDS)
                await measure_queue(connection)  # fails if the tables are missing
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
    is_asked = asyncio.Event()
    await connection.add_listener(_CHANNEL, lambda *_: is_asked.set())
    # Without the index a search is only slower, so that comes last.
    urgent = dict(jobs)
    urgent.pop(WorkKind.INDEX, None)
    while True:
        is_asked.clear()
        if not has_room() or not (
            await work_once(connection, urgent) or await work_once(connection, jobs)
        ):
            with suppress(TimeoutError):
                await asyncio.wait_for(is_asked.wait(), _IDLE_SECONDS)
