"""Merges stars into groups, and assigns contributions to them: steps 5 to 7 of rc1.

Specification: docs/protocol/consensus.md. Rules of this file:

1. Results are cached between computations. The key of a cached value is everything that
   it depends on: the contributions close to a centroid depend on the centroid only.
2. Values that the last computation did not use are dropped, so the cache stays small.
3. If very many contributions are close to very many centroids, nothing is cached. Then
   memory grows with the number of contributions and groups, not with their product.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Final

import msgspec
import numpy as np

from consensus.rule.dense_stars import DenseStars
from consensus.rule.exact import (
    Floats,
    centre,
    centre_directions,
    closeness,
    decoded_centres,
    encoded_centre,
    paired_closeness,
)
from consensus.rule.field import ROWS_AT_ONCE, Field, Indices
from consensus.rule.parameters import MIN_AUTHORS, Thresholds
from consensus.rule.round_cache import RoundCache
from consensus.rule.sieve import Places, Sieve
from consensus.rule.stars import Stars

NO_GROUP: Final = -1
_CLOSE_AT_ONCE: Final = 2**20
"""How many pairs are compared at once; this bounds the memory for them."""
_PAIRED_AT_ONCE: Final = 2**12
"""With more pairs to check it is faster to compare the whole block."""
_ITSELF: Final = 2**31
type _Column = tuple[Indices, Indices]
"""The row numbers of the posts near a cluster's centroid, and their similarities."""


class Seed(msgspec.Struct, frozen=True):
    """A post and its neighbours, if they have enough authors to begin a topic."""

    star: int
    """The row number of the star's centre."""
    representatives: tuple[int, ...]
    """The row number of each author's post that is closest to the cluster's centre."""
    centroid: bytes


class Group(msgspec.Struct, frozen=True):
    """A candidate topic: one or more star clusters whose centroids are close."""

    core: tuple[int, ...]
    """The row numbers of one post per author from each merged star cluster."""
    centroid: bytes


