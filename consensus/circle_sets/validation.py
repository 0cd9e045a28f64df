"""Validates the records and roster statements that arrive in a circle.

Rules of this file:

1. The order of checks is size, format, duplicates, membership, signature. The cheapest
   come first, so that invalid records cost little.
2. Whether a record belongs to a circle's sets depends only on its format, its author's
   membership and its signature, and for an excerpt on its post; for a whole note, also
   on its excerpt. A record that is a duplicate, superseded or over the rate limit is
   not the sender's fault.
"""

from collections import Counter
from collections.abc import Iterable
from enum import StrEnum

import msgspec

from consensus.circle_sets.forms import (
    FORMS,
    TextAnchors,
    Value,
    Written,
)
from consensus.circle_sets.sets import RecordSets
from consensus.errors import InvalidRecordError
from consensus.records.contribution import Contribution
from crdt.circle_records.items import Item, ItemKind, ItemName
from crdt.circle_records.lww_map import LwwEntry
from crdt.errors import ForgedError, MalformedError
from crdt.ids import DeviceId
from crdt.keys.crypto import device_id
from crdt.roster.circle_membership import CircleMembership
from crdt.roster.statement import (
    MAX_STATEMENT_BYTES,
    Statement,
    decode_statement,
    statement_hash,
)
from crdt.roster.statement_kinds import Add, FoundCircle


class RecordFault(StrEnum):
    """The reason why a received item was refused; refusals are counted by it."""

    SIZE = "size"
    VERSION = "version"
    FORM = "form"
    ENCODING = "encoding"
    SEQUENCE = "sequence"
    UTF8 = "utf8"
    TEXT = "text"
    MODEL = "model"
    VECTOR = "vector"
    CIRCLE = "circle"
    """The record belongs to another circle."""
    AUTHOR = "author"
    """Its author is not known to be a member (for moderation: a founder)."""
    SIGNATURE = "signature"
    STATEMENT = "statement"
    """The roster rejects the statement, or is full."""
    EARLY = "early"
    """The item came before its author's roster statement, or its post or excerpt."""
    HIDDEN = "hidden"
    """It is the excerpt or the whole note of a hidden post."""
    DUPLICATE = "duplicate"
    SUPERSEDED = "superseded"
    BEYOND_BOUND = "beyond_bound"
    """Its author already has the maximum number of records, all of them newer."""
    QUARANTINED = "quarantined"
    """Its vector does not match its text."""
    RATE = "rate"
    """Its author has exceeded the rate limit; it can be accepted later."""


class ValidRecord(msgspec.Struct, frozen=True):
    """A record that passed all checks."""

    item: Item
    placed: LwwEntry
    value: Value


class RejectedRecord(msgspec.Struct, frozen=True):
    """A record that was refused."""

    fault: RecordFault
    name: ItemName | None = None
    """None if the record is too malformed to have a name."""


def validate(
    sets: RecordSets, kind: ItemKind, content: bytes
) -> ValidRecord | RejectedRecord:
    """Check a record against the present records of the circle."""
    form = FORMS[kind]
    if len(content) > form.most_bytes:
        return RejectedRecord(RecordFault.SIZE)
    try:
        written = form.read(content)
    except InvalidRecordError as error:
        return RejectedRecord(RecordFault(error.fault))
    except MalformedError:
        return RejectedRecord(RecordFault.FORM)
    placed = written.placed
    fault = _fault(sets, kind, written)
    if fault is not None:
        return RejectedRecord(fault, placed.name)
    return ValidRecord(Item(kind, placed.name, content), placed, written.value)


def _fault(sets: RecordSets, kind: ItemKind, written: Written) -> RecordFault | None:
    placed, value = written.placed, written.value
    if written.circle != sets.membership.circle:
        return RecordFault.CIRCLE
    if (
        isinstance(value, Contribution)
        and value.is_live
        and len(value.vector) != sets.dimension
    ):
        return RecordFault.VECTOR
    if placed.name.id in sets.quarantined:
        return RecordFault.QUARANTINED
    if written.anchors and (fault := text_fault(sets, written.anchors)):
        return fault
    fall = sets.maps[kind].rejection_of(placed)
    if fall is not None:
        return RecordFault(fall)
    if placed.author not in sets.authors(kind):
        return RecordFault.AUTHOR
    try:
        written.verify()
    except ForgedError:
        return RecordFault.SIGNATURE
    return None


def text_fault(sets: RecordSets, anchors: TextAnchors) -> RecordFault | None:
    """Return why an excerpt or a whole note cannot be accepted now, given the state of
    the records that it belongs to; None if it can.
    """
    fault, excerpt = _post_fault(sets, anchors.post), anchors.excerpt
    if fault is not None or excerpt is None:
        return fault
    excerpts = sets.maps[ItemKind.EXCERPT]
    held = excerpts.find(excerpt.name.id)
    if held is None:
        is_replaced = excerpts.rejection_of(excerpt) is not None
        return RecordFault.SUPERSEDED if is_replaced else RecordFault.EARLY
    return None if held == excerpt else RecordFault.FORM


def _post_fault(sets: RecordSets, post: LwwEntry) -> RecordFault | None:
    """Return why a post cannot have an excerpt now, or None if it can."""
    posts, identity = sets.maps[ItemKind.CONTRIBUTION], post.name.id
    held = posts.find(identity)
    if held is None and posts.rejection_of(post) is not None:
        return RecordFault.SUPERSEDED
    if identity in sets.moderation.hidden:
        return RecordFault.HIDDEN
    if held is None:
        is_quarantined = identity in sets.quarantined
        return RecordFault.QUARANTINED if is_quarantined else RecordFault.EARLY
    is_as_named = msgspec.structs.replace(post, name=held.name) == held
    return None if is_as_named else RecordFault.FORM


def new_statements(
    membership: CircleMembership, contents: Iterable[bytes]
) -> tuple[dict[bytes, Statement], Counter[RecordFault]]:
    """Return the new statements by hash, and the faults of all others.

    This is a cheap filter before the costly evaluation of the whole roster. Anybody can
    sign a statement, so those by authors whom nobody has added are refused here.
    """
    good: dict[bytes, Statement] = {}
    faults: Counter[RecordFault] = Counter()
    persons: set[DeviceId] | None = None
    for content in contents:
        name = statement_hash(content)
        if len(content) > MAX_STATEMENT_BYTES:
            faults[RecordFault.SIZE] += 1
            continue
        if name in membership.statements or name in good:
            faults[RecordFault.DUPLICATE] += 1
            continue
        statement = _read_statement(membership, content)
        if isinstance(statement, RecordFault):
            faults[statement] += 1
            continue
        if persons is None:
            persons = _persons(membership.statements.values())
        if statement.author in persons or name == membership.circle:
            good[name] = statement
            persons |= _persons([statement])
        else:
            faults[RecordFault.EARLY] += 1
    return good, faults


def _read_statement(
    membership: CircleMembership, content: bytes
) -> Statement | RecordFault:
    try:
        statement = decode_statement(content)
    except MalformedError:
        return RecordFault.FORM
    except ForgedError:
        return RecordFault.SIGNATURE
    is_of_circle = statement.space == membership.keys.space
    return statement if is_of_circle else RecordFault.CIRCLE


def _persons(statements: Iterable[Statement]) -> set[DeviceId]:
    """Return everybody whom these statements add, even if an addition is void."""
    found: set[DeviceId] = set()
    for each in statements:
        match each.body:
            case FoundCircle():
                found.add(each.author)
            case Add(public_key=public_key):
                found.add(device_id(public_key))
            case _:
                pass
    return found
