"""Stores embeddings (vectors) of nodes, and the queue of nodes that need a new one.

A node whose text may have changed is queued in the transaction that changes it, so the
queue survives a crash. A vector is stored with the hash of its text: an unchanged text
is not embedded again.

Rules of this file:
1. All of it is derived from the graph, and none of it is in envelopes or checkpoints.
2. After a change of the model the store has vectors of two models for a while. The old
   model answers questions until all nodes have a vector of the new one. The same model
   with another `VectorKind` counts as another one.
"""

import hashlib
import json
from collections.abc import Iterable, Sequence
from enum import Enum
from typing import Any, Final

import apsw
import msgspec

from crdt.index.passage_index import PLACE_BITS
from crdt.read_model.meaning import model_input
from crdt.read_model.meaning.passages import (
    MODEL_SHIFT,
    PASSAGE_BYTES,
    drop_passages,
    queue_passages,
)
from crdt.store.bodies import load_text

NO_VECTOR: Final = b""
"""Stored for a text that is empty or that the model cannot embed."""
_ANSWERING: Final = "answering_model"
_MAKING: Final = "embedding_model"
"""Name of the setting with the model that embeds new texts."""
_DELETED_AT_ONCE: Final = 20_000
_TAG_BYTES: Final = 8


class VectorKind(Enum):
    """How a body is embedded. The store appends the value to the model's tag."""

    FULL = b""
    """The transformer reads 2,000 characters, and each passage. No longer computed."""
    DIGEST = b"d"
    """The transformer reads the digest, and each passage."""
    STATIC = b"s"
    """The transformer reads the digest; passages have static vectors."""


class UnembeddedNode(msgspec.Struct, frozen=True):
    """A node of the queue, with its present text."""

    node: int
    text: str | None
    """None if the node is not visible."""
    text_hash: bytes
    is_known: bool
    """Whether the store already has the model's vector of exactly this text."""


class NewVector(msgspec.Struct, frozen=True):
    """A new vector of a node, and the hash of the node's text."""

    node: int
    text_hash: bytes
    vector: bytes | None
    """None keeps the stored vector."""


class Backlog(msgspec.Struct, frozen=True):
    """How many nodes wait in each stage of the queue."""

    first: int
    second: int

    @property
    def length(self) -> int:
        """The number of queued notes, plus bodies waiting for passage vectors."""
        return self.first + self.second


class StoredModel(msgspec.Struct, frozen=True):
    """A model whose vectors are in this store."""

    number: int
    tag: bytes
    folder: str
    kind: VectorKind

    @property
    def sharing_tag(self) -> bytes:
        """The id of model and embedding method, under which devices share vectors."""
        if self.kind is VectorKind.FULL:
            return self.tag
        return hashlib.sha256(self.tag + self.kind.value).digest()[:_TAG_BYTES]


def stored_models(connection: apsw.Connection) -> list[StoredModel]:
    """Return the models whose vectors are in the store, the oldest first."""
    rows: list[tuple[int, bytes, str]] = connection.execute(  # type: ignore[assignment]  # typed by the schema
        "SELECT id, tag, folder FROM embedding_model ORDER BY id"
    ).fetchall()
    return [
        StoredModel(number, tag[:_TAG_BYTES], folder, VectorKind(tag[_TAG_BYTES:]))
        for number, tag, folder in rows
    ]


def answering_model(connection: apsw.Connection) -> StoredModel | None:
    """Return the model whose vectors are used for queries, or None."""
    number = _setting(connection, _ANSWERING)
    found = (model for model in stored_models(connection) if model.number == number)
    return next(found, None)


def add_model(
    connection: apsw.Connection,
    tag: bytes,
    folder: str,
    kind: VectorKind = VectorKind.DIGEST,
) -> StoredModel:
    """Register a model as the one that embeds all texts from now on.

    A store's first model serves queries at once. A later one queues every node, and its
    predecessor serves queries until `finish_model_change`.
    """
    connection.execute(
        "INSERT INTO embedding_model (tag, folder) VALUES (?1, ?2)"
        " ON CONFLICT (tag) DO UPDATE SET folder = ?2",
        (tag + kind.value, folder),
    )
    model = next(
        each
        for each in stored_models(connection)
        if (each.tag, each.kind) == (tag, kind)
    )
    before = _setting(connection, _MAKING)
    if before != model.number:
        _set(connection, _MAKING, model.number)
        if before is None:
            _set(connection, _ANSWERING, model.number)
        else:
            queue_all(connection)
    return model


