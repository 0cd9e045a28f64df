"""Reads the embedding queue in pages, and stores the vectors of a page.

The queue has two stages. In the first, a node gets the vector of its digest, by which
it can be found. In the second, a long body gets those of its passages. Only the first
stage's vectors are shared between devices.
"""

import json
from collections.abc import Mapping, Sequence
from typing import Any, Final

import apsw
import msgspec

from crdt.read_model.meaning import embeddings, passages
from crdt.read_model.meaning.embeddings import NO_VECTOR, NewVector, UnembeddedNode
from crdt.read_model.meaning.known_vectors import known_vectors
from crdt.read_model.meaning.model_input import text_hash
from crdt.read_model.meaning.passages import PassageChange

PAGE_TEXTS: Final = 128
"""Maximum number of nodes, and of texts to embed, in a page."""
_PAGE_PASSAGES: Final = 512
"""Maximum number of passages in a page, as searches wait while it is read."""


class QueuePage(msgspec.Struct):
    """A batch of nodes from one stage of the embedding queue, with their texts."""

    digests: list[UnembeddedNode] = []
    """The nodes that wait for the embedding of their label and first words."""
    passages: dict[int, list[bytes]] = {}
    """The nodes that wait for passage embeddings, each with its passages' hashes."""
    known: dict[bytes, bytes] = {}
    """Vectors that the store already has, by the hashes of their texts."""
    missing: dict[bytes, str] = {}
    """Texts to embed, by their hashes, the most urgent first."""

    @property
    def nodes(self) -> list[int]:
        return [*(each.node for each in self.digests), *self.passages]

    def to_compute(self, vectors: Mapping[bytes, bytes]) -> dict[bytes, str]:
        """Return the texts that are still needed with these additional vectors."""
        return {
            each: text for each, text in self.missing.items() if each not in vectors
        }

    def finished(self, vectors: Mapping[bytes, bytes]) -> list[int]:
        """Return the page's nodes that are fully embedded once `vectors` is added."""
        held = self.known | dict(vectors)
        return [each.node for each in self.digests if _new_vector(each, held)] + [
            node
            for node, hashes in self.passages.items()
            if all(each in held for each in hashes)
        ]


class StoredPage(msgspec.Struct, frozen=True):
    """The vectors that were written or deleted for one batch of the embedding queue."""

    gone: list[int]
    """Nodes that no longer have a vector."""
    kept: list[NewVector]
    passages: PassageChange


def first_stage(
    connection: apsw.Connection, model: int, *, after: int = 0, newest: bool = False
) -> QueuePage:
    """Return a batch of nodes that wait for the embedding of their digest: the oldest
    or `newest` of those numbered above `after`.
    """
    queued = embeddings.next_in_queue(
        connection, model, PAGE_TEXTS, newest=newest, after=after
    )
    return _page_of_digests(connection, model, queued)


def second_stage(
    connection: apsw.Connection, model: int, among: Sequence[int] | None = None
) -> QueuePage:
    """Return the most recently changed nodes that wait for passage embeddings."""
    chosen = "" if among is None else "AND node IN (SELECT value FROM json_each(?2))"
    rows: list[Any] = connection.execute(
        "SELECT node FROM passage_queue AS queued WHERE NOT EXISTS"
        f" (SELECT 1 FROM embedding_queue WHERE node = queued.node) {chosen}"
        " ORDER BY updated_ms DESC, key DESC LIMIT ?1",
        (PAGE_TEXTS,) if among is None else (PAGE_TEXTS, json.dumps(among)),
    ).fetchall()
    page, read = QueuePage(), 0
    for (node,) in rows:
        inputs = passages.model_inputs(connection, node)
        hashes = page.passages[node] = [text_hash(each) for each in inputs]
        _add(connection, [model], page, dict(zip(hashes, inputs, strict=True)))
        read += len(hashes)
        if len(page.missing) >= PAGE_TEXTS or read >= _PAGE_PASSAGES:
            break
    page.missing = dict([*page.missing.items()][:PAGE_TEXTS])
    return page


def page_of(connection: apsw.Connection, model: int, nodes: Sequence[int]) -> QueuePage:
    """Return the next page of embedding work for these nodes."""
    queued = [
        embeddings.read_text(connection, model, node)
        for node in nodes
        if _is_in_first_stage(connection, node)
    ]
    if queued:
        return _page_of_digests(connection, model, queued)
    return second_stage(connection, model, nodes)


def store_page(
    connection: apsw.Connection,
    model: int,
    page: QueuePage,
    vectors: Mapping[bytes, bytes],
) -> StoredPage:
    """Store vectors, by the hashes of their texts, in the caller's transaction.

    Nodes that still lack vectors stay in the queue. Nothing is stored for a node that
    has changed since the page was read, because its former text may have been erased.
    """
    held = page.known | dict(vectors)
    made = [new for each in page.digests if (new := _new_vector(each, held))]
    gone, kept = embeddings.store_vectors(connection, model, made)
    bodies = {
        node: hashes
        for node, hashes in page.passages.items()
        if not _is_in_first_stage(connection, node)
    }
    change = passages.store_passages(connection, model, bodies, held)
    connection.executemany(
        "DELETE FROM passage_queue WHERE node = ?",
        [(node,) for node in page.finished(vectors) if node in bodies],
    )
    return StoredPage(gone, kept, change)


def _new_vector(node: UnembeddedNode, held: Mapping[bytes, bytes]) -> NewVector | None:
    """Return what to store for a node, None if the vector that it needs is missing."""
    if node.is_known or node.text is None:
        return NewVector(node.node, node.text_hash, None)
    if node.text_hash in held:
        return NewVector(node.node, node.text_hash, held[node.text_hash])
    return None


def _page_of_digests(
    connection: apsw.Connection, model: int, nodes: list[UnembeddedNode]
) -> QueuePage:
    page = QueuePage(digests=nodes)
    texts = {
        e.text_hash: e.text for e in nodes if e.text is not None and not e.is_known
    }
    # Reuse the model's vectors of any `VectorKind`, so that an upgrade does not embed
    # labels again.
    tags = {each.number: each.tag for each in embeddings.stored_models(connection)}
    _add(connection, [e for e in tags if tags[e] == tags.get(model)], page, texts)
    return page


def _add(
    connection: apsw.Connection,
    models: Sequence[int],
    page: QueuePage,
    texts: Mapping[bytes, str],
) -> None:
    """Add the stored vectors of texts to a page, and the other texts as missing."""
    page.known |= {each: NO_VECTOR for each, text in texts.items() if not text.strip()}
    new = [
        each for each in texts if each not in page.known and each not in page.missing
    ]
    for model in models:
        page.known |= known_vectors(
            connection, model, new, of_passages=bool(page.passages)
        )
    page.missing |= {each: texts[each] for each in new if each not in page.known}


def _is_in_first_stage(connection: apsw.Connection, node: int) -> bool:
    query = "SELECT 1 FROM embedding_queue WHERE node = ?"
    return connection.execute(query, (node,)).fetchone() is not None
