"""Finds the topics that belong only to one mind map, and go wherever it goes."""

from collections.abc import Iterable, Iterator

from crdt.graph.origin import has_file, origin_of
from crdt.graph.placements import ATTACHED
from crdt.graph.records import DEFAULT_EDGE_TYPE, TOPIC_TYPE, Edge, Node
from crdt.graph.sibling_order import ORDER
from crdt.read_model.past.undo_plan import PresentGraph


def own_topics(graph: PresentGraph, root: int) -> dict[int, Node]:
    """Return a node's descendant mind map topics by number, parents first.

    Notes are left out with all below them, and so are topics that another map has, too.
    """
    found: dict[int, Node] = {}
    waiting = [root]
    while waiting:
        for number, edge in _children(graph, waiting.pop()):
            node = None if number in found or number == root else graph.node(number)
            if node is not None and _is_topic(node, edge):
                found[number] = node
                waiting.append(number)
    waiting = [
        number
        for number in found
        if any(e not in found and e != root for e, _ in _parents(graph, number))
    ]
    while waiting:
        if found.pop(number := waiting.pop(), None) is not None:
            waiting += (each for each, _ in _children(graph, number))
    return found


def is_subtopic(graph: PresentGraph, number: int, node: Node) -> bool:
    """Whether a node is a topic with a parent."""
    if node.type != TOPIC_TYPE and not is_imported(node):
        return False
    return any(_is_topic(node, edge) for _, edge in _parents(graph, number))


def is_imported(node: Node) -> bool:
    """Whether a node was imported from a part of a file, such as a table row."""
    return origin_of(node) is not None and not has_file(node)


def _is_topic(node: Node, edge: Edge) -> bool:
    """Whether a child is a mind map topic. A `child` edge alone does not prove that, as
    it is the default type.
    """
    is_of_outline = ORDER in edge.metadata and is_imported(node)
    is_attached = edge.metadata.get(ATTACHED) is True
    return (node.type == TOPIC_TYPE or is_of_outline) and not is_attached


def _children(graph: PresentGraph, number: int) -> Iterator[tuple[int, Edge]]:
    edges = graph.index.edges
    return _visible(graph, ((e, edges.targets[e]) for e in edges.outgoing(number)))


def _parents(graph: PresentGraph, number: int) -> Iterator[tuple[int, Edge]]:
    edges = graph.index.edges
    return _visible(graph, ((e, edges.sources[e]) for e in edges.incoming(number)))


def _visible(
    graph: PresentGraph, links: Iterable[tuple[int, int]]
) -> Iterator[tuple[int, Edge]]:
    child = graph.index.edge_type_number(DEFAULT_EDGE_TYPE)
    for number, end in links:
        if graph.index.edges.types[number] == child and graph.is_visible(end):
            edge = graph.edge(number)
            if edge is not None and not edge.is_deleted:
                yield end, edge
