"""Flattens Obsidian's tree of bookmarks for a merge, and rebuilds it.

Rules of this file:

1. A bookmark or group is identified by its type and its time of creation, which stay
   when it is renamed or moved. If several have the same time, their targets count too.
2. The order is never a conflict: the side that changed it wins.
3. A bookmark whose group is gone moves to the top level.
"""

import json
from collections import Counter
from collections.abc import Callable, Iterator, Sequence, Set
from typing import Any, Final, TypeGuard

type Bookmark = dict[str, Any]
type FlatBookmarks = dict[str, dict[str, Any]]
"""Maps each bookmark's key, in file order, to its `fields` and its `group` key."""
_TOP: Final = ""
_TARGET: Final = ("path", "subpath", "query", "url")


def are_bookmarks(value: object) -> TypeGuard[list[Bookmark]]:
    """Whether a value has the form of `items` in `bookmarks.json`."""
    return isinstance(value, list) and all(
        isinstance(each, dict)
        and {"type", "ctime"} <= each.keys()
        and are_bookmarks(each.get("items", []))
        for each in value
    )


def flat_bookmarks(items: list[Bookmark]) -> FlatBookmarks:
    """Flatten a tree of bookmarks and groups into one mapping by key."""
    return _flat(items, _repeated_stamps(items))


def merge_bookmarks(
    base: list[Bookmark],
    one: list[Bookmark],
    two: list[Bookmark],
    merge: Callable[[FlatBookmarks, FlatBookmarks, FlatBookmarks], FlatBookmarks],
) -> list[Bookmark]:
    """Return the tree with the changes of both sides; `merge` merges dictionaries."""
    old, *sides = ({*map(_stamp, _walk(each))} for each in (base, one, two))
    ambiguous = (sides[0] & sides[1] - old).union(
        *map(_repeated_stamps, (base, one, two))
    )
    before, first, second = (_flat(each, ambiguous) for each in (base, one, two))
    merged = merge(before, first, second)
    members: dict[str, set[str]] = {}
    for key in merged:
        members.setdefault(_group_of(key, merged), set()).add(key)

    def tree(group: str) -> list[Bookmark]:
        keys = members.get(group, set())
        known = [e for e in before if e in keys and before[e]["group"] == group]
        orders = [[e for e in side if e in keys] for side in (first, second)]
        # The side that moved a bookmark into this group determines its position.
        placed = [
            [e for e in order if side[e]["group"] == merged[e]["group"]]
            for order, side in zip(orders, (first, second), strict=True)
        ]
        found = [(key, merged[key]["fields"]) for key in _order(known, *placed)]
        return [e | {"items": tree(key)} if "items" in e else e for key, e in found]

    return tree(_TOP)


def _order(base: Sequence[str], one: Sequence[str], two: Sequence[str]) -> list[str]:
    """Return the keys of both sides, each new one after its predecessor."""
    if _is_reordered(base, two) and not _is_reordered(base, one):
        one, two = two, one
    order, at, in_one, in_two = [*one], 0, {*one}, {*two}
    for key in two:
        if key in in_one:
            at = order.index(key) + 1
            continue
        while at < len(order) and order[at] not in in_two:
            at += 1
        order.insert(at, key)
        at += 1
    return order


def _is_reordered(base: Sequence[str], side: Sequence[str]) -> bool:
    common = {*base} & {*side}
    return [e for e in base if e in common] != [e for e in side if e in common]


def _group_of(key: str, bookmarks: FlatBookmarks) -> str:
    """Return the key of a bookmark's group, or `_TOP` if that is gone or inside it."""
    group: str = bookmarks[key]["group"]
    if group not in bookmarks or "items" not in bookmarks[group]["fields"]:
        return _TOP
    above, seen = group, set()
    while above in bookmarks and above not in seen:
        seen.add(above)
        above = bookmarks[above]["group"]
    return _TOP if key in seen else group


def _flat(items: list[Bookmark], ambiguous: Set[str]) -> FlatBookmarks:
    found: FlatBookmarks = {}

    def add(each: Bookmark, group: str) -> None:
        key = _stamp(each)
        if key in ambiguous:
            key += json.dumps([each.get(name) for name in _TARGET])
        while key in found:
            key += "+"
        fields = each | {"items": []} if "items" in each else each
        found[key] = {"fields": fields, "group": group}
        for member in each.get("items", ()):
            add(member, key)

    for each in items:
        add(each, _TOP)
    return found


def _repeated_stamps(items: list[Bookmark]) -> set[str]:
    """Return the stamps (type and creation time) that several bookmarks share, as after
    "Bookmark all tabs".
    """
    return {e for e, count in Counter(map(_stamp, _walk(items))).items() if count > 1}


def _walk(items: list[Bookmark]) -> Iterator[Bookmark]:
    for each in items:
        yield each
        yield from _walk(each.get("items", []))


def _stamp(bookmark: Bookmark) -> str:
    return f"{bookmark['type']} {bookmark['ctime']}"
