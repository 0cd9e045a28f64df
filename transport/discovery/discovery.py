"""Finds members of the space on the local network, and announces this device there.

Specification: docs/protocol/discovery.md. Rules of this file:

1. Events are computed as the difference of two states when the caller asks for them.
   So a slow caller needs no queue.
2. If multicast does not work on this network, an event reports the cause, and discovery
   tries again later.
3. Each network hears only the addresses that this machine has there. A VPN hears none.
"""

import asyncio
from collections import defaultdict
from collections.abc import (
    AsyncIterator,
    Awaitable,
    Callable,
    Iterator,
    Mapping,
    Sequence,
)
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager
from importlib import import_module
from itertools import product
from typing import TYPE_CHECKING, Final

import msgspec

from crdt.errors import MalformedError
from crdt.ids import DeviceId
from transport.addresses import Address
from transport.discovery.announcements import (
    AnnouncedDevice,
    PairingOffer,
    RawAnnouncement,
    decode_announcement,
    label_of,
    pairing_properties,
    presence_properties,
)
from transport.discovery.causes import MulticastCause, MulticastError
from transport.discovery.local_addresses import LocalNetwork
from transport.discovery.tokens import TokenSecrets, expected_tokens, own_token, slot_at
from transport.lifetime import RunningPart, run_apart, run_with
from transport.waiting import wait_at_most

if TYPE_CHECKING:
    from transport.discovery.multicast import Multicast

MAX_STRANGERS: Final = 256
"""Unknown tokens that are kept: one may belong to a member that joins later."""
MAX_PER_MEMBER: Final = 4
"""Announcements of one member that are accepted at a time; one for each network."""
MAX_NETWORKS: Final = 8
RETRY_SECONDS: Final = 30.0
CHECK_HOUR_SECONDS: Final = 30.0
"""Interval for checking the clock: tokens change each hour."""


class PeerFound(msgspec.Struct, frozen=True):
    """A device at these addresses announces itself with this member's token."""

    device: DeviceId
    addresses: tuple[Address, ...]


class PeerLost(msgspec.Struct, frozen=True):
    """The member is no longer announced on this network."""

    device: DeviceId


class DiscoveryUnavailable(msgspec.Struct, frozen=True):
    """Discovery does not work on this network; `cause` is None if it works again."""

    cause: MulticastCause | None


type DiscoveryEvent = PeerFound | PeerLost | DiscoveryUnavailable


class NearbyMembers:
    """The members that are announced on the network, with their addresses.

    Invariants:
    1. At most `MAX_PER_MEMBER` announcements of each member are kept, and at most
       `MAX_STRANGERS` of all others: strangers cannot displace members.
    2. `take_events` returns each change once.
    """

    def __init__(self) -> None:
        self._presences: dict[str, AnnouncedDevice] = {}
        self._expected: Mapping[bytes, DeviceId] = {}
        self._told: dict[DeviceId, tuple[Address, ...]] = {}

    def __len__(self) -> int:
        """The number of announcements that are kept."""
        return len(self._presences)

    def set_expected_tokens(self, expected: Mapping[bytes, DeviceId]) -> None:
        """Set the tokens by which members are recognised from now on."""
        self._expected = expected

    def update(
        self, label: str, raw: RawAnnouncement | None, *, is_alone: bool
    ) -> None:
        """Replace the announcement under `label`; None if it was withdrawn."""
        self._presences.pop(label, None)
        if raw is None:
            return
        try:
            announcement = decode_announcement(raw, is_alone=is_alone)
        except MalformedError:
            return
        if isinstance(announcement, AnnouncedDevice) and self._has_room(announcement):
            self._presences[label] = announcement

    def clear(self) -> None:
        """Forget all announcements, because the network may have changed."""
        self._presences.clear()

    def take_events(self) -> list[PeerFound | PeerLost]:
        """Return the changes since the last call."""
        present = self._members()
        events: list[PeerFound | PeerLost] = [
            PeerLost(device) for device in self._told if device not in present
        ]
        events += (
            PeerFound(device, addresses)
            for device, addresses in present.items()
            if self._told.get(device) != addresses
        )
        self._told = present
        return events

    def _has_room(self, presence: AnnouncedDevice) -> bool:
        device = self._expected.get(presence.token)
        owners = [self._expected.get(each.token) for each in self._presences.values()]
        limit = MAX_STRANGERS if device is None else MAX_PER_MEMBER
        return owners.count(device) < limit

    def _members(self) -> dict[DeviceId, tuple[Address, ...]]:
        found: defaultdict[DeviceId, set[Address]] = defaultdict(set)
        for presence in self._presences.values():
            device = self._expected.get(presence.token)
            if device is not None:
                found[device].update(presence.addresses)
        return {device: tuple(sorted(found[device])) for device in sorted(found)}


