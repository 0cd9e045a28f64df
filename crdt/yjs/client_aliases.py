"""Aliases for the client ids of editors that chose one of the reserved ids.

Yjs 14 and pycrdt choose among all ids of 53 bits, and other devices refuse an editor
with a reserved one. So its letters are stored under an alias. Yjs orders what was
inserted at one place at the same time by client id. Therefore aliases keep the order
of the ids that they stand for, and are above those of nearly all other editors.

Specification: docs/protocol/y-websocket.md, "Client ids".
"""

import re
from collections.abc import Mapping
from typing import Final

from crdt.errors import MalformedError
from crdt.ids import FIRST_DERIVED_CLIENT
from crdt.yjs.derived_clients import DRAFT_CLIENT
from crdt.yjs.document import BodyDocument
from crdt.yjs.profile import BODY
from crdt.yjs.renaming import replace_clients
from crdt.yjs.update import decode_state_vector, parse
from crdt.yjs.varint import MAX_NUMBER_BYTES, encode_number, read_number

FIRST_ALIAS: Final = FIRST_DERIVED_CLIENT - (4 << 40)
_DROPPED_BITS: Final = 8
"""Low bits of a client id that its alias drops. Over 41 stay; Yjs 13 uses 32."""
_LAST_BYTE: Final = re.compile(rb"[\x0e\x0f](?<=[\x80-\xff]{7}.)")
"""Matches the last byte of a varint from 28 * 2**48 to 2**53 - 1."""


def alias(client: int) -> int:
    """Return the id under which an editor with a reserved client id is stored."""
    return FIRST_ALIAS + ((client - FIRST_DERIVED_CLIENT) >> _DROPPED_BITS)


def large_clients(encoded: bytes) -> set[int]:
    """Return all reserved ids and aliases in an update or a state vector, quickly.

    The bytes are not parsed, so a strange text can add numbers that are no ids.
    """
    numbers = (
        read_number(encoded, found.end() - MAX_NUMBER_BYTES)[0]
        for found in _LAST_BYTE.finditer(encoded)
    )
    return {each for each in numbers if each >= FIRST_ALIAS}


def translated_update(update: bytes, clients: Mapping[int, int]) -> bytes:
    """Return an update of a body with other client ids, or raise `MalformedError`."""
    if not clients or large_clients(update).isdisjoint(clients):
        return update
    parse(update, BODY)
    return replace_clients(update, BODY, clients)


def translated_state(state: bytes, clients: Mapping[int, int]) -> bytes:
    """Return a state vector with other client ids, or raise `MalformedError`."""
    if not clients:
        return state
    clocks = decode_state_vector(state)
    other = {clients.get(client, client): clock for client, clock in clocks.items()}
    if len(other) < len(clocks):
        raise MalformedError("state vector: a client comes twice")
    numbers = (len(other), *(each for pair in other.items() for each in pair))
    return b"".join(map(encode_number, numbers))


def reads_alike(body: bytes, clients: Mapping[int, int]) -> bool:
    """Whether a whole body has its letters in the same order under other client ids."""
    stored, seen = (
        BodyDocument(DRAFT_CLIENT, [each]).text()
        for each in (body, translated_update(body, clients))
    )
    return stored == seen
