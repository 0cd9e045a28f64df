"""Devices in one process: real replicas, owners and sessions, links in memory."""

import asyncio
from collections.abc import AsyncIterator, Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from msgspec.structs import replace

from crdt.envelope_log.reader import EnvelopeReader
from crdt.graph.commands import PutNode
from crdt.graph.events import Event
from crdt.ids import DeviceId
from crdt.replica.replica import Replica
from crdt.replica.results import Committed
from crdt.roster.membership import RosterChange
from daemon.core.clocks import Clocks
from daemon.core.writer.owner import Owner
from daemon.sync.devices.checkpoint_spool import CheckpointSpool
from daemon.sync.devices.mesh import Mesh, MeshDeps
from daemon.sync.devices.notices import Notices
from daemon.sync.devices.overview import Overview
from daemon.sync.devices.sessions import Sessions
from daemon.sync.devices.space_view import SpaceView, read_start_state
from daemon.sync.devices.status import PeerStatus
from daemon.sync.devices.sync_port import ReplicaOfPeer, ReplicaOfPeerDeps
from tests.support.links.links import MemoryLink, memory_pair
from tests.support.replicas.replicas import SPACE_KEYS, START_MS, Device, dice
from transport.dialing.reasons import Linked
from transport.links.ice_servers import IceServers
from transport.space_sync.frames import SideFrame


@dataclass
class Station:
    """A device that runs as a daemon runs it, without a way to be dialled."""

    device: Device
    owner: Owner
    view: SpaceView
    sessions: Sessions = field(init=False)
    port_of: Callable[[DeviceId, ReplicaOfPeerDeps], ReplicaOfPeer] = field(init=False)
    told: list[tuple[str, DeviceId]] = field(default_factory=list)
    misled: set[DeviceId] = field(default_factory=set)
    """The devices that reported that they lack a key."""
    heard: list[tuple[DeviceId, SideFrame]] = field(default_factory=list)
    _changed: asyncio.Event = field(default_factory=asyncio.Event)

    @property
    def me(self) -> DeviceId:
        """Its id."""
        return self.device.identity.device

    def tell(self, kind: str, peer: DeviceId) -> None:
        """Take note of what watchers would be told."""
        self.told.append((kind, peer))
        self._wake()

    def hear(self, peer: DeviceId, frame: SideFrame) -> None:
        """Take note of what is said beside the graph."""
        self.heard.append((peer, frame))
        self._wake()

    def committed(self, committed: Committed) -> None:
        """Pass on what became durable."""
        if committed.state is not None:
            self.view.holding = committed.state
            self.sessions.committed(committed)
        self._wake()

    def roster_changed(self, change: RosterChange) -> None:
        """Take note of new statements."""
        self.view.holding = replace(
            self.view.holding, roster=change.roster, lacks_key=change.lacks_key
        )
        self.sessions.statements_changed()

    async def write(self, *keys: str) -> None:
        """Make nodes, in envelopes."""
        await self.owner.write_all([PutNode(key=key, label=key * 10) for key in keys])
        await self.owner.run(Replica.seal)

    def status(self, other: Station) -> PeerStatus:
        """Return how another station stands to this one."""
        member = self.view.member(other.me)
        assert member is not None
        link = "webrtc" if other.me in self.sessions.peers else None
        record = self.view.record(other.me)
        return record.status(member, self.view.this_device, link, Linked(0))  # type: ignore[arg-type]  # mypy widens the literal

    async def wait_for(self, condition: Callable[[], Any]) -> None:
        """Return when a condition holds that is looked at after all that happens."""
        async with asyncio.timeout(60):
            while not condition():
                await self._changed.wait()

    def _wake(self) -> None:
        self._changed.set()
        self._changed = asyncio.Event()


