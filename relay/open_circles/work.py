"""A job queue in a table, partitioned into slices, and the locks on its jobs.

1. A job is queued in the transaction that makes it necessary, so none is lost.
2. A worker locks a job and writes on the same connection. If it dies, the lock is
   released and its changes are rolled back.
3. Jobs are idempotent, and may be repeated at any time.
4. A job waits briefly for a worker that prefers it, unless that worker is dead.
"""

import hashlib
from collections.abc import Awaitable, Callable, Iterable, Sequence
from enum import IntEnum
from typing import Final

from relay.database.connecting import PostgresConnection
from relay.open_circles.slices import slice_of

type QueuedJob = Callable[[PostgresConnection, bytes], Awaitable[None]]
"""Does the work for a key; it begins its transactions itself."""
PREFERENCE_SECONDS: Final = 15.0
"""How long a job waits for the worker with affinity for it, before any may run it."""
CHANNEL: Final = "relay_work"
"""The NOTIFY channel for new jobs. A payload has their kind and slices, in hex."""
_RETRY_SECONDS: Final = 5.0


class WorkKind(IntEnum):
    """The kinds of job, named for the data that they update; the most urgent first."""

    UPGRADE = 0
    """What a migration of the tables has left to do. Its key is empty."""
    CIRCLE = 1
    """The consensus of a circle, by its id."""
    VOICES = 2
    """The voices of a circle in the cells of the collective map, by its id."""
    SPLIT = 3
    """A cell that may be full, or whose voices are moving; by its id in four bytes."""
    BRANCH = 4
    """The size and highlights of a branch of the tree of centres, by its 4-byte id."""
    CELL = 5
    """The collective nodes of a cell, by its 4-byte id."""
    VOTES = 6
    """The votes that the nodes of a cell show, by its 4-byte id."""
    INDEX = 7
    """The approximate index of the contributions of a large circle, by its id."""


async def ask_for(
    connection: PostgresConnection, kind: WorkKind, keys: Iterable[bytes]
) -> None:
    """Queue jobs. Call this last in a transaction, since it locks contended rows."""
    # In order, so that two transactions cannot deadlock.
    rows = sorted((slice_of(key), key) for key in set(keys))
    if not rows:
        return
    await connection.execute(
        "INSERT INTO job (kind, slice, key) SELECT $1::smallint, * FROM"
        " unnest($2::bytea[], $3::bytea[])"
        " ON CONFLICT (slice, kind, key) DO UPDATE SET serial = job.serial + 1",
        kind,
        *zip(*rows, strict=True),
    )
    if kind <= WorkKind.SPLIT:  # workers find the rest within a second
        slices = " ".join({name.hex() for name, _ in rows})
        await connection.execute(
            "SELECT pg_notify($1, $2)", CHANNEL, f"{kind} {slices}"
        )


async def measure_queue(connection: PostgresConnection) -> tuple[int, float]:
    """Return the number of pending jobs, and the age of the oldest in seconds."""
    (row,) = await connection.fetch(
        "SELECT count(*), min(asked_at), clock_timestamp() FROM job"
    )
    length, oldest, now = row
    return length, (now - oldest).total_seconds() if length else 0.0


async def prefer(connection: PostgresConnection, kind: WorkKind, key: bytes) -> bool:
    """Claim affinity for a job's key; return False if another worker has it."""
    taken = "SELECT pg_try_advisory_lock($1)"
    return bool(await connection.fetchval(taken, -_lock(kind, key)))


async def give_up(connection: PostgresConnection, kind: WorkKind, key: bytes) -> None:
    """Release this worker's affinity for a job's key (see `prefer`)."""
    await connection.execute("SELECT pg_advisory_unlock($1)", -_lock(kind, key))


async def hold_off(
    connection: PostgresConnection, kind: WorkKind, keys: Sequence[bytes]
) -> list[bytes]:
    """Lock jobs until the transaction ends, skipping running ones; return the keys of
    the locked jobs.
    """
    rows = await connection.fetch(
        "SELECT key FROM unnest($1::bytea[], $2::bigint[]) AS wanted (key, lock)"
        " WHERE pg_try_advisory_xact_lock(lock)",
        keys,
        [_lock(kind, key) for key in keys],
    )
    return [key for (key,) in rows]


def _lock(kind: int, key: bytes) -> int:
    """Return a job's advisory lock number; its negative is the lock for `prefer`."""
    # One job at a time writes or checks the nodes of a cell.
    subject = WorkKind.CELL if kind in (WorkKind.SPLIT, WorkKind.VOTES) else kind
    return int.from_bytes(hashlib.sha256(bytes([subject]) + key).digest()[:7])


async def try_job(
    connection: PostgresConnection,
    job: QueuedJob,
    kind: WorkKind,
    key: bytes,
    waited_seconds: float,
) -> bool:
    """Run a job; return False instead if another worker runs it, or has affinity for it
    and `waited_seconds` is below `PREFERENCE_SECONDS`.
    """
    lock = _lock(kind, key)
    if not await connection.fetchval(
        "SELECT CASE WHEN $2 OR pg_try_advisory_xact_lock_shared(-$1::bigint)"
        " THEN pg_try_advisory_lock($1) END",
        lock,
        waited_seconds >= PREFERENCE_SECONDS,
    ):
        return False
    await _do(connection, job, kind, key)
    await connection.execute("SELECT pg_advisory_unlock($1)", lock)
    return True


async def _do(
    connection: PostgresConnection, job: QueuedJob, kind: int, key: bytes
) -> None:
    this, names = (
        "WHERE slice = $1 AND kind = $2 AND key = $3",
        (slice_of(key), kind, key),
    )
    serial = await connection.fetchval(
        f"UPDATE job SET due_at = now() + $4 * interval '1 s' {this}"
        " RETURNING serial",  # if it fails or kills its worker, others come first
        *names,
        _RETRY_SECONDS,
    )
    if serial is not None:
        await job(connection, key)
        if not await connection.fetchval(
            f"DELETE FROM job {this} AND serial = $4 RETURNING true", *names, serial
        ):
            await connection.execute(
                f"UPDATE job SET due_at = now(), asked_at = now() {this}", *names
            )
