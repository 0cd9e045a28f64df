"""Finds the nodes that the operators of a query allow.

The indexes say which nodes match for sure, and which can match. Only those in between
are read. Rule: a node that is not read in time is left out, and the result says so.

A set of nodes is an `int` with a bit for each number, so it takes 125 kB for a million
nodes. A negative one is a complement.
"""

import operator
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache, cached_property, reduce
from typing import Final

import msgspec

from crdt.index.vocabulary import Vocabulary
from crdt.read_model.node_lists import ChosenNodes
from crdt.read_model.origins import read_paths
from crdt.read_model.rows import read_node
from crdt.read_model.text_search.checkboxes import Checkboxes
from crdt.read_model.text_search.conditions import (
    And,
    Not,
    Or,
    Property,
    QueryCondition,
    RegularExpression,
    SearchCondition,
    Text,
    Within,
    exact_where_excluded,
)
from crdt.read_model.text_search.operators import CASE_OPERATORS
from crdt.read_model.text_search.predicates import (
    Predicates,
    TimeLimit,
    is_literal,
    words_of,
)
from crdt.read_model.text_search.query_words import QueryWord, phrase, query_words
from crdt.read_model.text_search.terms import term_forms
from crdt.read_model.text_search.text_index import update_vocabulary
from crdt.read_model.text_search.text_search import TextSearch
from crdt.read_model.text_search.word_forms import WordForms
from crdt.read_model.text_search.written_texts import WrittenTexts
from crdt.unicode_forms import normalized

MAX_SECONDS: float = 4.0
"""CPU time for the operators of one query."""
MOST_WITHOUT_WORDS: int = 20_000
"""Maximum number of nodes without the query's words to test against its operators.
Above it, none is tested; only a search by meaning could find them.
"""
_ALL: Final = -1
_ONE: Final = re.compile("1")


class MatchingNodes(ChosenNodes, frozen=True):
    """The nodes that are known to match a condition."""

    is_complete: bool = True
    is_complete_by_words: bool = True
    """Whether all nodes with the query's words outside of operators were tested."""


class _Bounds(msgspec.Struct, frozen=True):
    """The nodes that surely and that possibly match a condition, by the indexes."""

    sure: int
    possible: int
    holds: Callable[[WrittenTexts], bool]
    """Tests a node exactly."""


