"""Matches a person's notes with the posts of other members.

A match is the closest post of one member to a note, if no other of the person's notes
is closer to that post. Reasons: docs/decisions/resonance.md.
"""

from collections.abc import Iterable, Sequence
from typing import Final

import msgspec
import numpy as np
from numpy.typing import NDArray

MATCH_FROM: Final = 0.65
GAP_BELOW: Final = 0.60
"""A topic is new to a person if no note has this similarity to any of its posts."""
_TITLE_ONLY: Final = -0.10
"""The score offset that makes titles alone match from a similarity of 0.75."""
_EXCERPT_ONLY: Final = 0.03
"""The score offset that makes excerpts alone match from a similarity of 0.62."""
_ROUNDING: Final = 1e-5
_ROWS_AT_ONCE: Final = 2_000
_RELATED_NOTES: Final = 5

type _Floats = NDArray[np.float32]
type _Rows = slice | Sequence[int] | NDArray[np.intp]


class _Vectors(msgspec.Struct, frozen=True):
    """An int8 vector for each text, in a quarter of the memory that floats take."""

    rows: NDArray[np.int8]
    scales: _Floats
    """The factor that normalises each row; 0 for a text without a vector."""

    def unit(self, some: _Rows) -> _Floats:
        found: _Floats = self.rows[some] * self.scales[some][:, None]
        return found


class ComparedTexts(msgspec.Struct, frozen=True):
    """Notes or posts, as vectors."""

    titles: _Vectors
    excerpts: _Vectors
    is_named: NDArray[np.bool_]
    """Whether each title names a subject."""

    def __len__(self) -> int:
        return len(self.is_named)


class RowMatch(msgspec.Struct, frozen=True):
    """A note and a post, by their rows."""

    note: int
    post: int
    score: float


class AllMatches(msgspec.Struct, frozen=True):
    """The comparison of all notes with all posts."""

    matches: Sequence[RowMatch]
    closest: _Floats
    """For each post, the score of the closest note that is not empty."""


def compared_texts(
    titles: Sequence[bytes],
    excerpts: Sequence[bytes],
    is_named: Sequence[bool],
    dimension: int,
) -> ComparedTexts:
    """Build `ComparedTexts` from int8 vectors; a missing vector is empty bytes."""
    named = np.array(is_named, np.bool_)
    return ComparedTexts(
        _vectors(titles, dimension), _vectors(excerpts, dimension), named
    )


def numbered(authors: Iterable[bytes]) -> NDArray[np.intp]:
    """Replace each author with an index; equal authors get equal indices."""
    numbers: dict[bytes, int] = {}
    return np.array(
        [numbers.setdefault(each, len(numbers)) for each in authors], np.intp
    )


def matches_of(
    note: int, notes: ComparedTexts, posts: ComparedTexts, authors: NDArray[np.intp]
) -> list[RowMatch]:
    """Return the matches of one note, the best first. `authors` has the number of each
    post's author.
    """
    row = _column(posts, notes, [note])[:, 0]
    near = np.flatnonzero(row >= MATCH_FROM)
    best: dict[int, int] = {}
    for post in near[np.argsort(-row[near], kind="stable")]:
        best.setdefault(int(authors[post]), int(post))
    if not best:
        return []
    closest = _column(notes, posts, [*best.values()]).max(0)
    return [
        RowMatch(note, post, float(row[post]))
        for post, score in zip(best.values(), closest, strict=True)
        if row[post] >= score - _ROUNDING
    ]


def nearest_posts(
    note: int, notes: ComparedTexts, posts: ComparedTexts, limit: int
) -> list[int]:
    """Return the posts that are most likely to match a note."""
    row = _column(posts, notes, [note])[:, 0]
    return [int(each) for each in np.argsort(-row)[:limit]]


