"""Scores a node for a query, by its words and its meaning. There is no I/O here.

Words are scored by BM25 (Robertson, Zaragoza, "The probabilistic relevance framework",
2009); all variants of a word share its IDF. Meaning is added by a convex combination
(Bruch, Gai, Ingber, "An analysis of fusion functions for hybrid retrieval", 2023).
docs/quality/search.md names the vaults on which the weights were tuned.
"""

import math
import re
from collections import Counter, deque
from collections.abc import Iterable, Iterator, Sequence
from enum import IntEnum
from typing import Final

import msgspec

from crdt.graph.records import MINOR_TYPES, Node
from crdt.read_model.text_search.query_words import (
    Matcher,
    QueryWord,
    Terms,
    Variant,
    typed_words,
)
from crdt.read_model.text_search.terms import is_word, term_forms
from crdt.read_model.text_search.text_index import NOTE_SUFFIX, file_name
from crdt.unicode_forms import normalized

_K1: Final = 2.0
_B: Final = 0.75
_USUAL_BODY: Final = 400
_USUAL_NAME: Final = 8
"""Average title length in terms for BM25; the index's would count tags and files."""
_IN_NAME: Final = 3.0
_IN_PROPERTIES: Final = 1.0
"""Weight of a word's occurrence in a property, relative to one in the body."""
_WHOLE_NAME: Final = 0.5
_HEADING: Final = 0.5
_SAME_SPELLING: Final = 0.02
_AMONG_NOTES: Final = 0.45
_AMONG_LABELS: Final = 0.85
"""Weight of similarity in the score if the hits have only labels. It is higher, as a
vector represents one sentence better than a long note.
"""
_WHEN_REWORDED: Final = 0.65
"""The minimum weight of meaning if no node has the query as it was typed."""
_ATTACHMENT_TEXT: Final = 0.7
_ATTACHMENT_NAME: Final = 0.3
_EXCERPT_TERMS: Final = 20
_FIRST_LINES: Final = 2_000
_MOST_ALIASES: Final = 50
_HEADING_LINE: Final = re.compile(r"#[ \t](?<![^#\s]..)(.{1,300}+)$", re.MULTILINE)
_ALIAS_LINE: Final = re.compile(r"^alias:: (.{1,300})$", re.MULTILINE)

type ColumnMatches = dict[int, list[tuple[Variant, list[int]]]]
"""By the index of a query word: its variants in a text, with their term offsets."""


class Occurrences(msgspec.Struct):
    """Where a node has the words of a query."""

    body_length: int = 0
    label: ColumnMatches = {}
    body: ColumnMatches = {}
    properties: ColumnMatches = {}


class Tier(IntEnum):
    """A higher tier comes first, whatever the scores."""

    TAG_OR_PLACEHOLDER = 0
    OTHER = 1
    PHRASE = 2
    SIMILAR_NAME = 3
    """A name that starts with the query, or has just its words in other forms."""
    ALIAS = 4
    TITLE = 5
    KEY = 6
    FILE_NAME = 7


class Relevance(msgspec.Struct):
    """How well a node matches."""

    tier: Tier
    words: float
    """The score by words, between 0 and about 1."""
    meaning: float
    """The score by meaning, between 0 and 1."""
    coverage: float
    """The share of the query's words that the node has, weighted by their IDF."""
    has_all_words: bool

    def score(self, weight: float) -> float:
        """Return both scores combined; `weight` is that of meaning."""
        return (1 - weight) * self.words + weight * self.meaning


def meaning_weight(nearest: Iterable[Node]) -> float:
    """Return the weight of similarity in scores; higher if `nearest` lack bodies."""
    is_label = [not each.has_body for each in nearest if each.type not in MINOR_TYPES]
    share = sum(is_label) / max(1, len(is_label))
    return _AMONG_NOTES + (_AMONG_LABELS - _AMONG_NOTES) * share**2


