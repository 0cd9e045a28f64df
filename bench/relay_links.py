"""Measures a whole relay: its process, its database, and devices that use only it."""

import asyncio
import os
import re
import signal
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

import asyncpg

from bench.devices import live_edits, pair, space, wait_until
from bench.generator import batch_lines
from bench.process import PROGRAM, DaemonProcess
from bench.report import Figure, spread
from crdt.keys.identity import new_identity
from crdt.keys.space_keys import new_space_keys
from crdt.roster.authoring import found_space
from crdt.roster.roster import Roster
from crdt.roster.statement import read_statement
from daemon.core.home.setup import initialise
from relay.server.relay_home import RelayHome
from transport.relay.failures import RelayError
from transport.relay.relay_address import RelayAddress, parse_relay_invitation
from transport.relay.visiting import enter
from transport.space_sync.frames import Acknowledge, Condition, Hello, encode

NODES: Final = 100_000
IDLE_DEVICES: Final = 200
"""Each device has a space of its own, which is the relay's costliest case."""
_SETTLE_SECONDS: Final = 5
_MEGABYTE: Final = 1_000_000
_NO_DIRECT_LINK: Final = """
[ice]
is_relay_only = true
[ice.turn]
host = "127.0.0.1"
port = 9
"""
"""All packets have to go through a TURN server that is not there."""


def measure_relay(seed: int, nodes: int = NODES) -> Iterator[Figure]:
    """Yield the sync speed of devices that connect only through a relay, and the
    relay's resource use.
    """
    with _relay() as (folder, invitation, _):
        yield _edits(folder, invitation, seed)
    with _relay() as (folder, invitation, _):
        yield _newcomer(folder, invitation, seed, nodes)
    with _relay() as (folder, invitation, process):
        yield from asyncio.run(_idle(folder / "relay", invitation, process))


@contextmanager
def _relay() -> Iterator[tuple[Path, str, int]]:
    """Run a relay; yield a folder, its address with the code, and its process id."""
    with TemporaryDirectory(prefix="fractality-bench-") as name:
        folder = Path(name)
        folder.chmod(0o755)  # the database may run under another account
        command = (*PROGRAM, "relay", "run", "--folder", str(folder / "relay"))
        with subprocess.Popen(
            (*command, "--host", "127.0.0.1", "--port", "0"),
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            text=True,
        ) as process:
            assert process.stdout is not None
            try:
                said = next(line for line in process.stdout if "relay add" in line)
                yield folder, said.split()[-1], process.pid
            finally:
                process.send_signal(signal.SIGTERM)


def _edits(folder: Path, invitation: str, seed: int) -> Figure:
    """Measure the latency of edits between two devices connected only by a relay."""
    homes = folder / "laptop", folder / "phone"
    initialise(homes[0], "laptop", "key-file", None)
    with DaemonProcess(homes[0]) as laptop:
        laptop.ask("POST", "/v1/relays", {"address": invitation})
        pair(laptop, homes[1])
    for home in homes:
        (home / "config.toml").write_text(_NO_DIRECT_LINK)
    with DaemonProcess(homes[0]) as laptop, DaemonProcess(homes[1]) as phone:
        wait_until(lambda: _is_safe(laptop) and _is_safe(phone))
        edits = live_edits(laptop, phone, seed)
        return spread("edit here, visible there, through a relay", 0, "ms", edits)


def _newcomer(folder: Path, invitation: str, seed: int, nodes: int) -> Figure:
    """Measure a new device's first sync from the relay, with all other
    devices offline.
    """
    initialise(folder / "laptop", "laptop", "key-file", None)
    with DaemonProcess(folder / "laptop") as laptop:
        laptop.stream("/v1/batch", batch_lines(nodes, seed))
        laptop.ask("POST", "/v1/relays", {"address": invitation})
        wait_until(lambda: _is_safe(laptop))
        pair(laptop, folder / "phone")
        time.sleep(1)  # the relay has to learn of the new device
        digest = space(laptop)["digest"]
    started = time.perf_counter()
    with DaemonProcess(folder / "phone") as phone:
        wait_until(lambda: space(phone)["digest"] == digest, every=0.2)
        seconds = time.perf_counter() - started
    return Figure("a new device gets all from a relay alone", nodes, "s", seconds)


