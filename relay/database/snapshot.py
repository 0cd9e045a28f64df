"""Takes a consistent snapshot of all tables, even across machines.

Citus has no global snapshot: each machine takes its own at its first query. So writers
are blocked briefly, while every machine is queried once.
"""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from typing import Final

import asyncpg

from crdt.errors import StoreError
from relay.database.connecting import PostgresConnection, connect

_LOCK_MS: Final = 200
"""Below PostgreSQL's deadlock timeout, so that no writer is aborted as the victim."""
_TRIES: Final = 200
_PAUSE_SECONDS: Final = 0.1


async def settle_session(connection: PostgresConnection) -> None:
    """Configure this transaction: one connection per machine, fixed value formats, and
    no timeouts.
    """
    for setting in (
        "citus.propagate_set_commands = 'local'",  # without Citus these do nothing
        "citus.multi_shard_modify_mode = 'sequential'",
        "statement_timeout = 0",
        "idle_in_transaction_session_timeout = 0",
        "TimeZone = 'UTC'",
        "DateStyle = 'ISO'",
        "bytea_output = 'hex'",
        "extra_float_digits = 1",
    ):
        await connection.execute(f"SET LOCAL {setting}")


@asynccontextmanager
async def writers_waiting(dsn: str, tables: Sequence[str]) -> AsyncIterator[None]:
    """Wait for the writers of `tables`, and block new writes within the context.

    Raises `StoreError` if writers never leave a gap.
    """
    connection = await connect(dsn)
    order = [*tables]
    try:
        for _ in range(_TRIES):
            await connection.execute("BEGIN")
            await connection.execute(f"SET LOCAL lock_timeout = {_LOCK_MS}")
            busy = await _first_busy(connection, order)
            if busy is None:
                yield
                return
            await connection.execute("ROLLBACK")
            # Its writer may wait for a table that was locked before.
            order.remove(busy)
            order.insert(0, busy)
            await asyncio.sleep(_PAUSE_SECONDS)
    finally:
        await connection.close()
    raise StoreError(
        f"{order[0]} is being written to constantly, so no consistent snapshot of all"
        " machines could be taken. Nothing was changed: try again later."
    )


async def _first_busy(
    connection: PostgresConnection, tables: Sequence[str]
) -> str | None:
    for table in tables:
        try:
            await connection.execute(f"LOCK TABLE {table} IN SHARE MODE")
        except asyncpg.LockNotAvailableError, asyncpg.DeadlockDetectedError:
            return table
    return None