@asynccontextmanager
async def parts_of(
    folder: Path, number: int, tell: Callable[[Committed], None]
) -> AsyncIterator[tuple[Device, MeshDeps]]:
    """Open the store of a device, and what a mesh is built on."""
    device = Device(folder / str(number), number)
    async with AsyncExitStack() as stack:
        replica = stack.enter_context(device.running(clean=False))

        reader = EnvelopeReader(device.database, device.identity.device)
        envelopes = stack.enter_context(reader)
        spool = stack.enter_context(CheckpointSpool(folder))
        threads = ThreadPoolExecutor(1)
        stack.callback(threads.shutdown)
        owner = await stack.enter_async_context(
            Owner(lambda: replica, lambda: START_MS, lambda: 0, tell)
        )
        yield (
            device,
            MeshDeps(
                owner,
                device.identity,
                envelopes,
                threads,
                spool,
                clocks(number),
                IceServers(),
            ),
        )


@asynccontextmanager
async def station(folder: Path, number: int) -> AsyncIterator[Station]:
    """Run a device until the block ends."""

    def tell(committed: Committed) -> None:
        here.committed(committed)

    async with parts_of(folder, number, tell) as (device, parts):
        view = SpaceView(device.identity, SPACE_KEYS, device.replica.state)
        here = Station(device, parts.owner, view)

        def port_of(peer: DeviceId, session: ReplicaOfPeerDeps) -> ReplicaOfPeer:
            return ReplicaOfPeer(
                peer,
                session,
                parts.owner,
                parts.envelopes,
                parts.threads,
                parts.spool,
                lambda: START_MS,
            )

        here.port_of = port_of
        here.sessions = Sessions(
            here.view,
            SPACE_KEYS.space,
            port_of,
            parts.clocks,
            roster_changed=here.roster_changed,
            greeted=lambda _: None,
            key_missing=here.misled.add,
            heard=here.hear,
            tell=here.tell,
        )
        yield here


@dataclass
class Watched:
    """A device with its whole mesh, and all events that it told."""

    mesh: Mesh
    overview: Overview
    owner: Owner
    notices: Notices
    events: list[tuple[int, Event]] = field(default_factory=list)
    _changed: asyncio.Event = field(default_factory=asyncio.Event)

    def committed(self, committed: Committed) -> None:
        """Take note of events, and pass on what became durable."""
        self.events += enumerate(committed.events, committed.first_event)
        self.mesh.committed(committed)
        self._changed.set()
        self._changed = asyncio.Event()

    async def wait_for(self, condition: Callable[[], Any]) -> None:
        """Return when a condition holds that is looked at after each commit."""
        async with asyncio.timeout(60):
            while not condition():
                await self._changed.wait()


@asynccontextmanager
async def watched(folder: Path, number: int) -> AsyncIterator[Watched]:
    """Run a device's mesh, which reaches nobody."""

    def tell(committed: Committed) -> None:
        here.committed(committed)

    async with parts_of(folder, number, tell) as (_, parts):
        notices = Notices()
        mesh = Mesh(parts, await parts.owner.run(read_start_state), tell=notices.tell)
        overview = Overview(mesh, parts.owner, lambda: START_MS, dice("revoke"))
        here = Watched(mesh, overview, parts.owner, notices)
        async with mesh:
            yield here


def clocks(number: int) -> Clocks:
    """Return a wall clock that stands, and one that a session can wait on."""

    def loop_ms() -> int:
        return int(asyncio.get_running_loop().time() * 1000)

    return Clocks(
        lambda: START_MS, loop_ms, loop_ms, dice(f"run {number}"), lambda: 0.5
    )


@dataclass
class Meeting:
    """Two stations with a link, and what is said over it."""

    links: tuple[MemoryLink, MemoryLink]
    tasks: tuple[asyncio.Task[None], asyncio.Task[None]]

    async def over(self) -> None:
        """Return when both ends are done."""
        async with asyncio.timeout(60):
            await asyncio.gather(*self.tasks, return_exceptions=True)


def meet(a: Station, b: Station) -> Meeting:
    """Link two stations."""
    links = memory_pair(a.me, b.me)
    begin = asyncio.ensure_future
    return Meeting(links, (begin(_hold(a, links[0])), begin(_hold(b, links[1]))))


async def _hold(here: Station, link: MemoryLink) -> None:
    try:
        await here.sessions.converse(link)
    finally:
        await link.aclose()