class Scorer:
    """Scores nodes for one query."""

    def __init__(self, text: str, words: Sequence[QueryWord], nodes: int) -> None:
        """`nodes` is the size of the graph."""
        self.typed: Final = tuple(term for word in typed_words(text) for term in word)
        self.matcher: Final = Matcher(words)
        self._text = _folded(text)
        self._words = words
        repeats = Counter(word.variants[0] for word in words)
        idfs = [_idf(word, nodes) / repeats[word.variants[0]] for word in words]
        self._weights = [each / (sum(idfs) or 1) for each in idfs]

    def relevance(self, node: Node, found: Occurrences, resonance: float) -> Relevance:
        """Score a node; `resonance` is 0 without a model."""
        present = {*found.label, *found.body, *found.properties}
        has_all = 0 < len(present) == len(self._words)
        tier, whole_name, in_names = Tier.OTHER, 0.0, dict[int, float]()
        if (
            len(self._words) > 1
            and has_all
            and (self._phrases(found.label) or self._phrases(found.body))
        ):
            tier = Tier.PHRASE
        for kind, terms in _names(node) if found.label or found.properties else ():
            weights, share = self._in_name(terms)
            tier = max(tier, self._tier_of(kind, terms, weights, share))
            matched = sum(self._weights[word] * each for word, each in weights.items())
            whole_name = max(whole_name, share**2 * math.sqrt(matched))
            for word, weight in weights.items():
                frequency = weight / _length_norm(len(terms), _USUAL_NAME)
                in_names[word] = max(in_names.get(word, 0), frequency)
        words = self._bm25(found, in_names, present) + _WHOLE_NAME * whole_name
        words += _SAME_SPELLING * (self._text in _folded(node.label))
        if node.type == "file":
            factor = _ATTACHMENT_TEXT if found.body else _ATTACHMENT_NAME
            words, resonance = factor * words, factor * resonance
            tier = tier if tier >= Tier.TITLE else Tier.OTHER
        elif node.type in {"placeholder", "tag"}:
            tier = Tier.TAG_OR_PLACEHOLDER
        if node.type != "placeholder" and _folded(node.key) == self._text:
            tier = max(tier, Tier.KEY)
        coverage = sum(self._weights[each] for each in present)
        return Relevance(tier, words, resonance, coverage, has_all)

    def raised_weight(self, weight: float, hits: Iterable[Relevance]) -> float:
        """Return the weight of meaning: more if no hit has the name or the phrase."""
        is_one_word = len(self._words) == 1
        is_literal = any(
            each.tier >= Tier.PHRASE or (is_one_word and each.has_all_words)
            for each in hits
        )
        return weight if is_literal else max(weight, _WHEN_REWORDED)

    def add_headings(self, relevance: Relevance, body: str) -> None:
        """Boost a note that has the query as a heading, or as a Logseq alias."""
        aliases = (
            e
            for line in _ALIAS_LINE.findall(body, 0, _FIRST_LINES)
            for e in line.split(",")
        )
        if self.typed in map(_terms, aliases):
            relevance.tier = max(relevance.tier, Tier.ALIAS)
        if relevance.tier >= Tier.PHRASE and self.typed in map(
            _terms, _HEADING_LINE.findall(body)
        ):
            relevance.words += _HEADING

    def best_offset(self, column: ColumnMatches) -> int:
        """Return the offset of the phrase, or else of the densest run of matches."""
        if len(self._words) > 1 and (phrases := self._phrases(column)):
            return min(phrases)
        matches = sorted(
            (offset, word, self._weights[word] * variant.weight)
            for word, variants in column.items()
            for variant, offsets in variants
            for offset in offsets[:50]
        )
        best, start, window = -1.0, 0, deque[tuple[int, int, float]]()
        for match in matches:
            window.append(match)
            while match[0] - window[0][0] > _EXCERPT_TERMS:
                window.popleft()
            if (
                total := sum({word: weight for _, word, weight in window}.values())
            ) > best:
                best, start = total, window[0][0]
        return start

    def _bm25(
        self, found: Occurrences, in_names: dict[int, float], present: set[int]
    ) -> float:
        norm, score = _length_norm(found.body_length, _USUAL_BODY), 0.0
        for word in present:
            frequency = _frequency(found.body, word) / norm
            if word in in_names:
                frequency += _IN_NAME * in_names[word]
            else:
                frequency += _IN_PROPERTIES * _frequency(found.properties, word)
            score += self._weights[word] * frequency / (frequency + _K1)
        return score

    def _in_name(self, terms: Terms) -> tuple[dict[int, float], float]:
        """Return each query word's weight in a title, and the matched share of it."""
        weights: dict[int, float] = {}
        covered: set[int] = set()
        for offset, word, variant in self.matcher.find(terms):
            weights[word] = max(weights.get(word, 0), variant.weight)
            covered.update(range(offset, offset + len(variant.terms)))
        return weights, len(covered) / len(terms)

    def _tier_of(
        self, kind: Tier, name: Terms, weights: dict[int, float], share: float
    ) -> Tier:
        typed = self.typed
        if name == typed or (kind == Tier.FILE_NAME and (*name, "md") == typed):
            return kind
        start = " ".join(typed) + ("" if is_word(typed[-1]) else " ")
        if kind != Tier.ALIAS and f"{' '.join(name)} ".startswith(start):
            return Tier.SIMILAR_NAME
        is_similar = (
            share == 1
            and len(weights) == len(self._words)
            and min(weights.values()) > 1 / 2
        )
        return Tier.SIMILAR_NAME if is_similar else Tier.OTHER

    def _phrases(self, column: ColumnMatches) -> set[int]:
        """Return the offsets at which all words stand as typed."""
        if len(column) < len(self._words):
            return set()
        return set.intersection(
            *(
                {
                    offset - word.offset + self._words[0].offset
                    for variant, offsets in column[number]
                    if variant.is_as_typed
                    for offset in offsets
                }
                for number, word in enumerate(self._words)
            )
        )


def _idf(word: QueryWord, nodes: int) -> float:
    count = nodes / 2 if word.count is None else word.count
    return math.log(1 + (max(0, nodes - count) + 0.5) / (count + 0.5)) if count else 0


def _length_norm(length: int, usual: int) -> float:
    return 1 - _B + _B * length / usual


def _frequency(column: ColumnMatches, word: int) -> float:
    variants = column.get(word, ())
    whole = [(e.weight, len(offsets)) for e, offsets in variants if not e.is_prefix]
    frequency = sum(weight * count for weight, count in whole)
    for variant, offsets in variants:
        if variant.is_prefix:  # it also matches most of the other variants
            frequency += variant.weight * max(
                0, len(offsets) - sum(n for _, n in whole)
            )
    return frequency


def _names(node: Node) -> Iterator[tuple[Tier, Terms]]:
    names = {
        node.label: Tier.TITLE,
        file_name(node)[: -len(NOTE_SUFFIX)]: Tier.FILE_NAME,
    }
    for field, value in node.metadata.items():
        if field.lower() in {"alias", "aliases"} and isinstance(value, str | list):
            aliases = value.split(",") if isinstance(value, str) else value
            for alias in aliases[:_MOST_ALIASES]:
                names.setdefault(str(alias or ""), Tier.ALIAS)
    return ((kind, terms) for name, kind in names.items() if (terms := _terms(name)))


def _terms(text: str) -> Terms:
    return tuple(term_forms(text))


def _folded(text: str) -> str:
    return " ".join(normalized("NFC", text.lower()).split())
