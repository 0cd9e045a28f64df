"""Turns conditions into functions that test a text, a path or a property.

Rule: a test that can take long raises `TimeoutError` when the time is up.
"""

import operator
import re
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from decimal import Decimal
from typing import Any, Final

from crdt.graph.records import Metadata
from crdt.read_model.text_search.conditions import (
    And,
    Not,
    Or,
    Property,
    RegularExpression,
    SearchCondition,
    Text,
    Within,
)
from crdt.read_model.text_search.note_passages import passages_of
from crdt.read_model.text_search.query_words import QueryWord, Variant, query_words
from crdt.read_model.text_search.regular_expressions import compiled
from crdt.read_model.text_search.terms import term_forms
from crdt.read_model.text_search.text_index import value_text
from crdt.read_model.text_search.word_forms import WordForms
from crdt.read_model.text_search.written_texts import SearchedTexts
from crdt.unicode_forms import normalized

type _Predicate[Tested] = Callable[[Tested], bool]
_COMPARISON: Final = re.compile(r'([<>]=?)\s*"?([^"]+)"?')
_ORDERS: Final[dict[str, Callable[[Any, Any], bool]]] = {
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
}
_NUMBER: Final = re.compile(
    r"[-+]?(?:[0-9]++\.?[0-9]*+|\.[0-9]++)(?:e[-+]?[0-9]{1,3})?"
)
_DATE: Final = re.compile(r"[0-9]{4}-[0-9]{2}")


class TimeLimit:
    """A limit on this thread's CPU time, so that results do not depend on load."""

    def __init__(self, seconds: float) -> None:
        self._end = time.thread_time() + seconds

    def check(self) -> float:
        """Return the seconds that are left, or raise `TimeoutError`."""
        left = self._end - time.thread_time()
        if left <= 0:
            raise TimeoutError
        return left


def words_of(
    text: Text, forms: WordForms, count: Callable[[str], int]
) -> Sequence[QueryWord]:
    """Expand a search word or phrase into the words that a match must all have."""
    terms = tuple(term_forms(text.text))
    exact = [QueryWord(0, (Variant(terms),), None)] if terms else []
    return exact if text.is_exact else query_words(text.text, forms, count) or exact


def is_literal(text: Text, words: Sequence[QueryWord]) -> bool:
    """Whether a text must be matched literally, not by terms, as `"- [ ] call"`."""
    return text.matches_case or not words or (text.is_exact and "[" in text.text)


class Predicates:
    """Builds the predicates for one query's conditions."""

    def __init__(
        self, limit: TimeLimit, words_of: Callable[[Text], Sequence[QueryWord]]
    ) -> None:
        self._limit, self._words_of = limit, words_of

    def of_texts(self, condition: SearchCondition) -> _Predicate[SearchedTexts]:
        """Return a test that compares words as the full-text index does."""
        match condition:
            case Text():
                return self._has_words(condition)
            case RegularExpression():
                has_match = self._has_match(condition)
                return lambda searched: any(map(has_match, searched.texts))
            case Within(kind, part):
                return self._has_passage(kind, self.of_texts(part))
            case _:
                return _combined(condition, self.of_texts)

    def of_path(self, condition: SearchCondition) -> _Predicate[str]:
        """Return a test for which a word may be any part of a path."""
        match condition:
            case Text(text):
                fold = _folding(condition)
                wanted = fold(text)
                return lambda path: wanted in fold(path)
            case RegularExpression():
                return self._has_match(condition)
            case _:
                return _combined(condition, self.of_path)

    def of_properties(self, condition: Property) -> _Predicate[Metadata]:
        """Return a test of all properties of a node."""
        has_name = self._of_name(condition.name)
        has_value = self._of_value(condition.value) if condition.value else None
        return lambda properties: any(
            has_name(name) and (has_value is None or has_value(value))
            for name, value in properties.items()
        )

    def _of_name(self, condition: SearchCondition) -> _Predicate[str]:
        match condition:
            case Text(text):
                fold = _folding(condition)
                wanted = fold(text)
                return lambda name: fold(name) == wanted
            case RegularExpression():
                return self._has_match(condition)
            case _:
                return _combined(condition, self._of_name)

    def _of_value(self, condition: SearchCondition) -> _Predicate[object]:
        match condition:
            case Text(text, is_exact=False) if text.lower() == "null":
                return lambda value: value is None
            case Text():
                return _for_any_item(_is_value(condition))
            case RegularExpression():
                return _for_any_item(self._has_match(condition), as_text=True)
            case _:
                return _combined(condition, self._of_value)

    def _has_words(self, text: Text) -> _Predicate[SearchedTexts]:
        words = self._words_of(text)
        forms = [
            [f" {' '.join(e.terms)}{'' if e.is_prefix else ' '}" for e in word.variants]
            for word in words
        ]
        fold = _folding(text)
        literal = fold(text.text) if is_literal(text, words) else None

        def has_forms(searched: SearchedTexts) -> bool:
            return all(any(e in searched.terms for e in word) for word in forms)

        def has_words(searched: SearchedTexts) -> bool:
            if literal is not None:
                lines = _lines_with(literal, searched.texts, fold)
                return any(has_forms(SearchedTexts(each)) for each in lines)
            return has_forms(searched)

        return has_words

    def _has_passage(
        self, kind: str, test: _Predicate[SearchedTexts]
    ) -> _Predicate[SearchedTexts]:
        def has_passage(searched: SearchedTexts) -> bool:
            for text in searched.texts:
                for passage in passages_of(kind, text):
                    self._limit.check()
                    if test(SearchedTexts(passage)):
                        return True
            return False

        return has_passage

    def _has_match(self, expression: RegularExpression) -> _Predicate[str]:
        pattern = compiled(expression.source, matches_case=expression.matches_case)
        return lambda text: bool(
            pattern.search(
                normalized("NFC", text), concurrent=True, timeout=self._limit.check()
            )
        )


