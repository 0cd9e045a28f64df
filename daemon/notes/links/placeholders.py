"""Removes and restores tag nodes and the placeholders of unresolved links."""

import posixpath
from collections.abc import Iterable, Iterator
from functools import partial
from itertools import pairwise

from crdt.graph.commands import AddNode, Executable, PutEdge, RestoreNode, SetAside
from crdt.graph.derived import is_derived
from crdt.graph.opaque_keys import spelled_key
from crdt.graph.origin import is_unused
from crdt.graph.records import DEFAULT_NETWORK, Node
from crdt.ids import NodeKey
from crdt.index.adjacency import PRESENT
from crdt.index.graph_index import GHOST, TRASHED, VISIBLE
from crdt.read_model.graph_view import visible_node
from crdt.read_model.rows import read_edges, read_node
from crdt.replica.replica import Replica
from daemon.formats.labels import label_of
from daemon.formats.markdown.edges import tag_path
from daemon.formats.markdown.note_paths import tag_of
from daemon.formats.markdown.notes import PLACEHOLDER_TYPE, TAG_TYPE, TAGGED


def unneeded(replica: Replica, keys: Iterable[str]) -> list[Executable]:
    """Return commands that remove the unedited placeholders and tags among `keys` that
    have no links.

    Their parent tags may be removed as well.
    """
    index, edges = replica.index, replica.index.edges
    found: dict[int, NodeKey] = {}
    waiting = [index.keys.number(key) for key in dict.fromkeys(keys)]
    while waiting:
        number = waiting.pop()
        key = index.keys.key(number) if number else NodeKey("")
        node = visible_node(replica, key)
        if number in found or node is None or not only_stands(node):
            continue
        linking = (
            edges.sources[at] for at in _present(replica, edges.incoming(number))
        )
        if any(index.states[e] == VISIBLE and e not in found for e in linking):
            continue
        ends = [edges.targets[at] for at in _present(replica, edges.outgoing(number))]
        if all(tag_of(index.keys.key(end)) is not None for end in ends):
            found[number] = key
            waiting += ends
    return [SetAside(key) for key in found.values()]


def orphaned(replica: Replica, keys: Iterable[str]) -> list[Executable]:
    """Return commands that remove placeholders and tags whose last links were deleted
    on different devices.
    """
    index = replica.index

    def has_lost_link(key: str) -> bool:
        incoming = index.edges.incoming(index.keys.number(key))
        edges = replica.read_store(lambda store: [*read_edges(store, index, incoming)])
        return any(each.is_deleted and is_derived(each) for each in edges)

    alone = (key for key in keys if index.is_visible(key) and not index.sources(key))
    return unneeded(replica, filter(has_lost_link, alone))


def needed_again(replica: Replica, keys: Iterable[str]) -> list[Executable]:
    """Return commands that restore automatically removed placeholders and tags that
    have links.

    Another device may have linked to one meanwhile. `keys` are nodes that changed.
    """
    index, edges = replica.index, replica.index.edges
    found: dict[int, None] = {}
    for number in map(index.keys.number, keys):
        if index.states[number] == VISIBLE:
            outgoing = _present(replica, edges.outgoing(number))
            found |= dict.fromkeys(edges.targets[at] for at in outgoing)
        elif number:
            incoming = _present(replica, edges.incoming(number))
            if any(index.states[edges.sources[at]] == VISIBLE for at in incoming):
                found[number] = None
    nodes = (
        replica.read_store(partial(read_node, number=number))
        for number in found
        if index.states[number] == TRASHED
    )
    restores = [RestoreNode(node.key) for node in nodes if node and is_unused(node)]
    ghosts = (index.keys.key(e) for e in found if index.states[e] == GHOST)
    # During a checkpoint, a ghost may be a node that has yet to arrive.
    tags = filter(None, map(tag_of, ghosts if replica.installation is None else ()))
    return [*restores, *(each for tag in tags for each in _made_again(tag))]


def _made_again(tag: str) -> Iterator[Executable]:
    """Yield commands that make a tag which an invitation has taken out of the graph."""
    nodes = [*tag_path(tag)]
    yield from (AddNode(each.key, each.label, each.type) for each in nodes)
    yield from (PutEdge(one.key, above.key, TAGGED) for one, above in pairwise(nodes))


def only_stands(node: Node) -> bool:
    """Whether a node is an unedited placeholder or tag."""
    if node.has_body or node.metadata or node.network != DEFAULT_NETWORK:
        return False
    if node.type == TAG_TYPE:
        return tag_of(node.key) is not None and node.label == f"#{tag_of(node.key)}"
    return node.type == PLACEHOLDER_TYPE and has_placeholder_label(node)


def has_placeholder_label(node: Node) -> bool:
    """Whether a node has the default label of a placeholder with its key."""
    return node.label in (label_of(posixpath.basename(node.key)), spelled_key(node))


def _present(replica: Replica, numbers: Iterable[int]) -> list[int]:
    states = replica.index.edges.states
    return [number for number in numbers if states[number] == PRESENT]
