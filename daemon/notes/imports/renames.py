"""Detects renamed items by their texts.

An import compares words. A notes folder compares lines, since it sees a rename at once,
with few other changes. Rule: the work is linear in the size of the texts.
"""

import heapq
import re
import zlib
from collections import Counter, defaultdict, deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Set
from itertools import pairwise
from typing import Final

import msgspec

from crdt.merging.front_merge import split_front

_WORD: Final = re.compile(r"\w+")
_FEW_PAIRS: Final = 400
"""Up to this many pairs, all are compared; beyond it, only those with common MinHash
samples.
"""
_SAMPLES: Final = 64
_MOST_WITH_SAMPLE: Final = 16
_CANDIDATES: Final = 4
_LEAST_WORDS: Final = 12
"""An ordinary edit can replace most of fewer words."""
_TEMPLATE_USES: Final = 3
"""A line that this many notes have counts as a template's."""


class Sameness(msgspec.Struct, frozen=True):
    """The thresholds at which two texts count as the same note."""

    parts: Callable[[str], list[str]]
    share: float
    """The required share of common words or lines."""
    of: Callable[[int, int], int]
    """Chooses whether `share` refers to the longer or the shorter text."""
    least_parts: int = 1
    """The minimum number of words or lines; shorter texts are often alike by chance."""

    def holds(self, text: str, other: str) -> bool:
        """Whether two texts are the same note."""
        return self.of_parts(self.parts(text), self.parts(other)) >= self.share

    def of_parts(self, left: list[str], right: list[str]) -> float:
        """Return how much two texts have in common, from 0 to 1."""
        if min(len(left), len(right)) < self.least_parts:
            return 0.0
        return (Counter(left) & Counter(right)).total() / self.of(len(left), len(right))


def _lines(text: str) -> list[str]:
    return [line for line in text.splitlines() if line.strip()]


BY_WORDS: Final = Sameness(_WORD.findall, 0.8, max, least_parts=8)
BY_LINES: Final = Sameness(_lines, 0.5, min)


def template_lines(texts: Iterable[str]) -> set[str]:
    """Return the lines that several notes have in common."""
    counts = Counter(line for text in texts for line in {*_lines(text)})
    return {line for line, count in counts.items() if count >= _TEMPLATE_USES}


def own_text(text: str, template: Set[str]) -> str:
    """Return the lines that tell a note from others made from the same template.

    Headings and front matter count only in a note that has nothing else.
    """
    body = (e for e in _lines(split_front(text)[1]) if not e.startswith("#"))
    own, whole = (
        [each for each in lines if each not in template and _WORD.search(each)]
        for lines in (body, _lines(text))
    )
    return "\n".join(own or whole)


def is_other_note(before: str, after: str) -> bool:
    """Whether a text has given way to an unrelated one, rather than been edited: most
    of its words are gone, and most lines are new. Short texts do not tell.
    """
    old, new = (own_text(each, frozenset()) for each in (before, after))
    words, lines = {*_WORD.findall(old)}, {*_lines(new)}
    return (
        len(words) >= _LEAST_WORDS
        and 2 * len(words.intersection(_WORD.findall(new))) < len(words)
        and 2 * len(lines.intersection(_lines(old))) < len(lines)
    )


def renamed(gone: Mapping[str, str], new: Mapping[str, str]) -> dict[str, str]:
    """Return the new names of items that are gone, by their old names.

    Both arguments have texts by item. An item with an empty text has only its name.
    """
    found: dict[str, str] = {}
    taken = set[str]()
    # Of equal texts, first those that were only moved to another folder.
    for name_of in (_base, lambda _: ""):
        equal = defaultdict[tuple[str, str], deque[str]](deque)
        for item, text in new.items():
            if text.strip() and item not in taken:
                equal[text, name_of(item)].append(item)
        for item, text in gone.items():
            if item not in found and (names := equal.get((text, name_of(item)))):
                found[item] = names.popleft()
                taken.add(found[item])
    rest = {item: text for item, text in gone.items() if item not in found}
    others = {item: text for item, text in new.items() if item not in taken}
    return found | similar(rest, others, BY_WORDS)


def similar[Gone: str](
    gone: Mapping[Gone, str], new: Mapping[str, str], same: Sameness
) -> dict[Gone, str]:
    """Map missing items to new items with similar texts, closest pairs first."""
    pairs: list[tuple[float, Gone, str]] = []
    for item, names in _candidates(gone, new, same) if new else ():
        own = same.parts(gone[item])
        pairs += ((same.of_parts(own, same.parts(new[e])), item, e) for e in names)
    found: dict[Gone, str] = {}
    taken = set[str]()
    for likeness, item, name in sorted(pairs, key=lambda each: -each[0]):
        if likeness >= same.share and item not in found and name not in taken:
            found[item] = name
            taken.add(name)
    return found


def _candidates[Gone: str](
    gone: Mapping[Gone, str], new: Mapping[str, str], same: Sameness
) -> Iterator[tuple[Gone, Iterable[str]]]:
    """Yield each missing item with the few new items that could be its rename."""
    if len(gone) * len(new) <= _FEW_PAIRS:
        yield from ((item, new) for item in gone)
        return
    having = defaultdict[int, list[str]](list)
    for name, text in new.items():
        for sample in _samples(text, same):
            having[sample].append(name)
    for item, text in gone.items():
        votes = Counter[str]()
        for sample in _samples(text, same):
            # A sample that many items share, like a template's line, identifies none.
            if len(names := having.get(sample, ())) <= _MOST_WITH_SAMPLE:
                votes.update(names)
        yield item, [name for name, _ in votes.most_common(_CANDIDATES)]


def _samples(text: str, same: Sameness) -> list[int]:
    """Return a text's MinHash sketch: the smallest hashes of its lines or word pairs. A
    similar text shares most of them.
    """
    pieces = same.parts(text)
    if same.parts is BY_WORDS.parts:
        pieces = [*map(" ".join, pairwise(pieces))]
    hashes = {zlib.crc32(each.encode(errors="replace")) for each in pieces}
    return heapq.nsmallest(_SAMPLES, hashes)


def _base(item: str) -> str:
    return item.rpartition("/")[2]
