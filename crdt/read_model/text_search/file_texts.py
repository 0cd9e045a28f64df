"""Stores the text that was extracted from attachments.

Rule: a text stays only while its node is visible and describes the same file. Else it
is deleted in the transaction that changes the node.
"""

import json
from collections.abc import Iterable, Iterator, Mapping
from itertools import groupby
from typing import Any, Final

import apsw
import msgspec

from crdt.graph.records import Node
from crdt.read_model.text_search.terms import count_terms

_CHUNK_CHARACTERS: Final = 4_000
_HASH: Final = "json_extract(node.metadata, '$.file.hash')"


class TextChunk(msgspec.Struct, frozen=True):
    """A part of a file's text, so that an excerpt need not read all of it."""

    first_term: int
    page: int | None
    text: str


class FileText(msgspec.Struct, frozen=True):
    """All the text of a file."""

    pages: dict[int | None, str]
    """By number. A file without pages has only the key None."""
    problem: str | None


def chunks_of(pages: Iterable[tuple[int | None, str]]) -> Iterator[TextChunk]:
    """Split (page, text) at line ends; what has no terms is left out."""
    terms = 0
    for page, text in pages:
        start = 0
        while start < len(text):
            end = text.find("\n", start + _CHUNK_CHARACTERS) + 1 or len(text)
            if count := count_terms(text[start:end]):
                yield TextChunk(terms, page, text[start:end])
            start, terms = end, terms + count


def write_file_text(
    connection: apsw.Connection,
    number: int,
    file_hash: str,
    chunks: Iterable[TextChunk],
    problem: str | None,
) -> bool:
    """Store the text of a file; return False if the node has that file no longer."""
    is_current = f"SELECT 1 FROM node WHERE id = ? AND state = 1 AND {_HASH} = ?"
    if not connection.execute(is_current, (number, file_hash)).get:
        return False
    connection.execute("DELETE FROM file_text WHERE node = ?", (number,))
    connection.execute(
        "INSERT INTO file_text VALUES (?, ?, ?, 0)", (number, file_hash, problem)
    )
    connection.executemany(
        "INSERT INTO file_chunk VALUES (?, ?, ?, ?)",
        [(number, each.first_term, each.page, each.text) for each in chunks],
    )
    return True


def read_file_text(connection: apsw.Connection, number: int) -> FileText | None:
    """Return the text of a node's file, None if none was extracted."""
    rows: list[Any] = connection.execute(
        "SELECT problem, page, text FROM file_text LEFT JOIN file_chunk USING (node)"
        " WHERE node = ? ORDER BY first_term",
        (number,),
    ).fetchall()
    pages = {
        page: "".join(text or "" for _, _, text in chunks)
        for page, chunks in groupby(rows, key=lambda row: row[1])
    }
    return FileText(pages, rows[0][0]) if rows else None


def current_file_texts(
    connection: apsw.Connection, nodes: Mapping[int, Node]
) -> dict[int, str]:
    """Return the texts of the files of changed nodes, and delete outdated ones."""
    rows: list[Any] = connection.execute(
        "SELECT node, hash FROM file_text"
        " WHERE node IN (SELECT value FROM json_each(?))",
        (json.dumps([*nodes]),),
    ).fetchall()
    texts = {}
    for number, file_hash in rows:
        if _file_hash(nodes[number]) == file_hash:
            chunks = connection.execute(
                "SELECT text FROM file_chunk WHERE node = ? ORDER BY first_term",
                (number,),
            )
            texts[number] = "\n".join(text for (text,) in chunks)
        else:
            connection.execute("DELETE FROM file_text WHERE node = ?", (number,))
    return texts


def _file_hash(node: Node) -> object:
    file = node.metadata.get("file")
    is_file = node.type == "file" and node.deleted_ms is None
    return file.get("hash") if is_file and isinstance(file, dict) else None


def chunk_at(connection: apsw.Connection, number: int, term: int) -> TextChunk | None:
    """Return the chunk with the term at an offset, None if the node has no text."""
    row = connection.execute(
        "SELECT first_term, page, text FROM file_chunk WHERE node = ?"
        " AND first_term <= ? ORDER BY first_term DESC LIMIT 1",
        (number, term),
    ).fetchone()
    return None if row is None else TextChunk(*row)


def unread_files(connection: apsw.Connection) -> list[tuple[int, str, Any, Any]]:
    """Return (number, name, hash, media type) of the files to read, newest first."""
    rows: list[Any] = connection.execute(
        f"SELECT id, label, {_HASH}, json_extract(metadata, '$.file.type')"
        " FROM node INDEXED BY node_by_type"
        " WHERE type = 'file' AND type != 'thought' AND state = 1"
        " AND id NOT IN (SELECT node FROM file_text WHERE NOT is_outdated)"
        " ORDER BY id DESC"
    ).fetchall()
    return rows


def file_problems(connection: apsw.Connection) -> list[tuple[str, str]]:
    """Return (key, problem) of the files that gave no text, or only a part."""
    rows: list[Any] = connection.execute(
        "SELECT key, problem FROM file_text CROSS JOIN node ON id = file_text.node"
        " WHERE problem IS NOT NULL ORDER BY key"
    ).fetchall()
    return rows
