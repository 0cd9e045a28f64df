"""Merges two edits of one line by words.

Rule: no word and no link comes out that nobody wrote, or more often than they did.
If that cannot be avoided, the line is not merged.
"""

import re
from collections import Counter
from collections.abc import Sequence
from typing import Final

from crdt.merging.regions import Region, regions, settled
from crdt.yjs.text_difference import words_of

_MAX_CHARACTERS: Final = 64 * 1024
_PIECE: Final = re.compile(r"(?:!?\[[^\]\n]{0,999}\]+(?:\([^)\n]{0,999}\))?|\S)+|\s+")
"""What stands between spaces. A link or a box to tick is one piece with its spaces."""
_LINK: Final = re.compile(r"\[\[[^\]\n]{0,999}\]{0,2}|\]\([^)\n]{0,999}\)")
_FEW: Final = 5
"""Three words with their spaces. If both replaced more, both lines stay."""
_BRACKET: Final = re.compile(r"[\[\]|]")


def merged_line(base: str, one: str, two: str) -> str | None:
    """Return a line with both edits, None if both lines have to stay.

    If both replaced the same few words, the new ones stand side by side.
    """
    if len(one) + len(two) > _MAX_CHARACTERS:
        return None
    before, *after = map(_units, (base, one, two))
    most = before + (after[0] - before) + (after[1] - before)
    for split in (words_of, _PIECE.findall):
        merged = _merged(*map(split, (base, one, two)), is_spaced=split is not words_of)
        if merged and _units(merged) <= most:
            return merged
    return None


def _units(line: str) -> Counter[str]:
    """Count the words and links of a line."""
    words = (each for each in words_of(line) if each[0].isalnum())
    return Counter((*words, *_LINK.findall(line)))


def _merged(base: list[str], *sides: list[str], is_spaced: bool) -> str | None:
    parts: list[str] = []
    for region in regions(base, sides):
        found = settled(region, sides)
        if found is None:
            one, two = (sides[n][e.start : e.stop] for n, e in enumerate(region.sides))
            is_few = len(region.base) < min(len(base) - 1, _FEW + 1)
            found = _longer(one, two) or _in_turn(base, sides, region)
            if found is None and is_spaced and is_few:
                found = _side_by_side(one, two)
        if found is None:
            return None
        parts += found
    return "".join(parts)


def _longer(one: list[str], two: list[str]) -> list[str] | None:
    """Return the words of who wrote the same as the other, and then went on."""
    shorter, longer = sorted((one, two), key=len)
    return longer if longer[: len(shorter)] == shorter else None


def _in_turn(
    base: list[str], sides: Sequence[list[str]], region: Region
) -> list[str] | None:
    """Return the words with both edits, if these only touch each other."""
    edits = sorted(
        (hunk.start, hunk.end, sides[side][hunk.new_start : hunk.new_end])
        for side in (0, 1)
        for hunk in region.hunks[side]
    )
    found, at, before = list[str](), region.base.start, None
    for start, end, words in edits:
        if start < at or (start, end) == before:
            return None
        found += (*base[at:start], *words)
        at, before = end, (start, end)
    return [*found, *base[at : region.base.stop]]


def _side_by_side(one: list[str], two: list[str]) -> Sequence[str] | None:
    """Return the words of both; what they begin and end with is there once."""
    shorter = min(len(one), len(two))
    head = next((at for at in range(shorter) if one[at] != two[at]), shorter)
    rest = shorter - head
    tail = next((at for at in range(rest) if one[-1 - at] != two[-1 - at]), rest)
    first, second = ("".join(each[head : len(each) - tail]) for each in (one, two))
    if _BRACKET.search(first) and _BRACKET.search(second):
        return None
    is_joined = first[-1:].strip() and second[:1].strip()
    return [*one[:head], first, " " * bool(is_joined), second, *one[len(one) - tail :]]
