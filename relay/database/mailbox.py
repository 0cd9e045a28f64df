"""Keeps the spaces of a relay: statements, sealed envelopes and checkpoints.

Everything is durable when a method returns. Each method raises `StoreError` if the
database is gone for longer than `PATIENCE_SECONDS`, and `DiskFullError` if its disk is
full. A lost connection is made again meanwhile, and nobody notices.
"""

from collections.abc import AsyncIterator, Callable, Mapping, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial
from pathlib import Path
from typing import Final

from crdt.ids import DeviceId, SpaceId
from crdt.vectors import ChainHead, VersionVector
from relay.database import checkpoints, envelopes, spaces
from relay.database.boxes import BoxStore
from relay.database.embedded_server import EmbeddedServer
from relay.database.leases import Leases
from relay.database.reader import DatabaseReader
from relay.database.standby import StandbyOptions, StandbyReader
from relay.database.stored_space import NewEnvelope, StoredSpace
from relay.database.writer import PATIENCE_SECONDS, DatabaseWriter, one_by_one
from transport.lifetime import RunningPart

_REGISTER: Final = one_by_one(spaces.register)
_EMPTY: Final = one_by_one(spaces.empty)
_ADD_STATEMENTS: Final = one_by_one(spaces.add_statements)
_PUT_CONFIRMATION: Final = one_by_one(spaces.put_confirmation)
_PUT_PART: Final = one_by_one(checkpoints.put_part)
_COMPLETE: Final = one_by_one(checkpoints.complete)
_PRUNE: Final = one_by_one(checkpoints.prune)


@asynccontextmanager
async def open_mailbox(
    folder: Path,
    dsn: str | None = None,
    programs: Path | None = None,
    standby: StandbyOptions | None = None,
) -> AsyncIterator[Mailbox]:
    """Open the database at `dsn`, or else the embedded one in `folder`.

    `programs` is the directory of the embedded server's binaries; None searches for it.
    A standby requires `dsn`. Raises a `StoreError` if the database cannot be used.
    """
    async with AsyncExitStack() as stack:
        if dsn is not None:
            yield await stack.enter_async_context(Mailbox(dsn, standby=standby))
            return
        server = EmbeddedServer(folder, programs)
        own = await stack.enter_async_context(server)
        yield await stack.enter_async_context(Mailbox(own, server.has_room))


