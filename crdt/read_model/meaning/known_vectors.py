"""Looks up stored vectors by the hash of their text, in any node."""

from collections.abc import Iterable

import apsw

from crdt.index.passage_index import PLACE_BITS
from crdt.read_model.meaning.passages import MODEL_SHIFT


def known_vectors(
    connection: apsw.Connection, model: int, hashes: Iterable[bytes]
) -> dict[bytes, bytes]:
    """Return the vectors of a model that the store has for these hashes."""
    found: dict[bytes, bytes] = {}
    for text_hash in hashes:
        for table, shift in (
            ("passage", MODEL_SHIFT + PLACE_BITS),
            ("vector", MODEL_SHIFT),
        ):
            row = connection.execute(
                f"SELECT vector FROM {table} INDEXED BY {table}_by_text"
                " WHERE substr(text_hash, 1, 4) = ? AND text_hash = ?"
                " AND id >= ? AND id < ? LIMIT 1",
                (text_hash[:4], text_hash, model << shift, model + 1 << shift),
            ).fetchone()
            if row is not None:
                found[text_hash] = row[0]
                break
    return found
