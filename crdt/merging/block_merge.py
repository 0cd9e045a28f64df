"""Merges the blocks of two sides: which ones stay, in which order, and which conflict.

Rules of this file:
1. An edit or an addition follows a block that the other side moved.
2. An edit wins against a removal, and keeps the heading or item above it. That is a
   conflict.
3. If both sides replaced the same blocks differently, both versions stay whole, one
   after the other. That is a conflict, too.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from crdt.merging.additions import BlockPair, are_mostly_equal, united
from crdt.merging.alignment import Alignment, aligned_sides
from crdt.merging.blocks import BlockKind, TextBlock
from crdt.merging.layout import MergedBlock
from crdt.merging.line_difference import Hunk, hunks
from crdt.merging.moves import BlockMoves
from crdt.merging.results import MergedText

type EditMerger = Callable[[TextBlock | None, TextBlock, TextBlock], MergedText | None]
"""Merges two versions of a block, given their base. Returns None if both must stay."""


class _Group(NamedTuple):
    """Overlapping changes of both sides, and the part of the base that they cover."""

    start: int
    end: int
    hunks: tuple[list[Hunk], list[Hunk]]


def merge_blocks(
    versions: Sequence[Sequence[TextBlock]], merge_edits: EditMerger
) -> list[MergedBlock]:
    """Return the merged blocks; `versions` are those of the base and the two sides."""
    return [*_with_whole_paragraphs(_BlockMerge(versions, merge_edits).blocks())]


class _BlockMerge:
    """The state of one three-way merge of blocks."""

    def __init__(
        self, versions: Sequence[Sequence[TextBlock]], merge_edits: EditMerger
    ) -> None:
        self._base, one, two = versions
        self._sides = aligned_sides(self._base, one, two)
        self._merge_edits = merge_edits
        self._is_new_note = [each.depth for each in self._base] in ([], [1])
        self._moves = BlockMoves(self._base, self._sides)
        self._variants = {old: self._find_variants(old) for old in self._base}
        self._elsewhere = self._moves.skipped | {
            block
            for old, both in self._variants.items()
            for side, variants in enumerate(both)
            for block in variants
            if block is not self._sides[side].versions[old]
        }

    def blocks(self) -> Iterator[MergedBlock]:
        at = 0
        for group in _groups(self._sides):
            for old in self._base[at : group.start]:
                yield from self._kept(old)
            yield from self._changed(group)
            at = group.end
        for old in self._base[at:]:
            yield from self._kept(old)
        # The remaining blocks are those that the sides moved below each other.
        for old in [*self._moves.followers]:
            yield from self._followers(old)

    def _find_variants(self, old: TextBlock) -> Sequence[list[TextBlock]]:
        """Return the versions of a block on each side, if both have edited it.

        A side has several if it holds a conflict about this block already.
        """
        edits = [each.versions.get(old, old) for each in self._sides]
        if len({each.key for each in (old, *edits)}) < 3 or "\n" in old.key:
            return ()
        found = []
        for side, edit in zip(self._sides, edits, strict=True):
            variants = [edit]
            for block in side.blocks[edit.index + 1 : edit.index + 8]:
                if not self._is_variant(side, edit, block):
                    break
                variants.append(block)
            found.append(variants)
        return found

    def _is_variant(self, side: Alignment, edit: TextBlock, block: TextBlock) -> bool:
        old = side.origins[edit]
        return (
            block not in side.origins
            and block not in self._moves.skipped
            and old not in self._moves.twice
            and (block.kind, block.depth) == (edit.kind, edit.depth)
            and side.similarity(old, block) >= side.similarity(old, edit) > 0
            and self._merge_edits(old, edit, block) is None
        )

    def _kept(self, old: TextBlock) -> Iterator[MergedBlock]:
        """Yield the merged form of a base block that both sides still have."""
        variants = self._variants[old]
        if any(len(each) > 1 for each in variants):
            yield from self._replaced(*variants)
        else:
            one, two = (each.versions[old] for each in self._sides)
            yield from self._edited(old, one, two)
        yield from self._followers(old)

    def _followers(self, old: TextBlock) -> Iterator[MergedBlock]:
        for pair in self._moves.followers.pop(old, ()):
            side, block = next((n, e) for n, e in enumerate(pair) if e)
            rescued = (
                e for e in (block, *block.ancestors()) if self._is_rescued(side, e)
            )
            yield from self._placed([pair], [None, *rescued][-1])

    def _edited(
        self, old: TextBlock | None, one: TextBlock, two: TextBlock
    ) -> Iterator[MergedBlock]:
        merged = self._merge_edits(old, one, two)
        if merged is None:
            yield _unmerged((one, None), conflict=one)
            yield _unmerged((None, two), conflict=one)
        else:
            yield MergedBlock(merged, (one, two), old)

    def _changed(self, group: _Group) -> Iterator[MergedBlock]:
        """Yield the merged blocks for one group of overlapping changes."""
        written = [self._written(group, side) for side in (0, 1)]
        starts = [own[0].start if own else group.end for own in group.hunks]
        ends = [own[-1].end if own else group.end for own in group.hunks]
        first = int((starts[1], ends[1]) < (starts[0], ends[0]))
        spans = [self._contested(group, side, written[side]) for side in (0, 1)]
        is_edit = any(self._is_rescued(n, e) for n in (0, 1) for e in written[n])
        if not is_edit and not (all(spans) and self._is_removed_twice(group)):
            for part in self._split_at_gap(group, written):
                yield from self._placed(
                    united(*part, first=first, is_new_note=self._is_new_note)
                )
            return
        for side in (n for n in (0, 1) if not spans[n]):
            # This side's additions must not end up below a contested heading or item.
            depth = min(written[1 - side][at].depth for at in spans[1 - side])
            depth = 0 if ends[side] == group.start else depth
            own = written[side]
            cut = next((at for at, e in enumerate(own) if e.depth <= depth), len(own))
            spans[side] = range(cut, cut)
        for side, span in enumerate(spans):
            # Nor may its paragraphs end up below the other side's additions.
            added = written[1 - side][: spans[1 - side].start]
            replaced = self._base[group.start : group.end][:1]
            if not any(all(map(_is_prose, each)) for each in (added, replaced)):
                lead = takewhile(_is_prose, written[side][span.start : span.stop])
                spans[side] = span[len([*lead]) :]
        parts = [*zip(written, spans, strict=True)]
        yield from self._placed(united(*(own[: at.start] for own, at in parts)))
        yield from self._replaced(
            *(own[at.start : at.stop] for own, at in parts), may_be_moved=True
        )
        yield from self._placed(united(*(own[at.stop :] for own, at in parts)))

    def _split_at_gap(
        self, group: _Group, written: list[list[TextBlock]]
    ) -> list[list[list[TextBlock]]]:
        """Split the additions of both sides into those above and below the base's empty
        line. Return one part if that is ambiguous.
        """
        if not group.start == group.end < len(self._base) or not all(written):
            return [written]
        gaps = ([*(each.before for each in own), own[-1].after] for own in written)
        cuts = [[at for at, gap in enumerate(each) if gap] for each in gaps]
        if not self._base[group.start].before or any(len(e) != 1 for e in cuts):
            return [written]
        parts = [*zip(written, cuts, strict=True)]
        above = [own[:at] for own, (at,) in parts]
        if not all(_is_content(each) for own in above for each in own):
            return [written]
        return [above, [own[at:] for own, (at,) in parts]]

    def _written(self, group: _Group, side: int) -> list[TextBlock]:
        """Return the blocks that a side added or edited, and their ancestors that the
        other side removed.
        """
        own, other = self._sides[side], self._sides[1 - side]
        added = {
            block
            for hunk in group.hunks[side]
            for block in own.blocks[hunk.new_start : hunk.new_end]
        }
        removed = {
            own.versions[old]
            for old in self._base[group.start : group.end]
            if old in own.versions
            and old not in own.moved
            and old not in other.versions
        }
        found = added - self._elsewhere
        found |= {e for e in removed if e.key.strip() != own.origins[e].key.strip()}
        above = removed & {above for each in found for above in each.ancestors()}
        if other.blocks:  # else the text may be erased, and only edits may return
            found |= {each for each in above if not self._is_dissolved(side, each)}
        return sorted(found - self._elsewhere, key=lambda each: each.index)

    def _is_dissolved(self, side: int, heading: TextBlock) -> bool:
        """Whether the other side removed only a heading, and kept its content."""
        old, other = self._sides[side].origins[heading], self._sides[1 - side]
        below = takewhile(lambda e: e.depth > old.depth, self._base[old.index + 1 :])
        kept = [
            e in other.versions and e not in other.moved for e in below if e.has_words
        ]
        return (
            old.begins_section and any(kept) and (kept[0] or 2 * sum(kept) > len(kept))
        )

    def _is_rescued(self, side: int, block: TextBlock) -> bool:
        """Whether a block stays although the other side removed it."""
        old = self._sides[side].origins.get(block)
        return old is not None and old not in self._sides[1 - side].versions

    def _is_removed_twice(self, group: _Group) -> bool:
        return any(
            old.has_words and all(old not in each.versions for each in self._sides)
            for old in self._base[group.start : group.end]
        )

    def _contested(
        self, group: _Group, side: int, written: Sequence[TextBlock]
    ) -> range:
        """Return the range of `written` that replaces base blocks; the rest are
        additions.
        """
        own = self._sides[side]
        rescued = {each for each in written if self._is_rescued(side, each)}
        found = rescued | {e for e in written if not rescued.isdisjoint(e.ancestors())}
        for hunk in group.hunks[side]:
            olds = [e for e in self._base[hunk.start : hunk.end] if e not in own.moved]
            news = own.blocks[hunk.new_start : hunk.new_end] if olds else ()
            if all(map(_is_content, olds)):
                news = [*takewhile(_is_content, news)]
            found.update(each for each in news if each not in own.origins)
        places = [at for at, each in enumerate(written) if each in found]
        return range(places[0], places[-1] + 1) if places else range(0)

    def _replaced(
        self,
        one: Sequence[TextBlock],
        two: Sequence[TextBlock],
        *,
        may_be_moved: bool = False,
    ) -> Iterator[MergedBlock]:
        """Yield the merge of both sides' replacements for the same base blocks."""
        differences = hunks([each.key for each in one], [each.key for each in two])
        if differences and not are_mostly_equal(one, two):
            first, last = differences[0], differences[-1]
            differences = [Hunk(first.start, last.end, first.new_start, last.new_end)]
        place = self._placed if may_be_moved else _all_unmerged
        at = other = 0
        for hunk in (*differences, Hunk(len(one), len(one), len(two), len(two))):
            equal = one[at : hunk.start], two[other : hunk.new_start]
            yield from place(zip(*equal, strict=True), None)
            ones, twos = one[hunk.start : hunk.end], two[hunk.new_start : hunk.new_end]
            is_conflict = (ones and twos) or any(
                self._is_rescued(side, each)
                for side, blocks in enumerate((ones, twos))
                for each in blocks
            )
            conflict = (ones or twos)[0] if is_conflict else None
            yield from place(((each, None) for each in ones), conflict)
            yield from place(((None, each) for each in twos), conflict)
            at, other = hunk.end, hunk.new_end

    def _placed(
        self, pairs: Iterable[BlockPair], conflict: TextBlock | None = None
    ) -> Iterator[MergedBlock]:
        """Yield the merged form of added or moved blocks. One-sided additions are
        marked as part of `conflict`.
        """
        for one, two in pairs:
            moved = [
                (old, block)
                for side, block in enumerate((one, two))
                if block
                and (old := self._sides[side].origins.get(block))
                and not self._is_rescued(side, block)
            ]
            if one and two and (not moved or moved[0][0] in self._moves.twice):
                yield from self._edited(None, one, two)
            elif not moved:
                yield _unmerged((one, two), conflict)
            elif moved[0][0] in self._moves.twice:
                yield _unmerged((one, two), self._moves.twice[moved[0][0]])
            else:
                for old, _ in moved:
                    yield from self._kept(old)
                if one and two and len(moved) == 1 and one.key != two.key:
                    yield _unmerged((None, two) if moved[0][1] is one else (one, None))


