"""Encodes and decodes the opaque cursors of paginated lists."""

import base64
import binascii
import re
from typing import Final

from crdt.errors import InvalidError
from crdt.read_model.node_lists import TimePlace
from fractality_client.messages import Message

_WRONG_CURSOR: Final = Message(
    "request.invalid_cursor", "must be the 'next' value of an earlier answer"
)
_MAX_DIGITS: Final = 10
"""The most digits in a numeric cursor, which is the number of an edge."""
_MOMENT: Final = re.compile(r"([0-9]{1,15}) ([0-9]{1,15})", re.ASCII)


def encode_cursor(place: str) -> str:
    """Encode a position in a list as an opaque cursor."""
    return base64.urlsafe_b64encode(place.encode()).decode().rstrip("=")


def decode_cursor(cursor: str | None) -> str:
    """Return the position in a cursor, or an empty string for the first page."""
    if cursor is None:
        return ""
    try:
        return base64.b64decode(
            cursor + "=" * (-len(cursor) % 4), altchars=b"-_", validate=True
        ).decode()
    except binascii.Error, UnicodeError, ValueError:
        raise InvalidError("cursor", _WRONG_CURSOR) from None


def decode_number(cursor: str | None) -> int:
    """Return the number in a cursor, or 0 for the first page."""
    place = decode_cursor(cursor) or "0"
    if not place.isascii() or not place.isdigit() or len(place) > _MAX_DIGITS:
        raise InvalidError("cursor", _WRONG_CURSOR)
    return int(place)


def decode_time_position(cursor: str | None) -> TimePlace | None:
    """Return the position in a cursor of a list by time; None for the first page."""
    if cursor is None:
        return None
    found = _MOMENT.fullmatch(decode_cursor(cursor))
    if found is None:
        raise InvalidError("cursor", _WRONG_CURSOR)
    return int(found[1]), int(found[2])
