"""Finds which blocks of a text one side kept, edited, moved, removed and added."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from typing import Final

from crdt.merging.blocks import BlockKind, TextBlock, unticked
from crdt.merging.fences import is_data
from crdt.merging.line_difference import Hunk, hunks
from crdt.merging.tables import row_key
from crdt.yjs.text_difference import words_of

_COMPARISONS: Final = 40_000
"""The budget for block comparisons. Beyond it, a block is compared with only
`_LOOKAHEAD` candidates.
"""
_LOOKAHEAD: Final = 8
_COMPARED: Final = 8192
"""The number of characters of a block that are compared to find its origin."""
_LIST_NUMBER: Final = re.compile(r"^\s*+\d++[.)]\s")
_SIMILAR: Final = 0.4
_CORRECTED: Final = 0.6
_COMPLETED: Final = 0.99
"""A task's ticked line is its heir, rather than the line of its next recurrence."""
_MULTILINE: Final = BlockKind.FENCE, BlockKind.TABLE
type _Path = "tuple[TextBlock, TextBlock, _Path] | None"


class Alignment:
    """The blocks of one side, matched with those of the base."""

    def __init__(self, base: Sequence[TextBlock], blocks: Sequence[TextBlock]) -> None:
        self.blocks = blocks
        self.origins: dict[TextBlock, TextBlock] = {}
        """Maps each block of the side to its base block. Unmapped blocks are new."""
        self.moved: set[TextBlock] = set()
        """The base blocks that the side moved."""
        self._base = base
        self._words: dict[TextBlock, Counter[str]] = {}
        self._comparisons = _COMPARISONS
        fences = (each for each in (*base, *blocks) if each.kind is BlockKind.FENCE)
        self._data = {each for each in fences if is_data(each.text)}
        keys = _keys(base, blocks)
        changed = hunks([keys[e] for e in base], [keys[e] for e in blocks])
        self._match_kept(changed)
        self._match_moved(changed, keys)
        self._match_moved_edits()
        for hunk in changed:
            self._match_edited(hunk)
        self._unmatch_swapped()
        self._match_moved_fences()
        self.versions = {old: new for new, old in self.origins.items()}
        """Maps each base block to the side's version. Unmapped blocks were removed."""

    def changes(self) -> Iterator[Hunk]:
        """Yield the hunks between the blocks that stayed in place."""
        start = new_start = 0
        places = [
            (old.index, new.index)
            for new in self.blocks
            if (old := self.origins.get(new)) and old not in self.moved
        ]
        for end, new_end in (*places, (len(self._base), len(self.blocks))):
            if start < end or new_start < new_end:
                yield Hunk(start, end, new_start, new_end)
            start, new_start = end + 1, new_end + 1

    def similarity(self, old: TextBlock, new: TextBlock) -> float:
        """Return the share of words that two blocks have in common, 0 to 1."""
        if old.key == new.key:
            return 1
        if old.kind is not new.kind and not {old.kind, new.kind}.isdisjoint(_MULTILINE):
            return 0
        shared = _overlap(self._words_in(old), self._words_in(new))
        if shared >= _SIMILAR and _is_completed(old.key, new.key):
            return max(shared, _COMPLETED)
        if old.kind is BlockKind.HEADING and old.key == "#" * new.depth:
            return _SIMILAR  # an empty heading was filled in
        if (
            (old.property_name or None) == new.property_name
            or (old.kind is BlockKind.FENCE and {old, new} <= self._data)
            or (old.kind is BlockKind.TABLE and _header(old) == _header(new))
        ):
            return _SIMILAR + shared * (1 - _SIMILAR)
        return shared

    def _words_in(self, block: TextBlock) -> Counter[str]:
        if block not in self._words:
            start = block.text.find("\n") if block.kind is BlockKind.FENCE else 0
            text = _LIST_NUMBER.sub("", block.text[start:_COMPARED])
            words = words_of(text) if block.has_words else ()
            self._words[block] = Counter(each for each in words if each[0].isalnum())
        return self._words[block]

    def _match_kept(self, changed: Sequence[Hunk]) -> None:
        old = new = 0
        for hunk in (*changed, Hunk(len(self._base), 0, len(self.blocks), 0)):
            kept = self.blocks[new : hunk.new_start], self._base[old : hunk.start]
            self.origins.update(zip(*kept, strict=True))
            old, new = hunk.end, hunk.new_end

    def _match_moved(self, changed: Sequence[Hunk], keys: dict[TextBlock, str]) -> None:
        added = defaultdict[str, list[TextBlock]](list)
        for new in reversed(self.blocks):
            if new not in self.origins:
                added[unticked(keys[new])].append(new)
        for hunk in changed:
            for old in self._base[hunk.start : hunk.end]:
                found = added[unticked(keys[old])]
                is_elsewhere = (
                    found and not hunk.new_start <= found[-1].index < hunk.new_end
                )
                if is_elsewhere and old.has_words:
                    self.origins[found.pop()] = old
                    self.moved.add(old)

    def _match_moved_edits(self) -> None:
        """Match the edited blocks below a heading or item that was moved."""
        matched = {*self.origins.values(), *self.origins}
        children = defaultdict[TextBlock | None, list[TextBlock]](list)
        for block in (*self._base, *self.blocks):
            if block not in matched:
                children[block.parent].append(block)
        for new in self.blocks:
            if (old := self.origins.get(new)) in self.moved:
                self._match_similar(children[old], children[new], [])
                self.moved.update(filter(None, map(self.origins.get, children[new])))

    def _unmatch_swapped(self) -> None:
        """Drop each match whose two blocks are both more like other changed blocks.

        Lines that were reordered and edited would otherwise get each other's edits.
        """
        pairs = [*self.origins.items()]
        kept = {e for new, old in pairs if new.key == old.key for e in (new, old)}
        olds, news = (
            [each for each in blocks if each not in kept]
            for blocks in (self._base, self.blocks)
        )
        if len(olds) * len(news) > _COMPARISONS:
            return
        parents = {each.parent for each in kept}  # their children identify them
        for new, old in pairs:
            if new in kept or {new, old} <= parents:
                continue
            least = max(self.similarity(old, new), _CORRECTED)
            has_nearer = any(self.similarity(old, each) > least for each in news)
            if has_nearer and any(self.similarity(each, new) > least for each in olds):
                del self.origins[new]
                self.moved.discard(old)

    def _match_moved_fences(self) -> None:
        """Match fenced blocks and tables that were both moved and edited."""
        matched = {*self.origins.values(), *self.origins}
        olds, news = (
            [each for each in blocks if each.kind in _MULTILINE and each not in matched]
            for blocks in (self._base, self.blocks)
        )
        for old in olds:
            for new in news[:_LOOKAHEAD]:
                if self.similarity(old, new) > _CORRECTED:
                    self.origins[new] = old
                    self.moved.add(old)
                    news.remove(new)
                    break

    def _match_edited(self, hunk: Hunk) -> None:
        olds = [e for e in self._base[hunk.start : hunk.end] if e not in self.moved]
        added = self.blocks[hunk.new_start : hunk.new_end]
        news = [each for each in added if each not in self.origins]
        # A heading or item with unchanged children matches, whatever its own text.
        following = (
            *self._base[hunk.end : hunk.end + 1],
            *self.blocks[hunk.new_end : hunk.new_end + 1],
        )
        self._match_similar(olds, news, [each.parent for each in following])

    def _match_similar(
        self,
        olds: Sequence[TextBlock],
        news: Sequence[TextBlock],
        parents: list[TextBlock | None],
    ) -> None:
        if not olds or not news:
            return
        if len(olds) == len(news) == 1 and self._is_correction(olds[0], news[0]):
            self.origins[news[0]] = olds[0]
        elif len(olds) * len(news) > self._comparisons:
            self._match_greedily(olds, news)
        else:
            self._comparisons -= len(olds) * len(news)
            self._match_best(olds, news, parents)

    def _is_correction(self, old: TextBlock, new: TextBlock) -> bool:
        """Whether `new` may correct `old`: both are headings, they share a word, or
        `old` is a single word with similar letters.
        """
        if self.similarity(old, new) or old.kind is new.kind is BlockKind.HEADING:
            return True
        is_one_word = self._words_in(old).total() == 1 and old.kind is new.kind
        return is_one_word and _overlap(Counter(old.key), Counter(new.key)) > _CORRECTED

    def _match_best(
        self,
        olds: Sequence[TextBlock],
        news: Sequence[TextBlock],
        parents: list[TextBlock | None],
    ) -> None:
        """Match old with new blocks in order, maximising the sum of similarities. The
        pair `parents` counts as similar whatever its text.
        """
        best: list[tuple[float, _Path]] = [(0, None)] * (len(news) + 1)
        for old in olds:
            row = best[:1]
            for column, new in enumerate(news):
                similarity, (score, path) = self.similarity(old, new), best[column]
                if [old, new] == parents and old.kind is new.kind:
                    similarity = max(similarity, _SIMILAR)
                choices = [best[column + 1], row[-1]]
                if similarity >= _SIMILAR:
                    choices.append((score + similarity, (old, new, path)))
                row.append(max(choices, key=lambda choice: choice[0]))
            best = row
        path = best[-1][1]
        while path is not None:
            old, new, path = path
            self.origins[new] = old

    def _match_greedily(
        self, olds: Sequence[TextBlock], news: Sequence[TextBlock]
    ) -> None:
        at = 0
        for old in olds:
            scores = [self.similarity(old, e) for e in news[at : at + _LOOKAHEAD]]
            if max(scores, default=0) >= _SIMILAR:
                at += scores.index(max(scores)) + 1
                self.origins[news[at - 1]] = old


