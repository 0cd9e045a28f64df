"""Turns a search text into words, each with the variants that match it.

Rule: only terms reach FTS5, always in quotes. No typed character is syntax there.
"""

from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from itertools import islice, pairwise
from typing import Final

import msgspec

from crdt.read_model.text_search.spellings import (
    parts_at_apostrophes,
    spelling_term,
    spellings_in,
)
from crdt.read_model.text_search.terms import has_forms, is_sign, is_word, term_forms
from crdt.read_model.text_search.word_forms import WordForms

MAX_WORDS: Final = 48
_MAX_TERMS: Final = 64
"""Limit for the terms of one space-free part of a query."""
_MAX_VARIANTS: Final = 96
"""Limit for the variants of each kind, over all words together."""
_SHORT_PREFIX: Final = 2
_SHORTEST_PART: Final = 4
_COMMON: Final = 500
"""A word in so many nodes is not expanded in a long query, where it decides little."""
_LONG_QUERY: Final = 4
# How much a variant counts, if the word as typed counts 1.
_INFLECTION: Final = 0.7
_SPACING: Final = 0.9
_CORRECTION: Final = 0.8
_PREFIX: Final = 0.4
_COMPOUND: Final = 0.3

type Terms = tuple[str, ...]


class Variant(msgspec.Struct, frozen=True):
    """Consecutive terms that match a word."""

    terms: Terms
    weight: float = 1.0
    is_prefix: bool = False

    @property
    def expression(self) -> str:
        """The variant as an FTS5 phrase."""
        return phrase(self.terms) + "*" * self.is_prefix

    @property
    def is_as_typed(self) -> bool:
        """Whether the variant can be part of an exact phrase."""
        return self.weight == 1 or self.is_prefix


class QueryWord(msgspec.Struct, frozen=True):
    """A word, or a pair of letters of a script without spaces."""

    offset: int
    """The index of the word's first term in the query."""
    variants: tuple[Variant, ...]
    """The first is the word as typed."""
    count: int | None
    """How many nodes match it. None for a short prefix, which is slow to count."""

    @property
    def expression(self) -> str:
        """The FTS5 expression that matches the word."""
        return any_of(self.variants)

    def without_short_prefix(self) -> QueryWord:
        """Return the word without a short prefix variant, which is slow to match."""
        kept = (e for e in self.variants if self.count is not None or not e.is_prefix)
        return QueryWord(self.offset, (*kept,), self.count)


def phrase(terms: Iterable[str]) -> str:
    """Return the FTS5 expression for consecutive terms."""
    return f'"{" ".join(terms)}"'


def any_of(parts: Iterable[Variant | QueryWord]) -> str:
    """Return the FTS5 expression for any of some parts, at least one."""
    return f"({' OR '.join(each.expression for each in parts)})"


def typed_words(text: str) -> list[Terms]:
    """Return the terms of each part of a text that has no spaces."""
    found = (tuple(term_forms(each)[:_MAX_TERMS]) for each in text.split())
    return [terms for terms in found if terms][:MAX_WORDS]


def query_words(
    text: str, forms: WordForms, count: Callable[[str], int], *, is_typing: bool = True
) -> list[QueryWord]:
    """Return the words of a text. With `is_typing`, the last one is also a prefix.

    `count` says how many nodes match an FTS5 expression. That alone decides whether a
    word is unknown: the vocabulary also has deleted words, and those outside a scope.
    """
    typed, spellings = typed_words(text), spellings_in(text)

    def inflections(word: str) -> list[str]:
        return forms.inflections(
            word,
            [each for each, term in spellings.items() if term == word],
            lambda each: count(phrase([spelling_term(each)])) > 0,
        )

    main_parts = {
        terms: part
        for parts in parts_at_apostrophes(text)[:MAX_WORDS]
        if len(terms := tuple(term_forms(" ".join(parts)))) > 1
        and terms in typed
        and (part := forms.main_part(parts))
        and count(
            any_of(Variant((e,)) for e in [part, *inflections(part)][:_MAX_VARIANTS])
        )
    }
    pieces = [*islice(_pieces(typed, count, main_parts), MAX_WORDS)]
    limit = _MAX_VARIANTS // max(1, len(pieces))
    words: list[QueryWord] = []
    for at, (offset, terms) in enumerate(pieces):
        variants = [Variant(terms)]
        if is_typing and at == len(pieces) - 1 and is_word(terms[-1]):
            variants.append(Variant(terms, _PREFIX, is_prefix=True))
        neighbours = [each for _, each in pieces[max(0, at - 1) : at + 2]]
        joined = ["".join(one + other) for one, other in pairwise(neighbours)]
        joined += ["".join(terms)] * (len(terms) > 1)
        variants += [Variant((e,), _SPACING) for e in joined if e in forms.vocabulary]
        if part := main_parts.get(terms):
            others = [part, *inflections(part)][:limit]
            variants += [Variant((each,), _INFLECTION) for each in others]
        if any(e.is_prefix for e in variants) and len("".join(terms)) <= _SHORT_PREFIX:
            words.append(QueryWord(offset, (*variants,), None))
        elif len(terms) > 1 or not has_forms(terms[0]) or terms[0] in forms.stop_words:
            words.append(QueryWord(offset, (*variants,), count(any_of(variants))))
        elif (
            len(pieces) >= _LONG_QUERY and (nodes := count(any_of(variants))) >= _COMMON
        ):
            words.append(QueryWord(offset, (*variants,), nodes))
        else:
            variants += _other_forms(terms[0], inflections(terms[0]), forms, limit)
            word = QueryWord(offset, (*variants,), count(any_of(variants)))
            words += [word] if word.count else _guessed(word, forms, count, limit)
    return words


