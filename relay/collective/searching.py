"""Finds collective nodes by the words of their labels and of their circles' texts."""

from collections.abc import Sequence
from typing import Final

import msgspec

from consensus.collective.collective_nodes import CollectiveNode
from crdt.errors import InvalidError
from relay.collective.node_tables import CellNode
from relay.collective.reading import read_by_ids
from relay.collective.word_tables import (
    ENTRY_BYTES,
    entry_of,
    node_of,
    read_entries,
    texts_of,
)
from relay.collective.words import Phrase, phrases_in, phrases_of, query_keys
from relay.database.connecting import PostgresConnection

_ROUNDS: Final = 3
"""How often nodes are read to fill a page, if some turn out not to match."""


class WordQuery(msgspec.Struct, frozen=True):
    """A query for the nodes that contain all given words."""

    phrases: Sequence[Phrase]
    first: int
    after: bytes = b""


class FoundNodes(msgspec.Struct, frozen=True):
    """A page of word search results, roughly by descending number of circles."""

    nodes: list[CellNode]
    cursor: str | None
    """The next page's start; None at the end. Any page can be short or empty."""


def word_query(words: str, first: int, after: str | None = None) -> WordQuery:
    """Return the query for typed words and a cursor, or raise `InvalidError`."""
    try:
        entry = bytes.fromhex(after or "")
    except ValueError:
        entry = None
    if entry is None or len(entry) not in {0, ENTRY_BYTES}:
        raise InvalidError("after", "must be the cursor of an earlier page")
    return WordQuery(phrases_of(words), first, entry)


async def read_matches(connection: PostgresConnection, query: WordQuery) -> FoundNodes:
    """Return a page of the nodes that have all words, in any of their texts."""
    keys, first = query_keys(query.phrases), query.first
    entries, last = await read_entries(connection, keys, query.after, first + 1)
    nodes: list[CellNode] = []
    checked = 0
    for _ in range(_ROUNDS):
        some = entries[checked : checked + first - len(nodes)]
        if not some:
            break
        checked += len(some)
        stored = await read_by_ids(connection, [node_of(each) for each in some])
        for entry in some:
            placed = stored.get(node_of(entry))
            # If two cells have a node, only one of its index entries counts.
            if placed is None or entry_of(placed.cell, placed.node) != entry:
                continue
            if _has_all(placed.node, query.phrases):
                nodes.append(placed)
    if checked < len(entries):
        last = entries[checked - 1]
    nodes.sort(key=lambda each: (-each.node.counted, -each.node.strength))
    return FoundNodes(nodes, None if last is None else last.hex())


def _has_all(node: CollectiveNode, phrases: Sequence[Phrase]) -> bool:
    """Whether a node has the phrases: the index does not know the order of words."""
    missing = set(phrases)
    for text in texts_of(node):
        missing -= phrases_in(text, missing)
        if not missing:
            return True
    return False
