"""Cuts long bodies into passages, and stores an embedding (vector) of each.

The vector of a node stands for its digest, which has only the beginning of its body.
So what a long body says later has vectors of its own.

Rules of this file:
1. Passages are embedded in the second stage of the queue, without their markup.
2. A passage is known by the hash of what was embedded. So a change costs only the
   passages that are new, and one that no longer stands there is never shown.
3. Only texts are cut here; the same body always gives the same passages.
"""

import json
import re
from collections.abc import Mapping, Sequence
from typing import Any, Final

import apsw
import msgspec

from crdt.index.passage_index import PLACE_BITS
from crdt.read_model.meaning.model_input import DATA_URL, text_hash, without_markup
from crdt.store.bodies import load_text

MODEL_SHIFT: Final = 40
"""The row of a node's vector is `model << MODEL_SHIFT | node`."""
MAX_PASSAGES: Final = 1 << PLACE_BITS
"""Maximum number of embedded passages per body."""
PASSAGE_BYTES: Final = 250
"""Greatest length of a passage in UTF-8. Searches found less with longer ones."""
_PARAGRAPH: Final = re.compile(r"\n\s*\n\s*")
_SENTENCE: Final = re.compile(r"[.!?…]\s+|[。！？]\s*")  # noqa: RUF001  # Chinese signs
_LINE: Final = re.compile(r"\n")
_SPACE: Final = re.compile(r"\s+")


class Passage(msgspec.Struct, frozen=True):
    """A part of a body."""

    start: int
    """Where it begins in the body, in Unicode characters."""
    end: int
    text: str


class PassageChange(msgspec.Struct, frozen=True):
    """The current passage vectors of the bodies that one transaction embedded."""

    nodes: list[int]
    numbers: list[int]
    """The numbers of the passages that now have a vector."""
    vectors: bytes
    """The vectors of these passages, concatenated."""


def cut(body: str, limit: int = MAX_PASSAGES) -> list[Passage]:
    """Return the first passages of a body; none if it is no longer than one.

    A passage ends with a paragraph if it can, so most of them stay as they are when the
    body changes in one place. Otherwise it ends with a sentence, a line or a word. Data
    URLs are skipped.
    """
    body = DATA_URL.sub(lambda url: " " * len(url[0]), body)
    found: list[Passage] = []
    start = 0
    while start < len(body) and len(found) < limit:
        some = body[start : start + PASSAGE_BYTES].encode()[:PASSAGE_BYTES]
        window = some.decode(errors="ignore")
        if start + len(window) < len(body):
            window = window[: _good_end(window)]
        text = window.strip()
        if text:
            first = start + window.index(text)
            found.append(Passage(first, first + len(text), text))
        start += len(window)
    return found if len(found) > 1 else []


def queue_passages(
    connection: apsw.Connection, model: int, is_long: Mapping[int, bool]
) -> None:
    """Queue nodes for passage embedding; `is_long` says whose body needs passages.

    A short body is not queued, unless it had passages before.
    """
    connection.executemany(
        "INSERT OR REPLACE INTO passage_queue (node, updated_ms, key)"
        " SELECT id, updated_ms, key FROM node WHERE id = ?1"
        " AND (?2 OR EXISTS (SELECT 1 FROM passage WHERE id >= ?3 AND id < ?4))",
        [(node, each, *_rows(model, node)) for node, each in is_long.items()],
    )


def drop_passages(
    connection: apsw.Connection, models: Sequence[int], node: int
) -> None:
    """Delete the passages of a node that is not visible, and queue it no more."""
    connection.executemany(
        "DELETE FROM passage WHERE id >= ? AND id < ?",
        [_rows(model, node) for model in models],
    )
    connection.execute("DELETE FROM passage_queue WHERE node = ?", (node,))


def model_inputs(connection: apsw.Connection, node: int) -> list[str]:
    """Return the text to embed for each passage of a node's body."""
    body = load_text(connection, node)
    return [without_markup(passage.text) for passage in cut(body)]


