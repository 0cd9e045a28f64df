"""Measures a relay with many mapped circles: `python -m bench.collective_map FOLDER`.

The relay, its workers and its database are real processes with default settings.
Circles bring signed contributions and votes as devices do. Only their founding is put
into the database, because one address may found few. It takes an hour.
"""

import asyncio
import sys
import threading
import time
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import contextmanager
from typing import Final

import numpy as np

from bench.cells import real_texts_parser, real_vectors
from bench.map_queue import popular_idea, waiting_workers
from bench.map_searches import searches, with_large_directory
from bench.mapped_circles import SAYING, MappedCircle, region, subjects
from bench.process import DaemonProcess
from bench.report import Figure, machine, spread
from bench.running_relay import (
    HELD,
    RunningRelay,
    peak_memory,
    processor_seconds,
    running_relay,
)
from crdt.circle_records.items import ItemKind
from crdt.index.quantised_vectors import Vectors
from daemon.core.home.setup import initialise
from relay.collective.reading import read_highlights

_HOLDERS: Final = 5
"""The average number of circles that post on one subject."""
_FULL: Final = 128, 6_400
_CHANGES: Final = 10
_SMALL: Final = 100_000
_SIZE: Final = (
    "SELECT sum(pg_total_relation_size(oid))::float8 FROM pg_class"
    " WHERE relkind = 'r' AND relnamespace = 'open_circles'::regnamespace"
)


def main() -> None:
    """Measure and print the figures."""
    parser = real_texts_parser("bench.collective_map")
    parser.add_argument("--sizes", default=f"{_SMALL},1000000")
    parser.add_argument("--cases", default="sizes,directory,popular,workers,full")
    arguments = parser.parse_args()
    real = real_vectors(parser, arguments)
    sizes = [int(each) for each in arguments.sizes.split(",")]
    sys.stdout.write(machine() + "\n")
    asyncio.run(_print(real, sizes, arguments.cases.split(",")))


async def _print(real: Vectors, sizes: Sequence[int], cases: Sequence[str]) -> None:
    runs = {
        "sizes": [
            _at_size(real, size, is_enlarged="directory" in cases and size == sizes[-1])
            for size in sizes
        ],
        "directory": [],
        "popular": [popular_idea(real)],
        "workers": [waiting_workers()],
        "full": [_full_circle(real, sizes[0])],
    }
    for run in (run for case in cases for run in runs[case]):
        async for figure in run:
            sys.stdout.write(figure.line() + "\n")
            sys.stdout.flush()


