"""Writes the texts of nodes into the index of the text search.

The index is derived, like all rows, and keeps only the terms of a text.
"""

import threading
from collections.abc import Iterable, Iterator
from functools import partial
from typing import Any, Final

import apsw

from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.records import DEFAULT_NETWORK, DEFAULT_NODE_TYPE, Node
from crdt.index.vocabulary import SpelledWord, Vocabulary
from crdt.read_model.rows import read_node
from crdt.read_model.text_search.file_texts import current_file_texts
from crdt.read_model.text_search.spellings import (
    spelling_of,
    spelling_term,
    spellings_in,
)
from crdt.read_model.text_search.terms import has_forms, index_text, indexed_forms
from crdt.store.bodies import load_text

ALL_INDEXED: Final = (
    "DELETE FROM setting WHERE name IN ('unindexed texts', 'texts without spellings')"
)
"""SQL that records that the index has every node."""
NOTE_SUFFIX: Final = ".md"
_MERGE: Final = "INSERT INTO node_text (node_text, rank) VALUES ('merge', ?)"
_MERGED_PAGES: Final = 32
"""Index pages that one merge step writes, in about 2 ms."""
_CHANGES_IF_NONE: Final = 1
"""The change count that SQLite reports for an FTS5 "merge" that did nothing."""
_QUEUED_AT_ONCE: Final = 500
_QUEUED_CHARACTERS: Final = 500_000
_TERMS_AT_ONCE: Final = 4_000
_UPDATING: Final = threading.Lock()


def replace_texts(
    connection: apsw.Connection, rows: Iterable[tuple[int, Node, str]], *, are_new: bool
) -> list[str]:
    """Index (row number, node, body) for text search; hidden nodes are left out.

    Returns the indexed texts, which the `Vocabulary` needs after the commit.
    """
    texts = list(rows)
    if not texts:
        return []
    extracted: dict[int, str] = {}
    if not are_new:
        numbers = [(number,) for number, *_ in texts]
        connection.executemany("DELETE FROM text_queue WHERE node = ?", numbers)
        connection.executemany("DELETE FROM node_text WHERE rowid = ?", numbers)
        extracted = current_file_texts(connection, {n: node for n, node, _ in texts})
    indexed = [
        (number, *_columns(node, body, extracted.get(number)))
        for number, node, body in texts
        if node.deleted_ms is None
    ]
    connection.executemany(
        "INSERT INTO node_text (rowid, label, body, properties) VALUES (?, ?, ?, ?)",
        indexed,
    )
    return [text for row in indexed for text in row[1:]]


def _columns(node: Node, body: str, extracted: str | None) -> tuple[str, str, str]:
    whole = body if extracted is None else f"{body}\n{extracted}"
    texts = node.label, whole, indexed_properties(node)
    label, whole, rest = map(index_text, texts)
    spellings = {each: None for text in texts for each in spellings_in(text)}
    return label, whole, " ".join([rest, *map(spelling_term, spellings)])


def index_again(connection: apsw.Connection, numbers: Iterable[int]) -> list[str]:
    """Index some nodes anew, in the caller's transaction; see `replace_texts`."""
    nodes = [(number, read_node(connection, number)) for number in numbers]
    texts = [
        (number, node, body_of(connection, number, node))
        for number, node in nodes
        if node is not None
    ]
    return replace_texts(connection, texts, are_new=False)


def queue_bodies(connection: apsw.Connection, numbers: Iterable[int]) -> None:
    """Note that bodies are to be indexed later, once for many edits."""
    connection.executemany(
        "INSERT OR IGNORE INTO text_queue VALUES (?)", [(each,) for each in numbers]
    )


def has_queued_bodies(connection: apsw.Connection) -> bool:
    """Whether edited bodies still wait for the full-text index."""
    return bool(connection.execute("SELECT 1 FROM text_queue LIMIT 1").get)


def index_queued_bodies(connection: apsw.Connection) -> list[str]:
    """Index some queued bodies, in the caller's transaction; see `replace_texts`."""
    texts: list[tuple[int, Node, str]] = []
    size = 0
    query = "SELECT node FROM text_queue ORDER BY node LIMIT ?"
    for (number,) in list(connection.execute(query, (_QUEUED_AT_ONCE,))):
        if (node := read_node(connection, number)) is None:
            connection.execute("DELETE FROM text_queue WHERE node = ?", (number,))
            continue
        body = body_of(connection, number, node)
        texts.append((number, node, body))
        size += len(body)
        if size >= _QUEUED_CHARACTERS:
            break
    return replace_texts(connection, texts, are_new=False)


