"""Positions moved blocks, and the blocks that the other side added below them."""

from collections import defaultdict
from collections.abc import Sequence

from crdt.merging.additions import BlockPair
from crdt.merging.alignment import Alignment
from crdt.merging.blocks import TextBlock


class BlockMoves:
    """The moves of both sides."""

    def __init__(self, base: Sequence[TextBlock], sides: Sequence[Alignment]) -> None:
        self.skipped: set[TextBlock] = set()
        """Blocks that the result omits at the position where their side has them."""
        self.twice: dict[TextBlock, TextBlock] = {}
        """Base blocks that got two different parents and so appear twice, each mapped
        to the top block of its conflict.
        """
        self.followers = defaultdict[TextBlock, list[BlockPair]](list)
        """Maps a moved base block to the blocks that the other side added after it."""
        self._sides = sides
        for old in base:
            if all(old in each.moved for each in sides):
                self._choose_place(old)
        for side in (0, 1):
            self._drop_removed(side)
            self._follow(side)

    def _choose_place(self, old: TextBlock) -> None:
        """Choose the position of a block that both sides moved. Reparenting wins
        against reordering; with two different new parents, the block appears twice.
        """
        one, two = (each.versions[old] for each in self._sides)
        is_moved_out = self._has_new_parent(0, one), self._has_new_parent(1, two)
        parents = {each.parent and each.parent.key for each in (one, two)}
        if all(is_moved_out) and len(parents) > 1:
            self.twice[old] = old
        elif any(is_moved_out) or old.parent is None:
            self.skipped.add(one if is_moved_out == (False, True) else two)
        elif old.parent in self.twice:
            self.twice[old] = self.twice[old.parent]
        else:
            self.skipped.add(one if one.parent in self.skipped else two)

    def _has_new_parent(self, side: int, block: TextBlock) -> bool:
        origins = self._sides[side].origins
        parent = block.parent and origins.get(block.parent, block.parent)
        return parent is not origins[block].parent

    def _drop_removed(self, side: int) -> None:
        """Skip blocks that the other side removed, if `side` only reordered them or
        moved their parent.
        """
        own, other = self._sides[side], self._sides[1 - side]
        needed: set[TextBlock | None] = set()
        for block in reversed(own.blocks):
            old = own.origins.get(block)
            if (
                old in own.moved
                and old.key == block.key
                and old not in other.versions
                and block not in needed
                and not self._has_new_parent(side, block)
            ):
                self.skipped.add(block)
            elif old is None or old.key != block.key:
                needed.update(block.ancestors())

    def _follow(self, side: int) -> None:
        """Move a side's new blocks with their parent, if the other side moved it."""
        own, other = self._sides[side], self._sides[1 - side]
        last: dict[TextBlock, TextBlock] = {}  # by moved block, the last one below it
        changed = {
            above
            for block in own.blocks
            if block not in own.origins or own.origins[block].key != block.key
            for above in (block, *block.ancestors())
        }
        for block in own.blocks:
            old = own.origins.get(block)
            is_moved_here = old in own.moved and block not in self.skipped
            if old and old in other.moved and not is_moved_here:
                last[block] = old
                above = {
                    other.origins.get(e, e) for e in other.versions[old].ancestors()
                }
                for each in block.ancestors():
                    if each in last and own.origins.get(each) in above:
                        last[each] = old
            elif block.parent in last and (
                is_moved_here or (block in changed and old not in other.versions)
            ):
                last[block] = last[block.parent]
                self.skipped.add(block)
                pair = (None, block) if side else (block, None)
                self.followers[last[block]].append(pair)