def _pool(real: Vectors, count: int, rng: np.random.Generator) -> np.ndarray:
    return subjects(region(real), max(HELD, count // SAYING // _HOLDERS), rng)


async def _at_size(
    real: Vectors, count: int, *, is_enlarged: bool
) -> AsyncIterator[Figure]:
    """Measure filling a relay with `count` posts while a device syncs through it, and
    then searches and changes of its collective map.
    """
    rng = np.random.default_rng(1)
    pool = _pool(real, count, rng)
    async with running_relay() as relay:
        with _envelopes(relay) as waits:
            used, begun = processor_seconds(relay.process), time.perf_counter()
            await relay.fill(pool, count, rng)
            await relay.wait()
            used = processor_seconds(relay.process) - used
            yield Figure(
                "all is on the map after", count, "s", time.perf_counter() - begun
            )
        yield Figure("CPU for each contribution", count, "ms", 1000 * used / count)
        yield Figure(
            "peak RSS of the largest process", count, "MB", peak_memory(relay.process)
        )
        yield spread(
            "meanwhile, from a write until the relay has it", count, "ms", waits
        )
        size = await relay.sql.fetchval(_SIZE)
        yield Figure("disk for each contribution", count, "B", size / count)
        nodes = await relay.sql.fetchval("SELECT count(*) FROM collective_node")
        yield Figure("collective nodes", count, "", nodes)
        largest = await read_highlights(relay.sql, 1, "strong")
        yield Figure("circles of the strongest", count, "", largest[0].node.circles)
        async for figure in searches(relay, real, count, rng):
            yield figure
        circle = await relay.found("one more")
        await relay.bring(
            circle, ItemKind.CONTRIBUTION, circle.records(pool[:HELD], rng)
        )
        async for figure in _changes(relay, circle, pool[:HELD], count, rng):
            yield figure
        if is_enlarged:
            async for figure in with_large_directory(relay, real, count, rng):
                yield figure


async def _changes(
    relay: RunningRelay,
    circle: MappedCircle,
    said: np.ndarray,
    count: int,
    rng: np.random.Generator,
) -> AsyncIterator[Figure]:
    """Replace one post repeatedly; yield the delays until the circle's topics and the
    collective map are updated.
    """
    size = len(said) * SAYING
    await relay.wait()
    computed, mapped = [], []
    held = "(SELECT fingerprint FROM open_circle WHERE circle_id = $1)"
    for sequence in range(2, _CHANGES + 2):
        before = await relay.sql.fetchval(f"SELECT {held}", circle.id)
        changed = circle.records(said[:1], rng, sequence)[:1]
        await relay.bring(circle, ItemKind.CONTRIBUTION, changed)
        begun = time.perf_counter()
        await relay.wait(f"{held} IS DISTINCT FROM $2", circle.id, before, every=0.02)
        computed.append(time.perf_counter() - begun)
        await relay.wait(every=0.05)
        mapped.append(time.perf_counter() - begun)
        await asyncio.sleep(1)
    yield spread(
        f"a changed thought, in the consensus of {size:,}", count, "s", computed
    )
    yield spread(f"a changed thought of {size:,}, on the map", count, "s", mapped)


async def _full_circle(real: Vectors, count: int) -> AsyncIterator[Figure]:
    """Measure adding a circle of the maximum size to a map of `count` posts."""
    rng = np.random.default_rng(1)
    pool = _pool(real, count, rng)
    said = np.concatenate((pool, subjects(real, _FULL[1], rng)))[: _FULL[1]]
    async with running_relay("--workers", "0") as relay:
        with relay.working(2):
            await relay.fill(pool, count, rng)
            await relay.wait()
        circle = await relay.found("full", _FULL[0])
        await relay.bring(circle, ItemKind.CONTRIBUTION, circle.records(said, rng))
        begun, size = time.perf_counter(), _FULL[1] * SAYING
        with relay.working(1) as (worker,):
            done = "(SELECT contributions FROM open_circle WHERE circle_id = $1) = $2"
            await relay.wait(done, circle.id, size)
            yield Figure(
                f"first consensus of {size:,}", count, "s", time.perf_counter() - begun
            )
            async for figure in _changes(relay, circle, said, count, rng):
                yield figure
            peak = max(peak_memory(worker), peak_memory(relay.process))
            yield Figure(f"peak RSS with a circle of {size:,}", count, "MB", peak)


@contextmanager
def _envelopes(relay: RunningRelay) -> Iterator[list[float]]:
    """Make a device write twice a second; yield a list that collects the milliseconds
    until each write reaches the relay.
    """
    waits: list[float] = []
    is_over = threading.Event()

    def write(device: DaemonProcess) -> None:
        while not is_over.wait(0.5):
            node = device.ask("PUT", "/v1/nodes/mill", {"label": f"Mill {len(waits)}"})
            begun = time.perf_counter()
            while not node["sync"].get("at_relays"):
                time.sleep(0.003)
                node = device.ask("GET", "/v1/nodes/mill")
            waits.append(1000 * (time.perf_counter() - begun))

    initialise(relay.folder / "laptop", "laptop", "key-file", None)
    with DaemonProcess(relay.folder / "laptop", embeddings=False) as laptop:
        laptop.ask("POST", "/v1/relays", {"address": relay.invitation})
        time.sleep(2)
        writing = threading.Thread(target=write, args=(laptop,))
        writing.start()
        try:
            yield waits
        finally:
            is_over.set()
            writing.join()


if __name__ == "__main__":
    main()
