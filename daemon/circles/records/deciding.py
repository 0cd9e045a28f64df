"""Makes the signed records of a founder's decisions.

Specification: docs/protocol/moderation.md.
"""

from collections.abc import Iterable
from typing import Final

from consensus.circle_sets.sets import RecordSets
from consensus.records.contribution import Contribution
from consensus.records.moderation import (
    DECISIONS_OF_A_FOUNDER,
    Decision,
    HidePost,
    HideText,
    KeepPost,
    ModerationRecord,
    decide,
    newest_by_slot,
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
    rivals = newest_by_slot(sets.moderation_records)
    for slot, decision in by_slot.items():
        largest = rivals[slot].sequence if slot in rivals else 0
        sequence = next_vote_sequence(largest, now_ms)
        record = decide(identity.circle, author, sequence, decision)
        contents.append(record.encoded + sign_moderation(key, record))
    return contents


def hiding(sets: RecordSets, text_id: bytes, *, is_hidden: bool) -> list[Decision]:
    """Return the decisions that hide a post or another text, or show it again."""
    post = sets.maps[ItemKind.CONTRIBUTION].find(text_id)
    by_id = HideText(text_id, is_hidden)
    if post is None:
        return [by_id]
    by_slot = HidePost(post.author, post.slot, is_hidden)
    is_hidden_by_id = slot_of(by_id) in newest_by_slot(sets.moderation_records)
    return [by_slot, by_id] if is_hidden_by_id and not is_hidden else [by_slot]


def decisions_to_keep(
    sets: RecordSets, founder: AuthorKey, posts: Iterable[Contribution], now_ms: int
) -> list[ModerationRecord]:
    """Return the records that must stay in force when a founder goes.

    `posts` are the founder's. They stay in a guests' round, or its votes would be lost.
    """
    circle, records = sets.membership.circle, sets.moderation_records
    going = {each.id for each in sets.decisions_of(founder)}
    staying = newest_by_slot(each for each in records if each.id not in going)
    kept = []
    for slot, record in newest_by_slot(records).items():
        if record.id in going:
            # Nobody could ever replace a decision with the largest sequence.
            enough = max(now_ms, staying[slot].sequence + 1 if slot in staying else 0)
            sequence = min(record.sequence, enough)
            kept.append(decide(circle, record.author, sequence, record.decision))
    if sets.moderation.guest_round is not None:
        shown = (each for each in posts if each.is_live and each.id in sets.visible)
        kept += (decide(circle, founder, now_ms, KeepPost(e.encoded)) for e in shown)
    return kept