def queue_all(connection: apsw.Connection) -> None:
    """Queue every visible node."""
    connection.execute(
        "INSERT OR IGNORE INTO embedding_queue (node)"
        " SELECT id FROM node WHERE state = 1"
    )


def queue_nodes(connection: apsw.Connection, nodes: Iterable[int]) -> None:
    """Queue nodes whose text or visibility may have changed."""
    connection.executemany(
        "INSERT OR IGNORE INTO embedding_queue (node) VALUES (?)",
        [(node,) for node in nodes],
    )


def backlog(connection: apsw.Connection) -> Backlog:
    rows: list[tuple[int, int]] = connection.execute(  # type: ignore[assignment]  # typed by the schema
        "SELECT (SELECT count(*) FROM embedding_queue),"
        " (SELECT count(*) FROM passage_queue)"
    ).fetchall()
    return Backlog(*rows[0])


def queue_length(connection: apsw.Connection) -> int:
    """Return how many labels and long bodies wait for an embedding, in total."""
    return backlog(connection).length


def is_queue_empty(connection: apsw.Connection) -> bool:
    """Whether nothing waits. Unlike `queue_length`, this reads at most one row."""
    query = (
        "SELECT 1 FROM embedding_queue UNION ALL SELECT 1 FROM passage_queue LIMIT 1"
    )
    return connection.execute(query).fetchone() is None


def next_in_queue(
    connection: apsw.Connection,
    model: int,
    limit: int,
    *,
    newest: bool = True,
    after: int = 0,
) -> list[UnembeddedNode]:
    """Return the newest or the oldest queued nodes that are numbered above `after`."""
    order = "DESC" if newest else "ASC"
    rows: list[tuple[int]] = connection.execute(  # type: ignore[assignment]  # typed by the schema
        "SELECT node FROM embedding_queue WHERE node > ?"
        f" ORDER BY node {order} LIMIT ?",
        (after, limit),
    ).fetchall()
    return [read_text(connection, model, node) for (node,) in rows]


def read_text(connection: apsw.Connection, model: int, node: int) -> UnembeddedNode:
    """Return the text to embed for a node, and whether its vector is up to date."""
    text = text_of(connection, node)
    text_hash = _hash(text)
    row = connection.execute(
        "SELECT text_hash FROM vector WHERE id = ?", (_row(model, node),)
    ).fetchone()
    is_known = text is not None and row is not None and row[0] == text_hash
    return UnembeddedNode(node, text, text_hash, is_known)


def text_of(connection: apsw.Connection, node: int) -> str | None:
    """Return the digest of a node, None if the node is not visible."""
    written = _label_and_body(connection, node)
    return None if written is None else model_input.digest(*written)


def _label_and_body(connection: apsw.Connection, node: int) -> tuple[str, str] | None:
    row = connection.execute(
        "SELECT label, has_body FROM node WHERE id = ? AND state = 1", (node,)
    ).fetchone()
    if row is None:
        return None
    label, has_body = row
    return str(label), load_text(connection, node) if has_body else ""


def store_vectors(
    connection: apsw.Connection, model: int, made: Sequence[NewVector]
) -> tuple[list[int], list[NewVector]]:
    """Store vectors of texts that have not changed since, in the caller's transaction.

    Returns the nodes that no longer have a vector of the model, and the vectors that
    were stored. Nodes whose text has changed stay in the queue. Those with a long body
    enter its second stage.
    """
    numbers = [each.number for each in stored_models(connection)]
    gone: list[int] = []
    kept: list[NewVector] = []
    is_long: dict[int, bool] = {}
    done: list[int] = []
    # SQLite fills pages only if rows come in rising order.
    for each in sorted(made, key=lambda each: each.node):
        written = _label_and_body(connection, each.node)
        text = None if written is None else model_input.digest(*written)
        if _hash(text) != each.text_hash:
            continue
        done.append(each.node)
        if written is not None:
            is_long[each.node] = len(written[1].encode()) > PASSAGE_BYTES
        if text is None or each.vector == NO_VECTOR:
            gone.append(each.node)
        if text is None:
            rows = [(_row(number, each.node),) for number in numbers]
            connection.executemany("DELETE FROM vector WHERE id = ?", rows)
            drop_passages(connection, numbers, each.node)
        elif each.vector is not None:
            kept.append(each)
    connection.executemany(
        "INSERT OR REPLACE INTO vector (id, text_hash, vector) VALUES (?, ?, ?)",
        [(_row(model, each.node), each.text_hash, each.vector) for each in kept],
    )
    queue_passages(connection, model, is_long)
    connection.executemany(
        "DELETE FROM embedding_queue WHERE node = ?", [(node,) for node in done]
    )
    return gone, [each for each in kept if each.vector]


