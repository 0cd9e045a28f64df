"""Encodes and decodes the messages of the y-websocket protocol.

Specification: docs/protocol/y-websocket.md. Rules of this file:

1. Malformed bytes raise `MalformedError` and nothing else.
2. A message is decoded completely or refused. Updates and state vectors inside it are
   opaque here: `crdt.yjs.update` checks them.
"""

import re
from collections.abc import Iterable, Sequence
from typing import Final

import msgspec

from crdt.errors import MalformedError
from crdt.graph.records import is_shallow
from crdt.yjs.varint import (
    MAX_CLOCK,
    encode_number,
    read_client,
    read_number,
    read_text,
)

MAX_UPDATE_BYTES: Final = 6 * 1024 * 1024
"""Room for the longest body with its history; it still fits into one envelope."""
MAX_MESSAGE_BYTES: Final = MAX_UPDATE_BYTES + 16
MAX_STATE_VECTOR_BYTES: Final = 1024 * 1024
MAX_PRESENCES: Final = 128
MAX_PRESENCE_BYTES: Final = 8 * 1024
"""Limit of one client's state: a name, a colour, a cursor, and what its editor adds."""
MAX_PRESENCE_UPDATE_BYTES: Final = 128 * 1024

SYNC: Final = 0
PRESENCE: Final = 1
REFUSAL: Final = 2
PRESENCE_QUERY: Final = 3
STEP_1: Final = 0
STEP_2: Final = 1
UPDATE: Final = 2
_PERMISSION_DENIED: Final = 0
_ABSENT: Final = "null"


class StateVector(msgspec.Struct, frozen=True):
    """Sync step 1: the sender says what it has, and asks for the rest."""

    encoded: bytes


class Missing(msgspec.Struct, frozen=True):
    """Sync step 2, the answer to a step 1: the changes that its sender lacks."""

    update: bytes


class Update(msgspec.Struct, frozen=True):
    """A change that was just made."""

    update: bytes


class YPresence(msgspec.Struct, frozen=True):
    """The state that one client shows to others: its user's name, its cursor."""

    client: int
    clock: int
    """Grows with each state of the client: the state with the larger clock is newer."""
    state: str | None
    """JSON for the other clients; None when the client has left."""


class YPresences(msgspec.Struct, frozen=True):
    """An awareness update: the presences of several clients."""

    presences: Sequence[YPresence]


class PresenceQuery(msgspec.Struct, frozen=True):
    """The sender asks for the presences of all clients."""


class YRefusal(msgspec.Struct, frozen=True):
    """Permission denied: the reason for the disconnection that follows."""

    reason: str


type YMessage = StateVector | Missing | Update | YPresences | PresenceQuery | YRefusal


def decode_message(data: bytes) -> YMessage:
    """Return the message that `data` encodes, or raise `MalformedError`."""
    if len(data) > MAX_MESSAGE_BYTES:
        raise MalformedError("message: larger than allowed")
    try:
        message, at = _read_message(data)
    except IndexError, UnicodeDecodeError:
        raise MalformedError("message: cut short, or text that is not UTF-8") from None
    if at != len(data):
        raise MalformedError("message: bytes follow its end")
    return message


def encode_message(message: YMessage) -> bytes:
    match message:
        case StateVector(encoded=state):
            return bytes((SYNC, STEP_1)) + _block(state)
        case Missing(update=update):
            return bytes((SYNC, STEP_2)) + _block(update)
        case Update(update=update):
            return bytes((SYNC, UPDATE)) + _block(update)
        case YPresences(presences=presences):
            return bytes((PRESENCE,)) + _block(encode_presences(presences))
        case PresenceQuery():
            return bytes((PRESENCE_QUERY,))
        case YRefusal(reason=reason):
            return bytes((REFUSAL, _PERMISSION_DENIED)) + _block(reason.encode())


