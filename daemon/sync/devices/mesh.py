"""Connects this device to the other devices of its person while the daemon runs.

Everything here runs on the event loop. The owner reports commits by `committed`, peers
send frames through their sessions, and the API passes on what the person asks for.
Whatever else uses the links registers as a `MeshListener`.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack
from functools import partial
from itertools import filterfalse
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.envelope_log.reader import EnvelopeReader
from crdt.errors import FractalityError, PeerError, StoreError
from crdt.ids import DeviceId
from crdt.keys.identity import Identity
from crdt.replica.replica import Replica
from crdt.replica.results import Committed
from crdt.roster.membership import RosterChange
from crdt.roster.roster import Member
from crdt.store.newcomers import write_awaits_member
from crdt.store.settings import (
    PeerNotes,
    write_addresses,
    write_pause,
    write_peer_notes,
)
from daemon.core.clocks import Clocks
from daemon.core.version import VERSION
from daemon.core.writer.owner import Owner
from daemon.sync.connections.calling import ENROL, SIGNAL, Reached
from daemon.sync.connections.connector import Connector
from daemon.sync.connections.forwarding import SignalForwarder
from daemon.sync.connections.internet import Internet
from daemon.sync.connections.mesh_listener import MeshListener
from daemon.sync.connections.outer_address import OuterAddress
from daemon.sync.devices.checkpoint_spool import CheckpointSpool
from daemon.sync.devices.confirmations import Confirmations
from daemon.sync.devices.device_addresses import DeviceAddresses
from daemon.sync.devices.introduction import Introductions
from daemon.sync.devices.ntfy_group import SpaceGroup
from daemon.sync.devices.relay_scrub import RelayScrub
from daemon.sync.devices.relays import RelayVisits, is_relay
from daemon.sync.devices.roster_upkeep import provide_keys, state_splits
from daemon.sync.devices.sessions import Sessions
from daemon.sync.devices.space_view import SpaceView, StartState
from daemon.sync.devices.sync_port import ReplicaOfPeer, ReplicaOfPeerDeps
from transport.addresses import Address, parse_address
from transport.containment import ContainedTasks
from transport.dialing.address_book import AddressBook
from transport.dialing.endpoint import Handler
from transport.dialing.policy import DialPolicy, DialStep
from transport.dialing.reasons import FailedDial, RelayFailure
from transport.lifetime import RunningPart, run_with
from transport.link import Link
from transport.links.ice_servers import IceServers
from transport.links.signalling import ClockSkewError
from transport.space_sync.actions import EndCause
from transport.space_sync.frames import (
    Addresses,
    BulkFrame,
    Confirmed,
    Forward,
    KeepsConfirmations,
    ProgramVersion,
    SideFrame,
)

logger = logging.getLogger(__name__)

_SAVE_SECONDS: Final = 5.0
"""Acknowledgements of peers are written to the store at most this often."""
type Notice = Callable[[str, DeviceId], None]


class MeshDeps(msgspec.Struct, frozen=True):
    """The store, clocks and servers that a mesh works with."""

    owner: Owner
    identity: Identity
    envelopes: EnvelopeReader
    threads: ThreadPoolExecutor
    """The single thread that reads envelopes and spools checkpoints."""
    spool: CheckpointSpool
    clocks: Clocks
    servers: IceServers
    peer_port: int = 0
    """The port of this device's endpoint; 0 if it has none."""
    outer: OuterAddress = msgspec.field(default_factory=OuterAddress)
    internet: Internet = msgspec.field(default_factory=Internet)


