"""Merges two texts that were made from the same one: a three-way merge by lines.

Rules of this file:
1. Where `git merge-file` merges cleanly, the result is its result.
2. In a conflict, each line is one that somebody wrote, or two edits of one line that
   `crdt.merging.word_merge` has merged. What both added there is there once.
3. An edit stays with a line that was moved, and wins against its removal.
4. Data, such as a drawing, are not merged if they conflict. Both texts stay.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from crdt.merging.line_difference import Hunk, hunks
from crdt.merging.regions import Region, regions, settled
from crdt.merging.word_merge import merged_line
from crdt.yjs.text_difference import lines_of, words_of

_PAIRS: Final = 40_000
"""So many pairs of lines are compared in one merge, to find which became which."""
_COMPARED: Final = 8192
"""Of a line, so many characters tell what it was made of."""
_SIMILAR: Final = 0.4
_CORRECTED: Final = 0.6
_FENCE: Final = re.compile(r"\s*(?:```|~~~)+\s*([\w-]*)")
_DATA_LANGUAGE: Final = re.compile(
    r"json|xml|svg|compressed|draw|base64", re.IGNORECASE
)
_PACKED: Final = re.compile(r"\s*[A-Za-z0-9+/=]{64,}\s*")


class MergedText(NamedTuple):
    """The result of a merge."""

    text: str
    other: str | None = None
    """A second version, if the two cannot be merged."""


def merge_texts(base: str, one: str, two: str) -> MergedText:
    """Return `base` with the changes of both. In one place, `one` is first."""
    if base == one or two in (base, one):
        return MergedText(two if base == one else one)
    merge = _Merge(base, one, two)
    if not merge.conflicts:
        return MergedText(merge.text())
    is_open = [bool(each) and not each.endswith("\n") for each in (base, one, two)]
    line_end = "\r\n" if "\r\n" in one and "\r\n" in two else "\n"
    if any(is_open):  # else the last line would join the one after it
        texts = zip((base, one, two), is_open, strict=True)
        merge = _Merge(*(text + line_end * is_so for text, is_so in texts))
    if merge.has_data_in_conflict():
        return MergedText(one, two)
    ends_open = is_open[2] if is_open[0] == is_open[1] else is_open[1]
    return MergedText(merge.text().removesuffix(line_end * ends_open))


def without_repeats(merged: str, one: str, two: str) -> str:
    """Return a merged text in which each line is once that both texts have once.

    An edit can reach both texts by ways of its own, and stand in other places there.
    """
    counts = [Counter(text.splitlines()) for text in (one, two)]
    seen = set[str]()
    kept: list[str] = []
    for line in merged.splitlines(keepends=True):
        (words,) = line.splitlines()
        if words not in seen:
            kept.append(line)
        if counts[0][words] == counts[1][words] == 1 and any(map(str.isalnum, words)):
            seen.add(words)
    return "".join(kept)


def merged_cleanly(base: str, one: str, two: str) -> str | None:
    """Return `base` with the changes of both, None if they conflict."""
    merge = _Merge(base, one, two)
    return None if merge.conflicts else merge.text()


class _Fates(NamedTuple):
    """What one side made of the lines of a conflict."""

    lines: dict[int, str | None]
    """By the place in the base, those that it edited, or removed."""
    added: defaultdict[int, list[int]]
    """The places of its new lines, by that of the base before which they stand."""


class _Pair(NamedTuple):
    """An edited line, the line that it was made of, and the pair above."""

    new: int
    old: int
    before: "_Pair | None"


class _Merge:
    """One merge."""

    def __init__(self, base: str, one: str, two: str) -> None:
        self._base = lines_of(base)
        self._sides = lines_of(one), lines_of(two)
        self._regions = list(regions(self._base, self._sides))
        self.conflicts = {
            number: region
            for number, region in enumerate(self._regions)
            if settled(region, self._sides) is None
        }
        self._pairs = _PAIRS

    def has_data_in_conflict(self) -> bool:
        """Whether both sides changed data in one place."""
        data = [set(_data_lines(lines)) for lines in self._sides]
        return any(
            not any(map(set.isdisjoint, data, region.sides))
            for region in self.conflicts.values()
        )

    def text(self) -> str:
        """Return the merged text."""
        moves = [self._moves(side) for side in (0, 1)] if self.conflicts else []
        fates = {
            number: [self._fates(region, side, moves[side]) for side in (0, 1)]
            for number, region in self.conflicts.items()
        }
        clean = {
            number: side
            for number, region in enumerate(self._regions)
            for side in (0, 1)
            if number not in fates
            and (region.hunks[side] or not region.hunks[1 - side])
        }
        for both in fates.values():
            self._follow_moves(both, moves)
        found: list[str] = []
        for number, region in enumerate(self._regions):
            if number in fates:
                found += self._resolved(region, fates[number])
            else:
                span = region.sides[clean[number]]
                found += self._sides[clean[number]][span.start : span.stop]
        return "".join(found)

    def _moves(self, side: int) -> dict[int, int]:
        """Return the places of lines that a side moved: in the base, and there."""
        own = [hunk for region in self._regions for hunk in region.hunks[side]]
        added = defaultdict[str, list[int]](list)
        for hunk in reversed(own):
            for at in reversed(range(hunk.new_start, hunk.new_end)):
                added[self._sides[side][at]].append(at)
        return {
            at: added[self._base[at]].pop()
            for hunk in own
            for at in range(hunk.start, hunk.end)
            if self._base[at].strip() and added[self._base[at]]
        }

    def _fates(self, region: Region, side: int, moves: dict[int, int]) -> _Fates:
        fates = _Fates({}, defaultdict(list))
        lines, arrived = self._sides[side], set(moves.values())
        for hunk in region.hunks[side]:
            olds = [at for at in range(hunk.start, hunk.end) if at not in moves]
            news = [n for n in range(hunk.new_start, hunk.new_end) if n not in arrived]
            origins = self._origins(olds, news, lines)
            fates.lines.update(dict.fromkeys(range(hunk.start, hunk.end)))
            before = hunk.start
            for at in range(hunk.new_start, hunk.new_end):
                if at in origins:
                    fates.lines[origins[at]], before = lines[at], origins[at] + 1
                else:
                    fates.added[before].append(at)
        return fates

    def _origins(
        self, olds: list[int], news: list[int], lines: Sequence[str]
    ) -> dict[int, int]:
        """Return of which line of the base each edited line was made, keeping order."""
        self._pairs -= len(olds) * len(news)
        if self._pairs < 0:
            return {}
        before = [_words(self._base[at]) for at in olds]
        after = [_words(lines[at]) for at in news]
        if len(olds) == len(news) == 1:  # one word in common is enough, or its letters
            letters = (
                Counter(each.strip()) for each in (self._base[olds[0]], lines[news[0]])
            )
            is_corrected = before[0].total() == 1 and _likeness(*letters) > _CORRECTED
            if is_corrected or before[0] & after[0]:
                return {news[0]: olds[0]}
        best: list[tuple[float, _Pair | None]] = [(0, None)] * (len(news) + 1)
        for old, words in zip(olds, before, strict=True):
            row = best[:1]
            for column, (new, others) in enumerate(zip(news, after, strict=True)):
                likeness, (score, path) = _likeness(words, others), best[column]
                paired = (
                    score + likeness if likeness >= _SIMILAR else 0,
                    _Pair(new, old, path),
                )
                row.append(max(best[column + 1], row[-1], paired, key=_score))
            best = row
        return dict(_unrolled(best[-1][1]))

    def _follow_moves(self, fates: list[_Fates], moves: list[dict[int, int]]) -> None:
        """Put the edit of one side where the other one has moved the line."""
        for mover, editor in ((0, 1), (1, 0)):
            for at, edited in fates[editor].lines.items():
                if edited is not None and at in moves[mover]:
                    self._sides[mover][moves[mover][at]] = edited
                    fates[editor].lines[at] = None

    def _resolved(self, region: Region, fates: list[_Fates]) -> list[str]:
        """Return the lines of a conflict."""
        found: list[tuple[str, int | None]] = []
        for at in range(region.base.start, region.base.stop + 1):
            added = (
                [lines[place] for place in own.added[at]]
                for lines, own in zip(self._sides, fates, strict=True)
            )
            found += _united(*added)
            if at < region.base.stop:
                base = self._base[at]
                found += _edited(base, *(own.lines.get(at, base) for own in fates))
        return list(_once(found))


def _score(choice: tuple[float, object]) -> float:
    return choice[0]


def _unrolled(pair: _Pair | None) -> Iterator[tuple[int, int]]:
    while pair is not None:
        yield pair.new, pair.old
        pair = pair.before


def _words(line: str) -> Counter[str]:
    return Counter(word for word in words_of(line[:_COMPARED]) if word[0].isalnum())


def _likeness(one: Counter[str], two: Counter[str]) -> float:
    """Return the share of words that two lines have in common, 0 to 1."""
    return 2 * (one & two).total() / max(one.total() + two.total(), 1)


def _edited(
    base: str, one: str | None, two: str | None
) -> list[tuple[str, int | None]]:
    """Return what becomes of a line, each with the side that alone has written it."""
    edits = [(e, side) for side, e in enumerate((one, two)) if e and e != base]
    if len(edits) < 2:
        return [*edits] or ([(base, None)] if one and two else [])
    merged = merged_line(base, edits[0][0], edits[1][0])
    return [*edits] if merged is None else [(merged, None)]


def _united(one: list[str], two: list[str]) -> Iterator[tuple[str, int | None]]:
    """Yield the lines that both added in one place, with the side if only one did."""
    at = 0
    for hunk in (*hunks(one, two), Hunk(len(one), len(one), 0, 0)):
        yield from ((line, None) for line in one[at : hunk.start])
        yield from ((line, 0) for line in one[hunk.start : hunk.end])
        yield from ((line, 1) for line in two[hunk.new_start : hunk.new_end])
        at = hunk.end


def _once(lines: list[tuple[str, int | None]]) -> Iterator[str]:
    """Yield the lines, but not those of the second side that the first has, too."""
    first = Counter(line for line, side in lines if side == 0 and _words(line))
    for line, side in lines:
        if side == 1 and first[line] > 0:
            first[line] -= 1
        else:
            yield line


def _data_lines(lines: Sequence[str]) -> Iterator[int]:
    """Yield the places of lines that a program wrote, and that only it can read."""
    language: str | None = None
    for at, line in enumerate(lines):
        if fence := _FENCE.match(line):
            language = fence[1] if language is None else None
        elif _DATA_LANGUAGE.search(language or "") or _PACKED.fullmatch(line):
            yield at
