"""Tracks the order in which a circle's posts arrived here, and which are unseen.

Rules of this file:

1. None of this is sent to a member, a relay or another device of the person.
2. Arrival times grow with each transaction, even if the clock is set back. So the time
   of the latest arrival separates the posts of a list from all that come later.
"""

from collections.abc import Iterable

from consensus.circle_sets.sets import RecordSets
from crdt.circle_records.items import ItemKind
from crdt.circle_records.lww_map import LwwEntry
from crdt.ids import AuthorKey


class PostArrivals:
    """The live posts of one circle, in memory. Only `CircleRecords` changes them."""

    def __init__(self, sets: RecordSets, reader: AuthorKey) -> None:
        self.latest_ms = 0
        """The time of the latest arrival."""
        self._sets = sets
        self._reader = reader
        self._times: dict[bytes, int | None] = {}
        """Each post's arrival time in milliseconds, by id, in order of arrival."""
        self._unseen: set[bytes] = set()

    def latest_first(self) -> list[LwwEntry]:
        """Return the live posts of present members that are not hidden."""
        return self._visible(reversed(self._times))

    def is_readable(self, post: bytes) -> bool:
        """Whether a post is live, of a present member, and not hidden."""
        return post in self._times and post in self._sets.visible

    def time_ms(self, post: bytes) -> int | None:
        """Return when a post arrived; None if 0.8.0 or an older version stored it."""
        return self._times.get(post)

    def is_unseen(self, post: bytes) -> bool:
        """Whether a post is another member's, and was not marked as seen."""
        return post in self._unseen

    def unseen(self) -> list[LwwEntry]:
        """Return the readable posts that are unseen, in any order."""
        return self._visible(self._unseen)

    def load(self, rows: Iterable[tuple[bytes, int | None, bool]]) -> None:
        """Add posts by id, arrival time and unseen flag, the earliest first."""
        for post, arrived_ms, is_unseen in rows:
            self._times[post] = arrived_ms
            self.latest_ms = max(self.latest_ms, arrived_ms or 0)
            if is_unseen:
                self._unseen.add(post)

    def next_time_ms(self, now_ms: int) -> int:
        """Return the arrival time for the posts of the next transaction."""
        return max(now_ms, self.latest_ms + 1)

    def add(self, posts: Iterable[LwwEntry], arrived_ms: int) -> None:
        """Add live posts that were just stored."""
        reader = self._reader
        self.load((each.name.id, arrived_ms, each.author != reader) for each in posts)

    def remove(self, posts: Iterable[LwwEntry]) -> None:
        """Forget posts that were deleted from the store."""
        for each in posts:
            self._times.pop(each.name.id, None)
            self._unseen.discard(each.name.id)

    def mark_seen(self, posts: Iterable[LwwEntry]) -> None:
        """Mark posts as seen in memory, after the store has recorded that."""
        self._unseen.difference_update(each.name.id for each in posts)

    def _visible(self, posts: Iterable[bytes]) -> list[LwwEntry]:
        held = self._sets.maps[ItemKind.CONTRIBUTION]
        hidden = self._sets.moderation.hidden
        found = (held.find(each) for each in posts if each not in hidden)
        return [each for each in found if each is not None]
