"""Allow-lists of the content that an update to a shard or a body may carry.

Specification: docs/protocol/yjs-update.md. The lists are short on purpose: content that
these documents never hold, such as nested types, is refused and so can do no harm.
"""

from collections.abc import Callable, Mapping
from typing import Final

import msgspec

from crdt.errors import MalformedError
from crdt.yjs.varint import read_length, read_text

NODES: Final = "n"
EDGES: Final = "e"
BODY_TEXT: Final = "t"

DELETED: Final = 1
STRING: Final = 4
FORMAT: Final = 6
ANY: Final = 8
ONE_STRING: Final = b"\x01\x77"
"""The first two bytes of an `Any` content that is one string."""

type ContentReader = Callable[[bytes, int], tuple[int, int]]
"""(update, position) to (number of clocks the content takes, position after it)."""


class Profile(msgspec.Struct, frozen=True):
    """The content that one kind of document may hold."""

    parents: Mapping[bytes, str]
    """Names of the root types, by the three bytes that encode them in an update."""
    is_map: bool
    """Whether the root types are maps, whose items have keys, or else texts."""
    contents: Mapping[int, ContentReader]
    """A reader for each allowed kind of content, by its number in Yjs."""


def _read_json_value(data: bytes, at: int) -> tuple[int, int]:
    """Skip one string. Whoever reads the entry checks whether it is JSON."""
    if data[at : at + 2] != ONE_STRING:
        raise MalformedError("update: an entry that is not one string")
    _, at = read_text(data, at + 2)
    return 1, at


def _read_string(data: bytes, at: int) -> tuple[int, int]:
    """Skip a run of text. It takes one clock per UTF-16 code unit."""
    text, at = read_text(data, at)
    if not text:
        raise MalformedError("update: an empty run of text")
    if text.isascii():
        return len(text), at
    return len(text.encode("utf-16-le")) // 2, at


def _read_format(data: bytes, at: int) -> tuple[int, int]:
    _, at = read_text(data, at)
    value, at = read_text(data, at)
    try:
        _FORMAT_VALUE.decode(value)
    except msgspec.DecodeError:
        raise MalformedError("update: a format that is not one JSON scalar") from None
    return 1, at


_FORMAT_VALUE: Final = msgspec.json.Decoder(bool | float | str | None)

SHARD: Final = Profile(
    parents={b"\x01\x01n": NODES, b"\x01\x01e": EDGES},
    is_map=True,
    contents={DELETED: read_length, ANY: _read_json_value},
)
"""A shard: two maps whose values are JSON in strings."""

BODY: Final = Profile(
    parents={b"\x01\x01t": BODY_TEXT},
    is_map=False,
    contents={DELETED: read_length, STRING: _read_string, FORMAT: _read_format},
)
"""A body: one text, with formatting if an editor added it."""
