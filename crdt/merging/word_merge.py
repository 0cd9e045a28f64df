"""Merges two edits of one line by words.

Rule: no word and no value comes out that nobody wrote. A number, date, time, version,
address or link is one word, and a number belongs to the words next to it, such as its
unit or month. If both sides changed the same word or value, the line is not merged.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from typing import Final, NamedTuple

import regex

from crdt.merging.line_difference import hunks
from crdt.yjs.text_difference import UNSPACED

_MAX_CHARACTERS: Final = 64 * 1024
_SENTENCE_ENDS: Final = tuple(".!?\u3002\uff01\uff1f")
_CLAUSE_ENDS: Final = frozenset((*_SENTENCE_ENDS, *";:|()[]\uff0c\uff1b\uff1a"))
_LIST_NUMBER: Final = re.compile(r"\s*\d+[.)] (?!\w+ \d)")
_NUMERAL: Final = re.compile(
    "two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|dozen|hundred|thousand"
    "|(?:twen|thir|four|for|fif|six|seven|eigh|nine)(?:ty|teen)|[mb]illion(?:en)?",
    re.IGNORECASE,
)
_REACH: Final = 12
"""The most tokens (words, signs, spaces) by which a value extends beyond its number."""


class _Edit(NamedTuple):
    """A replacement of the base's words from `start` to `end`."""

    start: int
    end: int
    words: tuple[str, ...]


def merged_line(base: str, one: str, two: str) -> str | None:
    """Merge two edits of a line by words; return None on a conflict."""
    if base == one or two in (base, one):
        return two if base == one else one
    if len(base) + len(one) + len(two) > _MAX_CHARACTERS:
        return None
    before, *sides = (_word().findall(each) for each in (base, one, two))
    first, second = (_edits(before, each) for each in sides)
    if _share_a_value(before, {*first} - {*second}, {*second} - {*first}):
        return None
    edits: list[_Edit] = []
    for edit in sorted(dict.fromkeys((*first, *second)), key=lambda each: each[:2]):
        is_apart = not edits or edits[-1].end < edit.start
        joined = edit if is_apart else _joined(before, edits.pop(), edit)
        if joined is None:
            return None
        edits.append(joined)
    words = [*before]
    for edit in reversed(edits):
        words[edit.start : edit.end] = edit.words
    merged = "".join(words)
    old, *new = map(_count, (before, *sides))
    most = old + (new[0] - old) + (new[1] - old)
    return merged if _count(_word().findall(merged)) <= most else None


@cache
def _word() -> regex.Pattern[str]:
    letters = rf"[\w--[{UNSPACED}]]++"
    alternatives = (
        r"\[\[[^\[\]\n]{0,999}+\]\]",
        r"(?<=\])\([^()\n]{0,999}+\)",
        r"`[^`\n]{1,999}+`",
        r"\$[^\s$][^$\n]{0,999}+(?<!\s)\$(?!\d)",
        r"\[.\]",
        r"[a-z]{2,12}://[^\s<>]*[\w/]",
        rf"[\-+\u2212#\p{{Sc}}]?{letters}(?>[\-\u2013.,:/\\@+'\u2019]++{letters})*+%?",
        r"[ \t]++",
        r"\X",
    )
    return regex.compile("|".join(alternatives), regex.VERSION1)


def _count(words: Sequence[str]) -> Counter[str]:
    return Counter(filter(_is_word, words))


def _is_word(word: str) -> bool:
    return any(map(str.isalnum, word))


def _edits(base: Sequence[str], side: Sequence[str]) -> list[_Edit]:
    """Return the edits of one side, joining those that only a space separates."""
    found = hunks(base, side)[::-1]
    edits: list[_Edit] = []
    while found:
        first = last = found.pop()
        while found and "".join(base[last.end : found[-1].start]).isspace():
            last = found.pop()
        words = tuple(side[first.new_start : last.new_end])
        edits.append(_Edit(first.start, last.end, words))
    return edits


