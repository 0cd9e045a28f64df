"""Devices with circles in stores of their own, that reach each other by name alone.

Nobody listens on any port: questions about joining are carried by the test, and no
links come of the addresses that these devices tell.
"""

import secrets
from collections.abc import AsyncIterator, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, field
from pathlib import Path

from consensus.rule.parameters import Preset
from crdt.keys.identity import Identity
from crdt.store.database import Database
from daemon.circles.boxes.circle_relays import KnownAllowances
from daemon.circles.members.circle import Circle
from daemon.circles.members.circles import Circles
from daemon.circles.members.joining import HANDLER_NAME, JoinCircleDeps
from daemon.circles.members.participation import ParticipationDeps
from daemon.sync.connections.calling import ENROL, SIGNAL
from daemon.sync.store_and_forward.box_client import ReachBox, reaching_as
from tests.support.circles.clocks import clocks_of
from tests.support.circles.people import person
from tests.support.circles.records import DirectStore
from tests.support.replicas.replicas import START_MS, STORE_KEY
from transport.addresses import Address
from transport.dialing.endpoint import PostError, PostFailure
from transport.links.ice_servers import IceServers

WEEK = 604_800
PORTS = {"ada": 1, "ben": 2, "cleo": 3, "dan": 4}


async def silent(sealed: bytes, source: str) -> bytes | None:
    """Answer nothing, as a space does to offers that are not for it."""


@asynccontextmanager
async def homes(folder: Path, *names: str) -> AsyncIterator[list[Home]]:
    """Run a device of each person; names are `person` or `person device`."""
    net = Net()
    async with AsyncExitStack() as stack:
        made = []
        for name in names:
            whose, _, device = name.partition(" ")
            home = Home(folder / name, net, whose, device or "phone")
            made.append(await stack.enter_async_context(home.running()))
        yield made


async def founded(home: Home) -> Circle:
    """Let a person found a circle."""
    return await home.circles.found("mill", Preset.BROAD, home.name)


async def ticket(circle: Circle, uses: int = 1, seconds: int = WEEK) -> str:
    """Return a ticket of a circle."""
    return (await circle.invite(uses, seconds))[0]


@dataclass
class Net:
    """Carries questions to whoever listens at a port."""

    homes: dict[int, Home] = field(default_factory=dict)
    is_lossy: Callable[[], bool] = lambda: False
    """Whether the next answer is lost."""
    asked: int = 0

    async def post(self, address: Address, name: str, body: bytes) -> bytes:
        """Carry a question, and bring its answer."""
        self.asked += 1
        home = self.homes.get(address.port)
        if home is None:
            raise PostError(PostFailure.UNREACHABLE)
        answer = await home.ask(body, name)
        if answer is None or self.is_lossy():
            raise PostError(PostFailure.SILENT)
        return answer


@dataclass
class Home:
    """A device of a person."""

    folder: Path
    net: Net
    name: str
    device: str = "phone"
    now_ms: int = START_MS
    circles: Circles = field(init=False)
    store: DirectStore = field(init=False)
    told: int = 0
    """How often the person's other devices were to be told something."""
    places: tuple[str, ...] = ()
    """Where the device is besides."""
    allowed: KnownAllowances = field(default_factory=dict)
    """The relays of the person."""
    reach: ReachBox = field(default_factory=lambda: reaching_as(None))
    leave_seconds: float = 20.0
    """How long relays have to take a request."""

    @property
    def identity(self) -> Identity:
        """Who the device is."""
        return person(self.name, self.device)

    async def ask(self, body: bytes, name: str = HANDLER_NAME) -> bytes | None:
        """Return what the endpoint of the device answers."""
        handlers = self.circles.handlers({SIGNAL: silent, ENROL: silent})
        return await handlers[name](body, "192.0.2.1")

    @asynccontextmanager
    async def running(self) -> AsyncIterator[Home]:
        """Open the store and take part."""
        self.folder.mkdir(exist_ok=True)
        port = PORTS[self.name]
        with Database(self.folder, STORE_KEY) as database:
            self.store = DirectStore(database.writer)
            self.circles = Circles(
                self.identity,
                self.store,
                self._deps(port),
                join_deps=JoinCircleDeps(
                    secrets.token_bytes,
                    self.net.post,
                    repeat_seconds=0,
                    leave_seconds=self.leave_seconds,
                ),
            )
            async with self.circles:
                self.net.homes[port] = self
                yield self
                self.net.homes.pop(port, None)

    def _deps(self, port: int) -> ParticipationDeps:
        def announce() -> None:
            self.told += 1

        return ParticipationDeps(
            clocks=clocks_of(lambda: self.now_ms),
            servers=IceServers(),
            addresses=lambda: (f"127.0.0.1:{port}", *self.places),
            announce=announce,
            relays=lambda: self.allowed,
            reach_box=self.reach,
        )
