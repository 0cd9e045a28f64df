"""The messages for joining a circle: format, limits, sealing by HPKE.

Specification: docs/protocol/circle-joining.md. Golden bytes:
tests/vectors/circle_joining.json. Rules of this file:

1. Requests are sealed to the inviting device, answers to the person who asked. Whoever
   forwards them learns only their sizes.
2. An answer can only be opened with the nonce of its request, which only the inviter
   can read. So a valid answer comes from the inviter, and belongs to this request.
"""

import hashlib
from enum import StrEnum
from typing import Annotated, Final

import msgspec

from crdt.confidential import Confidential
from crdt.decoding import Bytes32, Bytes64
from crdt.errors import MalformedError
from crdt.ids import CircleId
from crdt.keys.crypto import open_sealed, seal_to
from crdt.keys.identity import MAX_NAME_BYTES
from crdt.roster.statement import MAX_STATEMENT_BYTES
from transport.frame_codec import decode_message, encode_message
from transport.pairing.circle_ticket import SECRET_BYTES

VERSION: Final = 1
"""Requests and answers can wait at a relay. The ticket has the protocol number."""
NONCE_BYTES: Final = 16
MAX_REQUEST_BYTES: Final = 8 * 1024
"""Limits how much a stranger can make the inviter decrypt."""
MAX_CARD_BYTES: Final = 4 * 1024
PIECE_BYTES: Final = 12 * 1024
"""Bytes of provisioning data in one answer, which must fit an endpoint's limit."""
MAX_PIECES: Final = 512
"""Pieces of provisioning data per joiner: 6 MiB."""
MAX_STATEMENTS: Final = 16_384
MAX_CARDS: Final = 2_048
_REQUEST_INFO: Final = b"fractality/1 circle join\0"
_ANSWER_INFO: Final = b"fractality/1 circle join answer\0"

type _Card = Annotated[bytes, msgspec.Meta(min_length=1, max_length=MAX_CARD_BYTES)]


class CircleJoinFault(StrEnum):
    """Why the owner of a valid ticket is not admitted."""

    EXPIRED = "expired"
    REVOKED = "revoked"
    USED_UP = "used-up"
    FULL = "full"
    REMOVED = "removed"
    CLOSED = "closed"
    PAUSED = "paused"
    FAILED = "failed"


class CircleJoinRequest(
    Confidential, frozen=True, array_like=True, forbid_unknown_fields=True, kw_only=True
):
    """A request to join a circle, and for one piece of its roster and cards."""

    secret: Annotated[
        bytes, msgspec.Meta(min_length=SECRET_BYTES, max_length=SECRET_BYTES)
    ]
    nonce: Annotated[
        bytes, msgspec.Meta(min_length=NONCE_BYTES, max_length=NONCE_BYTES)
    ]
    """Random, new for each request."""
    public_key: Bytes32
    """The public key of the person in this circle (a pseudonym)."""
    hpke_key: Bytes32
    """The key to which answers and the circle's keys are sealed."""
    name: Annotated[str, msgspec.Meta(min_length=1, max_length=MAX_NAME_BYTES)]
    """The name of the person in this circle."""
    consent: Bytes64
    """The person's signature under the statement that adds it."""
    card: _Card
    """The signed address record of the asking device."""
    provisioning: Bytes32 | None
    """The hash of the data that is being fetched, None in the first request."""
    number: Annotated[int, msgspec.Meta(ge=0, lt=MAX_PIECES)]


class CircleProvisioningPiece(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=1
):
    """A piece of the provisioning data."""

    provisioning: Bytes32
    """SHA-256 of the whole provisioning data."""
    pieces: Annotated[int, msgspec.Meta(ge=1, le=MAX_PIECES)]
    number: Annotated[int, msgspec.Meta(ge=0, lt=MAX_PIECES)]
    piece: Annotated[bytes, msgspec.Meta(max_length=PIECE_BYTES)]


class CircleJoinRefused(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=2
):
    """The reason why the person is not admitted."""

    cause: CircleJoinFault


type CircleJoinAnswer = CircleProvisioningPiece | CircleJoinRefused


class CircleProvisioning(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    """All that a newcomer needs: the circle's roster and the cards of its members."""

    statements: Annotated[
        tuple[
            Annotated[
                bytes, msgspec.Meta(min_length=1, max_length=MAX_STATEMENT_BYTES)
            ],
            ...,
        ],
        msgspec.Meta(min_length=1, max_length=MAX_STATEMENTS),
    ]
    """The roster, parents first. It includes the keys, sealed to the newcomer."""
    cards: Annotated[tuple[_Card, ...], msgspec.Meta(max_length=MAX_CARDS)]


def seal_request(
    circle: CircleId, hpke_key: bytes, request: CircleJoinRequest
) -> bytes:
    """Return a request, sealed to the inviting device.

    Raises `ForgedError` if the key is invalid.
    """
    return seal_to(
        hpke_key, _REQUEST_INFO + circle, encode_message(request, version=VERSION)
    )


def open_request(
    circle: CircleId, hpke_seed: bytes, sealed: bytes
) -> CircleJoinRequest:
    """Return the request to this device, or raise a `PeerError`."""
    if len(sealed) > MAX_REQUEST_BYTES:
        raise MalformedError(_COMPLAINT)
    plain = open_sealed(hpke_seed, _REQUEST_INFO + circle, sealed)
    return decode_message(_REQUEST_DECODER, plain, _COMPLAINT, version=VERSION)


def seal_answer(
    circle: CircleId, request: CircleJoinRequest, answer: CircleJoinAnswer
) -> bytes:
    """Return a sealed answer; raises `ForgedError` if the request's key is invalid."""
    info = _ANSWER_INFO + circle + request.nonce
    return seal_to(request.hpke_key, info, encode_message(answer, version=VERSION))


def open_answer(
    circle: CircleId, hpke_seed: bytes, request: CircleJoinRequest, sealed: bytes
) -> CircleJoinAnswer:
    """Return the inviter's answer to a request, or raise a `PeerError`."""
    info = _ANSWER_INFO + circle + request.nonce
    plain = open_sealed(hpke_seed, info, sealed)
    return decode_message(_ANSWER_DECODER, plain, _COMPLAINT, version=VERSION)


def encode_provisioning(provisioning: CircleProvisioning) -> bytes:
    """Return the bytes of provisioning data, which are sent in pieces."""
    return encode_message(provisioning, version=VERSION)


def decode_provisioning(encoded: bytes) -> CircleProvisioning:
    """Return provisioning data, or raise `MalformedError`."""
    return decode_message(_PROVISIONING_DECODER, encoded, _COMPLAINT, version=VERSION)


def provisioning_hash(encoded: bytes) -> bytes:
    """Return the hash by which provisioning data is identified."""
    return hashlib.sha256(encoded).digest()


_COMPLAINT: Final = "A message for joining a circle is malformed; it was dropped."
_REQUEST_DECODER: Final = msgspec.msgpack.Decoder(CircleJoinRequest)
_ANSWER_DECODER: Final[msgspec.msgpack.Decoder[CircleJoinAnswer]] = (
    msgspec.msgpack.Decoder(CircleJoinAnswer)
)
_PROVISIONING_DECODER: Final = msgspec.msgpack.Decoder(CircleProvisioning)
