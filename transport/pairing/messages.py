"""The messages of pairing: format and limits.

Specification: docs/protocol/pairing.md. Golden bytes: tests/vectors/pairing.json.
Every message is the protocol number in one byte, followed by a MessagePack array.
"""

from enum import StrEnum
from typing import Annotated, Final, Literal

import msgspec

from crdt.confidential import Confidential
from crdt.decoding import Bytes16, Bytes32, Bytes64, read_msgpack
from crdt.errors import MalformedError
from crdt.ids import has_control_characters
from crdt.keys.identity import MAX_NAME_BYTES
from transport.frame_codec import decode_message, encode_message
from transport.pairing.password_agreement import AGREEMENT_BYTES
from transport.protocol import OtherProtocolError

ATTEMPT_BYTES: Final = 16
CONFIRMATION_BYTES: Final = 32
MAX_REQUEST_BYTES: Final = 4096
"""The size limit of a joiner's message, which any stranger can send."""
MAX_ANSWER_BYTES: Final = 16 * 1024
"""The size limit of an inviter's answer; an endpoint carries no more."""
PIECE_BYTES: Final = 12 * 1024
MAX_PIECES: Final = 128
"""Pieces per joiner: 1.5 MiB, enough for a roster of thousands of statements."""
MAX_STATEMENTS: Final = 16_384
MAX_ADDRESSES: Final = 32
MAX_ADDRESS_CHARACTERS: Final = 300
_MAX_RECORD_BYTES: Final = 256 * 1024

type _Attempt = Annotated[
    bytes, msgspec.Meta(min_length=ATTEMPT_BYTES, max_length=ATTEMPT_BYTES)
]
type _Agreement = Annotated[
    bytes, msgspec.Meta(min_length=AGREEMENT_BYTES, max_length=AGREEMENT_BYTES)
]
type _Confirmation = Annotated[
    bytes, msgspec.Meta(min_length=CONFIRMATION_BYTES, max_length=CONFIRMATION_BYTES)
]
type _Piece = Annotated[bytes, msgspec.Meta(max_length=PIECE_BYTES)]
type _Number = Annotated[int, msgspec.Meta(ge=1, lt=MAX_PIECES)]
type _Name = Annotated[str, msgspec.Meta(min_length=1, max_length=MAX_NAME_BYTES)]
type OfferedRole = Literal["", "admin", "writer", "reader"]
"""The joiner's role in a shared space; empty for the inviter's own device."""


class PairingFault(StrEnum):
    """Why a pairing failed."""

    WRONG_CODE = "wrong-code"
    SPENT = "tries-spent"
    EXPIRED = "expired"
    CANCELLED = "cancelled"
    TAKEN = "taken"
    CLASH = "clash"
    FAILED = "failed"
    OLDER = "version"
    """The other device has a lower protocol number."""
    NEWER = "newer-version"


