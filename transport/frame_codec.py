"""Encodes and decodes messages between peers: the protocol number in one byte, then a
MessagePack array whose first element is the kind of the message. A message that can
wait at a relay is stored data: it has its format's `version` in place of the number.

Another protocol number is a different error than malformed bytes: an update of the
program helps only against the first.
"""

from typing import Annotated, Final

import msgspec

from crdt.decoding import read_msgpack
from crdt.errors import MalformedError
from transport.protocol import PROTOCOL, OtherProtocolError

type VersionText = Annotated[str, msgspec.Meta(pattern=r"^[0-9A-Za-z.+!-]{0,32}\Z")]
"""A human-readable software version; empty if unknown."""


def encode_message(message: msgspec.Struct, *, version: int = PROTOCOL) -> bytes:
    return bytes([version]) + msgspec.msgpack.encode(message)


def decode_message[Message](
    decoder: msgspec.msgpack.Decoder[Message],
    encoded: bytes,
    complaint: str,
    *,
    version: int = PROTOCOL,
) -> Message:
    """Return the decoded message.

    Raises `OtherProtocolError`, or `MalformedError(complaint)`.
    """
    if encoded and encoded[0] != version:
        raise OtherProtocolError(is_older=encoded[0] < version)
    return read_msgpack(decoder, memoryview(encoded)[1:], complaint)


def decode_frame[Message](
    decoder: msgspec.msgpack.Decoder[Message],
    encoded: bytes,
    *,
    max_bytes: int,
    version: int = PROTOCOL,
) -> Message:
    """Return the decoded frame. Raises `OtherProtocolError` or `MalformedError`."""
    # The number goes first, because another protocol may have other limits.
    if len(encoded) > max_bytes and encoded[0] == version:
        raise MalformedError(_COMPLAINT)
    return decode_message(decoder, encoded, _COMPLAINT, version=version)


_COMPLAINT: Final = "A frame does not follow its format or its limits."
