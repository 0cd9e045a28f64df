"""Measures the map of an open circle at a relay: size, pages, similarity."""

import asyncio
import json
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator, Sequence
from datetime import UTC, datetime
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Final

from aiohttp import ClientSession, web

from bench.report import Figure, spread
from consensus.records.contribution import Contribution, contribute
from consensus.rule.parameters import Preset
from crdt.circle_records.items import ItemKind
from crdt.ids import CircleId
from relay.database.connecting import connect
from relay.database.embedded_server import EmbeddedServer
from relay.database.mailbox import Mailbox
from relay.graphql.serving import PATH, MapView
from relay.open_circles.open_circles import OpenCircles
from relay.open_circles.record_tables import (
    NewCircle,
    NewRecords,
    numbers_of,
)
from relay.open_circles.result_tables import NewResult, NodeState
from relay.open_circles.similarity import SimilarityQuery
from relay.open_circles.tables import OpenCircleTables

DIMENSION: Final = Preset.STRICT.value.dimension
SMALL: Final = 10_000
"""The largest circle in which all contributions are compared."""
LARGE: Final = 12_000
MEMBERS: Final = 10
"""The number of posts in each topic."""
_MODEL: Final = b"a  model"
_ASKED: Final = 100
_AT_ONCE: Final = 1_000
_PAGE: Final = """query ($id: ID!) { circle(id: $id) { nodes(first: 20) { next nodes {
  id label resonance status people affirm dissent
  members { author text week } } } } }"""
_SIZE: Final = (
    "SELECT sum(pg_total_relation_size(oid))::float8 FROM pg_class"
    " WHERE relkind = 'r' AND relnamespace = 'open_circles'::regnamespace"
)


def measure_open_circle(seed: int) -> Iterator[Figure]:
    """Yield how large an open circle is, and how fast it answers."""
    with TemporaryDirectory(prefix="fractality-bench-") as folder:
        Path(folder).chmod(0o755)  # the server may run under another account
        yield from asyncio.run(_measured(Path(folder, "database"), Random(seed)))


async def _measured(folder: Path, rng: Random) -> list[Figure]:
    async with EmbeddedServer(folder) as dsn, Mailbox(dsn) as mailbox:
        tables = OpenCircleTables(*mailbox.connections)
        async with OpenCircles(tables, lambda: 0) as circles:
            small = await _fill(tables, bytes(32), SMALL, rng)
            connection = await connect(dsn)
            await connection.execute("VACUUM ANALYZE")
            size = await connection.fetchval(_SIZE)
            await connection.close()
            pages = [each async for each in _pages(circles, small)]
            exact = await _timed(lambda: tables.nearest(_query(small, rng)))
            large = await _fill(tables, bytes([1] * 32), LARGE, rng)
            await tables.index(large)
            indexed = await _timed(lambda: tables.nearest(_query(large, rng)))
    return [
        Figure(
            "a contribution in an open circle, with its share", 0, "B", size / SMALL
        ),
        spread("20 consensus nodes with members by GraphQL", 0, "ms", pages),
        spread(f"20 similar contributions of {SMALL}", 0, "ms", exact),
        spread(f"20 similar contributions of {LARGE}", 0, "ms", indexed),
    ]


async def _pages(circles: OpenCircles, circle: CircleId) -> AsyncIterator[float]:
    """Yield how many milliseconds each page took by HTTP."""
    app = web.Application()
    app.router.add_route("*", PATH, MapView(circles, lambda: 0))
    runner = web.AppRunner(app, access_log=None)
    await runner.setup()
    await web.TCPSite(runner, "127.0.0.1", 0).start()
    url = f"http://127.0.0.1:{runner.addresses[0][1]}{PATH}"
    question = {"query": _PAGE, "variables": {"id": circle.hex()}}
    async with ClientSession() as session:
        for _ in range(_ASKED):
            started = time.perf_counter()
            async with session.post(url, json=question) as response:
                answer = json.loads(await response.read())
            yield (time.perf_counter() - started) * 1000
            if len(answer["data"]["circle"]["nodes"]["nodes"]) != 20:
                message = "a page is not complete"
                raise RuntimeError(message)
    await runner.cleanup()


async def _timed(ask: Callable[[], Awaitable[object]]) -> list[float]:
    took = []
    for _ in range(_ASKED):
        started = time.perf_counter()
        await ask()
        took.append((time.perf_counter() - started) * 1000)
    return took


async def _fill(
    tables: OpenCircleTables, identity: bytes, count: int, rng: Random
) -> CircleId:
    """Store a circle of random contributions and consensus nodes; return its id."""
    circle = CircleId(identity)
    await tables.add(NewCircle(circle, b"", "bench", 0))
    made = [_contribution(circle, number, rng) for number in range(count)]
    for start in range(0, count, _AT_ONCE):
        some = made[start : start + _AT_ONCE]
        new = [(each.id, each.encoded + rng.randbytes(64)) for each in some]
        records = NewRecords(circle, ItemKind.CONTRIBUTION, new, (), some)
        await tables.store_records(records)
    nodes = [
        _node(made[start : start + MEMBERS], rng) for start in range(0, count, MEMBERS)
    ]
    result = NewResult(
        circle=circle,
        result_hash=bytes(32),
        fingerprint=bytes(32),
        members=100,
        contributions=count,
        computed_at=datetime.now(UTC),
        changed=nodes,
        moved=frozenset(each.key for each in nodes),
        gone=(),
        continued={},
    )
    await tables.store_result(result)
    return circle


def _contribution(circle: CircleId, number: int, rng: Random) -> Contribution:
    return contribute(
        circle,
        (number % 100).to_bytes(32),
        number.to_bytes(16),
        1,
        text=" ".join(f"word{rng.randrange(1000)}" for _ in range(8)),
        model=_MODEL,
        vector=_vector(rng),
        epoch=2900,
    )


def _vector(rng: Random) -> bytes:
    return b"\x7f" + rng.randbytes(DIMENSION - 1).replace(b"\x80", b"\x81")


def _node(members: Sequence[Contribution], rng: Random) -> NodeState:
    first = members[0]
    return NodeState(
        key=rng.randbytes(32),
        model=_MODEL,
        label_id=first.id,
        label=first.text,
        score=rng.randrange(10_000),
        counted_authors=4,
        contributor_count=len(members),
        members=tuple(sorted(each.id for each in members)),
        affirm=0,
        dissent=0,
        centroid=b"\x01" * (2 * DIMENSION),
        near=tuple((rng.randbytes(32), 6000) for _ in range(8)),
    )


def _query(circle: CircleId, rng: Random) -> SimilarityQuery:
    return SimilarityQuery(circle, _MODEL, tuple(numbers_of(_vector(rng))), 20)
