"""Describes the topics of a circle for one member: who holds them, and what is new."""

import asyncio
import re
from collections import Counter, defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from typing import Final

import msgspec

from consensus.records.reply import post_key
from consensus.views.topic_map import TopicMap, topic_map
from crdt.ids import NodeKey
from crdt.unicode_forms import MARKS
from daemon.circles.matching.matching import ComparisonState, Matching
from daemon.circles.matching.note_index import IndexedNote
from daemon.circles.matching.post_index import IndexedPost
from daemon.circles.members.circle import Circle
from daemon.circles.publishing.bridge import Bridge
from daemon.circles.publishing.saved_notes import (
    PostIdentity,
    SavedKind,
    post_mark,
    short_id,
)

_MOST_OWN: Final = 5
_MAX_TITLES: Final = 3
_APOSTROPHE: Final = re.compile("['\u2019]")
_SPELLING: Final = re.compile(
    rf"(?<=.)\([^()]*+\)|(?<=\w{{3}})e?s\b|e\b|[^\w{MARKS}+#]|_"
)
"""Remarks in brackets, plural endings and punctuation do not tell titles apart."""


class SavedNote(msgspec.Struct, frozen=True):
    """A note that was saved from a topic or the map."""

    note: IndexedNote
    later_posts: int
    """The number of current posts that the saved note does not include."""
    updated_posts: int
    """How many of these it has in an earlier version."""


class MemberTopic(msgspec.Struct, frozen=True):
    """A topic as one member sees it."""

    key: bytes
    label: str
    people: int
    posts: Sequence[IndexedPost]
    """The topic's posts, beginning with one per member; posts with excerpts lead."""
    own_notes: Sequence[IndexedNote]
    """The member's notes that are posted in it, or that match one of its posts."""
    is_posted: bool
    saved: SavedNote | None

    @property
    def titles(self) -> list[str]:
        """The label, and the most frequent title that names something else."""
        counts = Counter(each.title for each in self.posts)
        ranked = sorted(counts, key=lambda each: (-counts[each], len(each), each))
        others = [each for each in ranked if not _is_same_subject(self.label, each)]
        return [self.label, *others[:1]]


class TopicGroup(msgspec.Struct, frozen=True):
    """Similar topics, which stand side by side in the map."""

    topics: Sequence[MemberTopic]

    @property
    def label(self) -> str:
        labels = " · ".join(each.label for each in self.topics[:_MAX_TITLES])
        return f"{labels} …" if len(self.topics) > _MAX_TITLES else labels


class MemberTopics(msgspec.Struct, frozen=True):
    """All topics of a circle."""

    topics: Sequence[MemberTopic]
    """Sorted by number of people, descending."""
    posts: Sequence[IndexedPost]
    compared: ComparisonState
    saved_map: SavedNote | None

    async def gaps(self, shared: Iterable[ComparisonState] = ()) -> list[MemberTopic]:
        """Return the topics that the member has no note on, the most relevant first.

        `shared` are the comparisons of shared spaces, whose notes count too.
        """
        if (comparison := self.compared.comparison) is None:
            return []
        open_ = {
            e.key: e
            for e in self.topics
            if not e.is_posted and all(note.is_empty for note in e.own_notes)
        }
        ids = {key: [post.id for post in each.posts] for key, each in open_.items()}
        for other in filter(None, (each.comparison for each in shared)):
            ids = {key: ids[key] for key in await asyncio.to_thread(other.gaps, ids)}
        return [open_[key] for key in await asyncio.to_thread(comparison.gaps, ids)]

    async def map(self) -> TopicMap:
        """Arrange the topics as a mind map, which is the same for all members."""
        ids = {each.key: [post.id for post in each.posts] for each in self.topics}
        return await asyncio.to_thread(topic_map, ids, self.posts)

    def groups(self, arranged: TopicMap) -> list[TopicGroup]:
        """Return the groups of a map, the largest first."""
        rank = {each.key: at for at, each in enumerate(self.topics)}
        ranked = (sorted(map(rank.__getitem__, each)) for each in arranged.groups)
        ordered = sorted(ranked, key=lambda each: (-len(each), each))
        return [TopicGroup([self.topics[at] for at in each]) for each in ordered]

    def in_order(self, arranged: TopicMap) -> Iterator[tuple[int, MemberTopic]]:
        """Yield each topic after its parent, with its depth; large branches first."""
        children = defaultdict[bytes | None, list[MemberTopic]](list)
        sizes = dict.fromkeys((each.key for each in self.topics), 0)
        for each in self.topics:
            place = arranged.places.get(each.key)
            children[place.parent if place else None].append(each)
            while place is not None:
                sizes[place.parent] += 1
                place = arranged.places.get(place.parent)

        def below(key: bytes | None, depth: int) -> list[tuple[int, MemberTopic]]:
            own = sorted(children[key], key=lambda each: -sizes[each.key])
            return [(depth, each) for each in reversed(own)]

        waiting = below(None, 0)
        while waiting:
            depth, topic = waiting.pop()
            yield depth, topic
            waiting += below(topic.key, depth + 1)


