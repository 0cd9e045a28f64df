"""Checks whether a save takes back a change that its program may never have loaded.

It shares no code with the guess of a save's base, and runs where that sees nothing.
Rules of this file:

1. A text is its words in order. Wrapping, markers and other signs do not count.
2. A save takes a change back if words that it removed are at their place again, or if
   words that it added are gone. A third value in their place is the person's choice.
3. A save that keeps a good part of the added words has seen the change.
"""

import re
from collections import Counter
from collections.abc import Callable, Hashable, Iterator, Sequence
from difflib import SequenceMatcher
from enum import Enum, auto
from itertools import pairwise, takewhile
from typing import Any, Final

import msgspec

_MARKER: Final = re.compile(r"^[ \t>]*+\d++[.)] ", re.MULTILINE)
_UNSPACED: Final = r"\u0e00-\u0eff\u3040-\u30ff\u3400-\u9fff"
_WORD: Final = re.compile(
    rf"\[.\]|-?\d++(?:[-.,:/]\d++)*+|[^\W_{_UNSPACED}]++|[^\x00-\u206f]"
)
_COMPARED: Final = 8
_SEEN_SHARE: Final = 1 / 3
_SEEN_PAIRS: Final = 12
"""So many kept pairs of words are no coincidence, however large the change was."""
_TYPO_LIKENESS: Final = 0.75


class _Verdict(Enum):
    SEEN = auto()
    TAKEN_BACK = auto()
    UNKNOWN = auto()


def unseen_base(
    saved: str,
    held: str,
    former: Sequence[str],
    is_usual: Callable[[str], bool] = lambda _: True,
) -> str | None:
    """Return the text that a saving program may still have had, if the save takes back
    a later change; else None.

    The file `held` a text before the save, and the `former` ones, from the oldest,
    since its last save. `is_usual` says whether several notes have a word.
    """
    return _base(saved, former, lambda old: _judge_text(old, held, saved, is_usual))


def unseen_canvas(saved: bytes, held: bytes, former: Sequence[bytes]) -> bytes | None:
    """Like `unseen_base`, for the cards and edges of a JSON Canvas."""
    new, own = _fields(held), _fields(saved)

    def judge(content: bytes) -> tuple[_Verdict, int]:
        old = _fields(content)
        if (new - old) & own:
            return _Verdict.SEEN, 0
        added = {e for e, *_ in new} - {e for e, *_ in old}
        is_undone = (old - new) & own or added - {e for e, *_ in own}
        return _Verdict.TAKEN_BACK if is_undone else _Verdict.UNKNOWN, len(old ^ own)

    return _base(saved, former, judge)


def _base[Text: Hashable](
    saved: Text, former: Sequence[Text], judge: Callable[[Text], tuple[_Verdict, int]]
) -> Text | None:
    """Return the nearest text that was replaced after all that a save has seen."""
    step = max(1, len(former) // _COMPARED)
    unchanged = [saved] if saved in former else []
    found: list[tuple[int, Text]] = []
    for old in dict.fromkeys((*unchanged, *former[::-step], *former[:1])):
        verdict, distance = judge(old)
        if verdict is _Verdict.SEEN:
            break
        if verdict is _Verdict.TAKEN_BACK:
            found.append((distance, old))
    return min(found, key=lambda each: each[0])[1] if found else None


def _judge_text(
    old: str, new: str, saved: str, is_usual: Callable[[str], bool]
) -> tuple[_Verdict, int]:
    """Return the verdict on the change from `old` to `new`, and a save's distance."""
    old, new, saved = _without_common_ends(old, new, saved)
    texts = [
        ["", *_words(each), ""] for each in (old, new, _without_own(old, new, saved))
    ]
    before, after, own = map(Counter, texts)
    pairs_before, pairs_after, own_pairs = (Counter(pairwise(e)) for e in texts)
    added, removed = after - before, before - after
    came, missing = pairs_after - pairs_before, pairs_after - own_pairs
    written = Counter({e: n for e, n in came.items() if not added.keys().isdisjoint(e)})
    kept = (written - missing).total()
    least = min(_SEEN_PAIRS, _SEEN_SHARE * written.total())
    if kept >= max(least, 1 + (written.total() > 2)):
        return _Verdict.SEEN, 0
    lost, back = added & (after - own), removed & (own - after)
    restored = (pairs_before - pairs_after) & (own_pairs - pairs_after)
    is_touched = bool(came & missing) or not came
    is_moved = not lost and _has_new_line(old, new, saved)
    is_reverted = bool(restored and (back or (added and not is_moved)))
    is_one_replacement = bool(removed) and came.total() <= added.total() + 1
    is_third_value = is_one_replacement and not back and bool(own - before - after)
    is_shortened = lost.total() > removed.total() and not is_third_value
    is_undone = is_touched and (is_reverted or is_shortened)
    if not is_undone or _is_typo([*added.elements()], [*removed.elements()], is_usual):
        return _Verdict.UNKNOWN, 0
    distance = (pairs_before - own_pairs) + (own_pairs - pairs_before)
    return _Verdict.TAKEN_BACK, distance.total()


def _without_own(old: str, new: str, saved: str) -> str:
    """Return a save without its new lines, which may have an old value by chance."""
    known, lines = {*_words(old), *_words(new)}, saved.splitlines()
    former = [{*_words(e)} for e in {*old.splitlines()} - {*new.splitlines()}]

    def is_own(words: set[str]) -> bool:
        is_new = 2 * len(words & known) < len(words)
        return is_new and all(2 * len(words & each) < len(each) for each in former)

    if len(former) > _COMPARED:
        return saved
    return "\n".join(each for each in lines if not is_own({*_words(each)}))


def _has_new_line(old: str, new: str, saved: str) -> bool:
    """Whether a save has a line that came with the change, wherever."""
    before, after, own = ({*map(str.strip, e.splitlines())} for e in (old, new, saved))
    return not own.isdisjoint(after - before)


def _is_typo(
    added: Sequence[str], removed: Sequence[str], is_usual: Callable[[str], bool]
) -> bool:
    """Whether a change only turned a usual word into a like one that no note has."""
    if len(added) != 1 or len(removed) != 1 or not (added[0] + removed[0]).isalpha():
        return False
    (wrong,), (right,) = added, removed
    is_alike = SequenceMatcher(None, wrong, right).ratio() >= _TYPO_LIKENESS
    return is_alike and is_usual(right.lower()) and not is_usual(wrong.lower())


def _without_common_ends(*texts: str) -> Iterator[str]:
    """Yield texts without the outer lines that all have, which is most of them."""
    lines = [each.splitlines() for each in texts]
    for _ in range(2):
        rows = zip(*lines, strict=False)
        same = [row[0] for row in takewhile(lambda row: len({*row}) == 1, rows)]
        lines = [each[len(same) :][::-1] for each in lines]
    return ("\n".join(each) for each in lines)


def _words(text: str) -> list[str]:
    return _WORD.findall(_MARKER.sub("", text))


class _Canvas(msgspec.Struct):
    nodes: list[dict[str, Any]] = []
    edges: list[dict[str, Any]] = []


def _fields(content: bytes) -> set[tuple[str, str, str]]:
    """Return the id, name and value of each field of a valid canvas."""
    try:
        canvas = msgspec.json.decode(content, type=_Canvas)
    except msgspec.MsgspecError, RecursionError, UnicodeDecodeError:
        return set()
    return {
        (str(each.get("id")), name, repr(value))
        for each in (*canvas.nodes, *canvas.edges)
        for name, value in each.items()
    }