def all_matches(
    notes: ComparedTexts,
    posts: ComparedTexts,
    authors: NDArray[np.intp],
    empty: Sequence[int] = (),
) -> AllMatches:
    """Return the matches of all notes in one pass; `empty` are rows of `notes`."""
    has_text = ~np.isin(np.arange(len(notes)), empty)
    covered = np.zeros(len(posts), np.float32)
    closest, found = np.zeros(len(posts), np.float32), list[RowMatch]()
    for author in np.unique(authors):
        own, candidates = np.flatnonzero(authors == author), list[RowMatch]()
        for some in _parts(notes):
            scores = _scores(notes, some, posts, own)
            closest[own] = np.maximum(closest[own], scores.max(0))
            written = scores.max(0, initial=0, where=has_text[some, None])
            covered[own] = np.maximum(covered[own], written)
            best = scores.argmax(1)
            candidates += (
                RowMatch(
                    some.start + int(at),
                    int(own[best[at]]),
                    float(scores[at, best[at]]),
                )
                for at in np.flatnonzero(scores.max(1) >= MATCH_FROM)
            )
        found += (e for e in candidates if e.score >= closest[e.post] - _ROUNDING)
    return AllMatches(sorted(found, key=lambda each: -each.score), covered)


def relevance(
    notes: ComparedTexts, posts: ComparedTexts, topics: Sequence[Sequence[int]]
) -> list[float]:
    """Return the mean similarity of each topic's centroid to its few closest notes.
    `topics` has row numbers of `posts`.
    """
    if not len(notes) or not topics:
        return [0.0] * len(topics)
    centres = np.array([_fullest(posts, each).mean(0) for each in topics])
    centres /= np.maximum(np.linalg.norm(centres, axis=1, keepdims=True), _ROUNDING)
    best = np.zeros((0, len(topics)), np.float32)
    for some in _parts(notes):
        best = np.sort(np.vstack([best, _fullest(notes, some) @ centres.T]), 0)
        best = best[-_RELATED_NOTES:]
    return [float(each) for each in best.mean(0)]


def similar_posts(
    question: bytes, posts: ComparedTexts, least: float, limit: int
) -> list[int]:
    """Return the posts whose title or excerpt is closest to a search text."""
    vector = _vectors([question], len(question)).unit(slice(None))[0]
    parts = (
        np.maximum(posts.titles.unit(some) @ vector, posts.excerpts.unit(some) @ vector)
        for some in _parts(posts)
    )
    row = np.concatenate([np.zeros(0, np.float32), *parts])
    return [int(each) for each in np.argsort(-row)[:limit] if row[each] >= least]


def _vectors(vectors: Sequence[bytes], dimension: int) -> _Vectors:
    zeros = bytes(dimension)
    joined = b"".join(each if len(each) == dimension else zeros for each in vectors)
    rows = np.frombuffer(joined, np.int8).reshape(-1, dimension)
    lengths = np.sqrt(np.einsum("ij,ij->i", rows, rows, dtype=np.float32))
    return _Vectors(rows, np.where(lengths > 0, 1 / np.maximum(lengths, 1), 0))


def _parts(texts: ComparedTexts) -> Iterable[slice]:
    starts = range(0, len(texts), _ROWS_AT_ONCE)
    return (slice(start, start + _ROWS_AT_ONCE) for start in starts)


def _column(many: ComparedTexts, few: ComparedTexts, some: Sequence[int]) -> _Floats:
    parts = (_scores(many, each, few, some) for each in _parts(many))
    return np.vstack([np.zeros((0, len(some)), np.float32), *parts])


def _scores(
    one: ComparedTexts, rows: _Rows, two: ComparedTexts, columns: _Rows
) -> _Floats:
    titles = one.titles.unit(rows) @ two.titles.unit(columns).T
    excerpts = one.excerpts.unit(rows) @ two.excerpts.unit(columns).T
    are_named = np.outer(one.is_named[rows], two.is_named[columns])
    have_excerpts = np.outer(
        one.excerpts.scales[rows] > 0, two.excerpts.scales[columns] > 0
    )
    scores = np.where(
        have_excerpts,
        np.where(are_named, (titles + excerpts) / 2, excerpts + _EXCERPT_ONLY),
        np.where(are_named, titles + _TITLE_ONLY, 0),
    )
    return np.asarray(np.minimum(scores, 1), np.float32)


def _fullest(texts: ComparedTexts, some: _Rows) -> _Floats:
    has_excerpt = (texts.excerpts.scales[some] > 0)[:, None]
    return np.where(has_excerpt, texts.excerpts.unit(some), texts.titles.unit(some))