def _share_a_value(base: Sequence[str], *sides: set[_Edit]) -> bool:
    """Whether both changed one value of several words, such as `10 March` or `2 ml`."""
    one, two = ({at for edit in side for at in _touched(base, edit)} for side in sides)
    return any(not (one.isdisjoint(e) or two.isdisjoint(e)) for e in _values(base))


def _touched(base: Sequence[str], edit: _Edit) -> Iterable[int]:
    """Return the indexes of the words an edit replaces, or of a number it extends."""
    if edit.start < edit.end or not any(map(_is_number, edit.words[:2])):
        return range(edit.start, edit.end)
    near = range(max(edit.start - 2, 0), min(edit.start + 2, len(base)))
    return (at for at in near if _is_number(base[at]))


def _is_number(word: str) -> bool:
    has_digits = word[0] not in "[(`" and any(map(str.isnumeric, word))
    return has_digits or _NUMERAL.fullmatch(word) is not None


def _values(words: Sequence[str]) -> Iterator[range]:
    """Yield the index range of each number with its related words, such as a unit."""
    value = range(0)
    for at, word in enumerate(words):
        if _is_number(word) and not _is_list_number(words, at):
            start, stop = _value_end(words, at, -1), _value_end(words, at, 1) + 1
            if start >= value.stop:
                yield value
                value = range(start, stop)
            else:
                value = range(value.start, max(stop, value.stop))
    yield value


def _is_list_number(words: Sequence[str], at: int) -> bool:
    """Whether a number is that of a list item, and not a day as in `3. Mai 2026`."""
    start = "".join(words[: at + 6]) if at < 2 else ""
    return _LIST_NUMBER.match(start) is not None


def _value_end(words: Sequence[str], number: int, step: int) -> int:
    """Return the index of the last token in direction `step` that belongs to a number.

    That is the next word, not counting short ones (`de`) and names (`Main`).
    """
    end = number
    for at in range(number + step, number + step * _REACH, step):
        if not 0 <= at < len(words):
            break
        word = words[at]
        is_abbreviation = word == "." and len(words[at - 1]) <= 3
        if word[0] in _CLAUSE_ENDS and not is_abbreviation:
            break
        if not word.isspace():
            end = at
        is_short = len(word) <= 2 and word.islower()
        if word.isalpha() and not (is_short or word[0].isupper()):
            break
    return end


def _joined(base: Sequence[str], one: _Edit, two: _Edit) -> _Edit | None:
    """Combine two adjacent edits into one; None if they conflict."""
    if one[:2] == two[:2]:
        shorter, longer = sorted((one.words, two.words), key=len)
        if shorter and longer[: len(shorter)] == shorter:
            return one._replace(words=longer)  # one edit extends the other
        is_free = one.start == one.end and _are_independent(base, one, two)
    else:
        # Without spaces, as in Chinese, two characters may be one word.
        # A word inserted before another one, such as `not`, is about that one.
        last = "".join(one.words[-2:]).rstrip() if one.start == one.end else ""
        borders = (*(last[-1:] or one.words[-1:]), *two.words[:1])
        is_free = one.end == two.start and not all(map(_is_word, borders))
    return _Edit(one.start, two.end, one.words + two.words) if is_free else None


def _are_independent(base: Sequence[str], *insertions: _Edit) -> bool:
    """Whether both sides' insertions at one position are sentences or tags, so that
    both can stay.
    """
    at = insertions[0].start
    one, two = ("".join(each.words).strip() for each in insertions)
    if any(all(e.startswith("#") for e in each.split()) for each in (one, two)):
        return at > 0 and not (one.startswith("^") or two.startswith("^"))
    before = "".join(base[max(at - 2, 0) : at]).rstrip() or "."
    return all(each.endswith(_SENTENCE_ENDS) for each in (before, one, two))
