"""Batches and limits the database reads of one request.

1. Objects of the same kind are loaded together (DataLoader), so the number of queries
   depends on the depth of a request, never on the number of nodes.
2. A request may read `MAX_ROWS` rows, which are counted beforehand. Histories have an
   unknown length, so they are read up to that limit and counted afterwards.
"""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from datetime import datetime
from typing import Any, Final

from strawberry.dataloader import DataLoader

from consensus.opinions.report import CircleReport
from crdt.errors import InvalidError
from crdt.ids import CircleId
from relay.database.reader import AnyReader
from relay.graphql.collective_loading import CollectiveLoader
from relay.open_circles import map_reader
from relay.open_circles.map_reader import (
    MapChange,
    MapCircle,
    MapContribution,
    MapMoment,
    MapNode,
    PageStart,
)
from relay.open_circles.reporting import CircleReports
from relay.open_circles.similarity import SimilarityQuery, nearest

MAX_ROWS: Final = 5_000
_REPORT_ROWS: Final = 1_000


def begun(context: Mapping[str, Any], reader: AnyReader) -> dict[str, Any]:
    """Return a copy of `context` with the time and fresh loaders that use `reader`."""
    loader = MapLoader(reader, context.get("reports"))
    collective = CollectiveLoader(reader, context["cells"], loader.count)
    now_ms = context["wall_ms"]()
    return {**context, "loader": loader, "collective": collective, "now_ms": now_ms}


class MapLoader:
    """The loader of circles and their topics for one request."""

    def __init__(self, reader: AnyReader, reports: CircleReports | None = None) -> None:
        self._reports = reports or CircleReports()
        self._reader = reader
        self._loaders: dict[object, DataLoader[bytes, Any]] = {}
        self._rows = 0

    async def circle(self, circle: CircleId) -> MapCircle | None:
        """Return a circle, None if the relay does not keep it."""
        found = self._loader(
            "circles",
            lambda ids: self._reader.read(map_reader.read_circles, ids),
            None,
        )
        answer: MapCircle | None = await found.load(circle)
        return answer

    async def page(
        self, circle: CircleId, first: int, after: PageStart | None
    ) -> Sequence[MapNode]:
        """Return a page of a circle's topics, starting after the cursor `after`."""
        self.count(first)
        return await self._reader.read(map_reader.read_page, circle, first, after)

    async def active(
        self, circle: CircleId, since: datetime, first: int
    ) -> Sequence[MapNode]:
        """Return the nodes that changed since a time."""
        self.count(first)
        return await self._reader.read(map_reader.read_active, circle, since, first)

    async def node(self, circle: CircleId, key: bytes) -> MapNode | None:
        """Return a node, None if there is none with this key."""
        loads = self._of(map_reader.read_nodes, None, circle)
        answer: MapNode | None = await loads.load(key)
        return answer

    async def members(
        self, circle: CircleId, key: bytes, first: int
    ) -> Sequence[MapContribution]:
        """Return up to `first` posts of the topic `key`, ordered by id."""
        self.count(first)
        loads = self._of(map_reader.read_members, (), circle, first)
        answer: Sequence[MapContribution] = await loads.load(key)
        return answer

    async def near(
        self, circle: CircleId, keys: Sequence[bytes]
    ) -> Sequence[Sequence[tuple[MapNode, int]]]:
        """Return for each node those near it, with similarities in basis points."""
        self.count(8 * len(keys))
        return await self._of(map_reader.read_near, (), circle).load_many(keys)

    async def evolution(
        self, circle: CircleId, keys: Sequence[bytes], since: datetime
    ) -> Sequence[Sequence[MapMoment]]:
        """Return the histories of nodes by hour, the oldest moment first."""
        limit = MAX_ROWS + 1
        loads = self._of(map_reader.read_evolution, (), circle, since, limit)
        found: Sequence[Sequence[MapMoment]] = await loads.load_many(keys)
        self.count(sum(map(len, found)))
        return found

    async def changes(
        self, circle: CircleId, key: bytes, first: int, before: datetime | None
    ) -> Sequence[MapChange]:
        """Return the last changes of a node before a time, the newest first."""
        self.count(first)
        loads = self._of(map_reader.read_changes, (), circle, first, before)
        answer: Sequence[MapChange] = await loads.load(key)
        return answer

    async def closest(
        self, query: SimilarityQuery
    ) -> Sequence[tuple[MapContribution, float]]:
        """Return the contributions closest to a vector, with their cosines."""
        self.count(query.first)
        return await self._reader.read(nearest, query)

    async def report(self, circle: CircleId) -> CircleReport | None:
        """Return the report of a circle, None if the relay does not keep it."""
        self.count(_REPORT_ROWS)
        return await self._reports.of(self._reader, circle)

    def count(self, rows: int) -> None:
        """Count rows before they are read. Raises `InvalidError` above the limit."""
        self._rows += rows
        if self._rows > MAX_ROWS:
            detail = (
                f"the answer could have more than {MAX_ROWS} rows; ask for fewer nodes"
                " or members at once"
            )
            raise InvalidError("first", detail)

    def _of[Found](
        self,
        read: Callable[..., Awaitable[Mapping[bytes, Found]]],
        missing: object,
        circle: CircleId,
        *arguments: object,
    ) -> DataLoader[bytes, Any]:
        """Return a loader that batches topic keys into one call of `read`; a key that
        is not found yields `missing`.
        """
        return self._loader(
            (read, circle, *arguments),
            lambda keys: self._reader.read(read, circle, keys, *arguments),
            missing,
        )

    def _loader(
        self,
        name: object,
        read: Callable[[Sequence[Any]], Awaitable[Mapping[Any, Any]]],
        missing: object,
    ) -> DataLoader[bytes, Any]:
        async def load(keys: list[bytes]) -> list[Any]:
            found = await read(keys)
            return [found.get(key, missing) for key in keys]

        return self._loaders.setdefault(name, DataLoader(load))