class _Message(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    attempt: _Attempt
    """Random bytes that identify an attempt. The joiner chooses them."""


class PairingHello(_Message, frozen=True, tag=1):
    """The joiner's half of the key agreement."""

    agreement: _Agreement


class Welcome(_Message, frozen=True, tag=2):
    """The inviter's half of the key agreement, and its proof of the key."""

    agreement: _Agreement
    confirmation: _Confirmation


class Confirm(_Message, frozen=True, tag=3):
    """The joiner's proof of the key."""

    confirmation: _Confirmation


class Propose(_Message, frozen=True, tag=4):
    """A sealed `Proposal`."""

    sealed: bytes


class Introduce(_Message, frozen=True, tag=5):
    """A sealed `Newcomer`."""

    sealed: bytes


class GrantProvisioning(_Message, frozen=True, tag=6):
    """The first piece of a sealed `DeviceProvisioning`."""

    pieces: Annotated[int, msgspec.Meta(ge=1, le=MAX_PIECES)]
    """The number of pieces."""
    piece: _Piece
    """Piece number 0."""


class Finish(_Message, frozen=True, tag=7):
    """A sealed `Receipt`."""

    sealed: bytes


class PairingFarewell(_Message, frozen=True, tag=8):
    """The inviter has received the `Receipt`. The sealed content is empty."""

    sealed: bytes


class Refuse(_Message, frozen=True, tag=9):
    """Either side ends the attempt. Not sealed, because there may be no common key."""

    cause: PairingFault


class Fetch(_Message, frozen=True, tag=10):
    """The joiner requests another piece of the provisioning data."""

    number: _Number


class ProvisioningPiece(_Message, frozen=True, tag=11):
    """Another piece of the provisioning data."""

    number: _Number
    piece: _Piece


JoinerMessage = PairingHello | Confirm | Introduce | Fetch | Finish | Refuse
"""The messages that a joiner sends."""
InviterMessage = (
    Welcome | Propose | GrantProvisioning | ProvisioningPiece | PairingFarewell | Refuse
)
"""The messages that an inviter answers with."""
type AnyMessage = JoinerMessage | InviterMessage


class Proposal(msgspec.Struct, frozen=True, array_like=True):
    """The person and the space that the new device would belong to."""

    space: Bytes16
    person_public_key: Bytes32
    person_name: _Name
    device: Bytes16
    """The inviting device."""
    device_name: _Name
    role: OfferedRole = ""
    member: Annotated[str, msgspec.Meta(max_length=MAX_NAME_BYTES)] = ""
    """For a shared space, the invitee's name; `person_name` then names the space."""


class Newcomer(msgspec.Struct, frozen=True, array_like=True):
    """The device that wants to join, with its consent."""

    public_key: Bytes32
    hpke_key: Bytes32
    name: _Name
    consent: Bytes64
    """The new device's signature under the roster statement that adds it."""
    role: OfferedRole = ""
    """The proposal's role."""


class DeviceProvisioning(Confidential, frozen=True, array_like=True):
    """All that a new device needs to belong to its person."""

    person_secret: Bytes32
    space_keys: Annotated[bytes, msgspec.Meta(max_length=_MAX_RECORD_BYTES)]
    """The record of `crdt.keys.space_keys`, with every epoch."""
    statements: Annotated[tuple[bytes, ...], msgspec.Meta(max_length=MAX_STATEMENTS)]
    """The roster, including the statement that adds the new device."""
    addresses: Annotated[
        tuple[Annotated[str, msgspec.Meta(max_length=MAX_ADDRESS_CHARACTERS)], ...],
        msgspec.Meta(max_length=MAX_ADDRESSES),
    ]
    """The addresses of the inviter."""


class Receipt(msgspec.Struct, frozen=True, array_like=True):
    """Whether the new device has stored the complete provisioning data."""

    is_kept: bool


def encode(message: AnyMessage) -> bytes:
    return encode_message(message)


def decode_joiner_message(encoded: bytes) -> JoinerMessage:
    """Return a joiner's message. Raises the same errors as `decode_message`."""
    return _decode(encoded, _JOINER_DECODER, MAX_REQUEST_BYTES)


def decode_inviter_message(encoded: bytes) -> InviterMessage:
    """Return an inviter's answer. Raises the same errors as `decode_message`."""
    return _decode(encoded, _INVITER_DECODER, MAX_ANSWER_BYTES)


def protocol_fault(error: OtherProtocolError) -> PairingFault:
    return PairingFault.OLDER if error.is_older else PairingFault.NEWER


def split_provisioning(sealed: bytes) -> list[bytes]:
    """Return sealed provisioning data in pieces, at least one.

    Raises `ValueError` if it has more than `MAX_PIECES`.
    """
    pieces = [
        sealed[start : start + PIECE_BYTES]
        for start in range(0, len(sealed), PIECE_BYTES)
    ]
    if len(pieces) > MAX_PIECES:
        msg = "the roster is too large to be sent"
        raise ValueError(msg)
    return pieces


def encode_content(
    content: Proposal | Newcomer | DeviceProvisioning | Receipt,
) -> bytes:
    """Encode the payload of a pairing message, before encryption."""
    return msgspec.msgpack.encode(content)


def decode_content[Content: (Proposal, Newcomer, DeviceProvisioning, Receipt)](
    plain: bytes, kind: type[Content]
) -> Content:
    """Return the content that was sealed, or raise `MalformedError`."""
    content = read_msgpack(msgspec.msgpack.Decoder(kind), plain, _DROPPED)
    for field in ("name", "person_name", "device_name"):
        name = getattr(content, field, "name")
        if not name.strip() or has_control_characters(name):
            raise MalformedError(_DROPPED)
    if isinstance(content, Proposal) and has_control_characters(content.member):
        raise MalformedError(_DROPPED)
    return content


def _decode[Decoded](
    encoded: bytes, decoder: msgspec.msgpack.Decoder[Decoded], limit: int
) -> Decoded:
    if not encoded or len(encoded) > limit:
        raise MalformedError(_DROPPED)
    return decode_message(decoder, encoded, _DROPPED)


_DROPPED: Final = "A message of a pairing does not follow its format; it was dropped."
_JOINER_DECODER: Final[msgspec.msgpack.Decoder[JoinerMessage]] = (
    msgspec.msgpack.Decoder(JoinerMessage)
)
_INVITER_DECODER: Final[msgspec.msgpack.Decoder[InviterMessage]] = (
    msgspec.msgpack.Decoder(InviterMessage)
)
