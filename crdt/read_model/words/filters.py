"""Finds the nodes that the operators of a query allow."""

from collections.abc import Callable, Iterable
from functools import cached_property
from typing import TypeAlias

from crdt.graph.origin import shown_metadata
from crdt.index.vocabulary import Vocabulary
from crdt.read_model.node_lists import ChosenNodes
from crdt.read_model.origins import read_paths
from crdt.read_model.rows import read_node
from crdt.read_model.words.operators import (
    And,
    FieldFilter,
    Not,
    Or,
    Property,
    SearchCondition,
    Text,
)
from crdt.read_model.words.query_words import phrase, query_words
from crdt.read_model.words.terms import term_forms
from crdt.read_model.words.text_index import update_vocabulary, value_text
from crdt.read_model.words.text_search import TextSearch
from crdt.read_model.words.word_forms import WordForms
from crdt.unicode_forms import normalized

_Nodes: TypeAlias = tuple[set[int], bool]
"""Some nodes, and whether all others are meant instead."""


class Filter:
    """Evaluates the conditions of one query."""

    def __init__(
        self,
        texts: TextSearch,
        vocabulary: Vocabulary,
        tagged: Callable[[str], list[int]],
    ) -> None:
        update_vocabulary(texts.connection, vocabulary)
        self._texts = texts
        self._forms = WordForms(vocabulary)
        self._tagged = tagged

    def scope(self, condition: SearchCondition) -> ChosenNodes:
        """Return the nodes that match a condition."""
        numbers, is_inverted = self._nodes(condition, is_excluded=False)
        return ChosenNodes(numbers=sorted(numbers), is_inverted=is_inverted)

    def _nodes(self, condition: SearchCondition, *, is_excluded: bool) -> _Nodes:
        match condition:
            case Not(part):
                return _inverted(self._nodes(part, is_excluded=not is_excluded))
            case And(parts):
                return _common(self._nodes(e, is_excluded=is_excluded) for e in parts)
            case Or(parts):
                each = (self._nodes(e, is_excluded=is_excluded) for e in parts)
                return _inverted(_common(map(_inverted, each)))
            case Text(text, is_exact):
                # A guess at a typo must not hide a note.
                return self._with_text(text, is_exact=is_exact or is_excluded), False
            case Property(name, value):
                return self._with_property(_folded(name), _folded(value)), False
            case FieldFilter(name, value):
                return self._with_field(name, _folded(value)), False

    def _with_text(self, text: str, *, is_exact: bool) -> set[int]:
        expression = phrase(term_forms(text))
        if not is_exact:
            words = query_words(text, self._forms, self._texts.count, is_typing=False)
            expression = " AND ".join(each.expression for each in words) or expression
        return set(self._texts.newest(expression))

    def _with_field(self, name: str, value: str) -> set[int]:
        if name == "tag":
            return set(self._tagged(value.lstrip("#").strip("/")))
        return {
            number
            for number, path in self._paths
            if value in (path if name == "path" else path.rpartition("/")[2])
        }

    @cached_property
    def _paths(self) -> list[tuple[int, str]]:
        return [(n, _folded(path)) for n, path in read_paths(self._texts.connection)]

    def _with_property(self, name: str, value: str) -> set[int]:
        found = set()
        for number in self._texts.newest(f"properties : {phrase(term_forms(name))}"):
            node = read_node(self._texts.connection, number)
            for field, content in shown_metadata(node.metadata if node else {}).items():
                if _folded(field) == name and _has_value(content, value):
                    found.add(number)
        return found


def _has_value(content: object, value: str) -> bool:
    text = _folded(value_text(content))
    if value and isinstance(content, int | float):
        return text == value  # a rating of 1 is not one of 10
    return value in text or (value == "null" and not text)


def _inverted(nodes: _Nodes) -> _Nodes:
    return nodes[0], not nodes[1]


def _common(parts: Iterable[_Nodes]) -> _Nodes:
    required: set[int] | None = None
    excluded: set[int] = set()
    for numbers, is_inverted in parts:
        if is_inverted:
            excluded |= numbers
        else:
            required = numbers if required is None else required & numbers
    return (excluded, True) if required is None else (required - excluded, False)


def _folded(text: str) -> str:
    return normalized("NFC", text).lower()
