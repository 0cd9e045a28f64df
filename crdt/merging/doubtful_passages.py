"""Turns the lines that `merge_check` doubts into conflicts.

Such a conflict leaves the merged text as it is. Its sides are the passage as each
author has it, so the passage is widened until no line has moved across its ends.
"""

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable, Sequence
from itertools import accumulate

from crdt.merging.results import MergedText, TextConflict, narrowed, with_line_end
from crdt.yjs.text_difference import lines_of


def disputed_lines(merged: MergedText) -> set[int]:
    """Return the zero-based numbers of the lines inside conflicts."""
    starts = [*accumulate(map(len, lines_of(merged.text)), initial=0)][:-1]
    return {
        number
        for each in merged.conflicts
        for number in range(
            bisect_left(starts, each.start), bisect_left(starts, each.end)
        )
    }


def with_doubts(
    merged: MergedText, doubts: Iterable[Sequence[int]], one: str, two: str
) -> MergedText:
    """Add a conflict around each group of line numbers in `doubts`. Its sides are the
    corresponding passages of the texts `one` and `two`.
    """
    lines, *sides = (lines_of(with_line_end(each)) for each in (merged.text, one, two))
    places = [_fixed_places(lines, each) for each in sides]
    excluded = disputed_lines(merged)
    for group in doubts:
        excluded.update(range(group[0], group[-1] + 1))
    anchors = sorted(places[0].keys() & places[1].keys() - excluded)
    starts = [*accumulate(map(len, lines), initial=0)]
    found = []
    for at in sorted({bisect_left(anchors, group[0]) for group in doubts}):
        above, below = anchors[at - 1], anchors[at]
        first, second = (
            "".join(side[own[above] + 1 : own[below]])
            for side, own in zip(sides, places, strict=True)
        )
        passage = "".join(lines[above + 1 : below])
        found.append(TextConflict(starts[above + 1], passage, (first, second)))
    others = [
        each
        for each in merged.conflicts
        if not any(e.start <= each.start and each.end <= e.end for e in found)
    ]
    return merged._replace(conflicts=tuple(sorted((*others, *map(narrowed, found)))))


def _fixed_places(lines: Sequence[str], side: Sequence[str]) -> dict[int, int]:
    """Map indexes in `lines` to those in `side`, for unique lines that no move crossed.

    The positions before the first line and after the last are included.
    """
    counts = Counter(side)
    unique = {e: at for at, e in enumerate(side) if counts[e] == 1 and e.strip()}
    pairs = [(at, unique[each]) for at, each in enumerate(lines) if each in unique]
    order = [there for _, there in pairs]
    highest = [*accumulate(order, max, initial=-1)]
    lowest = [*accumulate(reversed(order), min, initial=len(side))][::-1]
    return {-1: -1, len(lines): len(side)} | {
        here: there
        for at, (here, there) in enumerate(pairs)
        if highest[at] < there < lowest[at + 1]
    }
