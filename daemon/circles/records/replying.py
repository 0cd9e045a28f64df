"""Makes the records by which this person writes, edits and withdraws replies.

Specification: docs/protocol/reply.md.
"""

import unicodedata
from typing import Final

import msgspec
from msgspec.structs import replace

from consensus.circle_sets.sets import RecordSets
from consensus.records.reply import (
    REPLIES_OF_AN_AUTHOR,
    SLOT_BYTES,
    ReplyRecord,
    check_reply_text,
)
from consensus.records.vote import next_vote_sequence
from crdt.circle_records.items import ItemKind
from crdt.circle_records.lww_map import LwwEntry
from crdt.errors import ConflictError, InvalidError, NotFoundError
from crdt.ids import AuthorKey
from crdt.roster.circle_keys import CircleIdentity
from crdt.roster.circle_roster import person
from daemon.circles.records.arrivals import PostArrivals
from daemon.circles.records.replies import StoredReplies
from daemon.core.clocks import Clocks
from fractality_client.messages import Message

_EMPTY: Final = Message("circle.reply_empty", "a reply needs some words")
_NOT_OWN: Final = Message(
    "circle.own_reply_not_found",
    "This reply is not yours, or was withdrawn meanwhile. Nothing was changed.",
)


class OwnReplies(msgspec.Struct, frozen=True):
    """Returns unsigned records that follow the present ones; it stores nothing."""

    identity: CircleIdentity
    sets: RecordSets
    posts: PostArrivals
    replies: StoredReplies
    clocks: Clocks

    def new(self, post: LwwEntry, text: str) -> ReplyRecord:
        """Return a reply to a post. Raises `InvalidError`, or `ConflictError` if this
        person has too many.
        """
        empty = self._empty(self._free_slot())
        post_sequence, excerpt_sequence = sequences_of(self.sets, post)
        return replace(
            empty,
            written_ms=empty.sequence,
            post_author=post.author,
            post_reference=post.slot,
            post_sequence=post_sequence,
            excerpt_sequence=excerpt_sequence,
            text=_checked(text),
        )

    def edit(self, key: bytes, text: str) -> ReplyRecord:
        """Return a reply with another text. Raises `InvalidError`, `NotFoundError`."""
        return replace(self._own(key), sequence=self._sequence(), text=_checked(text))

    def withdrawal(self, key: bytes) -> ReplyRecord:
        """Return the record that withdraws a reply, or raise `NotFoundError`."""
        return self._empty(self._own(key).slot)

    def due(self) -> list[ReplyRecord]:
        """Return the withdrawals of replies whose posts are gone, since they may quote
        these.
        """
        me = self.identity.author_key
        own = (each.header for each in self.replies.of_author(me))
        return [self._empty(each.slot) for each in own if self._is_orphaned(each)]

    def _is_orphaned(self, reply: ReplyRecord) -> bool:
        """Whether a reply's post is known to be gone, and not just still to arrive."""
        author = AuthorKey(reply.post_author)
        post = self.sets.maps[ItemKind.CONTRIBUTION].get(author, reply.post_reference)
        if post is None:
            member = person(self.sets.membership.roster, author)
            return member is not None and member.is_removed
        is_later = post.sequence >= reply.post_sequence
        return is_later and not self.posts.is_live(post.name.id)

    def _own(self, key: bytes) -> ReplyRecord:
        for each in self.replies.of_author(self.identity.author_key):
            if each.key == key:
                return each.header
        raise NotFoundError(_NOT_OWN)

    def _free_slot(self) -> bytes:
        """Return a slot whose use pushes no reply out of the set."""
        me = self.identity.author_key
        used = {each.slot for each in self.sets.maps[ItemKind.REPLY].entries_of(me)}
        if len(used) < REPLIES_OF_AN_AUTHOR:
            return self.clocks.randomness(SLOT_BYTES)
        if withdrawn := used - {each.place.slot for each in self.replies.of_author(me)}:
            return min(withdrawn)
        message = Message(
            "circle.too_many_replies",
            "A circle keeps {most:,} replies of a member. Withdraw an old one first.",
            most=REPLIES_OF_AN_AUTHOR,
        )
        raise ConflictError(message)

    def _empty(self, slot: bytes) -> ReplyRecord:
        circle, me = self.identity.circle, self.identity.author_key
        return ReplyRecord(
            circle=circle, author=me, slot=slot, sequence=self._sequence()
        )

    def _sequence(self) -> int:
        held = self.sets.maps[ItemKind.REPLY]
        largest = held.largest_sequence(self.identity.author_key)
        return next_vote_sequence(largest, self.clocks.wall_ms())


def sequences_of(sets: RecordSets, post: LwwEntry) -> tuple[int, int]:
    """Return the sequences of a post and its excerpt; they grow with each update."""
    excerpt = sets.maps[ItemKind.EXCERPT].get(post.author, post.slot)
    return post.sequence, excerpt.sequence if excerpt else 0


def _checked(text: str) -> str:
    lines = text.removeprefix("\ufeff").replace("\r\n", "\n").replace("\r", "\n")
    cleaned = unicodedata.normalize("NFC", lines).strip()
    if not cleaned:
        raise InvalidError("text", _EMPTY)
    check_reply_text(cleaned)
    return cleaned
