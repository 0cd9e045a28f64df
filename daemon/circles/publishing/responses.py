"""Counts the votes and replies that an update or a withdrawal of a post would cost."""

from collections import Counter

import msgspec

from consensus.opinions.stances import stance_in
from consensus.records.contribution import Reference
from crdt.circle_records.items import ItemKind
from daemon.circles.records.records import CircleRecords


class PostResponses(msgspec.Struct, frozen=True):
    """How members have responded to this person's posts."""

    votes: Counter[bytes]
    """By the id of the post."""
    replies: Counter[Reference]
    """Other people's replies that are not hidden, by the reference of the post."""


def responses_to_own_posts(records: CircleRecords) -> PostResponses:
    me, replies = records.author, records.replies
    posts = records.sets.maps[ItemKind.CONTRIBUTION].entries_of(me)
    ids = {each.name.id for each in posts}
    return PostResponses(
        Counter(e.key for e in records.sets.votes if e.key in ids and stance_in(e)),
        Counter(
            post.slot
            for post in posts
            for each in replies.of_post(me, post.slot)
            if each.place.author != me and not replies.is_hidden(each)
        ),
    )