def aligned_sides(
    base: Sequence[TextBlock], one: Sequence[TextBlock], two: Sequence[TextBlock]
) -> tuple[Alignment, Alignment]:
    """Match both sides with the base. A line that both added is an addition in both.

    By itself, a side may take that line for the edit of a similar one that it removed.
    The merge would then have the line twice.
    """
    sides = Alignment(base, one), Alignment(base, two)
    ones, twos = (_new_leaves(base, each) for each in (one, two))
    parents = {each.parent for blocks in (base, one, two) for each in blocks}
    common = ones.keys() & twos.keys()
    added = {each[name] for each in (ones, twos) for name in common}
    mistaken = [
        (side, old)
        for side, other in (sides, sides[::-1])
        for old, new in side.versions.items()
        if new in added and old not in side.moved
        if (theirs := other.versions.get(old, old)).key != new.key
        if (theirs.key == old.key or theirs in added) and theirs not in parents
    ]
    for side, old in mistaken:
        del side.origins[side.versions.pop(old)]
    return sides


def _new_leaves(
    base: Sequence[TextBlock], blocks: Sequence[TextBlock]
) -> dict[tuple[str, str], TextBlock]:
    """Return the new, unique blocks without children, by their parent's and own key."""
    counts = Counter(each.key for each in (*base, *blocks))
    parents = {each.parent for each in blocks}
    return {
        (each.parent.key if each.parent else "", each.key): each
        for each in blocks
        if counts[each.key] == 1 and each not in parents
    }


def _keys(*versions: Sequence[TextBlock]) -> dict[TextBlock, str]:
    """Return each block's comparison key. Parents distinguish repeated lines."""
    repeated = {
        key
        for blocks in versions
        for key, count in Counter(each.key for each in blocks).items()
        if count > 1
    }
    return {
        each: f"{each.parent.key[:200]}\n{each.key}"
        if each.parent and each.key in repeated
        else each.key
        for blocks in versions
        for each in blocks
    }


def _is_completed(old: str, new: str) -> bool:
    """Whether a line is an open task that was ticked, and got a date at its end."""
    return not new.startswith(old) and unticked(new).startswith(f"{old} ")


def _header(table: TextBlock) -> str:
    return row_key(table.text.partition("\n")[0])


def _overlap(one: Counter[str], two: Counter[str]) -> float:
    return 2 * (one & two).total() / max(one.total() + two.total(), 1)
