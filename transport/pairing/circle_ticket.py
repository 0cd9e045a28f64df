"""Tickets: the texts by which persons are invited to a circle (a bearer capability).

Specification: docs/protocol/circle-joining.md. Golden bytes:
tests/vectors/circle_joining.json. Rules of this file:

1. A ticket is a secret: whoever has it can join while it is valid. It is printed only
   when a person asks for it.
2. It contains the statement that founded the circle. So the joiner sees the circle's
   name, and its id as the hash of the statement, before it contacts anybody.
"""

import base64
import binascii
import hashlib
from collections.abc import Sequence
from typing import Annotated, Final

import msgspec

from crdt.confidential import Confidential
from crdt.decoding import Bytes32, is_of_later_version
from crdt.errors import InvalidError
from crdt.ids import CircleId
from fractality_client.messages import Message
from transport.protocol import PROTOCOL

PREFIX: Final = "fractality-circle-"
SECRET_BYTES: Final = 16
CHECKSUM_BYTES: Final = 4
MAX_TICKET_CHARACTERS: Final = 8_192
MAX_FOUNDING_BYTES: Final = 2_048
MAX_TICKET_ADDRESSES: Final = 8
MAX_ADDRESS_BYTES: Final = 255
_CHECKSUM_LABEL: Final = b"fractality/1 circle ticket\0"


class Ticket(
    Confidential, frozen=True, array_like=True, forbid_unknown_fields=True, kw_only=True
):
    """All that a person needs to join a circle."""

    protocol: Annotated[int, msgspec.Meta(ge=1, le=PROTOCOL)] = PROTOCOL
    """The protocol number of the inviting device."""
    founding: Annotated[
        bytes, msgspec.Meta(min_length=1, max_length=MAX_FOUNDING_BYTES)
    ]
    """The statement that founded the circle."""
    public_key: Bytes32
    """The public key of the inviting device in this circle."""
    hpke_key: Bytes32
    """The key to which requests are sealed."""
    secret: Annotated[
        bytes, msgspec.Meta(min_length=SECRET_BYTES, max_length=SECRET_BYTES)
    ]
    expires_ms: Annotated[int, msgspec.Meta(ge=0, le=2**53)]
    """In milliseconds since 1970, by the inviter's clock."""
    addresses: Annotated[
        tuple[
            Annotated[str, msgspec.Meta(min_length=1, max_length=MAX_ADDRESS_BYTES)],
            ...,
        ],
        msgspec.Meta(max_length=MAX_TICKET_ADDRESSES),
    ]
    """The addresses of the inviting device, the most promising first."""

    @property
    def circle(self) -> CircleId:
        """The circle to join."""
        return CircleId(hashlib.sha256(self.founding).digest())


def secret_hash(secret: bytes) -> bytes:
    """Return the hash that the inviter stores in place of the secret."""
    return hashlib.sha256(b"fractality/1 circle invitation\0" + secret).digest()


def topic_secret(circle: CircleId, public_key: bytes) -> bytes:
    """Return the secret of the ntfy topic for all tickets of one inviting device."""
    return hashlib.sha256(
        b"fractality/1 circle inviter\0" + circle + public_key
    ).digest()


def reachable(addresses: Sequence[str]) -> tuple[str, ...]:
    """Return the addresses that fit into a ticket."""
    fitting = (each for each in addresses if 0 < len(each) <= MAX_ADDRESS_BYTES)
    return tuple(fitting)[:MAX_TICKET_ADDRESSES]


def format_ticket(ticket: Ticket) -> str:
    """Return a ticket as text, for a person to pass on."""
    return PREFIX + with_checksum(msgspec.msgpack.encode(ticket))


def parse_ticket(text: str) -> Ticket:
    """Return the ticket in a text that a person pasted. Case and spaces do not matter.

    Raises `InvalidError` with a sentence for that person.
    """
    ticket = decode_ticket(text)
    if ticket.protocol < PROTOCOL:
        raise InvalidError("ticket", _TOO_OLD)
    return ticket


def decode_ticket(text: str) -> Ticket:
    """Return a ticket, even one of an earlier protocol, or raise `InvalidError`."""
    if len(text) > MAX_TICKET_CHARACTERS:
        raise InvalidError("ticket", _NO_TICKET)
    plain = "".join(text.split()).lower()
    if not plain.startswith(PREFIX):
        raise InvalidError("ticket", _NO_TICKET)
    encoded = without_checksum(plain.removeprefix(PREFIX), "ticket")
    try:
        ticket = _DECODER.decode(encoded)
    except msgspec.DecodeError, UnicodeDecodeError:
        raise InvalidError("ticket", _complaint(encoded)) from None
    if msgspec.msgpack.encode(ticket) != encoded:
        raise InvalidError("ticket", _complaint(encoded))
    return ticket


def with_checksum(encoded: bytes) -> str:
    """Return bytes and their checksum as base32 digits."""
    return _digits(encoded + _checksum(encoded))


def without_checksum(digits: str, field: str) -> bytes:
    """Return the bytes before the checksum, or raise `InvalidError`."""
    try:
        summed = base64.b32decode(digits.upper() + "=" * (-len(digits) % 8))
    except binascii.Error, ValueError:
        raise InvalidError(field, _INCOMPLETE) from None
    encoded, checksum = summed[:-CHECKSUM_BYTES], summed[-CHECKSUM_BYTES:]
    if _checksum(encoded) != checksum or _digits(summed) != digits:
        raise InvalidError(field, _INCOMPLETE)
    return encoded


def _digits(summed: bytes) -> str:
    """Return bytes as base32 digits without padding."""
    return base64.b32encode(summed).decode().rstrip("=").lower()


def _checksum(encoded: bytes) -> bytes:
    return hashlib.sha256(_CHECKSUM_LABEL + encoded).digest()[:CHECKSUM_BYTES]


def _complaint(encoded: bytes) -> str:
    if is_of_later_version(encoded, PROTOCOL):
        return Message(
            "circle_join.ticket_too_new",
            "it is of a later version: update Fractality to use it",
        )
    return _NO_TICKET


_NO_TICKET: Final = Message(
    "circle_join.not_a_ticket",
    "it is not an invitation: an invitation begins with {prefix}",
    prefix=PREFIX,
)
_TOO_OLD: Final = Message(
    "circle_join.ticket_too_old",
    "it is of an older version: ask its sender to update Fractality, and for a new one",
)
_INCOMPLETE: Final = Message(
    "circle_join.ticket_damaged",
    "it is incomplete or was changed: copy all of it again",
)
_DECODER: Final = msgspec.msgpack.Decoder(Ticket)
