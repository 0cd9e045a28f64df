"""Joins two versions of a text whose common ancestor is unknown.

Rules of this file:
1. Without a base, nobody can tell an added line from a deleted one. So nothing is
   decided: both versions stay, and each difference is a conflict.
2. In two notes that were created separately, all lines are additions. Only a line that
   looks like an edit of the other note's line is a conflict.
3. Texts are aligned at their headings, then at other blocks; never at an empty line.
4. Every result goes through `merge_check`.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, pairwise, product, starmap
from typing import Final, NamedTuple

from crdt.merging.additions import are_mostly_equal, filled_in
from crdt.merging.blocks import BlockKind, TextBlock, markdown_blocks, plain_blocks
from crdt.merging.conflict_records import differences
from crdt.merging.conflict_tracking import relocated
from crdt.merging.doubtful_passages import disputed_lines, with_doubts
from crdt.merging.fences import is_data
from crdt.merging.front_merge import split_front
from crdt.merging.line_difference import Hunk, equal_places
from crdt.merging.merge_check import doubtful_lines, is_same_line
from crdt.merging.results import (
    MergedText,
    TextConflict,
    concatenated,
    narrowed,
    with_line_end,
)
from crdt.merging.text_merge import merge_texts
from crdt.yjs.text_difference import lines_of

_MOST_PAIRS: Final = 400


class _ExchangedEdits(NamedTuple):
    """Two texts, each with the other's version of the lines that look edited."""

    one: str
    two: str
    is_all: bool
    """Whether there is such a line wherever both texts have lines of their own."""


class _Passage(NamedTuple):
    """Consecutive blocks of one version, and their text with its empty lines."""

    text: str
    blocks: Sequence[TextBlock]

    def cut(self, places: Sequence[tuple[int, int]]) -> Iterator[_Passage]:
        """Yield the passages before, in, between and after ranges of blocks. The empty
        lines around a range are outside it.
        """
        starts, ends = list[int](), [0]
        for block in self.blocks:
            starts.append(self.text.index(block.text, ends[-1]))
            ends.append(starts[-1] + len(block.text))
        edges = [(0, 0)]
        for first, end in places:
            edges += (first, starts[first]), (end, ends[end])
        edges.append((len(self.blocks), len(self.text)))
        for (first, start), (end, stop) in pairwise(edges):
            yield _Passage(self.text[start:stop], self.blocks[first:end])

    def branches(self) -> list[tuple[int, int]]:
        """Return the range of each outermost block with the blocks below it. A note's
        title stands alone.
        """
        parents = {e for e in self.blocks if (e.index, e.depth) != (0, 1)}
        starts = (at for at, e in enumerate(self.blocks) if e.parent not in parents)
        return [*pairwise((*starts, len(self.blocks)))]


def both_versions(one: str, two: str) -> MergedText:
    """Combine two texts: common lines appear once, differences become conflicts."""
    lines, others = (lines_of(with_line_end(each)) for each in (one, two))
    common = "".join(filter({*others}.__contains__, lines))
    if merge_texts(common, one, two).other is not None:  # data, such as a drawing
        return MergedText(one, two)
    (front, body), (other_front, other_body) = map(_parsed, (one, two))
    merged = concatenated(
        (
            _both_fronts(front, other_front),
            *starmap(_both_passages, _aligned(body, other_body)),
        )
    )
    if not merged.conflicts:
        return MergedText(one)
    doubts = doubtful_lines("", one, two, merged.text, disputed_lines(merged))
    return with_doubts(merged, doubts, one, two)


def merge_new_notes(one: str, two: str) -> MergedText:
    """Merge two texts that were created separately under one name.

    They may be two notes from one template, or two copies of a moved file.
    """
    edits = _find_edits(one, two)
    if edits is None:
        return merge_texts("", one, two)
    # The two merges differ only in whose edited lines they have.
    first, second = merge_texts("", one, edits.two), merge_texts("", edits.one, two)
    repeated = _places(first.text) - (_places(one) | _places(edits.two))
    if repeated or first.other is not None or second.other is not None:
        return both_versions(one, two) if edits.is_all else merge_texts("", one, two)
    merged = both_versions(first.text, second.text)
    others = relocated(first.conflicts, first.text, merged.text)
    return merged._replace(conflicts=tuple(sorted((*merged.conflicts, *others))))


