"""Loads collective map data for one request, within its row limit."""

from collections.abc import Callable, Sequence
from typing import Final, Literal

from strawberry.dataloader import DataLoader

from consensus.collective.cells import COPIES
from consensus.collective.voices import MAP_PRESETS
from relay.collective import node_tables, reading
from relay.collective.directory import CellDirectory
from relay.collective.node_tables import CellNode, CollectiveMoment
from relay.collective.reading import NearQuery
from relay.collective.searching import FoundNodes, WordQuery, read_matches
from relay.collective.takedowns import Takedowns, read_takedowns
from relay.database.reader import AnyReader

_ROWS_OF_A_CELL: Final = 12
"""Rows charged per searched cell, which allows a request about 100 searches."""
_ROWS_OF_WORDS: Final = 1_000
"""Rows charged to a word search for reading the index."""


class CollectiveLoader:
    """The loader of collective map data for one request."""

    def __init__(
        self, reader: AnyReader, directory: CellDirectory, count: Callable[[int], None]
    ) -> None:
        """`count` charges rows before they are read, and raises above the limit."""
        self._reader = reader
        self._directory = directory
        self._count = count
        self._nodes = DataLoader(self._read_nodes)
        self._histories: dict[int, DataLoader[bytes, Sequence[CollectiveMoment]]] = {}

    async def count_cells(self) -> int:
        return await self._reader.read(reading.count_cells, MAP_PRESETS)

    async def node(self, node: bytes) -> CellNode | None:
        """Return a node, None if there is none with this id."""
        self._count(1)
        return await self._nodes.load(node)

    async def highlights(
        self, first: int, kind: Literal["strong", "rising"]
    ) -> Sequence[CellNode]:
        """Return the strongest or fastest-rising nodes of the whole map."""
        self._count(first)
        return await self._reader.read(reading.read_highlights, first, kind)

    async def nearest(self, query: NearQuery) -> Sequence[tuple[CellNode, int]]:
        """Return the closest nodes, with their similarities in basis points."""
        self._count(query.first + _ROWS_OF_A_CELL * query.cells)
        return await self._reader.read(reading.read_nearest, self._directory, query)

    async def matches(self, query: WordQuery) -> FoundNodes:
        """Return a page of word search results."""
        self._count(query.first + _ROWS_OF_WORDS)
        return await self._reader.read(read_matches, query)

    async def neighbours(self, of: CellNode) -> Sequence[tuple[CellNode, int]]:
        """Return the nodes near `of` with their similarities, including other cells."""
        self._count(reading.NEIGHBOURS + _ROWS_OF_A_CELL * COPIES)
        read = reading.read_neighbours
        return await self._reader.read(read, self._directory, of.node)

    async def evolution(
        self, node: bytes, since_ms: int, limit: int
    ) -> Sequence[CollectiveMoment]:
        """Return a node's hourly history. `limit` bounds the total rows of all
        histories that are loaded together.
        """

        async def read(ids: list[bytes]) -> list[Sequence[CollectiveMoment]]:
            found = await self._reader.read(
                node_tables.read_moments, ids, since_ms, limit
            )
            self._count(sum(map(len, found.values())))
            return [found.get(each, ()) for each in ids]

        return await self._histories.setdefault(since_ms, DataLoader(read)).load(node)

    async def takedowns(self) -> Takedowns:
        """Return how much the operator has removed."""
        self._count(1)
        return await self._reader.read(read_takedowns)

    def count(self, rows: int) -> None:
        """Charge the request for rows that were read along with a node."""
        self._count(rows)

    async def _read_nodes(self, ids: list[bytes]) -> list[CellNode | None]:
        found = await self._reader.read(reading.read_by_ids, ids)
        return [found.get(each) for each in ids]
