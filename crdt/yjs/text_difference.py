"""Finds what a person changed in a text, from the whole text before and after.

Rules of this file:
1. A change covers whole words, or whole characters as people see them (grapheme
   clusters). So two changes that merge cannot split a letter or a pictograph.
2. The result follows from the two texts alone. So two devices that make the same edit
   find the same changes.
3. The time is about proportional to the length of the texts, whatever they contain.
"""

import re
from bisect import bisect_left, bisect_right
from collections import deque
from collections.abc import Hashable, Iterable, Iterator, Sequence
from functools import cache
from itertools import accumulate, groupby
from typing import Final

import msgspec
import regex

from crdt.yjs.patience import matches

UNSPACED: Final = (
    r"\p{Han}\p{Hiragana}\p{Katakana}\p{Thai}\p{Lao}\p{Khmer}\p{Myanmar}\p{Tibetan}"
)
_WORD: Final = rf"[\w--[{UNSPACED}]]+"
_LINE: Final = re.compile(r"[^\n]*\n|[^\n]+")
_MAX_REFINED: Final = 256 * 1024
"""Changed lines with more characters than this are replaced as a whole."""


class TextChange(msgspec.Struct, frozen=True):
    """The characters from `start` to `end` of a text become `text`."""

    start: int
    end: int
    text: str


def difference(old: str, new: str) -> list[TextChange]:
    """Return the changes that turn `old` into `new`, in order; they do not touch."""
    if old == new:
        return []
    room = _MAX_REFINED
    changes: list[TextChange] = []
    for change in _line_changes(old, new):
        room -= change.end - change.start + len(change.text)
        is_refined = change.start < change.end and change.text and room >= 0
        changes += _word_changes(old, change) if is_refined else (change,)
    return _joined(changes)


def rebased(
    changes: Sequence[TextChange], others: Sequence[TextChange]
) -> list[TextChange]:
    """Return changes of a text as they are after `others` have changed the same text.

    What both did is left out. What only `others` inserted stays. Changes touch where
    `others` removed what was between them.
    """
    known, moves = set(others), _Moves(others)
    result: list[TextChange] = []
    for change in changes:
        if change in known:
            continue
        start = moves.moved(change.start)
        parts = [TextChange(start, start, change.text)]
        for first, end in moves.kept(change):
            place = moves.moved(first)
            parts.append(TextChange(place, place + end - first, ""))
        result += _joined(parts)
    return result


def applied(text: str, changes: Sequence[TextChange]) -> str:
    """Return a text after changes."""
    parts: list[str] = []
    at = 0
    for change in changes:
        parts += (text[at : change.start], change.text)
        at = change.end
    return "".join((*parts, text[at:]))


def lines_of(text: str) -> list[str]:
    """Return the lines of a text, with their ends. Only a line feed ends one."""
    return _LINE.findall(text)


def words_of(text: str) -> list[str]:
    """Return a text in words, and in single characters where it has none."""
    return _token().findall(text)


def _line_changes(old: str, new: str) -> Iterator[TextChange]:
    """Yield the changes of whole lines. Blocks of equal length are compared by line."""
    before, after = lines_of(old), lines_of(new)
    places = list(accumulate(map(len, before), initial=0))
    for first, end, new_first, new_end in different(before, after):
        if end - first == new_end - new_first:
            for line, changed in zip(
                range(first, end), after[new_first:new_end], strict=True
            ):
                yield TextChange(places[line], places[line + 1], changed)
        else:
            text = "".join(after[new_first:new_end])
            yield TextChange(places[first], places[end], text)


def _word_changes(old: str, change: TextChange) -> Iterator[TextChange]:
    """Yield the changes of words and characters within a change of lines."""
    whole = old[change.start : change.end]
    start, end = _common_words(whole, change.text)
    before = words_of(whole[start : len(whole) - end])
    after = words_of(change.text[start : len(change.text) - end])
    places = list(accumulate(map(len, before), initial=change.start + start))
    for first, last, new_first, new_last in different(before, after):
        place = places[first]
        pairs = _pairs(before[first:last], after[new_first:new_last])
        for part, text in pairs:
            found = TextChange(place, place + len(part), text)
            place += len(part)
            yield from (
                _added_spaces(part, found)
                if len(pairs) == 1
                else _word_changes(old, found)
            )


