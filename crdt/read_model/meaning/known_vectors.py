"""Looks up stored vectors by the hash of their text, in any node."""

from collections.abc import Iterable

import apsw

from crdt.index.passage_index import PLACE_BITS
from crdt.read_model.meaning.passages import MODEL_SHIFT


def known_vectors(
    connection: apsw.Connection,
    model: int,
    hashes: Iterable[bytes],
    *,
    of_passages: bool = False,
) -> dict[bytes, bytes]:
    """Return a model's stored vectors of passages, or of nodes, for these hashes."""
    found: dict[bytes, bytes] = {}
    table, shift = (
        ("passage", MODEL_SHIFT + PLACE_BITS)
        if of_passages
        else ("vector", MODEL_SHIFT)
    )
    for text_hash in hashes:
        row = connection.execute(
            f"SELECT vector FROM {table} INDEXED BY {table}_by_text"
            " WHERE substr(text_hash, 1, 4) = ? AND text_hash = ?"
            " AND id >= ? AND id < ? LIMIT 1",
            (text_hash[:4], text_hash, model << shift, model + 1 << shift),
        ).fetchone()
        if row is not None:
            found[text_hash] = row[0]
    return found
