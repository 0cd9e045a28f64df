"""The frames (messages) of a space's sync session, with their limits and encoding.

The limits are part of the types, so decoding rejects a frame that exceeds them. A *side
frame* is not part of graph sync: the session only passes it on to the daemon. Frames
are encoded as arrays, so the order of their fields is part of the wire format.

Specification: docs/protocol/sync.md. `transport/frame_codec.py` has the rules that
apply to the frames of every session.
"""

from enum import IntEnum
from typing import Annotated, Final

import msgspec

from crdt.circle_records.card import MAX_CARD_BYTES, MAX_CARD_DEVICES
from crdt.decoding import Bytes8, Bytes16, Bytes32, Bytes64
from crdt.envelopes.checkpoint_part import MAX_PART_BYTES, MAX_PARTS
from crdt.envelopes.confirmation import MAX_CONFIRMATION_BYTES
from crdt.envelopes.envelope import MAX_ENVELOPE_BYTES
from crdt.ids import CircleId, DeviceId, SpaceId
from crdt.roster.statement import MAX_STATEMENT_BYTES
from crdt.vectors import MAX_SEQUENCE
from transport.addresses import MAX_ADDRESS_CHARACTERS
from transport.frame_codec import VersionText, decode_frame, encode_message
from transport.link import MAX_FRAME_BYTES

MAX_DEVICES: Final = 1024
MAX_STATEMENTS: Final = 16_384
MAX_STATEMENTS_BYTES: Final = 256 * 1024
MAX_ENVELOPES: Final = 1024
MAX_REFUSALS: Final = 1024
MAX_PRESENCE_BYTES: Final = 32 * 1024
MAX_ADDRESSES: Final = 32
MAX_FORWARD_BYTES: Final = 32 * 1024
MAX_CIRCLES: Final = 32
MAX_CIRCLES_BYTES: Final = 256 * 1024
MAX_FILE_NEWS_BYTES: Final = 64 * 1024
MAX_FILE_PIECE_BYTES: Final = 264 * 1024
MAX_VECTORS: Final = 256
MAX_VECTOR_BYTES: Final = 1024


class Condition(IntEnum):
    """Whether a device accepts envelopes."""

    READY = 0
    PAUSED = 1
    """The user has paused sync: the device neither sends nor accepts envelopes."""
    DISK_FULL = 2
    """The device sends envelopes, but cannot store any."""


class RefusalCode(IntEnum):
    """Why a device refused an envelope. The sender may send it again later."""

    GAP = 0
    """The device lacks the envelopes before this one."""
    NO_KEY = 1
    """The device lacks the key of the envelope's epoch."""
    STRANGER = 2
    """The device does not know the author of the envelope."""
    REMOVED = 3
    """The author was removed, and this envelope is after its last accepted one."""
    FORK = 4
    """The device holds a different envelope with the same number."""
    UNREADABLE = 5
    """The device cannot read the content: it is invalid, or of a newer version."""


class Farewell(IntEnum):
    """Why a device ends a session. It is sent to the peer, and users may see it."""

    CLOSING = 0
    REMOVED = 2
    """The receiver of this farewell was removed from the space."""
    STRANGER = 3
    """The receiver of this farewell is not in the roster."""
    BROKEN_RULES = 4
    DISK_FULL = 5
    STALLED = 6
    VERSION = 7
    FOREIGN_SPACE = 8
    ROLLED_BACK = 9
    """One of the two devices lost envelopes of its own: it was copied or restored."""
    FORKED = 10
    """The receiver of this farewell has written two histories: its home was copied."""


type _Device = Annotated[DeviceId, msgspec.Meta(min_length=16, max_length=16)]
type _Sequence = Annotated[int, msgspec.Meta(ge=1, le=MAX_SEQUENCE)]
type _Count = Annotated[int, msgspec.Meta(ge=0, le=MAX_SEQUENCE)]
type _Part = Annotated[int, msgspec.Meta(ge=0, le=MAX_PARTS)]
type Vector = dict[_Device, _Sequence]
type _Vector = Annotated[Vector, msgspec.Meta(max_length=MAX_DEVICES)]


type _Counter = Annotated[int, msgspec.Meta(ge=0, le=2**53)]


class _Frame(msgspec.Struct, frozen=True, array_like=True):
    pass


class PartialCheckpoint(_Frame, frozen=True):
    """How much of an interrupted checkpoint the sender of the Hello has stored."""

    id: Bytes16
    next_part: _Part


