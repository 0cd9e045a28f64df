"""Runs one sync session on each connection of a space, and records the results.

The protocol is in `transport.space_sync`. This module connects the sessions to the rest
of the daemon: it notifies all of them of each commit, and keeps what they report in the
peers' records. It also coordinates them, so that only one peer at a time sends a
checkpoint. A *link* is a connection, and a *side frame* is a message that uses the
connection but is not part of graph sync, such as a presence or a piece of a file.
"""

import logging
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Final

from crdt.errors import DiskFullError, StoreError
from crdt.ids import DeviceId, SpaceId
from crdt.replica.replica import Replica
from crdt.replica.results import Committed
from crdt.roster.membership import RosterChange
from crdt.store.text_versions import LIVE_MS
from crdt.vectors import covers
from daemon.core.clocks import Clocks
from daemon.sync.devices.space_view import SpaceView
from daemon.sync.devices.sync_port import ReplicaOfPeer, ReplicaOfPeerDeps
from transport.containment import report_fault
from transport.link import Link, LinkClosedError, LinkEnd
from transport.space_sync.actions import (
    CheckpointProgress,
    Conditioned,
    EndCause,
    Greeted,
    Holdings,
    News,
    NotAccepted,
    Progress,
    RosterState,
    SessionName,
    Stalled,
)
from transport.space_sync.exchange import Exchange
from transport.space_sync.frames import (
    BulkFrame,
    Condition,
    Confirmed,
    Forward,
    KeepsConfirmations,
    PartialCheckpoint,
    RefusalCode,
    SideFrame,
)
from transport.space_sync.session import SyncSession

logger = logging.getLogger(__name__)

RUN_BYTES: Final = 8
type PortOf = Callable[[DeviceId, ReplicaOfPeerDeps], ReplicaOfPeer]
type TellDeviceEvent = Callable[[str, DeviceId], None]
"""Receives the event type (`peer.online`, `peer.offline`, `sync.state` or
`sync.progress`) and the device."""


