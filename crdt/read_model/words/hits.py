"""Answers a search by words: the best nodes, each with an excerpt."""

import heapq
import re
from collections.abc import Callable, Sequence
from typing import Final, Literal, TypeAlias

import apsw
import msgspec

from crdt.graph.records import Node
from crdt.graph.scope import NodeScope
from crdt.read_model.rows import read_node
from crdt.read_model.words.plain_text import lines_around, plain_text, without_pictures
from crdt.read_model.words.text_index import file_name, properties
from crdt.read_model.words.text_search import (
    Fit,
    SoughtWord,
    find_matches,
    first_place,
    highlight,
    parts,
    words,
)
from crdt.store.bodies import load_body
from crdt.unicode_forms import normalized

FoundIn: TypeAlias = Literal["label", "text", "properties"]
_LEAST: Final = 0.01
_BRACKETS: Final = re.compile(r"[\[\]()<>|`]")
_REACH: Final = 400
"""Characters of Markdown around a match that are enough for an excerpt."""


class Hit(msgspec.Struct, frozen=True):
    """One result of a search."""

    node: Node
    score: float
    """The relevance, above 0 and at most 1."""
    highlight: str | None
    """HTML excerpt with the words found in `mark` elements."""
    found_in: FoundIn | None
    """What it is an excerpt of."""
    fit: Fit
    number: int


def find_hits(
    connection: apsw.Connection,
    query: str,
    page: range,
    scopes: Sequence[NodeScope],
    *,
    all_words: bool,
    excerpts: bool,
    energy: Callable[[int], float],
) -> list[Hit]:
    """Return the nodes that have some places in the ranking."""
    wanted, limit = words(query), page.stop
    if not wanted:
        return []
    found = find_matches(connection, wanted, limit, scopes, all_words=all_words)
    if not found and (wanted := parts(wanted)):
        found = find_matches(connection, wanted, limit, scopes, all_words=all_words)

    def rank(number: int) -> tuple[float, ...]:
        fit, share = found[number]
        # Those without relevance keep their order, so that pages do not overlap.
        return (-fit, -share, -energy(number), -number) if share else (1,)

    hits: list[Hit] = []
    for number in heapq.nsmallest(limit, found, key=rank)[page.start :]:
        node, (fit, share) = read_node(connection, number), found[number]
        if node is not None and node.deleted_ms is None:
            score = (fit + share if share else _LEAST) / len(Fit)
            shown = _excerpt(connection, number, node, wanted) if excerpts else None
            excerpt, found_in = shown or (None, None)
            hits.append(Hit(node, score, excerpt, found_in, fit, number))
    return hits


def _excerpt(
    connection: apsw.Connection, number: int, node: Node, wanted: Sequence[SoughtWord]
) -> tuple[str, FoundIn] | None:
    """Return an excerpt of the label if that has the words, else of the text."""
    in_label = highlight(node.label, wanted)
    if in_label and all(highlight(node.label, [word]) for word in wanted):
        return in_label, "label"
    text = load_body(connection, number, 1).text() if node.has_body else ""
    if found := _text_excerpt(normalized("NFC", text), wanted):
        return found, "text"
    if in_label:
        return in_label, "label"
    lines = [*properties(node), file_name(node)]
    excerpts = (highlight(line, wanted) for line in lines)
    return next(((each, "properties") for each in excerpts if each), None)


def _text_excerpt(text: str, wanted: Sequence[SoughtWord]) -> str | None:
    at = first_place(text, wanted)
    if at is None:
        return None
    start, end = lines_around(text, at, at + _REACH // 2, _REACH)
    piece = text[start:end]
    # The words may stand where no reader sees them, as in the address of a link.
    forms = without_pictures(piece), piece, _BRACKETS.sub(" ", piece)
    for shown in map(plain_text, forms):
        if (begin := first_place(shown, wanted)) is not None:
            return highlight(shown, wanted, begin) or highlight(shown, wanted)
    return None