def content_words(words: Iterable[QueryWord], forms: WordForms) -> list[QueryWord]:
    """Return the words without stop words. A short prefix counts only as typed."""
    return [
        word.without_short_prefix()
        for word in words
        if not forms.stop_words.issuperset(word.variants[0].terms)
    ]


def _pieces(
    typed: Sequence[Terms], count: Callable[[str], int], kept: Container[Terms]
) -> Iterator[tuple[int, Terms]]:
    """Yield (offset, terms). `9:30` and `C++` stay whole, unless no node has them."""
    offset = 0
    for terms in typed:
        is_letter = [not is_word(term) and not is_sign(term) for term in terms]
        whole = Variant(terms, is_prefix=terms is typed[-1] and is_word(terms[-1]))
        if (
            len(terms) == 1
            or terms in kept
            or (not any(is_letter) and count(whole.expression))
        ):
            yield offset, terms
        else:
            for at, term in enumerate(terms):
                if is_letter[at : at + 2] == [True, True]:
                    yield offset + at, terms[at : at + 2]
                elif is_word(term) or (
                    is_letter[at] and not (at and is_letter[at - 1])
                ):
                    yield offset + at, (term,)
        offset += len(terms)


def _other_forms(
    word: str, inflections: Sequence[str], forms: WordForms, limit: int
) -> list[Variant]:
    compounds = [each for each in forms.compounds(word) if each not in inflections]
    return [
        *(Variant((each,), _INFLECTION) for each in inflections[:limit]),
        *(Variant((each,), _COMPOUND) for each in compounds[:limit]),
        *(Variant(pair, _SPACING) for pair in islice(forms.splits(word), 2)),
    ]


def _guessed(
    unknown: QueryWord, forms: WordForms, count: Callable[[str], int], limit: int
) -> list[QueryWord]:
    """Replace an unknown word by its spelling corrections, or else split it in two."""
    typed = unknown.variants[0]
    for corrections in forms.corrections(typed.terms[0]):
        variants = typed, *(Variant((e,), _CORRECTION) for e in corrections[:limit])
        if nodes := count(any_of(variants)):
            return [QueryWord(unknown.offset, variants, nodes)]
    for pair in forms.splits(typed.terms[0]):
        if min(map(len, pair)) >= _SHORTEST_PART:
            parts = [(typed, Variant((each,), _INFLECTION)) for each in pair]
            words = [QueryWord(unknown.offset, e, count(any_of(e))) for e in parts]
            if all(each.count for each in words):
                return words
    return [unknown]


class Matcher:
    """Finds the words of a query in a short text, as FTS5 does in the index."""

    def __init__(self, words: Sequence[QueryWord]) -> None:
        self._by_last_term: dict[str, list[tuple[int, Variant]]] = {}
        self._prefixes: list[tuple[int, Variant]] = []
        for number, word in enumerate(words):
            for each in word.variants:
                if each.is_prefix:
                    self._prefixes.append((number, each))
                else:
                    self._by_last_term.setdefault(each.terms[-1], []).append(
                        (number, each)
                    )

    def find(self, terms: Terms) -> Iterator[tuple[int, int, Variant]]:
        """Yield (offset, number of the word, variant) of each match."""
        for last, term in enumerate(terms):
            for number, variant in (*self._by_last_term.get(term, ()), *self._prefixes):
                first = last + 1 - len(variant.terms)
                if (
                    term.startswith(variant.terms[-1])
                    and first >= 0
                    and terms[first:last] == variant.terms[:-1]
                ):
                    yield first, number, variant
