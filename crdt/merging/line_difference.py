"""Compares two lists of lines as git does, so that a merge gives git's result.

This is the algorithm of Myers ("An O(ND) Difference Algorithm", 1986), in linear space.
Often several differences are equally short. Then the choices are those of git: which
lines are left out beforehand, which way wins a tie, and where a change slides to.
"""

from collections import Counter
from collections.abc import Hashable, Iterator, Sequence
from itertools import pairwise
from typing import Final, NamedTuple

from crdt.yjs.text_difference import different

_STEPS: Final = 400_000
"""After this many search steps, about 0.2 s, a faster algorithm takes over. Its result
may differ from git's.
"""
_COMMON: Final = 1024
_WINDOW: Final = 100


class Hunk(NamedTuple):
    """A diff hunk: old lines `start:end` become new lines `new_start:new_end`."""

    start: int
    end: int
    new_start: int
    new_end: int


class _TooLongError(Exception):
    """The two lists differ too much for this algorithm."""


def equal_places(one: Sequence[str], two: Sequence[str]) -> list[tuple[int, int]]:
    """Return the index pairs of the lines that are in no hunk."""
    places, at, other = list[tuple[int, int]](), 0, 0
    for hunk in (*hunks(one, two), Hunk(len(one), 0, len(two), 0)):
        places += zip(range(at, hunk.start), range(other, hunk.new_start), strict=True)
        at, other = hunk.end, hunk.new_end
    return places


def hunks(old: Sequence[Hashable], new: Sequence[Hashable]) -> list[Hunk]:
    """Return the diff in order. Hunks are separated by at least one equal line."""
    numbers: dict[Hashable, int] = {}
    one, two = (
        [numbers.setdefault(e, len(numbers)) for e in side] for side in (old, new)
    )
    try:
        changed = _changed(one, two)
    except _TooLongError:
        return [Hunk(*each) for each in different(one, two)]
    _slide(one, changed[0], changed[1])
    _slide(two, changed[1], changed[0])
    pairs = zip(_groups(changed[0]), _groups(changed[1]), strict=True)
    return [Hunk(*a, *b) for a, b in pairs if a[0] < a[1] or b[0] < b[1]]


def _groups(changed: Sequence[bool]) -> list[tuple[int, int]]:
    """Return the (start, end) of each run of changed lines around the unchanged ones,
    including empty runs.
    """
    equal = [-1, *(at for at, is_so in enumerate(changed) if not is_so), len(changed)]
    return [(before + 1, after) for before, after in pairwise(equal)]


def _changed(one: list[int], two: list[int]) -> tuple[list[bool], list[bool]]:
    """Diff two lists of line ids; return a changed flag for each line of both."""
    shorter = min(len(one), len(two))
    head = next((at for at in range(shorter) if one[at] != two[at]), shorter)
    rest = shorter - head
    tail = next((at for at in range(rest) if one[-1 - at] != two[-1 - at]), rest)
    places = [
        list(_candidates(lines, Counter(other), range(head, len(lines) - tail)))
        for lines, other in ((one, two), (two, one))
    ]
    changed = tuple(
        [head <= at < len(lines) - tail for at in range(len(lines))]
        for lines in (one, two)
    )
    search = _Search([one[at] for at in places[0]], [two[at] for at in places[1]])
    for x, y in search.equal():
        changed[0][places[0][x]] = changed[1][places[1][y]] = False
    return changed[0], changed[1]


