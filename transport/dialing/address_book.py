"""The address book: at which addresses each device may be reached, and who said so.

Rules of this file:

1. An address is used for dialling only, and the device that answers has to prove its
   identity. So a false address costs only time. All are bounded, and expire.
2. This device announces only addresses that it knows at first hand. If devices passed
   on second-hand addresses, dead ones would circulate for ever.
3. A peer may give a host name only for itself, because a DNS query tells a third party.
   Peers may not name loopback, unless this machine has no network at all.
4. The newest outer IP address and the newest name of a device are never pushed out: a
   laptop that has seen many networks still finds home.
"""

from collections.abc import Iterable, Mapping, Sequence
from enum import IntEnum
from typing import Final

import msgspec

from crdt.errors import InvalidError
from crdt.ids import DeviceId
from transport.addresses import Address, Reach, dialling_order, parse_address

type StoredAddresses = Mapping[DeviceId, Sequence[tuple[str, int]]]
"""By device: (address, when it was last used or learnt, in ms since 1970)."""

MAX_PER_DEVICE: Final = 8
"""Addresses that are kept for one device."""
MAX_SECOND_HAND: Final = 3
"""How many of a device's addresses may come from third devices."""
MAX_ANNOUNCED: Final = 4
"""Addresses of one device that are announced to others."""
_DAY_MS: Final = 24 * 60 * 60 * 1000


class AddressOrigin(IntEnum):
    """The source of an address; addresses from better sources are kept longer."""

    SECOND_HAND = 0
    """A third device named it."""
    FIRST_HAND = 1
    """The device named it over its link, discovery found it, or a person gave it."""
    LINKED = 2
    """A dial to it led to a link."""


KEPT_MS: Final = {
    AddressOrigin.SECOND_HAND: _DAY_MS,
    AddressOrigin.FIRST_HAND: 30 * _DAY_MS,
    AddressOrigin.LINKED: 90 * _DAY_MS,
}
"""How long an address is kept without being learnt again, by its source."""


class _Entry(msgspec.Struct, frozen=True):
    origin: AddressOrigin
    last_ms: int


