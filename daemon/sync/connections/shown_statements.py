"""Chooses and encodes the roster statements that an introduction sends.

Specification: docs/protocol/signalling.md, "Introduction". Statements are signed and
checked elsewhere, so this file limits only their number and size.
"""

from collections.abc import Sequence
from itertools import accumulate
from typing import Annotated, Final

import msgspec

from crdt.decoding import Bytes32, read_msgpack
from crdt.ids import DeviceId
from crdt.roster.statement import MAX_STATEMENT_BYTES, Statement
from crdt.roster.statement_kinds import Remove

MAX_SHOWN: Final = 64
MAX_SHOWN_BYTES: Final = 12 * 1024
"""Keeps an introduction small; the sync session sends any remaining statements."""
LARGEST_SHOWN: Final = 16 * 1024 - 256
"""Limit for a single statement: one with the keys of a full circle has 13 KiB."""
MAX_HASHES: Final = 128

type Heads = Annotated[
    tuple[Bytes32, ...],
    msgspec.Meta(max_length=MAX_HASHES),
]
"""Hashes of the newest statements that a device knows."""
type StatementsShown = Annotated[
    tuple[
        Annotated[bytes, msgspec.Meta(min_length=1, max_length=MAX_STATEMENT_BYTES)],
        ...,
    ],
    msgspec.Meta(max_length=MAX_SHOWN),
]


class Answered(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    """The reply to an introduction: roster statements that the requester may lack."""

    version: Annotated[int, msgspec.Meta(ge=1, le=1)]
    statements: StatementsShown


def decode_answered(encoded: bytes) -> Answered:
    """Decode the answer to an introduction; raises `MalformedError`."""
    return read_msgpack(_DECODER, encoded, COMPLAINT)


def lacking(
    statements: Sequence[Statement], heads: frozenset[bytes], removed: DeviceId | None
) -> bytes:
    """Return the answer with the statements that a device with these `heads` lacks.

    It holds as many as fit, parents first. A `removed` device gets its removal, and
    nothing that came after it.
    """
    known = with_ancestors(statements, heads)
    shown = {each.hash for each in statements}
    if removed is not None:
        removals = (each.hash for each in statements if _removes(each, removed))
        shown = with_ancestors(statements, frozenset(removals))
    lacking = [
        each.encoded
        for each in statements
        if each.hash in shown and each.hash not in known
    ]
    return msgspec.msgpack.encode(Answered(1, fitting(lacking)))


def fitting(statements: Sequence[bytes]) -> tuple[bytes, ...]:
    """Return the first statements, as many as one message holds."""
    sizes = accumulate(map(len, statements[:MAX_SHOWN]))
    count = sum(size <= MAX_SHOWN_BYTES for size in sizes)
    if count == 0 and statements and len(statements[0]) <= LARGEST_SHOWN:
        count = 1
    return tuple(statements[:count])


def with_ancestors(
    statements: Sequence[Statement], hashes: frozenset[bytes]
) -> set[bytes]:
    """Return these hashes and those of all ancestors. Parents must be listed first."""
    found = set(hashes)
    for each in reversed(statements):
        if each.hash in found:
            found.update(each.parents)
    return found


def _removes(statement: Statement, device: DeviceId) -> bool:
    return isinstance(statement.body, Remove) and statement.body.device == device


COMPLAINT: Final = "An introduction of a device breaks its format; it was dropped."
_DECODER: Final = msgspec.msgpack.Decoder(Answered)
