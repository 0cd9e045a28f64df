"""Orders the blocks that both sides added in one place.

Rules of this file:
1. Each addition stays contiguous, unless part of the other addition would then end up
   below the wrong heading or item.
2. Equal blocks are deduplicated only if they have the same parent, and the additions
   look like copies of one template. A line that is equal by chance stays in both.
3. A template that both sides inserted into a note, and filled in at the same places,
   stays twice. In a new note, such as a daily note, it appears once.
"""

import heapq
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import Final, NamedTuple

from crdt.merging.blocks import BlockKind, TextBlock, unticked
from crdt.merging.fences import is_data
from crdt.merging.line_difference import equal_places
from crdt.merging.tables import row_key

type BlockPair = tuple[TextBlock | None, TextBlock | None]
"""One block of the result, as each side has it."""
_LABEL: Final = re.compile(r"[^:\uff1a\n]{1,80}[:\uff1a]++[*_]*+")
_PROMPT: Final = re.compile(r".*(?:[:?\uff1a\uff1f]|\*\*)")
_FEW: Final = 3
_MOST: Final = 0.6


class _Branch(NamedTuple):
    """A block with the added blocks below it."""

    head: TextBlock
    below: list[TextBlock]
    side: int

    def pairs(self) -> Iterator[BlockPair]:
        for block in (self.head, *self.below):
            yield (None, block) if self.side else (block, None)


def united(
    one: Sequence[TextBlock],
    two: Sequence[TextBlock],
    *,
    first: int = 0,
    is_new_note: bool = False,
) -> list[BlockPair]:
    """Merge the blocks that two sides added in one place. The side `first` leads where
    the order is free.
    """
    pairs = [*_aligned(one, two, first, in_template=False)]
    if not _are_interleaved(pairs) or (is_new_note and _begin_alike(pairs)):
        return pairs
    return [*_in_order(_branches(one, 0), _branches(two, 1), first)]


def _are_interleaved(pairs: Sequence[BlockPair]) -> bool:
    """Whether both sides filled in the same template at several places, so that a merge
    would mix their answers.
    """
    own = ([*run] for is_shared, run in groupby(pairs, all) if not is_shared)
    mixed = sum(all(map(any, zip(*run, strict=True))) for run in own)
    return mixed > 1 and sum(map(all, pairs)) < len(pairs) * _MOST


def _begin_alike(pairs: Sequence[BlockPair]) -> bool:
    """Whether the two additions share their first block or their first heading."""
    headings = (e for e in pairs if next(filter(None, e)).kind is BlockKind.HEADING)
    return all(pairs[0]) or all(next(headings, pairs[0]))


def _aligned(
    one: Sequence[TextBlock], two: Sequence[TextBlock], first: int, *, in_template: bool
) -> Iterator[BlockPair]:
    ones, twos = _branches(one, 0), _branches(two, 1)
    start = other_start = 0
    for at, other in _matches(ones, twos, in_template=in_template):
        yield from _in_order(ones[start:at], twos[other_start:other], first)
        yield ones[at].head, twos[other].head
        yield from _aligned(ones[at].below, twos[other].below, first, in_template=True)
        start, other_start = at + 1, other + 1
    yield from _in_order(ones[start:], twos[other_start:], first)


def are_mostly_equal(one: Sequence[TextBlock], two: Sequence[TextBlock]) -> bool:
    """Whether two passages have too many lines in common for it to be chance."""
    ones, twos = (Counter(e.key for e in side if e.has_words) for side in (one, two))
    shared, shorter = (ones & twos).total(), min(ones.total(), twos.total())
    return shared == shorter > 0 or shared >= max(_FEW, shorter * _MOST)


def filled_in(one: str, two: str) -> str | None:
    """Return the filled-in line if the other one only lacks a tick or a value."""
    for line, empty in ((one, two.rstrip()), (two, one.rstrip())):
        is_answer = _LABEL.fullmatch(empty) and line.startswith(empty)
        if is_answer or unticked(line.rstrip()) == empty:
            return line
    return None


def _branches(blocks: Sequence[TextBlock], side: int) -> list[_Branch]:
    branches: list[_Branch] = []
    for block in blocks:
        if branches and block.depth > branches[-1].head.depth:
            branches[-1].below.append(block)
        else:
            branches.append(_Branch(block, [], side))
    return branches


