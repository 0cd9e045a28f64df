"""Learns and announces the addresses of devices, and notices changes of the network."""

from collections.abc import Callable, Sequence
from typing import Final

from crdt.ids import DeviceId
from daemon.core.clocks import Clocks
from daemon.sync.connections.connections import Connections
from daemon.sync.connections.internet import Internet
from daemon.sync.connections.outer_address import OuterAddress
from daemon.sync.devices.relays import relay_address
from daemon.sync.devices.space_view import SpaceView
from transport.addresses import Address
from transport.dialing.address_book import AddressBook, AddressOrigin
from transport.discovery.discovery import Discovery, PeerFound
from transport.discovery.local_addresses import AddressWatch, local_addresses
from transport.space_sync.frames import MAX_ADDRESSES, Addresses

_LOOK_SECONDS: Final = 5.0
"""How often to check whether this machine has slept."""
_SLEPT_MS: Final = 5_000
_ANNOUNCE_MS: Final = 24 * 60 * 60 * 1000
"""Interval for resending addresses to connected peers, which forget them in a month."""


class DeviceAddresses:
    """Maintains the address book, and passes addresses on to `Connections`."""

    def __init__(
        self,
        view: SpaceView,
        links: Connections,
        book: AddressBook,
        clocks: Clocks,
        *,
        peer_port: int,
        outer: OuterAddress,
        network_changed: Callable[[], None],
        announce: Callable[[], None],
    ) -> None:
        """Begin with the addresses in `book`.

        `peer_port` is that of this device's endpoint, or 0. `network_changed` is called
        when this machine woke up or has other addresses, `announce` when linked peers
        are to be told the addresses again.
        """
        self._view = view
        self._links = links
        self._clocks = clocks
        self.book = book
        self.peer_port = peer_port
        self._outer = outer
        self._announce = announce
        self._tell_change = network_changed
        self._discovery: Discovery | None = None

    def follow_roster(self) -> None:
        """Pass the addresses of all current members to `Connections`."""
        for peer in self._view.others:
            self._update_links(peer)
        if self._discovery is not None:
            self._discovery.refresh_tokens()

    def learn(self, device: DeviceId, addresses: Sequence[Address]) -> None:
        """Add addresses of a device that were discovered or that the person gave."""
        if self.book.learn(device, addresses, self._clocks.wall_ms()):
            self._update_links(device)

    def receive(self, sender: DeviceId, frame: Addresses) -> None:
        """Add the addresses of devices that a linked device has sent."""
        others = self._view.other_devices
        told = [
            (DeviceId(identity), text)
            for identity, text in frame.addresses
            if identity in others
        ]
        is_alone = all(ip.is_loopback for ip in local_addresses())
        now_ms = self._clocks.wall_ms()
        for device in self.book.learn_from_peer(
            sender, told, now_ms, is_alone=is_alone
        ):
            self._update_links(device)

    def announcement(self) -> Addresses:
        """Return the addresses to send to other devices."""
        self.note_reached()
        me, now_ms = self._view.identity.device, self._clocks.wall_ms()
        own = [(me, str(address)) for address in self._own()]
        known = (*own, *self.book.to_announce(self._view.other_devices, now_ms))
        return Addresses(known[:MAX_ADDRESSES])

    def known(self, device: DeviceId) -> tuple[Address, ...]:
        """Return the known addresses of a device, the best one first."""
        relay = relay_address(self._view.keys, self._view.member(device))
        if relay is not None:
            return (relay.host,)
        return self.book.of_device(device, self._clocks.wall_ms())

    def outer_of(self, device: DeviceId) -> Address | None:
        """Return where a device may be reached from other networks, if known."""
        return next((each for each in self.known(device) if each.is_outer), None)

    def note_reached(self) -> None:
        """Note in the book at which addresses devices answered."""
        now_ms = self._clocks.wall_ms()
        for device, address in self._links.take_reached().items():
            self.book.learn(device, (address,), now_ms, AddressOrigin.LINKED)

    async def follow_discovery(self, discovery: Discovery) -> None:
        """Add addresses seen on the local network, until this is cancelled."""
        self._discovery = discovery
        try:
            while True:
                for event in await discovery.next_events():
                    if isinstance(event, PeerFound):
                        self.learn(event.device, event.addresses)
        finally:
            self._discovery = None

    async def watch_network(
        self, each_time: Callable[[], None], internet: Internet
    ) -> None:
        """Notice sleep and changes of the network, until this is cancelled.

        Also calls `each_time` every few seconds.
        """
        steady_ms, awake_ms = self._clocks.steady_ms, self._clocks.awake_ms
        asleep_ms, announced_ms = steady_ms() - awake_ms(), steady_ms()

        def check() -> None:
            nonlocal asleep_ms, announced_ms
            before_ms, asleep_ms = asleep_ms, steady_ms() - awake_ms()
            has_slept = asleep_ms - before_ms > _SLEPT_MS
            has_changed = addresses.has_changed()
            if has_changed or has_slept:
                self._network_changed()
                internet.network_changed()
            if has_changed or steady_ms() - announced_ms > _ANNOUNCE_MS:
                announced_ms = steady_ms()
                self._announce()

        with (
            AddressWatch() as addresses,
            self._outer.watched(self._announce),
            internet.watching(check),
        ):
            while True:
                await addresses.wait(_LOOK_SECONDS)
                each_time()
                check()

    def _network_changed(self) -> None:
        self._links.network_changed()
        self._tell_change()
        if self._discovery is not None:
            self._discovery.reopen()

    def _update_links(self, device: DeviceId) -> None:
        self._links.set_addresses(device, self.known(device))

    def _own(self) -> list[Address]:
        if not self.peer_port:
            return []
        return self._outer.among(local_addresses(), self.peer_port)
