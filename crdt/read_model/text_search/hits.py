"""Answers a search: one ranking by words and meaning, with an excerpt for each hit.

Rule: the order does not depend on the page that is asked for.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import Final

import msgspec

from crdt.graph.records import Node
from crdt.graph.scope import NodeScope
from crdt.index.graph_index import VISIBLE, GraphIndex
from crdt.read_model.node_lists import ChosenNodes, last_changed
from crdt.read_model.rows import read_node
from crdt.read_model.text_search.excerpts import (
    MatchedPassage,
    file_excerpt,
    highlight,
    note_excerpt,
)
from crdt.read_model.text_search.file_texts import chunk_at
from crdt.read_model.text_search.operator_excerpts import OperatorExcerpts
from crdt.read_model.text_search.operators import ParsedQuery
from crdt.read_model.text_search.predicates import words_of
from crdt.read_model.text_search.query_words import any_of, content_words, query_words
from crdt.read_model.text_search.relevance import Occurrences, Relevance, Scorer, Tier
from crdt.read_model.text_search.terms import count_terms
from crdt.read_model.text_search.text_index import (
    body_of,
    file_name,
    properties,
    update_vocabulary,
)
from crdt.read_model.text_search.text_search import (
    CANDIDATES,
    MOST_SCORED,
    TextSearch,
    rarest,
)
from crdt.read_model.text_search.word_forms import WordForms

LEAST_SCORE: Final = 0.001
_READ_FOR_HEADINGS: Final = 12


class Similarity(msgspec.Struct, frozen=True):
    """What the search by meaning has found."""

    resonances: Mapping[str, float] = {}
    """The similarity of each of the nearest nodes, by key."""
    threshold: float = 0.0
    """The least resonance of a hit that has none of the words."""
    weight: float = 0.5
    """The weight of similarity against word matches in a hit's score, 0 to 1."""


class Hit(msgspec.Struct, frozen=True):
    """One result of a search."""

    node: Node
    score: float
    """Above 0 and at most 1; a later hit never has a higher one."""
    has_all_words: bool
    coverage: float
    """The share of the query's words that the node has, weighted by their IDF."""
    excerpt: MatchedPassage | None = None

    @property
    def highlight(self) -> str | None:
        """The excerpt as HTML, with the words in `mark` elements."""
        return None if self.excerpt is None else self.excerpt.html


class _Candidate(msgspec.Struct, frozen=True):
    number: int
    node: Node
    found: Occurrences
    relevance: Relevance


