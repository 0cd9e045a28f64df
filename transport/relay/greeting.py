"""The handshake between a device and a relay: identities, and the device's request.

Specification: docs/protocol/relay-link.md.

1. TLS alone proves nothing, since the relay's certificate is ephemeral. Each side signs
   the TLS exporter value, which exposes a man in the middle.
2. The relay signs first. A device reveals nothing before it has checked that signature.
"""

from enum import IntEnum
from typing import Annotated, Final

import msgspec

from crdt.confidential import Confidential
from crdt.decoding import Bytes16, Bytes32, Bytes64, read_msgpack
from crdt.keys.crypto import Domain, SigningKey, verify_signature
from crdt.keys.identity import Enrolment
from crdt.roster.statement import MAX_STATEMENT_BYTES
from transport.protocol import PROTOCOL, OtherProtocolError
from transport.relay.allowances import ALLOWANCES
from transport.relay.relay_address import MAX_CODE_CHARACTERS

MAX_VISIT_BYTES: Final = 1024
"""The size limit for a message from an unauthenticated client."""
MAX_PAGE_BYTES: Final = 4 * MAX_STATEMENT_BYTES
"""The total size of the statements in one `StatementPage`."""
MAX_PAGE_STATEMENTS: Final = 1024
MAX_ANSWER_BYTES: Final = MAX_PAGE_BYTES + 16 * 1024
"""The size limit of a relay's answer: a full `StatementPage` with its framing."""
type _Nameplate = Annotated[int, msgspec.Meta(ge=1, le=99)]


class RefusalCause(IntEnum):
    """The reason why a relay refuses a client."""

    UNKNOWN = 0
    """The relay does not have the space, or the visitor does not belong to it. It does
    not say which, so that nobody can ask which spaces it has."""
    WRONG_CODE = 1
    REMOVED = 2
    """The device was removed from the space."""
    BUSY = 3
    MALFORMED = 4
    FULL = 5


class RelayWelcome(msgspec.Struct, frozen=True, array_like=True, tag=PROTOCOL):
    """The first message: the relay's keys, and its proof that it owns the first one.

    The tag is the relay's protocol number.
    """

    public_key: Bytes32
    hpke_key: Bytes32
    signature: Bytes64


class _AnyWelcome(msgspec.Struct, frozen=True, array_like=True):
    """The start of a relay's first message, which is the same in every protocol."""

    protocol: int


class EnterSpace(msgspec.Struct, frozen=True, array_like=True, tag=0):
    """A device of a space wants to exchange frames."""

    space: Bytes16
    public_key: Bytes32
    signature: Bytes64
    enrolment: Enrolment | None = None
    """Admits a recovered device that the relay's roster lacks; None if paired."""


class ReturnToSpace(EnterSpace, frozen=True, tag=9):
    """As `EnterSpace`, for a device that the relay takes for removed. A `StatementPage`
    follows, with a removal that is signed with the recovery phrase.
    """


class JoinSpace(Confidential, frozen=True, array_like=True, tag=1):
    """A person wants the relay to keep a space."""

    space: Bytes16
    person_public_key: Bytes32
    code: Annotated[str, msgspec.Meta(max_length=MAX_CODE_CHARACTERS)]


class RecoverSpaces(msgspec.Struct, frozen=True, array_like=True, tag=2):
    """A person who has only the 24 words wants the statements of their spaces."""

    person_public_key: Bytes32
    signature: Bytes64


class SpaceProof(msgspec.Struct, frozen=True, array_like=True):
    """Proves that this connection belongs to a device of a space."""

    space: Bytes16
    public_key: Bytes32
    signature: Bytes64


class EnterBox(Confidential, frozen=True, array_like=True, tag=3):
    """A member of a circle wants to read and fill a box."""

    box: Bytes32
    """The public key of the box, which is its id."""
    signature: Bytes64
    """A signature by the box's key."""
    allowance: Bytes32
    proof: SpaceProof | None = None
    """Proves that the device belongs to the allowance's owner."""


class EnterAttachments(msgspec.Struct, frozen=True, array_like=True, tag=4):
    """A device of a space wants to read and fill the box of its attachments."""

    box: Bytes32
    proof: SpaceProof


class MeetDevices(msgspec.Struct, frozen=True, array_like=True, tag=5):
    """A request to join the rendezvous of a space's devices."""

    proof: SpaceProof


class MeetMembers(Confidential, frozen=True, array_like=True, tag=6):
    """A request to join a circle's rendezvous, for holders of the same mailbox key."""

    box: Bytes32
    signature: Bytes64
    """A signature by the box's key."""
    allowance: Bytes32
    proof: SpaceProof
    """Signed by the device's circle key; the first half of `box` is the space id."""


class OfferPairing(msgspec.Struct, frozen=True, array_like=True, tag=7):
    """An inviter waits for a new device, under the number of its pairing code."""

    proof: SpaceProof
    nameplate: _Nameplate


class SeekPairing(msgspec.Struct, frozen=True, array_like=True, tag=8):
    """A new device asks for the inviter that waits under a pairing code's number."""

    nameplate: _Nameplate


