"""Finds the subtopics (facets) of a large topic.

The mean vector of its texts is subtracted, and the consensus rule clusters the
residuals.

Rule: a topic's size and mean depend on only a few texts of each counted author. So
nobody can create subtopics by posting a lot, or with sock puppets.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import Final

import msgspec
import numpy as np

from consensus.records.contribution import LARGEST, Author, Contribution
from consensus.rule.dense_stars import DenseStars
from consensus.rule.densities import densities
from consensus.rule.exact import divided
from consensus.rule.field import Field, Indices
from consensus.rule.groups import Groups
from consensus.rule.invitations import InviteTree
from consensus.rule.parameters import MIN_AUTHORS, Thresholds

LARGE_FROM: Final = 24
"""The minimum number of counted texts for a topic to have subtopics."""
COUNTED_TEXTS: Final = 3
"""The maximum number of texts per author that count for a topic's size and mean."""
TAKEN_TEXTS: Final = 16
"""The most posts per author in the subtopics of one topic; this bounds the work."""
_THRESHOLDS: Final = Thresholds(byte=0, star=3000, merge=4000, join=2000, rule="facets")


class Facet(msgspec.Struct, frozen=True):
    """A subtopic: similar posts of at least three counted authors within a topic."""

    label_id: bytes
    members: tuple[bytes, ...]
    """The ids of its contributions, in order."""
    people: int


def taken_ids(authors: Mapping[bytes, Author]) -> list[bytes]:
    """Return the ids of a topic's posts to cluster into subtopics, up to `TAKEN_TEXTS`
    per author; none for a small topic. `authors` maps post ids to authors.
    """
    if len(authors) < LARGE_FROM:
        return []
    by_author: defaultdict[Author, list[bytes]] = defaultdict(list)
    for id_ in sorted(authors):
        by_author[authors[id_]].append(id_)
    return sorted(id_ for ids in by_author.values() for id_ in ids[:TAKEN_TEXTS])


def facets_of(members: Iterable[Contribution], tree: InviteTree) -> tuple[Facet, ...]:
    """Cluster a topic's posts into two or more subtopics, or none; most
    people first.
    """
    by_id = {each.id: each for each in members}
    authors = {id_: each.author for id_, each in by_id.items()}
    taken = [by_id[id_] for id_ in taken_ids(authors)]
    counted = _counted_places(taken, tree)
    if len(counted) < LARGE_FROM:
        return ()
    field = Field(_residuals(taken, counted), base=0)
    if len(field) < MIN_AUTHORS:
        return ()
    stars = DenseStars(field, _THRESHOLDS.star)
    groups, joined = Groups(field, stars, stars.rank, _THRESHOLDS).compute()
    found = [
        facet
        for at in range(len(groups))
        if (facet := _facet(field, np.flatnonzero(joined == at).astype(np.int32), tree))
    ]
    found.sort(key=lambda each: (-each.people, each.label_id))
    return tuple(found) if len(found) > 1 else ()


def _counted_places(taken: Sequence[Contribution], tree: InviteTree) -> list[int]:
    places: defaultdict[Author, list[int]] = defaultdict(list)
    for place, each in enumerate(taken):
        places[each.author].append(place)
    authors = tree.first_counted(sorted(places))
    return [place for author in authors for place in places[author][:COUNTED_TEXTS]]


def _residuals(taken: Sequence[Contribution], counted: list[int]) -> list[Contribution]:
    """Return the posts with the mean vector of the `counted` indices subtracted; skip
    posts whose residual is zero.
    """
    units = Field(taken).units(slice(len(taken))).astype(np.int64)
    rests = units - divided(units[counted].sum(axis=0), len(counted))
    return [
        msgspec.structs.replace(
            each, vector=divided(rest * LARGEST, largest).astype(np.int8).tobytes()
        )
        for each, rest in zip(taken, rests, strict=True)
        if (largest := int(np.abs(rest).max()))
    ]


def _facet(field: Field, members: Indices, tree: InviteTree) -> Facet | None:
    authors = {field.contributions[each].author for each in members.tolist()}
    if tree.counted(authors) < MIN_AUTHORS:
        return None
    weight = densities(field, members, 0)
    label = min(map(field.id, members[weight == weight.max()].tolist()))
    return Facet(label, tuple(sorted(map(field.id, members.tolist()))), len(authors))