class Filter:
    """Evaluates the conditions of one query."""

    def __init__(
        self,
        texts: TextSearch,
        vocabulary: Vocabulary,
        tagged: Callable[[str], list[int]],
        checkboxes: Checkboxes | None,
    ) -> None:
        update_vocabulary(texts.connection, vocabulary)
        self._texts = texts
        self._forms = WordForms(vocabulary)
        self._tagged = tagged
        self._checkboxes = checkboxes
        self.limit = TimeLimit(MAX_SECONDS)
        self._words = cache(self._query_words)
        self.predicates = Predicates(self.limit, self._words)

    def scope(self, condition: SearchCondition) -> MatchingNodes:
        """Return the nodes that match a condition."""
        try:
            bounds = self._bounds(exact_where_excluded(condition), None)
        except TimeoutError:
            return MatchingNodes(is_complete=False, is_complete_by_words=False)
        unsure = bounds.possible & ~bounds.sure
        worded = self._with_plain_words(condition) if unsure else _ALL
        found: list[int] = []
        is_complete = by_words = self._read(unsure & worded, bounds, found)
        if by_words and (others := unsure & ~worded):
            others = self._visible(others, MOST_WITHOUT_WORDS)
            is_complete = others.bit_count() <= MOST_WITHOUT_WORDS and self._read(
                others, bounds, found
            )
        nodes = bounds.sure | _bits(found)
        return MatchingNodes(
            numbers=[*_numbers(max(nodes, ~nodes))][::-1],
            is_inverted=nodes < 0,
            is_complete=is_complete,
            is_complete_by_words=by_words,
        )

    def tests(
        self, condition: SearchCondition
    ) -> tuple[Callable[[int], bool], Callable[[WrittenTexts], bool]]:
        """Return whether a node can match by the indexes, and the exact test."""
        bounds = self._bounds(condition, None)
        return _membership(bounds.possible), bounds.holds

    def _read(self, nodes: int, bounds: _Bounds, found: list[int]) -> bool:
        """Add the matching nodes of a bit set to `found`; return False on timeout."""
        connection = self._texts.connection
        try:
            for number in _numbers(self._visible(nodes)):
                self.limit.check()
                node = read_node(connection, number)
                if node and bounds.holds(WrittenTexts(connection, number, node)):
                    found.append(number)
        except TimeoutError:
            return False
        return True

    def _visible(self, nodes: int, limit: int | None = None) -> int:
        """Resolve a complemented bit set against the visible nodes. With a `limit`, it
        may stop after `limit` + 1 nodes.
        """
        if nodes >= 0:
            return nodes
        rows = self._texts.connection.execute(
            "SELECT id FROM node WHERE state = 1 LIMIT ?",
            (-1 if limit is None else limit + 1 + (~nodes).bit_count(),),
        )
        return nodes & _bits(number for (number,) in rows)

    def _with_plain_words(self, condition: SearchCondition) -> int:
        text = condition.words if isinstance(condition, QueryCondition) else ""
        words = query_words(text, self._forms, self._texts.count)
        return _bits(self._texts.matching(_all_of(words))) if words else _ALL

    def _bounds(self, condition: SearchCondition, within: str | None) -> _Bounds:
        """Return sure and possible matches. `within` is `content`, `tag` or None."""
        match condition:
            case Not(part):
                inner = self._bounds(part, within)
                return _Bounds(
                    ~inner.possible, ~inner.sure, lambda node: not inner.holds(node)
                )
            case And(parts) | Or(parts):
                each = [self._bounds(part, within) for part in parts]
                return _joined(each, needs_all=isinstance(condition, And))
            case Within():
                return self._within(condition, within)
            case Property(name):
                holds = self.predicates.of_properties(condition)
                return _known(0, self._named(name), lambda node: holds(node.properties))
            case Text(text) if within == "tag":
                self.limit.check()
                tag = normalized("NFC", text).lower().lstrip("#").strip("/")
                return _exactly(_bits(self._tagged(tag)))
            case _:
                return self._with_text(condition, with_names=within is None)

    def _within(self, condition: Within, within: str | None) -> _Bounds:
        name, part = condition.operator, condition.part
        if name in CASE_OPERATORS:
            return self._bounds(part, within)
        if name in {"content", "tag"}:
            return self._bounds(part, name)
        if name in {"path", "file"}:
            return self._with_path(part, is_whole=name == "path")
        bounds = self._with_text(condition, with_names=False)
        if self._checkboxes and name.startswith("task") and bounds.possible == _ALL:
            return _with_tasks(self._checkboxes, name, bounds)
        return bounds

    def _with_text(self, condition: SearchCondition, *, with_names: bool) -> _Bounds:
        sure, with_text = 0, True
        words = self._words(condition) if isinstance(condition, Text) else ()
        if isinstance(condition, Text) and not is_literal(condition, words):
            columns = "{label body}" if with_names else "body"
            sure = self._matching(f"{columns} : ({_all_of(words)})")
            with_text = len(words) > 1
        if with_text:
            possible = self._possible(condition)
        else:
            possible = sure | self._matching(f"properties : ({_all_of(words)})")
        holds = self.predicates.of_texts(condition)
        return _known(
            sure,
            possible,
            lambda node: holds(
                node.searched(with_names=with_names, with_text=with_text)
            ),
        )

    def _possible(self, condition: SearchCondition) -> int:
        """Return the bit set of nodes with the words that a condition requires."""
        expression = _needed(condition, lambda text: _all_of(self._words(text)))
        return self._matching(expression) if expression else _ALL

    def _named(self, name: SearchCondition) -> int:
        """Return the bit set of nodes that may have a property with a matching name."""
        expression = _needed(name, _as_phrase)
        return self._matching(f"properties : ({expression})") if expression else _ALL

    def _matching(self, expression: str) -> int:
        self.limit.check()
        return _bits(self._texts.matching(expression))

    def _with_path(self, condition: SearchCondition, *, is_whole: bool) -> _Bounds:
        holds, paths = self.predicates.of_path(condition), self._paths
        found: list[int] = []
        for at in reversed(range(len(paths))):
            number, path = paths[at]
            try:
                if at % 1024 == 0:
                    self.limit.check()
                if holds(path if is_whole else path.rpartition("/")[2]):
                    found.append(number)
            except TimeoutError:
                sure = _bits(found)
                untested = _bits(number for number, _ in paths[: at + 1])
                return _known(sure, sure | untested, _out_of_time)
        return _exactly(_bits(found))

    @cached_property
    def _paths(self) -> list[tuple[int, str]]:
        return sorted(read_paths(self._texts.connection))

    def _query_words(self, text: Text) -> Sequence[QueryWord]:
        self.limit.check()
        return words_of(text, self._forms, self._texts.count)


