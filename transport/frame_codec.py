"""Encodes and decodes messages between peers: a version byte, then a MessagePack array.

Rules of this file:

1. The first element of an array is its kind. Later releases may add elements at the
   end: readers ignore elements that they do not know, and each new one has a default.
2. A reader ignores a frame of an unknown kind from `FIRST_IGNORABLE_KIND` to 255. A
   frame of an unknown kind below that ends the session.
3. Another protocol version is a different error than malformed bytes: an update of the
   program helps only against the first.
"""

from collections.abc import Collection
from typing import Annotated, Final, TypeAlias, TypeVar

import msgspec

from crdt.decoding import read_msgpack
from crdt.errors import MalformedError

FIRST_IGNORABLE_KIND: Final = 64
_ARRAY_HEADERS: Final = {0xDC: 3, 0xDD: 5}
"""Header sizes in bytes of arrays with more than 15 elements, by their first byte."""
_UINT8: Final = b"\xcc"
_LAST_FIXED_INTEGER: Final = b"\x7f"

Message = TypeVar("Message")
VersionText: TypeAlias = Annotated[
    str, msgspec.Meta(pattern=r"^[0-9A-Za-z.+!-]{0,32}\Z")
]
"""A human-readable software version; empty if unknown."""


class UnknownVersionError(MalformedError):
    """The peer uses a protocol version that this program does not know."""


def encode_message(version: int, message: msgspec.Struct) -> bytes:
    return bytes([version]) + msgspec.msgpack.encode(message)


def decode_message(
    version: int,
    decoder: msgspec.msgpack.Decoder[Message],
    encoded: bytes,
    complaint: str,
) -> Message:
    """Return the decoded message.

    Raises `UnknownVersionError`, or `MalformedError(complaint)`.
    """
    return read_msgpack(decoder, _content(version, encoded), complaint)


def decode_frame(
    version: int,
    decoder: msgspec.msgpack.Decoder[Message],
    encoded: bytes,
    *,
    max_bytes: int,
    known: Collection[int] = (),
) -> Message | None:
    """Return the decoded frame, or None if its kind is unknown and may be ignored.

    `known` lists the kinds from `FIRST_IGNORABLE_KIND` on that `decoder` can read.
    Raises `UnknownVersionError` or `MalformedError`.
    """
    content = _content(version, encoded)
    if len(encoded) > max_bytes:
        raise MalformedError(_COMPLAINT)
    try:
        return read_msgpack(decoder, content, _COMPLAINT)
    except MalformedError:
        if _may_be_ignored(content, known):
            return None
        raise


def _content(version: int, encoded: bytes) -> memoryview:
    """Return the bytes after the version byte, or raise `UnknownVersionError`."""
    if encoded[:1] != bytes([version]):
        detail = "A device uses another version of the protocol: update the older one."
        raise UnknownVersionError(detail)
    return memoryview(encoded)[1:]


def _may_be_ignored(content: memoryview, known: Collection[int]) -> bool:
    """Whether this looks like an array of an unknown kind that may be ignored."""
    header_bytes = _ARRAY_HEADERS.get(content[0], 1) if content else 1
    kind = bytes(content[header_bytes : header_bytes + 2])
    if kind[:1] == _UINT8:
        kind = kind[1:]
    elif kind[:1] > _LAST_FIXED_INTEGER:
        return False
    return bool(kind) and FIRST_IGNORABLE_KIND <= kind[0] and kind[0] not in known


_COMPLAINT: Final = "A frame does not follow its format or its limits."
