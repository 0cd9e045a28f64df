"""Gives all list items the same markers for a merge, and then their own again.

Rule: this applies only if a side has renumbered items or changed their bullets. A
number outside a list, as in `3. Mai 2026`, is content.
"""

import re
from collections import defaultdict
from collections.abc import Container, Iterator, Sequence
from itertools import pairwise
from typing import Final, NamedTuple

from crdt.merging.blocks import BlockKind, markdown_blocks
from crdt.yjs.text_difference import lines_of

_ITEM: Final = re.compile(
    r"((?:[ \t]*+> ?)*+[ \t]*+)([-*+]|\d{1,9}[.)])([ \t].*)", re.DOTALL
)
_RULE: Final = re.compile(r"[\s>]*+([-*])(?:\s*+\1){2,}\s*")
_BOX: Final = re.compile(r"\[.\]")


class _Item(NamedTuple):
    line: int
    start: str
    marker: str
    rest: str

    @property
    def number(self) -> int | None:
        return int(self.marker[:-1]) if len(self.marker) > 1 else None

    def with_marker(self, marker: str) -> str:
        return self.start + marker + self.rest

    @property
    def plain(self) -> str:
        return self.with_marker("-" if self.number is None else "1.")


class ListMarkers:
    """Three versions of a text whose bullets are all `-`, and whose numbers are 1."""

    def __init__(self, bodies: Sequence[str]) -> None:
        """`bodies` are the base and both sides, with their last lines terminated."""
        lists = [[*filter(_is_layout, _lists(each))] for each in bodies]
        self._markers = [defaultdict[str, list[str]](list) for _ in bodies]
        """For each version, the markers of the items that have a plain form."""
        self._firsts: dict[str, _Item] = {}
        """For each plain item of a list in which a side counts up, its first item."""
        lines = [lines_of(each) for each in bodies]
        for version, own in enumerate(lists):
            for items in own:
                for each in items:
                    self._markers[version][each.plain].append(each.marker)
                    lines[version][each.line] = each.plain
                if version and len(items) > 1 and _counts_up(items):
                    self._firsts |= {each.plain: items[0] for each in items}
        base, *sides = map(_markers_by_wording, lists)
        self._is_used = any(
            base[wording].isdisjoint(side[wording])
            for side in sides
            for wording in base.keys() & side.keys()
        )
        self.texts: Final = [*map("".join, lines)] if self._is_used else [*bodies]

    def restored(self, body: str, disputed: Container[int] = ()) -> list[str]:
        """Return the lines of a merged text with their markers.

        `disputed` are the numbers of the lines that only a conflict's second side has.
        """
        lines, seen = lines_of(body), defaultdict[str, int](int)
        for items in _lists(body) if self._is_used else ():
            written = []
            for each in items:
                written.append(self._written(lines[each.line], seen[each.rest]))
                seen[each.rest] += 1
            if not any(map(any, written)):
                continue
            first = next(filter(None, (self._firsts.get(e.plain) for e in items)), None)
            start = (first and first.number) or 0
            count = start - 1
            for each, marker in zip(items, _merged_markers(written), strict=True):
                count += each.line not in disputed
                number = first and f"{max(count, start)}{first.marker[-1]}"
                lines[each.line] = each.with_marker(number or marker)
        return lines

    def of_side(self, line: str, side: int) -> str:
        """Return a line of a conflict with the marker that its side gave it."""
        item, own = _item(0, line), self._written(line, 0)[1 + side]
        return item.with_marker(own) if self._is_used and item and own else line

    def _written(self, line: str, repeat: int) -> list[str]:
        """Return the marker of an item in each version; empty if one lacks it."""
        found = (each.get(line, [""]) for each in self._markers)
        return [each[min(repeat, len(each) - 1)] for each in found]


def _item(number: int, line: str) -> _Item | None:
    found = _ITEM.fullmatch(line)
    return (
        _Item(number, *found.groups()) if found and not _RULE.fullmatch(line) else None
    )


def _lists(body: str) -> Iterator[list[_Item]]:
    """Yield the items of each list. A nested list is one of its own."""
    lines, at, open_lists = lines_of(body), 0, list[list[_Item]]()
    for block in markdown_blocks(body):
        while lines[at].isspace():
            at += 1
        is_line = block.kind in (BlockKind.ITEM, BlockKind.QUOTE)
        item = _item(at, block.text) if is_line else None
        depth = len(lines[at]) - len(lines[at].lstrip(" \t>"))
        is_lazy = block.kind is BlockKind.TEXT and not block.before
        while open_lists and not is_lazy:
            last = open_lists[-1][-1]
            is_sibling = item and (item.number is None) == (last.number is None)
            if len(last.start) < depth or (len(last.start) == depth and is_sibling):
                break
            yield open_lists.pop()
        if item and open_lists and len(open_lists[-1][-1].start) == depth:
            open_lists[-1].append(item)
        elif item:
            open_lists.append([item])
        at += block.text.count("\n")
    yield from reversed(open_lists)


def _counts_up(items: Sequence[_Item]) -> bool:
    numbers = [each.number for each in items]
    return all(a is not None and b == a + 1 for a, b in pairwise(numbers))


def _is_layout(items: Sequence[_Item]) -> bool:
    """Whether a list has bullets, or numbers that only count its items."""
    numbers = [each.number for each in items if each.number is not None]
    if len(numbers) > 1 and _counts_up(items):
        return True
    return not numbers or (numbers[0] <= 1 and max(numbers) <= 2 * len(numbers))


def _markers_by_wording(lists: Sequence[Sequence[_Item]]) -> dict[str, set[str]]:
    found = defaultdict[str, set[str]](set)
    for each in (item for items in lists for item in items):
        found[_BOX.sub("", each.plain)].add(each.marker)
    return found


def _merged_markers(written: Sequence[Sequence[str]]) -> Iterator[str]:
    """Yield the markers of a list, from those that each version has for each item.

    A side's new bullet is also for the items that the other side has added or edited.
    """
    changes = {
        base: side
        for base, *sides in written
        for side in reversed(sides)
        if len(base) == len(side) == 1 and side != base
    }
    marker = next(filter(None, (each for own in written for each in own[::-1])))
    for base, *sides in written:
        changed = (each for each in sides if each != base)
        marker = next(filter(None, (*changed, base)), marker)
        yield marker if base else changes.get(marker, marker)
