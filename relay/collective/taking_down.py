"""Runs the jobs that a takedown causes immediately, however long the queue is.

They are ordinary queue jobs under their usual locks, so workers can continue.
"""

import asyncio
import time
from collections import defaultdict
from collections.abc import Iterable
from typing import Final

from relay.collective.cell_tables import MapCell, read_cells, work_keys
from relay.collective.collective_map import map_jobs
from relay.collective.takedown_search import ConcernedVoice
from relay.database.connecting import PostgresConnection
from relay.open_circles.work import PREFERENCE_SECONDS, WorkKind, ask_for, try_job

_BUSY_SECONDS: Final = 0.05


class UrgentWork:
    """Takes single jobs from the queue, or waits for the worker that is doing them."""

    def __init__(self, connection: PostgresConnection) -> None:
        self._connection = connection
        self._jobs = map_jobs(lambda: time.time_ns() // 1_000_000)

    async def upgrade(self) -> None:
        """Finish an upgrade of the tables, before which no cell can be found."""
        await self._do(WorkKind.UPGRADE, b"")

    async def carry_out(self, voices: Iterable[ConcernedVoice]) -> None:
        """Place some voices again, and compute the cells that they leave or enter."""
        returning, cells = defaultdict[bytes, set[bytes]](set), set[int]()
        for voice in voices:
            if voice.circle is not None:
                returning[voice.circle].update(filter(None, [voice.node_key]))
            cells.update(voice.cells)
        await ask_for(self._connection, WorkKind.VOICES, returning)
        for circle, keys in returning.items():
            await self._do(WorkKind.VOICES, circle)
            if keys:
                cells |= await self._cells_of(circle, keys)
        while cells:
            cells |= await self._compute(cells.pop())

    async def _compute(self, cell_id: int) -> set[int]:
        """Compute a cell, or return the cells that have its nodes since a split."""
        (key,) = work_keys([cell_id])
        if (await self._read(cell_id)).is_filling:
            query = "SELECT parent_id FROM cell WHERE cell_id = $1"
            parent = await self._connection.fetchval(query, cell_id)
            await self._empty(parent)
            # A node and its voices may have gone to different successors.
            return set((await self._read(parent)).successors)
        await self._do(WorkKind.CELL, key)
        cell = await self._read(cell_id)
        if cell.is_split:
            await self._empty(cell_id)
        return set(cell.successors)

    async def _empty(self, cell_id: int) -> None:
        """Finish the split of a cell: its successors are not computed before that."""
        (key,) = work_keys([cell_id])
        while not (await self._read(cell_id)).is_emptied:
            await ask_for(self._connection, WorkKind.SPLIT, [key])
            await self._do(WorkKind.SPLIT, key)

    async def _do(self, kind: WorkKind, key: bytes) -> None:
        """Do a job if it is in the queue."""
        job = self._jobs[kind]
        while not await try_job(self._connection, job, kind, key, PREFERENCE_SECONDS):  # noqa: ASYNC110  # another process has it
            await asyncio.sleep(_BUSY_SECONDS)

    async def _read(self, cell_id: int) -> MapCell:
        return (await read_cells(self._connection, [cell_id]))[cell_id]

    async def _cells_of(self, circle: bytes, keys: set[bytes]) -> set[int]:
        rows = await self._connection.fetch(
            "SELECT cells FROM circle_voice WHERE circle_id = $1"
            " AND node_key = ANY($2::bytea[])",
            circle,
            keys,
        )
        return {cell for (cells,) in rows for cell in cells}
