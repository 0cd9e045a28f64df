"""Patience diff: matches two sequences by the elements that are unique in both.

This is the algorithm as Bram Cohen described it. Elements that occur exactly once on
each side are anchors, and patience sorting finds their longest common subsequence. The
gaps between them are compared in the same way. A gap without anchors matches at its
common start, or else at its common end.

Rule: the result is part of the format. Equal edits get equal ids only if every release
finds the same matches, also among equally good ones (`tests/vectors/patience.json`).
"""

from bisect import bisect_left
from collections.abc import Hashable, Iterator, Sequence
from typing import Final

MAX_DEPTH: Final = 64
"""Gaps nest at most so deep, which bounds the time. Real paragraphs exceed ten."""

type Match = tuple[int, int]
"""The positions of equal elements, on the left and on the right."""
type _Gap = tuple[range, range]
_REPEATED: Final = -1


def matches(left: Sequence[Hashable], right: Sequence[Hashable]) -> list[Match]:
    """Return the matches in order; none at all if one is deeper than `MAX_DEPTH`."""
    found: list[Match] = []
    gaps = list(_between((range(len(left)), range(len(right))), ()))
    depth = 0
    while gaps:
        depth += 1
        inner: list[_Gap] = []
        for gap in gaps:
            if new := _anchors(left, right, gap) or _common_edge(left, right, gap):
                if depth > MAX_DEPTH:
                    return []
                found += new
                inner += _between(gap, new)
        gaps = inner
    return sorted(found)


def _between(gap: _Gap, found: Sequence[Match]) -> Iterator[_Gap]:
    """Yield the range pairs between the matches in `gap`, if both are non-empty."""
    lefts, rights = gap
    left, right = lefts.start, rights.start
    for left_end, right_end in (*found, (lefts.stop, rights.stop)):
        if left < left_end and right < right_end:
            yield range(left, left_end), range(right, right_end)
        left, right = left_end + 1, right_end + 1


def _anchors(
    left: Sequence[Hashable], right: Sequence[Hashable], gap: _Gap
) -> list[Match]:
    """Return the longest common subsequence of the elements that are unique in both."""
    if len(gap[0]) == len(gap[1]) == 1:  # most gaps are a blank line or a space
        return [(gap[0][0], gap[1][0])] if left[gap[0][0]] == right[gap[1][0]] else []
    on_left, on_right = _positions(left, gap[0]), _positions(right, gap[1])
    unique = [
        (there, here)
        for element, here in on_right.items()
        if here != _REPEATED and (there := on_left.get(element, _REPEATED)) != _REPEATED
    ]
    return unique if unique == sorted(unique) else _longest_increasing(unique)


def _positions(elements: Sequence[Hashable], part: range) -> dict[Hashable, int]:
    """Return where each element is, or `_REPEATED`, in the order of the elements."""
    positions: dict[Hashable, int] = {}
    for position in part:
        element = elements[position]
        positions[element] = _REPEATED if element in positions else position
    return positions


def _longest_increasing(cards: Sequence[Match]) -> list[Match]:
    """Patience sorting: return the longest run whose left positions increase."""
    top_values: list[int] = []
    top_cards: list[int] = []
    previous: list[int | None] = []
    for card, (value, _) in enumerate(cards):
        pile = bisect_left(top_values, value)
        previous.append(top_cards[pile - 1] if pile else None)
        top_values[pile : pile + 1] = (value,)
        top_cards[pile : pile + 1] = (card,)
    run = []
    last = top_cards[-1] if top_cards else None
    while last is not None:
        run.append(cards[last])
        last = previous[last]
    return run[::-1]


def _common_edge(
    left: Sequence[Hashable], right: Sequence[Hashable], gap: _Gap
) -> list[Match]:
    """Return the matches of two ranges' common prefix, or else their common suffix."""
    for step in (1, -1):
        run = []
        for one, other in zip(gap[0][::step], gap[1][::step], strict=False):
            if left[one] != right[other]:
                break
            run.append((one, other))
        if run:
            return run[::step]
    return []
