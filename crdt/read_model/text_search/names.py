"""Finds the nodes that a link's name may refer to, and the unresolved names."""

from collections.abc import Iterable
from itertools import chain
from typing import Final

import apsw

from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.rows import read_node
from crdt.read_model.text_search.query_words import phrase, typed_words
from crdt.read_model.text_search.terms import index_text

_MOST: Final = 200
_MOST_DELETED: Final = 2_000
_LABELLED: Final = (
    "SELECT node.id FROM node_text JOIN node ON node.id = node_text.rowid"
    " WHERE node_text MATCH ? AND node.type NOT IN ('placeholder', 'tag') AND {}"
    f" ORDER BY length(node.label) LIMIT {_MOST}"
)
_HAS_NO_FILE: Final = """instr(coalesce(metadata, ''), '".fractality/origin"') = 0"""
_WITHOUT_FILE: Final = (
    "node INDEXED BY node_without_file WHERE state = 1"
    f" AND type NOT IN ('placeholder', 'tag') AND {_HAS_NO_FILE}"
)
_WITH_LINK: Final = (
    "node INDEXED BY node_with_link WHERE state = 1 AND instr(label, '[[')"
)
_FEW: Final = 32
"""Up to this count, reading labels is cheaper than a full-text query."""


def labelled_like(
    connection: apsw.Connection, name: str, *, with_files: bool
) -> list[Node]:
    """Return the nodes with the shortest labels that have all words of a name.

    Without `with_files` these are only nodes that come from no folder or file.
    """
    if not with_files and not _may_have(connection, _WITHOUT_FILE, name):
        return []
    return _labelled(connection, name, "true" if with_files else _HAS_NO_FILE)


def labelled_below(connection: apsw.Connection, folder: str) -> list[Node]:
    """Return the nodes without a file whose labels begin with a folder and a slash."""
    found = labelled_like(connection, folder, with_files=False)
    return [e for e in found if e.label.casefold().startswith(f"{folder.casefold()}/")]


def labels_with_links(connection: apsw.Connection, name: str) -> list[Node]:
    """Return the nodes whose labels contain a link, and all words of a name."""
    if not _may_have(connection, _WITH_LINK, name):
        return []
    return _labelled(connection, name, f"instr(node.label, '[[') AND {_HAS_NO_FILE}")


def mentioning(
    connection: apsw.Connection, name: str, limit: int = -1
) -> list[NodeKey]:
    """Return the nodes with the words of a name in their text or their properties.

    Nodes whose bodies wait to be indexed are among them, as they may have the words.
    """
    return mentioning_any(connection, [name], limit)


def mentioning_any(
    connection: apsw.Connection, names: Iterable[str], limit: int = -1
) -> list[NodeKey]:
    """Return the nodes that are `mentioning` at least one of several names."""
    terms = {" ".join(chain.from_iterable(typed_words(name))) for name in names}
    if not (phrases := " OR ".join(f'"{each}"' for each in terms if each)):
        return []
    rows = connection.execute(
        "SELECT node.key FROM node_text JOIN node ON node.id = node_text.rowid"
        " WHERE node_text MATCH ?"
        # The text of a file has no links.
        " AND (node.has_body OR node.id NOT IN (SELECT node FROM file_text))"
        " AND node.id NOT IN text_queue UNION ALL SELECT key FROM text_queue"
        " CROSS JOIN node ON node.id = text_queue.node WHERE state = 1 LIMIT ?",
        (f"{{body properties}} : ({phrases})", limit),
    )
    return [NodeKey(str(key)) for (key,) in rows]


def _may_have(connection: apsw.Connection, nodes: str, name: str) -> bool:
    """Whether a label of `nodes` may have all words of a name; True for many."""
    count, labels = connection.execute(
        "SELECT count(*), group_concat(label, ' ')"
        f" FROM (SELECT label FROM {nodes} LIMIT {_FEW})"
    ).get
    if count in (0, _FEW):
        return bool(count)
    text = index_text(labels).lower()
    return all(term in text for word in typed_words(name) for term in word)


def _labelled(connection: apsw.Connection, name: str, condition: str) -> list[Node]:
    every = " AND ".join(map(phrase, typed_words(name)))
    if not every:
        return []
    rows = connection.execute(_LABELLED.format(condition), (f"label : ({every})",))
    nodes = (read_node(connection, int(str(number))) for (number,) in rows.fetchall())
    return [node for node in nodes if node is not None]


def awaited_names(connection: apsw.Connection) -> list[tuple[NodeKey, str]]:
    """Return (key, label) of the placeholders, and of the last nodes in the trash."""
    rows = connection.execute(
        "SELECT key, label FROM node"
        " WHERE type = 'placeholder' AND state = 1 AND type != 'thought'"
        " UNION ALL SELECT * FROM (SELECT key, label FROM node WHERE state = 2"
        f" ORDER BY updated_ms DESC LIMIT {_MOST_DELETED})"
    )
    return [(NodeKey(str(key)), str(label)) for key, label in rows]
