"""Finds the nodes that come from a folder or file, by an index of the store."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

import apsw
import msgspec

from crdt.graph.derived import DERIVED_MARK
from crdt.graph.empty_folders import decode_empty_folders
from crdt.graph.origin import SAVED_MS, Origin, became, origin_of
from crdt.graph.records import MINOR_TYPES, SHARED_STATE_KEY, Node
from crdt.ids import KEY_END, NodeKey
from crdt.index.graph_index import TRASHED
from crdt.read_model.rows import NODE_COLUMNS, to_node
from crdt.store.devices import OWN_DEVICE
from crdt.store.sources.notes_folders import read_notes_folders

_HAS_ORIGIN: Final = """instr(metadata, '".fractality/origin"') > 0"""
_SOURCE: Final = """json_extract(metadata, '$.".fractality/origin".source')"""
_ITEM: Final = """json_extract(metadata, '$.".fractality/origin".item')"""
_HAS_SOURCE: Final = f"{_HAS_ORIGIN} AND {_SOURCE} >= ''"
"""SQLite uses the index node_by_source only with a condition on its first column."""
PATH: Final = f"iif({_HAS_ORIGIN}, {_SOURCE} || '/' || {_ITEM}, NULL)"
"""The SQL for the path of a node, which begins with its source."""
IN_FOLDER: Final = (
    f"(instr({_ITEM}, ?) = 1 OR instr({_SOURCE} || '/' || {_ITEM}, ?) = 1)"
)
"""SQL condition for nodes below a folder. It takes `folder/` twice."""


def read_paths(connection: apsw.Connection) -> list[tuple[int, str]]:
    """Return (number, path) of visible notes with a file, and of attachments."""
    rows = connection.execute(
        f"SELECT id, {_ITEM} FROM node WHERE {_HAS_SOURCE}"
        f" AND state = 1 AND {_ITEM} LIKE '%.md' UNION ALL"
        f" SELECT id, coalesce({_ITEM}, label) FROM node"
        " WHERE type = 'file' AND type != 'thought' AND state = 1"
    )
    return [(number, str(path)) for number, path in rows]


def read_origins(
    connection: apsw.Connection, source: str | None = None
) -> list[tuple[NodeKey, Origin]]:
    """Return (key, origin) of visible nodes from one source, or from all."""
    rows = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE {_HAS_SOURCE} AND state = 1"
        + ("" if source is None else f" AND {_SOURCE} = ?"),
        () if source is None else (source,),
    )
    found = ((node.key, origin_of(node)) for node in map(to_node, rows))
    return [(key, origin) for key, origin in found if origin is not None]


def read_source_nodes(connection: apsw.Connection, source: str) -> Iterator[Node]:
    """Yield the visible nodes from one source."""
    rows = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE {_HAS_ORIGIN} AND state = 1"
        f" AND {_SOURCE} = ?",
        (source,),
    )
    return map(to_node, rows)


def read_item_node(connection: apsw.Connection, source: str, item: str) -> Node | None:
    """Return the visible node of one item."""
    row = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE {_HAS_ORIGIN} AND state = 1"
        f" AND {_SOURCE} = ? AND {_ITEM} = ? ORDER BY key LIMIT 1",
        (source, item),
    ).fetchone()
    return None if row is None else to_node(row)


def explicit_among(connection: apsw.Connection, numbers: Sequence[int]) -> set[int]:
    """Return the edge numbers that lack the mark of derived edges."""
    rows = connection.execute(
        "SELECT edge.id FROM json_each(?) AS asked JOIN edge ON edge.id = asked.value"
        " WHERE json_type(edge.metadata, ?) IS NULL",
        (msgspec.json.encode([*numbers]).decode(), f'$."{DERIVED_MARK}"'),
    )
    return {number for (number,) in rows}


def is_changed_here(connection: apsw.Connection, number: int) -> bool:
    """Whether this device has made the last stored change of a node."""
    query = "SELECT 1 FROM node WHERE id = ? AND changed_by = ?"
    return connection.execute(query, (number, OWN_DEVICE)).fetchone() is not None


def changed_here(connection: apsw.Connection, keys: Iterable[str]) -> list[NodeKey]:
    """Return the keys of the nodes whose last stored change this device has made."""
    return _keys_where(connection, keys, f"changed_by = {OWN_DEVICE}")


def without_origin(connection: apsw.Connection, keys: Iterable[str]) -> list[NodeKey]:
    """Return the keys of the nodes that come from no file, without decoding any row."""
    return _keys_where(connection, keys, f"({_HAS_ORIGIN}) IS NOT TRUE")


def _keys_where(
    connection: apsw.Connection, keys: Iterable[str], condition: str
) -> list[NodeKey]:
    rows = connection.execute(
        "SELECT node.key FROM json_each(?) AS asked"
        f" CROSS JOIN node ON node.key = asked.value WHERE {condition}",
        (msgspec.json.encode([*keys]).decode(),),
    )
    return [key for (key,) in rows]


def note_keys(connection: apsw.Connection, limit: int = -1) -> list[NodeKey]:
    """Return the keys of visible notes with a Markdown file; -1 means no limit."""
    rows = connection.execute(
        f"SELECT key FROM node WHERE {_HAS_SOURCE} AND state = 1"
        f" AND {_ITEM} LIKE '%.md' LIMIT ?",
        (limit,),
    )
    return [NodeKey(str(key)) for (key,) in rows]


def has_notes(connection: apsw.Connection) -> bool:
    """Whether a visible node is a note of a source."""
    return bool(note_keys(connection, 1))


def item_keys(connection: apsw.Connection, source: str) -> dict[str, NodeKey]:
    """Return the node of each item of a source; one in the trash if it has no other."""
    rows = connection.execute(
        f"SELECT {_ITEM}, key FROM node WHERE {_HAS_ORIGIN} AND {_SOURCE} = ?"
        " AND state > 0 ORDER BY state DESC, key DESC",
        (source,),
    )
    return {str(item): NodeKey(str(key)) for item, key in rows}


def item_key(connection: apsw.Connection, source: str, item: str) -> NodeKey | None:
    """Return the key of an item's node; a trashed one if it has no other."""
    key = connection.execute(
        f"SELECT key FROM node WHERE {_HAS_ORIGIN} AND {_SOURCE} = ? AND {_ITEM} = ?"
        " AND +state > 0 ORDER BY +state, +key LIMIT 1",
        (source, item),
    ).get
    return None if key is None else NodeKey(key)


