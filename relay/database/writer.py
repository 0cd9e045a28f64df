"""Writes to the database, many requests in one transaction.

While one transaction is on its way to the disk, new requests wait; the next transaction
takes all of them. So one caller is served at once, and a thousand callers share one
flush (natural batching, group commit).

Rules: a request is answered when it is durable. Requests that wait together have no
order. A function that carries out requests raises or returns a `RefusedError` before it
writes anything for that request. Each request may be carried out twice with the same
result, so after a lost connection all of them are tried again.
"""

import asyncio
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import AsyncExitStack
from contextvars import ContextVar
from typing import Any, Final

import asyncpg
import msgspec

from crdt.errors import RefusedError, StoreError
from relay.database.connecting import (
    LOST,
    SCHEMA,
    PostgresConnection,
    connect,
    database_errors,
    full_disk,
    is_of_other_machine,
    starting,
)
from relay.database.migrating import migrate
from transport.lifetime import RunningPart, run_with

type Refusals = Mapping[int, RefusedError]
"""The refused requests, by their place in the sequence."""
type Kind[Request] = Callable[
    [PostgresConnection, Sequence[Request]], Awaitable[Refusals]
]
"""A handler that writes a batch of requests within the current transaction."""
type Preparation = Callable[[PostgresConnection], Awaitable[None]]

MAY_WRITE: Final[ContextVar[Callable[[], bool]]] = ContextVar(
    "may_write", default=lambda: True
)
"""Checks that the lease under which this task or its parent writes is still held."""
PATIENCE_SECONDS: Final = 30.0
"""How long a request waits for a database that is gone."""
MAX_REQUESTS: Final = 4096
"""Requests per transaction, limited so that the first does not wait long."""
MAX_BYTES: Final = 64 * 1024 * 1024
"""Bytes per transaction; PostgreSQL accepts at most 1 GiB in one message."""
_PAUSE_SECONDS: Final = 0.05
_MAX_PAUSE_SECONDS: Final = 1.0


class _Waiting(msgspec.Struct, eq=False):
    """A request and the answer that its caller awaits."""

    kind: Kind[Any]
    request: Any
    size: int
    answer: asyncio.Future[None]
    may_write: Callable[[], bool]


def one_by_one[Request](
    write: Callable[[PostgresConnection, Request], Awaitable[object]],
) -> Kind[Request]:
    """Turn `write`, which handles one request, into a batch handler."""

    async def write_all(
        connection: PostgresConnection, requests: Sequence[Request]
    ) -> Refusals:
        refusals = {}
        for place, request in enumerate(requests):
            try:
                await write(connection, request)
            except RefusedError as refusal:
                refusals[place] = refusal
        return refusals

    return write_all