class Discovery(RunningPart):
    """Announces this device and finds members, as a context manager."""

    def __init__(
        self,
        port: int,
        secrets: Callable[[], TokenSecrets],
        local: Callable[[], Sequence[LocalNetwork]],
        clock_ms: Callable[[], int],
    ) -> None:
        """`port` is the endpoint's port, and `local` returns our networks.

        `secrets` is called when the hour changes and after `refresh_tokens`, `local`
        each time the network is opened.
        """
        self._port = port
        self._secrets = secrets
        self._local = local
        self._clock_ms = clock_ms
        self._nearby = NearbyMembers()
        self._offers: dict[str, int] = {}
        self._cause: MulticastCause | None = None
        self._told_cause: MulticastCause | None = None
        self._news = asyncio.Event()
        self._reopening = asyncio.Event()
        self._refreshing = asyncio.Event()

    async def _start(self, parts: AsyncExitStack) -> None:
        await run_with(parts, self._run())

    def reopen(self) -> None:
        """Reopen the mDNS sockets, after an address change or the machine's sleep."""
        self._reopening.set()

    def refresh_tokens(self) -> None:
        """Compute the tokens again: members or keys changed."""
        self._refreshing.set()

    @contextmanager
    def offering(self, nameplate: int, randomness: bytes) -> Iterator[None]:
        """Announce, within a `with` block, that this device waits for pairing.

        `randomness` is 16 fresh bytes; they are public.
        """
        label = label_of(randomness)
        pairing_properties(nameplate)
        self._offers[label] = nameplate
        self._refreshing.set()
        try:
            yield
        finally:
            del self._offers[label]
            self._refreshing.set()

    async def next_events(self) -> Sequence[DiscoveryEvent]:
        """Wait for changes since the last call, and return them."""
        while True:
            await self._news.wait()
            self._news.clear()
            events: list[DiscoveryEvent] = [*self._nearby.take_events()]
            if self._cause != self._told_cause:
                self._told_cause = self._cause
                events.append(DiscoveryUnavailable(self._cause))
            if events:
                return events

    async def _run(self) -> None:
        while True:
            try:
                async with _opened(self._local()) as networks:
                    self._set_cause(None)
                    await self._serve(networks)
            except* MulticastError as failed:
                self._set_cause(_first_cause(failed))
                await wait_at_most(self._reopening, RETRY_SECONDS)
            self._reopening.clear()
            self._nearby.clear()
            self._news.set()

    async def _serve(self, networks: Sequence[Multicast]) -> None:
        """Announce and listen until `reopen` is called."""
        async with asyncio.TaskGroup() as tasks:
            work = (self._announce(networks), *map(self._listen, networks))
            loops = [tasks.create_task(each) for each in work]
            await self._reopening.wait()
            for each in loops:
                each.cancel()

    async def _announce(self, networks: Sequence[Multicast]) -> None:
        """Keep our announcements and the expected tokens up to date."""
        announced: set[str] = set()
        while True:
            slot, known = slot_at(self._clock_ms()), self._secrets()
            self._nearby.set_expected_tokens(expected_tokens(known, slot))
            self._news.set()
            wanted = {label_of(own_token(known, slot)): presence_properties()}
            for label, nameplate in self._offers.items():
                wanted[label] = pairing_properties(nameplate)
            for label, each in product(wanted.keys() - announced, networks):
                await each.announce(label, self._port, wanted[label])
            for label, each in product(announced - wanted.keys(), networks):
                await each.withdraw(label)
            announced = set(wanted)
            await wait_at_most(self._refreshing, CHECK_HOUR_SECONDS)
            self._refreshing.clear()

    async def _listen(self, multicast: Multicast) -> None:
        network = multicast.network
        while True:
            for label, raw in (await multicast.next_changes()).items():
                place = f"{label} {network.interface}"
                self._nearby.update(place, raw, is_alone=_is_alone(network))
            self._news.set()

    def _set_cause(self, cause: MulticastCause | None) -> None:
        self._cause = cause
        self._news.set()


@asynccontextmanager
async def pairing_offers(
    nameplate: int, local: Sequence[LocalNetwork]
) -> AsyncIterator[Callable[[], Awaitable[tuple[Address, ...]]]]:
    """Listen for devices that wait for pairing under `nameplate`.

    Yields a function that waits for the addresses of the next one. Two people may use
    the same number at the same time: only the rest of the pairing code tells which
    device is meant. Raises `MulticastError`.
    """
    waiting: asyncio.Queue[tuple[Address, ...]] = asyncio.Queue(MAX_STRANGERS)
    seen: set[tuple[Address, ...]] = set()

    async def listen(multicast: Multicast) -> None:
        while True:
            for raw in (await multicast.next_changes()).values():
                addresses = _offer_addresses(raw, nameplate, multicast.network)
                if addresses and addresses not in seen:
                    seen.add(addresses)
                    await waiting.put(addresses)

    async with _opened(local) as networks, AsyncExitStack() as listening:
        for each in networks:
            run_apart(listening, listen(each))
        yield waiting.get


@asynccontextmanager
async def _opened(local: Sequence[LocalNetwork]) -> AsyncIterator[list[Multicast]]:
    """Open all networks that can multicast; raises `MulticastError` if none can."""
    await asyncio.to_thread(
        import_module, "transport.discovery.multicast"
    )  # the import is slow
    from transport.discovery.multicast import Multicast

    opened: list[Multicast] = []
    failure = MulticastError(MulticastCause.NO_INTERFACE)
    try:
        for network in [each for each in local if not each.is_vpn][:MAX_NETWORKS]:
            try:
                opened.append(await Multicast(network).open())
            except MulticastError as error:
                failure = error
        if not opened:
            raise failure
        yield opened
    finally:
        await asyncio.gather(*(each.close() for each in opened))


def _offer_addresses(
    raw: RawAnnouncement | None, nameplate: int, network: LocalNetwork
) -> tuple[Address, ...] | None:
    """Return the addresses of a pairing offer under `nameplate`, else None."""
    if raw is None:
        return None
    try:
        announcement = decode_announcement(raw, is_alone=_is_alone(network))
    except MalformedError:
        return None
    if isinstance(announcement, PairingOffer) and announcement.nameplate == nameplate:
        return announcement.addresses
    return None


def _is_alone(network: LocalNetwork) -> bool:
    """Whether this machine has no network but loopback."""
    return network.addresses[0].is_loopback


def _first_cause(group: BaseExceptionGroup[MulticastError]) -> MulticastCause:
    error: BaseException = group
    while isinstance(error, BaseExceptionGroup):
        error = error.exceptions[0]
    return error.cause if isinstance(error, MulticastError) else MulticastCause.BROKEN
