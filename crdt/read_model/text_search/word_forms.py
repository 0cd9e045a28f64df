"""Looks up inflections, compounds and spellings of a word in a vocabulary."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import lru_cache
from itertools import islice
from typing import Final

from crdt.index.vocabulary import Vocabulary
from crdt.read_model.text_search.languages import languages_in, stop_words
from crdt.read_model.text_search.stem_patterns import forms_of_stem
from crdt.read_model.text_search.terms import LONGEST_WORD, has_forms, index_text

_COMPOUNDING: Final = {"danish", "dutch", "finnish", "german", "norwegian", "swedish"}
_LINKING_LETTERS: Final = ("", "s", "n", "en", "es")
_SHORTEST_STEM: Final = 3
_MOST_STEMMED: Final = 1_000
"""Of the words that start like a stem, this many of the shortest are stemmed. Each
takes up to 0.1 ms.
"""
_SHORTEST_PART: Final = 4
_SHORTEST_PART_ELSEWHERE: Final = 6
"""Minimum length of a compound's part in languages with few compounds. There, short
words are inside others mostly by chance: `rate` in `separate`.
"""
_LETTERS_FOR_TYPOS: Final = {1: 5, 2: 9}


class WordForms:
    """Looks up word forms for one search. Words have no capitals or accents."""

    def __init__(self, vocabulary: Vocabulary) -> None:
        self.vocabulary: Final = vocabulary
        self._languages = languages_in(vocabulary)
        self.stop_words: Final = stop_words(self._languages)

    def inflections(
        self, word: str, typed: Iterable[str], is_written: Callable[[str], bool]
    ) -> list[str]:
        """Return the other words with the same stem, the shortest first.

        `typed` are the word's spellings in the query. A spelling of the vocabulary
        counts only if it `is_written` in a node that the search may see.
        """
        own = self.vocabulary.starting_with(
            re.escape(word), range(len(word), len(word) + 1)
        )
        spellings = {word, *typed, *(e for _, e in own if e != word and is_written(e))}
        found = {word}
        for language in self._languages:
            for stem in {_stem(language, each) for each in spellings}:
                alike = self.vocabulary.starting_with(*forms_of_stem(language, stem))
                for term, spelling in islice(alike, _MOST_STEMMED):
                    if (
                        term not in found
                        and _stem(language, spelling) == stem
                        and (spelling == term or is_written(spelling))
                    ):
                        found.add(term)
        return _shortest_first(found - {word})

    def main_part(self, parts: Sequence[str]) -> str | None:
        """Return what stemmers keep of `l'eau`, `cat's` or `Ankara'da`, as a term."""
        for language in self._languages:
            stem = _stem(language, "'".join(parts))
            for part in parts:
                term = index_text(part)
                if (
                    has_forms(term)
                    and term not in self.stop_words
                    and _stem(language, part) == stem
                ):
                    return term
        return None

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


def clear_stem_cache() -> None:
    _stem.cache_clear()


@lru_cache(maxsize=8_192)
def _stem(language: str, word: str) -> str:
    """Return the stem of a spelling, without its accents."""
    import snowballstemmer  # slow to load

    # A stemmer has state, so threads cannot share one.
    return index_text(snowballstemmer.stemmer(language).stemWord(word))
