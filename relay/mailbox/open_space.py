"""A space with connected devices: runs its sessions and stores their data.

1. Received data is durable in the mailbox before any device is notified.
2. One task at a time writes to a space, so the state here always matches the mailbox.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from typing import Final

import msgspec

from crdt.errors import ConflictError, DiskFullError, NotFoundError, StoreError
from crdt.ids import DeviceId, SpaceId
from crdt.vectors import VersionVector, covers, merged
from relay.database.mailbox import Mailbox
from relay.database.stored_space import QuotaError, StoredSpace
from relay.database.writer import MAY_WRITE
from relay.mailbox.confirmations import KeptConfirmations
from relay.mailbox.judging import judge_envelopes
from relay.mailbox.known_space import KnownSpace
from transport.link import Link, LinkClosedError
from transport.links.forwarding import (
    ForwardedSignal,
    Forwarder,
    SendToPeer,
    encode_message,
)
from transport.space_sync.actions import EndCause, MemberStatus, SessionName
from transport.space_sync.exchange import Exchange, ReplicaPort, StoredEnvelopes
from transport.space_sync.frames import CheckpointWanted, Condition, Forward
from transport.space_sync.session import SyncSession

_log: Final = logging.getLogger(__name__)

RUN_BYTES: Final = 8
ASK_MS: Final = 600_000
"""A checkpoint is asked for at most this often."""
FULL_SECONDS: Final = 60
"""After this time devices may try again whether there is room."""


class RelayClocks(msgspec.Struct, frozen=True):
    """Clocks in milliseconds, and a random source; tests replace them."""

    wall_ms: Callable[[], int]
    steady_ms: Callable[[], int]
    """A monotonic clock."""
    randomness: Callable[[int], bytes]


class OpenSpace:
    """A space that at least one device has entered."""

    def __init__(
        self,
        relay: DeviceId,
        space: SpaceId,
        stored: StoredSpace,
        mailbox: Mailbox,
        clocks: RelayClocks,
    ) -> None:
        """`relay` is the id of this relay."""
        self.id: Final = space
        self.state: Final = KnownSpace(relay, space, stored)
        self._relay = relay
        self._mailbox = mailbox
        self._clocks = clocks
        self._storing = asyncio.Lock()
        self._forwarder = Forwarder(relay)
        self._exchanges: dict[DeviceId, Exchange] = {}
        self.confirmations: Final = KeptConfirmations(
            self.state, space, stored.confirmations, mailbox, self._exchanges
        )
        self._unsaved: dict[DeviceId, VersionVector] = {}
        """Acknowledgements of devices that are not stored yet."""
        self._condition = Condition.READY
        self._asked_ms: int | None = None
        self._run = clocks.randomness(RUN_BYTES)
        self._serial = 0
        self.is_outdated = False
        """Whether the database was rolled back, so that the space must be reloaded."""
        self._is_leased = MAY_WRITE.get()

    @property
    def is_present(self) -> bool:
        """Whether the state here still matches the mailbox: no other process wrote."""
        return self._is_leased() and not self.is_outdated

    async def converse(self, link: Link, port: ReplicaPort) -> None:
        """Run a session on a link until it ends. It replaces an older one."""
        peer = link.peer
        exchange = self._new_exchange(link, port)
        replaced = self._exchanges.get(peer)
        self._exchanges[peer] = exchange
        if replaced is not None:
            replaced.stop()
        cause: EndCause | None = None
        try:
            cause = await exchange.run(self._clocks.wall_ms())
        except* LinkClosedError:
            pass
        except* DiskFullError:
            cause = EndCause.DISK_FULL
        except* StoreError:
            cause = EndCause.STORE_FAILED
        finally:
            if self._exchanges.get(peer) is exchange:
                del self._exchanges[peer]
            with suppress(StoreError):  # the device will acknowledge again
                await self._save_acknowledged()
            await self.confirmations.wait_stored()
            _log.info("sync session ended: %s", cause or "connection lost")

    async def keep(self, encoded: Sequence[bytes]) -> StoredEnvelopes:
        """Validate and store envelopes, and forward them to the connected devices.

        Raises a `PeerError` for data that no honest device sends, and `DiskFullError`
        if the space is full.
        """
        state = self.state
        async with self._storing:
            judged = judge_envelopes(encoded, self.id, state.roster, state.heads)
            if judged.new:
                await self._continue(self._mailbox.append(self.id, judged.new))
                state.take_envelopes(judged.new, judged.heads)
                news = [(e.device, e.sequence, e.encoded) for e in judged.new]
                self._tell_holdings(news)
        return StoredEnvelopes(state.holdings, len(judged.new), judged.refusals)

    async def load(self, device: DeviceId, after: int, max_bytes: int) -> list[bytes]:
        """Return envelopes of a device after number `after`; none if pruned."""
        found = await self._mailbox.envelopes(self.id, device, after, max_bytes)
        return found[: max(self.state.vector.get(device, 0) - after, 0)]

    async def load_part(self, checkpoint: bytes, number: int) -> bytes:
        """Return a part of the checkpoint, or raise `StoreError` if it was replaced."""
        part = await self._mailbox.part(self.id, checkpoint, number)
        if part is None:
            detail = "A newer checkpoint replaced one that was being sent."
            raise StoreError(detail)
        return part

    async def keep_statements(self, encoded: Sequence[bytes]) -> None:
        """Validate and store statements, and notify the connected devices.

        Data that they make unusable is deleted first. If this relay was removed, the
        statements stay, so that devices that were offline learn of the current relays.
        """
        state = self.state
        async with self._storing:
            judged = await asyncio.to_thread(state.judged, encoded)
            if judged is None:
                return
            before = state.vector
            new = state.unknown(judged[0])
            is_useless = state.is_useless_by(judged[1])
            if is_useless:
                await self._continue(self._mailbox.empty(self.id))
            await self._continue(self._mailbox.add_statements(self.id, new))
            state.take_statements(*judged)
            if is_useless:
                await self._read_again()
        if not covers(state.vector, before):
            self._begin_anew()
        for peer, exchange in list(self._exchanges.items()):
            exchange.roster_changed(state.roster_state(peer))
        self._ask_for_checkpoint()

    async def note_acknowledged(self, reader: DeviceId, vector: VersionVector) -> None:
        """Record a device's version vector, and prune envelopes that all devices have.

        The vector is stored before pruning and on disconnect. If the relay exits
        earlier, the device sends it again.
        """
        if not self.state.note_acknowledged(reader, vector):
            return
        self._unsaved[reader] = merged(self._unsaved.get(reader, {}), vector)
        needless = self.state.take_needless()
        if needless is not None:
            await self._save_acknowledged()
            await self._mailbox.prune(self.id, needless)
            self._set_condition(Condition.READY)
        self._ask_for_checkpoint()

    async def _save_acknowledged(self) -> None:
        unsaved, self._unsaved = self._unsaved, {}
        for reader, vector in unsaved.items():
            noted = self._mailbox.note_acknowledged(self.id, reader, vector)
            await self._continue(noted)

    async def keep_part(
        self, giver: DeviceId, checkpoint: bytes, number: int, part: bytes
    ) -> None:
        """Store an already validated checkpoint part from the device `giver`."""
        kept = self._mailbox.put_part(self.id, checkpoint, giver, number, part)
        await self._store(kept)

    async def complete(
        self, checkpoint: bytes, parts: int, covered: VersionVector
    ) -> None:
        """Make an uploaded checkpoint the current one. It covers at least `covered`."""
        state = self.state
        async with self._storing:
            before = state.vector
            heads, least = state.heads_at(covered), state.has_to_cover
            done = self._mailbox.complete(self.id, checkpoint, parts, heads, least)
            await self._store(done)
            await self._read_again()
        self._set_condition(Condition.READY)
        if not covers(state.vector, before):
            self._begin_anew()
        self._tell_holdings(())

    def checkpoint_possible(self, giver: DeviceId) -> None:
        """Let the device `giver` send its checkpoint, if it is waiting to."""
        if giver in self._exchanges:
            self._exchanges[giver].checkpoint_possible()

    def forward(self, peer: DeviceId, message: ForwardedSignal) -> None:
        """Pass on an offer or answer between two devices."""
        members = self.state.roster.ranked
        now_ms, linked = self._clocks.steady_ms(), self._exchanges
        for action in self._forwarder.receive(peer, message, linked, members, now_ms):
            if isinstance(action, SendToPeer) and action.to in linked:
                linked[action.to].tell(Forward(encode_message(action.message)))

    def _new_exchange(self, link: Link, port: ReplicaPort) -> Exchange:
        self._serial += 1
        steady_ms = self._clocks.steady_ms
        session = SyncSession(
            SessionName(self.id, self._relay, link.peer, self._run, self._serial),
            self.state.holdings,
            self.state.roster_state(link.peer),
            self._condition,
            steady_ms(),
            is_relay_here=True,
        )
        return Exchange(session, link, port, steady_ms)

    def _tell_holdings(self, new: Sequence[tuple[DeviceId, int, bytes]]) -> None:
        holdings = self.state.holdings
        for exchange in list(self._exchanges.values()):
            exchange.advanced(new, holdings)

    def _ask_for_checkpoint(self) -> None:
        """Ask a device for a checkpoint, if one is needed and nobody was asked."""
        now_ms = self._clocks.steady_ms()
        if self._asked_ms is not None and now_ms - self._asked_ms < ASK_MS:
            return
        giver = self.state.giver_of_checkpoint(self._exchanges)
        if giver is not None:
            self._asked_ms = now_ms
            self._exchanges[giver].tell(CheckpointWanted())

    def _begin_anew(self) -> None:
        """End all members' sessions, because data announced to them is gone.

        They reconnect at once, and send the missing data.
        """
        for peer, exchange in list(self._exchanges.items()):
            if self.state.roster_state(peer).peer is MemberStatus.MEMBER:
                exchange.stop()

    async def _read_again(self) -> None:
        stored = await self._mailbox.read(self.id)
        if stored is not None:
            self.state.reset(stored)

    async def _continue(self, storing: Awaitable[None]) -> None:
        """Await a write that builds on the state in memory.

        A conflict means that the database was emptied or restored: all sessions end,
        and `StoreError` is raised.
        """
        try:
            await self._store(storing)
        except ConflictError:
            raise self._set_back() from None

    async def _store(self, storing: Awaitable[None]) -> None:
        """Await a write to the mailbox.

        Raises `DiskFullError` if it does not fit; devices then pause only their
        sending. Raises `StoreError` if the whole space is missing from the database.
        """
        try:
            await storing
        except NotFoundError:
            raise self._set_back() from None
        except (QuotaError, DiskFullError) as error:
            self._set_condition(Condition.DISK_FULL)
            loop = asyncio.get_running_loop()
            loop.call_later(FULL_SECONDS, self._set_condition, Condition.READY)
            raise DiskFullError(str(error)) from None

    def _set_back(self) -> StoreError:
        """End all sessions, so that the mailbox is read again; return the error."""
        self.is_outdated = True
        self._begin_anew()
        return StoreError(
            "The mailbox is missing data that it had: its database was rolled back."
        )

    def _set_condition(self, condition: Condition) -> None:
        if condition is self._condition:
            return
        self._condition = condition
        for exchange in list(self._exchanges.values()):
            exchange.condition_changed(condition)
