"""Keeps the contributions of one model in arrays, and finds similar vectors.

Rules of this file:

1. Each contribution has a number: its row in the arrays. Numbers are not reused: a
   removed contribution keeps its row, and `is_here` is false for it. The caller builds
   a new field when more than half of the rows are removed ones.
2. Only the vector of a contribution decides what is similar to it.
3. Long computations call `check_cancelled` again and again. If it raises, the field and
   everything computed from it are incomplete and must be thrown away.
"""

from collections.abc import Callable, Iterable, Iterator
from typing import Final

import numpy as np
import numpy.typing as npt

from consensus.records.contribution import Author, Contribution
from consensus.rule.exact import (
    Floats,
    Numbers,
    Rows,
    paired_products,
    products,
    similarities,
    surely_below,
    units,
)
from consensus.rule.exact import squares as squares_of
from consensus.rule.parameters import BASE, MAX_PAIRS
from consensus.rule.sieve import SAMPLE, SKETCHED_FROM, Directions, Places, Sieve

type Indices = npt.NDArray[np.int32]
type CancelCheck = Callable[[], None]
ROWS_AT_ONCE: Final = 1024
"""Rows that are multiplied at once; this bounds the memory for the products."""
_ROWS_DIVIDED: Final = 64
"""The rows of products divided at once; few enough to fit the CPU cache."""
_FIRST_ROOM: Final = 64
_FEW_PAIRS: Final = 64
"""If at most 1 / this of a block's pairs are candidates, checking each is faster."""


class TooManyPairsError(Exception):
    """There are too many pairs of similar contributions to keep them in memory."""


