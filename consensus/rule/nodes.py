"""Makes consensus nodes from groups: key, label and score; step 8 of the rule.

Specification: docs/protocol/consensus.md.

Rule: values are cached from one computation to the next. The key of a cached value is
everything that it depends on: a label depends on the members, the representatives on
members and centroid, a node on these, its group, its counted authors and the clocks.
"""

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import pairwise

import numpy as np

from consensus.records.contribution import Author
from consensus.rule.densities import densities
from consensus.rule.exact import closeness, decoded_centres
from consensus.rule.field import ROWS_AT_ONCE, Field, Indices
from consensus.rule.groups import Group
from consensus.rule.invitations import InviteTree
from consensus.rule.parameters import BASE, MIN_AUTHORS, Preset
from consensus.rule.result import ConsensusNode, node_key
from consensus.rule.round_cache import RoundCache
from consensus.rule.score import own_clock, score

type _Bytes = bytes
"""The bytes of an array, used as a cache key."""


class Nodes:
    """Turns clusters of one model's posts into topics, with key, label and score."""

    def __init__(self, field: Field, circle: bytes, preset: Preset) -> None:
        self._field = field
        self._circle = circle
        self._preset = preset
        self._authors: RoundCache[_Bytes, tuple[Author, ...]] = RoundCache()
        self._labels: RoundCache[_Bytes, int] = RoundCache()
        self._representatives: RoundCache[tuple[_Bytes, _Bytes], Indices] = RoundCache()
        self._nodes: RoundCache[tuple[object, ...], ConsensusNode] = RoundCache()

    def compute(
        self,
        groups: Sequence[Group],
        joined: Indices,
        invitations: InviteTree,
        present_epoch: int,
    ) -> Iterator[ConsensusNode]:
        """Yield the topic of each group with at least `MIN_AUTHORS` counted authors.

        `joined` has each post's index into `groups`. `present_epoch` is the current
        week; only the displayed scores depend on it.
        """
        for cache in (self._authors, self._labels, self._representatives, self._nodes):
            cache.begin_round()
        clock = own_clock(self._field.newest_epochs())
        clocks = clock, min(clock, present_epoch)
        order = np.argsort(joined, kind="stable").astype(np.int32)
        bounds = np.searchsorted(joined[order], np.arange(len(groups) + 1))
        for group, (start, end) in zip(groups, pairwise(bounds.tolist()), strict=True):
            self._field.check_cancelled()
            members = order[start:end]
            key = members.tobytes()
            authors = self._authors.get(key, partial(self._authors_of, members))
            counted = invitations.counted(authors)
            if counted < MIN_AUTHORS:
                continue
            label = self._labels.get(key, partial(self._label, members))
            closest = self._representatives.get(
                (key, group.centroid), partial(self._closest, members, group.centroid)
            )
            yield self._nodes.get(
                (key, group.core, counted, clocks),
                partial(
                    self._node,
                    group,
                    members,
                    closest,
                    label,
                    counted=counted,
                    clocks=clocks,
                ),
            )

    def _node(
        self,
        group: Group,
        members: Indices,
        representatives: Indices,
        label: int,
        *,
        counted: int,
        clocks: tuple[int, int],
    ) -> ConsensusNode:
        field = self._field
        scores = {clock: self._score(representatives, clock) for clock in set(clocks)}
        core = (field.contributions[each] for each in group.core)
        return ConsensusNode(
            key=node_key(self._circle, self._preset, core),
            model=field.contributions[label].model,
            counted_authors=counted,
            contributor_count=len(representatives),
            members=tuple(sorted(map(field.id, members.tolist()))),
            representatives=tuple(sorted(map(field.id, representatives.tolist()))),
            label_id=field.id(label),
            label=field.contributions[label].text,
            score=scores[clocks[0]],
            shown_score=scores[clocks[1]],
            centroid=group.centroid,
        )

    def _authors_of(self, members: Indices) -> tuple[Author, ...]:
        held = self._field.contributions
        return tuple({held[each].author for each in members.tolist()})

    def _label(self, members: Indices) -> int:
        """Return the most central member, whose text becomes the node's label."""
        weight = densities(self._field, members, BASE)
        heaviest: list[int] = members[weight == weight.max()].tolist()
        return min(heaviest, key=self._field.id)

    def _closest(self, members: Indices, encoded: bytes) -> Indices:
        """Return for each author the member that is closest to a centroid."""
        centroid = decoded_centres([encoded])
        close = [
            each
            for first in range(0, len(members), ROWS_AT_ONCE)
            for each in closeness(
                self._field.units(members[first : first + ROWS_AT_ONCE]), centroid
            )[:, 0].tolist()
        ]
        best: dict[int, tuple[float, bytes, int]] = {}
        authors = self._field.authors[members].tolist()
        for author, member, near in zip(authors, members.tolist(), close, strict=True):
            candidate = (-near, self._field.id(member), member)
            best[author] = min(best.get(author, candidate), candidate)
        return np.array(sorted(member for _, _, member in best.values()), np.int32)

    def _score(self, representatives: Indices, clock: int) -> int:
        epochs = [self._field.contributions[each].epoch for each in representatives]
        return score(self._field.units(representatives), epochs, clock)