def _added_spaces(word: str, change: TextChange) -> Iterator[TextChange]:
    """Yield `change`, or only its insertions if it just adds spaces within `word`."""
    if "".join(change.text.split()) != word:
        yield change
        return
    at = change.start
    for is_space, part in groupby(change.text, str.isspace):
        text = "".join(part)
        if is_space:
            yield TextChange(at, at, text)
        else:
            at += len(text)


def _pairs(before: list[str], after: list[str]) -> list[tuple[str, str]]:
    """Pair the parts of two texts, split at their brackets if these are the same.

    Links in a row look alike, so each one is compared by itself.
    """
    old, new = (
        [(sign, "".join(group)) for sign, group in groupby(words, _bracket)]
        for words in (before, after)
    )
    if [sign for sign, _ in old] != [sign for sign, _ in new]:
        return [("".join(before), "".join(after))]
    return [(part, text) for (_, part), (_, text) in zip(old, new, strict=True)]


def _bracket(word: str) -> str:
    return word if word in ("[", "]") else ""


@cache
def _token() -> regex.Pattern[str]:
    """Return a pattern for a word of a script with spaces, or one grapheme cluster."""
    return regex.compile(rf"{_WORD}|\X", regex.V1)


def are_one_word(before: str, after: str) -> bool:
    """Whether two characters side by side are one word, in a script with spaces."""
    return _is_in_word(before) and _is_in_word(after)


def _is_in_word(character: str) -> bool:
    return regex.fullmatch(_WORD, character, regex.V1) is not None


def _common_words(left: str, right: str) -> tuple[int, int]:
    """Return the lengths of two texts' common prefix and suffix, cut before a space.

    No word or character continues over a space, so these parts need not be split.
    """
    start = left.rfind(" ", 0, common_start(left, right))
    start = max(start, 0)
    left, right = left[start:][::-1], right[start:][::-1]
    end = left.rfind(" ", 0, common_start(left, right)) + 1
    return start, end


def common_start(left: str, right: str) -> int:
    """Return the length of the common prefix of two texts."""
    low, high = 0, min(len(left), len(right))
    while low < high:
        middle = (low + high + 1) // 2
        if left[low:middle] == right[low:middle]:
            low = middle
        else:
            high = middle - 1
    return low


def different(
    before: Sequence[Hashable], after: Sequence[Hashable]
) -> Iterator[tuple[int, int, int, int]]:
    """Yield (old start, old end, new start, new end) of each differing range."""
    first = new_first = 0
    for at, new_at in (*matches(before, after), (len(before), len(after))):
        if at > first or new_at > new_first:
            yield first, at, new_first, new_at
        first, new_first = at + 1, new_at + 1


def _joined(changes: Iterable[TextChange]) -> list[TextChange]:
    """Join changes that touch."""
    joined: list[TextChange] = []
    for change in changes:
        if joined and joined[-1].end == change.start:
            last = joined[-1]
            joined[-1] = TextChange(last.start, change.end, last.text + change.text)
        else:
            joined.append(change)
    return joined


class _Moves:
    """Maps the offsets of a text through a sorted list of changes."""

    def __init__(self, changes: Sequence[TextChange]) -> None:
        self._changes = changes
        self._ends = [each.end for each in changes]
        grown = (len(each.text) - (each.end - each.start) for each in changes)
        self._shifts = [*accumulate(grown, initial=0)]

    def moved(self, place: int) -> int:
        """Return the new offset; one in replaced text moves behind the replacement."""
        at = bisect_right(self._ends, place)
        if at < len(self._changes) and self._changes[at].start < place:
            place = self._changes[at].start + len(self._changes[at].text)
        return place + self._shifts[at]

    def kept(self, change: TextChange) -> Iterator[tuple[int, int]]:
        """Yield the ranges within `change` that these changes left untouched."""
        first = change.start
        for at in range(bisect_left(self._ends, first), len(self._changes)):
            other = self._changes[at]
            if other.end == first == other.start:
                continue
            if other.start >= change.end:
                break
            if other.start > first:
                yield first, other.start
            first = max(first, other.end)
        if first < change.end:
            yield first, change.end


def common_lines(text: str, other: str) -> str:
    """Return the lines of a text that another one has as well."""
    changes = deque(difference(text, other))
    kept: list[str] = []
    start = 0
    for line in text.splitlines(keepends=True):
        end = start + len(line)
        while changes and changes[0].end <= start:
            changes.popleft()
        if not changes or changes[0].start >= end:
            kept.append(line)
        start = end
    return "".join(kept)
