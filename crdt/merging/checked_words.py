"""Checks the order of words, and rival values, for `merge_check`."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, pairwise
from typing import Final

from crdt.merging.checked_lines import CheckedLine, LineContent, words_in

_LEAST_WORDS: Final = 2
"""Lines with fewer words beside their values are alike by chance."""

type _Shape = tuple[LineContent | None, tuple[str, ...], int]
"""A line's parent, its words without digits, and the number of its values."""


def shuffled_lines(
    merged: str, one: str, two: str, joined: Sequence[CheckedLine]
) -> set[int]:
    """Return the numbers of the `joined` lines in which a word has lost both its
    neighbours. Cells and settings have no neighbours that matter.
    """
    if not joined:
        return set()
    written, lines = {*_pairs(one), *_pairs(two)}, merged.split("\n")
    found = set()
    for each in joined:
        line = lines[each.number]
        if "|" not in line and not each.content.key:
            kept = [pair in written for pair in pairwise(("", *words_in(line), ""))]
            if not all(map(any, pairwise(kept))):
                found.add(each.number)
    return found


def _pairs(text: str) -> Iterator[tuple[str, str]]:
    """Yield the neighbouring words of a text, across line ends and with them."""
    lines = [words_in(each) for each in text.split("\n")]
    yield from pairwise(chain.from_iterable(lines))
    for words in filter(None, lines):
        yield from (("", words[0]), (words[-1], ""))


def rival_values(
    result: Sequence[CheckedLine], versions: Iterable[Sequence[CheckedLine]]
) -> list[list[int]]:
    """Return the numbers of each two lines that differ only in one value.

    If a version has two lines of their kind, they are entries of a series.
    """
    pairs = {
        shape: lines
        for shape, lines in _by_shape(result).items()
        if len(lines) == 2 and _differ_once(*(each.content for each in lines))
    }
    for version in versions if pairs else ():
        series = Counter[tuple[str, ...]]()
        for (_, words, _), lines in _by_shape(version).items():
            series[words] += len(lines)
        pairs = {shape: each for shape, each in pairs.items() if series[shape[1]] < 2}
    return [[each.number for each in lines] for lines in pairs.values()]


def _by_shape(lines: Iterable[CheckedLine]) -> dict[_Shape, list[CheckedLine]]:
    found = defaultdict[_Shape, list[CheckedLine]](list)
    for line in lines:
        words = line.content.words
        others = tuple(each for each in words if not each[0].isdigit())
        if _LEAST_WORDS <= len(others) < len(words) and not line.is_heading:
            parent = line.parent.content if line.parent else None
            found[parent, others, len(words)].append(line)
    return found


def _differ_once(one: LineContent, two: LineContent) -> bool:
    return (Counter(one.words) - Counter(two.words)).total() == 1