def _candidates(lines: list[int], counts: Counter[int], span: range) -> Iterator[int]:
    """Yield the indexes in `span` of lines that may match one of the other list, whose
    line frequencies are `counts`.

    A very common line amid new ones, such as an empty one, counts as new.
    """
    common = min(1 << (len(lines).bit_length() + 1) // 2, _COMMON)

    def run(places: range) -> tuple[int, int]:
        """Count the leading lines of `places` that are absent from the other list, and
        those very common in it. Stop at any other line.
        """
        new = many = 0
        for at in places[:_WINDOW]:
            if 0 < counts[lines[at]] < common:
                break
            new, many = (new, many + 1) if counts[lines[at]] else (new + 1, many)
        return new, many

    has_new = any(not counts[lines[at]] for at in span)
    for at in span:
        if counts[lines[at]] >= common and has_new:
            before = run(range(at - 1, span.start - 1, -1))
            after = run(range(at + 1, span.stop)) if before[0] else (0, 0)
            if after[0] and 3 * (before[1] + after[1] + 2) < before[0] + after[0]:
                continue
        if counts[lines[at]]:
            yield at


class _Search:
    """Finds a longest common subsequence, by halving its edit script."""

    def __init__(self, one: list[int], two: list[int]) -> None:
        self._one, self._two = one, two
        self._steps = _STEPS

    def equal(self) -> Iterator[tuple[int, int]]:
        """Yield the index pairs of equal lines, in any order."""
        one, two = self._one, self._two
        boxes = [(0, len(one), 0, len(two))]
        while boxes:
            left, right, top, bottom = boxes.pop()
            while left < right and top < bottom and one[left] == two[top]:
                yield left, top
                left, top = left + 1, top + 1
            while left < right and top < bottom and one[right - 1] == two[bottom - 1]:
                right, bottom = right - 1, bottom - 1
                yield right, bottom
            if left < right and top < bottom:
                x, y = self._middle(left, right, top, bottom)
                boxes += (left, x, top, y), (x, right, y, bottom)

    def _middle(self, left: int, right: int, top: int, bottom: int) -> tuple[int, int]:
        """Return the point where Myers' forward and backward searches meet.

        Each tracks its furthest point on each diagonal, indexed by x - y.
        """
        one, two = self._one, self._two
        first, last = left - top, right - bottom
        forward, backward = {first: left}, {last: right}
        is_odd = (first - last) % 2 == 1

        def diagonals(middle: int, cost: int) -> list[int]:
            found = range(middle + cost, middle - cost - 1, -2)
            self._steps -= len(found)
            return [each for each in found if left - bottom <= each <= right - top]

        for cost in range(1, right - left + bottom - top + 1):
            if self._steps < 0:
                break
            for k in diagonals(first, cost):
                x = start = max(forward.get(k - 1, -2) + 1, forward.get(k + 1, -1))
                while x < right and x - k < bottom and one[x] == two[x - k]:
                    x += 1
                forward[k], self._steps = x, self._steps - (x - start) // 8
                if is_odd and backward.get(k, x + 1) <= x:
                    return x, x - k
            for k in diagonals(last, cost):
                far = right + 2
                x = start = min(backward.get(k - 1, far), backward.get(k + 1, far) - 1)
                while x > left and x - k > top and one[x - 1] == two[x - k - 1]:
                    x -= 1
                backward[k], self._steps = x, self._steps - (start - x) // 8
                if not is_odd and x <= forward.get(k, x - 1):
                    return x, x - k
        raise _TooLongError


def _slide(lines: list[int], changed: list[bool], other: Sequence[bool]) -> None:
    """Move each group of changed lines as far down as equal lines allow.

    If it passes a change of the other list, it stays at the last such one.
    """
    is_opposite = [start < end for start, end in _groups(other)]
    group = _Group(lines, changed)
    while group.next():
        size, opposite = 0, None
        while size != group.end - group.start:  # it may join others on its way
            size = group.end - group.start
            while group.up():
                pass
            opposite = group.end if is_opposite[group.number] else None
            while group.down():
                opposite = group.end if is_opposite[group.number] else opposite
        while opposite is not None and group.end > opposite:
            group.up()


class _Group:
    """Changed lines that follow each other."""

    def __init__(self, lines: list[int], changed: list[bool]) -> None:
        self._lines, self._changed = lines, changed
        self.start = self.end = 0
        self.number = 0
        """How many equal lines are before it."""

    def next(self) -> bool:
        """Advance to the next group; return whether there is one."""
        self.start = self.end
        while self.start < len(self._lines) and not self._changed[self.start]:
            self.start, self.number = self.start + 1, self.number + 1
        self.end = self.start
        if self.start == len(self._lines):
            return False
        self._grow()
        return True

    def up(self) -> bool:
        """Slide up one line if the diff stays equivalent; return whether it moved."""
        if not self.start or self._lines[self.start - 1] != self._lines[self.end - 1]:
            return False
        self.start, self.end, self.number = (
            self.start - 1,
            self.end - 1,
            self.number - 1,
        )
        self._changed[self.start], self._changed[self.end] = True, False
        self._grow()
        return True

    def down(self) -> bool:
        """Slide down one line if the diff stays equivalent; return whether it moved."""
        lines = self._lines
        if self.end == len(lines) or lines[self.start] != lines[self.end]:
            return False
        self._changed[self.start], self._changed[self.end] = False, True
        self.start, self.end, self.number = (
            self.start + 1,
            self.end + 1,
            self.number + 1,
        )
        self._grow()
        return True

    def _grow(self) -> None:
        while self.start and self._changed[self.start - 1]:
            self.start -= 1
        while self.end < len(self._lines) and self._changed[self.end]:
            self.end += 1