def _combined[Tested](
    condition: SearchCondition,
    test_of: Callable[[SearchCondition], _Predicate[Tested]],
) -> _Predicate[Tested]:
    if isinstance(condition, Not):
        test = test_of(condition.part)
        return lambda tested: not test(tested)
    if not isinstance(condition, And | Or):
        raise TypeError(type(condition))  # the parser allows nothing else here
    tests = [test_of(part) for part in condition.parts]
    combine = all if isinstance(condition, And) else any
    return lambda tested: combine(each(tested) for each in tests)


def _folding(text: Text) -> Callable[[str], str]:
    if text.matches_case:
        return lambda each: normalized("NFC", each)
    return lambda each: normalized("NFC", each).lower()


def _lines_with(
    literal: str, texts: Iterable[str], fold: Callable[[str], str]
) -> Iterator[str]:
    for text in map(fold, texts):
        if literal in text:
            yield from (line for line in text.split("\n") if literal in line)


def _for_any_item(
    test: _Predicate[Any], *, as_text: bool = False
) -> _Predicate[object]:
    def holds(value: object) -> bool:
        if isinstance(value, list):
            return any(map(holds, value))
        return value is not None and test(_shown(value) if as_text else value)

    return holds


def _shown(value: object) -> str:
    return str(value).lower() if isinstance(value, bool) else value_text(value)


def _is_value(text: Text) -> _Predicate[object]:
    fold = _folding(text)
    wanted = fold(text.text)
    number, comparison = _number(wanted), _COMPARISON.fullmatch(wanted)

    def is_value(value: object) -> bool:
        shown = fold(_shown(value))
        if shown == wanted:
            return True
        if comparison:
            return _is_in_order(shown, *comparison.groups())
        if isinstance(value, int | float):  # a rating of 1 is not one of 10
            return number is not None and _number(shown) == number
        return not text.is_exact and wanted in shown

    return is_value


def _is_in_order(value: str, sign: str, bound: str) -> bool:
    """Compare numbers with numbers, dates with dates, and other texts by code point."""
    one, other = _number(value), _number(bound)
    if one is not None or other is not None:
        return one is not None and other is not None and _ORDERS[sign](one, other)
    if _DATE.match(bound):  # a time of that day is not after the day
        return bool(_DATE.match(value)) and _ORDERS[sign](value[: len(bound)], bound)
    return bool(value) and _ORDERS[sign](value, bound)


def _number(text: str) -> Decimal | None:
    return Decimal(text) if _NUMBER.fullmatch(text) else None