class Mesh(RunningPart):
    """Holds the links, the sessions and the state of every other device."""

    def __init__(
        self,
        deps: MeshDeps,
        start: StartState,
        *,
        tell: Notice = lambda kind, peer: None,
    ) -> None:
        """Prepare the mesh, which connects only once it is entered.

        `start` is what `read_start_state` returned. `committed` must be told of every
        commit from now on. `tell` is called with each event of a device.
        """
        self._deps = deps
        self._tell = tell
        self.outer: Final = deps.outer
        self._was_removed = False
        self._listeners: list[MeshListener] = [deps.outer]
        self._helped: dict[DeviceId, bytes] = {}
        """For each device that lacks a key: the roster at the last try to grant it."""
        self.relays: Final = RelayVisits(deps.identity, deps.owner, deps.clocks)
        self._tasks = ContainedTasks("a job for another device")
        self._is_started = False
        self._saving_pause: asyncio.Task[None] | None = None
        self._saved_notes = dict(start.notes)
        self.view: Final = SpaceView(
            deps.identity,
            start.keys,
            # A commit may have followed the read of `start`.
            deps.owner.last_state or start.holding,
            start.is_paused,
            records=start.records(),
            left_behind=start.left_behind,
            is_shared=start.is_shared,
            is_paused_with_all=start.is_paused_with_all,
            is_paused_by_restore=start.is_paused_by_restore,
            awaits_member=start.awaits_member,
        )
        self._introductions = Introductions(
            deps.identity,
            deps.owner,
            lambda: self.view.holding.roster,
            self.roster_changed,
            deps.clocks,
            ignored=self.view.note_ignored,
        )
        self._connector = Connector(
            deps.identity,
            self._device,
            DialPolicy(deps.identity.device, deps.clocks.dice, self.view.is_relay),
            clocks=deps.clocks,
            servers=deps.servers,
            internet=deps.internet,
            group=SpaceGroup(
                self.view,
                self._introductions,
                deps.outer,
                lambda peer, frame: self.device_addresses.receive(peer, frame),  # noqa: PLW0108  # it is made below
            ),
            introducing=self._introductions,
            converse=self._converse,
            forward=self._forward,
            dial=self._call,
            refused=self._offer_refused,
        )
        self.switchboard: Final = self._connector.switchboard
        self.meetings: Final = self._connector.meetings
        self.ntfy: Final = self._connector.ntfy
        self.connections: Final = self._connector.connections
        self.device_addresses: Final = DeviceAddresses(
            self.view,
            self.connections,
            AddressBook.from_stored(start.addresses),
            deps.clocks,
            peer_port=deps.peer_port,
            outer=deps.outer,
            network_changed=self._network_changed,
            announce=self._announce,
        )
        self._sessions = Sessions(
            self.view,
            deps.owner.replica.keys.space,
            self._port_of,
            deps.clocks,
            roster_changed=self.roster_changed,
            greeted=self._greet,
            key_missing=self.help_with_key,
            heard=self._receive,
            tell=self._tell_of_session,
            checkpoint_given=lambda peer: self.scrub.given(peer),  # noqa: PLW0108  # it is made below
            caught_up=self._caught_up,
        )
        self.scrub: Final[RelayScrub] = RelayScrub(
            self.view, deps.owner, self._sessions.offer_checkpoint
        )
        self.confirmations: Final = Confirmations(
            self.view,
            self._sessions,
            lambda: deps.owner.replica.keys,
            deps.clocks,
            self._tell,
        )
        self._signals = SignalForwarder(
            deps.identity.device,
            lambda: self.view.other_devices,
            deps.clocks,
            send=lambda content, peer: self._sessions.send(Forward(content), peer),
            answer=self.switchboard.answer,
            run_in_background=partial(self._run_in_background, "forwarding an offer"),
            linked=lambda: self._sessions.peers,
        )

    def register(self, listener: MeshListener) -> None:
        """Subscribe a component to the events of the mesh's connections."""
        self._listeners.append(listener)

    async def _start(self, parts: AsyncExitStack) -> None:
        """Begin to connect."""
        await self.scrub.read()
        parts.push_async_callback(self._save)
        for part in (self._tasks, self._connector):
            await parts.enter_async_context(part)
        watching = self.device_addresses.watch_network(
            self._sessions.retry_storing, self._deps.internet
        )
        await run_with(
            parts,
            self._keep_saving(),
            watching,
            self.confirmations.keep_leaving(),
            self.scrub.run(),
        )
        self._tell_pause()
        self._follow_roster()
        # Nobody dials this device at this moment, as it was off.
        self.connections.sync_now()
        self._is_started = True
        self._keep_up_roster()

    @property
    def handlers(self) -> dict[str, Handler]:
        """The peer port's handlers for offers and introductions, by request name."""
        return {
            SIGNAL: self.switchboard.answer,
            ENROL: self._introductions.answer,
        }

    def committed(self, committed: Committed) -> None:
        """Record a commit, and let the sessions send its envelopes."""
        if any(e.type == "store.scrubbed" for e in committed.events):
            self._deps.threads.submit(self._deps.spool.clear)
            self.scrub.scrubbed()
        if committed.state is None:
            return
        has_new_dispute = bool(committed.state.disputed - self.view.holding.disputed)
        self.view.holding = committed.state
        self.scrub.follow_withheld()
        self._sessions.committed(committed)
        self.confirmations.changed()
        if has_new_dispute and self._is_started:  # else the start does it
            self._keep_up_roster()

    def roster_changed(self, change: RosterChange) -> None:
        """Apply a roster change: update the members and keys."""
        before, proof = self.view.others, self._introductions.own_proof()
        self.view.holding = replace(
            self.view.holding, roster=change.roster, lacks_key=change.lacks_key
        )
        for record in self.view.records.values():
            record.follow_roster(change.roster)
        for device in before - self.view.others:
            self._tell("sync.state", device)
        if change.has_new_keys:
            self.view.lacks_key = False
        self.scrub.follow_withheld()
        self._sessions.statements_changed()
        self.confirmations.changed()
        self._follow_roster()
        if change.statements:
            self._keep_up_roster()
        if self._introductions.own_proof() != proof:
            self.ntfy.announce()  # members that take it for removed answer no call

    def help_with_key(self, peer: DeviceId) -> None:
        """Grant the current epoch's key to a device that reports that it lacks it."""
        roster = self.view.holding.roster.fingerprint
        if self._helped.get(peer) != roster:
            self._helped[peer] = roster
            self._keep_up_roster(peer)

    def try_address(self, text: str) -> str:
        """Also dial this address for each disconnected device; return the address.

        Raises `InvalidError`.
        """
        address = parse_address(text)
        # Not `other_devices`: a recovered device has none until it is admitted.
        others = {*self.view.holding.roster.ranked} - {self.view.identity.device}
        for device in filterfalse(self.view.is_relay, others - self.connections.linked):
            self.device_addresses.learn(device, (address,))
        self.connections.sync_now()
        return str(address)

    def pause(self, *, is_paused: bool, with_all: bool = False) -> None:
        """Stop exchanging envelopes, or resume. Links stay, so that peers learn why.

        `with_all` is for a shared space that follows the personal one. That leaves a
        pause of its own alone, such as the one after a restore.
        """
        if with_all and self.view.is_paused and not self.view.is_paused_with_all:
            return
        store_pause = partial(write_pause, is_paused=is_paused, with_all=with_all)
        self.view.is_paused_with_all = is_paused and with_all
        self.view.is_paused_by_restore = False
        self.view.is_paused = is_paused
        self._sessions.tell_condition()
        storing = self._deps.owner.run(lambda replica: replica.write_store(store_pause))
        self._saving_pause = self._run_in_background("saving the pause", storing)
        self._tell_pause()

    async def pause_saved(self) -> None:
        """Return when the last pause or resumption would survive a kill."""
        if self._saving_pause is not None:
            await asyncio.wait([self._saving_pause])

    def sync_now(self) -> None:
        """Dial every device without a link now, without waiting any longer."""
        self._connector.sync_now()
        for each in self._listeners:
            each.sync_now()

    def unscrubbed_relays(self) -> list[str]:
        """Return the names of relays that may hold content that was scrubbed here."""
        members = self.view.holding.roster.members
        return sorted(self.view.name(members[each]) for each in self.scrub.unscrubbed())

    def has_agreed(self, peer: DeviceId) -> bool:
        """Whether a linked device or relay has all statements of this one."""
        return self._sessions.has_agreed(peer)

    def broadcast(self, frame: SideFrame) -> None:
        """Send a frame that is not part of the graph to every linked device."""
        self._sessions.send(frame)

    def tell(self, peer: DeviceId, news: SideFrame) -> None:
        """Send a frame that is not part of the graph to one linked device."""
        self._sessions.send(news, peer)

    async def give_piece(self, peer: DeviceId, piece: BulkFrame) -> None:
        """Send a file's piece or vectors after all else; raises `LinkClosedError`."""
        await self._sessions.give_piece(peer, piece)

    async def wait_quiet(self, peer: DeviceId) -> None:
        """Return when nothing is to be sent to a peer; raises `LinkClosedError`."""
        await self._sessions.wait_quiet(peer)

    def addresses(self, peer: DeviceId) -> Sequence[Address]:
        """Return a device's direct addresses; none if only TURN is allowed."""
        is_hidden = self._deps.servers.is_relay_only
        return () if is_hidden else self.device_addresses.known(peer)

    def break_off(self, peer: DeviceId, cause: EndCause) -> None:
        """End the session with a device, which is then dialled again."""
        self._sessions.break_off(peer, cause)

    def _caught_up(self, peer: DeviceId) -> None:
        """After the first sync with a member's device, start using relays and folders.
        Their earlier envelopes are then not needed.
        """
        if self.view.awaits_member and not self.view.is_relay(peer):
            self.view.awaits_member = False
            self._run_in_background("saving the first sync", self._end_awaiting())

    async def _end_awaiting(self) -> None:
        self._sessions.tell_condition()
        write = partial(write_awaits_member, awaits=False)
        await self._deps.owner.run(lambda replica: replica.write_store(write))

    def _tell_pause(self) -> None:
        """Pause the listeners, such as circles, also while this device is removed."""
        self._was_removed = self.view.this_device.is_removed
        # A connection would enrol a restored device, which is to change nothing yet.
        self.connections.pause(is_paused=self.view.is_paused_by_restore)
        for each in self._listeners:
            each.pause(is_paused=self.view.is_paused or self._was_removed)

    def _network_changed(self) -> None:
        self.meetings.network_changed()
        for each in self._listeners:
            each.network_changed()

    def _announce(self) -> None:
        self.broadcast(self.device_addresses.announcement())
        self._check_now()

    def _check_now(self) -> None:
        for each in self._listeners:
            each.check_now()

    def _tell_of_session(self, kind: str, peer: DeviceId) -> None:
        if kind == "sync.progress":
            self.confirmations.agreed(peer)
        if self.view.is_relay(peer):
            self.scrub.wake()
        for each in () if self.view.is_relay(peer) else self._listeners:
            if kind == "sync.progress":
                each.agreed(peer)
            elif kind == "peer.offline":
                each.left(peer)
        self._tell(kind, peer)

    def replica_of(self, peer: DeviceId) -> ReplicaOfPeer:
        """Return the replica interface for data that arrives without a connection."""
        return self._port_of(peer, self._sessions)

    def _port_of(self, peer: DeviceId, session: ReplicaOfPeerDeps) -> ReplicaOfPeer:
        deps = self._deps
        return ReplicaOfPeer(
            peer,
            session,
            deps.owner,
            deps.envelopes,
            deps.threads,
            deps.spool,
            deps.clocks.wall_ms,
        )

    def _device(self, device: DeviceId, /) -> Member | None:
        """Return a device's roster entry; None for a relay, which has no signalling."""
        return None if self.view.is_relay(device) else self.view.member(device)

    async def _call(
        self, peer: DeviceId, steps: Sequence[DialStep]
    ) -> Reached | FailedDial | None:
        """Make a link to a device or relay."""
        member = self.view.member(peer)
        if member is not None and is_relay(member):
            reached = await self.relays.call(member)
            failure = reached.cause if isinstance(reached, FailedDial) else None
            if failure is RelayFailure.UNKNOWN_HERE:
                self._sessions.lost(peer)
            elif failure in {RelayFailure.OLDER, RelayFailure.NEWER}:
                is_older = failure is RelayFailure.OLDER
                self.view.record(peer).note_refusal(is_older=is_older)
                self._tell("sync.state", peer)
            return reached
        return await self._connector.dialler.call(peer, steps)

    def _follow_roster(self) -> None:
        """Keep links to the members of the space, and end those to removed devices."""
        # A running session first tells a removed device that it was removed.
        self.connections.set_wanted(self.view.others | self._sessions.peers)
        if self.view.this_device.is_removed != self._was_removed:
            self._tell_pause()
        self.device_addresses.follow_roster()
        self.meetings.attend(self.relays.meetings() if self.view.others else {})
        self._check_now()
        if self.view.other_devices or self.view.awaits_addition:
            self.ntfy.attend(self.view.keys.shard_secret)
            self.switchboard.prepare()
        else:
            self.ntfy.attend()

    async def _converse(self, link: Link) -> None:
        try:
            await self._sessions.converse(link)
        finally:
            if link.peer not in self.view.others:
                self.connections.set_wanted(self.view.others | self._sessions.peers)

    def _greet(self, peer: DeviceId) -> None:
        """Send a device the initial side frames that follow its Hello."""
        if self.view.is_relay(peer):
            self.confirmations.greeted(peer)
            self.scrub.session_began(peer)
            self._check_now()  # its allowances may have changed
            self.meetings.hurry()
            return
        self._sessions.send(ProgramVersion(VERSION), peer)
        self._sessions.send(self.device_addresses.announcement(), peer)
        for each in self._listeners:
            each.greeted(peer)
            for frame in each.greeting():
                self._sessions.send(frame, peer)

    async def _forward(self, peer: DeviceId, offer: bytes) -> bytes | None:
        return await self._signals.forward_offer(peer, offer)

    def _receive(self, peer: DeviceId, frame: SideFrame) -> None:
        match frame:
            case ProgramVersion(version):
                self.view.record(peer).version = version
            case Addresses():
                self.device_addresses.receive(peer, frame)
            case Confirmed() | KeepsConfirmations():
                self.confirmations.receive(peer, frame)
            case Forward():
                self._signals.receive(peer, frame.content)
            case _:
                for each in self._listeners:
                    if (job := each.receive(peer, frame)) is not None:
                        self._run_in_background(f"handling {type(frame).__name__}", job)

    def _offer_refused(self, error: PeerError) -> None:
        """Note why an offer was refused, if it is a cause that a person can mend."""
        if isinstance(error, ClockSkewError):
            self.view.record(error.device).skew_ms = error.skew_ms
            self._tell("sync.state", error.device)

    def _keep_up_roster(self, *reported: DeviceId) -> None:
        self._run_in_background(
            "writing a roster statement", self._make_statements(reported)
        )

    async def _make_statements(self, reported: Sequence[DeviceId]) -> None:
        """Write the statements that the roster calls for: missing keys and forks.

        `reported` are devices that report that they lack the current epoch's key.
        """
        clocks = self._deps.clocks
        changes = await self._deps.owner.run(
            lambda replica: [
                *provide_keys(replica, clocks.randomness, clocks.wall_ms(), reported),
                *state_splits(replica, clocks.wall_ms()),
            ]
        )
        for change in changes:
            self.roster_changed(change)

    def _run_in_background(self, what: str, job: Awaitable[None]) -> asyncio.Task[None]:
        """Run a job in the background; a failure is logged under the name `what`."""

        async def guarded() -> None:
            try:
                await job
            except FractalityError as error:
                logger.warning("%s failed: %s", what, type(error).__name__)

        return self._tasks.create_task(guarded())

    async def _keep_saving(self) -> None:
        while True:
            await asyncio.sleep(_SAVE_SECONDS)
            await self._save()

    async def _save(self) -> None:
        """Store the peers' acknowledgements and addresses."""
        self.device_addresses.note_reached()
        unsaved, book = set(self._sessions.unsaved), self.device_addresses.book
        vectors = {peer: dict(self.view.record(peer).vector) for peer in unsaved}
        self._sessions.unsaved.clear()
        now_ms = self._deps.clocks.wall_ms()
        known = book.stored(now_ms) if book.is_changed else None
        book.is_changed = False
        heard = {peer: self.view.record(peer).last_ack_ms for peer in unsaved}
        notes = {
            peer: present
            for peer, record in self.view.records.items()
            if (present := record.notes) != self._saved_notes.get(peer, PeerNotes())
        }
        if not vectors and not notes and known is None:
            return

        def note(replica: Replica) -> None:
            # The notes go first: acknowledgements without them imply an old protocol.
            if notes:
                replica.write_store(lambda aside: write_peer_notes(aside, notes))
            for peer, vector in vectors.items():
                replica.note_acknowledged(peer, vector, heard[peer] or now_ms)
            if known is not None:
                replica.write_store(lambda aside: write_addresses(aside, known))

        try:
            await self._deps.owner.run(note)
        except StoreError:
            # Peers repeat their vectors only in their next hello, so keep these.
            self._sessions.unsaved |= vectors.keys()
            book.is_changed |= known is not None
        else:
            self._saved_notes |= notes
