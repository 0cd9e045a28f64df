"""Runs a device's connections, sessions, card and roster duties in one circle.

Everything here runs on the event loop. Rules of this file:

1. Duties and cards are checked after each change, and every few seconds while anything
   is pending. So failures are retried.
2. A member who leaves or is removed learns it over the open connections, which are then
   closed. The same applies to this person.
3. Nothing is exchanged with a device that its person has removed. It learns of that by
   an introduction or in a mailbox, and pauses.
"""

import asyncio
import logging
from collections.abc import Callable, Iterable, Sequence
from contextlib import AsyncExitStack
from functools import partial
from typing import Final

import msgspec

from crdt.circle_records.box_keys import BoxKeys
from crdt.circle_records.card import Card, decode_card, make_card, newest, verify_card
from crdt.circle_records.items import ItemKind
from crdt.errors import FractalityError, PeerError
from crdt.ids import CircleId, DeviceId
from crdt.keys.crypto import KEY_BYTES
from crdt.roster.circle_devices import (
    DeviceRemovals,
    PersonalDevices,
    ids_in_circle,
    remove_devices,
)
from crdt.roster.circle_duties import Duty, duties, fulfil
from crdt.roster.circle_keys import CircleIdentity
from crdt.roster.circle_roster import is_present, person
from daemon.circles.boxes.circle_boxes import BoxUse, CircleBoxes
from daemon.circles.boxes.circle_relays import (
    CircleRelay,
    KnownAllowances,
    own_relays,
    with_relays,
)
from daemon.circles.boxes.former_epochs import former_epochs
from daemon.circles.boxes.ticket_boxes import TicketBoxes, TicketDesk
from daemon.circles.members.connecting import Connecting
from daemon.circles.members.directory import (
    Directory,
    KnownDevice,
    directory,
    with_leaving,
)
from daemon.circles.members.introducing import CircleIntroductions
from daemon.circles.members.sessions import CircleSessions
from daemon.circles.records.changes import RecordsChange
from daemon.circles.records.records import CircleRecords
from daemon.circles.records.sync_port import RecordsOfPeer, RecordsOfPeerDeps
from daemon.core.clocks import Clocks
from daemon.sync.connections.internet import Internet
from daemon.sync.store_and_forward.box_client import MeetAtRelay, ReachBox, reaching_as
from transport.circle_sync.actions import CircleEnd, CircleNews, SignalReceived
from transport.circle_sync.frames import CircleSetState, SetSummary
from transport.lifetime import RunningPart, run_with
from transport.links.ice_servers import IceServers
from transport.pairing.circle_ticket import MAX_TICKET_ADDRESSES
from transport.waiting import wait_at_most

logger = logging.getLogger(__name__)

FAREWELL_MS: Final = 3_000
"""How long a removed member's device stays connected, to learn of the removal."""
TURN_MS: Final = 2_000
"""The delay before a roster duty, such as a key change, per member whose turn comes
earlier.
"""
CONNECTING_MS: Final = 30_000
"""How long after joining it is normal that no member has answered yet."""
_CHECK_SECONDS: Final = 2.0
_REST_SECONDS: Final = 60.0
"""The interval between checks of duties and cards while nothing is pending."""
_SUM_BYTES: Final = 32


class ParticipationDeps(msgspec.Struct, frozen=True):
    """Functions of this device that all circles need."""

    clocks: Clocks
    servers: IceServers
    addresses: Callable[[], Sequence[str]]
    """Returns the present addresses of this device."""
    announce: Callable[[], None]
    """Sends this device's card to the person's other devices."""
    relays: Callable[[], KnownAllowances] = dict
    """Returns the relays of this person."""
    reach_box: ReachBox = reaching_as(None)
    meet: MeetAtRelay | None = None
    internet: Internet = msgspec.field(default_factory=Internet)
    outer_addresses: Callable[[], Sequence[str]] = tuple
    devices: Callable[[], PersonalDevices] = PersonalDevices

    def sponsors(self, who: CircleIdentity) -> tuple[DeviceId, ...]:
        """Return the ids in a circle of the devices from which this one was paired."""
        sponsors = self.devices().sponsors
        return tuple(ids_in_circle(who.author, sponsors, [who.generation]))

    def places(self, circle: CircleId, named: Iterable[str] = ()) -> tuple[str, ...]:
        """Return where members of a circle reach this device: addresses, then relays.

        `named` are the addresses in its last card.
        """
        return with_relays(self.addresses(), own_relays(self.relays(), circle, named))


