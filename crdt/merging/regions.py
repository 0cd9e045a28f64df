"""Divides three versions of a list into regions, as a three-way merge sees them."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from crdt.merging.line_difference import Hunk, hunks
from crdt.yjs.text_difference import lines_of


class Region(NamedTuple):
    """A range of the base, and the corresponding ranges of both sides."""

    base: range
    sides: tuple[range, range]
    hunks: tuple[Sequence[Hunk], Sequence[Hunk]]
    """Each side's changes within the region."""


def regions(base: Sequence[str], sides: Sequence[Sequence[str]]) -> Iterator[Region]:
    """Yield the regions in order. Adjacent changes of the two sides share a region."""
    changes = sorted(
        (hunk, side) for side, lines in enumerate(sides) for hunk in hunks(base, lines)
    )
    at, shifts, taken = 0, [0, 0], 0

    def region(end: int, found: tuple[list[Hunk], list[Hunk]]) -> Region:
        starts = [at + shift for shift in shifts]
        for side, own in enumerate(found):
            shifts[side] = own[-1].new_end - own[-1].end if own else shifts[side]
        one, two = (range(starts[side], end + shifts[side]) for side in (0, 1))
        return Region(range(at, end), (one, two), found)

    while taken < len(changes):
        start = end = changes[taken][0].start
        yield region(start, ([], []))
        at, found = start, (list[Hunk](), list[Hunk]())
        while taken < len(changes) and changes[taken][0].start <= end:
            hunk, side = changes[taken]
            found[side].append(hunk)
            end, taken = max(end, hunk.end), taken + 1
        yield region(end, found)
        at = end
    yield region(len(base), ([], []))


def settled(region: Region, sides: Sequence[Sequence[str]]) -> Sequence[str] | None:
    """Return the merged lines of a region, None if the two sides conflict."""
    one, two = (
        lines[span.start : span.stop]
        for lines, span in zip(sides, region.sides, strict=True)
    )
    if not region.hunks[0]:
        return two
    return one if not region.hunks[1] or one == two else None


def merged_cleanly(base: str, one: str, two: str) -> str | None:
    """Merge three texts as `git merge-file` does; return None on a conflict."""
    sides = lines_of(one), lines_of(two)
    merged: list[str] = []
    for region in regions(lines_of(base), sides):
        lines = settled(region, sides)
        if lines is None:
            return None
        merged += lines
    return "".join(merged)


def merged_items(base: Sequence[str], *sides: Sequence[str]) -> list[str]:
    """Return `base` with the additions and removals of both sides."""
    before, one, two = map(Counter, (base, *sides))
    left = before + ((one - before) | (two - before))
    left -= (before - one) | (before - two)
    merged: list[str] = []
    for region in regions(base, sides):
        items = settled(region, sides)
        if items is None:
            items = [sides[side][at] for side in (0, 1) for at in region.sides[side]]
        for item in items:
            if left[item] > 0:
                left[item] -= 1
                merged.append(item)
    return [*merged, *left.elements()]
