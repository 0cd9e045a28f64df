"""Chooses the relays of a circle from its members' cards.

Specification: docs/protocol/circle-box.md. Rule: the same records give the same relays
on every device. So members with different relays meet at the same ones.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from crdt.circle_records.card import Card
from crdt.confidential import Confidential
from crdt.errors import InvalidError
from crdt.ids import CircleId, DeviceId
from crdt.keys.crypto import KEY_BYTES, device_id
from transport.pairing.circle_ticket import MAX_TICKET_ADDRESSES, reachable
from transport.relay.relay_address import RelayAddress, parse_relay_invitation

MAX_RELAYS: Final = 3
"""The most relays that a circle uses at the same time."""
MAX_OWN_RELAYS: Final = 2
"""The most relays that one card names."""
_SEPARATOR: Final = "#"


class CircleRelay(Confidential, frozen=True):
    """A relay that a circle may use."""

    address: RelayAddress
    allowance: bytes

    def __str__(self) -> str:
        """Return the text that cards and tickets contain."""
        return f"{self.address}{_SEPARATOR}{self.allowance.hex()}"


type KnownAllowances = Mapping[RelayAddress, Sequence[bytes]]
"""The relays of this person, with the allowances that they gave."""


def own_relays(
    known: KnownAllowances, circle: CircleId, named: Iterable[str]
) -> list[CircleRelay]:
    """Return this person's relays for a circle.

    `named` are the addresses in this device's last card, which supply the allowance of
    a relay that has not responded yet. Circles rarely share an allowance, and so rarely
    use up each other's quota.
    """
    before = {each.address: each for each in relays_in(named)}
    found = []
    for address, allowances in known.items():
        if allowances:
            number = int.from_bytes(circle) % len(allowances)
            found.append(CircleRelay(address, allowances[number]))
        elif address in before:
            found.append(before[address])
    return found[:MAX_OWN_RELAYS]


def relays_in(addresses: Iterable[str]) -> list[CircleRelay]:
    """Return the relays among the addresses of a card or a ticket."""
    found = []
    for text in addresses:
        if _SEPARATOR not in text:
            continue
        try:
            invitation = parse_relay_invitation(text)
            allowance = bytes.fromhex(invitation.code)
        except InvalidError, ValueError:
            continue
        if len(allowance) == KEY_BYTES:
            found.append(CircleRelay(invitation.address, allowance))
    return found


def relays_of_circle(
    cards: Iterable[Card], ranked: Sequence[DeviceId]
) -> tuple[CircleRelay, ...]:
    """Return the relays that a circle uses: those of its senior members.

    `ranked` are the present members, senior first.
    """
    places = {member: place for place, member in enumerate(ranked)}
    counted = [each for each in cards if device_id(each.author) in places]
    counted.sort(key=lambda card: (places[device_id(card.author)], card.device))
    found: dict[RelayAddress, CircleRelay] = {}
    for card in counted:
        for relay in relays_in(card.addresses):
            found.setdefault(relay.address, relay)
    return tuple(found.values())[:MAX_RELAYS]


def with_relays(
    addresses: Sequence[str], relays: Iterable[CircleRelay]
) -> tuple[str, ...]:
    """Return the addresses for a card or a ticket, the relays last."""
    named = reachable([str(each) for each in relays])
    return reachable(addresses)[: MAX_TICKET_ADDRESSES - len(named)] + named