def decode_presences(data: bytes) -> tuple[YPresence, ...]:
    """Return the presences in an awareness update, or raise `MalformedError`."""
    if len(data) > MAX_PRESENCE_UPDATE_BYTES:
        raise MalformedError("presence: larger than allowed")
    try:
        return _read_presences(data)
    except IndexError, UnicodeDecodeError:
        raise MalformedError("presence: cut short, or text that is not UTF-8") from None


def encode_presences(presences: Iterable[YPresence]) -> bytes:
    """Return presences encoded as an awareness update."""
    parts = []
    for each in presences:
        state = _ABSENT if each.state is None else each.state
        parts += [encode_number(each.client), encode_number(each.clock)]
        parts.append(_block(state.encode()))
    return encode_number(len(parts) // 3) + b"".join(parts)


def _read_message(data: bytes) -> tuple[YMessage, int]:
    kind, at = read_number(data, 0)
    if kind == PRESENCE_QUERY:
        return PresenceQuery(), at
    if kind == PRESENCE:
        block, at = _read_block(data, at, MAX_PRESENCE_UPDATE_BYTES)
        return YPresences(_read_presences(block)), at
    if kind == REFUSAL:
        reason, at = _read_refusal(data, at)
        return YRefusal(reason), at
    if kind != SYNC:
        raise MalformedError("message: of an unknown kind")
    step, at = read_number(data, at)
    if step == STEP_1:
        state, at = _read_block(data, at, MAX_STATE_VECTOR_BYTES)
        return StateVector(state), at
    update, at = _read_block(data, at, MAX_UPDATE_BYTES)
    if step == STEP_2:
        return Missing(update), at
    if step == UPDATE:
        return Update(update), at
    raise MalformedError("message: an unknown step of the synchronisation")


def _read_refusal(data: bytes, at: int) -> tuple[str, int]:
    kind, at = read_number(data, at)
    if kind != _PERMISSION_DENIED:
        raise MalformedError("message: an unknown answer to who may edit")
    return read_text(data, at)


def _read_presences(data: bytes) -> tuple[YPresence, ...]:
    count, at = read_number(data, 0)
    if count > MAX_PRESENCES:
        raise MalformedError("presence: more clients than allowed")
    found: dict[int, YPresence] = {}
    for _ in range(count):
        client, at = read_client(data, at, found)
        clock, at = read_number(data, at)
        state, at = read_text(data, at)
        if clock > MAX_CLOCK:
            raise MalformedError("presence: a clock is too large")
        found[client] = YPresence(client, clock, _checked_state(state))
    if at != len(data):
        raise MalformedError("presence: bytes follow its end")
    return tuple(found.values())


def _checked_state(state: str) -> str | None:
    """Return a client's state if it is valid JSON within the limits; None for null."""
    if len(state.encode()) > MAX_PRESENCE_BYTES:
        raise MalformedError("presence: a state is larger than allowed")
    if not is_shallow(state):
        raise MalformedError("presence: a state nests too deeply")
    try:
        value = _JSON.decode(_ESCAPE.sub(_without_half, state))
    except msgspec.DecodeError:
        raise MalformedError("presence: a state that is not JSON") from None
    return None if value is None else state


def _without_half(escape: re.Match[str]) -> str:
    """Replace an escaped lone surrogate, as in a cut name: msgspec refuses it."""
    return "?" if escape[1] else escape[0]


def _read_block(data: bytes, at: int, limit: int) -> tuple[bytes, int]:
    size, at = read_number(data, at)
    if size > limit:
        raise MalformedError("message: larger than allowed")
    if at + size > len(data):
        raise MalformedError("message: cut short")
    return data[at : at + size], at + size


def _block(content: bytes) -> bytes:
    return encode_number(len(content)) + content


_JSON: Final = msgspec.json.Decoder()
_ESCAPE: Final = re.compile(r"\\(?:(u[dD][89a-fA-F][0-9a-fA-F]{2})|.)")
