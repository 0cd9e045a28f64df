"""Reads the tree of `child` edges below a node, with the other edges inside it."""

import json
import math
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, Final

import apsw
import msgspec

from crdt.graph.origin import has_file
from crdt.graph.placements import ATTACHED
from crdt.graph.records import DEFAULT_EDGE_TYPE, Metadata, Node
from crdt.graph.sibling_order import SiblingRank, sibling_rank
from crdt.ids import NodeKey
from crdt.index.adjacency import PRESENT
from crdt.index.graph_index import VISIBLE, GraphIndex
from crdt.read_model.rows import NODE_COLUMNS, to_node

MAX_TOPICS: Final = 10_000
_AMONG: Final = "id IN (SELECT value FROM json_each(?))"
_decode_metadata: Final = msgspec.json.Decoder(dict[str, Any]).decode


class MapTopic(msgspec.Struct, frozen=True):
    """A node in a mind map."""

    number: int
    node: Node
    parent: NodeKey | None
    depth: int
    rank: SiblingRank | None
    """The sort key of the edge from its parent."""
    is_attached: bool

    @property
    def is_note(self) -> bool:
        """Whether deleting the topic from the map removes only its edge."""
        return self.is_attached or has_file(self.node)


class CrossLink(msgspec.Struct, frozen=True):
    """An edge between two topics that is not part of the tree."""

    source: NodeKey
    target: NodeKey
    type: str
    label: str | None
    rank: SiblingRank


class MindMap(msgspec.Struct, frozen=True):
    """A node and its descendants, each once."""

    parent: Node | None
    topics: Sequence[MapTopic]
    """In pre-order."""
    links: Sequence[CrossLink]
    is_truncated: bool


class _EdgeRow(msgspec.Struct, frozen=True):
    number: int
    source: int
    target: int
    metadata: Metadata
    created_ms: int


def read_mind_map(
    connection: apsw.Connection, index: GraphIndex, root: Node, limit: int | None
) -> MindMap:
    """Return the map of a visible node, cut breadth first after `limit` topics.

    A node with several parents is shown below the first one in breadth-first order.
    """
    first = index.keys.number(root.key)
    topics = {first: MapTopic(first, root, None, 0, None, is_attached=False)}
    children: defaultdict[int, list[int]] = defaultdict(list)
    tree_edges: set[int] = set()
    level, is_truncated = [first], False
    while level and not is_truncated:
        found, level = ordered_children(connection, index, level), []
        for edge, node, rank in found:
            if edge.target in topics:
                continue
            if len(topics) >= (math.inf if limit is None else limit):
                is_truncated = True
                break
            above = topics[edge.source]
            is_attached = edge.metadata.get(ATTACHED) is True
            topics[edge.target] = MapTopic(
                edge.target, node, above.node.key, above.depth + 1, rank, is_attached
            )
            children[edge.source].append(edge.target)
            tree_edges.add(edge.number)
            level.append(edge.target)
    ordered = [topics[number] for number in _pre_order(first, children)]
    links = _cross_links(connection, index, ordered, tree_edges)
    return MindMap(_parent(connection, index, first), ordered, links, is_truncated)


def ordered_children(
    connection: apsw.Connection, index: GraphIndex, parents: Sequence[int]
) -> list[tuple[_EdgeRow, Node, SiblingRank]]:
    """Return the visible children of each of some nodes, with siblings in order."""
    edges, child = index.edges, index.edge_type_number(DEFAULT_EDGE_TYPE)
    numbers = [
        number
        for parent in parents
        for number in edges.outgoing(parent)
        if edges.types[number] == child and edges.states[number] == PRESENT
    ]
    rows = _edge_rows(connection, numbers)
    nodes = _visible_nodes(connection, (row.target for row in rows))
    found = [
        (row, node, sibling_rank(row.metadata, row.created_ms, node.key))
        for row in rows
        if (node := nodes.get(row.target)) is not None
    ]
    places = {parent: place for place, parent in enumerate(parents)}
    return sorted(found, key=lambda each: (places[each[0].source], each[2]))


def _pre_order(root: int, children: Mapping[int, Sequence[int]]) -> Iterator[int]:
    waiting = [root]
    while waiting:
        number = waiting.pop()
        yield number
        waiting += reversed(children.get(number, ()))


def _cross_links(
    connection: apsw.Connection,
    index: GraphIndex,
    topics: Sequence[MapTopic],
    tree_edges: set[int],
) -> list[CrossLink]:
    edges = index.edges
    keys = {topic.number: topic.node.key for topic in topics}
    numbers = [
        number
        for source in keys
        for number in edges.outgoing(source)
        if number not in tree_edges
        and edges.states[number] == PRESENT
        and edges.targets[number] in keys
    ]
    links = [
        CrossLink(
            keys[row.source],
            keys[row.target],
            index.edge_types[edges.types[row.number]],
            label if isinstance(label := row.metadata.get("label"), str) else None,
            sibling_rank(row.metadata, row.created_ms, keys[row.target]),
        )
        for row in _edge_rows(connection, numbers)
    ]
    return sorted(links, key=lambda link: (link.source, link.type, link.target))


def _parent(connection: apsw.Connection, index: GraphIndex, number: int) -> Node | None:
    """Return the parent that a node has had longest."""
    child = index.edge_type_number(DEFAULT_EDGE_TYPE)
    numbers = [
        edge
        for edge, source in index.links(number, outgoing=False)
        if index.edges.types[edge] == child and source != number
    ]
    rows = _edge_rows(connection, numbers)
    nodes = _visible_nodes(connection, (row.source for row in rows))
    first = min(
        (row for row in rows if row.source in nodes),
        key=lambda row: (row.created_ms, nodes[row.source].key),
        default=None,
    )
    return None if first is None else nodes[first.source]


def _edge_rows(connection: apsw.Connection, numbers: Sequence[int]) -> list[_EdgeRow]:
    rows: Iterable[Any] = connection.execute(
        f"SELECT id, source, target, metadata, created_ms FROM edge WHERE {_AMONG}",
        (json.dumps(numbers),),
    )
    return [
        _EdgeRow(number, source, target, _decode_metadata(metadata or "{}"), created_ms)
        for number, source, target, metadata, created_ms in rows
    ]


def _visible_nodes(
    connection: apsw.Connection, numbers: Iterable[int]
) -> dict[int, Node]:
    rows: Iterable[Any] = connection.execute(
        f"SELECT id, {NODE_COLUMNS} FROM node WHERE +state = {VISIBLE} AND {_AMONG}",
        (json.dumps([*numbers]),),
    )
    return {row[0]: to_node(row[1:]) for row in rows}
