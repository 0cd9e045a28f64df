"""Connects a sync session with one peer to this device's replica.

Rule: this file only translates. The replica says what is durable and what is refused,
and the session decides what to do next.
"""

import asyncio
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial, reduce
from typing import Final, Protocol

import msgspec

from crdt.envelope_log.reader import EnvelopeReader
from crdt.envelopes.validation import EnvelopeFault, RejectedEnvelope
from crdt.errors import DiskFullError, MalformedError
from crdt.ids import DeviceId
from crdt.replica.checkpoint_reader import InstalledPart
from crdt.replica.replica import Replica
from crdt.roster.membership import RosterChange, heard_from, outranking
from crdt.vectors import MAX_SEQUENCE, VersionVector
from daemon.core.memory import uncollected
from daemon.core.writer.owner import Owner
from daemon.sync.devices.checkpoint_spool import CheckpointSpool
from transport.space_sync.actions import (
    Checkpoint,
    CheckpointProgress,
    Holdings,
    KeepCheckpointParts,
    LoadedPart,
    News,
    RosterState,
)
from transport.space_sync.exchange import StoredEnvelopes
from transport.space_sync.frames import PartialCheckpoint, RefusalCode, SideFrame

STATEMENTS_AT_ONCE: Final = 8
"""Statements that are judged and stored in one transaction."""
_FEW_PARTS: Final = 7
"""This many checkpoint parts occupy the owner thread for up to half a second."""

_REFUSALS: Final = {
    EnvelopeFault.GAP: RefusalCode.GAP,
    EnvelopeFault.NO_KEY: RefusalCode.NO_KEY,
    EnvelopeFault.STRANGER: RefusalCode.STRANGER,
    EnvelopeFault.REMOVED: RefusalCode.REMOVED,
    EnvelopeFault.NOT_A_WRITER: RefusalCode.REMOVED,
    EnvelopeFault.FORK: RefusalCode.FORK,
    EnvelopeFault.MALFORMED: RefusalCode.UNREADABLE,
    EnvelopeFault.UNFOUNDED: RefusalCode.GAP,
    EnvelopeFault.HELD: RefusalCode.GAP,
    EnvelopeFault.COPY_OF_THIS_DEVICE: RefusalCode.FORK,
}
"""The refusals reported to a peer. No honest peer's envelopes have other faults."""


class ReplicaOfPeerDeps(Protocol):
    """What a session needs from the device that runs it."""

    def may_hand_in(self, peer: DeviceId) -> bool:
        """Whether no removal in effect names a peer."""

    def note_ignored(self, statements: Sequence[bytes]) -> None:
        """Record that a removed device has sent these roster statements."""

    def holdings(self, peer: DeviceId) -> Holdings:
        """Return the version vector and digest of what is durable here."""

    def roster_state(self, peer: DeviceId) -> RosterState:
        """Return the roster's hashes, and this device's and the peer's membership."""

    def roster_changed(self, change: RosterChange) -> None:
        """Notify the daemon of new roster statements."""

    def acknowledged(self, peer: DeviceId, vector: Mapping[DeviceId, int]) -> None:
        """Record a peer's acknowledgement; `vector` has the entries that grew."""

    def note_set_back(self) -> None:
        """Record a rollback: a member has more of this device's envelopes than
        it does.
        """

    def disk_is_full(self) -> None:
        """Record that the disk had no space for incoming data."""

    def report(self, peer: DeviceId, news: News) -> None:
        """Note a result or a change of state of a session."""

    def is_resuming(self, peer: DeviceId) -> bool:
        """Whether a pause or a full disk held up the session until a moment ago."""

    def may_give_checkpoint(self, peer: DeviceId) -> bool:
        """Whether this peer may send a checkpoint: one device at a time does."""

    def checkpoint_taken(self) -> None:
        """End a peer's turn to send a checkpoint, so that another may send one."""

    def receive_side_frame(self, peer: DeviceId, frame: SideFrame) -> None:
        """Receive a frame of a peer that is not part of the graph."""


