"""Reads the kinds of records that members of a circle write.

Specification: docs/protocol/circle-items.md.
"""

from collections.abc import Callable, Mapping
from typing import Final, TypeAlias

import msgspec

from consensus.records.contribution import (
    MAX_RECORD_BYTES,
    Contribution,
    decode_contribution,
    verify_contribution,
)
from consensus.records.excerpt import (
    MAX_EXCERPT_RECORD_BYTES,
    Excerpt,
    decode_excerpt,
    verify_excerpt,
)
from consensus.records.moderation import (
    DECISIONS_OF_A_FOUNDER,
    MAX_MODERATION_BYTES,
    ModerationRecord,
    decode_moderation,
    verify_moderation,
)
from consensus.records.vote import (
    MAX_VOTE_BYTES,
    VOTES_OF_AN_AUTHOR,
    Vote,
    decode_vote,
    verify_vote,
)
from consensus.records.whole_note import (
    MAX_WHOLE_NOTE_RECORD_BYTES,
    WholeNote,
    decode_whole_note,
    verify_whole_note,
)
from crdt.circle_records.card import (
    MAX_CARD_BYTES,
    MAX_CARD_DEVICES,
    Card,
    decode_card,
    verify_card,
)
from crdt.circle_records.items import ItemKind, ItemName
from crdt.circle_records.lww_map import LwwEntry
from crdt.ids import AuthorKey
from crdt.keys.crypto import SIGNATURE_BYTES

TextRecord: TypeAlias = Excerpt | WholeNote
Value: TypeAlias = Card | Contribution | Vote | ModerationRecord | TextRecord

RECORDS_OF_AN_AUTHOR: Final = 1_000
"""The posts and retractions stored per author; half of them can take part
in consensus.
"""
_REFILL_MS: Final = 20_000
"""The rate limit's interval per record. At this rate, 127 sock puppets that keep
replacing their texts cost a device about six embeddings per second.
"""


class Written(msgspec.Struct, frozen=True):
    """A decoded record, not yet verified."""

    circle: bytes
    placed: LwwEntry
    value: Value
    verify: Callable[[], None]
    """Raises `ForgedError` unless the signatures are right."""


class Form(msgspec.Struct, frozen=True):
    """The decoder and the limits of one kind of records."""

    most_bytes: int
    """The largest size of a record with its signatures."""
    of_an_author: int
    """How many records of each author are kept."""
    refill_ms: int
    """Rate limit: after `of_an_author` records, one more is accepted per interval."""
    read: Callable[[bytes], Written]
    """Decodes a record. Raises `MalformedError`."""


def _read_contribution(content: bytes) -> Written:
    record, signature = _split(content)
    contribution = decode_contribution(record)
    return Written(
        contribution.circle,
        LwwEntry(
            AuthorKey(contribution.author),
            contribution.reference,
            contribution.sequence,
            ItemName(contribution.epoch, contribution.id),
        ),
        contribution,
        lambda: verify_contribution(contribution, signature),
    )


def place_of_vote(vote: Vote) -> LwwEntry:
    """Return a vote's entry in the last-writer-wins map."""
    name = ItemName(0, vote.id)
    return LwwEntry(AuthorKey(vote.author), vote.key, vote.sequence, name)


def _read_vote(content: bytes) -> Written:
    record, signature = _split(content)
    vote = decode_vote(record)
    return Written(
        vote.circle,
        place_of_vote(vote),
        vote,
        lambda: verify_vote(vote, signature),
    )


def place_of_decision(record: ModerationRecord) -> LwwEntry:
    """Return a moderation record's entry in the last-writer-wins map."""
    name = ItemName(0, record.id)
    return LwwEntry(AuthorKey(record.author), record.slot, record.sequence, name)


def _read_moderation(content: bytes) -> Written:
    encoded, signature = _split(content)
    record = decode_moderation(encoded)
    return Written(
        record.circle,
        place_of_decision(record),
        record,
        lambda: verify_moderation(record, signature),
    )


class TextAnchors(msgspec.Struct, frozen=True):
    """The post and the excerpt to which an excerpt or a whole note belongs."""

    post: LwwEntry
    """The post's entry, without its week, which is unknown."""
    excerpt: LwwEntry | None
    """The excerpt's entry; set only for a whole note."""


def place_of_text(text: TextRecord) -> LwwEntry:
    """Return the entry of an excerpt or a whole note in the last-writer-wins map."""
    return _in_slot_of(text, text.sequence, text.id)


def anchors_of(text: TextRecord) -> TextAnchors:
    """Return the map entries of the post and the excerpt that a text refers to."""
    post = _in_slot_of(text, text.post_sequence, text.post)
    if isinstance(text, Excerpt):
        return TextAnchors(post, None)
    return TextAnchors(post, _in_slot_of(text, text.sequence, text.excerpt))


def _in_slot_of(text: TextRecord, sequence: int, identity: bytes) -> LwwEntry:
    name = ItemName(0, identity)
    return LwwEntry(AuthorKey(text.author), text.reference, sequence, name)


def _read_excerpt(content: bytes) -> Written:
    record, signature = _split(content)
    excerpt = decode_excerpt(record)
    return Written(
        excerpt.circle,
        place_of_text(excerpt),
        excerpt,
        lambda: verify_excerpt(excerpt, signature),
    )


def _read_whole_note(content: bytes) -> Written:
    record, signature = _split(content)
    note = decode_whole_note(record)
    return Written(
        note.circle,
        place_of_text(note),
        note,
        lambda: verify_whole_note(note, signature),
    )


def _read_card(content: bytes) -> Written:
    card = decode_card(content)
    placed = LwwEntry(card.author, card.device, card.sequence, card.item.name)
    return Written(card.circle, placed, card, lambda: verify_card(card))


def _split(content: bytes) -> tuple[bytes, bytes]:
    return content[:-SIGNATURE_BYTES], content[-SIGNATURE_BYTES:]


FORMS: Final[Mapping[ItemKind, Form]] = {
    ItemKind.CARD: Form(MAX_CARD_BYTES, MAX_CARD_DEVICES, 10_000, _read_card),
    ItemKind.CONTRIBUTION: Form(
        MAX_RECORD_BYTES + SIGNATURE_BYTES,
        RECORDS_OF_AN_AUTHOR,
        _REFILL_MS,
        _read_contribution,
    ),
    ItemKind.VOTE: Form(
        MAX_VOTE_BYTES + SIGNATURE_BYTES, VOTES_OF_AN_AUTHOR, _REFILL_MS, _read_vote
    ),
    ItemKind.MODERATION: Form(
        MAX_MODERATION_BYTES + SIGNATURE_BYTES,
        DECISIONS_OF_A_FOUNDER,
        _REFILL_MS,
        _read_moderation,
    ),
    # The same limit as for posts, so the text of a current post never exceeds it.
    ItemKind.EXCERPT: Form(
        MAX_EXCERPT_RECORD_BYTES + SIGNATURE_BYTES,
        RECORDS_OF_AN_AUTHOR,
        _REFILL_MS,
        _read_excerpt,
    ),
    ItemKind.WHOLE_NOTE: Form(
        MAX_WHOLE_NOTE_RECORD_BYTES + SIGNATURE_BYTES,
        RECORDS_OF_AN_AUTHOR,
        _REFILL_MS,
        _read_whole_note,
    ),
}