def read_items(
    connection: apsw.Connection, source: str
) -> list[tuple[str, NodeKey, bool]]:
    """Return (item, key, whether it is visible) of all nodes of a source."""
    rows = connection.execute(
        f"SELECT {_ITEM}, key, state = 1 FROM node WHERE {_HAS_ORIGIN}"
        f" AND {_SOURCE} = ? AND state > 0",
        (source,),
    )
    return [(str(item), NodeKey(str(key)), bool(shown)) for item, key, shown in rows]


def read_keys_with(
    connection: apsw.Connection, source: str, name: str
) -> list[NodeKey]:
    """Return the nodes of a source whose metadata has a `name`, visible ones last."""
    rows = connection.execute(
        f"SELECT key FROM node WHERE {_HAS_ORIGIN} AND {_SOURCE} = ? AND state > 0"
        " AND json_type(metadata, ?) IS NOT NULL ORDER BY state = 1",
        (source, f'$."{name}"'),
    )
    return [NodeKey(key) for (key,) in rows]


def source_names(connection: apsw.Connection) -> set[str]:
    """Return the names of all folders and files that visible nodes come from."""
    rows = connection.execute(
        f"SELECT DISTINCT {_SOURCE} FROM node WHERE {_HAS_SOURCE} AND state = 1"
    )
    return {str(name) for (name,) in rows}


def note_sources(connection: apsw.Connection) -> set[str]:
    """Return the names of the folders from which visible notes come."""
    rows = connection.execute(
        f"SELECT DISTINCT {_SOURCE} FROM node WHERE {_HAS_SOURCE} AND state = 1"
        f" AND {_ITEM} LIKE '%.md'"
    )
    return {str(name) for (name,) in rows}


def read_files(connection: apsw.Connection, prefix: str) -> list[tuple[str, NodeKey]]:
    """Return (path, key) of the visible notes and files whose paths have a prefix.

    A path begins with the name of its source. Rows of tables and the like have none.
    """
    source, _, folder = prefix.partition("/")
    rows = connection.execute(
        f"SELECT {_SOURCE} || '/' || {_ITEM}, key FROM node WHERE {_HAS_ORIGIN}"
        f" AND state = 1 AND {_SOURCE} {'=' if source else '>'} ?"
        f" AND {_ITEM} BETWEEN ? AND ? AND ({_ITEM} LIKE '%.md' OR type = 'file')",
        (source, folder, folder + KEY_END),
    )
    return [(path, NodeKey(key)) for path, key in rows if path.startswith(prefix)]


