"""Measures a relay with many mapped circles: `python -m bench.collective_map FOLDER`.

The relay, its workers and its database are real processes with default settings.
Circles bring signed records as devices do. Only their founding is put into the
database: one address may found few.
A million contributions take a quarter of an hour.
"""

import asyncio
import os
import re
import signal
import subprocess
import sys
import threading
import time
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final
from urllib.parse import quote

import numpy as np

from bench.cells import real_texts_parser, real_vectors
from bench.mapped_circles import SAYING, MappedCircle, subjects
from bench.process import PROGRAM, DaemonProcess
from bench.report import Figure, machine, spread
from consensus.embedding.published_models import ENGLISH
from crdt.circle_records.items import ItemKind, ItemName
from crdt.index.quantised_vectors import Vectors, quantise
from crdt.roster.circle_roster import ReadingRelay
from daemon.home.setup import initialise
from relay.collective.directory import CellDirectory
from relay.collective.reading import NearQuery, count_cells, read_nearest
from relay.database.connecting import PostgresConnection, connect
from relay.open_circles.record_tables import NewCircle, add_circle
from relay.open_circles.work import WorkKind
from relay.server.relay_home import RelayHome
from transport.relay.relay_address import parse_relay_invitation
from transport.relay.sharing import visiting_open_relay

_MEMBERS, _HELD = 10, 100
"""Of each of the many circles: its people, and its subjects."""
_HOLDERS: Final = 5
"""So many circles have a subject, on average."""
_FULL: Final = 128, 6_400
_CHANGES: Final = 10
_QUESTIONS: Final = 50
_SMALL: Final = 100_000
_DONE: Final = f"NOT EXISTS (SELECT FROM job WHERE kind <> {WorkKind.INDEX})"
_SIZE: Final = (
    "SELECT sum(pg_total_relation_size(oid))::float8 FROM pg_class"
    " WHERE relkind = 'r' AND relnamespace = 'open_circles'::regnamespace"
)


def main() -> None:
    """Measure and print the figures."""
    parser = real_texts_parser("bench.collective_map")
    parser.add_argument("--sizes", default=f"{_SMALL},1000000")
    parser.add_argument("--cases", default="sizes,workers,full")
    arguments = parser.parse_args()
    real = real_vectors(parser, arguments)
    sizes = [int(each) for each in arguments.sizes.split(",")]
    sys.stdout.write(machine() + "\n")
    asyncio.run(_print(real, sizes, arguments.cases.split(",")))


async def _print(real: Vectors, sizes: Sequence[int], cases: Sequence[str]) -> None:
    runs = {
        "sizes": [_at_size(real, size) for size in sizes],
        "workers": [_workers(real, sizes[0])],
        "full": [_full_circle(real, sizes[0])],
    }
    for run in (run for case in cases for run in runs[case]):
        async for figure in run:
            sys.stdout.write(figure.line() + "\n")
            sys.stdout.flush()


