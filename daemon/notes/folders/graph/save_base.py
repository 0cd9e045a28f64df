"""Infers the version of a note on which an editor's save was based.

A program may have a note open while another device changes it. If it does not read the
file again, it saves its outdated text plus the person's edits. Such a save is *stale*:
the other device's change is missing there, but nobody removed it.

Rules of this file:

1. Saving a former text unchanged restores it, as an undo does. `stale_saves` lists what
   it lacks, and merges a stale save that is repeated.
2. A save is stale if it reverts a change made since a former text, and has no trace of
   the lines that have arrived since.
3. A trace is half of these lines, or several long ones. They may be edited, or just
   saved in another file. Ticks, dates, headings and deletions are no trace: two people
   often make the same ones. They may also add the same line, so a single line excuses
   only new text that is missing, not old text that is back.
4. A save reverts a change if, at that place, it is nearer to the former text. It may
   revert blank lines and a typo, and overwrite a few words together with the older
   words that they replaced or extended.
5. A save that only a single line excuses wins, but what it lacks is listed.
"""

import re
from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence, Set
from typing import Final

import msgspec

from crdt.merging.merge_check import is_same_line
from crdt.merging.wrapping import Wrapping
from crdt.yjs.text_difference import (
    TextChange,
    applied,
    common_start,
    difference,
    words_of,
)

_COMPARED: Final = 4
"""The number of most similar former texts that are compared word by word."""
_COMPARED_LINES: Final = 400
_SHORT_WORD: Final = 4
"""The fewest common letters for two words to count as related."""
_FEW_LETTERS: Final = 30
"""The most letters in a small edit, such as of a value, a link or a tag."""
_PROOF_LETTERS: Final = 100
"""A save that has this many letters of a change, in several lines, has seen it."""
_MARKUP_WEIGHT: Final = 1 / 8
"""Unrelated texts have markup in common, so it counts less than a letter."""
_KEPT_WEIGHT: Final = 1 / 2
"""The weight of an arrived word that a save contains; a missing word weighs 1. It is
lower because a save may contain such a word by chance.
"""
_WORD: Final = re.compile(r"\w+")
_IN_NUMBER: Final = re.compile(r"(?<=\d)[.,](?=\d)")
_COMMON_LINE: Final = re.compile(
    r"#|```|~~~|\W*$|[-*+] (\[[xX]\]|DONE) |[\w -]{1,30}::?[\d\WTZ]*$"
)
"""Two writers may add the same heading, fence, rule, tick, or property with a date."""


def text_before(
    saved: bytes,
    held: bytes,
    former: Sequence[bytes],
    is_elsewhere: Callable[[str], bool] = lambda _: False,
    is_usual: Callable[[str], bool] = lambda _: False,
) -> bytes:
    """Return the base of a save: the file's previous content `held`, or one of
    `former`.

    `former` begins with the oldest. `is_elsewhere` says whether a line has just been
    added to another file, and `is_usual` whether several notes have a word.
    """
    if not former or saved == held or saved in former:
        return held
    places = {each: at for at, each in enumerate(former) if each != held}
    counted = Counter(saved.splitlines())
    nearest = sorted(
        places,
        key=lambda e: (_word_distance(Counter(e.splitlines()), counted), -places[e]),
    )
    base, end = held, len(former)
    # The nearest text may itself have a change that the save lacks, so this goes on.
    for each in nearest[:_COMPARED]:
        texts = _Versions(_text(each), _text(base), _text(saved))
        if places[each] < end and _is_stale(texts, is_elsewhere, is_usual):
            base, end = each, places[each]
    return base


def is_blind_edit(saved: bytes, held: bytes, base: bytes) -> bool:
    """Whether a save has new lines of its own, and nothing of the change from `base` to
    `held`. If that change replaced lines, some place must be exactly as before it:
    otherwise the save has only rewritten them once more.
    """
    note = _Versions(_text(base), _text(held), _text(saved))
    old, new, own = (_lines(each) - {""} for each in (note.old, note.new, note.saved))
    if not own - old - new or own & (new - old):
        return False
    return (
        old < new
        or _has_removed_line(note)
        or any(each.saved == each.old for each in _passages(note))
    )


def is_in_doubt(
    saved: bytes, held: bytes, base: bytes, is_elsewhere: Callable[[str], bool]
) -> bool:
    """Whether a save lacks a line that the change from `base` to `held` added, and has
    just one trace of that change. Two people may have typed that one.
    """
    note = _Versions(_text(base), _text(held), _text(saved))
    arrived = _lines(note.new) - _lines(note.old)
    missing = {*filter(_WORD.search, arrived - _lines(note.saved))}
    return (
        bool(missing)
        and not any(map(is_elsewhere, missing))
        and _traces(note, is_elsewhere) == 1
        and any(_lacks_lines(each, missing) for each in _passages(note))
    )