class Mailbox(RunningPart):
    """The database of a relay, as one of its processes uses it."""

    def __init__(
        self,
        dsn: str,
        has_room: Callable[[], bool] = lambda: True,
        patience_seconds: float = PATIENCE_SECONDS,
        standby: StandbyOptions | None = None,
    ) -> None:
        """Take the address of the database; connect on entering.

        `has_room` tells whether its disk has room, if that is a disk of this machine.
        """
        self.dsn: Final = dsn
        self._new_writer = partial(DatabaseWriter, dsn, has_room, patience_seconds)
        self._writer = self._new_writer()
        self._reader = DatabaseReader(dsn, self._writer.check)
        self.standby: Final = (
            None
            if standby is None
            else StandbyReader(standby, DatabaseReader(dsn, self._writer.check))
        )
        """The reader for queries that tolerate lag, if the database has a standby."""
        self.boxes: Final = BoxStore(self._writer, self._reader)

    async def _start(self, parts: AsyncExitStack) -> None:
        """Connect, and make or migrate the tables.

        Raises a `StoreError` if the database cannot be used, and `StoreInUseError` if
        another program has locked it.
        """
        await parts.enter_async_context(self._writer)
        await parts.enter_async_context(self._reader)
        if self.standby is not None:
            await parts.enter_async_context(self.standby)

    @property
    def connections(self) -> tuple[DatabaseWriter, DatabaseReader]:
        """A new writer and a new reader, for a package with tables of its own.

        The caller enters their contexts. Being separate, they never delay envelopes.
        """
        writer = self._new_writer()
        return writer, DatabaseReader(self.dsn, writer.check)

    def leases(self, relay_key: bytes) -> Leases:
        """Return this process's lease manager, whose context the caller must enter."""
        return Leases(self._writer, self._reader, relay_key)

    async def register(
        self, space: SpaceId, person_public_key: bytes, quota_bytes: int
    ) -> None:
        """Register a space, or change its quota.

        Raises `ConflictError` if the relay keeps it for another person.
        """
        wanted = spaces.Registration(space, person_public_key, quota_bytes)
        await self._writer.write(_REGISTER, wanted)

    async def empty(self, space: SpaceId) -> None:
        """Delete the envelopes and checkpoints of a space; its statements stay."""
        await self._writer.write(_EMPTY, space)

    async def read(self, space: SpaceId) -> StoredSpace | None:
        """Return what is stored of a space, None if the relay does not keep it."""
        return await self._reader.read(spaces.read_space, space)

    async def spaces_of(self, person_public_key: bytes) -> list[SpaceId]:
        """Return the spaces that the relay keeps for a person."""
        return await self._reader.read(spaces.spaces_of, person_public_key)

    async def add_statements(
        self, space: SpaceId, statements: Sequence[tuple[bytes, bytes]]
    ) -> None:
        """Store (hash, statement) pairs, skipping statements that are already stored.

        Raises `NotFoundError` if the relay does not keep the space.
        """
        added = spaces.NewStatements(space, statements)
        await self._writer.write(_ADD_STATEMENTS, added)

    async def append(self, space: SpaceId, new: Sequence[NewEnvelope]) -> None:
        """Store envelopes, all or none, and move the heads.

        Envelopes whose number is stored already are left out. Raises `QuotaError` if
        the space is full, `ConflictError` if an envelope before these is missing, and
        `NotFoundError` if the relay does not keep the space.
        """
        size = sum(len(each.encoded) for each in new)
        request = envelopes.Append(space, new)
        await self._writer.write(envelopes.append, request, size)

    async def envelopes(
        self, space: SpaceId, device: DeviceId, after: int, max_bytes: int
    ) -> list[bytes]:
        """Return the envelopes of a device that follow number `after`, in order.

        Returns at least one if there is any, and no more than fit into `max_bytes`.
        Returns none if the next envelope is not stored, or no longer.
        """
        return await self._reader.read(
            envelopes.read_envelopes, space, device, after, max_bytes
        )

    async def put_part(
        self,
        space: SpaceId,
        checkpoint: bytes,
        giver: DeviceId,
        number: int,
        part: bytes,
    ) -> None:
        """Store a part of an unfinished checkpoint. Parts are numbered from 0.

        Discards another unfinished checkpoint from `giver`. Raises `QuotaError` if the
        space is full, `ConflictError` if another device is uploading a checkpoint with
        this id, and `NotFoundError` for an unknown space.
        """
        new = checkpoints.NewPart(space, checkpoint, giver, number, part)
        await self._writer.write(_PUT_PART, new, len(part))

    async def complete(
        self,
        space: SpaceId,
        checkpoint: bytes,
        parts: int,
        heads: Mapping[DeviceId, ChainHead],
        has_to_cover: VersionVector,
    ) -> None:
        """Make an uploaded checkpoint the space's current one, replacing the older.

        `heads` are what it covers. Heads that are behind it move to it. The envelopes
        that the older checkpoint covers are deleted, and those that do not follow the
        new one. Raises `ConflictError` if parts are missing, or if the checkpoint does
        not cover `has_to_cover`.
        """
        wanted = checkpoints.Completion(space, checkpoint, parts, heads, has_to_cover)
        await self._writer.write(_COMPLETE, wanted)

    async def part(
        self, space: SpaceId, checkpoint: bytes, number: int
    ) -> bytes | None:
        """Return a part of a checkpoint, None if it is not stored, or no longer.

        It never changes, so a standby may answer.
        """
        reader = self.standby or self._reader
        return await reader.read(checkpoints.read_part, space, checkpoint, number)

    async def note_acknowledged(
        self, space: SpaceId, reader: DeviceId, vector: VersionVector
    ) -> None:
        """Record which envelopes a device has; its stored vector never decreases.

        Raises `NotFoundError` if the relay does not keep the space.
        """
        note = spaces.Acknowledged(space, reader, vector)
        await self._writer.write(spaces.note_acknowledged, note)

    async def put_confirmation(
        self, space: SpaceId, device: DeviceId, encoded: bytes
    ) -> None:
        """Store the confirmation of a device, in place of its last one.

        Raises `NotFoundError` if the relay does not keep the space.
        """
        left = spaces.LeftConfirmation(space, device, encoded)
        await self._writer.write(_PUT_CONFIRMATION, left)

    async def prune(self, space: SpaceId, vector: VersionVector) -> None:
        """Delete the envelopes that both `vector` and the checkpoint cover."""
        await self._writer.write(_PRUNE, checkpoints.PruneRequest(space, vector))
