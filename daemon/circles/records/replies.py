"""Indexes the replies of one circle by their posts. Their texts stay in the store.

Specification: docs/protocol/reply.md. Rules of this file:

1. A reply is shown only while its post can be read.
2. A former member's replies are erased. This person's own stay, so that they return
   when a removal is undone.
3. Only `CircleRecords` calls the methods that write, one at a time.
"""

import asyncio
from collections.abc import Iterable, Mapping, Sequence

import msgspec
from msgspec.structs import replace

from consensus.circle_sets.sets import RecordSets
from consensus.circle_sets.validation import ValidRecord
from consensus.records.reply import ReplyRecord, decode_reply
from crdt.circle_records.items import ItemKind
from crdt.circle_records.lww_map import LwwEntry, StoredItem
from crdt.ids import AuthorKey
from crdt.keys.crypto import SIGNATURE_BYTES
from crdt.roster.circle_keys import CircleIdentity
from crdt.store.circles.arrivals import RecordArrival, read_arrivals
from crdt.store.circles.circle_items import delete_items, read_items, read_items_at
from daemon.circles.records.arrivals import PostArrivals
from daemon.circles.records.store import CircleStore


class IndexedReply(msgspec.Struct, frozen=True):
    """A reply that is not withdrawn."""

    place: LwwEntry
    key: bytes
    header: ReplyRecord
    """Its record without the text."""
    arrival: RecordArrival


class StoredReplies:
    """The replies of one circle's present members."""

    def __init__(
        self,
        identity: CircleIdentity,
        sets: RecordSets,
        posts: PostArrivals,
        store: CircleStore,
    ) -> None:
        self._circle, self._reader = identity.circle, identity.author_key
        self._sets, self._posts, self._store = sets, posts, store
        self._held = sets.maps[ItemKind.REPLY]
        self._by_id: dict[bytes, IndexedReply] = {}
        self._by_post: dict[tuple[bytes, bytes], dict[bytes, IndexedReply]] = {}
        self._members: frozenset[AuthorKey] | None = None
        """The members for whom the store was last read."""

    def of_post(self, author: bytes, reference: bytes) -> list[IndexedReply]:
        """Return the replies to a post, hidden ones too, the earliest first."""
        found = self._by_post.get((author, reference), {})
        held = (each for id_, each in found.items() if id_ in self._held)
        return sorted(held, key=lambda each: (each.header.written_ms, each.key))

    def of_author(self, author: AuthorKey) -> list[IndexedReply]:
        """Return a member's replies, whatever has become of their posts."""
        places = self._held.entries_of(author)
        return [*filter(None, (self._by_id.get(each.name.id) for each in places))]

    def readable(self) -> list[IndexedReply]:
        """Return the replies to readable posts, hidden ones too, latest first."""
        held = (e for id_, e in reversed(self._by_id.items()) if id_ in self._held)
        return [each for each in held if self.post_of(each)]

    def news(self) -> list[IndexedReply]:
        """Return the unseen replies to posts that this person wrote or replied to."""
        own = self._sets.maps[ItemKind.CONTRIBUTION].entries_of(self._reader)
        posts = {_post_slot(each) for each in self.of_author(self._reader)}
        posts.update((each.author, each.slot) for each in own)
        unseen = (
            e for post in posts for e in self.of_post(*post) if e.arrival.is_unseen
        )
        return [
            each for each in unseen if self.post_of(each) and not self.is_hidden(each)
        ]

    def post_of(self, reply: IndexedReply) -> LwwEntry | None:
        """Return the post of a reply; None if that cannot be read."""
        post = self._sets.maps[ItemKind.CONTRIBUTION].get(*_post_slot(reply))
        return post if post and self._posts.is_readable(post.name.id) else None

    def is_hidden(self, reply: IndexedReply) -> bool:
        return reply.key in self._sets.moderation.hidden

    async def texts(self, replies: Iterable[IndexedReply]) -> dict[bytes, str]:
        """Read the texts of replies by their keys; skip those that were replaced."""
        circle, places = self._circle, [each.place for each in replies]
        items = await self._store.read(
            lambda each: read_items_at(each, circle, ItemKind.REPLY, places)
        )
        return {e.key: e.text for e in (_decoded(each.content) for each in items)}

    def plan(self, records: Iterable[ValidRecord], now_ms: int) -> list[IndexedReply]:
        """Return the index entries for the replies among newly arrived records."""
        return [
            _indexed(
                e.placed,
                e.value,
                RecordArrival(now_ms, e.placed.author != self._reader),
            )
            for e in records
            if isinstance(e.value, ReplyRecord) and e.value.text
        ]

    def put(self, replies: Iterable[IndexedReply]) -> None:
        """Add replies that are stored."""
        for each in replies:
            id_ = each.place.name.id
            self._by_id[id_] = each
            self._by_post.setdefault(_post_slot(each), {})[id_] = each

    def remove(self, places: Iterable[LwwEntry]) -> None:
        """Forget replies that were deleted from the store."""
        for id_ in (each.name.id for each in places):
            if (reply := self._by_id.pop(id_, None)) is not None:
                del self._by_post[post := _post_slot(reply)][id_]
                if not self._by_post[post]:
                    del self._by_post[post]

    async def follow(self) -> None:
        """Load the stored replies of members, and erase those of former members."""
        members, circle, kind = self._sets.members, self._circle, ItemKind.REPLY
        if members == self._members:
            return
        rows, arrivals = await self._store.read(
            lambda e: (read_items(e, circle, kind), read_arrivals(e, circle, kind))
        )
        rows = [each for each in rows if each.entry.name.id not in self._held]
        back = [each for each in rows if each.entry.author in members]
        self.put(await asyncio.to_thread(_all_indexed, back, arrivals))
        self._sets.load_places((each.entry for each in back), kind)
        kept = members | {self._reader}
        if stray := [each.entry for each in rows if each.entry.author not in kept]:
            await self._store.write(lambda e: delete_items(e, circle, kind, stray))
            self.remove(stray)
        self._members = members


def _post_slot(reply: IndexedReply) -> tuple[AuthorKey, bytes]:
    return AuthorKey(reply.header.post_author), reply.header.post_reference


def _decoded(content: bytes) -> ReplyRecord:
    return decode_reply(content[:-SIGNATURE_BYTES])


def _indexed(
    place: LwwEntry, reply: ReplyRecord, arrival: RecordArrival
) -> IndexedReply:
    return IndexedReply(place, reply.key, replace(reply, text=""), arrival)


def _all_indexed(
    rows: Sequence[StoredItem], arrivals: Mapping[bytes, RecordArrival]
) -> list[IndexedReply]:
    decoded = ((each.entry, _decoded(each.content)) for each in rows)
    found = (_indexed(at, e, arrivals[at.name.id]) for at, e in decoded if e.text)
    return sorted(found, key=lambda each: each.arrival.time_ms or 0)
