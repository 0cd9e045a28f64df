"""Finds a node by what a person calls it: its title or the path of its file."""

import difflib
import unicodedata
from collections.abc import Iterable
from typing import Final

import apsw

from crdt.ids import NodeKey
from crdt.read_model.origins import note_sources, read_item_node
from crdt.read_model.rows import NODE_COLUMNS, to_node
from crdt.read_model.text_search.names import labelled_like
from crdt.read_model.text_search.query_words import typed_words
from crdt.read_model.text_search.text_index import file_name

_COMPARED: Final = 20_000
"""Number of recently changed nodes that are searched for a near miss."""
_LONGEST: Final = 200
_SIMILAR: Final = 0.75


def keys_called(
    connection: apsw.Connection, names: Iterable[str]
) -> list[list[NodeKey]]:
    """Return the visible nodes with each title, or path with or without `.md`."""
    sources = note_sources(connection)
    return [_keys_called(connection, each, sources) for each in names]


def _keys_called(
    connection: apsw.Connection, name: str, sources: Iterable[str]
) -> list[NodeKey]:
    wanted = _folded(name)
    labelled = labelled_like(connection, name, with_files=True)
    keys = {node.key for node in labelled if _folded(node.label) == wanted}
    path = unicodedata.normalize("NFC", name)
    for source in sources:
        for item in {path, path.removeprefix(f"{source}/")}:
            nodes = (read_item_node(connection, source, item + e) for e in ("", ".md"))
            keys.update(node.key for node in nodes if node and node.deleted_ms is None)
    return sorted(keys)


def keys_by_file_name(connection: apsw.Connection, name: str) -> list[NodeKey]:
    """Return the visible notes in any folder whose file has a name, without `.md`."""
    if "/" in name:
        return []
    wanted = f"{name}.md"
    terms = " ".join(term for word in typed_words(wanted) for term in word)
    rows = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE state = 1"
        " AND id IN (SELECT rowid FROM node_text WHERE node_text MATCH ?)",
        (f'properties : ^"{terms}"',),
    )
    nodes = map(to_node, rows)
    return [each.key for each in nodes if _folded(file_name(each)) == _folded(wanted)]


def similar_titles(connection: apsw.Connection, name: str, limit: int) -> list[str]:
    """Return titles that differ from a name by a few letters, the closest first."""
    rows = connection.execute(
        "SELECT label FROM (SELECT label, type FROM node WHERE state = 1"
        " ORDER BY updated_ms DESC LIMIT ?) WHERE type != 'placeholder'"
        " AND length(label) <= ?",
        (_COMPARED, _LONGEST),
    )
    titles = {_folded(label): str(label) for (label,) in rows}
    found = difflib.get_close_matches(_folded(name), titles, limit, _SIMILAR)
    return [titles[each] for each in found]


def _folded(text: str) -> str:
    return unicodedata.normalize("NFC", text).strip().casefold()
