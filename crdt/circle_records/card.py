"""Cards: signed address records of the devices that belong to members of a circle.

Specification: docs/protocol/circle-card.md. Rules of this file:

1. Each card has one valid encoding, so that the hash of its record identifies it.
2. `decode_card` checks form and limits, `verify_card` the two signatures. Between the
   two, the caller checks that the card is of the right circle and by a member of it.
"""

import hashlib
from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import Annotated, Final, Literal

import msgspec

from crdt.circle_records.items import Item, ItemKind, ItemName
from crdt.decoding import Bytes16, Bytes32, read_record
from crdt.errors import InvalidError, MalformedError
from crdt.ids import AuthorKey, CircleId, DeviceId, has_control_characters
from crdt.keys.crypto import SIGNATURE_BYTES, Domain, device_id, verify_signature
from crdt.keys.identity import Identity
from fractality_client.messages import Message

VERSION: Final = 1
MAX_ADDRESS_BYTES: Final = 255
MAX_ADDRESSES: Final = 8
MAX_CARD_DEVICES: Final = 16
"""Maximum number of cards per member. The newest are kept."""
MAX_SPONSORS: Final = 65
"""A paired device can add 64 in all, so no chain of pairings is longer."""
MAX_CARD_BYTES: Final = 3_505
"""Size of the largest possible card, with its signatures."""
_SIGNATURES_BYTES: Final = 2 * SIGNATURE_BYTES
_ARRAY_OF_8: Final = b"\x98"

type _Address = Annotated[str, msgspec.Meta(min_length=1, max_length=MAX_ADDRESS_BYTES)]


class _Record(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    version: Literal[1]
    circle: Bytes32
    author: Bytes32
    device_key: Bytes32
    hpke_key: Bytes32
    sequence: Annotated[int, msgspec.Meta(ge=0)]
    addresses: Annotated[tuple[_Address, ...], msgspec.Meta(max_length=MAX_ADDRESSES)]


class _PairedRecord(_Record, frozen=True):
    """The record of a device that another one has paired."""

    sponsors: Annotated[
        tuple[Bytes16, ...], msgspec.Meta(min_length=1, max_length=MAX_SPONSORS)
    ]


class Card(msgspec.Struct, frozen=True):
    """A decoded card. Only `verify_card` tells whether its signatures are valid."""

    id: bytes
    """SHA-256 of the record."""
    circle: CircleId
    author: AuthorKey
    device_key: bytes
    hpke_key: bytes
    sequence: int
    """The card's creation time in Unix milliseconds. A device's latest card wins."""
    addresses: tuple[str, ...]
    sponsors: tuple[DeviceId, ...]
    """The ids in this circle of the device that paired this one, of the device that
    paired that, and so on.
    """
    content: bytes
    """The record with both signatures, as it is stored and sent."""

    @property
    def device(self) -> DeviceId:
        """Id of the device in this circle."""
        return device_id(self.device_key)

    @property
    def item(self) -> Item:
        """The card as an item of its circle."""
        return Item(ItemKind.CARD, ItemName(0, self.id), self.content)


def make_card(
    circle: CircleId,
    author: Identity,
    device: Identity,
    sequence: int,
    addresses: Iterable[str],
    *,
    sponsors: Sequence[DeviceId] = (),
) -> Card:
    """Return a signed card. `author` and `device` are identities in this circle.

    Raises `InvalidError` for an invalid address or too many of them.
    """
    record = _Record(
        version=VERSION,
        circle=circle,
        author=author.public_key,
        device_key=device.public_key,
        hpke_key=device.hpke_key,
        sequence=sequence,
        addresses=tuple(addresses),
    )
    if len(record.addresses) > MAX_ADDRESSES:
        raise InvalidError(
            "addresses",
            Message("value.too_many", "must be at most {limit}", limit=MAX_ADDRESSES),
        )
    if not all(map(_is_address, record.addresses)):
        detail = Message(
            "value.not_short_visible_text",
            "must be visible text of at most {limit} bytes",
            limit=MAX_ADDRESS_BYTES,
        )
        raise InvalidError("addresses", detail)
    if sponsors:
        nearest = tuple(sponsors[:MAX_SPONSORS])
        record = _PairedRecord(**msgspec.structs.asdict(record), sponsors=nearest)
    encoded = msgspec.msgpack.encode(record)
    return decode_card(
        encoded
        + author.signing_key().sign(Domain.CIRCLE_CARD, encoded)
        + device.signing_key().sign(Domain.CIRCLE_CARD, encoded)
    )


def decode_card(content: bytes) -> Card:
    """Decode a card without checking its signatures, or raise `MalformedError`."""
    encoded = content[:-_SIGNATURES_BYTES]
    record = read_record(
        _PAIRED_DECODER if encoded.startswith(_ARRAY_OF_8) else _DECODER,
        encoded,
        "A card of a device",
        version=VERSION,
        max_bytes=MAX_CARD_BYTES - _SIGNATURES_BYTES,
    )
    if not all(map(_is_address, record.addresses)):
        detail = "A card of a device has an invalid address; it was dropped."
        raise MalformedError(detail)
    sponsors = record.sponsors if isinstance(record, _PairedRecord) else ()
    return Card(
        id=hashlib.sha256(encoded).digest(),
        circle=CircleId(record.circle),
        author=AuthorKey(record.author),
        device_key=record.device_key,
        hpke_key=record.hpke_key,
        sequence=record.sequence,
        addresses=record.addresses,
        sponsors=tuple(map(DeviceId, sponsors)),
        content=content,
    )


def verify_card(card: Card) -> None:
    """Raise `ForgedError` unless both the member and the device signed the card."""
    encoded = card.content[:-_SIGNATURES_BYTES]
    signatures = card.content[-_SIGNATURES_BYTES:]
    for key, signature in (
        (card.author, signatures[:SIGNATURE_BYTES]),
        (card.device_key, signatures[SIGNATURE_BYTES:]),
    ):
        verify_signature(Domain.CIRCLE_CARD, key, signature, encoded)


def newest(cards: Iterable[Card]) -> tuple[Card, ...]:
    """Return the cards that are in use, sorted by author, then newest first.

    Each device of an author has one card: that of the largest sequence, and of equal
    sequences that of the smaller id. An author has the 16 newest of these.
    """
    of_device = dict[tuple[AuthorKey, DeviceId], Card]()
    for card in cards:
        slot = card.author, card.device
        of_device[slot] = min(of_device.get(slot, card), card, key=_age)
    of_author = defaultdict[AuthorKey, list[Card]](list)
    for card in of_device.values():
        of_author[card.author].append(card)
    return tuple(
        card
        for author in sorted(of_author)
        for card in sorted(of_author[author], key=_age)[:MAX_CARD_DEVICES]
    )


def _age(card: Card) -> tuple[int, bytes]:
    return -card.sequence, card.id


def _is_address(text: str) -> bool:
    is_short = 0 < len(text.encode()) <= MAX_ADDRESS_BYTES
    return is_short and not has_control_characters(text)


_DECODER: Final = msgspec.msgpack.Decoder(_Record)
_PAIRED_DECODER: Final[msgspec.msgpack.Decoder[_Record]] = msgspec.msgpack.Decoder(
    _PairedRecord
)
