"""Reads the embedding queue in pages, and stores the vectors of a page.

The queue has two stages. In the first, a node gets a vector by which it can be found:
the full one if its text is short or the vector is known, otherwise a quick one. In the
second, a long node gets its full vector and those of its passages.
"""

import json
from collections.abc import Mapping, Sequence
from typing import Any, Final

import apsw
import msgspec

from crdt.read_model.meaning import embeddings, passages
from crdt.read_model.meaning.embeddings import NO_VECTOR, NewVector, UnembeddedNode
from crdt.read_model.meaning.known_vectors import known_vectors
from crdt.read_model.meaning.model_input import beginning, text_hash
from crdt.read_model.meaning.passages import PASSAGE_BYTES, PassageChange

PAGE_TEXTS: Final = 128
"""A page has at most so many nodes, and so many texts to embed."""
_PAGE_PASSAGES: Final = 512
"""A page ends after so many passages, because searches wait while it is read."""
_SHORT_BYTES: Final = 2 * PASSAGE_BYTES
"""For a text up to this length, a quick vector would save too little."""


class QueuedNode(msgspec.Struct, frozen=True):
    """A node of a page, and the hashes of the texts that it needs vectors of."""

    text: UnembeddedNode
    may_wait: bool = False
    """Whether the full vector may be left to the second stage."""
    quick_hash: bytes | None = None
    """Set if the node needs a quick vector until then."""
    passages: list[bytes] | None = None
    """The hashes of all passages, in order; None in the first stage."""


class QueuePage(msgspec.Struct):
    """Some queued nodes of one stage, and what they need."""

    nodes: list[QueuedNode] = []
    known: dict[bytes, bytes] = {}
    """Vectors that the store already has, by the hashes of their texts."""
    missing: dict[bytes, str] = {}
    """Texts to embed, by their hashes, the most urgent first."""
    optional: dict[bytes, str] = {}
    """Texts of the second stage whose vectors would replace quick ones."""

    def to_compute(self, vectors: Mapping[bytes, bytes]) -> dict[bytes, str]:
        """Return the texts that are still needed with these additional vectors."""
        needed = {
            one
            for each in self.nodes
            if each.text.text_hash not in vectors
            for one in (each.text.text_hash, each.quick_hash)
        }
        needed.update(one for each in self.nodes for one in each.passages or ())
        return {
            each: text
            for each, text in self.missing.items()
            if each in needed and each not in vectors
        }

    def finished(self, vectors: Mapping[bytes, bytes]) -> list[QueuedNode]:
        """Return the nodes that leave their stage with these additional vectors."""
        held = self.known | dict(vectors)
        return [
            each
            for each in self.nodes
            if _new_vector(each, held) is not None
            and all(one in held for one in each.passages or ())
        ]


class StoredPage(msgspec.Struct, frozen=True):
    """What `store_page` changed."""

    gone: list[int]
    """Nodes that no longer have a vector."""
    kept: list[NewVector]
    passages: PassageChange


def first_stage(
    connection: apsw.Connection, model: int, *, after: int = 0, newest: bool = False
) -> QueuePage:
    """Return the first queued nodes numbered above `after`, or the last ones."""
    queued = embeddings.next_in_queue(
        connection, model, PAGE_TEXTS, newest=newest, after=after
    )
    page = QueuePage()
    for each in queued:
        text = each.text or ""
        if each.is_known or len(text.encode()) <= _SHORT_BYTES:
            _add_full(connection, model, page, each)
            page.nodes.append(QueuedNode(each))
            continue
        quick_hash = None
        _add(connection, model, page, {each.text_hash: text}, page.optional)
        # The vector of a former version serves better than a quick one.
        if each.text_hash not in page.known and not embeddings.vector_of(
            connection, model, each.node
        ):
            quick = beginning(text)
            quick_hash = text_hash(quick)
            _add(connection, model, page, {quick_hash: quick}, page.missing)
        page.nodes.append(QueuedNode(each, may_wait=True, quick_hash=quick_hash))
    return page


