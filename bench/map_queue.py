"""Measures the workers of a relay: with one popular idea, and with a long queue."""

import asyncio
import multiprocessing
import os
import time
from collections.abc import AsyncIterator, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from multiprocessing.synchronize import Barrier
from typing import Final

import numpy as np

from bench.mapped_circles import said_again, subjects
from bench.report import Figure
from bench.running_relay import RunningRelay, peak_memory, running_relay
from consensus.embedding.published_models import ENGLISH
from crdt.ids import CircleId
from crdt.index.quantised_vectors import Vectors
from relay.collective.cell_tables import work_keys
from relay.collective.reading import read_highlights
from relay.database.connecting import PostgresConnection
from relay.open_circles.record_tables import NewCircle, add_circle
from relay.open_circles.result_tables import NewResult, NodeState, store_result
from relay.open_circles.work import WorkKind, ask_for
from relay.open_circles.working import keep_working

_CIRCLES: Final = 20_000
_OTHER_SUBJECTS: Final = 2_000
_JOB_SECONDS: Final = 0.05
"""The duration of a dummy job. Real jobs take longer, so this stresses the queue."""
_BACKLOG: Final = 10_000
_WINDOW_SECONDS: Final = 15


async def popular_idea(real: Vectors) -> AsyncIterator[Figure]:
    """Measure a collective map in which all circles share one topic, and each has one
    other. The circles' topics are inserted, not computed.
    """
    rng = np.random.default_rng(1)
    pool = subjects(real, 1 + _OTHER_SUBJECTS, rng)

    async def add(relay: RunningRelay, number: int) -> None:
        said = pool[[0, 1 + number % _OTHER_SUBJECTS]]
        await _add_circle(relay.sql, said_again(said, rng))

    async with running_relay() as relay:
        for number in range(_CIRCLES):
            await add(relay, number)
        await relay.wait()
        first, second = await read_highlights(relay.sql, 2, "strong")
        yield Figure("circles of the idea's node", _CIRCLES, "", first.node.circles)
        yield Figure("circles of the next node", _CIRCLES, "", second.node.circles)
        begun = time.perf_counter()
        await add(relay, 0)
        async with asyncio.timeout(120):
            while first in await read_highlights(relay.sql, 1, "strong"):  # noqa: ASYNC110  # another process
                await asyncio.sleep(0.05)
        took = time.perf_counter() - begun
        yield Figure("one more circle, on the map", _CIRCLES, "s", took)
        yield Figure(
            "peak RSS with the idea", _CIRCLES, "MB", peak_memory(relay.process)
        )


async def _add_circle(sql: PostgresConnection, vectors: Vectors) -> None:
    circle = CircleId(os.urandom(32))
    nodes = [
        NodeState(
            key=os.urandom(32),
            model=ENGLISH.tag,
            label_id=os.urandom(32),
            label=f"What a circle thinks of it, in sixty letters: {circle.hex()[:12]}",
            score=9000,
            counted_authors=3,
            contributor_count=3,
            members=tuple(os.urandom(32) for _ in range(3)),
            affirm=2,
            dissent=1,
            centroid=(16 * vector.astype("<i2")).tobytes(),
            near=(),
            label_affirm=2,
            label_dissent=1,
        )
        for vector in vectors
    ]
    result = NewResult(
        circle=circle,
        result_hash=bytes(32),
        fingerprint=bytes(32),
        members=3,
        contributions=3 * len(nodes),
        computed_at=datetime.now(UTC),
        changed=nodes,
        moved=frozenset(),
        gone=(),
        continued={},
    )
    await add_circle(sql, NewCircle(circle, b"", "a circle", 0, os.urandom(32)))
    async with sql.transaction():
        await store_result(sql, result)


async def waiting_workers() -> AsyncIterator[Figure]:
    """Measure the throughput of one worker, then of eight, with jobs that
    only sleep.
    """
    rates = {}
    async with running_relay("--workers", "0") as relay:
        for count in (1, 8):
            await ask_for(relay.sql, WorkKind.CELL, work_keys(range(_BACKLOG)))
            with _sleeping(relay.dsn, count):
                rates[count] = await _jobs_each_second(relay)
                yield Figure(f"jobs of {count} workers", _BACKLOG, "1/s", rates[count])
                begun = time.perf_counter()
                await ask_for(relay.sql, WorkKind.CIRCLE, [os.urandom(32)])
                gone = f"NOT EXISTS (SELECT FROM job WHERE kind = {WorkKind.CIRCLE})"
                await relay.wait(gone, every=0.01)
                took = time.perf_counter() - begun
                yield Figure(
                    f"a circle behind cells, {count} workers", _BACKLOG, "s", took
                )
    yield Figure("eight workers against one", _BACKLOG, "times", rates[8] / rates[1])


async def _jobs_each_second(relay: RunningRelay) -> float:
    left = "SELECT count(*) FROM job"
    before: int = await relay.sql.fetchval(left)
    await asyncio.sleep(_WINDOW_SECONDS)
    after: int = await relay.sql.fetchval(left)
    return (before - after) / _WINDOW_SECONDS


@contextmanager
def _sleeping(dsn: str, count: int) -> Iterator[None]:
    """Run worker processes until the block ends; it begins when all have started."""
    context = multiprocessing.get_context("spawn")
    started = context.Barrier(count + 1)
    workers = [context.Process(target=_work, args=(dsn, started)) for _ in range(count)]
    for each in workers:
        each.start()
    try:
        started.wait(120)
        yield
    finally:
        for each in workers:
            each.terminate()
            each.join()


def _work(dsn: str, started: Barrier) -> None:
    async def sleep(_connection: PostgresConnection, _key: bytes) -> None:
        await asyncio.sleep(_JOB_SECONDS)

    started.wait()
    asyncio.run(keep_working(dsn, {WorkKind.CIRCLE: sleep, WorkKind.CELL: sleep}))