def _matches(
    ones: Sequence[_Branch], twos: Sequence[_Branch], *, in_template: bool
) -> list[tuple[int, int]]:
    """Return the index pairs of the branches that come from a common template."""
    if not ones or not twos:
        return []
    heads = [each.head for each in ones], [each.head for each in twos]
    if _is_retitled(ones, twos):
        return [(0, 0)]
    equal = _equal_places(*heads)
    is_same = [e.key for e in heads[0]] == [e.key for e in heads[1]]
    if are_mostly_equal(*heads) or (is_same and not ones[0].below):
        return equal
    if heads[0][0].kind is BlockKind.CODE:
        return []
    opening = next((e.index for e in heads[0] if _is_prose(e)), None)
    begin_alike = any(a == b and heads[0][a].index == opening for a, b in equal)
    headings = [[e.key for e in side if e.kind is BlockKind.HEADING] for side in heads]
    share_outline = all(headings) and (
        headings[0][0] in headings[1] or headings[1][0] in headings[0]
    )

    have_settings = any(_is_settings(heads[0][a]) for a, _ in equal)

    def is_anchor(one: _Branch, two: _Branch) -> bool:
        head = one.head
        if head.kind is BlockKind.HEADING:
            return share_outline
        if head.key.startswith("%%"):
            return in_template or begin_alike or have_settings
        if _is_settings(head) or head.property_name:
            return True
        if one.below and [e.key for e in one.below] == [e.key for e in two.below]:
            return True
        is_prompt = bool(one.below or two.below or _PROMPT.fullmatch(head.key))
        return (begin_alike and _is_prose(head)) or (in_template and is_prompt)

    anchors = {(a, b) for a, b in equal if is_anchor(ones[a], twos[b])}
    edges = {(-1, -1), (len(ones), len(twos))} if in_template or begin_alike else set()
    # Equal lines next to a part of the template belong to it. An HTML tag does not:
    # its counterpart may be in both additions.
    found = anchors | edges
    for step in (1, -1):
        for a, b in equal[::step]:
            if (a - step, b - step) in found and not heads[0][a].key.startswith("<"):
                found.add((a, b))
    return sorted(found - edges)


def _is_prose(block: TextBlock) -> bool:
    return block.has_words and not block.key.startswith("<")


def _is_settings(block: TextBlock) -> bool:
    return block.kind is BlockKind.FENCE and block.is_in_comment and is_data(block.text)


def _is_retitled(ones: Sequence[_Branch], twos: Sequence[_Branch]) -> bool:
    """Whether both additions are copies of one whole note, but for their titles."""
    return all(
        len(side) == side[0].head.depth == 1
        and side[0].head.before is None
        and len(side[0].below) >= _FEW
        and side[0].below[-1].after is None
        for side in (ones, twos)
    ) and are_mostly_equal(ones[0].below, twos[0].below)


def _equal_places(*sides: Sequence[TextBlock]) -> list[tuple[int, int]]:
    labels = {e.key for side in sides for e in side if _LABEL.fullmatch(e.key)}
    one, two = ([_unfilled(each, labels) for each in side] for side in sides)
    return equal_places(one, two)


def _unfilled(block: TextBlock, labels: set[str]) -> str:
    """Return a block's comparison key without filled-in values, as in its template."""
    first_line = block.key.partition("\n")[0]
    if block.kind is BlockKind.TABLE:
        return f"{row_key(first_line)}\n"
    if _is_settings(block):
        return f"{first_line}\n"
    if block.kind in (BlockKind.FENCE, BlockKind.CODE, BlockKind.ROW):
        return block.key
    label = _LABEL.match(block.key)
    return label[0] if label and label[0] in labels else unticked(block.key)


def _in_order(
    ones: Sequence[_Branch], twos: Sequence[_Branch], first: int
) -> Iterator[BlockPair]:
    """Yield the blocks of two unrelated additions: deeper branches first, or they would
    get a new parent. The side `first` wins ties.
    """
    sides = [twos, ones] if first else [ones, twos]
    if ones and twos:
        # An empty item of a template goes where the other side has filled it in.
        if sum(map(_is_empty_list, sides)) == 1 and all(
            side[0].head.kind is BlockKind.ITEM for side in sides
        ):
            sides = [side for side in sides if not _is_empty_list(side)]
        sides.sort(key=_position)
    for branch in heapq.merge(*sides, key=lambda each: _rank(each.head)):
        yield from branch.pairs()


def _rank(block: TextBlock) -> tuple[bool, int]:
    """Return a sort key: lines that continue a list item first, then deeper blocks.
    Below a child item, such a line would continue the child.
    """
    in_item = block.parent is not None and block.parent.kind is BlockKind.ITEM
    continues = in_item and block.kind is BlockKind.TEXT and not block.before
    return not continues, -block.depth


def _position(branches: Sequence[_Branch]) -> tuple[int, ...]:
    """Return a sort key that keeps an addition beside the paragraph it continues."""
    first, last = branches[0].head, branches[-1]
    is_open = first.before != "" and (last.head, *last.below)[-1].after == ""
    return -first.depth, -last.head.depth, bool(first.before), is_open


def _is_empty_list(branches: Sequence[_Branch]) -> bool:
    return all(not e.below and e.head.key.strip() in ("-", "- [ ]") for e in branches)
