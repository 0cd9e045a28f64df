"""Reads from the database, by a few connections at the same time."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from typing import Any, Final, Protocol, Self

import asyncpg

from relay.database.connecting import (
    LOST,
    PostgresConnection,
    connect,
    database_errors,
)

CONNECTIONS: Final = 4
"""Few are enough: a page of envelopes takes a millisecond."""
_TRIES: Final = 3


class AnyReader(Protocol):
    """The interface for read-only database queries."""

    async def read[Result](
        self, read: Callable[..., Awaitable[Result]], *arguments: Any
    ) -> Result:
        """Return `read(connection, *arguments)`, or raise a `StoreError`."""


class DatabaseReader:
    """A pool of read connections, opened on demand."""

    def __init__(self, dsn: str, repair: Callable[[], Awaitable[None]]) -> None:
        """`repair` returns when a lost database is back."""
        self._dsn = dsn
        self._repair = repair
        self._free: asyncio.LifoQueue[PostgresConnection | None] = asyncio.LifoQueue()
        for _ in range(CONNECTIONS):
            self._free.put_nowait(None)

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *error: object) -> None:
        """Close the connections once they are idle."""
        for _ in range(CONNECTIONS):
            connection = await self._free.get()
            if connection is not None:
                connection.terminate()

    async def read[Result](
        self, read: Callable[..., Awaitable[Result]], *arguments: Any
    ) -> Result:
        """Return `read(connection, *arguments)`; try again if the connection is lost.

        Raises a `StoreError` if the database does not come back.
        """
        with database_errors():
            for _ in range(_TRIES):
                try:
                    async with self._connection() as connection:
                        return await read(connection, *arguments)
                except (*LOST, asyncpg.InterfaceError):
                    await self._repair()
            async with self._connection() as connection:
                return await read(connection, *arguments)

    @asynccontextmanager
    async def _connection(self) -> AsyncIterator[PostgresConnection]:
        """Lend a connection. After an error its state is unknown, so it is closed."""
        connection = await self._free.get()
        try:
            if connection is None or connection.is_closed():
                connection = await connect(self._dsn)
            yield connection
        except BaseException:
            if connection is not None:
                connection.terminate()
            connection = None
            raise
        finally:
            self._free.put_nowait(connection)
