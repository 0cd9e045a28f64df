"""Merges two values of a note's property with their base.

Rules of this file:
1. Lists merge by items, texts by lines, and mappings name by name. Two edits of one
   item merge like two values.
2. A value wins against an empty one, and against its removal.
3. Of two modification timestamps, the later one wins.
4. Two links become a list of both.
5. Any other two values conflict: the first one stays, and the caller keeps the second.
"""

import re
from collections.abc import Mapping
from typing import Any, Final, NamedTuple

import msgspec

from crdt.graph.records import is_same
from crdt.merging.list_items import first_field, item_text, item_versions
from crdt.merging.merge_check import doubtful_lines
from crdt.merging.regions import merged_cleanly, merged_items
from crdt.properties.days import read_day, read_time

ABSENT: Final = msgspec.UNSET
"""The value of a property that a note does not have."""
_YEAR: Final = re.compile(r"(?<!\d)(?:19|20)\d\d(?!\d)")
_CLOCK: Final = re.compile(r"\d\d?:\d\d[\d:.]{0,13}(?: ?\S{1,12}){0,2}$")
_LONGEST_TIME: Final = 64
_CHANGED: Final = re.compile(r"modif|updat|edited|changed|lastmod", re.IGNORECASE)
_CREATED: Final = re.compile(r"creat(?:ed|ion)", re.IGNORECASE)
_LINK: Final = re.compile(r"\[\[[^\]]+\]\]")
_SETS: Final = "tags", "aliases", "cssclasses"
_TAG: Final = re.compile(r"[^\s\d]+")


class MergedValue(NamedTuple):
    """The result of a merge."""

    value: Any
    has_conflict: bool = False
    """Whether part of the second side's value was left out."""


def merge_values(name: str, base: Any, one: Any, two: Any) -> MergedValue:
    """Return a property with the changes of both sides."""
    if is_equal(base, two) or is_equal(one, two):
        return MergedValue(one)
    if is_equal(base, one):
        return MergedValue(two)
    if _is_empty(one) or _is_empty(two):
        return MergedValue(one if _is_empty(two) else two)
    if isinstance(one, dict) and isinstance(two, dict):
        return _merged_mapping(base if isinstance(base, dict) else {}, one, two)
    if isinstance(one, list) or isinstance(two, list):
        return _merged_list(name, *map(_as_list, (base, one, two)))
    return _merged_scalar(name, base, one, two)


def winning_time(name: str, one: Any, two: Any) -> Any | None:
    """Return the winner of two plugin timestamps; None for other values."""
    if not _CHANGED.search(name) and not _CREATED.search(name):
        return None
    if max(len(str(one)), len(str(two))) > _LONGEST_TIME:
        return None
    choose = max if _CHANGED.search(name) else min
    for read in (_exact_time, _rough_time):
        first, second = read(str(one)), read(str(two))
        if first and second:
            return one if choose(first, second) == first else two
    return None


def _exact_time(text: str) -> tuple[int, ...]:
    time_ms = read_time(text)
    is_bare = read_day(text.strip("[]")) or text.isdecimal() or _CLOCK.search(text)
    return (time_ms,) if time_ms is not None and is_bare else ()


def _rough_time(text: str) -> tuple[int, ...]:
    """Return a sort key for a time in any format, reliable only within one month."""
    year, clock = _YEAR.search(text), _CLOCK.search(text)
    if year is None or clock is None:
        return ()
    day, time = (
        [*map(int, re.findall(r"\d+", each))]
        for each in (text[: clock.start()], clock[0])
    )
    if half := re.search(r"([ap])\.?m\b", clock[0].lower()):
        time[0] = time[0] % 12 + 12 * (half[1] == "p")
    return int(year[0]), *day, *time


def is_equal(one: Any, two: Any) -> bool:
    """Whether two values are the same; either may be `ABSENT`."""
    return one is two if ABSENT in (one, two) else is_same(one, two)


def _is_empty(value: Any) -> bool:
    if isinstance(value, list):
        return all(each in (None, "") for each in value)
    return value in (ABSENT, None, "", {})


def _as_list(value: Any) -> list[Any]:
    if _is_empty(value):
        return []
    return value if isinstance(value, list) else [value]


def _merged_mapping(*versions: Mapping[str, Any]) -> MergedValue:
    merged = {
        name: merge_values(name, *(each.get(name, ABSENT) for each in versions))
        for name in {**versions[1], **versions[2]}
    }
    return MergedValue(
        {name: each.value for name, each in merged.items() if each.value is not ABSENT},
        any(each.has_conflict for each in merged.values()),
    )


def _merged_list(name: str, *versions: list[Any]) -> MergedValue:
    """Merge two lists item by item. An item that both sides added appears once."""
    base, one, two = versions
    lists = [[*map(item_text, each)] for each in versions]
    ones, twos = item_versions(base, one), item_versions(base, two)
    has_conflict = False
    for at in ones.keys() & twos.keys():
        items = base[at], one[ones[at]], two[twos[at]]
        if name not in _SETS and not all(map(_is_name, items[1:])):
            merged = _merged_item(name, *items)
            has_conflict |= merged.has_conflict
            for texts, index in zip(lists, (at, ones[at], twos[at]), strict=True):
                texts[index] = item_text(merged.value)
    return MergedValue([*map(msgspec.json.decode, merged_items(*lists))], has_conflict)


def _is_name(item: Any) -> bool:
    """Whether an item is a link or a tag, which is replaced and never edited."""
    return isinstance(item, str) and bool(_LINK.fullmatch(item) or _TAG.fullmatch(item))


def _merged_item(name: str, base: Any, one: Any, two: Any) -> MergedValue:
    """Merge two edits of a list item. Mappings conflict if first fields differ."""
    are_edited = len({*map(item_text, (base, one, two))}) == 3
    if are_edited and first_field(one) != first_field(two):
        return MergedValue(one, has_conflict=True)
    return merge_values(name, base, one, two)


def _merged_scalar(name: str, base: Any, one: Any, two: Any) -> MergedValue:
    if (time := winning_time(name, one, two)) is not None:
        return MergedValue(time)
    if all(_LINK.fullmatch(str(each)) for each in (one, two)):
        return MergedValue([one, two])
    are_texts = all(isinstance(each, str) for each in (base, one, two))
    clean = merged_cleanly(base, one, two) if are_texts else None
    if clean is None or doubtful_lines(base, one, two, clean):
        return MergedValue(one, has_conflict=True)
    return MergedValue(clean)