class ReplicaOfPeer(msgspec.Struct, frozen=True):
    """The replica of this device as the session with one peer uses it."""

    peer: DeviceId
    deps: ReplicaOfPeerDeps
    owner: Owner
    envelopes: EnvelopeReader
    threads: ThreadPoolExecutor
    """The single thread that reads envelopes and spools checkpoints."""
    spool: CheckpointSpool
    wall_ms: Callable[[], int]
    greetings: list[VersionVector] = []
    """The peer's version vector at the session's start; none for a transfer folder."""

    async def keep(self, envelopes: Sequence[bytes]) -> StoredEnvelopes:
        """Check and store envelopes.

        A person's own writes come in between, so that they do not wait for all of them.
        Raises `MalformedError` for an envelope that no honest device sends.
        """
        if not self.deps.may_hand_in(self.peer):
            return StoredEnvelopes(
                self.deps.holdings(self.peer), accepted=0, refusals=()
            )
        refused: list[RejectedEnvelope] = []
        first = 0
        is_flowing = bool(self.greetings) and not self.deps.is_resuming(self.peer)

        def take_some(replica: Replica) -> bool:
            """Store a batch of envelopes; return whether more may be waiting."""
            nonlocal first
            if first == len(envelopes):
                return replica.receive_early(self.wall_ms())
            everything = dict.fromkeys(replica.roster.members, MAX_SEQUENCE)
            backlog = self.greetings[0] if is_flowing else everything
            count, some = replica.receive_some(
                envelopes[first:], self.wall_ms(), backlog
            )
            first += count
            refused.extend(some)
            return first < len(envelopes) or replica.has_ready

        try:
            while await self.owner.run(take_some):
                pass
        except DiskFullError:
            self.deps.disk_is_full()
            raise
        return StoredEnvelopes(
            holdings=self.deps.holdings(self.peer),
            accepted=len(envelopes) - len(refused),
            refusals=_refusals(refused),
        )

    async def load(self, device: DeviceId, after: int, max_bytes: int) -> list[bytes]:
        """Return a device's envelopes after number `after`; none if they are pruned."""
        readable = self.owner.replica.roster.closed_epochs_of(self.peer)
        return await self._in_thread(
            lambda: self.envelopes.after(device, after, max_bytes, readable)
        )

    async def keep_statements(self, statements: Sequence[bytes]) -> RosterState:
        """Check and store statements, a few at a time, so that others get their turn.

        Hostile devices can make statements that take long to judge. Meanwhile a person
        must be able to remove them. Of a removed device, only a removal that is signed
        with the recovery phrase reaches the store.
        """
        is_heard = self.deps.may_hand_in(self.peer)
        if not is_heard:
            self.deps.note_ignored(statements)
            statements = outranking(self.owner.replica.roster, statements)

        def receive(some: Sequence[bytes], replica: Replica) -> RosterChange:
            heard = heard_from(self.peer, replica.roster, some) if is_heard else some
            return replica.receive_statements(heard, self.wall_ms())

        changes = list[RosterChange]()
        for start in range(0, len(statements), STATEMENTS_AT_ONCE):
            some = statements[start : start + STATEMENTS_AT_ONCE]
            changes.append(await self.owner.run(partial(receive, some)))
        if changes:
            self.deps.roster_changed(reduce(RosterChange.followed_by, changes))
        return self.deps.roster_state(self.peer)

    async def load_statements(self, hashes: Sequence[bytes]) -> list[bytes]:
        """Return accepted statements, in the order of `hashes`."""
        return await self.owner.run(lambda replica: replica.statements_of(hashes))

    async def note_acknowledged(self, vector: Mapping[DeviceId, int]) -> None:
        """Record the peer's acknowledgement; `vector` has the entries that grew."""
        if not self.greetings:
            self.greetings.append(dict(vector))
        self.deps.acknowledged(self.peer, vector)

    async def write_checkpoint(self, partial: PartialCheckpoint | None) -> Checkpoint:
        """Begin to write a checkpoint to a file, or resume `partial` if it is there.

        The thread writes the rest while the first parts are on their way.
        """
        resumed = await self._in_thread(lambda: self.spool.resumed(partial))
        if resumed is not None:
            return resumed
        parts = await self.owner.run(Replica.begin_checkpoint)

        def begin() -> Checkpoint:
            # Even if the session ends now: a begun checkpoint holds a store snapshot.
            begun = self.spool.begin(parts)
            self.threads.submit(self._go_on, begun.id)
            return begun

        return await self._in_thread(begin)

    def _go_on(self, checkpoint: bytes) -> None:
        """Write the next part of a checkpoint, then let others use the thread."""
        if self.spool.go_on(checkpoint):
            with suppress(RuntimeError):  # the thread is ending
                self.threads.submit(self._go_on, checkpoint)

    async def load_checkpoint_part(self, checkpoint: bytes, index: int) -> LoadedPart:
        """Return one part of a checkpoint that `write_checkpoint` began."""
        return await self._in_thread(lambda: self.spool.part(checkpoint, index))

    async def keep_checkpoint_parts(self, parts: KeepCheckpointParts) -> Holdings:
        """Store checkpoint parts; after the last, the version vector covers them all.

        A concurrent write waits for only a few parts.
        """

        def install(some: Sequence[bytes], replica: Replica) -> InstalledPart:
            with uncollected():
                return replica.install_checkpoint_parts(some, self.wall_ms())

        installed = InstalledPart(None)
        waiting = parts.parts
        try:
            while waiting and installed.cause in (None, EnvelopeFault.DUPLICATE):
                count = _FEW_PARTS if self.owner.is_shared() else len(waiting)
                some, waiting = waiting[:count], waiting[count:]
                installed = await self.owner.run(partial(install, some))
            # Envelopes may have waited for it, and their senders do not repeat them.
            while installed.is_finished and await self.owner.run(
                partial(Replica.receive_early, now_ms=self.wall_ms())
            ):
                pass
        except DiskFullError:
            self.deps.disk_is_full()
            raise
        if installed.cause is EnvelopeFault.COPY_OF_THIS_DEVICE:
            self.deps.note_set_back()
        if installed.cause not in (None, EnvelopeFault.DUPLICATE):
            message = f"A part of a checkpoint was refused: {installed.cause}."
            raise MalformedError(message)
        if installed.is_finished:
            self.deps.checkpoint_taken()
        return self.deps.holdings(self.peer)

    def admit_checkpoint(self) -> bool:
        """Whether the peer may send a checkpoint now."""
        return self.deps.may_give_checkpoint(self.peer)

    def hand(self, frame: SideFrame) -> None:
        """Pass on a frame that the session itself does not use."""
        self.deps.receive_side_frame(self.peer, frame)

    def report(self, news: News) -> None:
        """Pass on a result or a change of state of the session."""
        if isinstance(news, CheckpointProgress):
            self.owner.note_taking()
        self.deps.report(self.peer, news)

    async def _in_thread[Result](self, read: Callable[[], Result]) -> Result:
        loop = asyncio.get_running_loop()
        return await loop.run_in_executor(self.threads, read)


def _refusals(
    refused: Sequence[RejectedEnvelope],
) -> list[tuple[DeviceId, int, RefusalCode]]:
    """Return the first refused envelope of each device, and the reason.

    Raises `MalformedError` for an envelope that no honest device sends.
    """
    found: dict[DeviceId, tuple[DeviceId, int, RefusalCode]] = {}
    for each in refused:
        if each.cause is EnvelopeFault.DUPLICATE:
            continue
        refusal = _REFUSALS.get(each.cause)
        if refusal is None or each.device is None:
            message = f"A device sent an envelope that was refused: {each.cause}."
            raise MalformedError(message)
        found.setdefault(each.device, (each.device, each.sequence, refusal))
    return list(found.values())
