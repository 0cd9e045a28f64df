"""Tracks the order in which a circle's posts arrived here, and which are unseen.

Rules of this file:

1. None of this is sent to a member or a relay.
2. Arrival times grow with each transaction, even if the clock is set back. So the time
   of the latest arrival separates the posts of a list from all that come later.
3. A post whose title or words change arrives anew. Other links alone are no news.
"""

import hashlib
from collections.abc import Iterable, Mapping
from typing import Final

from msgspec.structs import replace

from consensus.circle_sets.forms import TextRecord
from consensus.circle_sets.sets import RecordSets
from consensus.circle_sets.validation import ValidRecord
from consensus.records.contribution import Contribution
from consensus.records.excerpt import Excerpt
from consensus.records.reply import post_key
from consensus.records.whole_note import without_post_links
from crdt.circle_records.items import TEXT_KINDS, ItemKind
from crdt.circle_records.lww_map import LwwEntry
from crdt.ids import AuthorKey
from crdt.store.circles.arrivals import RecordArrival

_MAX_FORMER_IDS: Final = 16
_HASH_BYTES: Final = 8
_UNKNOWN: Final = RecordArrival()


class PostArrivals:
    """The live posts of one circle, in memory. Only `CircleRecords` changes them."""

    def __init__(self, sets: RecordSets, reader: AuthorKey) -> None:
        self.latest_ms = 0
        """The time of the latest arrival."""
        self._sets = sets
        self._posts = sets.maps[ItemKind.CONTRIBUTION]
        self._reader = reader
        self._arrivals: dict[bytes, RecordArrival] = {}
        """By the post's id, in order of arrival."""
        self._unseen: set[bytes] = set()

    def latest_first(self) -> list[LwwEntry]:
        """Return the live posts of present members that are not hidden."""
        return self._visible(reversed(self._arrivals))

    def find(self, name: bytes) -> LwwEntry | None:
        """Return the readable post that has `name` as its id, key or former id."""
        if self.is_readable(name):
            return self._posts.find(name)
        named = (
            each
            for each in self.latest_first()
            if name in self.of(each.name.id).former_ids
            or name == post_key(each.author, each.slot)
        )
        return next(named, None)

    def is_live(self, post: bytes) -> bool:
        """Whether a stored contribution is no retraction."""
        return post in self._arrivals

    def is_readable(self, post: bytes) -> bool:
        """Whether a post is live, of a present member, and not hidden."""
        return post in self._arrivals and post in self._sets.visible

    def of(self, post: bytes) -> RecordArrival:
        """Return the local state of the post with an id."""
        return self._arrivals.get(post, _UNKNOWN)

    def time_ms(self, post: bytes) -> int | None:
        """Return when a post arrived; None if that was not recorded."""
        return self.of(post).time_ms

    def version(self, post: bytes) -> bytes:
        """Return a hash of the ids of a post, its excerpt and its whole note."""
        places = [*filter(None, [self._posts.find(post)])]
        texts = (e for kind in TEXT_KINDS for e in self._sets.in_slots_of(places, kind))
        return hashlib.sha256(post + b"".join(e.name.id for e in texts)).digest()

    def is_unseen(self, post: bytes) -> bool:
        """Whether a post is another member's, and was not marked as seen."""
        return post in self._unseen

    def unseen(self) -> list[LwwEntry]:
        """Return the readable posts that are unseen, in any order."""
        return self._visible(self._unseen)

    def plan(
        self, records: Iterable[ValidRecord], now_ms: int
    ) -> dict[LwwEntry, RecordArrival]:
        """Return the new states of the posts that some records add or change. Call it
        before these enter the sets.
        """
        time_ms = max(now_ms, self.latest_ms + 1)
        planned: dict[LwwEntry, RecordArrival] = {}
        for each in records:
            value = each.value
            if isinstance(value, Contribution) and value.is_live:
                planned[each.placed] = self._with_title(each.placed, time_ms)
            elif isinstance(value, TextRecord) and value.author != self._reader:
                post = self._posts.find(value.post)
                if post is not None and self.is_live(value.post):
                    planned[post] = self._with_text(post, value, time_ms)
        return planned

    def put(self, arrivals: Mapping[bytes, RecordArrival]) -> None:
        """Set the stored states of posts by their ids, the earliest arrival first."""
        for post, arrival in arrivals.items():
            if arrival.time_ms != self.time_ms(post):
                self._arrivals.pop(post, None)
            self._arrivals[post] = arrival
            self.latest_ms = max(self.latest_ms, arrival.time_ms or 0)
            if arrival.is_unseen:
                self._unseen.add(post)
            else:
                self._unseen.discard(post)

    def remove(self, posts: Iterable[LwwEntry]) -> None:
        """Forget posts that were deleted from the store."""
        for each in posts:
            self._arrivals.pop(each.name.id, None)
            self._unseen.discard(each.name.id)

    def _with_title(self, post: LwwEntry, time_ms: int) -> RecordArrival:
        is_foreign = post.author != self._reader
        arrival = RecordArrival(time_ms, is_unseen=is_foreign)
        former = self._posts.get(post.author, post.slot)
        if former is None or not self.is_live(former.name.id):
            return arrival
        ids = former.name.id, *self.of(former.name.id).former_ids
        return replace(arrival, is_updated=is_foreign, former_ids=ids[:_MAX_FORMER_IDS])

    def _with_text(
        self, post: LwwEntry, text: TextRecord, time_ms: int
    ) -> RecordArrival:
        before = self.of(post.name.id)
        words = hashlib.sha256(without_post_links(text.text).encode()).digest()
        if isinstance(text, Excerpt):
            after = replace(before, excerpt_hash=words[:_HASH_BYTES])
            had_text = bool(self._sets.in_slots_of([post], ItemKind.EXCERPT))
        else:
            after = replace(before, whole_hash=words[:_HASH_BYTES])
            had_text = before.whole_hash is not None
        # The texts of a new post follow its title, and leave it at its place.
        # So do the first texts of a post whose arrival was not recorded.
        is_awaited = before.is_unseen or before.time_ms is None
        if after == before or (is_awaited and not had_text):
            return after
        is_updated = before.is_updated or had_text
        return replace(after, time_ms=time_ms, is_unseen=True, is_updated=is_updated)

    def _visible(self, posts: Iterable[bytes]) -> list[LwwEntry]:
        hidden = self._sets.moderation.hidden
        found = (self._posts.find(each) for each in posts if each not in hidden)
        return [each for each in found if each is not None]
