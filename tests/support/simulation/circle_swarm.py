"""Simulated devices of a circle: the sessions that ship, on records that take time.

A crash forgets all but the records. Every frame is counted.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from hashlib import sha256
from typing import Final

from crdt.circle_records.items import ItemKind, ItemName
from crdt.ids import DeviceId
from tests.support.circles.session_sides import CIRCLE
from tests.support.simulation.circle_records import SimRecords
from tests.support.simulation.network import SimLink
from tests.support.simulation.process import SimMachine, SimProcess
from tests.support.simulation.swarm import Swarm
from transport.circle_sync.actions import (
    CircleEnd,
    CircleNews,
    CircleSessionName,
    Progress,
)
from transport.circle_sync.exchange import CircleExchange, Kept, Loaded
from transport.circle_sync.frames import (
    MAX_FRAME_BYTES,
    CircleSetState,
    Compare,
    Give,
    decode,
)
from transport.circle_sync.sending import WINDOW_BYTES
from transport.circle_sync.session import CirclePhase, CircleSession
from transport.circle_sync.sorted_names import SortedNames

BENIGN: Final = {CircleEnd.STOPPED, CircleEnd.PEER_LEFT, CircleEnd.STALLED}
"""Why sessions may end."""


class CircleDevice(SimMachine["CircleProcess"]):
    """One device of a simulated circle."""

    def __init__(self, swarm: CircleSwarm, number: int) -> None:
        super().__init__(swarm.net, DeviceId(sha256(number.to_bytes()).digest()[:16]))
        self.swarm: Final = swarm
        self.records: Final = SimRecords(number)

    @property
    def sessions(self) -> Mapping[DeviceId, SimCircleSession]:
        """The newest session with each peer."""
        return {} if self.process is None else self.process.sessions

    def boot(self) -> CircleProcess:
        return CircleProcess(self)

    def make(self, kind: ItemKind, size: int) -> None:
        """Make something; peers hear of it if the device runs."""
        self.swarm.made.append((kind, name := self.records.make(kind, size)))
        if self.process is not None:
            self.process.advance(kind, [name], is_own=True)

    def pause(self, *, is_paused: bool) -> None:
        """Neither give nor take, or go on."""
        self.records.is_paused = is_paused
        self.renew()

    def renew(self) -> None:
        """Tell peers that this device stands otherwise."""
        if self.process is not None:
            self.process.advance(ItemKind.STATEMENT, [], is_own=True)


class CircleProcess(SimProcess):
    """A session on each link, of which the newest with a peer hears what is new."""

    def __init__(self, device: CircleDevice) -> None:
        super().__init__(device.net, device.me)
        self.device: Final = device
        self.sessions: Final[dict[DeviceId, SimCircleSession]] = {}

    def advance(
        self, kind: ItemKind, names: Sequence[ItemName], *, is_own: bool
    ) -> None:
        """Let every peer know what is durable here."""
        for each in list(self.sessions.values()):
            each.exchange.changed(kind, names, is_own=is_own)

    async def converse(self, link: SimLink) -> None:
        session = self.sessions[link.peer] = SimCircleSession(self, link)
        try:
            cause = await session.exchange.run()
            assert cause in BENIGN, f"a session ended: {cause}"
        finally:
            if self.sessions.get(link.peer) is session:
                del self.sessions[link.peer]


class SimCircleSession:
    """One session, and the records as it sees them."""

    def __init__(self, process: CircleProcess, link: SimLink) -> None:
        process.serial += 1
        device, now_ms = process.device, process.net.now_ms
        run = device.starts.to_bytes(8)
        name = CircleSessionName(CIRCLE, device.me, link.peer, run, process.serial)
        self.core: Final = CircleSession(name, "rc1", device.records.state(), now_ms)
        self.exchange: Final = CircleExchange(
            self.core, link, self, lambda: process.net.now_ms
        )
        self._process = process
        self._records = device.records
        self._swarm = device.swarm
        self._progress: Progress | None = None
        self._waiting_bytes = 0
        """What arrived and the records have not dealt with."""
        link.say, link.hear = self._say, self._hear

    @property
    def is_equal(self) -> bool:
        """Whether both hold the same, as far as this side knows."""
        is_told = self._progress is not None and self._progress.is_equal
        return is_told and self.core.phase is CirclePhase.OPEN

    def hello(self) -> CircleSetState:
        return self._records.state()

    async def names(self, kind: ItemKind) -> SortedNames:
        return await self._process.ask(lambda: self._records.names(kind))

    def lacking(self, kind: ItemKind, names: Sequence[ItemName]) -> list[ItemName]:
        return self._records.lacking(kind, names)

    async def load(self, kind: ItemKind, names: Sequence[ItemName]) -> Loaded:
        return await self._process.ask(lambda: self._records.load(kind, names))

    async def keep(self, kind: ItemKind, payload: bytes) -> Kept:
        def store() -> Kept:
            self._waiting_bytes -= len(payload)
            kept, new = self._records.keep(kind, payload)
            if new:
                self._process.advance(kind, new, is_own=False)
            return kept

        return await self._process.ask(store)

    def results_differ(self, here: bytes, there: bytes) -> None:
        assert here == there, "equal sets gave two results"

    def report(self, news: CircleNews) -> None:
        if isinstance(news, Progress):
            self._progress = news

    def _say(self, encoded: bytes) -> list[bytes]:
        assert len(encoded) <= MAX_FRAME_BYTES
        frame = decode(encoded)
        is_last = isinstance(frame, Compare) and not frame.ranges
        self._swarm.frames["CompareEnd" if is_last else type(frame).__name__] += 1
        return [encoded]

    def _hear(self, encoded: bytes) -> None:
        frame = decode(encoded)
        if isinstance(frame, Give):
            self._waiting_bytes += len(frame.payload)
            assert self._waiting_bytes <= WINDOW_BYTES, "more is sent than was agreed"


class CircleSwarm(Swarm[CircleDevice]):
    """Some devices of a circle."""

    def __init__(self, seed: int, size: int) -> None:
        super().__init__(seed)
        self.made: Final[list[tuple[ItemKind, ItemName]]] = []
        self.frames: Final[Counter[str]] = Counter()
        """How many frames of each kind were sent."""
        self.devices.extend(CircleDevice(self, each + 1) for each in range(size))

    def is_in_step(self) -> bool:
        """Whether all hold the same, and know it of their peers."""
        states = [each.records.state().sets for each in self.devices]
        is_same = all(each == states[0] for each in states)
        return (
            is_same
            and self.are_linked(self.devices)
            and all(
                session.is_equal
                for each in self.devices
                for session in each.sessions.values()
            )
        )