def second_stage(
    connection: apsw.Connection, model: int, among: Sequence[int] | None = None
) -> QueuePage:
    """Return the most recently changed nodes that wait for the second stage."""
    chosen = "" if among is None else "AND node IN (SELECT value FROM json_each(?2))"
    rows: list[Any] = connection.execute(
        "SELECT node FROM passage_queue AS queued WHERE NOT EXISTS"
        f" (SELECT 1 FROM embedding_queue WHERE node = queued.node) {chosen}"
        " ORDER BY updated_ms DESC, key DESC LIMIT ?1",
        (PAGE_TEXTS,) if among is None else (PAGE_TEXTS, json.dumps(among)),
    ).fetchall()
    page, read = QueuePage(), 0
    for (node,) in rows:
        text = embeddings.read_text(connection, model, node)
        inputs = passages.model_inputs(connection, node)
        hashes = [text_hash(each) for each in inputs]
        _add_full(connection, model, page, text)
        texts = dict(zip(hashes, inputs, strict=True))
        _add(connection, model, page, texts, page.missing)
        page.nodes.append(QueuedNode(text, passages=hashes))
        read += len(hashes)
        if len(page.missing) >= PAGE_TEXTS or read >= _PAGE_PASSAGES:
            break
    page.missing = dict([*page.missing.items()][:PAGE_TEXTS])
    return page


def page_of(connection: apsw.Connection, model: int, nodes: Sequence[int]) -> QueuePage:
    """Return the next work for these nodes, without quick vectors."""
    page = QueuePage()
    for node in nodes:
        if _is_in_first_stage(connection, node):
            text = embeddings.read_text(connection, model, node)
            _add_full(connection, model, page, text)
            page.nodes.append(QueuedNode(text))
    return page if page.nodes else second_stage(connection, model, nodes)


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
    nodes = [
        each
        for each in page.nodes
        if each.passages is None or not _is_in_first_stage(connection, each.text.node)
    ]
    made = {each.text.node: new for each in nodes if (new := _new_vector(each, held))}
    gone, kept = embeddings.store_vectors(connection, model, [*made.values()])
    bodies = {
        each.text.node: each.passages for each in nodes if each.passages is not None
    }
    change = passages.store_passages(connection, model, bodies, held)
    connection.executemany(
        "DELETE FROM passage_queue WHERE node = ?",
        [
            (node,)
            for node, hashes in bodies.items()
            if node in made and all(each in held for each in hashes)
        ],
    )
    return StoredPage(gone, kept, change)


def _new_vector(queued: QueuedNode, held: Mapping[bytes, bytes]) -> NewVector | None:
    """Return what to store for a node, None if the vector that it needs is missing."""
    node, full = queued.text.node, queued.text.text_hash
    if queued.text.is_known or queued.text.text is None:
        return NewVector(node, full, None)
    if full in held:
        return NewVector(node, full, held[full])
    if queued.quick_hash is None:
        return NewVector(node, full, None) if queued.may_wait else None
    if queued.quick_hash in held:
        return NewVector(node, full, held[queued.quick_hash], queued.quick_hash)
    return None


def _add_full(
    connection: apsw.Connection, model: int, page: QueuePage, node: UnembeddedNode
) -> None:
    if node.text is not None and not node.is_known:
        _add(connection, model, page, {node.text_hash: node.text}, page.missing)


def _add(
    connection: apsw.Connection,
    model: int,
    page: QueuePage,
    texts: Mapping[bytes, str],
    unknown: dict[bytes, str],
) -> None:
    """Add the stored vectors of texts to a page, and the other texts to `unknown`."""
    page.known |= {each: NO_VECTOR for each, text in texts.items() if not text.strip()}
    new = [each for each in texts if each not in page.known and each not in unknown]
    page.known |= known_vectors(connection, model, new)
    unknown |= {each: texts[each] for each in new if each not in page.known}


def _is_in_first_stage(connection: apsw.Connection, node: int) -> bool:
    query = "SELECT 1 FROM embedding_queue WHERE node = ?"
    return connection.execute(query, (node,)).fetchone() is not None
