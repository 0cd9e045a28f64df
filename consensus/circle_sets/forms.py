"""Reads the kinds of records that members of a circle write.

Specification: docs/protocol/circle-items.md.
"""

from collections.abc import Callable, Mapping
from typing import Final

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
from consensus.records.reply import (
    MAX_REPLY_RECORD_BYTES,
    REPLIES_OF_AN_AUTHOR,
    ReplyRecord,
    decode_reply,
    verify_reply,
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

TextRecord = Excerpt | WholeNote
type Value = Card | Contribution | Vote | ModerationRecord | TextRecord | ReplyRecord

RECORDS_OF_AN_AUTHOR: Final = 1_000
"""The posts and retractions stored per author; half of them can take part
in consensus.
"""
_REFILL_MS: Final = 20_000
"""The rate limit's interval per record. At this rate, 127 sock puppets that keep
replacing their texts cost a device about six embeddings per second.
"""


class TextAnchors(msgspec.Struct, frozen=True):
    """The post and the excerpt to which an excerpt or a whole note belongs."""

    post: LwwEntry
    """The post's entry, without its week, which is unknown."""
    excerpt: LwwEntry | None
    """The excerpt's entry; set only for a whole note."""


class Written(msgspec.Struct, frozen=True):
    """A decoded record, not yet verified."""

    circle: bytes
    placed: LwwEntry
    value: Value
    verify: Callable[[], None]
    """Raises `ForgedError` unless the signatures are right."""
    anchors: TextAnchors | None = None
    """The records on which it depends, if there are any."""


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


def _place_of_post(post: Contribution) -> LwwEntry:
    name = ItemName(post.epoch, post.id)
    return LwwEntry(AuthorKey(post.author), post.reference, post.sequence, name)


def place_of_vote(vote: Vote) -> LwwEntry:
    """Return a vote's entry in the last-writer-wins map."""
    name = ItemName(0, vote.id)
    return LwwEntry(AuthorKey(vote.author), vote.key, vote.sequence, name)


def place_of_decision(record: ModerationRecord) -> LwwEntry:
    """Return a moderation record's entry in the last-writer-wins map."""
    name = ItemName(0, record.id)
    return LwwEntry(AuthorKey(record.author), record.slot, record.sequence, name)


def place_of_reply(reply: ReplyRecord) -> LwwEntry:
    """Return a reply's entry in the last-writer-wins map."""
    name = ItemName(0, reply.id)
    return LwwEntry(AuthorKey(reply.author), reply.slot, reply.sequence, name)


def place_of_text(text: TextRecord) -> LwwEntry:
    """Return the entry of an excerpt or a whole note in the last-writer-wins map."""
    return _in_slot_of(text, text.sequence, text.id)


def _anchors_of(text: Value) -> TextAnchors | None:
    """Return the map entries of the post and the excerpt that a text refers to."""
    if not isinstance(text, TextRecord):
        return None
    post = _in_slot_of(text, text.post_sequence, text.post)
    if isinstance(text, Excerpt):
        return TextAnchors(post, None)
    return TextAnchors(post, _in_slot_of(text, text.sequence, text.excerpt))


def _in_slot_of(text: TextRecord, sequence: int, identity: bytes) -> LwwEntry:
    name = ItemName(0, identity)
    return LwwEntry(AuthorKey(text.author), text.reference, sequence, name)


def _read_card(content: bytes) -> Written:
    card = decode_card(content)
    placed = LwwEntry(card.author, card.device, card.sequence, card.item.name)
    return Written(card.circle, placed, card, lambda: verify_card(card))


def _signed_form[
    Signed: (Contribution, Vote, ModerationRecord, Excerpt, WholeNote, ReplyRecord)
](
    max_record_bytes: int,
    of_an_author: int,
    decode: Callable[[bytes], Signed],
    verify: Callable[[Signed, bytes], None],
    place_of: Callable[[Signed], LwwEntry],
) -> Form:
    """Return the form of records that are followed by their author's signature."""

    def read(content: bytes) -> Written:
        value, signature = (
            decode(content[:-SIGNATURE_BYTES]),
            content[-SIGNATURE_BYTES:],
        )
        return Written(
            value.circle,
            place_of(value),
            value,
            lambda: verify(value, signature),
            _anchors_of(value),
        )

    return Form(max_record_bytes + SIGNATURE_BYTES, of_an_author, _REFILL_MS, read)


FORMS: Final[Mapping[ItemKind, Form]] = {
    ItemKind.CARD: Form(MAX_CARD_BYTES, MAX_CARD_DEVICES, 10_000, _read_card),
    ItemKind.CONTRIBUTION: _signed_form(
        MAX_RECORD_BYTES,
        RECORDS_OF_AN_AUTHOR,
        decode_contribution,
        verify_contribution,
        _place_of_post,
    ),
    ItemKind.VOTE: _signed_form(
        MAX_VOTE_BYTES, VOTES_OF_AN_AUTHOR, decode_vote, verify_vote, place_of_vote
    ),
    ItemKind.MODERATION: _signed_form(
        MAX_MODERATION_BYTES,
        DECISIONS_OF_A_FOUNDER,
        decode_moderation,
        verify_moderation,
        place_of_decision,
    ),
    # The same limit as for posts, so the text of a current post never exceeds it.
    ItemKind.EXCERPT: _signed_form(
        MAX_EXCERPT_RECORD_BYTES,
        RECORDS_OF_AN_AUTHOR,
        decode_excerpt,
        verify_excerpt,
        place_of_text,
    ),
    ItemKind.WHOLE_NOTE: _signed_form(
        MAX_WHOLE_NOTE_RECORD_BYTES,
        RECORDS_OF_AN_AUTHOR,
        decode_whole_note,
        verify_whole_note,
        place_of_text,
    ),
    ItemKind.REPLY: _signed_form(
        MAX_REPLY_RECORD_BYTES,
        REPLIES_OF_AN_AUTHOR,
        decode_reply,
        verify_reply,
        place_of_reply,
    ),
}
