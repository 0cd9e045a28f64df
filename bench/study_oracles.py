"""Judges matches and maps by what the authors of the notes wrote.

- *Same name*: two people's notes share a file name, an alias, or a part of a name like
  `Long Name (LN)`.
- *Confirmed*: the prose of both notes after its first 280 characters, without the words
  of the names, is closer by tf-idf than in 99 % of random pairs. No match has seen that
  text. Notes with fewer than 25 such words are left out.
- A *link* between two topics is confirmed by a member who has notes in both, if it
  stands without them, and they link or name one note in the other.
"""

import math
import random
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from itertools import permutations
from typing import Final

import msgspec

type Pair = tuple[int, int]
_SEEN_CHARACTERS: Final = 280
_LEAST_WORDS: Final = 25
_RANDOM_PAIRS: Final = 6_000
_SHORT_NAME: Final = re.compile(r"[A-Z]{2,6}s?")


class JudgedNote(msgspec.Struct, frozen=True):
    """A note or a heading of one person."""

    person: int
    name: str
    aliases: Sequence[str]
    prose: str
    body: str
    chapter: int = 0


def normal(text: str) -> str:
    """Return the words of a text in lower case, without the `s` of a plural."""
    words = re.findall(r"[^\W_]+[+#*]*", re.sub("['\u2019]s\\b", "", text.lower()))
    return " ".join(re.sub(r"(?<=\w\w[^s])s$", "", each) for each in words)


def same_names(notes: Sequence[JudgedNote]) -> set[Pair]:
    """Return the pairs of different people's notes with a name in common, both ways."""
    named = defaultdict[str, set[int]](set)
    for at, note in enumerate(notes):
        for name in {*map(normal, _names(note))} - {""}:
            named[name].add(at)
    pairs = (pair for each in named.values() for pair in permutations(each, 2))
    return {(a, b) for a, b in pairs if notes[a].person != notes[b].person}


def confirmed(notes: Sequence[JudgedNote], pairs: Iterable[Pair]) -> list[bool]:
    """Return for each pair of long enough notes whether their later texts are close."""
    weights = _weights(notes)

    def cosine(a: int, b: int) -> float:
        return sum(each * weights[b].get(word, 0) for word, each in weights[a].items())

    if len({notes[each].person for each in weights}) < 2:
        return []
    dice, long = random.Random(1), [*weights]
    drawn = (dice.sample(long, 2) for _ in range(_RANDOM_PAIRS))
    chance = sorted(
        cosine(a, b) for a, b in drawn if notes[a].person != notes[b].person
    )
    bar = chance[len(chance) * 99 // 100]
    return [cosine(a, b) > bar for a, b in pairs if a in weights and b in weights]


def confirmed_links(
    notes: Sequence[JudgedNote],
    edges: Iterable[tuple[Sequence[int], Sequence[int]]],
    links: set[Pair],
) -> list[bool]:
    """Return a verdict for each member who can judge an edge between two topics."""
    found = list[bool]()
    for one, two in edges:
        pairs = defaultdict[int, list[Pair]](list)
        for a, b in ((a, b) for a in one for b in two):
            if notes[a].person == notes[b].person:
                pairs[notes[a].person] += (a, b), (b, a)
        linking = {person for person, own in pairs.items() if links.intersection(own)}
        found += (
            person in linking or any(_mentions(notes[a], notes[b]) for a, b in own)
            for person, own in pairs.items()
            if len(linking - {person}) >= 2
        )
    return found


def main_chapter(notes: Sequence[JudgedNote], topic: Sequence[int]) -> tuple[int, bool]:
    """Return the chapter of most posts of a topic, and whether two thirds are of it."""
    chapter, count = Counter(notes[each].chapter for each in topic).most_common(1)[0]
    return chapter, 3 * count >= 2 * len(topic)


def _names(note: JudgedNote) -> list[str]:
    two = re.fullmatch(r"(.+?) *\((.+)\)|(.+?) - (.+)", note.name)
    short, long = sorted(filter(None, two.groups()), key=len) if two else ("", "")
    is_abbreviated = _SHORT_NAME.fullmatch(short) and short[0] == long[0].upper()
    return [note.name, *note.aliases, *((short, long) if is_abbreviated else ())]


def _mentions(note: JudgedNote, other: JudgedNote) -> bool:
    return f" {normal(other.name)} " in f" {normal(note.body[:20_000])} "


def _weights(notes: Sequence[JudgedNote]) -> Mapping[int, Mapping[str, float]]:
    counts = []
    for note in notes:
        own, words = normal(note.name).split(), normal(note.prose[_SEEN_CHARACTERS:])
        counts.append(Counter(e for e in words.split() if len(e) > 2 and e not in own))
    spread, found = Counter(word for each in counts for word in each), {}
    for at, count in enumerate(counts):
        if len(count) >= _LEAST_WORDS:
            raw = {
                word: (1 + math.log(n)) * math.log(len(notes) / spread[word])
                for word, n in count.items()
            }
            length = math.hypot(*raw.values()) or 1
            found[at] = {word: each / length for word, each in raw.items()}
    return found
