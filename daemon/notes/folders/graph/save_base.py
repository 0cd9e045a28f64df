"""Finds out from which text a program made the one that it saved.

A program may have a note open while another device changes it. If it does not read the
file again, it saves what it had, with the person's own words. Such a save is *stale*:
the other device's change is missing there, but nobody removed it.

Rules of this file:

1. Who saves a former text without a change wants it back. So no program and this one
   write two versions over each other for ever.
2. A save is stale if it takes back any change since a former text: it lacks new text,
   or still has what was removed. Editing the new text does not take it back.
3. It is not stale if it proves that the newer text was seen: it has several lines of
   new words, or the lines that it lacks have just been saved in another file. One equal
   change proves nothing, nor do ticks and deletions: two people often make the same.
4. Two small changes are missing also from saves that are not stale, so they alone make
   none stale: a typo, and a few words in a line that the save deletes.
"""

import re
from bisect import bisect_right
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence, Set
from itertools import accumulate, pairwise
from typing import Final

import msgspec

from crdt.yjs.text_difference import TextChange, common_start, difference, lines_of

_COMPARED: Final = 4
"""So many former texts, the nearest ones, are compared word by word."""
_LETTER_WEIGHT: Final = 8
"""Unrelated texts have spaces and markup in common, so letters count more."""
_LEAST_CORRECTED: Final = 4
"""Shorter words that differ in one letter are mostly different words."""
_FEW_WORDS: Final = 40
"""In characters."""
_PROOF_LETTERS: Final = 30
"""So many letters of equal new words, in several lines, are no coincidence."""
_WORD: Final = re.compile(r"\w+")
_COMMON_LINE: Final = re.compile(r"#|```|~~~|\W*$|[\w -]{1,30}::?[\d\WTZ]*$")
"""Two writers may add the same heading, fence, rule, or property with a date."""
_PROPERTY_NAME: Final = re.compile(r"[\w -]{1,30}:(?=:? )")


def text_before(
    saved: bytes,
    held: bytes,
    former: Sequence[bytes],
    is_elsewhere: Callable[[str], bool] = lambda _: False,
    is_usual: Callable[[str], bool] = lambda _: False,
) -> bytes:
    """Return from which text a saved one was made: what the file held, or a former one.

    `former` begins with the oldest. `is_elsewhere` says whether a line has just been
    added to another file, and `is_usual` whether several notes have a word.
    """
    if not former or saved == held or saved in former:
        return held
    save = _Save(saved, added_lines(saved, [held, *former]), is_elsewhere, is_usual)
    places = {each: at for at, each in enumerate(former) if each != held}
    counted = Counter(saved.splitlines())
    nearest = sorted(places, key=lambda e: _rough_way(Counter(e.splitlines()), counted))
    versions = sorted(map(save.compared, nearest[:_COMPARED]), key=lambda e: e.way)
    base, end = save.compared(held), len(former)
    # The nearest text may itself have a change that the save lacks, so this goes on.
    for each in versions:
        at = places[each.content]
        if at < end and save.is_stale(each, base):
            base, end = each, at
    return base.content


class _Version(msgspec.Struct, frozen=True):
    """A text that the file has had, compared with the saved one."""

    content: bytes
    text: str
    lines: Set[str]
    edits: Set[TextChange]
    """What turns it into the saved text."""
    way: int
    """The size of these."""


class _Save:
    """A saved text; `own` are its lines that the file has never had."""

    def __init__(
        self,
        content: bytes,
        own: Set[str],
        is_elsewhere: Callable[[str], bool],
        is_usual: Callable[[str], bool],
    ) -> None:
        self._text = _text(content)
        self._lines = _lines(content)
        self._own = own
        self._is_elsewhere = is_elsewhere
        self._is_usual = is_usual

    def compared(self, content: bytes) -> _Version:
        """Return how a text differs from this one."""
        text = _text(content)
        edits = {*difference(text, self._text)}
        return _Version(content, text, _lines(content), edits, _size(text, edits))

    def is_stale(self, old: _Version, new: _Version) -> bool:
        """Whether this was made from `old` rather than from the later text `new`."""
        arrived = {e for e in new.lines - old.lines if not _COMMON_LINE.match(e)}
        kept, lacking = arrived & self._lines, arrived - self._lines
        removed = old.lines - new.lines
        changes = {*difference(old.text, new.text)}
        equal = changes & old.edits
        others = [each for each in changes - equal if not _only_inserts(each, kept)]
        if (
            not _is_any_missed(others, old.text, self._text, self._is_usual)
            or _is_proof(kept, removed)
            or _are_moved(lacking, self._is_elsewhere)
        ):
            return False
        edited = {*_edited_lines(self._own, lacking, old.text)}
        # With half of an insertion left, the saved text is as far from both. It is
        # also as far from both if it has a third word where one replaced another.
        replacing = (each for each in others if each.text and each.start < each.end)
        gain = new.way - old.way + _size(old.text, equal)
        # Beside a long line that both have written, a short one hardly adds distance.
        return (
            (not edited and gain > _size(old.text, replacing) / 2)
            or any(map(_WORD.search, removed & self._lines))
            or _is_any_dropped(lacking - edited, removed, self._own)
        )