def _is_safe(daemon: DaemonProcess) -> bool:
    """Whether a daemon and its relay are in sync in both directions."""
    relays = daemon.ask("GET", "/v1/relays")["items"]
    return bool(relays) and relays[0]["safe"] and not relays[0]["pending_in"]


async def _idle(folder: Path, invitation: str, process: int) -> list[Figure]:
    """Measure the memory of a relay and its database while devices do nothing."""
    address = parse_relay_invitation(invitation).address
    relay = RelayHome(folder).keys().public_key
    database = folder / "database"
    members = [_Member() for _ in range(IDLE_DEVICES)]
    connection = await asyncpg.connect(
        host=str(database / "socket"),
        user="relay",
        database="postgres",
        password=(database / "password").read_text(),
    )
    await connection.executemany(
        "INSERT INTO relay.space (space_id, person_public_key, quota_bytes)"
        " VALUES ($1, $2, 1)",
        [(each.space, each.identity.person_public_key) for each in members],
    )
    await connection.executemany(
        "INSERT INTO relay.statement (space_id, hash, arrival, encoded)"
        " VALUES ($1, $2, 0, $3)",
        [(m.space, m.statement.hash, m.statement.encoded) for m in members],
    )
    await connection.close()
    links = []
    for each in members:
        links.append(asyncio.create_task(each.stay(address, relay)))
        await each.is_linked.wait()
    await asyncio.sleep(_SETTLE_SECONDS)
    if any(link.done() for link in links):
        message = "a link with the relay ended"
        raise RuntimeError(message)
    server = int((database / "data" / "postmaster.pid").read_text().split()[0])
    figures = [
        Figure(f"memory of a relay, {IDLE_DEVICES} idle links", 0, "MB", _pss(process)),
        Figure("the same, with its database", 0, "MB", _pss(process, server)),
    ]
    for link in links:
        link.cancel()
    await asyncio.gather(*links, return_exceptions=True)
    return figures


def _pss(*processes: int) -> float:
    """Return the memory in MB of processes and their children, shared parts once."""
    total = 0
    for process in processes:
        task = Path(f"/proc/{process}/task/{process}/children")
        for each in (process, *map(int, task.read_text().split())):
            rollup = Path(f"/proc/{each}/smaps_rollup").read_text()
            found = re.search(r"^Pss: +(\d+)", rollup, re.MULTILINE)
            total += int(found[1]) if found else 0
    return total * 1024 / _MEGABYTE


class _Member:
    """The only device of a space, with an empty graph."""

    def __init__(self) -> None:
        """Found a space."""
        self.identity = new_identity(os.urandom(32), os.urandom(64), "Ada", "device")
        keys = new_space_keys(os.urandom(32))
        self.space = keys.space
        self.statement = read_statement(found_space(self.identity, keys))
        person = self.identity.person_public_key
        self._roster = Roster.of_space(self.space, person, [self.statement])
        self.is_linked = asyncio.Event()

    async def stay(self, address: RelayAddress, relay: bytes) -> None:
        """Connect to a relay, and keep the connection open and idle."""
        while True:  # a relay admits few visitors of one address in a second
            with suppress(RelayError):
                link = await enter(address, relay, self.space, self.identity)
                break
            await asyncio.sleep(1)
        hello = Hello(
            space=self.space,
            run=bytes(8),
            serial=1,
            roster=self._roster.fingerprint,
            vector={},
            now_ms=0,
            condition=Condition.READY,
        )
        await link.send(encode(hello))
        await link.send(encode(Acknowledge(0, {})))
        while True:
            await link.receive()
            self.is_linked.set()
