"""Matches the items of an edited list property with their former versions."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Any, Final

import msgspec

from crdt.merging.line_difference import hunks

_MAX_COMPARISONS: Final = 40_000


def item_text(item: Any) -> str:
    """Return an item as JSON, which is equal for equal items."""
    return msgspec.json.encode(item).decode()


def first_field(item: Any) -> str:
    """Return a mapping's identifying first field as JSON; empty for other items."""
    return next(iter(_parts(item)), "") if isinstance(item, dict) else ""


def item_versions(base: Sequence[Any], side: Sequence[Any]) -> dict[int, int]:
    """Map the base index of each kept or edited item to its index in `side`.

    Items are matched by equality, else by shared fields or words, else by position.
    """
    old, new = ([*map(item_text, each)] for each in (base, side))
    changed = hunks(old, new)
    olds = [at for each in changed for at in range(each.start, each.end)]
    news = [at for each in changed for at in range(each.new_start, each.new_end)]
    kept = sorted({*range(len(old))} - {*olds}), sorted({*range(len(new))} - {*news})
    candidates = [*zip(*kept, strict=True)]
    places = defaultdict[str, list[int]](list)
    for there in reversed(news):
        places[new[there]].append(there)
    candidates += ((at, places[old[at]].pop()) for at in olds if places[old[at]])
    if len(olds) * len(news) <= _MAX_COMPARISONS:
        candidates += _similar({e: base[e] for e in olds}, {e: side[e] for e in news})
    for start, end, new_start, new_end in changed:
        candidates += zip(range(start, end), range(new_start, new_end), strict=False)
    versions, taken = dict[int, int](), set[int]()
    for at, there in candidates:
        if at not in versions and there not in taken:
            versions[at] = there
            taken.add(there)
    return versions


def _similar(olds: dict[int, Any], news: dict[int, Any]) -> list[tuple[int, int]]:
    """Return the indexes of items that share fields or words, the most alike first."""
    ones, twos = (
        [(at, first_field(item), {*_parts(item)}) for at, item in each.items()]
        for each in (olds, news)
    )
    scored = sorted(
        (name != other, -len(parts & others), at, there)
        for at, name, parts in ones
        for there, other, others in twos
        if parts & others
    )
    return [(at, there) for *_, at, there in scored]


def _parts(item: Any) -> list[str]:
    if isinstance(item, dict):
        return [*map(item_text, item.items())]
    return [*map(item_text, item)] if isinstance(item, list) else str(item).split()
