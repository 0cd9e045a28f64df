"""Runs a sync session between two devices of one person, over a link and a replica.

Specification: docs/protocol/sync.md. `transport/session_runner.py` states the rules by
which it runs.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Final, Protocol

import msgspec

from crdt.ids import DeviceId
from transport.link import Link
from transport.session_runner import MAX_WAITING_BYTES, Faults, SessionRunner
from transport.space_sync.actions import (
    Action,
    AdmitCheckpoint,
    Checkpoint,
    End,
    EndCause,
    HandOver,
    Holdings,
    Keep,
    KeepCheckpointParts,
    KeepStatements,
    Load,
    LoadCheckpointPart,
    LoadedPart,
    LoadStatements,
    News,
    NoteAcknowledged,
    Report,
    RosterState,
    Send,
    WriteCheckpoint,
)
from transport.space_sync.frames import (
    BulkFrame,
    CheckpointWanted,
    Condition,
    PartialCheckpoint,
    RefusalCode,
    SideFrame,
    decode,
    encode,
)
from transport.space_sync.session import SyncSession
from transport.space_sync.states import State


class StoredEnvelopes(msgspec.Struct, frozen=True):
    """The result of storing envelopes that a peer sent."""

    holdings: Holdings
    accepted: int
    """How many envelopes were new. They are durable now."""
    refusals: Sequence[tuple[DeviceId, int, RefusalCode]]
    """The first refused envelope of each device, and why it was refused."""


class ReplicaPort(Protocol):
    """The interface through which a session accesses the replica and the daemon.

    Everything is durable when a `keep` method returns, but parts of a checkpoint only
    after the last one. These methods raise `DiskFullError`, or `PeerError` for data
    that no honest peer sends.
    """

    async def keep(self, envelopes: Sequence[bytes]) -> StoredEnvelopes:
        """Validate and store envelopes. Duplicates are neither accepted nor refused."""

    async def load(self, device: DeviceId, after: int, max_bytes: int) -> list[bytes]:
        """Return the envelopes of a device from number `after` + 1 on.

        Return at least one, even if it is larger than `max_bytes`; none if they are
        pruned.
        """

    async def keep_statements(self, statements: Sequence[bytes]) -> RosterState:
        """Validate and store statements."""

    async def load_statements(self, hashes: Sequence[bytes]) -> list[bytes]:
        """Return accepted statements, in the order of `hashes`."""

    async def note_acknowledged(self, vector: Mapping[DeviceId, int]) -> None:
        """Store what the peer acknowledged: the entries of its vector that grew."""

    async def write_checkpoint(self, partial: PartialCheckpoint | None) -> Checkpoint:
        """Begin a checkpoint; continue `partial` if its parts still exist."""

    async def load_checkpoint_part(self, checkpoint: bytes, index: int) -> LoadedPart:
        """Return a part of the checkpoint, at most `MAX_PART_BYTES` long."""

    async def keep_checkpoint_parts(self, part: KeepCheckpointParts) -> Holdings:
        """Store a part of a checkpoint. The last part advances the vector."""

    def admit_checkpoint(self) -> bool:
        """Return whether the peer may send a checkpoint now: only one device may.

        If not, call `Exchange.checkpoint_possible` when the other checkpoint is over.
        """

    def hand(self, frame: SideFrame) -> None:
        """Handle a frame that is not part of graph sync, such as presence or
        signalling.
        """

    def report(self, news: News) -> None:
        """Handle news about the session."""


type Writing = Keep | KeepStatements | KeepCheckpointParts | NoteAcknowledged
type Reading = Load | LoadStatements | WriteCheckpoint | LoadCheckpointPart


class Exchange:
    """One session on one link, from Hello to Bye."""

    def __init__(
        self,
        session: SyncSession,
        link: Link,
        port: ReplicaPort,
        clock_ms: Callable[[], int],
    ) -> None:
        """Run `session` over `link`. `clock_ms` is a monotonic clock."""
        self._session = session
        self._port = port
        self._clock_ms = clock_ms
        self._runner = SessionRunner(
            session,
            link,
            clock_ms,
            decode=decode,
            perform=self._perform,
            faults=_FAULTS,
        )

    async def run(
        self, wall_ms: int, partial: PartialCheckpoint | None = None
    ) -> EndCause:
        """Run the session until it ends, and return the reason. The Hello carries the
        time `wall_ms`, and `partial`, an interrupted checkpoint to resume.

        Closes the link. Raises `LinkClosedError` if the link ended first.
        """
        return await self._runner.run(
            lambda: self._session.start(self._clock_ms(), wall_ms, partial)
        )

    @property
    def waiting_bytes(self) -> int:
        """Bytes of control frames that wait for room on the link."""
        return self._runner.waiting_bytes

    @property
    def has_agreed(self) -> bool:
        """Whether the peer has answered our Hello, and has all our statements."""
        return self._session.has_agreed

    def tell(self, frame: SideFrame | CheckpointWanted) -> None:
        """Send a frame directly; drop it if the session is not open, or many are
        queued.
        """
        is_over = self._session.state in {State.GREETING, State.ENDED}
        if not is_over and self.waiting_bytes < MAX_WAITING_BYTES // 2:
            self._runner.put(encode(frame))

    async def give_piece(self, piece: BulkFrame) -> None:
        """Send a piece of a file, or vectors, when no envelope is on its way or waits.

        Returns when the link has taken it. Raises `LinkClosedError`.
        """
        await self.wait_quiet()
        await self._runner.put_at_once(encode(piece))

    async def wait_quiet(self) -> None:
        """Return when no envelope is on its way or waits; raises `LinkClosedError`."""
        await self._runner.wait_quiet(lambda: self._session.has_time)

    def send_new(self, envelopes: Sequence[tuple[DeviceId, int, bytes]]) -> None:
        """Send the new envelopes of a commit at once; call `advanced` after it."""
        self._runner.perform(self._session.send_new(envelopes, self._clock_ms()))

    def advanced(
        self, envelopes: Sequence[tuple[DeviceId, int, bytes]], holdings: Holdings
    ) -> None:
        """Note the new envelopes of a commit, and what the replica holds now."""
        now_ms = self._clock_ms()
        self._runner.perform(self._session.advanced(envelopes, holdings, now_ms))

    def roster_changed(self, roster: RosterState) -> None:
        """Note that the roster changed."""
        self._runner.perform(self._session.roster_changed(roster, self._clock_ms()))

    def condition_changed(self, condition: Condition) -> None:
        """Note whether this device accepts envelopes."""
        now_ms = self._clock_ms()
        self._runner.perform(self._session.condition_changed(condition, now_ms))

    def offer_checkpoint(self) -> bool:
        """Offer the peer a new checkpoint; return whether that is possible now."""
        actions = self._session.offer_checkpoint(self._clock_ms())
        self._runner.perform(actions)
        return bool(actions)

    def checkpoint_possible(self) -> None:
        """Note that no other device sends a checkpoint any more."""
        self._runner.perform(self._session.checkpoint_possible(self._clock_ms()))

    def stop(self, cause: EndCause = EndCause.STOPPED) -> None:
        """End the session. `run` returns when the peer has been told."""
        self._runner.stop(cause)

    def _perform(self, action: Action) -> None:
        match action:
            case Send(frame, is_bulk):
                self._runner.put(encode(frame), is_bulk=is_bulk)
            case Keep() | KeepStatements() | KeepCheckpointParts() | NoteAcknowledged():
                self._runner.write(lambda: self._write(action), _BROKEN[type(action)])
            case Load() | LoadStatements() | WriteCheckpoint() | LoadCheckpointPart():
                self._runner.read(lambda: self._read(action))
            case AdmitCheckpoint():
                if self._port.admit_checkpoint():
                    now_ms = self._clock_ms()
                    self._runner.perform(self._session.checkpoint_admitted(now_ms))
            case HandOver(frame):
                self._port.hand(frame)
            case Report(news):
                self._port.report(news)
            case End(cause):
                self._runner.ended(cause)

    async def _write(self, writing: Writing) -> list[Action]:
        session, now = self._session, self._clock_ms
        match writing:
            case Keep(envelopes):
                got = await self._port.keep(envelopes)
                return session.kept(got.holdings, got.accepted, got.refusals, now())
            case KeepStatements(statements):
                roster = await self._port.keep_statements(statements)
                return session.statements_kept(roster, now())
            case KeepCheckpointParts():
                holdings = await self._port.keep_checkpoint_parts(writing)
                return session.checkpoint_parts_kept(holdings, now())
            case NoteAcknowledged(vector):
                await self._port.note_acknowledged(vector)
                return []

    async def _read(self, reading: Reading) -> list[Action]:
        session, now = self._session, self._clock_ms
        match reading:
            case Load(device, after, max_bytes):
                envelopes = await self._port.load(device, after, max_bytes)
                return session.loaded(device, after, envelopes, now())
            case LoadStatements(hashes):
                statements = await self._port.load_statements(hashes)
                return session.statements_loaded(statements, now())
            case WriteCheckpoint(partial):
                checkpoint = await self._port.write_checkpoint(partial)
                return session.checkpoint_written(checkpoint, now())
            case LoadCheckpointPart(checkpoint_id, index):
                loaded = await self._port.load_checkpoint_part(checkpoint_id, index)
                return session.checkpoint_part_loaded(index, loaded, now())


_FAULTS: Final = Faults(
    peer_older=EndCause.PEER_OLDER,
    peer_newer=EndCause.PEER_NEWER,
    malformed=EndCause.MALFORMED,
    flooded=EndCause.FLOODED,
    disk_full=EndCause.DISK_FULL,
)
_BROKEN: Final[Mapping[type[Writing], EndCause]] = {
    Keep: EndCause.BROKEN_ENVELOPE,
    KeepStatements: EndCause.BROKEN_STATEMENT,
    KeepCheckpointParts: EndCause.BROKEN_CHECKPOINT,
    NoteAcknowledged: EndCause.OVERACKNOWLEDGED,
}
