"""The tables of open circles, as the rest of the package uses them.

Everything is durable when a method returns. Each method raises `StoreError` if the
database does not answer.
"""

from collections.abc import Sequence
from contextlib import AsyncExitStack
from datetime import datetime
from pathlib import Path
from typing import Final

from consensus.records.contribution import Contribution
from crdt.ids import CircleId
from relay.database.connecting import PostgresConnection
from relay.database.reader import AnyReader, DatabaseReader
from relay.database.writer import DatabaseWriter, one_by_one
from relay.open_circles import (
    anchor_tables,
    archiving,
    change_tables,
    record_tables,
    result_tables,
    similarity,
)
from relay.open_circles.anchor_tables import NewAnchor
from relay.open_circles.change_tables import CircleRevision, LaterRecords, NewChange
from relay.open_circles.map_reader import MapContribution
from relay.open_circles.preparing import prepare
from relay.open_circles.receipts import CircleAdmission, read_admission
from relay.open_circles.record_tables import KeptCircle, NewCircle, NewRecords
from relay.open_circles.result_tables import NewResult
from relay.open_circles.similarity import SimilarityQuery
from transport.lifetime import RunningPart

_ADD: Final = one_by_one(change_tables.begin_circle)
_ADD_ANCHOR: Final = one_by_one(anchor_tables.add_anchor)
_INDEX: Final = one_by_one(similarity.index_some)
_STORE_RESULT: Final = one_by_one(result_tables.store_result)
_NODE_BYTES: Final = 8_000
"""The approximate size of a stored topic, with its members, edges and history."""
_ARCHIVE_LOCK: Final = 0x61726368697665


class OpenCircleTables(RunningPart):
    """Accesses the open circles' tables, on connections that envelopes do not use."""

    def __init__(
        self,
        writer: DatabaseWriter,
        reader: DatabaseReader,
        standby: AnyReader | None = None,
    ) -> None:
        self._writer = writer
        writer.preparations.append(prepare)
        self.dsn: Final = writer.dsn
        self.reader: Final = reader
        self.maps: Final = standby or reader
        """The reader for map queries, which may be slightly stale."""

    async def _start(self, parts: AsyncExitStack) -> None:
        """Make or migrate the tables. Raises `StoreError` if pgvector is missing."""
        await parts.enter_async_context(self._writer)
        await parts.enter_async_context(self.reader)

    async def has(self, circle: CircleId) -> bool:
        """Whether the relay keeps a circle."""
        return await self.reader.read(record_tables.is_kept, circle)

    async def admission(self, circle: CircleId) -> CircleAdmission | None:
        """Return a circle's terms of admission; None for an unknown circle."""
        return await self.reader.read(read_admission, circle)

    async def revision(self, circle: CircleId) -> CircleRevision:
        """Return the present revision of a circle."""
        return await self.reader.read(change_tables.last_revision, circle)

    async def add(self, new: NewCircle) -> None:
        """Register a circle, unless it exists."""
        await self._writer.write(_ADD, new)

    async def read(self, circle: CircleId) -> tuple[KeptCircle, CircleRevision]:
        """Return a circle without its contributions. Raises `NotFoundError`."""
        return await self.reader.read(change_tables.read_whole, circle)

    async def later(
        self, circle: CircleId, known: CircleRevision
    ) -> LaterRecords | None:
        """Return the records added after revision `known`; None if it is gone."""
        return await self.reader.read(change_tables.read_later, circle, known)

    async def contributions(self, circle: CircleId) -> Sequence[Contribution]:
        """Return the contributions of a circle, without their encoded bytes."""
        return await self.reader.read(record_tables.read_contributions, circle)

    async def store(self, change: NewChange) -> None:
        """Store a change; raise `ConflictError` if its revision is not the last."""
        size = sum(len(content) for _, content in change.records.new)
        await self._writer.write(change_tables.store_changes, change, size)

    async def store_records(self, records: NewRecords) -> None:
        """Store records on top of the current revision, without validation."""
        last = await self.reader.read(change_tables.last_revision, records.circle)
        await self.store(NewChange(records, last, last.following()))

    async def store_result(self, result: NewResult) -> None:
        """Store how a result differs from the one before."""
        size = _NODE_BYTES * len(result.changed)
        await self._writer.write(_STORE_RESULT, result, size)

    async def index(self, circle: CircleId) -> None:
        """Bring a circle into the approximate index now, if it is large."""
        read = self.reader.read
        while await read(similarity.needs_index, circle):
            await self._writer.write(_INDEX, circle)

    async def nearest(
        self, query: SimilarityQuery
    ) -> list[tuple[MapContribution, float]]:
        """Return the contributions closest to a vector, with their cosines."""
        return await self.reader.read(similarity.nearest, query)

    async def add_anchor(self, new: NewAnchor) -> None:
        """Keep an anchor that was verified."""
        await self._writer.write(_ADD_ANCHOR, new, len(new.signed))

    async def anchors(self, circle: CircleId) -> list[bytes]:
        """Return the signed anchors of a circle, the newest first."""
        return await self.reader.read(anchor_tables.read_anchors, circle)

    async def archive(self, now: datetime, folder: Path) -> None:
        """Take the detailed history of old months out of the database, into files."""
        await self.reader.read(_archive, now, folder)


async def _archive(connection: PostgresConnection, now: datetime, folder: Path) -> None:
    """Archive, unless another process does. After an error the connection is closed."""
    if await connection.fetchval("SELECT pg_try_advisory_lock($1)", _ARCHIVE_LOCK):
        while month := await archiving.oldest_month(connection, now):
            await archiving.export_month(connection, month, folder)
            async with connection.transaction():
                await archiving.drop_month(connection, month)
        await connection.execute("SELECT pg_advisory_unlock($1)", _ARCHIVE_LOCK)
