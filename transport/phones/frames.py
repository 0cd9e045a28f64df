"""The frames on a link with a phone: authentication, status and API requests.

Specification: docs/protocol/phone.md.
"""

from enum import IntEnum
from typing import Annotated, Final, Literal

import msgspec

from crdt.confidential import Confidential
from crdt.decoding import Bytes16, Bytes32, Bytes64
from crdt.errors import MalformedError
from transport.protocol import FIRST_PROTOCOL

PART_BYTES: Final = 16_000
"""Body bytes per frame, so that a frame fits into a data channel message."""
WINDOW_PARTS: Final = 16
"""Parts of a request that may be in flight before the daemon consumes them."""
_HEAD_BYTES: Final = 5
_COMPLAINT: Final = "A message of a phone does not follow its format or its limits."


class FrameKind(IntEnum):
    """The first byte of a frame. The next four bytes are the request number."""

    PROOF = 0
    STANDING = 1
    PING = 2
    HEAD = 3
    PART = 4
    TAKEN = 5
    END = 6
    CANCEL = 7
    REFUSED = 8
    """The answer to a phone with another protocol number. It has the daemon's."""


class PhoneProof(msgspec.Struct, frozen=True):
    """The first frame of a phone."""

    key: Bytes32
    signature: Bytes64
    outbox: Bytes16
    agent: Annotated[str, msgspec.Meta(max_length=512)]
    """The `User-Agent` of its browser."""
    protocol: int = FIRST_PROTOCOL


class PhoneStanding(Confidential, frozen=True, omit_defaults=True):
    """The status that the daemon sends to a phone on connecting, and on each change."""

    state: Literal["asking", "paired", "ended"]
    check: str = ""
    secret: bytes = b""
    """The phone's shared secret, sent only when its pairing has just been confirmed."""
    addresses: tuple[str, ...] = ()
    relays: dict[str, bytes] = msgspec.field(default_factory=dict)
    """The phone's mailbox address by relay URL; empty while it is unknown."""


class RequestHead(msgspec.Struct, frozen=True):
    """Begins a request."""

    method: Literal["GET", "POST", "PUT", "PATCH", "DELETE"]
    path: Annotated[str, msgspec.Meta(pattern=r"\A/v1/[!-~]*\Z")]
    size: Annotated[int, msgspec.Meta(ge=0)]
    """The bytes of its body, which follow in parts."""
    headers: dict[str, Annotated[str, msgspec.Meta(pattern=r"\A[ -~]{0,256}\Z")]]


def phone_frame(kind: FrameKind, request: int = 0, content: bytes = b"") -> bytes:
    """Return the bytes of a frame."""
    return bytes([kind]) + request.to_bytes(4) + content


def read_phone_frame(frame: bytes) -> tuple[int, int, bytes]:
    """Return the kind, the request and the content, or raise `MalformedError`."""
    if not _HEAD_BYTES <= len(frame) <= _HEAD_BYTES + PART_BYTES:
        raise MalformedError(_COMPLAINT)
    return frame[0], int.from_bytes(frame[1:_HEAD_BYTES]), frame[_HEAD_BYTES:]


def read_content[Content](content: bytes, kind: type[Content]) -> Content:
    """Return the JSON in a frame, or raise `MalformedError`."""
    try:
        return msgspec.json.decode(content, type=kind)
    except msgspec.MsgspecError, UnicodeError, RecursionError:
        raise MalformedError(_COMPLAINT) from None
