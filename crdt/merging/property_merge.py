"""Merges two values of a note's property, and two front matters, with their base.

Rules of this file:
1. Lists and texts of several lines merge as lines do. Mappings merge name by name.
2. A value wins against an empty one, and against its removal.
3. Of two times at which a program says that the note changed, the later one counts.
4. Two links become a list of both.
5. Two other values conflict: the first one stays, and the caller keeps the second.
"""

import re
from collections import Counter
from collections.abc import Mapping
from typing import Any, Final, NamedTuple

import msgspec

from crdt.graph.records import is_same
from crdt.merging.text_merge import merge_texts, merged_cleanly
from crdt.yjs.text_difference import lines_of

ABSENT: Final = msgspec.UNSET
"""The value of a property that a note does not have."""
_TIME: Final = re.compile(r"\d{4}-\d\d-\d\d(?:[T ][\d:.+Z -]*)?|\d{10,13}")
_CHANGED: Final = re.compile(r"modif|updat|edited|changed|lastmod", re.IGNORECASE)
_CREATED: Final = re.compile(r"created", re.IGNORECASE)
_LINK: Final = re.compile(r"\[\[[^\]]+\]\]")
_NAME: Final = re.compile(r"[^\s#-][^:\n]*(?=:)")


class MergedValue(NamedTuple):
    """The result of a merge."""

    value: Any
    has_conflict: bool = False
    """Whether something of the second value is not in it."""


def merge_values(name: str, base: Any, one: Any, two: Any) -> MergedValue:
    """Return a property with the changes of both sides."""
    if _equal(base, two) or _equal(one, two):
        return MergedValue(one)
    if _equal(base, one):
        return MergedValue(two)
    if _is_empty(one) or _is_empty(two):
        return MergedValue(one if _is_empty(two) else two)
    if isinstance(one, dict) and isinstance(two, dict):
        return _merged_mapping(base if isinstance(base, dict) else {}, one, two)
    if isinstance(one, list) or isinstance(two, list):
        return MergedValue(_merged_list(*map(_as_list, (base, one, two))))
    return _merged_scalar(name, base, one, two)


def merge_fronts(base: str, one: str, two: str) -> str:
    """Return a front matter, with its fences, that has the lines of both sides.

    Where the lines of one property conflict, those of `one` stay. The value is in the
    metadata, and who writes the note puts it in.
    """
    clean = merged_cleanly(base, one, two)
    if clean is not None and _has_each_name_once(clean):
        return clean
    if not one or not two:
        return one or two
    before, first, second = map(_entries, (base, one, two))
    names = merge_texts(
        *("".join(f"{n}\n" for n in e) for e in (before, first, second))
    )
    order = dict.fromkeys(("", *names.text.split("\n"), *first, *second))
    found = (
        _merged_entry(*(each.get(name, "") for each in (before, first, second)))
        for name in order
    )
    lines = lines_of(one)
    return "".join((lines[0], *found, lines[-1]))


def _equal(one: Any, two: Any) -> bool:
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


def _merged_list(*versions: list[Any]) -> list[Any]:
    """Return the entries of both; one that both added is there once."""
    written = [[msgspec.json.encode(entry) for entry in each] for each in versions]
    entries = list(dict.fromkeys(entry for each in written for entry in each))
    numbers = {entry: number for number, entry in enumerate(entries)}
    texts = ("".join(f"{numbers[entry]}\n" for entry in each) for each in written)
    left, found = Counter(written[1]) | Counter(written[2]), []
    for line in merge_texts(*texts).text.split():
        entry = entries[int(line)]
        left[entry] -= 1
        if left[entry] >= 0:
            found.append(msgspec.json.decode(entry))
    return found


def _merged_scalar(name: str, base: Any, one: Any, two: Any) -> MergedValue:
    are_times = all(_TIME.fullmatch(str(each)) for each in (one, two))
    if are_times and _CHANGED.search(name):
        return MergedValue(max(one, two, key=str))
    if are_times and _CREATED.search(name):
        return MergedValue(min(one, two, key=str))
    if all(_LINK.fullmatch(str(each)) for each in (one, two)):
        return MergedValue([one, two])
    are_texts = all(isinstance(each, str) for each in (base, one, two))
    clean = merged_cleanly(base, one, two) if are_texts else None
    return MergedValue(one, has_conflict=True) if clean is None else MergedValue(clean)


def _has_each_name_once(front: str) -> bool:
    names = [name[0] for line in lines_of(front) if (name := _NAME.match(line))]
    return len(names) == len(set(names))


def _entries(front: str) -> dict[str, str]:
    """Return the lines of each property; those before the first have no name."""
    found: dict[str, list[str]] = {}
    name = ""
    for line in lines_of(front)[1:-1]:
        name = named[0] if (named := _NAME.match(line)) else name
        found.setdefault(name, []).append(line)
    return {name: "".join(lines) for name, lines in found.items()}


def _merged_entry(base: str, one: str, two: str) -> str:
    clean = merged_cleanly(base, one, two)
    if clean is not None and _has_each_name_once(clean):
        return clean
    if not one or not two:
        return one or two
    name = one.partition(":")[0]
    if _CHANGED.search(name) or _CREATED.search(name):  # the time that counts
        return max(one, two) if _CHANGED.search(name) else min(one, two)
    first, second = lines_of(one), lines_of(two)
    signs = {line[: line.find("- ") + 2] for line in (*first[1:], *second[1:])}
    is_list = first[0] == second[0] and [each.strip() for each in signs] == ["-"]
    return merge_texts(base or first[0], one, two).text if is_list else one
