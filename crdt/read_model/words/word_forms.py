"""Looks up inflections, compounds and spellings of a word in a vocabulary."""

from collections.abc import Iterator
from functools import lru_cache
from itertools import takewhile
from typing import Final

from crdt.index.vocabulary import Vocabulary
from crdt.read_model.words.languages import languages_in, stop_words
from crdt.read_model.words.terms import LONGEST_WORD

_COMPOUNDING: Final = {"danish", "dutch", "finnish", "german", "norwegian", "swedish"}
_LINKING_LETTERS: Final = ("", "s", "n", "en", "es")
_SHORTEST_STEM: Final = 3
_LONGEST_ENDING: Final = 7
_SHORTEST_PART: Final = 4
_SHORTEST_PART_ELSEWHERE: Final = 6
"""In English, a short word is inside others mostly by chance: `rate` in `separate`."""
_LETTERS_FOR_TYPOS: Final = {1: 5, 2: 9}


class WordForms:
    """Answers for one search. Words are terms, so they have no capitals or accents."""

    def __init__(self, vocabulary: Vocabulary) -> None:
        self.vocabulary: Final = vocabulary
        self._languages = languages_in(vocabulary)
        self.stop_words: Final = stop_words(self._languages)

    def inflections(self, word: str) -> list[str]:
        """Return the other words with the same stem, the shortest first."""
        found: set[str] = set()
        for language in self._languages:
            stem = _stem(language, word)
            # Stemmers change the end of some words: `story` and `stories` give `stori`.
            same = takewhile(
                lambda pair: pair[0] == pair[1], zip(word, stem, strict=False)
            )
            prefix = word[: len([*same])]
            if len(prefix) > _SHORTEST_STEM and prefix.endswith(("e", "i")):
                prefix = prefix[:-1]
            if len(prefix) >= _SHORTEST_STEM:
                lengths = range(len(prefix), len(stem) + _LONGEST_ENDING + 1)
                others = set(self.vocabulary.starting_with(prefix, lengths)) - found
                found.update(each for each in others if _stem(language, each) == stem)
        return _shortest_first(found - {word})

    def compounds(self, word: str) -> list[str]:
        """Return the longer words that have this one as a part, the shortest first."""
        languages = sorted(_COMPOUNDING.intersection(self._languages))
        if len(word) < (_SHORTEST_PART if languages else _SHORTEST_PART_ELSEWHERE):
            return []
        stems = (_stem(language, word) for language in languages)
        parts = {
            word,
            *(each for each in stems if len(each) >= _SHORTEST_PART_ELSEWHERE),
        }
        lengths = range(len(word) + _SHORTEST_STEM, LONGEST_WORD + 1)
        return _shortest_first(
            {
                each
                for part in parts
                for each in self.vocabulary.containing(part, lengths)
            }
        )

    def splits(self, word: str) -> Iterator[tuple[str, str]]:
        """Yield the pairs of words that make this one, the most even first."""
        for at in sorted(range(3, len(word) - 1), key=lambda n: abs(2 * n - len(word))):
            if word[at:] in self.vocabulary:
                heads = dict.fromkeys(
                    word[:at].removesuffix(e) for e in _LINKING_LETTERS
                )
                yield from (
                    (head, word[at:]) for head in heads if head in self.vocabulary
                )

    def corrections(self, word: str) -> Iterator[list[str]]:
        """Yield the words with one typo, then, for a long word, those with two."""
        from rapidfuzz.distance import OSA  # most searches need none
        from rapidfuzz.process import extract

        for typos, letters in _LETTERS_FOR_TYPOS.items():
            if len(word) >= letters:
                lengths = range(len(word) - typos, len(word) + typos + 1)
                words = [each for n in lengths for each in self.vocabulary.of_length(n)]
                near = extract(
                    word, words, scorer=OSA.distance, score_cutoff=typos, limit=None
                )
                yield sorted(each for each, distance, _ in near if distance)


def _shortest_first(words: set[str]) -> list[str]:
    return sorted(words, key=lambda word: (len(word), word))


@lru_cache(maxsize=8_192)
def _stem(language: str, word: str) -> str:
    import snowballstemmer  # slow to load

    # A stemmer has state, so threads cannot share one.
    return str(snowballstemmer.stemmer(language).stemWord(word))
