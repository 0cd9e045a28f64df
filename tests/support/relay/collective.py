"""A collective map whose circles are only their consensus nodes, and its workers."""

from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from hashlib import sha256
from struct import pack, unpack

from consensus.embedding.published_models import ENGLISH
from relay.collective import node_tables
from relay.collective.collective_map import map_jobs
from relay.database.connecting import PostgresConnection, connect
from relay.open_circles.preparing import prepare
from relay.open_circles.record_tables import NewCircle, add_circle
from relay.open_circles.result_tables import NewResult, NodeState, store_result
from relay.open_circles.working import work_once
from tests.support.relay.open_circles import Clock


def named(*parts: object) -> bytes:
    """Return an id of 32 bytes."""
    return sha256(repr(parts).encode()).digest()


@dataclass
class World:
    """Circles on the map of one relay. Nothing is computed until a test says so."""

    connection: PostgresConnection
    max_home_voices: int
    max_children: int = 64
    clock: Clock = field(default_factory=Clock)
    held: dict[str, set[bytes]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.jobs = map_jobs(self.clock, self.max_home_voices, self.max_children)

    async def hold(
        self,
        circle: str,
        nodes: Mapping[str, bytes],
        sponsor: str | None = "",
        affirm: int = 0,
    ) -> None:
        """Let a circle have just these nodes: vectors by their labels.

        By default it has a sponsor of its own; with None it is not on the map.
        """
        who = None if sponsor is None else named("sponsor", sponsor or circle)
        await add_circle(self.connection, NewCircle(named(circle), b"", circle, 0, who))
        states = [_state(circle, *each, affirm) for each in nodes.items()]
        keys = {each.key for each in states}
        result = NewResult(
            circle=named(circle),
            result_hash=bytes(32),
            fingerprint=bytes(32),
            members=3,
            contributions=3 * len(states),
            computed_at=datetime.fromtimestamp(self.clock() / 1000, UTC),
            changed=states,
            moved=frozenset(),
            gone=[*self.held.get(circle, set()) - keys],
            continued={},
        )
        async with self.connection.transaction():
            await store_result(self.connection, result)
        self.held[circle] = keys

    async def step(self) -> bool:
        """Do one piece of work; return whether there was any."""
        return await work_once(self.connection, self.jobs)

    async def settle(self) -> None:
        """Do all work."""
        while await self.step():
            pass

    async def cells(self) -> list[int]:
        """Return the present cells."""
        return [*await self.centres()]

    async def centres(self) -> dict[int, bytes]:
        """Return the centres of the present cells, by ascending id."""
        query = "SELECT cell_id, centre FROM cell WHERE model = $1 AND NOT is_split"
        rows = await self.connection.fetch(query, ENGLISH.tag)
        return dict(sorted(map(tuple, rows)))

    async def nodes(self) -> list[node_tables.CellNode]:
        """Return the nodes of all cells."""
        return [
            each
            for cell in await self.cells()
            for each in await node_tables.read_cell(self.connection, cell)
        ]

    async def labels(self) -> list[str]:
        """Return the labels of all nodes, in order."""
        return sorted(each.node.label for each in await self.nodes())


def _state(circle: str, label: str, vector: bytes, affirm: int) -> NodeState:
    numbers = unpack(f"{len(vector)}b", vector)
    return NodeState(
        key=named(circle, label),
        model=ENGLISH.tag,
        label_id=named(circle, label, 0),
        label=label,
        score=9000,
        counted_authors=3,
        contributor_count=3,
        members=tuple(sorted(named(circle, label, each) for each in range(3))),
        affirm=affirm,
        label_affirm=affirm,
        dissent=0,
        centroid=pack(f"<{len(vector)}h", *(16 * each for each in numbers)),
        near=(),
    )


@asynccontextmanager
async def world(
    dsn: str, max_home_voices: int = 500, max_children: int = 64
) -> AsyncIterator[World]:
    """Make the tables of open circles in a database, if they are missing."""
    connection = await connect(dsn)
    try:
        await prepare(connection)
        yield World(connection, max_home_voices, max_children)
    finally:
        await connection.close()
