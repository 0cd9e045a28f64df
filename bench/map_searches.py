"""Measures searches in a collective map, also with the cells of a billion posts."""

import asyncio
import os
import time
from collections.abc import AsyncIterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from statistics import fmean
from typing import Final
from unittest.mock import patch

import numpy as np

from bench.mapped_circles import region, subjects
from bench.report import Figure, spread
from bench.running_relay import HELD, RelayMeter, RunningRelay, peak_memory
from consensus.collective.cells import COPIES, closest
from consensus.collective.centre_tree import MAX_CHILDREN, root_of
from consensus.embedding.published_models import ENGLISH
from crdt.circle_records.items import ItemKind
from crdt.index.quantised_vectors import Vectors, quantise
from daemon.circles.publishing import asking_map
from daemon.embeddings.meaning import Embedding
from relay.collective import branching, cell_tables
from relay.collective.directory import CellDirectory
from relay.collective.node_tables import NODE_COLUMNS, cell_node
from relay.collective.reading import NearQuery, count_cells, read_nearest
from relay.database.connecting import connect
from relay.server.workers import ONE_THREAD
from transport.relay.relay_address import parse_relay_address

CELLS_OF_A_BILLION: Final = 279_000
_QUESTIONS: Final = 200
_NEAR: Final = 20
_PLACED: Final = 2_000
_WIDE_CIRCLES: Final = 20


async def searches(
    relay: RunningRelay, real: Vectors, count: int, rng: np.random.Generator
) -> AsyncIterator[Figure]:
    """Yield the latency, recall and traffic of searches in the collective map."""
    rows = await relay.sql.fetch(f"SELECT {NODE_COLUMNS} FROM collective_node")
    nodes = [*{(node := cell_node(*row).node).id: node for row in rows}.values()]
    vectors = [each.vector for each in nodes]
    questions = _vectors(region(real), _QUESTIONS, rng)
    directory, took, shares = CellDirectory(), [], []
    for vector in questions:
        begun = time.perf_counter()
        query = NearQuery(ENGLISH.tag, vector, _NEAR)
        found = await read_nearest(relay.sql, directory, query)
        took.append(1000 * (time.perf_counter() - begun))
        best = {nodes[at].id for at, _ in closest(vector, vectors, _NEAR)}
        shares.append(len(best & {each.node.id for each, _ in found}) / len(best))
    yield Figure("cells", count, "", await count_cells(relay.sql, [ENGLISH.tag]))
    yield spread(f"{_NEAR} nearest collective nodes", count, "ms", took)
    yield Figure("their recall", count, "", fmean(shares))
    yield spread("traffic of wisdom", count, "MB", await _wisdom(relay, questions[:10]))


async def with_large_directory(
    relay: RunningRelay, real: Vectors, count: int, rng: np.random.Generator
) -> AsyncIterator[Figure]:
    """Add many empty cells to a collective map; then measure searches, the assignment
    of vectors to cells, and memory.
    """
    await _enlarge(relay, real, rng)
    async for figure in searches(relay, real, count, rng):
        yield figure
    with (
        patch.dict(os.environ, ONE_THREAD),  # as a worker runs
        ProcessPoolExecutor(1, get_context("spawn")) as worker,
    ):
        placing = worker.submit(_placing, relay.dsn, _vectors(real, _PLACED, rng))
        took = await asyncio.wrap_future(placing)
    yield spread("placing a node, the first 100 of a process", count, "ms", took[:100])
    yield spread("placing a node", count, "ms", took[_PLACED // 2 :])
    # Subjects from everywhere fill the worker's cache of branches.
    for number in range(_WIDE_CIRCLES):
        circle = await relay.found(f"wide {number}")
        records = circle.records(subjects(real, HELD, rng), rng)
        await relay.bring(circle, ItemKind.CONTRIBUTION, records)
    await relay.wait()
    peak = peak_memory(relay.process)
    yield Figure("peak RSS of the largest process, with them", count, "MB", peak)


def _placing(dsn: str, vectors: Sequence[bytes]) -> list[float]:
    """Return the ms to find the cells of each vector, one at a time."""

    async def place() -> list[float]:
        sql, directory, took = await connect(dsn), CellDirectory(), []
        for vector in vectors:
            begun = time.perf_counter()
            await directory.nearest(sql, ENGLISH.tag, [vector], COPIES)
            took.append(1000 * (time.perf_counter() - begun))
        await sql.close()
        return took

    return asyncio.run(place())


async def _enlarge(
    relay: RunningRelay, real: Vectors, rng: np.random.Generator
) -> None:
    """Add cells around real vectors, and make the tree anew as an upgrade does."""
    sql, model = relay.sql, ENGLISH.tag
    present = "SELECT cell_id, centre FROM cell WHERE model = $1 AND NOT is_split"
    cells = {row["cell_id"]: row["centre"] for row in await sql.fetch(present, model)}
    taken = {cell for (cell,) in await sql.fetch("SELECT cell_id FROM cell")}
    added: dict[int, bytes] = {}
    while missing := CELLS_OF_A_BILLION - len(cells) - len(added):
        for centre in _vectors(real, min(missing, 10_000), rng):
            if (cell := next(cell_tables.possible_ids(centre))) not in taken:
                added[cell] = centre
    await sql.copy_records_to_table(
        "cell",
        columns=("cell_id", "model", "centre"),
        records=[(cell, model, centre) for cell, centre in added.items()],
    )
    async with sql.transaction():  # so that the relay's worker leaves the root alone
        await sql.execute("DELETE FROM branch; ANALYZE cell")
        await branching.add_root(sql, model, cells | added)
        await branching.split_upwards(sql, root_of(model), MAX_CHILDREN)
    await relay.wait()


async def _wisdom(relay: RunningRelay, questions: Sequence[bytes]) -> list[float]:
    """Return the traffic of each `wisdom` query in MB, including its
    preview request.
    """
    meter, sizes = RelayMeter(relay), []
    async with await asyncio.start_server(meter.serve, "127.0.0.1", 0) as server:
        address = parse_relay_address(f"127.0.0.1:{server.sockets[0].getsockname()[1]}")
        asked = asking_map.MapRelay(address, None)
        for vector in questions:
            before = meter.reading()
            cells = await asking_map.count_cells(asked, ENGLISH.tag)
            await asking_map.nodes_near(
                asked, Embedding(vector, ENGLISH.tag), _NEAR, cells
            )
            sizes.append(meter.reading().since(before).kilobytes / 1000)
    return sizes


def _vectors(real: Vectors, count: int, rng: np.random.Generator) -> list[bytes]:
    return [row.tobytes() for row in quantise(subjects(real, count, rng))]