class MeetingEntered(msgspec.Struct, frozen=True, array_like=True, tag=6):
    """Admits a device to a rendezvous: from now on the connection is a link."""

    stun_port: Annotated[int, msgspec.Meta(ge=0, le=65535)]
    """Where the relay answers STUN; 0 if it does not."""
    passes_links: bool


class SpaceEntered(Confidential, frozen=True, array_like=True, tag=0):
    """The answer to `EnterSpace`: from now on the connection is a link."""

    allowances: Annotated[tuple[Bytes32, ...], msgspec.Meta(max_length=ALLOWANCES)] = ()
    """The allowances with which the person's circles may use mailboxes at
    this relay.
    """


class RelayConsent(msgspec.Struct, frozen=True, array_like=True, tag=1):
    """The answer to `JoinSpace`: the relay agrees to be added to the roster."""

    signature: Bytes64
    """By the relay's key, of `crdt.roster.statement.consent_message`."""


class StatementPage(msgspec.Struct, frozen=True, array_like=True, tag=2):
    """An answer to `RecoverSpaces`: some statements of one space; more may follow."""

    space: Bytes16
    statements: Annotated[
        tuple[bytes, ...], msgspec.Meta(max_length=MAX_PAGE_STATEMENTS)
    ]


class PagesEnd(msgspec.Struct, frozen=True, array_like=True, tag=3):
    """The last answer to `RecoverSpaces`."""


class BoxEntered(msgspec.Struct, frozen=True, array_like=True, tag=5):
    """Admits a device to a mailbox: from now on the connection is a link."""

    is_own: bool = False
    """Whether the device belongs to the allowance's owner, and may
    send `ReserveRoom`.
    """


class VisitRefused(msgspec.Struct, frozen=True, array_like=True, tag=4):
    """The answer to a visit that the relay refuses. The connection ends."""

    cause: RefusalCause


type MeetingWish = MeetDevices | MeetMembers | OfferPairing | SeekPairing
type Visit = (
    EnterSpace
    | ReturnToSpace
    | JoinSpace
    | RecoverSpaces
    | EnterBox
    | EnterAttachments
    | MeetingWish
)
type VisitAnswer = (
    SpaceEntered
    | RelayConsent
    | StatementPage
    | PagesEnd
    | BoxEntered
    | MeetingEntered
    | VisitRefused
)


class Signer(IntEnum):
    """The role of the party that signs in the handshake."""

    RELAY = 0
    DEVICE = 1
    PERSON = 2
    BOX = 3


def sign_exporter(
    key: SigningKey, signer: Signer, exporter: bytes, space: bytes = b""
) -> bytes:
    """Sign a connection's TLS `exporter` value (32 bytes) in the role `signer`.

    A device also signs the `space` that it enters. To enter a box, use the box's `key`.
    """
    return key.sign(Domain.RELAY, _statement(signer, exporter, space))


def verify_exporter(
    public_key: bytes,
    signer: Signer,
    signature: bytes,
    exporter: bytes,
    space: bytes = b"",
) -> None:
    """Raise `ForgedError` unless the key's owner signed this connection's exporter."""
    message = _statement(signer, exporter, space)
    verify_signature(Domain.RELAY, public_key, signature, message)


def read_welcome(encoded: bytes) -> RelayWelcome:
    """Return the first message of a relay.

    Raises `OtherProtocolError` or `MalformedError`.
    """
    protocol = read_msgpack(_PROTOCOL_DECODER, encoded, _COMPLAINT).protocol
    if protocol != PROTOCOL:
        raise OtherProtocolError(is_older=protocol < PROTOCOL)
    return read_msgpack(_WELCOME_DECODER, encoded, _COMPLAINT)


def read_visit(encoded: bytes) -> Visit:
    """Decode a client's opening request, or raise `MalformedError`."""
    return read_msgpack(_VISIT_DECODER, encoded, _COMPLAINT)


def read_answer(encoded: bytes) -> VisitAnswer:
    """Return the answer of a relay, or raise `MalformedError`."""
    return read_msgpack(_ANSWER_DECODER, encoded, _COMPLAINT)


def _statement(signer: Signer, exporter: bytes, space: bytes) -> bytes:
    """Return the bytes to sign; for each signer, each part has a fixed length."""
    return bytes([_SIGNED_VERSION, signer]) + space + exporter


_SIGNED_VERSION: Final = 1
_COMPLAINT: Final = "A message between a device and a relay is malformed."
_PROTOCOL_DECODER: Final = msgspec.msgpack.Decoder(_AnyWelcome)
_WELCOME_DECODER: Final = msgspec.msgpack.Decoder(RelayWelcome)
_VISIT_DECODER: Final[msgspec.msgpack.Decoder[Visit]] = msgspec.msgpack.Decoder(Visit)
_ANSWER_DECODER: Final[msgspec.msgpack.Decoder[VisitAnswer]] = msgspec.msgpack.Decoder(
    VisitAnswer
)