def _is_content(block: TextBlock) -> bool:
    return not block.begins_section


def _is_prose(block: TextBlock) -> bool:
    return _is_content(block) and block.kind is not BlockKind.ITEM


def _unmerged(sources: BlockPair, conflict: TextBlock | None = None) -> MergedBlock:
    text = next(filter(None, sources)).text
    return MergedBlock(MergedText(text), sources, conflict=conflict)


def _all_unmerged(
    pairs: Iterable[BlockPair], conflict: TextBlock | None = None
) -> Iterator[MergedBlock]:
    return (_unmerged(each, conflict) for each in pairs)


def _groups(sides: Sequence[Alignment]) -> list[_Group]:
    """Group the overlapping changes of both sides, in order. Adjacent changes mostly
    stay separate.
    """
    groups: list[_Group] = []
    for hunk, side in sorted((e, n) for n in (0, 1) for e in sides[n].changes()):
        last = groups[-1] if groups else None
        if last is not None and (
            hunk.start < last.end or _continues(last, hunk, sides[side])
        ):
            groups[-1] = last._replace(end=max(last.end, hunk.end))
        else:
            groups.append(_Group(hunk.start, hunk.end, ([], [])))
        groups[-1].hunks[side].append(hunk)
    return groups


def _continues(group: _Group, hunk: Hunk, side: Alignment) -> bool:
    """Whether an adjacent hunk joins a group: either is a pure insertion, or the hunk
    adds children to a block of the group.
    """
    if hunk.start != group.end:
        return False
    added = side.blocks[hunk.new_start : hunk.new_end]
    parent = added and added[0].parent and side.origins.get(added[0].parent)
    return hunk.start in (hunk.end, group.start) or bool(
        parent and group.start <= parent.index < group.end
    )


def _with_whole_paragraphs(blocks: Iterable[MergedBlock]) -> Iterator[MergedBlock]:
    """Combine the conflicts in adjacent lines of a paragraph or of code into one."""
    runs: list[list[MergedBlock]] = []
    for block in blocks:
        last = runs[-1][-1] if runs else None
        is_next_line = block.source.before == "" and block.source.kind in (
            BlockKind.TEXT,
            BlockKind.CODE,
            BlockKind.QUOTE,
        )
        if (
            last
            and last.conflict
            and block.conflict
            and (is_next_line or block.conflict is last.conflict)
        ):
            runs[-1].append(block)
        else:
            runs.append([block])
    for run in runs:
        for block in sorted(run, key=lambda each: each.sources[0] is None):
            yield block._replace(conflict=run[0].conflict)
