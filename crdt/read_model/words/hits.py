"""Answers a search by words: the best nodes, each with an excerpt."""

import heapq
from collections.abc import Callable, Sequence

import apsw
import msgspec

from crdt.graph.records import Node
from crdt.read_model.rows import read_node
from crdt.read_model.words.text_index import properties
from crdt.read_model.words.text_search import (
    SearchPlace,
    SoughtWord,
    find_matches,
    highlight,
    parts,
    words,
)
from crdt.store.bodies import load_body


class Hit(msgspec.Struct, frozen=True):
    """One result of a search."""

    node: Node
    score: float
    """The relevance, above 0 and at most 1."""
    highlight: str | None
    """HTML excerpt with the words found in `mark` elements."""


def find_hits(
    connection: apsw.Connection,
    query: str,
    limit: int,
    place: SearchPlace,
    *,
    all_words: bool,
    energy: Callable[[int], float],
) -> list[Hit]:
    """Return the best nodes in a place."""
    wanted = words(query)
    if not wanted:
        return []
    found = find_matches(connection, wanted, limit, place, all_words=all_words)
    if not found and (wanted := parts(wanted)):
        found = find_matches(connection, wanted, limit, place, all_words=all_words)
    best = heapq.nsmallest(
        limit, found, key=lambda number: (-found[number], -energy(number), -number)
    )
    return [
        Hit(node, found[number], _excerpt(connection, number, node, wanted))
        for number in best
        if (node := read_node(connection, number)) and node.deleted_ms is None
    ]


def _excerpt(
    connection: apsw.Connection, number: int, node: Node, wanted: Sequence[SoughtWord]
) -> str | None:
    found = highlight(node.label, wanted)
    if found is None and node.has_body:
        found = highlight(load_body(connection, number, 1).text(), wanted)
    excerpts = (highlight(line, wanted) for line in properties(node))
    return found or next(filter(None, excerpts), None)
