"""Reads and writes the variable-length integers and the texts of Yjs updates.

Specification: docs/protocol/yjs-update.md. A reader takes the bytes and a position, and
returns the value and the position after it. Past the end it raises `IndexError` or
`MalformedError`. `crdt.yjs.update` turns the first into the second, so that no reader
has to check the length before each byte.
"""

from collections.abc import Container
from typing import Final

from crdt.errors import MalformedError

MAX_CLIENT_ID: Final = 2**53 - 1
MAX_CLOCK: Final = 2**31 - 1
MAX_NUMBER_BYTES: Final = 8


def read_number(data: bytes, at: int) -> tuple[int, int]:
    """Read an unsigned varint (LEB128): seven bits per byte, lowest first."""
    byte = data[at]
    if byte < 0x80:
        return byte, at + 1
    number = byte & 0x7F
    for shift in range(7, 7 * MAX_NUMBER_BYTES, 7):
        at += 1
        byte = data[at]
        number |= (byte & 0x7F) << shift
        if byte < 0x80:
            if byte == 0:
                raise MalformedError("update: a number is not in its shortest form")
            return number, at + 1
    raise MalformedError("update: a number is too long")


def read_length(data: bytes, at: int) -> tuple[int, int]:
    """Read a number that is not zero."""
    length, at = read_number(data, at)
    if length == 0:
        raise MalformedError("update: a length of zero")
    return length, at


def read_clock(data: bytes, at: int) -> tuple[int, int]:
    """Read a number of at most 31 bits."""
    clock, at = read_number(data, at)
    if clock > MAX_CLOCK:
        raise MalformedError("update: a clock is too large")
    return clock, at


def read_client(data: bytes, at: int, seen: Container[int]) -> tuple[int, int]:
    """Read a client id of at most 53 bits that is not in `seen`."""
    client, at = read_number(data, at)
    if client > MAX_CLIENT_ID:
        raise MalformedError("update: a client id is too large")
    if client in seen:
        raise MalformedError("update: a client comes twice")
    return client, at


def read_text(data: bytes, at: int) -> tuple[str, int]:
    """Read a length in bytes and then UTF-8 text, or raise `UnicodeDecodeError`."""
    size = data[at]
    at += 1
    if size >= 0x80:
        size, at = read_number(data, at - 1)
    end = at + size
    if end > len(data):
        raise MalformedError("update: ends early")
    return data[at:end].decode(), end


class _Numbers(dict[int, bytes]):
    """A cache of encoded varints: nearly all lengths, and the client ids in use."""

    def __missing__(self, number: int) -> bytes:
        encoded, rest = bytearray(), number
        while rest >= 0x80:
            encoded.append(rest & 0x7F | 0x80)
            rest >>= 7
        encoded.append(rest)
        found = bytes(encoded)
        if number < _SHORT or len(self) < 2 * _SHORT:
            self[number] = found
        return found


_SHORT: Final = 1024
encode_number: Final = _Numbers().__getitem__
"""Returns the unsigned varint of a number."""