def has_same_properties(one: Node, other: Node) -> bool:
    """Whether the index holds the same for two nodes, besides label and body."""
    return indexed_properties(one) == indexed_properties(other) and (
        one.metadata.get("file") == other.metadata.get("file")
    )


def body_of(connection: apsw.Connection, number: int, node: Node) -> str:
    """Return the body of a node, empty if it has none."""
    return load_text(connection, number) if node.has_body else ""


def update_vocabulary(connection: apsw.Connection, vocabulary: Vocabulary) -> None:
    """Bring the vocabulary up to date, through the connection of a reader."""
    with _UPDATING:
        vocabulary.load(partial(_indexed_words, connection, -1))
        texts = vocabulary.take_pending()
        vocabulary.add(_words({term for e in texts for term in indexed_forms(e)}))


def load_some_vocabulary(connection: apsw.Connection, vocabulary: Vocabulary) -> bool:
    """Preload a part of the vocabulary; return whether more is left."""
    with _UPDATING:
        return vocabulary.load(partial(_indexed_words, connection, _TERMS_AT_ONCE))


def _indexed_words(
    connection: apsw.Connection, limit: int, after: str
) -> tuple[Iterator[SpelledWord], str | None]:
    connection.pragma("query_only", 0)
    try:
        connection.execute(
            "CREATE VIRTUAL TABLE IF NOT EXISTS temp.term"
            " USING fts5vocab(main, node_text, row)"
        )
    finally:
        connection.pragma("query_only", 1)
    # Numbers come before `a`. A space sorts before all that a term can go on with.
    joined, last, count = connection.execute(
        "SELECT group_concat(term, ' ') FILTER (WHERE term NOT GLOB '*[0-9]*'),"
        " max(term), count(*)"
        " FROM (SELECT term FROM temp.term WHERE term >= ? LIMIT ?)",
        (f"{after} " if after else "a", limit),
    ).get
    return _words((joined or "").split()), last if count == limit else None


def _words(terms: Iterable[str]) -> Iterator[SpelledWord]:
    """Yield (term, spelling) for the index terms that are inflectable words."""
    for term in terms:
        if has_forms(term):
            yield term, term
        elif spelling := spelling_of(term):
            yield index_text(spelling), spelling


def merge_texts(connection: apsw.Connection) -> bool:
    """Merge some parts of the index, as each commit adds one; return if more are left.

    SQLite does that in commits, too: seldom, but for some hundred pages at once.
    """
    before = connection.total_changes()
    connection.execute(_MERGE, (_MERGED_PAGES,))
    return connection.total_changes() - before > _CHANGES_IF_NONE


def merge_all_texts(connection: apsw.Connection, *, is_first: bool) -> bool:
    """Merge the whole index, which drops deleted terms; return whether more is left.

    A negative number of pages begins that (documentation of FTS5, "optimize").
    """
    before = connection.total_changes()
    connection.execute(_MERGE, (8 * (-_MERGED_PAGES if is_first else _MERGED_PAGES),))
    return connection.total_changes() - before > _CHANGES_IF_NONE


def properties(node: Node) -> list[str]:
    """Return a node's properties as searchable lines.

    The default type and network are left out: nobody looks for them.
    """
    lines: list[str] = [node.key]
    if node.type != DEFAULT_NODE_TYPE:
        lines.append(node.type)
    if node.network != DEFAULT_NETWORK:
        lines.append(node.network)
    if node.metadata:
        shown = shown_metadata(node.metadata)
        lines += [f"{name}: {value_text(value)}" for name, value in shown.items()]
    return lines


def file_name(node: Node) -> str:
    """Return the name of the file of a note, with `.md`; empty for other nodes."""
    origin = origin_of(node)
    name = "" if origin is None else origin.item.rpartition("/")[2]
    return name if name.lower().endswith(NOTE_SUFFIX) else ""


def indexed_properties(node: Node) -> str:
    lines = properties(node)
    if node.key.casefold() in node.label.casefold():
        del lines[0]  # the label already has the key, as in most imported notes
    if name := file_name(node):
        lines.insert(0, name)  # first, so that a search can ask for its beginning
    return "\n".join(lines)


def value_text(value: Any) -> str:
    """Return a metadata value as text, without JSON syntax."""
    match value:
        case str():
            return value
        case dict():
            return ", ".join(
                f"{name}: {value_text(each)}" for name, each in value.items()
            )
        case list():
            return ", ".join(map(value_text, value))
        case None:
            return ""
        case _:
            return str(value)
