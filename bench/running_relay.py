"""Runs a relay with open circles for a benchmark, and measures what it spends."""

import asyncio
import os
import re
import signal
import subprocess
from collections import deque
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final
from urllib.parse import quote

import msgspec
import numpy as np

from bench.mapped_circles import SAYING, MappedCircle
from bench.process import PROGRAM
from crdt.circle_records.items import ItemKind
from crdt.roster.circle_roster import ReadingRelay
from relay.database.connecting import PostgresConnection, connect
from relay.open_circles.record_tables import NewCircle, add_circle
from relay.open_circles.work import WorkKind
from relay.server.relay_home import RelayHome
from transport.relay.relay_address import parse_relay_invitation
from transport.relay.sharing import visiting_open_relay

HELD: Final = 100
"""The number of subjects in each generated circle."""
_MEMBERS: Final = 10
_VOTERS: Final = 3
"""The number of voters on each topic."""
_UNVOTED: Final = 20
"""The maximum number of circles that await their topics while the relay is filled."""
_DONE: Final = f"NOT EXISTS (SELECT FROM job WHERE kind <> {WorkKind.INDEX})"
_COMPUTED: Final = "(SELECT contributions FROM open_circle WHERE circle_id = $1) > 0"


class RunningRelay:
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

    async def found(self, name: str, members: int = _MEMBERS) -> MappedCircle:
        """Put a circle with a sponsor of its own on the map."""
        key = RelayHome(self.folder / "relay").keys().public_key
        circle = MappedCircle(
            name, members, ReadingRelay(str(self.address), key, is_on_map=True)
        )
        await add_circle(
            self.sql, NewCircle(circle.id, circle.founding, name, 0, os.urandom(32))
        )
        await self.bring(circle, ItemKind.STATEMENT, ())
        return circle

    async def bring(
        self, circle: MappedCircle, kind: ItemKind, items: Sequence[bytes]
    ) -> None:
        """Upload a circle's records to the relay, as a device does."""
        circle.add(kind, items)
        by_id = {name.id: content for name, content in circle.items[kind].items()}

        async def load(ids: Sequence[bytes]) -> Sequence[bytes]:
            return [by_id[each] for each in ids]

        async with visiting_open_relay(self.address) as visit:
            await visit.open(circle.founding)
            await visit.bring(kind, [*circle.items[kind]], load)

    async def fill(
        self, pool: np.ndarray, count: int, rng: np.random.Generator
    ) -> None:
        """Upload `count` posts in circles of a thousand, and votes on them.

        How many circles have a subject of the pool follows Zipf's law.
        """
        shares = 1 / np.arange(1, len(pool) + 1)
        unvoted = deque[MappedCircle]()
        for number in range(count // (HELD * SAYING)):
            circle = await self.found(f"circle {number}")
            chosen = rng.choice(len(pool), HELD, replace=False, p=shares / shares.sum())
            records = circle.records(pool[chosen], rng)
            await self.bring(circle, ItemKind.CONTRIBUTION, records)
            unvoted.append(circle)
            if len(unvoted) > _UNVOTED:
                await self._vote(unvoted.popleft())
        for circle in unvoted:
            await self._vote(circle)

    async def _vote(self, circle: MappedCircle) -> None:
        await self.wait(_COMPUTED, circle.id, every=0.05)
        nodes = await self.sql.fetch(
            "SELECT node_key, label_id FROM consensus_node WHERE circle_id = $1",
            circle.id,
        )
        votes = [
            circle.vote((at + voter) % _MEMBERS, (*node,), 1)
            for at, node in enumerate(nodes)
            for voter in range(_VOTERS)
        ]
        await self.bring(circle, ItemKind.VOTE, votes)

    async def wait(
        self,
        condition: str = _DONE,
        *values: object,
        every: float = 0.2,
    ) -> None:
        """Wait until an SQL condition holds; by default, until the relay's jobs are
        done.
        """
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
async def running_relay(*flags: str) -> AsyncIterator[RunningRelay]:
    """Run a new relay with an embedded database, until the block ends."""
    async with AsyncExitStack() as stack:
        folder = Path(
            stack.enter_context(TemporaryDirectory(prefix="fractality-bench-"))
        )
        relay = stack.enter_context(_started(folder, flags))
        relay.sql = await connect(relay.dsn)
        stack.callback(relay.sql.terminate)
        yield relay


@contextmanager
def _started(folder: Path, flags: Sequence[str]) -> Iterator[RunningRelay]:
    folder.chmod(0o755)  # the database may run under another account
    place = "--folder", str(folder / "relay"), "--host", "127.0.0.1", "--port", "0"
    command = (*PROGRAM, "relay", "run", "--open-circles", *place, *flags)
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None
        try:
            said = next(line for line in process.stdout if "relay add" in line)
            yield RunningRelay(folder, process.pid, said.split()[-1])
        finally:
            process.send_signal(signal.SIGTERM)


class RelayCost(msgspec.Struct, frozen=True):
    """A relay's resource use: CPU time, traffic and connections."""

    seconds: float
    kilobytes: float
    visits: float

    def since(self, before: RelayCost) -> RelayCost:
        """Return the resource use since an earlier reading."""
        return RelayCost(
            self.seconds - before.seconds,
            self.kilobytes - before.kilobytes,
            self.visits - before.visits,
        )


class RelayMeter:
    """A TCP proxy in front of the relay that measures the relay's resource use."""

    def __init__(self, relay: RunningRelay) -> None:
        self._relay = relay
        self._bytes = self._visits = 0

    def reading(self) -> RelayCost:
        """Return the relay's resource use so far."""
        seconds = processor_seconds(self._relay.process)
        return RelayCost(seconds, self._bytes / 1000, self._visits)

    async def serve(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        """Proxy one connection to the relay."""
        self._visits += 1
        port = int(str(self._relay.address).rpartition(":")[2])
        answers, requests = await asyncio.open_connection("127.0.0.1", port)
        await asyncio.gather(self._copy(reader, requests), self._copy(answers, writer))

    async def _copy(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        with suppress(ConnectionError):
            while data := await reader.read(2**16):
                self._bytes += len(data)
                writer.write(data)
                await writer.drain()
        writer.close()


def _family(process: int) -> Iterator[int]:
    """Yield a process and all its descendants."""
    yield process
    with suppress(OSError):  # it has just ended
        for task in Path(f"/proc/{process}/task").iterdir():
            for child in (task / "children").read_text().split():
                yield from _family(int(child))


def processor_seconds(process: int) -> float:
    """Return the CPU time of a relay, including its workers and its database."""
    ticks = 0
    for each in _family(process):
        with suppress(OSError):
            fields = Path(f"/proc/{each}/stat").read_text().rpartition(")")[2].split()
            ticks += sum(map(int, fields[11:15]))
    return ticks / os.sysconf("SC_CLK_TCK")


def peak_memory(process: int) -> float:
    """Return the largest peak memory among a process and its descendants, in MB."""
    peaks = [0]
    for each in _family(process):
        with suppress(OSError):
            status = Path(f"/proc/{each}/status").read_text()
            peaks += map(int, re.findall(r"VmHWM:\s+(\d+)", status))
    return max(peaks) * 1024 / 1e6