class Hello(_Frame, frozen=True, tag=0):
    """The first frame of each side: its space, version vector and condition."""

    space: Annotated[SpaceId, msgspec.Meta(min_length=16, max_length=16)]
    run: Bytes8
    """A random id that is new for each start of the sender's process."""
    serial: _Count
    """The number of this session within the sender's process."""
    roster: Bytes32
    """Fingerprint of the sender's roster."""
    vector: _Vector
    now_ms: _Count
    """The sender's wall clock, in milliseconds since 1970."""
    condition: Condition
    partial: PartialCheckpoint | None = None


class RosterHashes(_Frame, frozen=True, tag=1):
    """The hashes of the sender's accepted statements, as a request for all others."""

    hashes: Annotated[tuple[Bytes32, ...], msgspec.Meta(max_length=MAX_STATEMENTS)]


class Statements(_Frame, frozen=True, tag=2):
    """Statements that the receiver lacks, parents first."""

    statements: Annotated[
        tuple[
            Annotated[
                bytes, msgspec.Meta(min_length=1, max_length=MAX_STATEMENT_BYTES)
            ],
            ...,
        ],
        msgspec.Meta(max_length=MAX_STATEMENTS_BYTES),
    ]
    is_last: bool
    """Whether this frame completes the answer to `RosterHashes`."""


class StatementsKept(_Frame, frozen=True, tag=3):
    """Acknowledges the last `Statements` as durable, so that more may be sent."""

    roster: Bytes32


class Envelopes(_Frame, frozen=True, tag=4):
    """Envelopes, in sequence order for each device."""

    envelopes: Annotated[
        tuple[
            Annotated[bytes, msgspec.Meta(min_length=1, max_length=MAX_ENVELOPE_BYTES)],
            ...,
        ],
        msgspec.Meta(min_length=1, max_length=MAX_ENVELOPES),
    ]


class Acknowledge(_Frame, frozen=True, tag=5):
    """Says which envelopes the sender has stored durably, and frees window space.

    The first one answers the Hello and acknowledges nothing.
    """

    received: _Count
    """The total bytes of envelopes and checkpoint parts processed in this session."""
    vector: _Vector
    """The entries of the version vector that changed since the last `Acknowledge`."""


class EnvelopesRefused(_Frame, frozen=True, tag=6):
    """Lists refused envelopes, whose bytes the preceding `Acknowledge` includes."""

    refusals: Annotated[
        tuple[tuple[_Device, _Sequence, RefusalCode], ...],
        msgspec.Meta(min_length=1, max_length=MAX_REFUSALS),
    ]


class CheckpointPart(_Frame, frozen=True, tag=7):
    """A part of a checkpoint of the sender's whole state."""

    id: Bytes16
    index: _Part
    total: Annotated[int, msgspec.Meta(ge=1, le=MAX_PARTS)]
    part: Annotated[bytes, msgspec.Meta(min_length=1, max_length=MAX_PART_BYTES)]


class GraphDigest(_Frame, frozen=True, tag=8):
    """The digest of the sender's graph, at a version vector that both sides hold."""

    vector_hash: Bytes32
    digest: Bytes64


class Changed(_Frame, frozen=True, tag=9):
    """Says that the sender has stopped or resumed accepting envelopes."""

    condition: Condition


class Bye(_Frame, frozen=True, tag=10):
    """The sender ends the session."""

    farewell: Farewell


class CheckpointOffer(_Frame, frozen=True, tag=11):
    """Offers a checkpoint, as the receiver lacks many envelopes, or pruned ones."""


class CheckpointAccept(_Frame, frozen=True, tag=12):
    """Accepts the offered checkpoint; the sender accepts no other until it ends."""


class Presence(_Frame, frozen=True, tag=64):
    """A side frame that says who is editing which body."""

    content: Annotated[bytes, msgspec.Meta(min_length=1, max_length=MAX_PRESENCE_BYTES)]


class Addresses(_Frame, frozen=True, tag=65):
    """A side frame with the last known addresses of devices."""

    addresses: Annotated[
        tuple[
            tuple[
                _Device,
                Annotated[
                    str, msgspec.Meta(min_length=1, max_length=MAX_ADDRESS_CHARACTERS)
                ],
            ],
            ...,
        ],
        msgspec.Meta(max_length=MAX_ADDRESSES),
    ]


class Forward(_Frame, frozen=True, tag=66):
    """A side frame with signalling, to be forwarded to another device."""

    content: Annotated[bytes, msgspec.Meta(min_length=1, max_length=MAX_FORWARD_BYTES)]


