"""Stores the inverted index of the collective map: for each word, its nodes.

Rules of this file:

1. A row changes only with a node's texts or cell, or when the number of its counted
   circles passes a power of two. A vote writes nothing here.
2. An entry names its cell. So two cells never write the same row, also while both have
   the same node.
3. A query reads a bounded number of rows, however common its words are.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from typing import Final

from consensus.collective.collective_nodes import CollectiveNode
from consensus.records.contribution import REFERENCE_BYTES
from relay.collective.words import index_keys
from relay.database.connecting import PostgresConnection

BATCH: Final = 500
"""Index entries of one word that are read at once."""
BATCHES: Final = 8
"""The maximum number of batches that a query reads for its rarest word."""
_CELL_BYTES: Final = 4
ENTRY_BYTES: Final = 1 + REFERENCE_BYTES + _CELL_BYTES

_Indexed = tuple[bytes, frozenset[str]]
"""A collective node's entry in the word index, and its searchable texts."""


def entry_of(cell: int, node: CollectiveNode) -> bytes:
    """Return a node's index entry; nodes with more circles sort first."""
    tier = 255 - node.counted.bit_length()
    return bytes([tier]) + node.id + cell.to_bytes(_CELL_BYTES)


def node_of(entry: bytes) -> bytes:
    return entry[1 : 1 + REFERENCE_BYTES]


def texts_of(node: CollectiveNode) -> frozenset[str]:
    """Return the texts by which a node is found."""
    return frozenset((node.label, *(each.label for each in node.holders)))


async def replace_words(
    connection: PostgresConnection,
    cell: int,
    former: Collection[CollectiveNode],
    present: Collection[CollectiveNode],
) -> None:
    """Update the word index from a cell's `former` nodes to its `present` nodes."""
    before, after = _indexed(cell, former), _indexed(cell, present)
    # A node without `label_circles` awaits recomputation, and is in no index yet.
    known = _indexed(cell, (each for each in former if each.label_circles))
    unchanged = known & after
    had, has = _rows(before - unchanged), _rows(after - unchanged)
    gone = defaultdict[bytes, list[int]](list)
    for word, entry in had - has:
        gone[entry].append(word)
    for entry, words in gone.items():
        await connection.execute(
            "DELETE FROM collective_word WHERE word_id = ANY($1::bigint[])"
            " AND entry = $2",
            words,
            entry,
        )
    if new := has - (had if known == before else _rows(known - unchanged)):
        await connection.execute(
            "INSERT INTO collective_word (word_id, entry) SELECT *"
            " FROM unnest($1::bigint[], $2::bytea[]) ON CONFLICT DO NOTHING",
            *zip(*sorted(new), strict=True),
        )


def _indexed(cell: int, nodes: Iterable[CollectiveNode]) -> set[_Indexed]:
    return {(entry_of(cell, each), texts_of(each)) for each in nodes}


def _rows(nodes: Iterable[_Indexed]) -> set[tuple[int, bytes]]:
    return {(word, entry) for entry, texts in nodes for word in index_keys(texts)}


async def read_entries(
    connection: PostgresConnection, words: Sequence[int], after: bytes, enough: int
) -> tuple[list[bytes], bytes | None]:
    """Return the ordered index entries that have all `words`, and a cursor.

    The cursor is the last entry read, or None at the end of the index. Reading stops at
    `enough` matches.
    """
    async with connection.transaction(isolation="repeatable_read", readonly=True):
        # A plan that takes a common word for a rare one would sort all its entries.
        await connection.execute("SET LOCAL enable_sort TO off")
        batches = {word: await _read_batch(connection, word, after) for word in words}
        rarest = max(words, key=lambda word: _reach(batches[word]))
        batch, found = batches[rarest], list[bytes]()
        others = [word for word in words if word != rarest]
        for number in range(1, BATCHES + 1):
            found += await _having(connection, others, batch)
            if len(batch) < BATCH:
                return found, None
            if len(found) >= enough or number == BATCHES:
                break
            batch = await _read_batch(connection, rarest, batch[-1])
    return found, batch[-1]


def _reach(batch: Sequence[bytes]) -> tuple[int, bytes]:
    """Return a sort key for a word's batch of index entries, larger for rarer words:
    ids are random, so a rare word's batch is shorter or ends later.
    """
    return -len(batch), batch[-1] if batch else b""


async def _read_batch(
    connection: PostgresConnection, word: int, after: bytes
) -> list[bytes]:
    rows = await connection.fetch(
        "SELECT entry FROM collective_word WHERE word_id = $1 AND entry > $2"
        " ORDER BY entry LIMIT $3",
        word,
        after,
        BATCH,
    )
    return [entry for (entry,) in rows]


async def _having(
    connection: PostgresConnection, words: Iterable[int], entries: list[bytes]
) -> list[bytes]:
    """Return the `entries` that are indexed under all `words`."""
    for word in words:
        if not entries:
            break
        rows = await connection.fetch(
            "SELECT entry FROM collective_word WHERE word_id = $1"
            " AND entry = ANY($2::bytea[])",
            word,
            entries,
        )
        entries = sorted(entry for (entry,) in rows)
    return entries