def added_lines(saved: bytes, known: Iterable[bytes]) -> set[str]:
    """Return the lines of a text that no known text has, without their indentation."""
    lines = _lines(_text(saved))
    for each in known:
        lines -= _lines(_text(each))
    return lines


def common_lines(base: bytes, saved: bytes) -> bytes:
    """Return the lines of `base` that a save has too: a base from which it deletes
    nothing.
    """
    kept = {*saved.splitlines()}
    lines = base.splitlines(keepends=True)
    return b"".join(each for each in lines if each.rstrip(b"\r\n") in kept)


def without_deletions(base: bytes, held: bytes, saved: bytes) -> bytes:
    """Return a base from which a save deletes no line of the file's previous content
    `held`. A line that both have replaced stays in it, so that they conflict.
    """
    replaced = {*base.splitlines()} - {*held.splitlines()}
    return common_lines(base, b"\n".join((saved, *replaced)))


def base_for_changed_note(base: bytes, held: bytes, saved: bytes, now: bytes) -> bytes:
    """Return the base of a stale save whose note has gone on from the file's previous
    content `held` to `now`. It gains two kinds of the changes from `base` to `held`.

    - Those that the save has too. The editor may have loaded them, so they must not
      override a later change.
    - Those that `now` has taken back. Otherwise that act would look like no change, and
      the save would override it.
    """
    old = _text(base)
    own, later = {*difference(old, _text(saved))}, difference(old, _text(now))
    starts = [each.start for each in later]

    def is_taken_back(change: TextChange) -> bool:
        before = bisect_right(starts, change.end)
        return before == 0 or later[before - 1].end < change.start

    arrived = difference(old, _text(held))
    gained = [each for each in arrived if each in own or is_taken_back(each)]
    return applied(old, gained).encode() if gained else base


class _Versions(msgspec.Struct, frozen=True):
    """A note or a passage before a change, after the change, and in a save."""

    old: str
    new: str
    saved: str


def _is_stale(
    note: _Versions,
    is_elsewhere: Callable[[str], bool],
    is_usual: Callable[[str], bool],
) -> bool:
    """Whether the save was made from the old text rather than from the new one."""
    traces = _traces(note, is_elsewhere)
    if traces > 1:
        return False
    # A number is one word: 9.5 has nothing of 2.5.
    texts = msgspec.structs.astuple(_without_additions(note))
    compared = _Versions(*(_IN_NUMBER.sub("_", each) for each in texts))
    undone = [e for e in _passages(compared) if _is_nearer_to_old(e)]
    if traces:
        undone = [e for e in undone if _has_removed_words(e)]
    if undone:
        return not all(_is_typo(each, is_usual) for each in undone)
    return _has_removed_line(note)


def _without_additions(note: _Versions) -> _Versions:
    """Drop the lines that a save adds beside its edit of an arrived line. The
    difference could pair one of them with that line.
    """
    arrived = _lines(note.new) - _lines(note.old) - _lines(note.saved)
    own = _lines(note.saved) - _lines(note.old) - _lines(note.new)
    if len(arrived) * len(own) > _COMPARED_LINES:
        return note
    added = {e for e in own if not any(is_same_line(line, e) for line in arrived)}
    if added == own:
        return note
    kept = (e for e in note.saved.splitlines(keepends=True) if e.strip() not in added)
    return _Versions(note.old, note.new, "".join(kept))


def _has_removed_line(note: _Versions) -> bool:
    """Whether the save has a line that the change removed or replaced. Among similar
    lines, `_passages` may pair that line with the wrong one.
    """
    restored = (_lines(note.old) - _lines(note.new)) & _lines(note.saved)
    return any(map(_WORD.search, restored))


def _traces(note: _Versions, is_elsewhere: Callable[[str], bool]) -> int:
    """Count the lines that the change added and the save kept or moved to another file;
    0 if so few could be a coincidence. A rewrapped paragraph counts as one line.
    """
    joined = Wrapping([f"{each}\n" for each in msgspec.structs.astuple(note)]).texts
    old, new, saved = map(_lines, joined)
    arrived = {_letters(e): e for e in sorted(new - old) if not _COMMON_LINE.match(e)}
    in_old = _shared_lengths(arrived, {*map(_letters, old)})
    in_saved = _shared_lengths(arrived, {*map(_letters, saved - old)})
    fresh = {e: len(e) - in_old[e] for e in arrived if len(e) > in_old[e]}
    # Two people may correct the same word, so that excuses no line that is missing.
    written = {
        line
        for line, size in fresh.items()
        if size > _FEW_LETTERS or in_old[line] < max(size, _SHORT_WORD)
    } or {*fresh}
    kept = [
        fresh[e]
        for e in written
        if 2 * (in_saved[e] - in_old[e]) > fresh[e] or is_elsewhere(arrived[e])
    ]
    is_proof = len(kept) > 1 and sum(kept) >= _PROOF_LETTERS
    return len(kept) if is_proof or 2 * len(kept) >= len(written) else 0


