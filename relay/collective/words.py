"""Finds the words by which texts of the collective map are indexed and searched.

Terms are those of the search on a device, so case and accents do not count. A script
without spaces is indexed by single letters and by pairs of them (bigrams).

Rule: the index is updated by differences. So a change to what `index_keys` returns
needs a migration that builds the index again.
"""

import hashlib
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import Final

from crdt.errors import InvalidError
from crdt.read_model.text_search.terms import find_terms, is_word, term_forms

MAX_QUERY_CHARACTERS: Final = 280
MAX_QUERY_KEYS: Final = 8
"""The most query words to look up in the index; all are checked in the texts."""
_LEAST_PLURAL: Final = 4

type Phrase = tuple[str, ...]
"""Terms that were typed without a space between them, and are found only together."""


def phrases_of(query: str) -> list[Phrase]:
    """Parse a search query. Raises `InvalidError` for the field `words`."""
    if len(query) > MAX_QUERY_CHARACTERS:
        detail = f"must have at most {MAX_QUERY_CHARACTERS} characters"
        raise InvalidError("words", detail)
    phrases = [*dict.fromkeys(filter(None, map(_stems, query.split())))]
    if not phrases:
        raise InvalidError("words", "must have a letter or a digit")
    return phrases


def index_keys(texts: Iterable[str]) -> set[int]:
    """Return the word index's keys for the stems and bigrams of `texts`."""
    words: set[str] = set()
    for stems in map(_stems, texts):
        words.update(stems, _bigrams(stems))
    return set(map(_key, words))


def query_keys(phrases: Iterable[Phrase]) -> list[int]:
    """Return keys that all texts with these phrases have; long words are the rarest."""
    words: set[str] = set()
    for phrase in phrases:
        bigrams = [*_bigrams(phrase)]
        words.update(bigrams, filter(is_word, phrase) if bigrams else phrase)
    ordered = sorted(words, key=lambda word: (-len(word.encode()), word))
    return [_key(word) for word in ordered[:MAX_QUERY_KEYS]]


def phrases_in(text: str, phrases: Iterable[Phrase]) -> set[Phrase]:
    """Return the `phrases` that occur in `text`."""
    stems = _stems(text)
    return {phrase for phrase in phrases if any(True for _ in _starts(stems, phrase))}


def spans_in(text: str, phrases: Iterable[Phrase]) -> list[tuple[int, int]]:
    """Return where a text in NFC has the phrases: in order, and without overlaps."""
    terms = [*find_terms(text)]
    stems = tuple(_stem(each.form) for each in terms)
    spans: list[tuple[int, int]] = []
    for start, end in sorted(
        (terms[at].start, terms[at + len(phrase) - 1].end)
        for phrase in phrases
        for at in _starts(stems, phrase)
    ):
        if spans and start <= spans[-1][1]:
            spans[-1] = spans[-1][0], max(end, spans[-1][1])
        else:
            spans.append((start, end))
    return spans


def _starts(stems: Phrase, phrase: Phrase) -> Iterator[int]:
    return (at for at in range(len(stems)) if stems[at : at + len(phrase)] == phrase)


def _stems(text: str) -> Phrase:
    return tuple(map(_stem, term_forms(text)))


def _stem(form: str) -> str:
    """Strip a plural `s`, and turn a final `ie` into `y`; short words are unchanged."""
    if len(form) >= _LEAST_PLURAL and form.endswith("s") and not form.endswith("ss"):
        form = form[:-1]
    is_long = len(form) >= _LEAST_PLURAL
    return f"{form[:-2]}y" if is_long and form.endswith("ie") else form


def _bigrams(stems: Sequence[str]) -> Iterator[str]:
    return (f"{a} {b}" for a, b in pairwise(stems) if not (is_word(a) or is_word(b)))


def _key(word: str) -> int:
    digest = hashlib.blake2b(word.encode(), digest_size=8).digest()
    return int.from_bytes(digest, signed=True)
