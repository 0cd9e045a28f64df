"""Writes merged blocks as a text: the empty lines between them, and their conflicts."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import accumulate, pairwise, product, starmap
from typing import Final, NamedTuple

from crdt.merging.additions import BlockPair
from crdt.merging.blocks import BlockKind, TextBlock
from crdt.merging.results import MergedText, TextConflict, concatenated

_NUMBER: Final = re.compile(r"^(\s+)\d+")
_ALWAYS_TIGHT: Final = BlockKind.ROW, BlockKind.CODE


class MergedBlock(NamedTuple):
    """A block of the result."""

    content: MergedText
    sources: BlockPair
    base: TextBlock | None = None
    conflict: TextBlock | None = None
    """If the block is one side of a conflict, the block that serves as its group id."""

    @property
    def source(self) -> TextBlock:
        """The original block, from the first side that has it."""
        return next(filter(None, self.sources))


def laid_out(blocks: Sequence[MergedBlock], empty_line: str) -> MergedText:
    """Return the text of the blocks, without empty lines at its ends."""
    gaps = ["", *(_gap(*pair, empty_line) for pair in pairwise(blocks)), ""]
    spaced = [*zip(gaps, (each.content for each in blocks), strict=False)]
    merged = concatenated(part for each in spaced for part in each)
    starts = [*accumulate((len(gap) + len(e.text) for gap, e in spaced), initial=0)]
    conflicts = [*merged.conflicts]
    for first, last in _conflict_spans(blocks):
        start, end = starts[first] + len(gaps[first]), starts[last + 1]
        sides = [_side(blocks[first : last + 1], side, empty_line) for side in (0, 1)]
        before, after = gaps[first], gaps[last + 1]
        if all(sides):
            before = after = ""
        elif first == 0 or (len(after) < len(before) and last + 1 < len(blocks)):
            before = ""  # one of the two gaps goes with the passage
        else:
            after = ""
        start, end = start - len(before), end + len(after)
        one, two = (each and before + each + after for each in sides)
        conflicts.append(TextConflict(start, merged.text[start:end], (one, two)))
    return MergedText(merged.text, conflicts=tuple(sorted(conflicts)))


def with_first_numbers(blocks: Sequence[MergedBlock]) -> Iterator[MergedBlock]:
    """Renumber to 1 each item that the merge put first in a list; Markdown would
    otherwise read it as text.
    """
    yield from blocks[:1]
    for above, block in pairwise(blocks):
        upper, lower = above.source, block.source
        is_first = lower.depth - upper.depth >= (upper.kind is BlockKind.ITEM) * 2
        are_neighbours = any(
            one
            and two
            and one.index + 1 == two.index
            and two.text == block.content.text
            for one, two in zip(above.sources, block.sources, strict=True)
        )
        is_tight = upper.kind in (BlockKind.ITEM, BlockKind.TEXT) and not lower.before
        if (
            lower.kind is BlockKind.ITEM
            and is_first
            and is_tight
            and not are_neighbours
        ):
            text = _NUMBER.sub(r"\g<1>1", block.content.text)
            yield block._replace(content=block.content._replace(text=text))
        else:
            yield block


def _conflict_spans(blocks: Sequence[MergedBlock]) -> Iterator[tuple[int, int]]:
    """Yield the first and last block index of each conflict, joining overlaps."""
    places = defaultdict[TextBlock | None, list[int]](list)
    for at, block in enumerate(blocks):
        places[block.conflict].append(at)
    first = last = -1
    for at, block in enumerate(blocks):
        if block.conflict is not None:
            first = at if at > last else first
            last = max(last, places[block.conflict][-1])
            if at == last:
                yield first, last


def _side(blocks: Sequence[MergedBlock], side: int, empty_line: str) -> str:
    kept = [e for e in blocks if e.conflict is None or e.sources[side] is not None]
    return laid_out([each._replace(conflict=None) for each in kept], empty_line).text


def _gap(above: MergedBlock, below: MergedBlock, empty_line: str) -> str:
    """Return the empty lines between two blocks."""
    written = [
        lower.before or ""
        for upper, lower in zip(above.sources, below.sources, strict=True)
        if upper and lower and upper.index + 1 == lower.index
    ]
    if written:
        is_unchanged = below.base is not None and written[0] == below.base.before
        return written[-1] if is_unchanged else written[0]
    # The two blocks are adjacent on neither side.
    afters = [each.after for each in above.sources if each]
    befores = [each.before for each in below.sources if each]
    known = [each for each in (*afters, *befores) if each is not None]
    upper, lower = above.source, below.source
    if _are_in_one_list(upper, lower):
        return _list_gap(upper, lower)
    pairs = product(filter(None, above.sources), filter(None, below.sources))
    if upper.kind in _ALWAYS_TIGHT or all(starmap(_continues_paragraph, pairs)):
        return min(known, key=len, default="")
    # At the end of a text, only the gap on its other side marks a block as a paragraph.
    outer = (upper.after, upper.before), (lower.before, lower.after)
    known += (other or "" for inner, other in outer if inner is None)
    gap = max(known, key=len)
    return gap or empty_line * _would_join(upper, lower)


def _are_in_one_list(upper: TextBlock, lower: TextBlock) -> bool:
    is_in_list = any(e.kind is BlockKind.ITEM for e in (upper, *upper.ancestors()))
    return bool(lower.property_name) or (is_in_list and lower.kind is BlockKind.ITEM)


def _list_gap(upper: TextBlock, lower: TextBlock) -> str:
    """Return no gap, unless the list has empty lines between its items."""
    gaps = upper.after, lower.before, upper.before, lower.after
    is_loose = upper.is_in_loose_list or lower.is_in_loose_list
    return min((e for e in gaps if e is not None), key=len, default="") * is_loose


def _continues_paragraph(upper: TextBlock, lower: TextBlock) -> bool:
    """Whether two blocks extend one paragraph: both lack an empty line above, or both
    below.
    """
    if upper.kind is not lower.kind or _would_join(upper, lower):
        return False
    return upper.before == lower.before == "" or upper.after == lower.after == ""


def _would_join(upper: TextBlock, lower: TextBlock) -> bool:
    """Whether a block would become a part of the one directly above it."""
    if BlockKind.TABLE in (upper.kind, lower.kind):
        return True
    if upper.kind is lower.kind is BlockKind.QUOTE:
        return lower.parent is None or lower.parent.kind is not BlockKind.QUOTE
    is_underline = len(lower.key) > 1 and not lower.key.strip("-=")
    return is_underline and upper.kind is BlockKind.TEXT