def _with_tasks(checkboxes: Checkboxes, name: str, bounds: _Bounds) -> _Bounds:
    """Narrow the bounds of a task operator that has no word to narrow them."""

    def holds(node: WrittenTexts) -> bool:
        checkboxes.learn(node.number, node.body)
        return bounds.holds(node)

    lacking = checkboxes.lacking([name])
    return _known(0, ~_bits(lacking and lacking - checkboxes.elsewhere()), holds)


def _needed(condition: SearchCondition, expression_of: Callable[[Text], str]) -> str:
    """Return an FTS5 expression that all matches fulfil; empty if there is none."""
    match condition:
        case Text():
            return expression_of(condition)
        case Within(_, part):
            return _needed(part, expression_of)
        case And(parts):
            each = [_needed(part, expression_of) for part in parts]
            return " AND ".join(f"({e})" for e in each if e)
        case Or(parts):
            each = [_needed(part, expression_of) for part in parts]
            return " OR ".join(f"({e})" for e in each) if all(each) else ""
        case Not() | RegularExpression() | Property():
            return ""


def _as_phrase(text: Text) -> str:
    terms = term_forms(text.text)
    return phrase(terms) if terms else ""


def _all_of(words: Iterable[QueryWord]) -> str:
    return " AND ".join(each.expression for each in words)


def _joined(parts: Sequence[_Bounds], *, needs_all: bool) -> _Bounds:
    join, combine = (operator.and_, all) if needs_all else (operator.or_, any)
    return _Bounds(
        reduce(join, (each.sure for each in parts)),
        reduce(join, (each.possible for each in parts)),
        lambda node: combine(each.holds(node) for each in parts),
    )


def _out_of_time(_: WrittenTexts) -> bool:
    raise TimeoutError


def _exactly(nodes: int) -> _Bounds:
    return _known(nodes, nodes, lambda _: False)


def _known(sure: int, possible: int, holds: Callable[[WrittenTexts], bool]) -> _Bounds:
    """Return bounds that call `holds` only for possible matches that are not sure."""
    is_sure, is_possible = _membership(sure), _membership(possible)
    return _Bounds(
        sure,
        possible,
        lambda node: is_sure(node.number) or (is_possible(node.number) and holds(node)),
    )


def _membership(nodes: int) -> Callable[[int], bool]:
    """Return a membership test for a bit set; shifting would copy it for each node."""
    bits = nodes.to_bytes(nodes.bit_length() // 8 + 1, "little", signed=True)
    return lambda number: (
        bool(bits[number >> 3] >> (number & 7) & 1)
        if number >> 3 < len(bits)
        else nodes < 0
    )


def _bits(numbers: Iterable[int]) -> int:
    listed = [*numbers]
    bits = bytearray(max(listed, default=0) // 8 + 1)
    for number in listed:
        bits[number >> 3] |= 1 << (number & 7)
    return int.from_bytes(bits, "little")


def _numbers(nodes: int) -> Iterator[int]:
    """Yield the node numbers of a finite bit set, the newest first."""
    digits = f"{nodes:b}"
    return (len(digits) - found.end() for found in _ONE.finditer(digits))