def have_edited_lines(one: str, two: str) -> bool:
    """Whether a line of a separately created text looks like an edit of the other's."""
    return _find_edits(one, two) is not None


def _is_edit(line: str, other: str) -> bool:
    is_similar = is_same_line(line, other) and is_same_line(other, line)
    return is_similar and filled_in(line, other) is None


def _parsed(text: str) -> tuple[str, _Passage]:
    front, body = split_front(with_line_end(text))
    return front, _Passage(body, markdown_blocks(body))


def _places(text: str) -> Counter[tuple[str, ...]]:
    """Count the blocks with words, each with the headings and items above it."""
    blocks = (each for each in _parsed(text)[1].blocks if each.has_words)
    return Counter(tuple(e.key for e in (each, *each.ancestors())) for each in blocks)


def _aligned(one: _Passage, two: _Passage) -> Iterator[tuple[_Passage, _Passage]]:
    """Cut two versions into corresponding passages: common blocks, and the rest."""
    for sections in _cut_at_equal(one, two, only_headings=True):
        yield from _cut_at_equal(*sections, only_headings=False)


def _cut_at_equal(
    one: _Passage, two: _Passage, *, only_headings: bool
) -> Iterator[tuple[_Passage, _Passage]]:
    ones, twos = (
        [
            (at, block.key)
            for at, block in enumerate(side.blocks)
            if (block.kind is BlockKind.HEADING if only_headings else block.has_words)
        ]
        for side in (one, two)
    )
    equal = equal_places([key for _, key in ones], [key for _, key in twos])
    places = {(ones[a][0], twos[b][0]) for a, b in equal}
    # Markup without words, such as a rule, is common only next to a common block.
    edges = {(-1, -1), (len(one.blocks), len(two.blocks))}
    spans = pairwise(sorted(places | edges)) if not only_headings else ()
    for (top, other_top), (end, other_end) in spans:
        rest = [*range(top + 1, end)], [*range(other_top + 1, other_end)]
        for at in (0, -1):
            while all(rest) and (
                one.blocks[rest[0][at]].key == two.blocks[rest[1][at]].key
            ):
                places.add((rest[0].pop(at), rest[1].pop(at)))
    return zip(
        one.cut([(a, a + 1) for a, _ in sorted(places)]),
        two.cut([(b, b + 1) for _, b in sorted(places)]),
        strict=True,
    )


def _both_fronts(one: str, two: str) -> MergedText:
    """Return one front matter, with conflicts that hold the other's properties."""
    if one or not two:
        return MergedText(one, conflicts=(*differences(one, two),))
    return MergedText(two, conflicts=(TextConflict(0, two, (one, two)),))


def _both_passages(one: _Passage, two: _Passage) -> MergedText:
    """Return two versions of a passage as a conflict, unless only spacing differs."""
    if one.text.split() == two.text.split():
        return MergedText(one.text)
    if not one.blocks or not two.blocks:
        text = one.text if one.blocks else two.text
    else:
        (top, first, bottom), (other_top, second, other_bottom) = (
            each.cut([(0, len(each.blocks))]) for each in (one, two)
        )
        if (inner := _both_insides(first, second)) is not None:
            return concatenated((top.text, inner, bottom.text))
        text = top.text or other_top.text
        text += _one_after_another(first, second) + (bottom.text or other_bottom.text)
    conflict = narrowed(TextConflict(0, text, (one.text, two.text)))
    sides = (each.split() for each in conflict.sides)
    if one.blocks and two.blocks and conflict.passage.split() != [*chain(*sides)]:
        conflict = TextConflict(0, text, (one.text, two.text))  # blocks stay whole
    return MergedText(text, conflicts=(conflict,))


