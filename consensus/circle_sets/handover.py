"""Writes and reads the decisions that stay in force after their admin has gone.

Specification: docs/protocol/moderation.md. They are copied into `KeepDecisions`
statements just before the admin leaves or is removed. So they reach everybody who
learns of that, and the roster voids whatever a removed admin backdates.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Final

import msgspec

from consensus.errors import InvalidRecordError
from consensus.records.moderation import ModerationRecord, decode_moderation
from crdt.circle_records.seal import SALT_BYTES, open_items, seal_items
from crdt.errors import PeerError
from crdt.roster.circle_membership import CircleMembership
from crdt.roster.circle_roster import founding_of, reading_relay
from crdt.roster.statement_kinds import KeepDecisions

_BATCH_BYTES: Final = 40 * 1024
"""Leaves room in a statement for one more record, and for the most parents."""
_DECODER: Final = msgspec.msgpack.Decoder(list[bytes])

type KeptDecisions = Mapping[bytes, Sequence[ModerationRecord]]
"""Moderation records by the hash of the statement that keeps them in force."""


def keeping(
    membership: CircleMembership,
    records: Iterable[ModerationRecord],
    randomness: Callable[[int], bytes],
) -> Iterator[KeepDecisions]:
    """Yield the statements that keep `records` in force.

    Raises `ConflictError` if this device lacks the circle's present key.
    """
    for batch in _batches(records):
        payload = msgspec.msgpack.encode(batch)
        if _is_private(membership):
            salt = randomness(SALT_BYTES)
            payload = seal_items(membership.keys, membership.circle, payload, salt)
        yield KeepDecisions(payload)


def kept_decisions(membership: CircleMembership, known: KeptDecisions) -> KeptDecisions:
    """Return the records that a roster keeps in force; `known` were read before.

    A statement is skipped if it is invalid, or while this device lacks its key.
    """
    roster, kept = membership.roster, {}
    for each in roster.statements:
        if not isinstance(each.body, KeepDecisions) or each.hash in roster.void:
            continue
        author = roster.members[each.author]
        # The remover copies these too, which ends sequences that nobody can exceed.
        if author.is_removed and not author.has_left:
            continue
        with suppress(PeerError, InvalidRecordError, msgspec.DecodeError):
            kept[each.hash] = known.get(each.hash) or _read(membership, each.body)
    return kept


def _read(membership: CircleMembership, body: KeepDecisions) -> list[ModerationRecord]:
    payload = body.records
    if _is_private(membership):
        payload = open_items(membership.keys, membership.circle, payload)
    records = map(decode_moderation, _DECODER.decode(payload))
    return [each for each in records if each.circle == membership.circle]


def _batches(records: Iterable[ModerationRecord]) -> Iterator[list[bytes]]:
    batch, size = list[bytes](), 0
    for each in records:
        batch.append(each.encoded)
        size += len(each.encoded)
        if size >= _BATCH_BYTES:
            yield batch
            batch, size = [], 0
    if batch:
        yield batch


def _is_private(membership: CircleMembership) -> bool:
    return reading_relay(founding_of(membership.roster)) is None