async def member_topics(
    matching: Matching, bridge: Bridge, circle: Circle, excluded: Container[NodeKey]
) -> MemberTopics:
    """Return a circle's topics, each with its posts and the user's related notes.
    Without the embedding model, only posted or linked notes count as related.

    Of the own notes that match a topic, those in `excluded` come last.
    """
    nodes = (await bridge.refresh(circle)).result.nodes
    posts, compared = await matching.posts(circle), await matching.compared(circle)
    notes, me = await matching.notes.notes(), circle.records.author
    matched = defaultdict[bytes, list[NodeKey]](list)
    if compared.comparison is not None:
        for match in await asyncio.to_thread(compared.comparison.all_matches):
            matched[match.post.id].append(match.note.key)
    saved = [e for e in notes.values() if e.saved and e.saved.is_of(circle.id)]

    def identities(some: Sequence[IndexedPost]) -> list[PostIdentity]:
        return [identity_of(circle, e) for e in some if saved and e.author != me]

    by_id, topics = {each.id: each for each in posts}, list[MemberTopic]()
    for node in nodes:
        own = _side_by_side(
            [by_id[e] for e in node.members if e in by_id], node.representatives
        )
        keys = bridge.placement.linked(circle.id, node.key)
        matching_keys = (key for post in own for key in matched[post.id])
        keys += sorted(matching_keys, key=lambda key: key in excluded)
        topics.append(
            MemberTopic(
                node.key,
                node.label,
                node.contributor_count,
                own,
                [notes[key] for key in dict.fromkeys(keys) if key in notes][:_MOST_OWN],
                any(each.author == me for each in own),
                saved_note(saved, identities(own), kind="topic"),
            )
        )
    topics.sort(key=lambda each: (-each.people, -len(each.posts), each.key))
    quoted = identities([post for each in topics for post in each.posts])
    return MemberTopics(topics, posts, compared, saved_note(saved, quoted, kind="map"))


def _side_by_side(
    posts: Sequence[IndexedPost], central: Sequence[bytes]
) -> list[IndexedPost]:
    ordered = sorted(posts, key=lambda e: (not e.excerpt, e.id not in central, e.id))
    first: Mapping[bytes, IndexedPost] = {e.author: e for e in reversed(ordered)}
    return sorted(ordered, key=lambda each: first[each.author] is not each)


def _is_same_subject(title: str, other: str) -> bool:
    """Whether one title has all the words of the other, however they are spelled."""
    one, two = (
        _SPELLING.sub(" ", _APOSTROPHE.sub("", e.casefold())).split()
        for e in (title, other)
    )
    return {*one} <= {*two} or {*two} <= {*one} or _joined(one) == _joined(two)


def _joined(words: Sequence[str]) -> str:
    # `_SPELLING` has dropped the last e of each word.
    return "".join(words).replace("e", "")


def identity_of(circle: Circle, post: IndexedPost) -> PostIdentity:
    """Return the hashes by which saved notes know a post."""
    arrivals = circle.records.arrivals
    return PostIdentity(
        post_mark(post.id, post.excerpt_id),
        short_id(post_key(post.author, post.reference)),
        short_id(arrivals.version(post.id)),
        [*map(short_id, arrivals.of(post.id).former_ids)],
    )


def saved_note(
    notes: Sequence[IndexedNote], posts: Sequence[PostIdentity], kind: SavedKind
) -> SavedNote | None:
    """Return the saved note that includes the most of `posts`. Topic keys can change,
    so they are not used.
    """
    found = [
        (sum(map(each.saved.has, posts)), each.key, each.saved, each)
        for each in notes
        if each.saved is not None and each.saved.kind == kind
    ]
    if not found:
        return None
    shared, _, saved, note = max(found, key=lambda each: each[:2])
    later = [each for each in posts if not saved.has_latest(each)]
    updated = sum(map(saved.has, later))
    return SavedNote(note, len(later), updated) if shared or kind == "map" else None


def notes_of_posts(
    circle: Circle, notes: Iterable[IndexedNote], posts: Sequence[IndexedPost]
) -> dict[bytes, SavedNote]:
    """Return the notes that were saved from single `posts`, by the ids of these."""
    by_name = {
        name: each
        for each in notes
        if each.saved and each.saved.kind == "post" and each.saved.is_of(circle.id)
        for name in each.saved.names
    }
    found = {}
    for post in posts if by_name else ():
        named = identity_of(circle, post)
        own = [by_name[each] for each in named.names if each in by_name]
        if saved := saved_note(own, [named], "post"):
            found[post.id] = saved
    return found
