"""Finds out from which text a program made the one that it saved.

A program may have a note open while another device changes it. If it does not read the
file again, it saves what it had, with the person's own words. Such a save is *stale*:
the other device's change is missing there, but nobody removed it.

Rules of this file:

1. Who saves a former text without a change wants it back. So no program and this one
   write two versions over each other for ever.
2. A save is not stale if it shows that the newer text was seen: it has most of that
   text, or one of its lines, perhaps corrected or shortened. Or the lines have just
   been saved in another file.
3. Text that was only removed since is not removed once more: a person may write it
   again.
4. Two small changes are missing also from saves that are not stale, so they alone make
   none stale: a typo, and a few words in a line that the save deletes.
"""

import re
from bisect import bisect_right
from collections import Counter
from collections.abc import Callable, Iterable, Sequence, Set
from itertools import accumulate, pairwise
from typing import Final

from crdt.yjs.text_difference import TextChange, common_start, difference, lines_of

_COMPARED: Final = 4
"""So many former texts, the nearest ones, are compared word by word."""
_LETTER_WEIGHT: Final = 8
"""Unrelated texts have spaces and markup in common, so letters count more."""
_LEAST_CORRECTED: Final = 4
"""Shorter words that differ in one letter are mostly different words."""
_FEW_WORDS: Final = 40
"""In characters."""
_WORD: Final = re.compile(r"\w+")
_COMMON_LINE: Final = re.compile(r"#|```|~~~|\W*$|[\w -]{1,30}::?[\d\WTZ]*$")
"""Two writers may add the same heading, fence, rule, or property with a date."""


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
    new, last = _text(saved), _text(held)
    new_lines, last_lines = _lines(saved), _lines(held)
    own = added_lines(saved, [held, *former])
    way_back = _way(last, new)
    counted = Counter(saved.splitlines())
    nearest = sorted(
        (each for each in dict.fromkeys(former) if each != held),
        key=lambda each: _rough_way(Counter(each.splitlines()), counted),
    )
    for way, content in sorted((_way(_text(e), new), e) for e in nearest[:_COMPARED]):
        text = _text(content)
        changes = difference(text, last)
        arrived = {e for e in last_lines - _lines(content) if not _COMMON_LINE.match(e)}
        # With half of an insertion left, the saved text is as far from both. It is
        # also as far from both if it has a third word where one replaced another.
        replacing = (each for each in changes if each.text and each.start < each.end)
        if (
            _is_any_missed(changes, text, new, is_usual)
            and way_back - way > _size(text, replacing) / 2
            and arrived.isdisjoint(new_lines)
            and not _are_moved(arrived, is_elsewhere)
            and not _has_edited_line(own, arrived, text)
        ):
            return content
    return held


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
    """Whether changes of a former text add anything that a save should keep."""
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
    for change in (each for each in changes if each.text):
        old, new = former[change.start : change.end].lower(), change.text.lower()
        # There is no dictionary: a spelling is right if other notes have it.
        if _is_corrected(new, old) and is_usual(old) and not is_usual(new):
            continue
        if "\n" in new or bisect_right(ends, change.start) not in deleted:
            return True
        in_deleted += len(new)
    return in_deleted >= _FEW_WORDS


def _are_moved(arrived: Set[str], is_elsewhere: Callable[[str], bool]) -> bool:
    """Whether most of the text of some lines is in other files now."""
    return 2 * sum(map(len, filter(is_elsewhere, arrived))) > sum(map(len, arrived))


def _has_edited_line(own: Set[str], arrived: Set[str], former: str) -> bool:
    """Whether a saved line is one that arrived, but corrected or shortened."""
    # Such lines begin or end alike. Sorting finds them without comparing all pairs.
    lines = own | arrived
    for ordered in (sorted(lines), sorted(lines, key=lambda line: line[::-1])):
        for one, other in pairwise(ordered):
            mine, theirs = (one, other) if one in own else (other, one)
            if mine not in own or theirs not in arrived:
                continue
            is_start = theirs.startswith(mine) and 2 * len(mine) >= len(theirs) - 2
            if (is_start and mine not in former) or _is_corrected(theirs, mine):
                return True
    return False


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


def _way(text: str, other: str) -> int:
    """Return how much differs between two texts."""
    return _size(text, difference(text, other))


def _size(text: str, changes: Iterable[TextChange]) -> int:
    changed = "".join(text[each.start : each.end] + each.text for each in changes)
    return len(changed) + _LETTER_WEIGHT * sum(map(len, _WORD.findall(changed)))


def _lines(content: bytes) -> set[str]:
    return {*map(str.strip, _text(content).splitlines())}


def _text(content: bytes) -> str:
    return content.decode(errors="replace")
