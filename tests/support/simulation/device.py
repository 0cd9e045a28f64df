"""A simulated device of a space: the sessions that ship, on a replica that takes time.

At every step is checked that a peer knows nothing to be durable that is not, and that
nobody is given more than was agreed.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Final, Protocol

from crdt.ids import DeviceId, SpaceId
from tests.support.simulation.network import SimLink, SimNet
from tests.support.simulation.process import SimMachine, SimProcess
from tests.support.simulation.replica import New, SimReplica
from transport.space_sync.actions import (
    Checkpoint,
    Compared,
    EndCause,
    Holdings,
    KeepCheckpointParts,
    LoadedPart,
    MemberStatus,
    News,
    NotAccepted,
    RosterState,
    SessionName,
)
from transport.space_sync.exchange import Exchange, StoredEnvelopes
from transport.space_sync.frames import (
    CheckpointPart,
    Condition,
    Envelopes,
    Frame,
    PartialCheckpoint,
    RefusalCode,
    SideFrame,
    decode,
    encode,
)
from transport.space_sync.sending import WINDOW_BYTES
from transport.space_sync.session import SyncSession

NOON_MS: Final = 1_800_000_000_000
HOURS_MS: Final = 5 * 3_600_000
SPACE: Final = SpaceId(b"space of a swarm")
Twist = Callable[[Frame], list[Frame]]
"""What a dishonest device makes of a frame that it should send."""


def device_id(number: int) -> DeviceId:
    """Return the id of the device with this number."""
    return DeviceId(number.to_bytes() * 16)


class Judge(Protocol):
    """Who knows all devices of a swarm."""

    liars: set[DeviceId]
    """The devices that do not as they should."""

    def has_partial_graph(self) -> bool:
        """Whether some device shows more than its vector says."""

    def is_honest(self, device: DeviceId) -> bool:
        """Whether a device does as it should."""

    def check_durable(self, device: DeviceId, vector: Mapping[DeviceId, int]) -> None:
        """Fail unless a device holds what it is said to hold."""

    def check_end(self, me: DeviceId, peer: DeviceId, cause: EndCause) -> None:
        """Fail if a session had no reason to end."""


class SimDevice[Replica: SimReplica](SimMachine["SpaceProcess[Replica]"]):
    """One device of a swarm."""

    def __init__(self, net: SimNet, judge: Judge, replica: Replica) -> None:
        super().__init__(net, replica.me)
        self.judge: Final = judge
        self.replica: Final = replica
        self.wall_ms: Final = NOON_MS + net.dice.randrange(-HOURS_MS, HOURS_MS)
        """Its wall clock when the simulation began."""
        self.twist: Twist | None = None

    @property
    def sessions(self) -> Mapping[DeviceId, SpaceSession[Replica]]:
        """The newest session with each peer."""
        return {} if self.process is None else self.process.sessions

    def boot(self) -> SpaceProcess[Replica]:
        return SpaceProcess(self)

    def crash(self) -> None:
        super().crash()
        self.replica.crash()

    def write(self, size: int) -> None:
        """Write something, if the device may; peers hear of it if it runs."""
        if self.replica.standing(self.me) is MemberStatus.REMOVED:
            return
        new = self.replica.write(bytes(size))
        if self.process is not None:
            self.process.advance(new)

    def state(self, kind: str, device: DeviceId, cut: int = 0) -> None:
        """Make a statement about a device; peers hear of it if this one runs."""
        self.replica.state(kind, device, cut)
        self.learn(())

    def learn(self, statements: Sequence[bytes]) -> None:
        """Take statements; peers hear of them if the device runs."""
        self.replica.receive_statements(statements)
        if self.process is not None:
            self.process.roster_changed()


class SpaceProcess[Replica: SimReplica](SimProcess):
    """A session on each link, of which the newest with a peer hears what is new."""

    def __init__(self, device: SimDevice[Replica]) -> None:
        super().__init__(device.net, device.me)
        self.device: Final = device
        self.sessions: Final[dict[DeviceId, SpaceSession[Replica]]] = {}
        self.giver: DeviceId | None = None
        """Who gives a checkpoint."""

    def advance(self, new: Sequence[New]) -> None:
        """Let every peer have what became durable."""
        holdings = self.device.replica.holdings()
        for each in list(self.sessions.values()):
            each.exchange.advanced(new, holdings)

    def roster_changed(self) -> None:
        """Let every session know what the roster has become, and what it changed."""
        self.advance(())
        for peer, each in list(self.sessions.items()):
            each.exchange.roster_changed(self.device.replica.roster(peer))

    def checkpoint_over(self) -> None:
        """Let another device give a checkpoint."""
        self.giver = None
        for each in list(self.sessions.values()):
            each.exchange.checkpoint_possible()

    async def converse(self, link: SimLink) -> None:
        peer, device = link.peer, self.device
        session = self.sessions[peer] = SpaceSession(self, link)
        try:
            await self.ask(lambda: None)
            cause = await session.exchange.run(self.net.now_ms + device.wall_ms)
            device.judge.check_end(self.me, peer, cause)
        finally:
            if self.sessions.get(peer) is session:
                del self.sessions[peer]
                if self.giver == peer:
                    self.checkpoint_over()


class SpaceSession[Replica: SimReplica]:
    """One session, and the replica as it sees it."""

    def __init__(self, process: SpaceProcess[Replica], link: SimLink) -> None:
        process.serial += 1
        device, now_ms = process.device, process.net.now_ms
        me, self.peer = device.me, link.peer
        run = device.starts.to_bytes(8)
        self.core: Final = SyncSession(
            SessionName(SPACE, me, self.peer, run, process.serial),
            device.replica.holdings(),
            device.replica.roster(self.peer),
            Condition.READY,
            now_ms,
        )
        self.exchange: Final = Exchange(
            self.core, link, self, lambda: process.net.now_ms
        )
        self.verdict: bool | None = None
        """Whether both show the same, when they last looked."""
        self._process = process
        self._device = device
        self._replica = device.replica
        self._checkpoint: list[bytes] = []
        self._waiting_bytes = 0
        """What arrived and the store has not dealt with."""
        self._was_removed = device.replica.standing(self.peer) is MemberStatus.REMOVED
        """Whether this device knew the peer to be removed when the session began."""
        self._late_bytes = 0
        """What was given to the peer after its removal was known."""
        self._refused: set[DeviceId] = set()
        """Devices of which something was refused here."""
        link.say, link.hear = self._say, self._hear

    async def keep(self, envelopes: Sequence[bytes]) -> StoredEnvelopes:
        def store() -> StoredEnvelopes:
            self._waiting_bytes -= sum(map(len, envelopes))
            statements = len(self._replica.statements)
            new, refusals = self._replica.receive(envelopes)
            if len(self._replica.statements) > statements:
                self._process.roster_changed()
            self._process.advance(new)
            return StoredEnvelopes(self._replica.holdings(), len(new), refusals)

        return await self._process.ask(store)

    async def load(self, device: DeviceId, after: int, max_bytes: int) -> list[bytes]:
        return await self._process.ask(
            lambda: self._replica.after(device, after, max_bytes)
        )

    async def keep_statements(self, statements: Sequence[bytes]) -> RosterState:
        def store() -> RosterState:
            self._replica.receive_statements(statements)
            self._process.roster_changed()
            return self._replica.roster(self.peer)

        return await self._process.ask(store)

    async def load_statements(self, hashes: Sequence[bytes]) -> list[bytes]:
        return await self._process.ask(
            lambda: [self._replica.statements[each] for each in hashes]
        )

    async def note_acknowledged(self, vector: Mapping[DeviceId, int]) -> None:
        self._device.judge.check_durable(self.peer, vector)
        if not self._process.is_over:
            self._replica.note(self.peer, vector)

    async def write_checkpoint(self, partial: PartialCheckpoint | None) -> Checkpoint:
        self._checkpoint = await self._process.ask(self._replica.checkpoint)
        return Checkpoint(bytes(16), 0, 1)

    async def load_checkpoint_part(self, checkpoint: bytes, index: int) -> LoadedPart:
        part = await self._process.ask(lambda: self._checkpoint[index])
        # As if the rest was still being written.
        return LoadedPart(part, min(index + 2, len(self._checkpoint)))

    async def keep_checkpoint_parts(self, parts: KeepCheckpointParts) -> Holdings:
        # The store works in order, and may do so after the session has ended.
        is_expected = self._process.giver == self.peer
        # One that was refused may still have parts on their way.
        is_expected |= bool(self._device.judge.liars)
        assert is_expected, "two checkpoints come in at once"

        def store() -> Holdings:
            self._replica.install(parts.first, parts.total, parts.parts)
            if parts.end == parts.total:
                self._process.advance(())
                self._process.checkpoint_over()
            return self._replica.holdings()

        return await self._process.ask(store)

    def admit_checkpoint(self) -> bool:
        process = self._process
        process.giver = process.giver or self.peer
        return process.giver == self.peer

    def hand(self, frame: SideFrame) -> None:
        pass

    def report(self, news: News) -> None:
        judge = self._device.judge
        match news:
            case Compared(is_equal):
                self.verdict = is_equal
                is_fine = is_equal or bool(judge.liars) or judge.has_partial_graph()
                assert is_fine, "devices in step show different graphs"
            case NotAccepted(device, _, refusal, is_here=True):
                # What was on its way behind a refused envelope may come to a gap.
                is_fine = refusal is RefusalCode.REMOVED or device in self._refused
                is_fine |= bool(judge.liars)
                assert is_fine, f"an honest device sent {refusal.name}"
                self._refused.add(device)
            case _:
                pass

    def _say(self, encoded: bytes) -> list[bytes]:
        frame = _decoded(encoded)
        if isinstance(frame, Envelopes | CheckpointPart):
            self._check_receiver(len(encoded))
        twist = self._device.twist
        return [encoded] if twist is None else [encode(each) for each in twist(frame)]

    def _check_receiver(self, size: int) -> None:
        """Nothing of the graph goes to whom this device knows to be no member.

        What was on its way when a removal became known may still arrive.
        """
        standing = self._replica.standing(self.peer)
        assert standing is not MemberStatus.STRANGER, "a stranger is given envelopes"
        if standing is MemberStatus.REMOVED:
            self._late_bytes += size
            may_be = 0 if self._was_removed else WINDOW_BYTES
            assert self._late_bytes <= may_be, "a removed device is given envelopes"

    def _hear(self, encoded: bytes) -> None:
        frame = _decoded(encoded)
        if isinstance(frame, Envelopes):
            self._waiting_bytes += sum(map(len, frame.envelopes))
            assert self._waiting_bytes <= WINDOW_BYTES, "more is sent than was agreed"


def _decoded(encoded: bytes) -> Frame:
    frame = decode(encoded)
    assert frame is not None
    return frame