class AddressBook(msgspec.Struct):
    """Addresses by device. Times are milliseconds since 1970."""

    _known: dict[DeviceId, dict[Address, _Entry]] = {}
    is_changed: bool = False
    """Whether there are changes that are not stored yet."""

    @classmethod
    def from_stored(cls, stored: StoredAddresses) -> AddressBook:
        """Return the stored address book, without addresses that do not parse."""
        book = cls()
        for device, addresses in stored.items():
            for text, last_ms in addresses:
                try:
                    address = parse_address(text)
                except InvalidError:
                    continue
                book._add(device, address, _Entry(AddressOrigin.FIRST_HAND, last_ms))
        return book

    def learn(
        self,
        device: DeviceId,
        addresses: Iterable[Address],
        now_ms: int,
        origin: AddressOrigin = AddressOrigin.FIRST_HAND,
    ) -> bool:
        """Add addresses of a device; return whether one of them is new."""
        self._expire(device, now_ms)
        before = self._known.get(device, {}).copy()
        for address in addresses:
            entry = before.get(address)
            # A weaker source does not refresh an entry. Otherwise two devices that name
            # an address to each other would keep it for ever.
            if entry is None or origin >= entry.origin:
                self._add(device, address, _Entry(origin, now_ms))
        known = self._known.get(device, {})
        self.is_changed |= origin > AddressOrigin.SECOND_HAND and known != before
        return not known.keys() <= before.keys()

    def learn_from_peer(
        self,
        peer: DeviceId,
        claims: Iterable[tuple[DeviceId, str]],
        now_ms: int,
        *,
        is_alone: bool,
    ) -> set[DeviceId]:
        """Add addresses that a peer reports; return the devices with changes.

        `claims` has to contain members only. What the peer says of itself counts as
        first-hand. `is_alone`: this machine has no network but loopback.
        """
        news, own = set(), []
        for device, text in claims:
            is_own = device == peer
            origin = AddressOrigin.FIRST_HAND if is_own else AddressOrigin.SECOND_HAND
            address = _usable_address(text, is_alone=is_alone)
            if address is None or (address.ip is None and not is_own):
                continue
            if is_own:
                own.append(address)
            if self.learn(device, [address], now_ms, origin):
                news.add(device)
        if any(map(_is_outer_ip, own)):
            # The provider has reassigned the previous addresses.
            known = self._known[peer]
            for former in set(filter(_is_outer_ip, known)).difference(own):
                del known[former]
                news.add(peer)
                self.is_changed = True
        return news

    def of_device(self, device: DeviceId, now_ms: int) -> tuple[Address, ...]:
        """Return the addresses of a device in the order in which to dial them."""
        self._expire(device, now_ms)
        known = self._known.get(device, {})
        newest = sorted(known, key=lambda each: _rank(known[each]), reverse=True)
        linked = [each for each in newest if known[each].origin is AddressOrigin.LINKED]
        return dialling_order(newest, linked)

    def to_announce(
        self, devices: Iterable[DeviceId], now_ms: int
    ) -> list[tuple[DeviceId, str]]:
        """Return the addresses of these devices to announce to other devices."""
        told = []
        for device in devices:
            found = [each for each in self._first_hand(device, now_ms) if each.ip]
            lasting = _lasting(self._known.get(device, {}))
            found.sort(key=lambda each: each not in lasting)  # used at once
            told += [(device, str(each)) for each in found[:MAX_ANNOUNCED]]
        return told

    def stored(self, now_ms: int) -> StoredAddresses:
        """Return the addresses to persist; peers resend the second-hand ones."""
        return {
            device: [
                (str(address), self._known[device][address].last_ms)
                for address in self._first_hand(device, now_ms)
            ]
            for device in self._known
        }

    def _first_hand(self, device: DeviceId, now_ms: int) -> list[Address]:
        return [
            address
            for address in self.of_device(device, now_ms)
            if self._known[device][address].origin is not AddressOrigin.SECOND_HAND
        ]

    def _add(self, device: DeviceId, address: Address, entry: _Entry) -> None:
        """Add an entry; if there are too many then, remove the least valuable one."""
        known = self._known.setdefault(device, {})
        known[address] = entry
        second_hand = [
            each for each in known if known[each].origin is AddressOrigin.SECOND_HAND
        ]
        if len(second_hand) > MAX_SECOND_HAND:
            candidates = second_hand
        elif len(known) > MAX_PER_DEVICE:
            lasting = _lasting(known)
            candidates = [each for each in known if each not in lasting]
        else:
            return
        del known[min(candidates, key=lambda each: _rank(known[each]))]

    def _expire(self, device: DeviceId, now_ms: int) -> None:
        known = self._known.get(device, {})
        for address, entry in list(known.items()):
            if now_ms - entry.last_ms >= KEPT_MS[entry.origin]:
                del known[address]


def _rank(entry: _Entry) -> tuple[AddressOrigin, int]:
    return entry.origin, entry.last_ms


def _lasting(known: Mapping[Address, _Entry]) -> set[Address]:
    """Return the addresses exempt from eviction: the newest outer IP address and the
    newest host name, ignoring reports by third devices.
    """
    newest = {
        each.ip is None: each
        for each in sorted(known, key=lambda each: known[each].last_ms)
        if each.is_outer and known[each].origin is not AddressOrigin.SECOND_HAND
    }
    return set(newest.values())


def _is_outer_ip(address: Address) -> bool:
    return address.is_outer and address.ip is not None


def _usable_address(text: str, *, is_alone: bool) -> Address | None:
    """Return an address that a peer names, None if it must not be dialled."""
    try:
        address = parse_address(text)
    except InvalidError:
        return None
    if address.reach is Reach.MACHINE and not (is_alone and address.ip):
        return None
    return address
