"""Manages one circle's connections: dials devices, accepts them, tracks addresses.

Rules of this file:

1. This device dials and answers only devices of members, as listed in their cards.
2. A device that dials this one without being its ring neighbour is a guest. It stays as
   long as it is connected; the number of guests is limited.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from contextlib import AsyncExitStack, suppress
from typing import Final

from crdt.errors import FractalityError
from crdt.ids import DeviceId
from crdt.roster.circle_keys import CircleIdentity
from daemon.circles.members.directory import KnownDevice
from daemon.circles.members.introducing import CircleIntroductions
from daemon.circles.members.neighbours import farther, neighbours
from daemon.circles.members.sessions import CircleSessions
from daemon.core.clocks import Clocks
from daemon.sync.connections.connector import Connector
from daemon.sync.connections.forwarding import SignalForwarder
from daemon.sync.connections.internet import Internet
from transport.dialing.address_book import AddressBook, AddressOrigin
from transport.dialing.policy import DialPolicy
from transport.discovery.local_addresses import local_addresses
from transport.lifetime import RunningPart, run_with
from transport.link import Link
from transport.links.ice_servers import IceServers
from transport.links.switchboard import Switchboard
from transport.waiting import wait_at_most

MAX_GUESTS: Final = 8
GUEST_MS: Final = 30_000
"""How long a device that is not a neighbour may take to connect after its offer."""
TURN_SECONDS: Final = 20.0
"""How long one set of distant devices is dialled before the next set is tried."""


class Connecting(RunningPart):
    """Maintains the connections to the devices of one circle."""

    def __init__(
        self,
        who: CircleIdentity,
        sessions: CircleSessions,
        clocks: Clocks,
        servers: IceServers,
        introducing: CircleIntroductions,
        *,
        internet: Internet,
        outer_addresses: Callable[[], Sequence[str]],
    ) -> None:
        """It is also the circle's `MeetingGroup`."""
        self.outer_addresses: Final = outer_addresses
        self.introduction: Final = introducing.own_card
        self._introducing = introducing
        self._jobs = asyncio.TaskGroup()
        self._me = who.device.device
        self._author = who.author_key
        self._run_session = sessions.run_session
        self._clocks = clocks
        self._known: Mapping[DeviceId, KnownDevice] = {}
        self._guests: dict[DeviceId, int] = {}
        self._has_lost_link = asyncio.Event()
        self._turn = 0
        self._book = AddressBook()
        self._connector = Connector(
            who.device,
            self._member,
            DialPolicy(self._me, clocks.dice),
            clocks=clocks,
            servers=servers,
            internet=internet,
            group=self,
            introducing=introducing,
            converse=self._run_link,
            forward=self._forward,
            answering=self._expect_link,
        )
        self._switchboard = self._connector.switchboard
        self.meetings: Final = self._connector.meetings
        self.ntfy: Final = self._connector.ntfy
        self.connections: Final = self._connector.connections
        self.signals: Final = SignalForwarder(
            self._me,
            self.others,
            clocks,
            send=sessions.forward,
            answer=self._switchboard.answer,
            run_in_background=self._run_in_background,
            linked=lambda: sessions.peers.intersection(self.others()),
        )
        self._is_open = False

    async def _start(self, parts: AsyncExitStack) -> None:
        """Begin to dial known devices."""
        await parts.enter_async_context(self._jobs)
        await parts.enter_async_context(self._connector)
        await run_with(parts, self._keep_choosing())
        self._is_open = True
        parts.callback(setattr, self, "_is_open", False)  # noqa: FBT003  # a value
        self._choose_links()

    @property
    def switchboards(self) -> Sequence[Switchboard]:
        """The switchboard that accepts this circle's connections; empty if closed."""
        return (self._switchboard,) if self._is_open else ()

    async def answer(self, sealed: bytes, source: str) -> bytes | None:
        """Answer an encrypted connection offer; None unless from a member's device."""
        if not self._is_open:
            return None
        return await self._switchboard.answer(sealed, source)

    def update_devices(self, known: Mapping[DeviceId, KnownDevice]) -> None:
        """Replace the known devices and their addresses."""
        former, self._known = self._known, known
        self._choose_links()
        for device, each in known.items():
            if former.get(device) != each:
                self.learn_addresses(device, each.addresses)

    def learn_addresses(self, device: DeviceId, addresses: Sequence[str], /) -> None:
        """Also dial a device at addresses that it has named."""
        is_alone = all(ip.is_loopback for ip in local_addresses())
        named, now_ms = [(device, each) for each in addresses], self._clocks.wall_ms()
        self._book.learn_from_peer(device, named, now_ms, is_alone=is_alone)
        self._pass_addresses(device)

    def others(self) -> Collection[DeviceId]:
        """Return the other devices of present members."""
        present = {
            device for device, each in self._known.items() if not each.is_removed
        }
        return present - {self._me}

    async def take_introduction(self, _: DeviceId, shown: bytes, /) -> None:
        """Store the card of an unknown device. Raises a `FractalityError`."""
        await self._introducing.take_card(shown)

    async def answer_introduction(self, _: bytes, /) -> None:
        """Ignore the call: in a circle, a device's card introduces it."""

    def replaced_key(self, _: DeviceId, /) -> None:
        """Return None: a circle's devices keep their keys."""

    def expect(self, device: DeviceId, /) -> None:
        """Allow a link to a device, even if it is no ring neighbour."""
        self._add_guest(device)

    def network_changed(self) -> None:
        """Dial again: this machine woke up or has other addresses."""
        if self._is_open:
            self.connections.network_changed()
            self.meetings.network_changed()

    def sync_now(self) -> None:
        """Dial all unconnected devices now."""
        if self._is_open:
            self._connector.sync_now()

    @property
    def linked(self) -> frozenset[DeviceId]:
        """The connected devices."""
        return self.connections.linked

    async def _forward(self, peer: DeviceId, offer: bytes) -> bytes | None:
        """Send an offer through other members; not blindly, for many are off."""
        if not self.ntfy.expects_offers:
            return None
        return await self.signals.forward_offer(peer, offer)

    def _run_in_background(self, job: Awaitable[None]) -> None:
        async def guarded() -> None:
            with suppress(FractalityError):  # its sender dials again
                await job

        self._jobs.create_task(guarded())

    def _member(self, device: DeviceId, /) -> KnownDevice | None:
        return self._known.get(device)

    def _expect_link(self, device: DeviceId) -> None:
        """Tell the dialler that a device's offer is being answered, and reserve a
        connection slot for it if it is no ring neighbour.
        """
        self.connections.answering(device)
        self._add_guest(device)

    def _add_guest(self, device: DeviceId) -> None:
        """Let a device that is not a neighbour connect, if a guest slot is free."""
        others = self._known.keys() - self._sisters()
        is_near = device in self._sisters() | neighbours(self._me, others)
        self._drop_late_guests()
        if not is_near and device in self._known and len(self._guests) < MAX_GUESTS:
            self._guests[device] = self._clocks.steady_ms() + GUEST_MS
            self._choose_links()

    def _chosen(self) -> frozenset[DeviceId]:
        sisters = self._sisters()
        others = self._known.keys() - sisters
        near = neighbours(self._me, others)
        far = farther(self._me, others, self.linked, self._turn)
        return sisters | near | far

    def _sisters(self) -> frozenset[DeviceId]:
        """Return this person's other devices."""
        return frozenset(
            device
            for device, each in self._known.items()
            if each.author == self._author and device != self._me
        )

    def _choose_links(self) -> None:
        """Stay connected only to ring neighbours and to accepted callers (guests)."""
        if not self._is_open:
            return
        self._drop_late_guests()
        chosen = self._chosen()
        former = self.connections.wanted
        self.connections.set_wanted(chosen | self._guests.keys())
        for device in self.connections.wanted - former:
            self._pass_addresses(device)
        self._connector.note_present()

    def _drop_late_guests(self) -> None:
        """Free the guest slots of devices that did not connect in time."""
        now_ms, linked = self._clocks.steady_ms(), self.linked
        self._guests = {
            device: until_ms
            for device, until_ms in self._guests.items()
            if device in self._known and (device in linked or now_ms < until_ms)
        }

    def _pass_addresses(self, device: DeviceId) -> None:
        if not self._is_open:
            return
        now_ms = self._clocks.wall_ms()
        self.connections.set_addresses(device, self._book.of_device(device, now_ms))

    async def _run_link(self, link: Link) -> None:
        now_ms = self._clocks.wall_ms()
        for device, address in self.connections.take_reached().items():
            self._book.learn(device, (address,), now_ms, AddressOrigin.LINKED)
        self._add_guest(link.peer)
        try:
            await self._run_session(link)
        finally:
            self._has_lost_link.set()

    async def _keep_choosing(self) -> None:
        """Rechoose the devices to dial after each lost connection and every
        `TURN_SECONDS`, until cancelled.
        """
        clock = asyncio.get_running_loop().time
        turn_ends = clock() + TURN_SECONDS
        while True:
            await wait_at_most(self._has_lost_link, turn_ends - clock())
            self._has_lost_link.clear()
            if clock() >= turn_ends:
                turn_ends = clock() + TURN_SECONDS
                self._turn += 1
            self._choose_links()