class Groups:
    """Merges star clusters of posts into candidate topics, and assigns the posts."""

    def __init__(
        self,
        field: Field,
        stars: Stars | DenseStars,
        rank: Callable[[int], tuple[int, bytes]],
        thresholds: Thresholds,
    ) -> None:
        """`rank` maps a post's row number to its sort key as a cluster centre."""
        self._field = field
        self._rank = rank
        self._stars = stars
        self._thresholds = thresholds
        self._seeds: dict[int, Seed] = {}
        self._crowded: set[int] = set()
        """The centres of the star clusters that may be close enough to merge."""
        self._centroids: RoundCache[tuple[int, ...], bytes] = RoundCache()
        self._columns: dict[bytes, _Column] = {}
        self._compared = 0
        """The row number up to which posts were compared with the cached centroids."""

    def compute(self) -> tuple[Sequence[Group], Indices]:
        """Return the groups in order, and for each contribution the index of its group.

        The index is `NO_GROUP` for contributions that join none.
        """
        for star in self._stars.changed:
            self._field.check_cancelled()
            self._update_seed(star)
        self._note_crowded([*self._stars.changed & self._seeds.keys()])
        self._stars.changed.clear()
        groups = self._merge()
        if self._fill_columns(groups):
            return groups, self._assign(groups)
        return groups, self._assign_uncached(groups)

    def _update_seed(self, star: int) -> None:
        """Choose one post per author of a changed star; with enough authors, the star
        becomes the seed of a group.
        """
        best: dict[int, tuple[int, bytes, int]] = {}
        authors = self._field.authors
        for member in self._stars.members.get(star, ()):
            author = int(authors[member])
            # The centre always represents its own author, even if an equal vector of
            # the same author has a smaller id.
            closest = (
                (-self._stars.similarity(member), self._field.id(member), member)
                if member != star
                else (-_ITSELF, b"", star)
            )
            best[author] = min(best.get(author, closest), closest)
        self._seeds.pop(star, None)
        self._crowded.discard(star)
        if len(best) >= MIN_AUTHORS:
            representatives = tuple(sorted(member for _, _, member in best.values()))
            centroid = self._centroid(representatives)
            self._seeds[star] = Seed(star, representatives, centroid)

    def _centroid(self, numbers: Sequence[int]) -> bytes:
        """Return the encoded centroid of the unit vectors of the posts `numbers`."""
        total = np.zeros(self._field.dimension)
        for first in range(0, len(numbers), ROWS_AT_ONCE):
            part = np.array(numbers[first : first + ROWS_AT_ONCE], np.int32)
            # A float holds the sum of up to 2 ** 38 units of length 2 ** 14 exactly.
            total += self._field.units(part).sum(axis=0)
        return encoded_centre(centre(total.astype(np.int64)))

    def _note_crowded(self, fresh: Sequence[int]) -> None:
        """Compare the changed seeds with all seeds, and mark those that may be close
        enough to merge.
        """
        if not fresh:
            return
        keys = [*fresh, *self._seeds.keys() - fresh]
        stars = np.array(keys)
        directions = centre_directions([self._seeds[each].centroid for each in keys])
        sieve = Sieve(self._thresholds.merge)
        is_crowded = np.zeros(len(stars), np.bool_)
        at_once = _rows_for(len(stars))
        for start in range(0, len(fresh), at_once):
            self._field.check_cancelled()
            block = directions[start : min(start + at_once, len(fresh))]
            first, second = sieve.pairs(block, directions[start:])
            is_crowded[first[first != second] + start] = True
            is_crowded[second[first != second] + start] = True
        self._crowded.update(stars[is_crowded].tolist())

    def _merge(self) -> Sequence[Group]:
        seeds = sorted(
            self._seeds.values(),
            key=lambda seed: (
                -len(seed.representatives),
                self._rank(seed.star),
            ),
        )
        crowded = [seed for seed in seeds if seed.star in self._crowded]
        together = {merged[0].star: merged for merged in self._together(crowded)}
        groups = []
        self._centroids.begin_round()
        for seed in seeds:
            merged = together.get(seed.star, ())
            if len(merged) > 1:
                core = tuple(sorted(n for one in merged for n in one.representatives))
                centroid = self._centroids.get(core, partial(self._centroid, core))
                groups.append(Group(core, centroid))
            elif merged or seed.star not in self._crowded:
                groups.append(Group(seed.representatives, seed.centroid))
        return groups

    def _together(self, seeds: Sequence[Seed]) -> Iterator[list[Seed]]:
        """Yield lists of seeds to merge: greedily, each unmerged seed with all unmerged
        seeds close to it.
        """
        centroids = decoded_centres([seed.centroid for seed in seeds])
        waiting = np.arange(len(seeds))
        while len(waiting):
            self._field.check_cancelled()
            rest = centroids[waiting]
            block = rest[: _rows_for(len(rest))]
            is_free = np.ones(len(rest), np.bool_)
            for at, joins in enumerate(
                closeness(block, rest) >= self._thresholds.merge
            ):
                if is_free[at]:
                    joins[at] = True
                    taken = np.flatnonzero(joins & is_free)
                    is_free[taken] = False
                    yield [seeds[each] for each in waiting[taken].tolist()]
            waiting = waiting[is_free]

    def _fill_columns(self, groups: Sequence[Group]) -> bool:
        """Cache the posts near each group's centroid; return False if too many."""
        width = len(self._field)
        keys = [group.centroid for group in groups]
        known = [key for key in dict.fromkeys(keys) if key in self._columns]
        fresh = [key for key in dict.fromkeys(keys) if key not in self._columns]
        empty = (np.zeros(0, np.int32), np.zeros(0, np.int32))
        columns = {key: self._columns[key] for key in known} | dict.fromkeys(
            fresh, empty
        )
        room = self._field.max_pairs - sum(
            len(numbers) for numbers, _ in columns.values()
        )
        room = self._extend(columns, known, (self._compared, width), room)
        room = self._extend(columns, fresh, (0, width), room)
        self._columns = columns if room >= 0 else {}
        self._compared = width
        return room >= 0

    def _extend(
        self,
        columns: dict[bytes, _Column],
        keys: Sequence[bytes],
        numbers_between: tuple[int, int],
        room: int,
    ) -> int:
        """Add the posts in the row range `numbers_between` to `columns`, the cache of
        posts near each centroid in `keys`.

        Return the capacity left of `room`; if it is negative, the cache is incomplete.
        """
        start, end = numbers_between
        if not keys or start == end or room < 0:
            return room
        sieve = self._field.sieve(self._thresholds.join, len(keys) * (end - start))
        sketches = sieve.sketches(centre_directions(keys))
        found = []
        at_once = _rows_for(len(keys))
        for first in range(start, end, at_once):
            self._field.check_cancelled()
            block = slice(first, min(first + at_once, end))
            rows = sieve.sketches(self._field.directions(block))
            member, which = sieve.pairs(rows, sketches)
            close = self._closeness(block, member, keys, which)
            pairs = np.array([which, member + first, close], np.int32)
            found.append(pairs[:, close >= self._thresholds.join])
            room -= len(found[-1][0])
            if room < 0:
                return room
        _add_to_columns(columns, keys, np.concatenate(found, axis=1))
        return room

    def _closeness(
        self, block: slice, member: Places, keys: Sequence[bytes], which: Places
    ) -> Floats:
        """Return for each i the similarity of row `member[i]` of `block` to the
        centroid `keys[which[i]]`.
        """
        if len(member) > _PAIRED_AT_ONCE:
            units = self._field.units(block)
            return closeness(units, decoded_centres(keys))[member, which]
        if not len(member):
            return np.zeros(0)
        units = self._field.units((member + block.start).astype(np.int32))
        centroids = decoded_centres([keys[at] for at in which.tolist()])
        return paired_closeness(units, centroids)

    def _assign(self, groups: Sequence[Group]) -> Indices:
        """Assign each contribution to the closest group; the earlier one wins ties."""
        joined = np.full(len(self._field), NO_GROUP, np.int32)
        best = np.zeros(len(self._field), np.int32)
        for at, group in enumerate(groups):
            members, close = self._columns[group.centroid]
            closer = close > best[members]
            best[members[closer]] = close[closer]
            joined[members[closer]] = at
        joined[~self._field.is_here] = NO_GROUP
        return joined

    def _assign_uncached(self, groups: Sequence[Group]) -> Indices:
        """Assign each post to the closest group, without caching similarities."""
        joined = np.full(len(self._field), NO_GROUP, np.int32)
        centroids = decoded_centres([group.centroid for group in groups])
        at_once = _rows_for(len(groups))
        for first in range(0, len(joined), at_once):
            self._field.check_cancelled()
            block = slice(first, min(first + at_once, len(joined)))
            close = closeness(self._field.units(block), centroids)
            best = close.argmax(axis=1)  # the first of equal ones
            is_close = close.max(axis=1) >= self._thresholds.join
            joined[block] = np.where(is_close, best, NO_GROUP)
        joined[~self._field.is_here] = NO_GROUP
        return joined


def _add_to_columns(
    columns: dict[bytes, _Column], keys: Sequence[bytes], pairs: Indices
) -> None:
    """Extend `columns`, the cache of posts near each centroid. The rows of `pairs` are
    the index into `keys`, the post's row number, and the similarity.
    """
    which, numbers, values = pairs[:, np.argsort(pairs[0], kind="stable")]
    bounds = np.searchsorted(which, np.arange(len(keys) + 1))
    for at in np.flatnonzero(np.diff(bounds)).tolist():
        part = slice(bounds[at], bounds[at + 1])
        former = columns[keys[at]]
        columns[keys[at]] = (
            np.concatenate([former[0], numbers[part]]),
            np.concatenate([former[1], values[part]]),
        )


def _rows_for(columns: int) -> int:
    """Return how many rows to compare at once with `columns` columns."""
    return max(1, min(ROWS_AT_ONCE, _CLOSE_AT_ONCE // max(1, columns)))