class Participation(RunningPart):
    """Runs this device's connections, sessions and mailboxes for one circle."""

    def __init__(
        self,
        who: CircleIdentity,
        records: CircleRecords,
        deps: ParticipationDeps,
        result_hash: Callable[[], bytes | None],
    ) -> None:
        """`result_hash` returns the hash of the current consensus."""
        self._who = who
        self._records = records
        self._deps = deps
        self._result_hash = result_hash
        self._me = who.device.device
        self._author = who.author_key
        self._own: dict[DeviceId, Card] = {}
        self._known: Directory = {}
        self._leaving: dict[DeviceId, int] = {}
        self._owed: dict[Duty, int] = {}
        self._differing: set[DeviceId] = set()
        self._joined_ms: int | None = None
        self._is_paused = False
        self._sponsors = deps.sponsors(who)
        self._removals = DeviceRemovals(records.roster)
        self._devices_told = PersonalDevices()
        self.ended: Final = asyncio.Event()
        """Set once this person has left or was removed, and another member or device
        knows it.
        """
        self._is_due = asyncio.Event()
        self.sessions = self._new_sessions()
        self.introductions: Final = CircleIntroductions(who, records, self, self._find)
        self.connecting = Connecting(
            who,
            self.sessions,
            deps.clocks,
            deps.servers,
            self.introductions,
            internet=deps.internet,
            outer_addresses=deps.outer_addresses,
        )
        self.boxes: Final = CircleBoxes(
            records, deps.reach_box, self._box_use, self._is_due.set
        )

    async def _start(self, parts: AsyncExitStack) -> None:
        """Begin to dial the devices of members."""
        for card in self._records.sets.cards:
            if card.author == self._author:
                self._own[card.device] = card
        await parts.enter_async_context(self.connecting)
        await run_with(parts, self._keep_checking(), self.boxes.run())
        self._follow()
        if self._own:
            # A device that joined has a card already. The others find it by that.
            self._deps.announce()

    def _new_sessions(self) -> CircleSessions:
        deps = RecordsOfPeerDeps(
            state=self.state,
            may_have=self._may_have,
            results_differ=lambda peer, here, there: self._differing.add(peer),
            report=self._report,
            randomness=self._deps.clocks.randomness,
        )
        return CircleSessions(
            self._who.circle,
            self._me,
            self._records.preset.value.rule,
            port_of=lambda peer: RecordsOfPeer(peer, self._records, deps),
            state=self.state,
            clocks=self._deps.clocks,
            changed=self._is_due.set,
        )

    @property
    def card(self) -> Card | None:
        """The card of this device, None if it has none yet."""
        return self._own.get(self._me)

    @property
    def is_removed(self) -> bool:
        """Whether another device of this person has removed this one."""
        return self._removals.find(self._author, self._me, self._sponsors) is not None

    @property
    def is_paused(self) -> bool:
        """Whether this device exchanges no records."""
        return self._is_paused or self.is_removed

    @property
    def own_cards(self) -> Sequence[Card]:
        """The newest cards of this person's devices."""
        return newest(self._own.values())

    @property
    def known(self) -> Directory:
        """The devices of members, with their keys and addresses."""
        return self._known

    @property
    def do_results_differ(self) -> bool:
        """Whether a linked device computed another consensus from equal sets."""
        return bool(self._differing & self.sessions.peers)

    @property
    def has_just_joined(self) -> bool:
        """Whether this device joined moments ago, and has had no session yet."""
        joined_ms, now_ms = self._joined_ms, self._deps.clocks.steady_ms()
        return joined_ms is not None and now_ms - joined_ms < CONNECTING_MS

    def note_joined(self) -> None:
        if not any(each.is_greeted for each in self.sessions.health):
            self._joined_ms = self._deps.clocks.steady_ms()

    def ticket_addresses(self) -> tuple[str, ...]:
        """Return where somebody with a ticket reaches this device, servers last."""
        relays, servers = self._ticket_relays(), self._deps.internet.addresses
        room = MAX_TICKET_ADDRESSES - len(relays) - len(servers)
        return with_relays(self._deps.addresses()[:room], relays) + servers

    def ticket_boxes(self, desk: TicketDesk) -> TicketBoxes:
        """Return a poller that passes the join requests waiting at relays to `desk`."""
        circle, reach = self._who.circle, self._deps.reach_box
        return TicketBoxes(circle, reach, self._ticket_relays, desk)

    def state(self) -> CircleSetState:
        """Return the set checksums, consensus hash and pause state to send to peers."""
        sums = (self._records.sets.sum(kind) for kind in ItemKind)
        sets = (SetSummary(e.count, e.total.to_bytes(_SUM_BYTES)) for e in sums)
        return CircleSetState(tuple(sets), self._result_hash(), self.is_paused)

    def pause(self, *, is_paused: bool) -> None:
        """Stop exchanging records, or resume; links stay, so that peers are told."""
        self._is_paused = is_paused
        self.sessions.announce_state()
        self.boxes.check_now()

    def check_now(self) -> None:
        """Run the periodic checks, such as of duties and cards, now."""
        self._is_due.set()

    def receive_own_cards(self, contents: Iterable[bytes]) -> None:
        """Use the cards of this person's other devices; ignore invalid ones."""
        for content in contents:
            try:
                card = decode_card(content)
                verify_card(card)
            except PeerError:
                continue
            held = self._own.get(card.device)
            is_news = held is None or held.sequence < card.sequence
            is_own = (card.circle, card.author) == (self._who.circle, self._author)
            if is_own and is_news:
                self._own[card.device] = card
        self._follow()

    def changed(self, change: RecordsChange) -> None:
        """Announce new items to peers, and follow changes of members and cards."""
        names = [each.name for each in change.new]
        self._differing.clear()
        self.sessions.announce_items(change.kind, names, is_own=change.origin is None)
        until_ms = self._deps.clocks.steady_ms() + FAREWELL_MS
        for device, each in self._known.items():
            if each.author in change.gone and each.author != self._author:
                self._leaving[device] = until_ms
        if change.are_members_changed:
            self._follow_removed_devices()
        if change.are_members_changed or change.kind is ItemKind.CARD:
            self._follow()
        if change.kind in (ItemKind.CONTRIBUTION, ItemKind.REPLY):
            self._is_due.set()
        if change.are_members_changed:
            # Items that were refused because a member or a key was missing may be
            # valid now.
            self.sessions.recheck()

    def _ticket_relays(self) -> Sequence[CircleRelay]:
        """Return the relays of the circle; a new circle has no cards that name them."""
        own = own_relays(self._deps.relays(), self._who.circle, ())
        return self.boxes.relays or own

    def _find(self, device: DeviceId) -> KnownDevice | None:
        return self._known.get(device)

    def _follow_removed_devices(self) -> None:
        """End the sessions with removed devices, and pause if this is one."""
        was_removed = self.is_removed
        self._removals = DeviceRemovals(self._records.roster)
        for device in filter(self._is_removed_device, self.sessions.peers):
            self.sessions.stop(device, CircleEnd.REMOVED)
        if self.is_removed != was_removed:
            self.pause(is_paused=self._is_paused)

    def _is_removed_device(self, device: DeviceId) -> bool:
        each = self._known.get(device)
        return bool(each and self._removals.find(each.author, device, each.sponsors))

    def _follow(self) -> None:
        """Update the known devices after a change of members or cards."""
        cards = (*self._records.sets.cards, *self._own.values())
        known = directory(cards, self._records.members, self._author, self._removals)
        self._known = with_leaving(known, self._known, self._leaving)
        self.connecting.update_devices(self._known)
        self._is_due.set()

    def _attend_meetings(self) -> None:
        """Join the current epoch's rendezvous at each relay of the circle."""
        meet, epoch = self._deps.meet, self._records.membership.present_epoch
        if meet is None or epoch is None or self._is_gone():
            self.connecting.meetings.attend({})
            return
        keys, device = BoxKeys.of_epoch(self._who.circle, epoch), self._who.device
        relays = self.boxes.relays
        self.connecting.meetings.attend(
            {(each, epoch): partial(meet, each, keys, device) for each in relays}
        )

    def _attend_topics(self) -> None:
        """Listen at ntfy servers, if there is anybody to meet.

        The circle's topic derives from its first epoch. A person's new device has no
        key yet, so their devices have a second topic.
        """
        membership, secrets = self._records.membership, []
        epochs = (*former_epochs(membership), membership.present_epoch)
        if epochs[0] is not None:
            secrets.append(epochs[0].secret)
        if len(self._own) > 1:
            secrets.append(self._who.author.person_secret)
        is_alone = self._is_gone() or not self.connecting.others()
        self.connecting.ntfy.attend(*(() if is_alone else secrets))

    def _may_have(self, device: DeviceId, kind: ItemKind) -> bool:
        """Whether a device may get and send items of a kind."""
        each = self._known.get(device)
        if each is None or self.is_removed:
            return False
        return kind is ItemKind.STATEMENT or not (each.is_removed or self._is_gone())

    def _box_use(self) -> BoxUse:
        """Return which records this person may exchange through mailboxes."""
        kinds = (ItemKind.STATEMENT,) if self._is_gone() else tuple(ItemKind)
        return BoxUse(() if self.is_removed else kinds, self.is_paused)

    def _report(self, device: DeviceId, news: CircleNews) -> None:
        if not isinstance(news, SignalReceived):
            self._joined_ms = None
            self.sessions.report(device, news)
        elif device in self.connecting.others():
            self.connecting.signals.receive(device, news.content)

    def _is_gone(self) -> bool:
        """Whether this person left or was removed."""
        member = person(self._records.roster, self._author)
        return member is not None and member.is_removed

    async def _keep_checking(self) -> None:
        while True:
            seconds = _CHECK_SECONDS
            try:
                await self._do_what_is_due()
            except FractalityError as error:
                logger.warning("circle maintenance failed: %s", type(error).__name__)
            else:
                if not (self._leaving or self._owed):
                    seconds = _REST_SECONDS
            await wait_at_most(self._is_due, seconds)
            self._is_due.clear()

    async def _do_what_is_due(self) -> None:
        self._let_go()
        self._attend_meetings()
        self._attend_topics()
        if self._is_gone():
            if self._is_known_to_be_gone():
                self.ended.set()
            return
        await self.remove_own_devices()
        await self._renew_card()
        await self._fulfil()
        await self._records.add_due_replies()

    def _let_go(self) -> None:
        """End links with removed members after `FAREWELL_MS`."""
        now_ms = self._deps.clocks.steady_ms()
        late = [each for each, until_ms in self._leaving.items() if until_ms <= now_ms]
        for device in late:
            del self._leaving[device]
            self.sessions.stop(device, CircleEnd.REMOVED)
        if late:
            self._follow()

    def _is_known_to_be_gone(self) -> bool:
        """Whether another member or a relay knows that this person left.

        Also if there is nobody else.
        """
        member = person(self._records.roster, self._author)
        if member is None or not member.has_left:
            return True
        others = [
            each
            for each in self._records.roster.members.values()
            if not each.is_removed
        ]
        return (
            not others
            or self.boxes.has_all
            or any(
                self.sessions.has_all(device, ItemKind.STATEMENT)
                for device, each in self._known.items()
                if each.author != self._author
            )
        )

    async def remove_own_devices(self) -> None:
        """Remove from the circle the devices that left the personal space."""
        devices = self._deps.devices()
        is_member = is_present(self._records.roster, self._author)
        if devices == self._devices_told or self.is_removed or not is_member:
            return
        generations = range(devices.generation, -1, -1)
        removed = ids_in_circle(self._who.author, devices.removed, generations)
        if new := [e for e in removed if not self._removals.find(self._author, e)]:
            kept = ids_in_circle(self._who.author, devices.present, generations)
            await self._records.add_statement(
                lambda roster, author, _: remove_devices(roster, author, new, kept)
            )
        else:
            self._devices_told = devices

    async def _renew_card(self) -> None:
        """Make a new card if the addresses changed, and give it to the members."""
        card = self._own.get(self._me)
        named = () if card is None else card.addresses
        addresses = self._deps.places(self._who.circle, named)
        if self._deps.addresses() and (
            card is None
            or (set(card.addresses), card.sponsors) != (set(addresses), self._sponsors)
        ):
            now_ms = self._deps.clocks.wall_ms()
            sequence = now_ms if card is None else max(now_ms, card.sequence + 1)
            self._own[self._me] = make_card(
                self._who.circle,
                self._who.author,
                self._who.device,
                sequence,
                addresses,
                sponsors=self._sponsors,
            )
            self._deps.announce()
            self._follow()
        if not is_present(self._records.roster, self._author):
            return
        held = {each.id for each in self._records.sets.cards}
        lacking = [each.content for each in self.own_cards if each.id not in held]
        if lacking:
            await self._records.keep(ItemKind.CARD, lacking, None)

    async def _fulfil(self) -> None:
        """Write the statements that the roster needs, such as a key change, once the
        members with an earlier turn have had their time.
        """
        now_ms = self._deps.clocks.steady_ms()
        owed = duties(self._records.membership)
        self._owed = {each: self._owed.get(each, now_ms) for each in owed}
        for duty, since_ms in list(self._owed.items()):
            if now_ms - since_ms >= duty.turn * TURN_MS:
                secret = self._deps.clocks.randomness(KEY_BYTES)
                await self._records.add_statement(partial(fulfil, duty, secret))