class OwnCircle(_Frame, frozen=True):
    """A circle that the person belongs to, or belonged to."""

    circle: Annotated[CircleId, msgspec.Meta(min_length=32, max_length=32)]
    founding: Annotated[
        bytes, msgspec.Meta(min_length=1, max_length=MAX_STATEMENT_BYTES)
    ]
    """The statement that founded the circle."""
    cards: Annotated[
        tuple[
            Annotated[bytes, msgspec.Meta(min_length=1, max_length=MAX_CARD_BYTES)],
            ...,
        ],
        msgspec.Meta(max_length=MAX_CARD_DEVICES),
    ]
    """The addresses of the person's devices within the circle."""
    has_left: bool


class AnnouncedCircles(_Frame, frozen=True, tag=67):
    """A side frame that lists the circles to which the person belongs.

    A long list takes several frames, so a frame says nothing about circles that it
    omits.
    """

    circles: Annotated[tuple[OwnCircle, ...], msgspec.Meta(max_length=MAX_CIRCLES)]

    def __post_init__(self) -> None:
        """Raise `ValueError` if the circles are too large for one frame."""
        total = sum(
            len(each.founding) + sum(map(len, each.cards)) for each in self.circles
        )
        if total > MAX_CIRCLES_BYTES:
            msg = f"a frame tells at most {MAX_CIRCLES_BYTES} bytes of circles"
            raise ValueError(msg)


class CheckpointWanted(_Frame, frozen=True, tag=68):
    """Asks for a checkpoint, because the envelopes are too many or do not merge."""


class FileNews(_Frame, frozen=True, tag=69):
    """A side frame that says which attachments the sender has or wants."""

    content: Annotated[
        bytes, msgspec.Meta(min_length=1, max_length=MAX_FILE_NEWS_BYTES)
    ]


class FilePiece(_Frame, frozen=True, tag=70):
    """A piece of an attachment that the receiver asked for, on the bulk channel."""

    content: Annotated[
        bytes, msgspec.Meta(min_length=1, max_length=MAX_FILE_PIECE_BYTES)
    ]


class ProgramVersion(_Frame, frozen=True, tag=71):
    """A side frame with the sender's software version."""

    version: VersionText


class Confirmed(_Frame, frozen=True, tag=72):
    """A side frame with an encrypted confirmation, to or from a relay."""

    content: Annotated[
        bytes, msgspec.Meta(min_length=1, max_length=MAX_CONFIRMATION_BYTES)
    ]


class KeepsConfirmations(_Frame, frozen=True, tag=73):
    """Says that this relay has sent all confirmations that it has."""


class EmbeddingState(_Frame, frozen=True, tag=74):
    """The sender's embedding model, and whether it computes vectors now."""

    tag: Bytes8 | None
    """The hash that identifies the embedding model; None if no vectors are shared."""
    is_computing: bool
    computed: _Counter
    """How many texts it has embedded by that model since it started."""


class VectorsWanted(_Frame, frozen=True, tag=75):
    """The sender asks for the vectors of texts, by the hashes of the texts."""

    number: _Counter
    tag: Bytes8
    hashes: Annotated[
        tuple[Bytes16, ...], msgspec.Meta(min_length=1, max_length=MAX_VECTORS)
    ]


class VectorsGiven(_Frame, frozen=True, tag=76):
    """The response to the request with this number, on the bulk channel."""

    number: _Counter
    vectors: Annotated[
        tuple[Annotated[bytes, msgspec.Meta(max_length=MAX_VECTOR_BYTES)], ...],
        msgspec.Meta(max_length=MAX_VECTORS),
    ]
    """One embedding per requested text hash; empty bytes where the sender has none."""


type BulkFrame = FilePiece | VectorsGiven
"""Side frames that are sent only while no envelope waits."""
SideFrame = (
    Presence
    | Addresses
    | Forward
    | AnnouncedCircles
    | FileNews
    | FilePiece
    | ProgramVersion
    | Confirmed
    | KeepsConfirmations
    | EmbeddingState
    | VectorsWanted
    | VectorsGiven
)
SyncFrame = (
    Hello
    | RosterHashes
    | Statements
    | StatementsKept
    | Envelopes
    | Acknowledge
    | EnvelopesRefused
    | CheckpointPart
    | GraphDigest
    | Changed
    | Bye
    | CheckpointOffer
    | CheckpointAccept
)
type Frame = SyncFrame | SideFrame | CheckpointWanted


def encode(frame: Frame) -> bytes:
    return encode_message(frame)


def decode(encoded: bytes) -> Frame:
    """Return the frame. Raises `OtherProtocolError` or `MalformedError`."""
    return decode_frame(_DECODER, encoded, max_bytes=MAX_FRAME_BYTES)


_DECODER: Final[msgspec.msgpack.Decoder[Frame]] = msgspec.msgpack.Decoder(Frame)
