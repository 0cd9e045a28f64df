"""Splits frames into messages of at most 16 KiB, with windows for flow control.

Specification: docs/protocol/link.md. Rules of this file:

1. There is only one way to split a frame: every chunk but the last is full.
2. A sender has at most `WINDOW_BYTES` under way that the receiver has not consumed. A
   peer that sends more breaks the protocol.
"""

from collections.abc import Iterator
from enum import IntEnum
from typing import Final

import msgspec

from crdt.errors import MalformedError
from transport.link import MAX_FRAME_BYTES

MAX_MESSAGE_BYTES: Final = 16 * 1024
CHUNK_BYTES: Final = MAX_MESSAGE_BYTES - 1
CREDIT_STEP_BYTES: Final = 256 * 1024
"""The receiver reports to the sender each time it has consumed this much."""
WINDOW_BYTES: Final = MAX_FRAME_BYTES + 2 * CREDIT_STEP_BYTES
"""The flow-control window: the largest frame fits even while credits are in flight."""
BIND_BYTES: Final = 64


class Channel(IntEnum):
    """The two parallel channels of a link, by their WebRTC stream ids."""

    CONTROL = 0
    BULK = 2


class _Kind(IntEnum):
    MORE = 0
    LAST = 1
    ABANDON = 2
    CREDIT = 3
    PING = 4
    PONG = 5
    BIND = 6


class Chunk(msgspec.Struct, frozen=True):
    """A part of a frame."""

    payload: bytes
    is_last: bool


class AbandonFrame(msgspec.Struct, frozen=True):
    """Tells the receiver to drop the chunks of an unfinished frame."""


class Credit(msgspec.Struct, frozen=True):
    """The bytes of a channel that the receiver has consumed since the link began."""

    channel: Channel
    taken: int


class Ping(msgspec.Struct, frozen=True):
    """Asks for a `Pong` with the same number."""

    number: int


class Pong(msgspec.Struct, frozen=True):
    """The answer to a `Ping`."""

    number: int


class Bind(msgspec.Struct, frozen=True):
    """The first message on a link: the sender's signature of the `LinkTranscript`."""

    signature: bytes


type LinkMessage = Chunk | AbandonFrame | Credit | Ping | Pong | Bind


def encode_message(message: LinkMessage) -> bytes:
    match message:
        case Chunk(payload, is_last):
            return bytes([_Kind.LAST if is_last else _Kind.MORE]) + payload
        case AbandonFrame():
            return bytes([_Kind.ABANDON])
        case Credit(channel, taken):
            return bytes([_Kind.CREDIT, channel]) + taken.to_bytes(8)
        case Ping(number):
            return bytes([_Kind.PING]) + number.to_bytes(4)
        case Pong(number):
            return bytes([_Kind.PONG]) + number.to_bytes(4)
        case Bind(signature):
            return bytes([_Kind.BIND]) + signature


def decode_message(channel: Channel, encoded: bytes) -> LinkMessage:
    """Return the message that arrived on `channel`, or raise `MalformedError`."""
    if not 1 <= len(encoded) <= MAX_MESSAGE_BYTES:
        raise MalformedError(_COMPLAINT)
    kind, rest = encoded[0], encoded[1:]
    if kind == _Kind.LAST and rest:
        return Chunk(rest, is_last=True)
    if kind == _Kind.MORE and len(rest) == CHUNK_BYTES:
        return Chunk(rest, is_last=False)
    if kind == _Kind.ABANDON and not rest:
        return AbandonFrame()
    if channel is Channel.CONTROL:
        if kind == _Kind.CREDIT and len(rest) == 9 and rest[0] in _CHANNELS:
            return Credit(Channel(rest[0]), int.from_bytes(rest[1:]))
        if kind == _Kind.PING and len(rest) == 4:
            return Ping(int.from_bytes(rest))
        if kind == _Kind.PONG and len(rest) == 4:
            return Pong(int.from_bytes(rest))
        if kind == _Kind.BIND and len(rest) == BIND_BYTES:
            return Bind(rest)
    raise MalformedError(_COMPLAINT)


def split_frame(frame: bytes) -> Iterator[Chunk]:
    """Yield the chunks of a frame."""
    for start in range(0, len(frame), CHUNK_BYTES):
        end = start + CHUNK_BYTES
        yield Chunk(frame[start:end], is_last=end >= len(frame))


class ReceiveWindow:
    """The receiver's side of flow control, for one channel."""

    __slots__ = ("_channel", "_payloads", "_received", "_reported", "_size", "_taken")

    def __init__(self, channel: Channel) -> None:
        self._channel = channel
        self._payloads: list[bytes] = []
        self._size = 0
        self._received = 0
        self._taken = 0
        self._reported = 0

    def receive(self, chunk: Chunk) -> bytes | None:
        """Add a chunk; return the frame if it is complete now.

        Raises `MalformedError` if the frame or the window is too large.
        """
        self._size += len(chunk.payload)
        self._received += len(chunk.payload)
        if self._size > MAX_FRAME_BYTES or self._received - self._taken > WINDOW_BYTES:
            raise MalformedError(_COMPLAINT)
        self._payloads.append(chunk.payload)
        if not chunk.is_last:
            return None
        frame = b"".join(self._payloads)
        self._payloads, self._size = [], 0
        return frame

    def abandon(self) -> Credit | None:
        """Drop the unfinished frame; return a `Credit` to send, if one is due."""
        size = self._size
        self._payloads, self._size = [], 0
        return self.take(size)

    def take(self, size: int) -> Credit | None:
        """Record `size` consumed bytes; return a `Credit` to send, if one is due."""
        self._taken += size
        if self._taken - self._reported < CREDIT_STEP_BYTES:
            return None
        self._reported = self._taken
        return Credit(self._channel, self._taken)


class SendWindow:
    """The sender's side of flow control, for one channel."""

    __slots__ = ("_sent", "_taken")

    def __init__(self) -> None:
        self._sent = 0
        self._taken = 0

    def has_room(self, size: int) -> bool:
        """Whether `size` more bytes fit into the receiver's window."""
        return self._sent + size - self._taken <= WINDOW_BYTES

    def send(self, size: int) -> None:
        """Note that `size` bytes were sent."""
        self._sent += size

    def credit(self, taken: int) -> None:
        """Note the total that the receiver consumed; `MalformedError` if impossible."""
        if not self._taken <= taken <= self._sent:
            raise MalformedError(_COMPLAINT)
        self._taken = taken


_CHANNELS: Final = frozenset(Channel)
_COMPLAINT: Final = "A device broke the protocol of a link; the link was closed."
