"""Compares the person's notes with the posts of one circle, at one moment."""

from collections.abc import Callable, Collection, Mapping, Sequence
from functools import cached_property
from typing import Final

import msgspec

from consensus.views import matches
from crdt.ids import NodeKey
from daemon.circles.matching.note_index import IndexedNote
from daemon.circles.matching.post_index import IndexedPost


class NoteMatch(msgspec.Struct, frozen=True):
    """A post of another member about the subject of a note."""

    note: IndexedNote
    post: IndexedPost
    score: float


class ComparedNotes:
    """The person's notes as vectors. The constructor blocks."""

    def __init__(
        self,
        notes: Collection[IndexedNote],
        get: Callable[[str], bytes],
        dimension: int,
    ) -> None:
        self.notes: Final = [each for each in notes if each.saved is None]
        self.rows: Final = {each.key: at for at, each in enumerate(self.notes)}
        self.texts: Final = matches.compared_texts(
            [get(each.title) for each in self.notes],
            [get(each.compared) for each in self.notes],
            [each.is_named for each in self.notes],
            dimension,
        )


class ComparedPosts:
    """The other members' posts as vectors. The constructor blocks."""

    def __init__(
        self, posts: Sequence[IndexedPost], get: Callable[[str], bytes], dimension: int
    ) -> None:
        self.posts: Final = posts
        self.rows: Final = {each.id: at for at, each in enumerate(posts)}
        self.authors: Final = matches.numbered(each.author for each in posts)
        self.texts: Final = matches.compared_texts(
            [each.vector for each in posts],
            [get(each.compared) for each in posts],
            [each.is_named for each in posts],
            dimension,
        )


class Comparison:
    """Compares the person's notes with the other members' posts. All methods block."""

    def __init__(self, own: ComparedNotes, others: ComparedPosts) -> None:
        self.own: Final = own
        self.others: Final = others

    def matches_of(self, key: NodeKey) -> list[NoteMatch]:
        """Return the posts that match a note, best first; title-only posts are last."""
        own, others = self.own, self.others
        if key not in own.rows:
            return []
        found = matches.matches_of(
            own.rows[key], own.texts, others.texts, others.authors
        )
        return self._with_text_first(found)

    def nearest_posts(self, key: NodeKey, limit: int) -> list[IndexedPost]:
        """Return the posts that are most likely to match a note."""
        own, others = self.own, self.others
        if key not in own.rows:
            return []
        found = matches.nearest_posts(own.rows[key], own.texts, others.texts, limit)
        return [others.posts[each] for each in found]

    def all_matches(self) -> list[NoteMatch]:
        """Return the matches of all notes, the best first; bare titles are last."""
        return self._with_text_first(self._all.matches)

    def gaps(self, topics: Mapping[bytes, Sequence[bytes]]) -> list[bytes]:
        """Return the keys of the topics that no own note covers, most relevant first.
        `topics` maps each key to its post ids.
        """
        rows = {
            key: [self.others.rows[each] for each in ids if each in self.others.rows]
            for key, ids in topics.items()
        }
        new = {
            key: some
            for key, some in rows.items()
            if some and self._all.closest[some].max() < matches.GAP_BELOW
        }
        near = matches.relevance(self.own.texts, self.others.texts, [*new.values()])
        return [key for _, key in sorted(zip(near, new, strict=True), reverse=True)]

    @cached_property
    def _all(self) -> matches.AllMatches:
        empty = [at for at, each in enumerate(self.own.notes) if each.is_empty]
        return matches.all_matches(
            self.own.texts, self.others.texts, self.others.authors, empty
        )

    def _with_text_first(self, found: Sequence[matches.RowMatch]) -> list[NoteMatch]:
        return sorted(map(self._named, found), key=lambda each: not each.post.excerpt)

    def _named(self, match: matches.RowMatch) -> NoteMatch:
        note, post = self.own.notes[match.note], self.others.posts[match.post]
        return NoteMatch(note, post, match.score)
