"""The frames of a rendezvous (meeting), where devices call each other via a relay.

Specification: docs/protocol/meeting.md. In a frame to the relay, `peer` is the device
that shall get it. The relay puts the sender in its place.
"""

from typing import Annotated, Final

import msgspec

from crdt.decoding import Bytes16
from crdt.ids import DeviceId
from transport.dialing.http_messages import MAX_BODY_BYTES
from transport.frame_codec import decode_frame, encode_message

MAX_PRESENT: Final = 1024
"""Devices in one meeting."""
CALL_BYTES: Final = 16
LINK: Final = "link"
"""The name of a call that asks for a stream, as at the endpoint."""
INVITER: Final = DeviceId(bytes(16))
"""Stands for the inviting device in a meeting for pairing."""
_MAX_FRAME_BYTES: Final = MAX_BODY_BYTES + 4096

type _Body = Annotated[bytes, msgspec.Meta(max_length=MAX_BODY_BYTES)]


class MeetingCall(msgspec.Struct, frozen=True, array_like=True, tag=0):
    """A request like those to the endpoint of a device."""

    peer: Bytes16
    id: Bytes16
    """Random. For `LINK` it is also the token with which both ends open the stream."""
    name: Annotated[str, msgspec.Meta(max_length=16)]
    body: _Body


class MeetingReply(msgspec.Struct, frozen=True, array_like=True, tag=1):
    """The answer to a call; without a body if the device or the relay refuses it."""

    peer: Bytes16
    id: Bytes16
    body: _Body | None


class DevicesArrived(msgspec.Struct, frozen=True, array_like=True, tag=2):
    """Lists devices that joined the rendezvous. The relay's first frame lists all."""

    devices: Annotated[tuple[Bytes16, ...], msgspec.Meta(max_length=MAX_PRESENT)]


class DeviceLeft(msgspec.Struct, frozen=True, array_like=True, tag=3):
    """A device has left the rendezvous."""

    device: Bytes16


type MeetingFrame = MeetingCall | MeetingReply | DevicesArrived | DeviceLeft


def encode_meeting_frame(frame: MeetingFrame) -> bytes:
    return encode_message(frame)


def read_meeting_frame(encoded: bytes) -> MeetingFrame:
    """Return the frame, or raise `MalformedError`."""
    return decode_frame(_DECODER, encoded, max_bytes=_MAX_FRAME_BYTES)


_DECODER: Final[msgspec.msgpack.Decoder[MeetingFrame]] = msgspec.msgpack.Decoder(
    MeetingFrame
)
