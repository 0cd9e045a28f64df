"""Merges lines such as Logseq's `id:: …`, of which a block can have only one."""

from collections.abc import Iterable
from typing import Final

from crdt.merging.layout import MergedBlock
from crdt.merging.property_merge import winning_time
from crdt.merging.regions import merged_items
from crdt.merging.results import MergedText, TextConflict, first_of

_LISTS: Final = "tags", "alias"
_DATES: Final = "SCHEDULED", "DEADLINE"
"""Dates that a person wrote; on a conflict, both values stay in the note."""


def merged_property(name: str, base: str, one: str, two: str) -> MergedText:
    """Merge two lines that set the same inline property."""
    before, first, second = (e.partition("::")[2].strip() for e in (base, one, two))
    if one.strip() == two.strip() or (first and not second):
        return MergedText(one)
    if second and not first:
        return MergedText(two)
    if name in _DATES:
        conflict = TextConflict(0, one + two, (one, two))
        return MergedText(one + two, conflicts=(conflict,))
    if name in _LISTS:
        lists = ([*map(str.strip, e.split(","))] for e in (before, first, second))
        start, _, end = one.rpartition(first)
        return MergedText(start + ", ".join(merged_items(*lists)) + end)
    if (time := winning_time(name, first, second)) is not None:
        return MergedText(one if time == first else two)
    return first_of(one, two)


def with_single_properties(blocks: Iterable[MergedBlock]) -> list[MergedBlock]:
    """Merge the two lines of any inline property that both sides added."""
    merged: list[MergedBlock] = []
    places: dict[str, int] = {}
    for block in blocks:
        name = block.source.property_name
        if not name:
            places.clear()
        elif name in places and _are_of_two_sides(merged[places[name]], block):
            first = merged[at := places.pop(name)]
            content = merged_property(name, "", first.content.text, block.content.text)
            merged[at] = MergedBlock(content, first.sources)
            continue
        else:
            places[name] = len(merged)
        merged.append(block)
    return merged


def _are_of_two_sides(one: MergedBlock, two: MergedBlock) -> bool:
    return not any(a and b for a, b in zip(one.sources, two.sources, strict=True))