def added_lines(saved: bytes, known: Iterable[bytes]) -> set[str]:
    """Return the lines of a text that no known text has, without their indentation."""
    lines = _lines(saved)
    for each in known:
        lines -= _lines(each)
    return lines


def _is_any_missed(
    changes: Iterable[TextChange],
    former: str,
    saved: str,
    is_usual: Callable[[str], bool],
) -> bool:
    """Whether any of some changes of a former text is one that a save should keep."""
    lines, saved_lines = lines_of(former), {*lines_of(saved)}
    ends = [*accumulate(map(len, lines))]
    rewritten = {*_WORD.findall(" ".join(saved_lines.difference(lines)))}
    deleted = {
        at
        for at, line in enumerate(lines)
        if line not in saved_lines
        and 2 * len((words := {*_WORD.findall(line)}) & rewritten) < len(words)
    }
    in_deleted = 0
    for change in changes:
        old, new = former[change.start : change.end].lower(), change.text.lower()
        if not new and old.isspace():
            continue
        # There is no dictionary: a spelling is right if other notes have it.
        if _is_corrected(new, old) and is_usual(old) and not is_usual(new):
            continue
        if "\n" in (new or old) or bisect_right(ends, change.start) not in deleted:
            return True
        in_deleted += len(new)
    return in_deleted >= _FEW_WORDS


def _only_inserts(change: TextChange, lines: Set[str]) -> bool:
    """Whether a change does nothing but insert some of these lines."""
    inserted = {*map(str.strip, change.text.splitlines())} - {""}
    return change.start == change.end and bool(inserted) and inserted <= lines


def _is_proof(kept: Set[str], removed: Set[str]) -> bool:
    """Whether a save has more of the lines that arrived than two people write alike."""
    # A line that was only ticked or dated has the words of the one that it replaced.
    known = _words(removed)
    new = [{*filter(str.isalpha, _WORD.findall(each))} - known for each in kept]
    return sum(map(bool, new)) > 1 and _letters(set().union(*new)) >= _PROOF_LETTERS


def _is_any_dropped(lacking: Set[str], removed: Set[str], own: Set[str]) -> bool:
    """Whether any line is new, and was not reworded as one of a save's `own` lines."""
    known = _words(removed | own)
    names = {name[0] for name in map(_PROPERTY_NAME.match, removed) if name}
    for line in lacking:
        name, words = _PROPERTY_NAME.match(line), _words([line])
        is_value = name is not None and name[0] in names
        if not is_value and 2 * _letters(words & known) < _letters(words):
            return True
    return False


def _are_moved(arrived: Set[str], is_elsewhere: Callable[[str], bool]) -> bool:
    """Whether most of the text of some lines is in other files now."""
    return 2 * sum(map(len, filter(is_elsewhere, arrived))) > sum(map(len, arrived))


def _edited_lines(own: Set[str], arrived: Set[str], former: str) -> Iterator[str]:
    """Yield the lines that arrived and were saved corrected or shortened."""
    # Such lines begin or end alike. Sorting finds them without comparing all pairs.
    lines = own | arrived
    for ordered in (sorted(lines), sorted(lines, key=lambda line: line[::-1])):
        for one, other in pairwise(ordered):
            mine, theirs = (one, other) if one in own else (other, one)
            if mine not in own or theirs not in arrived:
                continue
            is_start = theirs.startswith(mine) and 2 * len(mine) >= len(theirs) - 2
            if (is_start and mine not in former) or _is_corrected(theirs, mine):
                yield theirs


def _is_corrected(line: str, corrected: str) -> bool:
    """Whether one word of a line has a letter more, less, replaced or swapped."""
    before, after = _WORD.findall(line), _WORD.findall(corrected)
    if len(before) != len(after):
        return False
    pairs = [(a, b) for a, b in zip(before, after, strict=True) if a != b]
    if len(pairs) != 1 or not all(word.isalpha() for word in pairs[0]):
        return False
    short, long = sorted(pairs[0], key=len)
    at = common_start(short, long)
    swapped = long[at : at + 2][::-1] + long[at + 2 :]
    return len(long) >= _LEAST_CORRECTED and (
        long[at + 1 :] in (short[at:], short[at + 1 :]) or swapped == short[at:]
    )


def _rough_way(lines: Counter[bytes], others: Counter[bytes]) -> int:
    """Return how many bytes of words two texts do not share, in whatever order."""
    one, other = (
        Counter(b" ".join(each.elements()).split())
        for each in (lines - others, others - lines)
    )
    return sum(map(len, ((one - other) + (other - one)).elements()))


def _size(text: str, changes: Iterable[TextChange]) -> int:
    changed = "".join(text[each.start : each.end] + each.text for each in changes)
    return len(changed) + _LETTER_WEIGHT * _letters(_WORD.findall(changed))


def _words(lines: Iterable[str]) -> set[str]:
    return {*_WORD.findall(" ".join(lines))}


def _letters(words: Iterable[str]) -> int:
    return sum(map(len, words))


def _lines(content: bytes) -> set[str]:
    return {*map(str.strip, _text(content).splitlines())}


def _text(content: bytes) -> str:
    return content.decode(errors="replace")
