"""Decodes MessagePack that comes from other devices.

Rule: a record that is signed, or named by its hash, has exactly one valid (canonical)
encoding. Otherwise two hashes could name the same content.
"""

from typing import Annotated

import msgspec

from crdt.errors import MalformedError

type Bytes8 = Annotated[bytes, msgspec.Meta(min_length=8, max_length=8)]
type Bytes16 = Annotated[bytes, msgspec.Meta(min_length=16, max_length=16)]
"""Ids of devices and spaces, and random names."""
type Bytes32 = Annotated[bytes, msgspec.Meta(min_length=32, max_length=32)]
"""Keys, and hashes by SHA-256."""
type Bytes64 = Annotated[bytes, msgspec.Meta(min_length=64, max_length=64)]
"""Signatures, and digests of a graph."""


def read_msgpack[Value](
    decoder: msgspec.msgpack.Decoder[Value],
    encoded: bytes | memoryview,
    complaint: str,
) -> Value:
    """Return the value of MessagePack bytes, or raise `MalformedError(complaint)`."""
    try:
        return decoder.decode(encoded)
    except msgspec.DecodeError, UnicodeDecodeError:
        # Until 0.22 msgspec raised UnicodeDecodeError for invalid UTF-8.
        raise MalformedError(complaint) from None


def read_record[Value](
    decoder: msgspec.msgpack.Decoder[Value],
    encoded: bytes,
    what: str,
    *,
    version: int,
    max_bytes: int,
) -> Value:
    """Return the value of a record whose encoding must be the canonical one.

    Raises `MalformedError`. `what` names the record in the error's text, such as "An
    envelope".
    """
    if len(encoded) > max_bytes:
        detail = f"{what} is larger than allowed; it was dropped."
        raise MalformedError(detail)
    if is_of_later_version(encoded, version):
        detail = f"{what} is of a later version: update this program to read it."
        raise MalformedError(detail)
    complaint = f"{what} does not follow its format; it was dropped."
    value = read_msgpack(decoder, encoded, complaint)
    if msgspec.msgpack.encode(value) != encoded:
        detail = f"{what} is not in its only valid encoding; it was dropped."
        raise MalformedError(detail)
    return value


def is_of_later_version(encoded: bytes, version: int) -> bool:
    """Whether the bytes start an array whose first element is a later version."""
    is_array = b"\x90" <= encoded[:1] <= b"\x9f"
    return is_array and version < int.from_bytes(encoded[1:2]) < 0x80
