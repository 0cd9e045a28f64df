"""Arranges the topics of a circle as a mind map.

Rules of this file:

1. A topic stands below the parent that most people gave it, if two did. Else it stands
   below a clear hub that two people link it with. Similarity places no topic below
   another: it only groups the topics that stand alone.
2. The map depends only on the records, and not on their order or on the device. So the
   model's vectors are those in the posts, and are added as integers.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import product
from typing import Final, Literal

import msgspec
import numpy as np

from consensus.records.contribution import Author, Reference

LEAST_PEOPLE: Final = 2
GROUPED_FROM: Final = 0.45
"""The least similarity of any two topics in a group."""
MIN_HUB_LINKS: Final = 4
"""How many topics must be linked with a topic for it to be a hub in the mind map."""
HUB_RATIO: Final = 2
"""The minimum ratio of a hub's backlinks to the backlinks of a topic below it."""

type PlaceReason = Literal["parent", "link"]
type _Pair = tuple[bytes, bytes]


class MappedPost(msgspec.Struct, frozen=True):
    """A visible post, with the parent and the links that its author gave it."""

    id: bytes
    author: Author
    reference: Reference
    vector: bytes
    parent: Reference | None = None
    links: Sequence[Reference] = ()


class TopicPlace(msgspec.Struct, frozen=True):
    """A topic's parent in the mind map, and the reason for it."""

    parent: bytes
    reason: PlaceReason
    people: int
    """The number of people who chose that parent or link."""


class TopicMap(msgspec.Struct, frozen=True):
    """A forest of topics, by their keys."""

    places: Mapping[bytes, TopicPlace]
    """The parent of each topic; top-level topics have no entry."""
    links: Mapping[_Pair, int]
    """The number of people who link each sorted pair of topics, if at least two do."""
    groups: Sequence[Sequence[bytes]]
    """Similar topics that have neither a parent nor subtopics."""

    def cross_links(self) -> dict[_Pair, int]:
        """Return the links that the tree does not show already."""
        tree = {frozenset((key, each.parent)) for key, each in self.places.items()}
        return {pair: n for pair, n in self.links.items() if {*pair} not in tree}


def topic_map(
    topics: Mapping[bytes, Sequence[bytes]], posts: Iterable[MappedPost]
) -> TopicMap:
    """Arrange topics, each given with the ids of its posts, as a mind map."""
    by_id = {each.id: each for each in posts}
    members = {
        key: [by_id[e] for e in ids if e in by_id] for key, ids in topics.items()
    }
    parents, links = _agreed(members, by_id.values())
    places: dict[bytes, TopicPlace] = {}

    def put(child: bytes, place: TopicPlace) -> None:
        if child not in places and child not in _upwards(place.parent, places):
            places[child] = place

    for (child, parent), people in sorted(parents.items(), key=lambda e: (-e[1], e[0])):
        put(child, TopicPlace(parent, "parent", people))
    for child, place in _below_hubs(members, by_id.values(), links):
        put(child, place)
    placed = {*places, *(each.parent for each in places.values())}
    alone = {key: own for key, own in members.items() if key not in placed}
    return TopicMap(places, dict(sorted(links.items())), _similar_groups(alone))


def _below_hubs(
    members: Mapping[bytes, Sequence[MappedPost]],
    posts: Iterable[MappedPost],
    links: Mapping[_Pair, int],
) -> list[tuple[bytes, TopicPlace]]:
    """Return candidate placements of topics below hubs that they link to: most people
    first, then the hubs with fewer backlinks.
    """
    topic_of = _topics_of_posts(members)
    directed = [
        (topic_of.get((post.author, post.reference)), topic_of.get((post.author, each)))
        for post in posts
        for each in post.links
    ]
    backlinks = Counter(target for source, target in directed if source != target)
    degrees, given = Counter(key for pair in links for key in pair), {*directed}
    found = [
        (child, TopicPlace(hub, "link", people))
        for pair, people in sorted(links.items())
        for child, hub in (pair, pair[::-1])
        if (child, hub) in given
        and degrees[hub] >= max(MIN_HUB_LINKS, degrees[child] + 1)
        and backlinks[hub] >= HUB_RATIO * backlinks[child]
    ]
    return sorted(found, key=lambda each: (-each[1].people, backlinks[each[1].parent]))


def _topics_of_posts(
    members: Mapping[bytes, Sequence[MappedPost]],
) -> dict[_Pair, bytes]:
    return {(e.author, e.reference): key for key, own in members.items() for e in own}


def _agreed(
    members: Mapping[bytes, Sequence[MappedPost]], posts: Iterable[MappedPost]
) -> tuple[dict[_Pair, int], dict[_Pair, int]]:
    """Return the (child, parent) pairs and the linked pairs of topics that enough
    people chose, each with the number of people.
    """
    named = {(each.author, each.reference): each for each in posts}
    topic_of = _topics_of_posts(members)
    parents, links = (
        defaultdict[_Pair, set[Author]](set),
        defaultdict[_Pair, set[Author]](set),
    )
    for (author, reference), key in topic_of.items():
        above = (
            topic_of.get((author, e)) for e in _ancestors(author, reference, named)
        )
        if parent := next((each for each in above if each not in (None, key)), None):
            parents[key, parent].add(author)
        for each in named[author, reference].links:
            other = topic_of.get((author, each), key)
            if other != key:
                links[min(key, other), max(key, other)].add(author)
    return _counted(parents), _counted(links)


def _counted(people: Mapping[_Pair, set[Author]]) -> dict[_Pair, int]:
    return {pair: len(own) for pair, own in people.items() if len(own) >= LEAST_PEOPLE}


def _ancestors(
    author: Author, reference: Reference, named: Mapping[_Pair, MappedPost]
) -> Iterator[Reference]:
    seen = {reference}  # an author's parents may form a cycle
    while (post := named.get((author, reference))) and post.parent not in seen:
        if post.parent is None:
            return
        reference = post.parent
        seen.add(reference)
        yield reference


def _upwards(key: bytes, places: Mapping[bytes, TopicPlace]) -> Iterator[bytes]:
    yield key
    while key in places:
        key = places[key].parent
        yield key


def _similar_groups(members: Mapping[bytes, Sequence[MappedPost]]) -> list[list[bytes]]:
    """Join topics, the most similar first, while all in a group stay similar."""
    sums = {
        key: np.sum(vectors, 0, np.int64)
        for key, own in sorted(members.items())
        if (vectors := [np.frombuffer(e.vector, np.int8) for e in own if e.vector])
    }
    if not sums:
        return []
    keys, rows = [*sums], np.array([*sums.values()])
    lengths = np.sqrt(np.maximum((rows * rows).sum(1), 1))
    pairs: list[tuple[float, int, int]] = []
    for one, row in enumerate(rows):
        cosines = (rows[:one] @ row) / (lengths[:one] * lengths[one])
        near = np.flatnonzero(cosines >= GROUPED_FROM)
        pairs += ((-float(cosines[two]), int(two), one) for two in near)
    similar = {each[1:] for each in pairs}
    group_of = {at: [at] for at in range(len(keys))}
    for _, one, two in sorted(pairs):
        across = product(group_of[one], group_of[two])
        if all((min(each), max(each)) in similar for each in across):
            joined = sorted(group_of[one] + group_of[two])
            group_of |= dict.fromkeys(joined, joined)
    groups = (e for at, e in group_of.items() if len(e) > 1 and e[0] == at)
    return [[keys[at] for at in each] for each in groups]
