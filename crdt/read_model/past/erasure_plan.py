"""Finds the nodes that hold copies or parts of a node that is to be erased."""

import posixpath
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Literal

import apsw
import msgspec

from crdt.errors import NotFoundError
from crdt.graph.conflict_copies import MAY_CONFLICT, is_conflict_copy, original_name
from crdt.graph.origin import NOT_ERASED, became, item_in
from crdt.graph.records import UNLISTED, Node
from crdt.index.adjacency import PRESENT
from crdt.index.graph_index import TRASHED, VISIBLE, GraphIndex
from crdt.read_model.past.trash import trashed_nodes
from crdt.read_model.rows import NODE_COLUMNS, read_node, to_node
from fractality_client.messages import Message

type ErasureReason = Literal[
    "named", "trash", "former key", "other version", "attachment"
]


class ErasureRequest(msgspec.Struct, frozen=True):
    """What a person asks to erase."""

    keys: Sequence[str]
    only_versions: bool = False
    has_trash: bool = False
    has_related: bool = True
    """Whether to also erase conflict copies, and attachments used nowhere else."""


class ErasedNode(msgspec.Struct, frozen=True):
    """A node that an erasure concerns."""

    key: str
    label: str
    reason: ErasureReason
    path: str | None = None
    """The path of its file in its source. None for the reason `trash`."""


def plan_erasure(
    connection: apsw.Connection, index: GraphIndex, request: ErasureRequest
) -> list[ErasedNode]:
    """Return the nodes that a request concerns, or raise `NotFoundError`."""
    named = [_known(connection, index, key) for key in request.keys]
    found: dict[str, ErasedNode] = {}

    def add(node: Node, reason: ErasureReason) -> None:
        path = item_in(node.metadata)
        found.setdefault(node.key, ErasedNode(node.key, node.label, reason, path))

    for node in named:
        add(node, "named")
    if request.has_related and not request.only_versions:
        for other in [each for node in named for each in _versions(connection, node)]:
            add(other, "other version")
        owners = {index.keys.number(key) for key in found}
        for file in _attachments(connection, index, owners):
            add(file, "attachment")
    for former in _former(connection, list(found)) if found else ():
        add(former, "former key")
    trash = trashed_nodes(connection) if request.has_trash else ()
    rest = [ErasedNode(key, label, "trash") for key, label in trash if key not in found]
    return [*found.values(), *rest]


def _known(connection: apsw.Connection, index: GraphIndex, key: str) -> Node:
    node = read_node(connection, index.keys.number(key))
    if node is None or key in UNLISTED:
        raise NotFoundError(
            Message(
                "erasure.node_not_found",
                "There is no note '{key}'. Nothing was erased.",
                key=key,
            )
        )
    return node


def _versions(connection: apsw.Connection, node: Node) -> list[Node]:
    """Return a node's conflict copies, except erased ones."""
    rows = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE {MAY_CONFLICT} AND {NOT_ERASED}"
        " AND key > ?1 AND key < ?1 || char(0x10ffff)",
        (posixpath.splitext(node.key)[0],),
    )
    copies = filter(is_conflict_copy, map(to_node, rows))
    return [
        each
        for each in copies
        if original_name(each.key) == node.key
        or each.key.startswith(f"{node.key} (other version ")
    ]


def _attachments(
    connection: apsw.Connection, index: GraphIndex, owners: set[int]
) -> Iterator[Node]:
    """Yield the files to which these nodes link, and no other visible one."""
    edges = index.edges
    outgoing = (each for owner in owners for each in edges.outgoing(owner))
    for target in {edges.targets[e] for e in outgoing if edges.states[e] == PRESENT}:
        incoming = (e for e in edges.incoming(target) if edges.states[e] == PRESENT)
        others = {edges.sources[each] for each in incoming} - owners
        if not any(index.states[each] == VISIBLE for each in others):
            node = read_node(connection, target)
            if node is not None and node.type == "file":
                yield node


def _former(connection: apsw.Connection, keys: list[str]) -> Iterator[Node]:
    """Yield the copies that renames and merges have left in the trash."""
    givers = defaultdict[str, list[int]](list)
    for number, *row in connection.execute(
        f"SELECT id, {NODE_COLUMNS} FROM node WHERE state = {TRASHED} AND {NOT_ERASED}"
        " AND instr(metadata, '.fractality/became')"
    ):
        givers[became(to_node(row)) or ""].append(number)
    while keys:
        for number in givers.pop(keys.pop(), ()):
            if (node := read_node(connection, number)) is not None:
                keys.append(node.key)
                yield node