def read_predecessors(connection: apsw.Connection) -> dict[str, list[NodeKey]]:
    """Map each key to the keys in the trash that were renamed or merged to it."""
    found: dict[str, list[NodeKey]] = {}
    for row in connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE state = {TRASHED}"
        " AND instr(metadata, '.fractality/became')"
    ):
        node = to_node(row)
        found.setdefault(became(node) or "", []).append(node.key)
    return found


def read_backdated(
    connection: apsw.Connection, source: str, now_ms: int
) -> list[NodeKey]:
    """Return a source's unedited local notes dated before their file's mtime."""
    rows = connection.execute(
        f"SELECT key FROM node WHERE {_HAS_ORIGIN} AND {_SOURCE} = ? AND +state = 1"
        " AND version = 1 AND changed_by = ? AND type != 'file'"
        f" AND {SAVED_MS} BETWEEN updated_ms + 1 AND ?",
        (source, OWN_DEVICE, now_ms),
    )
    return [NodeKey(str(key)) for (key,) in rows]


def newest_without_file(connection: apsw.Connection, limit: int) -> list[int]:
    """Return the notes that have no file, the most recently changed first."""
    rows = connection.execute(
        "SELECT id FROM node WHERE state = 1 AND +type NOT IN (?, ?, ?)"
        f" AND ({_HAS_ORIGIN} AND {_ITEM} LIKE '%.md') IS NOT TRUE"
        " ORDER BY updated_ms DESC LIMIT ?",
        (*MINOR_TYPES, limit),
    )
    return [number for (number,) in rows]


def read_empty_folders(connection: apsw.Connection) -> list[str]:
    """Return the paths (`source/folder`) of folders that exist even without a file.

    These are the notes folders of this device, and those that a person has made.
    """
    rows = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM main.node WHERE key = ?", (SHARED_STATE_KEY,)
    )
    made = [
        e for land in map(to_node, rows) for e in decode_empty_folders(land.metadata)
    ]
    return sorted({*made, *(e.source for e in read_notes_folders(connection).values())})


def has_folder(connection: apsw.Connection, path: str) -> bool:
    """Whether a folder exists. Its path is a source, or begins with one."""
    source, _, folder = path.partition("/")
    bounds = (f"{folder}/", f"{folder}0") if folder else ("", KEY_END)
    has_file = connection.execute(
        f"SELECT 1 FROM node WHERE {_HAS_ORIGIN} AND {_SOURCE} = ?"
        f" AND {_ITEM} > ? AND {_ITEM} < ? AND state = 1 LIMIT 1",
        (source, *bounds),
    ).get
    return bool(has_file) or any(
        f"{each}/".startswith(f"{path}/") for each in read_empty_folders(connection)
    )


def keys_below(connection: apsw.Connection, source: str, folder: str) -> list[NodeKey]:
    """Return the visible nodes whose items are in a folder."""
    rows = connection.execute(
        f"SELECT key FROM node WHERE {_HAS_ORIGIN} AND {_SOURCE} = ?"
        f" AND {_ITEM} > ? AND {_ITEM} < ? AND state = 1",
        (source, f"{folder}/", f"{folder}0"),  # "0" follows "/"
    )
    return [NodeKey(key) for (key,) in rows]


def trashed_at(
    connection: apsw.Connection, source: str, items: Sequence[str]
) -> list[Node]:
    """Return the nodes in the trash that have one of some items of a source."""
    rows = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE {_HAS_ORIGIN} AND {_SOURCE} = ?"
        f" AND {_ITEM} IN (SELECT value FROM json_each(?)) AND +state = {TRASHED}",
        (source, msgspec.json.encode(items).decode()),
    )
    return [*map(to_node, rows)]


def count_minor(connection: apsw.Connection) -> int:
    """Return how many visible nodes are tags, placeholders and attachments."""
    query = (
        "SELECT count(*) FROM node WHERE state = 1 AND type != 'thought' AND type = ?"
    )
    return sum(connection.execute(query, (each,)).get for each in MINOR_TYPES)