def store_passages(
    connection: apsw.Connection,
    model: int,
    bodies: Mapping[int, Sequence[bytes]],
    vectors: Mapping[bytes, bytes],
) -> PassageChange:
    """Store the vectors of passages, in the caller's transaction.

    `bodies` has the hashes of all passages of each node, and `vectors` is by hash. A
    place whose new vector is missing keeps its former one.
    """
    zero = _rows(model, 0)[0]
    found: dict[int, bytes] = {}
    for node, hashes in sorted(bodies.items()):
        before = _stored(connection, model, node)
        first, end = _rows(model, node)
        after = {
            first + place: (hashed, vectors[hashed])
            for place, hashed in enumerate(hashes)
            if hashed in vectors
        }
        connection.executemany(
            "INSERT OR REPLACE INTO passage (id, text_hash, vector) VALUES (?, ?, ?)",
            [(row, *held) for row, held in after.items() if before.get(row) != held],
        )
        last = first + len(hashes)
        connection.execute("DELETE FROM passage WHERE id >= ? AND id < ?", (last, end))
        found |= {
            row - zero: vector
            for row, (_, vector) in (before | after).items()
            if vector and row < last
        }
    return PassageChange([*bodies], [*found], b"".join(found.values()))


def all_passages(
    connection: apsw.Connection, model: int, after: int, limit: int
) -> tuple[list[int], bytes]:
    """Return (numbers, concatenated vectors) of the passages numbered above `after`."""
    zero, end = _rows(model, 0)[0], _rows(model + 1, 0)[0]
    found: list[tuple[int, bytes]] = connection.execute(  # type: ignore[assignment]  # typed by the schema
        "SELECT id, vector FROM passage WHERE id > ? AND id < ? AND vector != x''"
        " ORDER BY id LIMIT ?",
        (zero + after, end, limit),
    ).fetchall()
    return [row - zero for row, _ in found], b"".join(vector for _, vector in found)


def passage_vectors(
    connection: apsw.Connection, model: int, nodes: Sequence[int]
) -> dict[int, tuple[int, bytes]]:
    """Return (count, concatenated vectors) of the passages of nodes that have any."""
    rows: list[Any] = connection.execute(
        "SELECT value, count(*), CAST(group_concat(vector, '') AS BLOB)"
        " FROM json_each(?1) CROSS JOIN passage ON passage.id >= ?2 + value * ?3"
        " AND passage.id < ?2 + (value + 1) * ?3 WHERE vector != x'' GROUP BY value",
        (json.dumps(nodes), _rows(model, 0)[0], MAX_PASSAGES),
    ).fetchall()
    return {node: (count, content) for node, count, content in rows}


def read_passage(
    connection: apsw.Connection, model: int, number: int
) -> Passage | None:
    """Return a passage with its text, None if the body has changed since."""
    stored = connection.execute(
        "SELECT text_hash FROM passage WHERE id = ?", (_rows(model, 0)[0] + number,)
    ).fetchone()
    place = number % MAX_PASSAGES
    passages = cut(load_text(connection, number >> PLACE_BITS), place + 2)
    if stored is None or place >= len(passages):
        return None
    found = passages[place]
    # A stored passage may have been embedded with its markup.
    hashes = text_hash(without_markup(found.text)), text_hash(found.text)
    return found if stored[0] in hashes else None


def _good_end(window: str) -> int:
    """Return the best paragraph, sentence, line or word end in a text's second half."""
    half = len(window) // 2
    if paragraph := _PARAGRAPH.search(window, half):
        return paragraph.end()
    for pattern in (_SENTENCE, _LINE, _SPACE):
        ends = [match.end() for match in pattern.finditer(window, half)]
        if ends:
            return ends[-1]
    return len(window)


def _stored(
    connection: apsw.Connection, model: int, node: int
) -> dict[int, tuple[bytes, bytes]]:
    """Return (hash of the text, vector) of a node's passages, by row."""
    rows: list[tuple[int, bytes, bytes]] = connection.execute(  # type: ignore[assignment]  # typed by the schema
        "SELECT id, text_hash, vector FROM passage WHERE id >= ? AND id < ?",
        _rows(model, node),
    ).fetchall()
    return {row: (hashed, vector) for row, hashed, vector in rows}


def _rows(model: int, node: int) -> tuple[int, int]:
    """Return the first row of a node's passages, and the one after its last."""
    first = (model << MODEL_SHIFT | node) << PLACE_BITS
    return first, first + MAX_PASSAGES