class _Relay:
    """A relay that runs, and a connection with its database."""

    def __init__(self, folder: Path, process: int, invitation: str) -> None:
        self.folder, self.process, self.invitation = folder, process, invitation
        self.address = parse_relay_invitation(invitation).address
        database = folder / "relay" / "database"
        password, host = (database / "password").read_text(), database / "socket"
        self.dsn = (
            f"postgresql://relay:{password}@/postgres?host={quote(str(host), safe='')}"
        )
        self.sql: PostgresConnection

    async def found(self, name: str, members: int) -> MappedCircle:
        """Put a circle with a sponsor of its own on the map."""
        key = RelayHome(self.folder / "relay").keys().public_key
        circle = MappedCircle(
            name, members, ReadingRelay(str(self.address), key, is_on_map=True)
        )
        await add_circle(
            self.sql, NewCircle(circle.id, circle.founding, name, 0, os.urandom(32))
        )
        await self.bring(circle, ItemKind.STATEMENT, circle.statements)
        return circle

    async def bring(
        self, circle: MappedCircle, kind: ItemKind, items: Sequence[bytes]
    ) -> None:
        """Bring items as a device does."""
        by_id = {os.urandom(32): each for each in items}

        async def load(ids: Sequence[bytes]) -> Sequence[bytes]:
            return [by_id[each] for each in ids]

        async with visiting_open_relay(self.address) as visit:
            await visit.open(circle.founding)
            await visit.bring(kind, [ItemName(0, each) for each in by_id], load)

    async def fill(
        self, pool: np.ndarray, count: int, rng: np.random.Generator
    ) -> None:
        """Bring so many contributions, in circles of a thousand."""
        for number in range(count // (_HELD * SAYING)):
            circle = await self.found(f"circle {number}", _MEMBERS)
            said = pool[rng.choice(len(pool), _HELD, replace=False)]
            await self.bring(circle, ItemKind.CONTRIBUTION, circle.records(said, rng))

    async def wait(
        self,
        condition: str = _DONE,
        *values: object,
        every: float = 0.2,
    ) -> None:
        """Wait until something holds in the database; by default: work is done."""
        while not await self.sql.fetchval(f"SELECT {condition}", *values):  # noqa: ASYNC110  # another process
            await asyncio.sleep(every)

    @contextmanager
    def working(self, count: int) -> Iterator[list[int]]:
        """Add workers until the block ends; yield their process ids."""
        variables = {**os.environ, "FRACTALITY_RELAY_DSN": self.dsn}
        command = (*PROGRAM, "relay", "work")
        workers = [
            subprocess.Popen(command, env=variables, stderr=subprocess.DEVNULL)
            for _ in range(count)
        ]
        try:
            yield [each.pid for each in workers]
        finally:
            for each in workers:
                each.terminate()
                each.wait()


@asynccontextmanager
async def _relay(*flags: str) -> AsyncIterator[_Relay]:
    async with AsyncExitStack() as stack:
        folder = Path(
            stack.enter_context(TemporaryDirectory(prefix="fractality-bench-"))
        )
        relay = stack.enter_context(_started(folder, flags))
        relay.sql = await connect(relay.dsn)
        stack.callback(relay.sql.terminate)
        yield relay


@contextmanager
def _started(folder: Path, flags: Sequence[str]) -> Iterator[_Relay]:
    folder.chmod(0o755)  # the database may run under another account
    place = "--folder", str(folder / "relay"), "--host", "127.0.0.1", "--port", "0"
    command = (*PROGRAM, "relay", "run", "--open-circles", *place, *flags)
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None
        try:
            said = next(line for line in process.stdout if "relay add" in line)
            yield _Relay(folder, process.pid, said.split()[-1])
        finally:
            process.send_signal(signal.SIGTERM)


def _pool(real: Vectors, count: int, rng: np.random.Generator) -> np.ndarray:
    return subjects(real, max(_HELD, count // SAYING // _HOLDERS), rng)


async def _at_size(real: Vectors, count: int) -> AsyncIterator[Figure]:
    """Fill a relay while a device uses it, then ask its map."""
    rng = np.random.default_rng(1)
    pool = _pool(real, count, rng)
    async with _relay() as relay:
        with _envelopes(relay) as waits:
            used, begun = _processor_seconds(relay.process), time.perf_counter()
            await relay.fill(pool, count, rng)
            await relay.wait()
            used = _processor_seconds(relay.process) - used
            yield Figure(
                "all is on the map after", count, "s", time.perf_counter() - begun
            )
        yield Figure("CPU for each contribution", count, "ms", 1000 * used / count)
        yield Figure(
            "peak RSS of the largest process", count, "MB", _peak(relay.process)
        )
        yield spread(
            "meanwhile, from a write until the relay has it", count, "ms", waits
        )
        size = await relay.sql.fetchval(_SIZE)
        yield Figure("disk for each contribution", count, "B", size / count)
        nodes = await relay.sql.fetchval("SELECT count(*) FROM collective_node")
        yield Figure("collective nodes", count, "", nodes)
        async for figure in _searches(relay, real, count, rng):
            yield figure
        circle = await relay.found("one more", _MEMBERS)
        await relay.bring(
            circle, ItemKind.CONTRIBUTION, circle.records(pool[:_HELD], rng)
        )
        async for figure in _changes(relay, circle, pool[:_HELD], count, rng):
            yield figure


async def _searches(
    relay: _Relay, real: Vectors, count: int, rng: np.random.Generator
) -> AsyncIterator[Figure]:
    cells = await count_cells(relay.sql, [ENGLISH.tag])
    directory, took, shares = CellDirectory(), [], []
    for row in quantise(subjects(real, _QUESTIONS, rng)):
        query = NearQuery(ENGLISH.tag, row.tobytes(), 20)
        begun = time.perf_counter()
        found = await read_nearest(relay.sql, directory, query)
        took.append(1000 * (time.perf_counter() - begun))
        everywhere = NearQuery(ENGLISH.tag, row.tobytes(), 20, cells)
        best = {
            each.node.id
            for each, _ in await read_nearest(relay.sql, directory, everywhere)
        }
        shares.append(len(best & {each.node.id for each, _ in found}) / len(best))
    yield Figure("cells", count, "", cells)
    yield spread("20 nearest collective nodes", count, "ms", took)
    yield Figure(
        "their recall, with these made-up vectors", count, "", float(np.mean(shares))
    )


async def _changes(
    relay: _Relay,
    circle: MappedCircle,
    said: np.ndarray,
    count: int,
    rng: np.random.Generator,
) -> AsyncIterator[Figure]:
    """Change one thought of a circle at a time."""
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


async def _workers(real: Vectors, count: int) -> AsyncIterator[Figure]:
    """Let one worker, then two, do the same work that waits."""
    took = []
    for workers in (1, 2):
        rng = np.random.default_rng(1)
        async with _relay("--workers", "0") as relay:
            await relay.fill(_pool(real, count, rng), count, rng)
            begun = time.perf_counter()
            with relay.working(workers):
                await relay.wait()
                took.append(time.perf_counter() - begun)
        yield Figure(f"all computed by {workers} workers", count, "s", took[-1])
    yield Figure("two workers against one", count, "times", took[0] / took[1])


async def _full_circle(real: Vectors, count: int) -> AsyncIterator[Figure]:
    """Add the largest circle to a map of so many contributions."""
    rng = np.random.default_rng(1)
    pool = _pool(real, count, rng)
    said = np.concatenate((pool, subjects(real, _FULL[1], rng)))[: _FULL[1]]
    async with _relay("--workers", "0") as relay:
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
            peak = max(_peak(worker), _peak(relay.process))
            yield Figure(f"peak RSS with a circle of {size:,}", count, "MB", peak)


@contextmanager
def _envelopes(relay: _Relay) -> Iterator[list[float]]:
    """Let a device write twice a second; yield the ms until the relay has each."""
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


def _family(process: int) -> Iterator[int]:
    """Yield a process and all below it."""
    yield process
    with suppress(OSError):  # it has just ended
        for task in Path(f"/proc/{process}/task").iterdir():
            for child in (task / "children").read_text().split():
                yield from _family(int(child))


def _processor_seconds(process: int) -> float:
    """Return what a relay has used, with its workers and its database."""
    ticks = 0
    for each in _family(process):
        with suppress(OSError):
            fields = Path(f"/proc/{each}/stat").read_text().rpartition(")")[2].split()
            ticks += sum(map(int, fields[11:15]))
    return ticks / os.sysconf("SC_CLK_TCK")


def _peak(process: int) -> float:
    """Return the largest peak of memory among a process and all below it, in MB."""
    peaks = [0]
    for each in _family(process):
        with suppress(OSError):
            status = Path(f"/proc/{each}/status").read_text()
            peaks += map(int, re.findall(r"VmHWM:\s+(\d+)", status))
    return max(peaks) * 1024 / 1e6


if __name__ == "__main__":
    main()
