"""Lists the devices of a circle's members, by their cards.

Rule: a card counts as long as its author is a member, and has not removed the device.
This person's own cards count even before this device has the roster.
"""

from collections.abc import Container, Iterable, Mapping

import msgspec
from msgspec.structs import replace

from crdt.circle_records.card import Card
from crdt.ids import AuthorKey, DeviceId
from crdt.roster.circle_devices import DeviceRemovals

Directory = Mapping[DeviceId, "KnownDevice"]


class KnownDevice(msgspec.Struct, frozen=True):
    """The keys and addresses of a member's device, for signalling and dialling."""

    device: DeviceId
    author: AuthorKey
    public_key: bytes
    hpke_key: bytes
    addresses: tuple[str, ...]
    is_removed: bool = False
    sponsors: tuple[DeviceId, ...] = ()


def directory(
    cards: Iterable[Card],
    present: Container[AuthorKey],
    me: AuthorKey,
    removals: DeviceRemovals | None = None,
) -> Directory:
    """Return the devices of present members and of this person."""
    # A device that gets a new signing key keeps its HPKE key.
    newest = {
        (card.author, card.hpke_key): card
        for card in sorted(cards, key=lambda each: (each.sequence, each.id))
        if card.author == me or card.author in present
    }
    return {
        card.device: KnownDevice(
            card.device,
            card.author,
            card.device_key,
            card.hpke_key,
            card.addresses,
            sponsors=card.sponsors,
        )
        for card in newest.values()
        if not (removals and removals.find(card.author, card.device, card.sponsors))
    }


def with_leaving(
    known: Directory, former: Directory, leaving: Iterable[DeviceId]
) -> Directory:
    """Return `known` plus the `leaving` devices from `former`, marked as removed. They
    still have to learn of their member's removal.
    """
    gone = {
        device: replace(former[device], is_removed=True)
        for device in leaving
        if device in former
    }
    return {**gone, **known}
