"""Leases, which assign each piece of in-memory state to one relay process.

1. A lease is a row that names a process. It is valid while that process holds its
   advisory lock, which it does on its write connection.
2. So a process that lost the lock cannot write. After reconnecting it checks which
   leases remain; clients of lost leases are dropped, and their writes refused.
3. The first client acquires a lease, which is released soon after the last one leaves.
"""

import asyncio
import secrets
from collections.abc import AsyncIterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from typing import Final

import msgspec

from crdt.errors import StoreError, StoreInUseError
from relay.database.connecting import PostgresConnection, end_when_silent
from relay.database.reader import DatabaseReader
from relay.database.writer import MAY_WRITE, DatabaseWriter, Refusals, one_by_one
from transport.lifetime import RunningPart, run_with

SILENT_SECONDS: Final = 20
"""A process whose database connection is idle this long loses its leases."""
BEAT_SECONDS: Final = 2.0
_IS_DEAD: Final = "pg_try_advisory_xact_lock_shared"
"""Tests whether a process is dead, and blocks its return until the transaction ends."""
_LEAST_NUMBER: Final = 2**62
"""The lowest process number, above the numbers of all other advisory locks."""
_OTHER_KEYS: Final = (
    "A relay with other keys uses this database. Nothing was changed. To add a process"
    " to that relay, copy its files relay.keys and access-code to the folder of this"
    " one. Another relay needs a database of its own."
)


class _Lease:
    """A lease that this process holds or has requested."""

    def __init__(self) -> None:
        self.is_held = False
        self.visits: set[asyncio.Timeout] = set()


class _Claim(msgspec.Struct):
    """A request for a lease, and its answer."""

    key: bytes
    holder: str | None = None
    """The address of another process that holds the lease."""


class Leases(RunningPart):
    """Manages the leases by which one relay process owns in-memory state."""

    def __init__(
        self, writer: DatabaseWriter, reader: DatabaseReader, relay_key: bytes
    ) -> None:
        """`writer` also does the clients' writes; `relay_key` is the public key."""
        self._writer = writer
        self._reader = reader
        self._relay_key = relay_key
        self._number = _LEAST_NUMBER + secrets.randbelow(_LEAST_NUMBER)
        self._address = ""
        self._leases: dict[bytes, _Lease] = {}

    async def _start(self, parts: AsyncExitStack) -> None:
        """Register this process. Raises `StoreInUseError` if a relay with other keys
        uses the database.
        """
        await self._writer.prepare_also(self._enter)
        await self._writer.write(one_by_one(_forget_dead), self._number)
        await run_with(parts, self._keep_beating())

    async def announce(self, address: str) -> None:
        """Tell other processes where they reach this one. Raises `StoreError`."""
        self._address = address
        await self._writer.write(self._register, None)

    async def others(self) -> list[str]:
        """Return the addresses of the other processes. Raises `StoreError`."""
        return await self._reader.read(_read_others, self._number)

    async def own_host(self) -> str | None:
        """Return the IP address from which the database sees this process come."""
        host: str | None = await self._reader.read(
            lambda connection: connection.fetchval("SELECT host(inet_client_addr())")
        )
        return host

    @asynccontextmanager
    async def holding(self, key: bytes) -> AsyncIterator[str | None]:
        """Yield None and hold a lease, or yield the address of the process that does.

        Raises `StoreError`, and `TimeoutError` from the block if the lease is lost.
        """
        lease, claim = self._leases.setdefault(key, _Lease()), _Claim(key)
        async with asyncio.timeout(None) as visit:
            lease.visits.add(visit)
            try:
                if not lease.is_held:
                    await self._writer.write(self._claim, claim)
                if claim.holder is None:
                    lease.is_held = self._leases.get(key) is lease
                    token = MAY_WRITE.set(lambda: lease.is_held)
                    try:
                        yield None
                    finally:
                        MAY_WRITE.reset(token)
                    return
            finally:
                lease.visits.discard(visit)
        yield claim.holder

    async def _enter(self, connection: PostgresConnection) -> None:
        """Take this process's lock on a new connection, and drop the leases it lost."""
        await end_when_silent(connection, SILENT_SECONDS)
        if await connection.fetchval(
            "SELECT count(*) FROM process WHERE relay_key <> $1"
            f" AND NOT {_IS_DEAD}(process_id)",
            self._relay_key,
        ):
            raise StoreInUseError(_OTHER_KEYS)
        await connection.execute("SELECT pg_advisory_lock($1)", self._number)
        await self._register(connection, ())
        rows = await connection.fetch(
            "SELECT key FROM lease WHERE process_id = $1", self._number
        )
        held = {key for key, each in self._leases.items() if each.is_held}
        self._lose([*held.difference(row[0] for row in rows)])

    async def _register(
        self, connection: PostgresConnection, _: Sequence[None]
    ) -> Refusals:
        await connection.execute(
            "INSERT INTO process VALUES ($1, $2, $3)"
            " ON CONFLICT (process_id) DO UPDATE SET address = $3",
            self._number,
            self._relay_key,
            self._address,
        )
        return {}

    async def _claim(
        self, connection: PostgresConnection, claims: Sequence[_Claim]
    ) -> Refusals:
        keys = sorted({each.key for each in claims})  # so that two cannot deadlock
        await connection.execute(
            "INSERT INTO lease SELECT unnest($1::bytea[]), $2 ON CONFLICT (key)"
            " DO UPDATE SET process_id = $2 WHERE lease.process_id <> $2"
            f" AND {_IS_DEAD}(lease.process_id)",
            keys,
            self._number,
        )
        rows = await connection.fetch(
            "SELECT key, coalesce(address, '') FROM lease LEFT JOIN process"
            " USING (process_id) WHERE key = ANY($1::bytea[]) AND process_id <> $2",
            keys,
            self._number,
        )
        holders = {row[0]: row[1] for row in rows}
        for each in claims:
            each.holder = holders.get(each.key)
        return {}

    async def _give_back(
        self, connection: PostgresConnection, _: Sequence[None]
    ) -> Refusals:
        """Release unused leases. A surviving row is deleted after its next use."""
        idle = [key for key, each in self._leases.items() if not each.visits]
        self._lose(idle)
        await connection.execute(
            "DELETE FROM lease WHERE key = ANY($1::bytea[]) AND process_id = $2",
            idle,
            self._number,
        )
        return {}

    async def _keep_beating(self) -> None:
        while True:
            await asyncio.sleep(BEAT_SECONDS)
            try:
                async with asyncio.timeout(SILENT_SECONDS):
                    await self._writer.write(self._give_back, None)
            except TimeoutError, StoreError:  # devices should move to another process
                self._lose([key for key, each in self._leases.items() if each.is_held])

    def _lose(self, keys: Sequence[bytes]) -> None:
        for lease in map(self._leases.pop, keys):
            lease.is_held = False
            for visit in lease.visits:
                visit.reschedule(0)


async def _forget_dead(connection: PostgresConnection, own: int) -> None:
    await connection.execute(
        f"WITH dead AS (DELETE FROM process WHERE {_IS_DEAD}(process_id)"
        " AND process_id <> $1 RETURNING process_id)"
        " DELETE FROM lease WHERE process_id IN (SELECT process_id FROM dead)",
        own,
    )


async def _read_others(connection: PostgresConnection, own: int) -> list[str]:
    rows = await connection.fetch(
        "SELECT address FROM process WHERE process_id <> $1"
        f" AND NOT {_IS_DEAD}(process_id)",
        own,
    )
    return [row[0] for row in rows]