def drop_vectors(connection: apsw.Connection, node: int) -> None:
    """Delete the vectors of a node, which may be of former texts, and queue it."""
    numbers = [each.number for each in stored_models(connection)]
    rows = [(_row(number, node),) for number in numbers]
    connection.executemany("DELETE FROM vector WHERE id = ?", rows)
    drop_passages(connection, numbers, node)
    queue_nodes(connection, (node,))


def finish_model_change(connection: apsw.Connection, model: int) -> bool:
    """Switch queries to `model`, and delete a batch of other models' vectors.

    Call it when the queue is empty. Returns whether more vectors are to be deleted.
    """
    _set(connection, _ANSWERING, model)
    first, end = _row(model, 0), _row(model + 1, 0)
    for table, shift in (("vector", 0), ("passage", PLACE_BITS)):
        connection.execute(
            f"DELETE FROM {table} WHERE id IN (SELECT id FROM {table}"
            " WHERE id < ?1 OR id >= ?2 LIMIT ?3)",
            (first << shift, end << shift, _DELETED_AT_ONCE),
        )
        if connection.changes() == _DELETED_AT_ONCE:
            return True
    connection.execute("DELETE FROM embedding_model WHERE id != ?", (model,))
    return False


def vector_of(connection: apsw.Connection, model: int, node: int) -> bytes | None:
    """Return the vector of a node.

    `NO_VECTOR` if its text cannot be embedded, None if it was not embedded yet.
    """
    row: tuple[bytes] | None = connection.execute(
        "SELECT vector FROM vector WHERE id = ?", (_row(model, node),)
    ).fetchone()
    return None if row is None else row[0]


def vectors_of(
    connection: apsw.Connection, model: int, nodes: Sequence[int]
) -> tuple[list[int], bytes]:
    """Return (numbers, concatenated vectors) of those nodes that have a vector."""
    rows: list[Any] = connection.execute(
        "SELECT id, vector FROM vector"
        " WHERE id IN (SELECT value FROM json_each(?)) AND vector != x''",
        (json.dumps([_row(model, node) for node in nodes]),),
    ).fetchall()
    found = [row - _row(model, 0) for row, _ in rows]
    return found, b"".join(vector for _, vector in rows)


def all_vectors(
    connection: apsw.Connection, model: int, after: int, limit: int
) -> tuple[list[int], bytes]:
    """Return (numbers, concatenated vectors) of the nodes numbered above `after`."""
    # Fetch a single row, as each row would wait for the GIL again.
    numbers, content = connection.execute(
        "SELECT json_group_array(id - ?1), CAST(group_concat(vector, '') AS BLOB) FROM"
        " (SELECT id, vector FROM vector WHERE id > ?1 + ?2 AND id < ?3"
        " AND vector != x'' ORDER BY id LIMIT ?4)",
        (_row(model, 0), after, _row(model + 1, 0), limit),
    ).get
    return json.loads(numbers), content or b""


def count_vectors(connection: apsw.Connection, model: int) -> int:
    """Return how many nodes have a vector."""
    rows: list[tuple[int]] = connection.execute(  # type: ignore[assignment]  # typed by the schema
        "SELECT count(*) FROM vector WHERE id > ? AND id < ? AND vector != x''",
        (_row(model, 0), _row(model + 1, 0)),
    ).fetchall()
    return rows[0][0]


def vector_checks(connection: apsw.Connection, model: int) -> tuple[list[int], bytes]:
    """Return the numbers of all nodes with a vector, and a two-byte checksum of each
    one's embedded text.
    """
    rows: Iterable[Any] = connection.execute(
        "SELECT id, text_hash FROM vector WHERE id > ? AND id < ? AND vector != x''"
        " ORDER BY id",
        (_row(model, 0), _row(model + 1, 0)),
    )
    nodes, checks = [], bytearray()
    for row, text_hash in rows:
        nodes.append(row - _row(model, 0))
        checks += text_hash[:2].ljust(2, b"\0")
    return nodes, bytes(checks)


def _setting(connection: apsw.Connection, name: str) -> int | None:
    row: tuple[int] | None = connection.execute(
        "SELECT value FROM setting WHERE name = ?", (name,)
    ).fetchone()
    return None if row is None else row[0]


def _set(connection: apsw.Connection, name: str, value: int) -> None:
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)", (name, value)
    )


def _row(model: int, node: int) -> int:
    return model << MODEL_SHIFT | node


def _hash(text: str | None) -> bytes:
    return b"" if text is None else model_input.text_hash(text)