class Field:
    """The vectors and authors of one model's posts, in arrays indexed by row number."""

    def __init__(
        self,
        contributions: Iterable[Contribution] = (),
        check_cancelled: CancelCheck = lambda: None,
        max_pairs: int = MAX_PAIRS,
        base: int = BASE,
    ) -> None:
        self.base: Final = base
        """The similarity, in basis points, above which a post adds to a density."""
        self.check_cancelled: Final = check_cancelled
        self.max_pairs: Final = max_pairs
        """How many pairs of similar vectors may be kept in memory, in each cache."""
        self.contributions: list[Contribution] = []
        self.by_author: list[set[int]] = []
        """The row numbers of each author's current posts."""
        self.gone = 0
        """How many contributions were removed."""
        self._numbers: dict[bytes, int] = {}
        self._authors: dict[Author, int] = {}
        self._rows: Rows = np.zeros((_FIRST_ROOM, 0), np.int8)
        self._squares: Numbers = np.zeros(_FIRST_ROOM, np.int64)
        self._lengths = np.zeros(_FIRST_ROOM, np.float32)
        self._author_of: Indices = np.zeros(_FIRST_ROOM, np.int32)
        self._epoch_of: Numbers = np.zeros(_FIRST_ROOM, np.int64)
        self._is_here = np.zeros(_FIRST_ROOM, np.bool_)
        for each in contributions:
            check_cancelled()
            self.add(each)

    def __len__(self) -> int:
        """Return the number of rows, including those of removed contributions."""
        return len(self.contributions)

    @property
    def dimension(self) -> int:
        """How many numbers each vector has; 0 before the first contribution."""
        return len(self._rows[0])

    @property
    def authors(self) -> Indices:
        """The author index of each row's post."""
        return self._author_of[: len(self)]

    @property
    def is_here(self) -> npt.NDArray[np.bool_]:
        """For each row, whether its post is still present."""
        return self._is_here[: len(self)]

    def add(self, contribution: Contribution) -> int:
        """Add a contribution; return its number."""
        number = len(self)
        if number == len(self._rows):
            self._make_room()
        row = np.frombuffer(contribution.vector, np.int8)
        if not number:
            self._rows = np.zeros((_FIRST_ROOM, len(row)), np.int8)
        self._rows[number] = row
        square = squares_of(row[None])
        self._squares[number] = square[0]
        self._lengths[number] = np.sqrt(square[0])
        author = self._authors.setdefault(contribution.author, len(self._authors))
        if author == len(self.by_author):
            self.by_author.append(set())
        self.by_author[author].add(number)
        self._author_of[number] = author
        self._epoch_of[number] = contribution.epoch
        self._is_here[number] = True
        self._numbers[contribution.id] = number
        self.contributions.append(contribution)
        return number

    def remove(self, id_: bytes) -> int:
        """Remove the contribution with this id; return its number."""
        number = self._numbers.pop(id_)
        self._is_here[number] = False
        self.by_author[self._author_of[number]].discard(number)
        self.gone += 1
        return number

    def id(self, number: int) -> bytes:
        """Return the id of a contribution; the smaller id wins ties."""
        return self.contributions[number].id

    def newest_epochs(self) -> Numbers:
        """Return the week of each author's newest post."""
        newest = np.full(len(self._authors), -1, np.int64)
        epochs = self._epoch_of[: len(self)]
        np.maximum.at(newest, self.authors[self.is_here], epochs[self.is_here])
        return newest[newest >= 0]

    def near(self, number: int, least: int) -> tuple[Indices, Indices]:
        """Return the neighbours of a contribution, and how similar they are.

        These are all others with a similarity of at least `least` basis points.
        """
        blocks = [
            self._near_in(start, number, least)
            for start in range(0, len(self), ROWS_AT_ONCE)
        ]
        numbers, similarity = map(np.concatenate, zip(*blocks, strict=True))
        return numbers, similarity

    def pairs(self, least: int) -> tuple[Indices, Indices, Indices]:
        """Return arrays (row, other row, similarity) of all pairs of posts that reach
        the similarity `least`, in both directions, sorted by row.

        No post may have been removed. Raises `TooManyPairsError` beyond `max_pairs`.
        """
        sieve = self.sieve(least, len(self) ** 2 // 2)
        starts = range(0, len(self), ROWS_AT_ONCE)
        sketches = {}
        found = [np.zeros((3, 0), np.int32)]
        room = self.max_pairs
        for right in starts:
            block = slice(right, min(right + ROWS_AT_ONCE, len(self)))
            sketches[right] = sieve.sketches(self.directions(block))
            for left, sketch in sketches.items():
                self.check_cancelled()
                places = sieve.pairs(sketch, sketches[right])
                found.append(self._pairs_among(left, right, places, least))
                room -= 2 * found[-1].shape[1]
                if room < 0:
                    raise TooManyPairsError
        sketches.clear()
        one_way = np.concatenate(found, axis=1)
        found.clear()
        order = np.argsort(one_way[:2].ravel(), kind="stable")
        first, second, similarity = (
            one_way[rows].ravel()[order] for rows in ([0, 1], [1, 0], [2, 2])
        )
        return first, second, similarity

    def sieve(self, least: int, pairs: int) -> Sieve:
        """Return a prefilter for similar vectors, tuned for comparing `pairs` pairs."""
        if pairs < SKETCHED_FROM or len(self) < ROWS_AT_ONCE:
            return Sieve(least)
        # At random, because contributions that came together are often alike.
        chosen = np.random.default_rng(0).permutation(len(self))[:SAMPLE]
        return Sieve(least, self.directions(chosen.astype(np.int32)))

    def directions(self, numbers: Indices | slice) -> Directions:
        """Return the vectors of contributions, scaled to a length of about 1."""
        found = self._rows[numbers].astype(np.float32)
        found *= 1 / self._lengths[numbers, None]
        return found

    def nearest(
        self, vector: bytes, limit: int, excluding: Author | None
    ) -> list[tuple[Contribution, int]]:
        """Return the contributions most similar to a vector, and how similar they are.

        Those of the author `excluding` are left out.
        """
        row = np.frombuffer(vector, np.int8)[None]
        square = squares_of(row)
        is_wanted = self.is_here.copy()
        if excluding is not None and excluding in self._authors:
            is_wanted &= self.authors != self._authors[excluding]
        numbers = np.flatnonzero(is_wanted)
        if not len(numbers) or not square[0]:
            return []
        similarity = np.concatenate(
            [
                similarities(
                    products(self._rows[part], row)[:, 0],
                    self._squares[part],
                    square,
                )
                for part in _parts(numbers)
            ]
        ).astype(np.int64)
        if limit < len(numbers):
            # Keep all that are as similar as the last one: the smaller ids win.
            least = np.partition(similarity, -limit)[-limit]
            numbers, similarity = (
                numbers[similarity >= least],
                similarity[similarity >= least],
            )
        found = zip(similarity.tolist(), numbers.tolist(), strict=True)
        ranked = sorted(found, key=lambda pair: (-pair[0], self.id(pair[1])))
        return [(self.contributions[at], near) for near, at in ranked[:limit]]

    def similarities(self, left: Indices, right: Indices) -> npt.NDArray[np.float32]:
        """Return the similarities of each of `left` with each of `right`.

        They are whole numbers. Both should have few rows: every pair takes 4 bytes.
        """
        found = products(self._rows[left], self._rows[right])
        squares = self._squares[right]
        for first in range(0, len(left), _ROWS_DIVIDED):
            part = slice(first, first + _ROWS_DIVIDED)
            square = self._squares[left[part], None]
            found[part] = similarities(found[part], square, squares)
        return found

    def units(self, numbers: Indices | slice) -> Floats:
        """Return the posts' vectors as fixed-point unit vectors (length about 2
        ** 14).
        """
        return units(self._rows[numbers], self._squares[numbers])

    def _near_in(self, start: int, number: int, least: int) -> tuple[Indices, Indices]:
        block = slice(start, min(start + ROWS_AT_ONCE, len(self)))
        product = products(self._rows[block], self._rows[number][None])[:, 0]
        below = surely_below(
            product, self._lengths[block], self._lengths[number : number + 1], least
        )
        maybe = np.flatnonzero(~below & self._is_here[block])
        similarity = similarities(
            product[maybe],
            self._squares[block][maybe],
            self._squares[number : number + 1],
        )
        keep = (similarity >= least) & (maybe + start != number)
        numbers = (maybe[keep] + start).astype(np.int32)
        return numbers, similarity[keep].astype(np.int32)

    def _pairs_among(
        self, left: int, right: int, places: tuple[Places, Places], least: int
    ) -> Indices:
        """Return the candidate pairs `places` with a similarity of at least `least`.

        `left` and `right` are the offsets of two blocks. The result's rows are the
        smaller post number, the larger one, and the similarity.
        """
        first, second = places[0] + left, places[1] + right
        first, second = first[first < second], second[first < second]
        if len(first) * _FEW_PAIRS <= ROWS_AT_ONCE**2:
            product = paired_products(self._rows[first], self._rows[second])
        else:
            product = products(
                self._rows[left : left + ROWS_AT_ONCE],
                self._rows[right : right + ROWS_AT_ONCE],
            )[first - left, second - right]
        similarity = similarities(product, self._squares[first], self._squares[second])
        found = np.array([first, second, similarity], np.int32)
        return found[:, similarity >= least]

    def _make_room(self) -> None:
        more = len(self)
        self._rows = np.concatenate([self._rows, np.zeros_like(self._rows)])
        self._squares = np.pad(self._squares, (0, more))
        self._lengths = np.pad(self._lengths, (0, more))
        self._author_of = np.pad(self._author_of, (0, more))
        self._epoch_of = np.pad(self._epoch_of, (0, more))
        self._is_here = np.pad(self._is_here, (0, more))


def _parts(numbers: npt.NDArray[np.intp]) -> Iterator[npt.NDArray[np.intp]]:
    for start in range(0, len(numbers), ROWS_AT_ONCE):
        yield numbers[start : start + ROWS_AT_ONCE]