def _shared_lengths(lines: Collection[str], others: Set[str]) -> Counter[str]:
    """Map each line to its longest common prefix plus suffix with one of `others`."""
    # Sorting finds lines that begin or end alike without comparing all pairs.
    lengths: Counter[str] = Counter()
    for step in (1, -1):
        ordered = sorted(each[::step] for each in others)
        for line in lines:
            turned = line[::step]
            at = bisect_left(ordered, turned)
            for other in ordered[max(at - 1, 0) : at + 1]:
                start = common_start(turned, other)
                end = common_start(turned[start:][::-1], other[start:][::-1])
                lengths[line] = max(lengths[line], start + end)
    return lengths


def _passages(note: _Versions) -> Iterator[_Versions]:
    """Yield the passages in which both the old and the saved text differ from `new`."""
    changes = [
        (change, side)
        for side, text in enumerate((note.old, note.saved))
        for change in difference(note.new, text)
    ]
    changes.sort(key=lambda each: each[0].start, reverse=True)
    while changes:
        start = end = changes[-1][0].start
        sides: tuple[list[TextChange], list[TextChange]] = [], []
        while changes and changes[-1][0].start <= end:
            e, side = changes.pop()
            end = max(end, e.end)
            sides[side].append(TextChange(e.start - start, e.end - start, e.text))
        if all(sides):
            new = note.new[start:end]
            yield _Versions(applied(new, sides[0]), new, applied(new, sides[1]))


def _is_nearer_to_old(passage: _Versions) -> bool:
    """Whether the saved passage lacks new lines, or undoes more than it keeps."""
    if passage.saved == passage.old:
        both = passage.old + passage.new
        return not (both.isspace() and "\n" in both)
    texts = passage.old, passage.new, passage.saved
    old, new, saved = map(_words, texts)
    added, removed = new - old, old - new
    lost, restored = added & (new - saved), removed & (saved - new)
    old_lines, new_lines, saved_lines = (len(e.strip().splitlines()) for e in texts)
    if lost and not old and new_lines > saved_lines:
        return True
    kept = _KEPT_WEIGHT * _size(added - lost) + _size(removed - restored)
    is_overwritten = new_lines <= old_lines and _size(old - saved) > _size(old & saved)
    return _size(lost + restored) - kept > (_FEW_LETTERS if is_overwritten else 0)


def _lacks_lines(passage: _Versions, missing: Set[str]) -> bool:
    """Whether a passage has lost one of the `missing` lines without a replacement."""
    new, saved = (len(e.strip().splitlines()) for e in (passage.new, passage.saved))
    is_shorter = new > saved and not missing.isdisjoint(_lines(passage.new))
    return is_shorter and _is_nearer_to_old(passage)


def _has_removed_words(passage: _Versions) -> bool:
    """Whether the saved passage has words again that the change removed."""
    old, new, saved = map(_words, (passage.old, passage.new, passage.saved))
    return bool((old - new) & (saved - new))


def _is_typo(passage: _Versions, is_usual: Callable[[str], bool]) -> bool:
    """Whether a change only added, removed, replaced or swapped a letter in
    one word.
    """
    old, new = _words(passage.old.lower()), _words(passage.new.lower())
    right, wrong = (" ".join(each.elements()) for each in (old - new, new - old))
    short, long = sorted((right, wrong), key=len)
    at = common_start(short, long)
    swapped = long[at : at + 2][::-1] + long[at + 2 :]
    return (
        (right + wrong).isalpha()
        and len(long) >= _SHORT_WORD
        and (long[at + 1 :] in (short[at:], short[at + 1 :]) or swapped == short[at:])
        # There is no dictionary: a spelling is right if other notes have it.
        and is_usual(right)
        and not is_usual(wrong)
    )


def _word_distance(lines: Counter[bytes], others: Counter[bytes]) -> int:
    """Return how many bytes of words two texts do not share, in whatever order."""
    one, other = (
        Counter(b" ".join(each.elements()).split())
        for each in (lines - others, others - lines)
    )
    return sum(map(len, ((one - other) + (other - one)).elements()))


def _size(words: Counter[str]) -> float:
    return sum(len(e) if _WORD.match(e) else _MARKUP_WEIGHT for e in words.elements())


def _words(text: str) -> Counter[str]:
    return Counter(each for each in words_of(text) if not each.isspace())


def _letters(line: str) -> str:
    return "".join(_WORD.findall(line))


def _lines(text: str) -> set[str]:
    return {*map(str.strip, text.splitlines())}


def _text(content: bytes) -> str:
    return content.decode(errors="replace")