class DatabaseWriter(RunningPart):
    """Commits queued write requests in batches, on one database connection."""

    def __init__(
        self, dsn: str, has_room: Callable[[], bool], patience_seconds: float
    ) -> None:
        """The connection is made on entering the context.

        `has_room` tells whether the database's disk has room for another transaction.
        """
        self.preparations: Final[list[Preparation]] = [migrate]
        """Run on each new connection, to create missing tables."""
        self.dsn: Final = dsn
        self._has_room = has_room
        self._patience_seconds = patience_seconds
        self._lost_at: float | None = None
        self._waiting: list[_Waiting] = []
        self._has_waiting = asyncio.Event()

    async def _start(self, parts: AsyncExitStack) -> None:
        """Connect and migrate; raise a `StoreError` if the database cannot be used."""
        with database_errors():
            self._connection = await self._open()
        parts.callback(self._close)
        await run_with(parts, self._keep_writing())

    async def write[Request](
        self, kind: Kind[Request], request: Request, size: int = 0
    ) -> None:
        """Carry out a request; it is durable when this returns.

        `size` is about how many bytes it adds. If the disk is nearly full, only
        requests of size 0 are carried out: small ones, and those that make room. Raises
        the `RefusedError` of the request, or a `StoreError`.
        """
        answer = asyncio.get_running_loop().create_future()
        self._waiting.append(_Waiting(kind, request, size, answer, MAY_WRITE.get()))
        self._has_waiting.set()
        with database_errors():
            await answer

    async def prepare_also(self, prepare: Preparation) -> None:
        """Add a connection setup step, and reconnect to run it. Raises `StoreError`."""
        self.preparations.append(prepare)
        await self._connection.close()
        await self.check()

    async def check(self) -> None:
        """Wait until connected; a new connection also creates missing tables."""
        await self.write(_check, None)

    async def _keep_writing(self) -> None:
        while True:
            await self._has_waiting.wait()
            batch = self._take()
            try:
                if not self._has_room():
                    batch = _without_large(batch)
                await self._write(batch)
            finally:  # if this task ends, nobody waits for an answer forever
                _answer(batch, dict.fromkeys(range(len(batch)), _stopped()))

    def _take(self) -> Sequence[_Waiting]:
        """Dequeue as many waiting requests as fit into one transaction."""
        size = count = 0
        for each in self._waiting[:MAX_REQUESTS]:
            size += each.size
            if count and size > MAX_BYTES:
                break
            count += 1
        batch = self._waiting[:count]
        del self._waiting[:count]
        if not self._waiting:
            self._has_waiting.clear()
        return batch

    async def _write(self, batch: Sequence[_Waiting]) -> None:
        """Carry out a batch; if that fails, each request by itself.

        So a request that the database cannot store does not stop the others.
        """
        try:
            refusals = await self._commit(batch)
        except (
            *LOST,
            StoreError,
            asyncpg.PostgresError,
            asyncpg.InterfaceError,
        ) as error:
            if len(batch) == 1 or self._connection.is_closed():
                _answer(batch, dict.fromkeys(range(len(batch)), error))
            else:
                for each in batch:
                    await self._write([each])
        else:
            _answer(batch, refusals)

    async def _commit(self, batch: Sequence[_Waiting]) -> Mapping[int, Exception]:
        """Carry out a batch in one transaction, and again if the connection is lost."""
        clock = asyncio.get_running_loop().time
        pause = _PAUSE_SECONDS
        while True:
            try:
                if self._connection.is_closed():
                    self._connection = await self._open()
                async with self._connection.transaction():
                    refusals = await _carry_out(self._connection, batch)
            except (*LOST, asyncpg.InterfaceError) as error:
                if not (self._connection.is_closed() or isinstance(error, LOST)):
                    raise
                if await is_of_other_machine(self._connection, error):
                    raise
                self._connection.terminate()
                self._lost_at = self._lost_at or clock()
                if clock() + pause > self._lost_at + self._patience_seconds:
                    raise
            else:
                self._lost_at = None
                return refusals
            await asyncio.sleep(pause)
            pause = min(2 * pause, _MAX_PAUSE_SECONDS)

    async def _open(self) -> PostgresConnection:
        connection = await connect(self.dsn)
        try:
            async with starting(connection):
                for prepare in self.preparations:
                    await prepare(connection)
        except BaseException:
            connection.terminate()
            raise
        return connection

    def _close(self) -> None:
        """Release the relay's lock, and fail the requests that are still waiting."""
        self._connection.terminate()
        _answer(self._waiting, dict.fromkeys(range(len(self._waiting)), _stopped()))


async def _check(connection: PostgresConnection, _: Sequence[None]) -> Refusals:
    await connection.execute(f"TABLE {SCHEMA}.migration")
    return {}


async def _carry_out(
    connection: PostgresConnection, batch: Sequence[_Waiting]
) -> Mapping[int, Exception]:
    """Carry out the requests, all of one kind together."""
    kinds: dict[Kind[Any], list[int]] = {}
    refused: dict[int, Exception] = {}
    for place, each in enumerate(batch):
        if each.may_write():
            kinds.setdefault(each.kind, []).append(place)
        else:
            refused[place] = StoreError("Another process of the relay has taken over.")
    for kind, places in kinds.items():
        refusals = await kind(connection, [batch[place].request for place in places])
        refused.update({places[index]: error for index, error in refusals.items()})
    return refused


def _without_large(batch: Sequence[_Waiting]) -> Sequence[_Waiting]:
    """Refuse the requests for which the disk has no room; return the others."""
    large = [each for each in batch if each.size]
    _answer(large, dict.fromkeys(range(len(large)), full_disk()))
    return [each for each in batch if not each.size]


def _answer(batch: Sequence[_Waiting], errors: Mapping[int, Exception]) -> None:
    for place, each in enumerate(batch):
        if each.answer.done():  # its caller was cancelled
            continue
        if place in errors:
            each.answer.set_exception(errors[place])
        else:
            each.answer.set_result(None)


def _stopped() -> StoreError:
    return StoreError("The relay has stopped before this was stored. Try again later.")