def _both_insides(one: _Passage, two: _Passage) -> MergedText | None:
    """Combine two versions of one table or fenced block by lines; None for others."""
    if any(len(each.blocks) > 1 or is_data(each.text) for each in (one, two)):
        return None
    first, second = (plain_blocks(lines_of(e.text), BlockKind.CODE) for e in (one, two))
    kinds = {one.blocks[0].kind, two.blocks[0].kind}
    is_table = kinds == {BlockKind.TABLE}
    is_code = kinds == {BlockKind.FENCE} and are_mostly_equal(first, second)
    frame = (0, 1) if is_table else (0, -1)
    if not (is_table or is_code) or any(first[n].key != second[n].key for n in frame):
        return None
    aligned = _aligned(_Passage(one.text, first), _Passage(two.text, second))
    return concatenated(starmap(_both_passages, aligned))


def _one_after_another(*sides: _Passage) -> str:
    """Join two passages. Deeper blocks come first, or they would get a new parent."""
    runs = list[_Passage]()
    for side in sides:
        starts = [0]
        for at, block in enumerate(side.blocks):
            if block.depth < side.blocks[starts[-1]].depth:
                starts.append(at)
        runs += [*side.cut([*pairwise((*starts, len(side.blocks)))])][1::2]
    runs.sort(key=lambda each: -each.blocks[0].depth)
    needs_gap = any(
        (at and block.before) or block.kind is BlockKind.TABLE
        for side in sides
        for at, block in enumerate(side.blocks)
    )
    line_end = "\r\n" if sides[0].text.endswith("\r\n") else "\n"
    return (line_end * needs_gap).join(each.text for each in runs)


def _find_edits(one: str, two: str) -> _ExchangedEdits | None:
    """Return None if no line looks edited, or if the texts share only headings."""
    lines, others = ({*filter(str.strip, each.splitlines())} for each in (one, two))
    if all(line.startswith("#") for line in lines & others):
        return None
    (front, body), (other_front, other_body) = map(_parsed, (one, two))
    ones, twos, has_edits, is_all = [front], [other_front], False, True
    for first, second in _aligned(body, other_body):
        words = first.text.split(), second.text.split()
        is_replaced = all(words) and words[0] != words[1]
        if not is_replaced or (edited := _edited_blocks(first, second)) is None:
            ones.append(first.text)
            twos.append(second.text)
            is_all &= not is_replaced
            continue
        top, own, bottom = first.cut([edited[:2]])
        other_top, other, other_bottom = second.cut([edited[2:]])
        ones += top.text, other.text, bottom.text
        twos += other_top.text, own.text, other_bottom.text
        has_edits = True
    return _ExchangedEdits("".join(ones), "".join(twos), is_all) if has_edits else None


def _edited_blocks(one: _Passage, two: _Passage) -> Hunk | None:
    """Return the ranges from the first to the last branch of two passages that looks
    like an edit of one in the other passage.
    """
    pairs = [
        (*own, *other)
        for own, other in _pairs(one.branches(), two.branches())
        if _is_edited_block(one.blocks[own[0]], two.blocks[other[0]])
    ]
    if not pairs:
        return None
    starts, ends, other_starts, other_ends = zip(*pairs, strict=True)
    return Hunk(min(starts), max(ends), min(other_starts), max(other_ends))


def _is_edited_block(one: TextBlock, two: TextBlock) -> bool:
    if one.begins_section != two.begins_section:
        return False
    lines, others = (
        {e.key for e in plain_blocks(lines_of(each.text), each.kind) if e.has_words}
        for each in (one, two)
    )
    return any(
        starmap(_is_edit, _pairs(sorted(lines - others), sorted(others - lines)))
    )


def _pairs[T](ones: Sequence[T], twos: Sequence[T]) -> Iterable[tuple[T, T]]:
    """Return all pairs; if they are too many, those equally far from an end."""
    if len(ones) * len(twos) <= _MOST_PAIRS:
        return product(ones, twos)
    return chain(*(zip(ones[::by], twos[::by], strict=False) for by in (1, -1)))
