"""Makes the signed records of a founder's decisions.

Specification: docs/protocol/moderation.md.
"""

from collections.abc import Iterable
from typing import Final

from consensus.circle_sets.sets import RecordSets
from consensus.records.moderation import (
    DECISIONS_OF_A_FOUNDER,
    Decision,
    decide,
    sign_moderation,
    slot_of,
)
from consensus.records.vote import next_vote_sequence
from crdt.circle_records.items import ItemKind
from crdt.errors import ConflictError
from crdt.ids import AuthorKey
from crdt.roster.circle_keys import CircleIdentity
from fractality_client.messages import Message

_NO_FOUNDER: Final = Message(
    "circle.founder_only",
    "Only a founder of this circle can do that; nothing was changed.",
)


def check_founder(sets: RecordSets, author: AuthorKey) -> None:
    """Raise `ConflictError` unless this person is a founder of the circle now."""
    if author not in sets.founders:
        raise ConflictError(_NO_FOUNDER)


def signed_decisions(
    identity: CircleIdentity,
    sets: RecordSets,
    decisions: Iterable[Decision],
    now_ms: int,
) -> list[bytes]:
    """Sign moderation records that supersede all known ones on the same subjects.

    Raises `InvalidRecordError`, or `ConflictError` if this person is no founder or
    would exceed `DECISIONS_OF_A_FOUNDER`.
    """
    author, held = identity.author_key, sets.maps[ItemKind.MODERATION]
    check_founder(sets, author)
    by_slot = {slot_of(each): each for each in decisions}
    new = sum(held.get(author, slot) is None for slot in by_slot)
    if len(held.entries_of(author)) + new > DECISIONS_OF_A_FOUNDER:
        message = Message(
            "circle.too_many_decisions",
            "A circle keeps {most} decisions of a founder, and this would be more."
            " Nothing was changed.",
            most=DECISIONS_OF_A_FOUNDER,
        )
        raise ConflictError(message)
    key, contents = identity.author.signing_key(), []
    for slot, decision in by_slot.items():
        rivals = (held.get(founder, slot) for founder in sets.founders)
        largest = max((each.sequence for each in rivals if each), default=0)
        sequence = next_vote_sequence(largest, now_ms)
        record = decide(identity.circle, author, sequence, decision)
        contents.append(record.encoded + sign_moderation(key, record))
    return contents
