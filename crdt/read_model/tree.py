"""Shows a graph as trees: by the folders of its notes, by parents, and by tags."""

import json
import re
from collections import Counter
from collections.abc import Iterable
from typing import Final, Literal

import apsw
import msgspec

from crdt.graph.records import DEFAULT_EDGE_TYPE, MINOR_TYPES, TAG_PREFIX
from crdt.graph.scope import EVERYTHING, NodeScope
from crdt.ids import KEY_END, NodeKey
from crdt.index.edges_of_type import EdgesOfType
from crdt.index.graph_index import VISIBLE, GraphIndex
from crdt.read_model.mind_map import ordered_children
from crdt.read_model.origins import newest_without_file, read_empty_folders, read_files

type TreeKind = Literal["folder", "parent", "tag", "unfiled"]
_MAX_UNFILED: Final = 1000
_NOTE: Final = ".md"
_DIGITS: Final = re.compile(r"([0-9]{1,18})")


class TreePlace(msgspec.Struct, frozen=True):
    """A position in the tree of folders, parents or tags."""

    kind: TreeKind
    below: str = ""
    """Empty for the top. A folder: its source, then its path. Else a node's key."""


class TreeBranch(msgspec.Struct, frozen=True):
    """A folder or a node in a tree."""

    name: str
    key: NodeKey | None
    """None for a folder."""
    below: str
    """The `TreePlace.below` that lists this branch's children."""
    count: int
    """How many notes a folder has in all; how many nodes are right below a node."""
    is_minor: bool = False
    is_empty: bool = False
    """Whether it is a folder without any file."""


def read_branches(
    connection: apsw.Connection,
    index: GraphIndex,
    place: TreePlace,
    scope: NodeScope = EVERYTHING,
) -> list[TreeBranch]:
    """Return the direct children in a tree: those with children first, files last.

    The children of a node are in their own order. The connection must show only the
    nodes of `scope`.
    """
    if place.kind == "folder":
        return sorted(_in_folder(connection, place.below, scope), key=_order)
    among = None
    if scope != EVERYTHING:
        among = [number for (number,) in connection.execute("SELECT id FROM node")]
    is_tag = place.kind == "tag"
    edge_type = "tagged" if is_tag else DEFAULT_EDGE_TYPE
    edges = EdgesOfType(index, edge_type, leads_up=is_tag, among=among)
    if is_tag:
        found = _tagged(connection, index, place.below, edges)
    elif place.below:
        return _children(connection, index, place.below, edges)
    elif place.kind == "parent":
        found = _nodes(connection, edges.tops(), edges)
    else:
        found = _unfiled(connection, edges)
    return sorted(found, key=_order)


def read_folders(
    connection: apsw.Connection, scope: NodeScope = EVERYTHING
) -> list[str]:
    """Return all folders, each before those in it; see `read_branches` for `scope`."""
    paths = {path.rpartition("/")[0] for path, _ in read_files(connection, "")}
    folders: set[str] = set()
    for path in (*paths, *_without_files(connection, scope)):
        parts = path.split("/")
        folders.update("/".join(parts[: at + 1]) for at in range(len(parts)))
    return sorted(folders, key=lambda each: (each.casefold().split("/"), each))


def _without_files(connection: apsw.Connection, scope: NodeScope) -> list[str]:
    """Return the folders that are shown also if they have no file."""
    if scope.limits_kinds:  # no node says whether such a folder is in the scope
        return [*scope.folders]
    return [*scope.folders, *filter(scope.covers, read_empty_folders(connection))]


def _order(branch: TreeBranch) -> tuple[bool, bool, list[str | int], str]:
    """Sort as file managers do: without case, and 2 before 10."""
    parts = enumerate(_DIGITS.split(branch.name.casefold()))
    name: list[str | int] = [int(each) if at % 2 else each for at, each in parts]
    is_leaf = branch.key is not None and not branch.count
    return is_leaf, is_leaf and branch.is_minor, name, branch.below


def _in_folder(
    connection: apsw.Connection, folder: str, scope: NodeScope
) -> list[TreeBranch]:
    prefix = f"{folder}/" if folder else ""
    folders: Counter[str] = Counter()
    files: list[TreeBranch] = []
    for path, key in read_files(connection, prefix):
        name, is_deeper, _ = path.removeprefix(prefix).partition("/")
        is_note = path.lower().endswith(_NOTE)
        if is_deeper:
            folders[name] += is_note
        else:
            shown = name[: -len(_NOTE)] if is_note else name
            files.append(TreeBranch(shown, key, path, 0, is_minor=not is_note))
    made = (e for e in _without_files(connection, scope) if e.startswith(prefix))
    empty = {e.removeprefix(prefix).partition("/")[0] for e in made} - folders.keys()
    return [
        TreeBranch(name, None, prefix + name, folders[name], is_empty=name in empty)
        for name in (*folders, *empty)
    ] + files


def _unfiled(connection: apsw.Connection, edges: EdgesOfType) -> list[TreeBranch]:
    """Return the newest mind maps, and the newest nodes without a file or a parent."""
    # More are read than shown, as some are topics of mind maps.
    single = edges.without_above(newest_without_file(connection, 10 * _MAX_UNFILED))
    numbers = {*single[:_MAX_UNFILED], *edges.tops()[-_MAX_UNFILED:]}
    return _nodes(connection, numbers, edges)


def _children(
    connection: apsw.Connection, index: GraphIndex, key: str, edges: EdgesOfType
) -> list[TreeBranch]:
    number = index.keys.number(key)
    parents = [number] if edges.count(number) else []
    return [
        TreeBranch(node.label, node.key, node.key, edges.count(edge.target))
        for edge, node, _ in ordered_children(connection, index, parents)
        if node.key != key
    ]


def _tagged(
    connection: apsw.Connection, index: GraphIndex, key: str, edges: EdgesOfType
) -> list[TreeBranch]:
    if key:
        numbers = edges.below(index.keys.number(key))
    else:
        rows = connection.execute(
            f"SELECT id FROM node WHERE key > ? AND key < ? AND state = {VISIBLE}"
            " AND instr(key, '/') = 0",
            (TAG_PREFIX, TAG_PREFIX + KEY_END),
        )
        numbers = [number for (number,) in rows]
    return _nodes(connection, numbers, edges)


def _nodes(
    connection: apsw.Connection, numbers: Iterable[int], edges: EdgesOfType
) -> list[TreeBranch]:
    rows = connection.execute(
        f"SELECT id, key, label, type FROM node WHERE state = {VISIBLE}"
        " AND id IN (SELECT value FROM json_each(?))",
        (json.dumps([*numbers]),),
    )
    return [
        TreeBranch(
            label,
            NodeKey(key),
            key,
            edges.count(number),
            is_minor=node_type in MINOR_TYPES,
        )
        for number, key, label, node_type in rows
    ]
