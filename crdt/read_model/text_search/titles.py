"""Finds a node by what a person calls it: its title or the path of its file."""

import difflib
import unicodedata
from typing import Final

import apsw

from crdt.ids import NodeKey
from crdt.read_model.origins import note_sources, read_item_node
from crdt.read_model.text_search.names import labelled_like

_COMPARED: Final = 20_000
"""A near miss is sought among so many nodes, those that changed last."""
_LONGEST: Final = 200
_SIMILAR: Final = 0.75


def keys_called(connection: apsw.Connection, name: str) -> list[NodeKey]:
    """Return the visible nodes with this title, or this path with or without `.md`."""
    wanted = _folded(name)
    labelled = labelled_like(connection, name, with_files=True)
    keys = {node.key for node in labelled if _folded(node.label) == wanted}
    path = unicodedata.normalize("NFC", name)
    for source in note_sources(connection):
        for item in {path, path.removeprefix(f"{source}/")}:
            nodes = (read_item_node(connection, source, item + e) for e in ("", ".md"))
            keys.update(node.key for node in nodes if node and node.deleted_ms is None)
    return sorted(keys)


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
