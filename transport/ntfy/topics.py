"""The ntfy topics at which devices meet, and their sealed messages.

Specification: docs/protocol/ntfy.md. Rules of this file:

1. A topic's name and key derive from secrets, so its server can read nothing.
2. A message is split into parts that ntfy does not turn into attachments.
3. A message counts once, and only near its time: a replay gets no answer.
"""

import base64
from typing import Annotated, Final

import msgspec

from crdt.decoding import Bytes16, read_msgpack
from crdt.errors import MalformedError
from crdt.keys.crypto import derive, open_repeatable, seal_repeatably
from transport.links.signalling import MAX_SKEW_MS
from transport.relay.meeting_frames import MeetingCall, MeetingReply

PART_BYTES: Final = 2900
MAX_PARTS: Final = 6
MAX_LINKED: Final = 32
MAX_INTRODUCTION_BYTES: Final = 4096
_MAX_UNFINISHED: Final = 16
_COMPLAINT: Final = "A message at an ntfy server breaks its format; it was dropped."


class Arrival(msgspec.Struct, frozen=True, array_like=True, tag=4):
    """Tells everybody at a topic that the sender is online."""

    linked: Annotated[tuple[Bytes16, ...], msgspec.Meta(max_length=MAX_LINKED)] = ()
    """The devices to which the sender has a working link."""
    introduction: Annotated[bytes, msgspec.Meta(max_length=MAX_INTRODUCTION_BYTES)] = (
        b""
    )
    """Signed proof of membership, for devices that do not know the sender yet."""


class TopicMessage(msgspec.Struct, frozen=True, array_like=True):
    """One frame of a device, with its sender and time."""

    id: Bytes16
    sender: Bytes16
    time_ms: Annotated[int, msgspec.Meta(ge=0, le=2**53)]
    frame: Arrival | MeetingCall | MeetingReply
    addresses: Annotated[tuple[str, ...], msgspec.Meta(max_length=4)] = ()
    """Where the sender is reached from other networks."""


class SignedMessage(msgspec.Struct, frozen=True, array_like=True):
    """An encoded `TopicMessage`; the signature is empty at an invitation's topic."""

    content: bytes
    signature: bytes

    def decoded(self) -> TopicMessage:
        """Return the message, or raise `MalformedError`."""
        return read_msgpack(_MESSAGES, self.content, _COMPLAINT)


class _Part(msgspec.Struct, frozen=True, array_like=True):
    message: Bytes16
    number: Annotated[int, msgspec.Meta(ge=0, lt=MAX_PARTS)]
    count: Annotated[int, msgspec.Meta(ge=1, le=MAX_PARTS)]
    content: Annotated[bytes, msgspec.Meta(max_length=PART_BYTES)]


class NtfyTopic:
    """The name and key of an ntfy topic; splits, encrypts and reassembles messages."""

    def __init__(self, secret: bytes, shared: bytes | None = None) -> None:
        """With the secret `shared`, it has that topic's name, but its own key."""
        digits = derive(shared or secret, "ntfy topic").hex()[:32]
        self.name: Final = f"fractality-{digits}"
        self._key = derive(secret, "ntfy key")
        self._unfinished: dict[bytes, dict[int, bytes]] = {}

    def seal(self, message_id: bytes, message: SignedMessage) -> list[bytes]:
        """Return the texts to publish for a message."""
        whole = msgspec.msgpack.encode(message)
        pieces = [
            whole[at : at + PART_BYTES] for at in range(0, len(whole), PART_BYTES)
        ]
        parts = (
            msgspec.msgpack.encode(_Part(message_id, number, len(pieces), piece))
            for number, piece in enumerate(pieces)
        )
        return [base64.b64encode(seal_repeatably(self._key, e, b"")) for e in parts]

    def open(self, text: str) -> SignedMessage | None:
        """Return the message that a published text completes, if any.

        Raises a `PeerError` if the text was not sealed for this topic.
        """
        try:
            sealed = base64.b64decode(text, validate=True)
        except ValueError:
            raise MalformedError(_COMPLAINT) from None
        part = read_msgpack(_PARTS, open_repeatable(self._key, sealed, b""), _COMPLAINT)
        pieces = self._unfinished.pop(part.message, {}) | {part.number: part.content}
        if len(pieces) >= part.count:
            whole = b"".join(pieces[number] for number in sorted(pieces))
            return read_msgpack(_SIGNED, whole, _COMPLAINT)
        self._unfinished[part.message] = pieces
        if len(self._unfinished) > _MAX_UNFINISHED:
            del self._unfinished[next(iter(self._unfinished))]
        return None


class ReplayWindow:
    """Remembers authentic messages for as long as their time is accepted."""

    def __init__(self) -> None:
        self._times: dict[bytes, int] = {}

    def admits(self, message: TopicMessage, now_ms: int) -> bool:
        """Whether a message is recent, and has not come before."""
        if abs(message.time_ms - now_ms) > MAX_SKEW_MS or message.id in self._times:
            return False
        self._times[message.id] = message.time_ms
        while self._times[oldest := next(iter(self._times))] < now_ms - MAX_SKEW_MS:
            del self._times[oldest]
        return True


_PARTS: Final = msgspec.msgpack.Decoder(_Part)
_SIGNED: Final = msgspec.msgpack.Decoder(SignedMessage)
_MESSAGES: Final = msgspec.msgpack.Decoder(TopicMessage)