class Sessions:
    """All sync sessions of one space on this device."""

    def __init__(
        self,
        view: SpaceView,
        space: SpaceId,
        port_of: PortOf,
        clocks: Clocks,
        *,
        roster_changed: Callable[[RosterChange], None],
        greeted: Callable[[DeviceId], None],
        key_missing: Callable[[DeviceId], None],
        heard: Callable[[DeviceId, SideFrame], None],
        tell: TellDeviceEvent,
        checkpoint_given: Callable[[DeviceId], None] = lambda _: None,
        caught_up: Callable[[DeviceId], None] = lambda _: None,
    ) -> None:
        """Register the callbacks.

        `roster_changed` is called with new statements, and `heard` with side frames.
        The others are called with a peer: `greeted` when it has sent its Hello,
        `key_missing` when it refuses envelopes for lack of their key,
        `checkpoint_given` when it has stored our whole checkpoint, and `caught_up` when
        we have all that it has.
        """
        self._checkpoint_given = checkpoint_given
        self._caught_up = caught_up
        self._view = view
        self._space = space
        self._port_of = port_of
        self._clocks = clocks
        self._roster_changed = roster_changed
        self._peer_greeted = greeted
        self._key_missing = key_missing
        self._heard = heard
        self._tell = tell
        self._run = clocks.randomness(RUN_BYTES)
        self._serial = 0
        self._exchanges: dict[DeviceId, Exchange] = {}
        self._giver: DeviceId | None = None
        """The peer that is currently allowed to send us a checkpoint."""
        self._backlog_until_ms: dict[DeviceId, int] = {}
        self.unsaved: set[DeviceId] = set()
        """Devices whose newest acknowledgements are not stored yet."""

    @property
    def peers(self) -> frozenset[DeviceId]:
        """The devices with which there is a session."""
        return frozenset(self._exchanges)

    async def converse(self, link: Link) -> None:
        """Run a session on a link until it ends."""
        peer = link.peer
        exchange, port = self._new_exchange(link)
        is_first = peer not in self._exchanges
        self._exchanges[peer] = exchange
        self._view.record(peer).link_made()
        if is_first:
            self._tell("peer.online", peer)
        cause: EndCause | None = None
        try:
            partial = await port.owner.run(_partial)
            cause = await exchange.run(self._clocks.wall_ms(), partial)
            logger.info("sync session ended: %s", cause)
        except* LinkClosedError:
            pass
        except* DiskFullError:
            self.disk_is_full()
            cause = EndCause.DISK_FULL
        except* StoreError:
            cause = EndCause.STORE_FAILED
        except* Exception as errors:  # noqa: BLE001  # it ends only this session
            report_fault("a sync session", errors)
            cause = EndCause.FAILED
        finally:
            if self._exchanges.get(peer) is exchange:
                self._ended(peer, cause)

    def committed(self, committed: Committed) -> None:
        """Notify every session of a commit, so that it sends the new envelopes."""
        exchanges = list(self._exchanges.items())
        for _, exchange in exchanges:
            exchange.send_new(committed.envelopes)
        for peer, exchange in exchanges:
            exchange.advanced((), self._view.holdings_for(peer))
        # A commit succeeded, so the disk has room again.
        self._resume_storing()

    def statements_changed(self) -> None:
        """Give every session the present roster."""
        for peer, exchange in list(self._exchanges.items()):
            exchange.roster_changed(self._view.roster_state(peer))

    def send(self, frame: SideFrame, to: DeviceId | None = None) -> bool:
        """Send a side frame to one peer, or to all.

        Returns whether there is a session with any of these peers.
        """
        peers = self._exchanges if to is None else {to} & self._exchanges.keys()
        for peer in filter(partial(self._is_shared_with, frame), peers):
            self._exchanges[peer].tell(frame)
        return bool(peers)

    def has_agreed(self, peer: DeviceId) -> bool:
        """Whether a peer has a session with us, and all our roster statements."""
        exchange = self._exchanges.get(peer)
        return exchange is not None and exchange.has_agreed

    def offer_checkpoint(self, peer: DeviceId) -> bool:
        """Offer a peer a new checkpoint; return whether that is possible now."""
        exchange = self._exchanges.get(peer)
        return exchange is not None and exchange.offer_checkpoint()

    async def give_piece(self, peer: DeviceId, piece: BulkFrame) -> None:
        """Send a piece of a file, or vectors, once nothing else waits for the peer.

        Returns when the link has accepted it. Raises `LinkClosedError`.
        """
        exchange = self._exchanges.get(peer)
        if exchange is None:
            raise LinkClosedError(LinkEnd.LOST)
        await exchange.give_piece(piece)

    async def wait_quiet(self, peer: DeviceId) -> None:
        """Wait until nothing is queued for a peer; raises `LinkClosedError`."""
        exchange = self._exchanges.get(peer)
        if exchange is None:
            raise LinkClosedError(LinkEnd.LOST)
        await exchange.wait_quiet()

    def break_off(self, peer: DeviceId, cause: EndCause) -> None:
        """End the session with a peer."""
        exchange = self._exchanges.get(peer)
        if exchange is not None:
            exchange.stop(cause)

    def retry_storing(self) -> None:
        """Accept envelopes again after the disk was full: there may be room now."""
        self._resume_storing()

    def holdings(self, peer: DeviceId) -> Holdings:
        """Return the version vector and digest of what is durable here."""
        return self._view.holdings_for(peer)

    def may_hand_in(self, peer: DeviceId) -> bool:
        """Whether no removal in effect names a peer."""
        roster = self._view.holding.roster
        return roster.member(peer) is None or roster.may_still_state(peer)

    def note_ignored(self, statements: Sequence[bytes]) -> None:
        """Record that a removed device has sent these roster statements."""
        self._view.note_ignored(statements)

    def roster_state(self, peer: DeviceId) -> RosterState:
        """Return the roster's hashes, and this device's and the peer's membership."""
        return self._view.roster_state(peer)

    def roster_changed(self, change: RosterChange) -> None:
        """Notify the daemon of new roster statements."""
        self._roster_changed(change)

    def acknowledged(self, peer: DeviceId, vector: Mapping[DeviceId, int]) -> None:
        """Record what a peer has stored durably; `vector` has the increases."""
        if not self.may_hand_in(peer):
            return
        record = self._view.record(peer)
        counted = self._view.holding.roster.counted(vector)
        record.acknowledge(counted, self._clocks.wall_ms())
        record.note_unknown(vector, self._view.holding.roster)
        self.unsaved.add(peer)
        if covers(record.vector, self._view.holding.vector):
            # The digests may have been compared before this acknowledgement arrived, so
            # the peer may be in sync only now.
            self._tell("sync.state", peer)

    def lost(self, relay: DeviceId) -> None:
        """Record that a relay has lost all its data of this space."""
        self._view.record(relay).vector.clear()
        self.unsaved.add(relay)

    def note_set_back(self) -> None:
        """Record a rollback: a member has more of our envelopes than we do."""
        self._view.is_set_back = True

    def disk_is_full(self) -> None:
        """Record that the disk is full, and tell the peers to stop sending."""
        if not self._view.is_disk_full:
            self._view.is_disk_full = True
            self.tell_condition()

    def report(self, peer: DeviceId, news: News) -> None:
        """Record a session's news, call the callbacks, and emit an event."""
        self._view.record(peer).note(news, self._view.holding.vector)
        match news:
            case Greeted():
                self._peer_greeted(peer)
            case Conditioned():
                self._expect_backlog(peer)
            case NotAccepted(device, refusal=refusal, is_here=True):
                self._view.lacks_key |= refusal is RefusalCode.NO_KEY
                is_held = device in self._view.holding.held_deletions
                cause = "it deletes many nodes" if is_held else refusal.name.lower()
                logger.warning("rejected an envelope: %s", cause)
            case NotAccepted(refusal=RefusalCode.NO_KEY):
                self._key_missing(peer)
            case NotAccepted(device, sequence, RefusalCode.GAP):
                if device == self._view.identity.device and not self._view.is_relay(
                    peer
                ):
                    self._view.record(peer).note_gap(device, sequence)
            case CheckpointProgress(done, total, is_incoming=False) if done == total:
                self._checkpoint_given(peer)
                self._tell("sync.progress", peer)
                return
            case Progress(lacking_here=0):
                self._tell("sync.progress", peer)
                self._caught_up(peer)
                return
            case Progress() | CheckpointProgress():
                self._tell("sync.progress", peer)
                return
            case Stalled(cause):
                self._view.stalls += 1
                logger.warning("sync stalled: %s", cause)
            case _:
                pass
        self._tell("sync.state", peer)

    def is_resuming(self, peer: DeviceId) -> bool:
        """Whether the session has just resumed after a pause or a full disk."""
        return self._clocks.steady_ms() < self._backlog_until_ms.get(peer, 0)

    def _expect_backlog(self, peer: DeviceId) -> None:
        self._backlog_until_ms[peer] = self._clocks.steady_ms() + LIVE_MS

    def may_give_checkpoint(self, peer: DeviceId) -> bool:
        """Whether a peer may send a checkpoint; if so, reserve the turn for it."""
        if self._giver is None:
            self._giver = peer
        return self._giver == peer

    def checkpoint_taken(self) -> None:
        """Let another device send a checkpoint, if one is still needed."""
        self._giver = None
        for exchange in list(self._exchanges.values()):
            exchange.checkpoint_possible()

    def receive_side_frame(self, peer: DeviceId, frame: SideFrame) -> None:
        """Pass a peer's side frame on to the daemon, if that peer may send it."""
        if self._is_shared_with(frame, peer):
            self._heard(peer, frame)

    def _is_shared_with(self, frame: SideFrame, peer: DeviceId) -> bool:
        """Whether this kind of side frame may be exchanged with this peer.

        Relays are untrusted: they only carry encrypted signalling and confirmations. No
        other side frame is sent to them or accepted from them.
        """
        if isinstance(frame, Confirmed | KeepsConfirmations):
            return self._view.is_relay(peer)
        return isinstance(frame, Forward) or not self._view.is_relay(peer)

    def _new_exchange(self, link: Link) -> tuple[Exchange, ReplicaOfPeer]:
        self._serial += 1
        me, peer = self._view.identity.device, link.peer
        name = SessionName(self._space, me, peer, self._run, self._serial)
        steady_ms = self._clocks.steady_ms
        session = SyncSession(
            name,
            self._view.holdings_for(peer),
            self._view.roster_state(peer),
            self._condition(peer),
            steady_ms(),
            is_relay_there=self._view.is_relay(peer),
        )
        port = self._port_of(peer, self)
        return Exchange(session, link, port, steady_ms), port

    def _ended(self, peer: DeviceId, cause: EndCause | None) -> None:
        del self._exchanges[peer]
        if self._giver == peer:
            self.checkpoint_taken()
        self._view.record(peer).session_ended(cause)
        self._tell("peer.offline", peer)
        self._tell("sync.state", peer)

    def _condition(self, peer: DeviceId) -> Condition:
        view = self._view
        if view.is_paused or (view.awaits_member and view.is_relay(peer)):
            return Condition.PAUSED
        return Condition.DISK_FULL if self._view.is_disk_full else Condition.READY

    def tell_condition(self) -> None:
        """Tell every peer whether this device is ready, paused or out of space."""
        for peer, exchange in list(self._exchanges.items()):
            self._expect_backlog(peer)
            exchange.condition_changed(self._condition(peer))

    def _resume_storing(self) -> None:
        if self._view.is_disk_full:
            self._view.is_disk_full = False
            self.tell_condition()


def _partial(replica: Replica) -> PartialCheckpoint | None:
    """Return the id and the next part of an interrupted checkpoint, if any."""
    present = replica.installation
    if present is None:
        return None
    return PartialCheckpoint(present.checkpoint, present.next_number)
