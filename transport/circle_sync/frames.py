"""The frames of a circle's session: message types, their limits, encoding and decoding.

Specification: docs/protocol/circle-sync.md. `transport/frame_codec.py` states the rules
for the frames of every session.
"""

from enum import IntEnum
from typing import Annotated, Final

import msgspec

from crdt.circle_records.items import ItemKind
from crdt.decoding import Bytes8, Bytes32
from crdt.ids import CircleId
from transport.frame_codec import decode_frame, encode_message

MAX_PAYLOAD_BYTES: Final = 65 * 1024
"""64 KiB, or one statement of that size with its framing."""
MAX_FRAME_BYTES: Final = MAX_PAYLOAD_BYTES + 1024
MAX_NAMES: Final = 1024
MAX_RANGES: Final = 4096
ID_BYTES: Final = 32
KEY_BYTES: Final = 4 + ID_BYTES
MAX_RULE_BYTES: Final = 32
MAX_COUNT: Final = 2**53 - 1
MAX_FORWARDED_BYTES: Final = 8 * 1024


class CircleFarewell(IntEnum):
    """Why a device ends a session, as it tells the peer. People may read it."""

    CLOSING = 0
    REMOVED = 2
    """The member who receives this farewell was removed, or left the circle."""
    BROKEN_RULES = 3
    DISK_FULL = 4
    STALLED = 5
    VERSION = 6
    FOREIGN_CIRCLE = 7


type _Key = Annotated[bytes, msgspec.Meta(min_length=KEY_BYTES, max_length=KEY_BYTES)]
type _Bound = Annotated[bytes, msgspec.Meta(max_length=KEY_BYTES)]
type _Packed = Annotated[bytes, msgspec.Meta(max_length=MAX_FRAME_BYTES)]
type _Count = Annotated[int, msgspec.Meta(ge=0, le=MAX_COUNT)]
type _Number = Annotated[int, msgspec.Meta(ge=0, le=2**32 - 1)]
type _Rule = Annotated[str, msgspec.Meta(max_length=MAX_RULE_BYTES)]
type _Keys = Annotated[
    tuple[_Key, ...], msgspec.Meta(min_length=1, max_length=MAX_NAMES)
]


class _Frame(msgspec.Struct, frozen=True, array_like=True):
    pass


class SetSummary(_Frame, frozen=True):
    """The count of a set and the sum of its ids. Sets are equal if these are."""

    count: _Count
    total: Bytes32
    """Sum of all ids modulo 2^256, big-endian."""


class CircleSetState(_Frame, frozen=True):
    """The summaries of the sender's sets, and the result it computed from them."""

    sets: Annotated[
        tuple[SetSummary, ...],
        msgspec.Meta(min_length=len(ItemKind), max_length=len(ItemKind)),
    ]
    """By `ItemKind`."""
    result: Bytes32 | None
    """Hash of the consensus of exactly these sets, None if it is not computed yet."""
    is_paused: bool
    """The person paused the device: it neither sends nor accepts items."""


class Split(_Frame, frozen=True, tag=0):
    """Adjoining ranges, with a fingerprint of the sender's names in each."""

    lower: _Bound
    bounds: _Packed
    """The upper bounds of the ranges. Each is stored as its difference to the last."""
    fingerprints: _Packed
    """16 bytes for each range."""


class Listed(_Frame, frozen=True, tag=1):
    """The sender's item ids in a range, each shortened to its last `id_bytes` bytes."""

    lower: _Bound
    upper: _Bound
    id_bytes: Annotated[int, msgspec.Meta(ge=8, le=32)]
    ids: _Packed


class Wanted(_Frame, frozen=True, tag=2):
    """The ids of a `Listed` range that the sender lacks."""

    lower: _Bound
    upper: _Bound
    id_bytes: Annotated[int, msgspec.Meta(ge=8, le=32)]
    ids: _Packed


type NameRange = Split | Listed | Wanted


class Hello(_Frame, frozen=True, tag=0):
    """The first frame of each side: its circle, and the state of its sets."""

    circle: Annotated[CircleId, msgspec.Meta(min_length=32, max_length=32)]
    run: Bytes8
    """Random, new for each start of the sender's process."""
    serial: _Count
    """Counts the sessions of the sender's process."""
    rule: _Rule
    """The name of the rule by which the sender computes consensus."""
    state: CircleSetState


class StateChanged(_Frame, frozen=True, tag=1):
    """The new state of the sender's sets."""

    state: CircleSetState


class Compare(_Frame, frozen=True, tag=2):
    """One turn in the comparison of a set. Without ranges it is the last turn."""

    kind: ItemKind
    number: _Number
    """Counts the comparisons of this session."""
    ranges: Annotated[tuple[NameRange, ...], msgspec.Meta(max_length=MAX_RANGES)]


class Give(_Frame, frozen=True, tag=3):
    """A frame with an encrypted batch of items."""

    kind: ItemKind
    payload: Annotated[bytes, msgspec.Meta(min_length=1, max_length=MAX_PAYLOAD_BYTES)]


class Acknowledge(_Frame, frozen=True, tag=4):
    """How many bytes of payloads were processed: stored durably, or refused."""

    received: _Count
    """Bytes of payloads in this session, in total."""
    refused: _Count
    """Items that were refused in this session, in total."""


class Announce(_Frame, frozen=True, tag=5):
    """The sender has received these items from others. The peer may request them."""

    kind: ItemKind
    keys: _Keys


class Request(_Frame, frozen=True, tag=6):
    """The sender wants these items, which the peer announced."""

    kind: ItemKind
    keys: _Keys


class Bye(_Frame, frozen=True, tag=7):
    """The sender ends the session."""

    farewell: CircleFarewell


class ForwardSignal(_Frame, frozen=True, tag=64):
    """An offer or answer for another device."""

    content: Annotated[bytes, msgspec.Meta(max_length=MAX_FORWARDED_BYTES)]


type CircleFrame = (
    Hello
    | StateChanged
    | Compare
    | Give
    | Acknowledge
    | Announce
    | Request
    | Bye
    | ForwardSignal
)


def encode(frame: CircleFrame) -> bytes:
    return encode_message(frame)


def decode(encoded: bytes) -> CircleFrame:
    """Return the frame. Raises `OtherProtocolError` or `MalformedError`."""
    return decode_frame(_DECODER, encoded, max_bytes=MAX_FRAME_BYTES)


_DECODER: Final[msgspec.msgpack.Decoder[CircleFrame]] = msgspec.msgpack.Decoder(
    CircleFrame
)