class Search:
    """One search for a text among the nodes of some scopes."""

    def __init__(
        self,
        texts: TextSearch,
        index: GraphIndex,
        query: ParsedQuery,
        scopes: Sequence[NodeScope],
        *,
        all_words: bool,
        similarity: Similarity,
    ) -> None:
        """`scopes` must already restrict the nodes by the query's operators."""
        text = query.text
        update_vocabulary(texts.connection, index.vocabulary)
        self._texts, self._index, self._scopes = texts, index, scopes
        self._key = text.strip()
        self._lists_all = not query.has_plain_words
        self._similarity = similarity
        forms = WordForms(index.vocabulary)
        self._words = query_words(text, forms, texts.count)
        is_strict = len(self._words) == 1 or (all_words and not self._lists_all)
        self._sufficient = [] if is_strict else content_words(self._words, forms)
        """A node with any of these words is a partial match."""
        self._scorer = Scorer(text, self._words, index.states.count(VISIBLE))
        self._every = " AND ".join(word.expression for word in self._words)
        self._required = ""
        """The plain words of a query with operators; a text hit needs them all."""
        if query.condition is not None and (plain := query.condition.words):
            is_typing = text.endswith(plain.rpartition(" ")[2])
            required = query_words(plain, forms, texts.count, is_typing=is_typing)
            self._required = " AND ".join(word.expression for word in required)
            self._sufficient = []
        self._by_operators = query.condition and OperatorExcerpts(
            query.condition,
            lambda each: words_of(each, forms, texts.count),
            self._scorer.matcher,
        )
        self._bodies: dict[int, str] = {}

    def hits(self, page: range, now_ms: int, *, excerpts: bool) -> list[Hit]:
        """Return one page of the ranking."""

        def order(each: _Candidate) -> tuple[float, ...]:
            energy = self._index.atp(each.number, now_ms)
            return (
                each.relevance.tier,
                each.relevance.score(weight),
                energy,
                each.number,
            )

        similarity = self._similarity
        close = [
            self._index.keys.number(key)
            for key, resonance in similarity.resonances.items()
            if resonance >= similarity.threshold
        ]
        ranked = self._scored([*dict.fromkeys([*self._by_words(), *close])])
        weight = similarity.weight
        if similarity.resonances:
            weight = self._scorer.raised_weight(weight, (e.relevance for e in ranked))
        ranked.sort(key=order, reverse=True)
        for each in ranked[:_READ_FOR_HEADINGS]:
            if each.relevance.has_all_words and each.found.body:
                self._scorer.add_headings(each.relevance, self._body(each))
        ranked.sort(key=order, reverse=True)
        shown = [
            (each, _score(each.relevance, weight))
            for each in ranked[page.start : page.stop]
        ]
        if len(ranked) < page.stop:
            numbers = [
                *dict.fromkeys([e.number for e in ranked] + self._rest(page.stop))
            ]
            rest = numbers[max(page.start, len(ranked)) : page.stop]
            shown += [(each, LEAST_SCORE) for each in self._scored(rest)]
        complete = self._with_required([each.number for each, _ in shown])
        return [
            Hit(
                each.node,
                score,
                each.relevance.has_all_words or each.number in complete,
                each.relevance.coverage,
                self._excerpt(each) if excerpts else None,
            )
            for each, score in shown
        ]

    def _with_required(self, numbers: list[int]) -> Collection[int]:
        """Return the given hits that have all query words outside of operators."""
        if not self._required:
            return {*numbers} if self._lists_all else ()
        return {*self._texts.newest(self._required, [ChosenNodes(numbers=numbers)])}

    def _by_words(self) -> list[int]:
        """Return the best full-text matches, as candidates for the final ranking."""
        texts, words, scopes = self._texts, self._words, self._scopes
        if not words:
            return []
        found = texts.newest(self._every, scopes, CANDIDATES)
        if len(found) == CANDIDATES:  # more may match, such as exact names and phrases
            whole = " AND ".join(e.without_short_prefix().expression for e in words)
            best = texts.best(whole, scopes)
            found = [*dict.fromkeys(best + found)][:CANDIDATES]
            found += texts.named(self._scorer.typed, scopes)
            if number := self._index.keys.number(self._key):
                found += texts.newest(
                    self._every, [*scopes, ChosenNodes(numbers=[number])]
                )
        elif self._sufficient:
            found += texts.best(any_of(rarest(self._sufficient)), scopes)
        elif self._required:
            found += texts.best(self._required, scopes)
        return found

    def _rest(self, limit: int) -> list[int]:
        """Return all matches up to a limit, those with all words first."""
        expressions = [self._every] if self._words else []
        if self._sufficient:
            expressions.append(any_of(self._sufficient))
        elif self._required:
            expressions.append(self._required)
        found: dict[int, None] = {}
        for expression in expressions:
            if len(found) < limit:
                best = self._texts.best(expression, self._scopes, limit)
                if len(best) == MOST_SCORED:
                    best += self._texts.newest(expression, self._scopes, limit)
                found |= dict.fromkeys(best)
        if self._lists_all:
            found |= dict.fromkeys(
                last_changed(self._texts.connection, self._scopes, limit)
            )
        return [*found]

    def _scored(self, numbers: Sequence[int]) -> list[_Candidate]:
        occurrences = self._texts.occurrences(self._words, numbers)
        resonances = self._similarity.resonances
        # A node that is not among the nearest is about as far as the last of them.
        farthest = min(resonances.values(), default=0.0)
        candidates = []
        for number in numbers:
            node = read_node(self._texts.connection, number)
            if node is not None and node.deleted_ms is None:
                found = occurrences.get(number) or Occurrences()
                resonance = resonances.get(node.key, farthest)
                relevance = self._scorer.relevance(node, found, resonance)
                candidates.append(_Candidate(number, node, found, relevance))
        return candidates

    def _body(self, hit: _Candidate) -> str:
        if hit.number not in self._bodies:
            self._bodies[hit.number] = body_of(
                self._texts.connection, hit.number, hit.node
            )
        return self._bodies[hit.number]

    def _excerpt(self, hit: _Candidate) -> MatchedPassage | None:
        """Return an excerpt of the label if that has the words, else of the text."""
        found, matcher = hit.found, self._scorer.matcher
        if self._by_operators and (
            shown := self._by_operators.excerpt(lambda: self._body(hit))
        ):
            return shown
        if found.body.keys() - found.label.keys() and (
            shown := self._text_excerpt(hit)
        ):
            return shown
        if found.label and (html := highlight(hit.node.label, matcher)):
            return MatchedPassage(html, "label")
        lines = [*properties(hit.node), file_name(hit.node)] if found.properties else []
        marked = (highlight(line, matcher) for line in lines)
        return next(
            (MatchedPassage(each, "properties") for each in marked if each), None
        )

    def _text_excerpt(self, hit: _Candidate) -> MatchedPassage | None:
        offset, matcher = self._scorer.best_offset(hit.found.body), self._scorer.matcher
        if shown := note_excerpt(self._body(hit), offset, matcher):
            return shown
        offset -= count_terms(self._body(hit))  # a file's text follows the body
        chunk = chunk_at(self._texts.connection, hit.number, offset)
        if chunk is None:
            return None
        return file_excerpt(chunk.text, offset - chunk.first_term, matcher, chunk.page)


def _score(relevance: Relevance, weight: float) -> float:
    score = min(1.0, relevance.score(weight))
    return max(LEAST_SCORE, (relevance.tier + score) / len(Tier))
