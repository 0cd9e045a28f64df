"""Finds target nodes for links that match no file of their folder.

The target is a note without a file, a trashed node that the link led to, a file that is
about to be read, or a placeholder.
"""

from collections import Counter
from collections.abc import Container, Iterable

import msgspec

from crdt.graph.commands import AddNode, ImportEdge, PutEdge, PutNode
from crdt.graph.opaque_keys import opaque_key
from crdt.graph.origin import is_unused
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from daemon.formats.fitting import EdgeCommand
from daemon.formats.markdown.attachments import ATTACHED, FILE_TYPE
from daemon.formats.markdown.edges import EdgeFinder
from daemon.formats.markdown.links import MarkdownLink
from daemon.formats.markdown.note_index import NoteIndex
from daemon.formats.markdown.notes import LINK, PLACEHOLDER_TYPE, Pointers
from daemon.formats.records import IfAbsent
from daemon.notes.free_keys import free_key
from daemon.notes.links.expected import ExpectedFiles
from daemon.notes.links.names import GraphNames, LinkScope
from daemon.notes.links.placeholders import only_stands


class TextEdges(msgspec.Struct):
    """The edges of one text, and the nodes to create for them; see
    `commands.DeriveEdges`.
    """

    links: list[EdgeCommand] = []
    missing: dict[str, AddNode] = {}
    beyond: list[PutEdge] = []


class AddedNodes(msgspec.Struct):
    """The placeholder and tag nodes that parsed texts need, by provisional key."""

    nodes: dict[str, PutNode] = {}
    above: dict[str, list[PutEdge]] = {}
    """The edge from each nested tag to its parent tag."""

    def add_edges(self, edges: Iterable[EdgeCommand]) -> None:
        """Record the edges from nested tags to their parents."""
        for edge in edges:
            if isinstance(edge, PutEdge):
                self.above.setdefault(edge.source, []).append(edge)


class LinkTargets:
    """Maps requested placeholders and tags to nodes, for one transaction."""

    def __init__(
        self,
        names: GraphNames,
        expected: ExpectedFiles,
        added: AddedNodes,
        *,
        placeholders: bool = True,
        is_shared: bool = False,
    ) -> None:
        """Without `placeholders`, a link gets no edge if it would need a new one."""
        self._names = names
        self._expected = expected
        self._added = added
        self._placeholders = placeholders
        self._is_shared = is_shared

    def of_text(self, pointers: Pointers, scope: LinkScope) -> TextEdges:
        """Return the edges of one text."""
        index = self._names.graph.index
        # An edge that was made in the graph is written into a field named by its type.
        numbers = index.edges.outgoing(index.keys.number(scope.key))
        types = [index.edge_types[index.edges.types[number]] for number in numbers]
        pointers = msgspec.structs.replace(pointers, source=scope.key, types=types)
        found, resolver = TextEdges(), _Resolver(self._names, scope)
        for each in EdgeFinder(resolver).edges_of(pointers):
            if isinstance(each, IfAbsent):
                self._added.nodes[each.node.key] = each.node
            elif isinstance(each, PutEdge) and each.source != scope.key:
                self._added.add_edges([each])
            elif each.target in self._added.nodes and each.target not in resolver.found:
                self.lead(each, scope, found)
            else:
                found.links.append(each)
        found.links = summed(found.links)
        return found

    def lead(self, link: EdgeCommand, scope: LinkScope, found: TextEdges) -> None:
        """Resolve a link to a requested placeholder or tag; add its edge to `found`."""
        node, kind = self._added.nodes[link.target], link.type
        if node.type != PLACEHOLDER_TYPE:
            target: str | None = self._need_tag(node, found)
        elif (named := self._names.by_name(node.key, scope)) is not None:
            is_file = kind == LINK and named.type == FILE_TYPE
            target, kind = named.key, ATTACHED if is_file else kind
        elif self._expected.defers(node.key, scope):
            target = self._names.placeholder(node.key, scope)
        else:
            target = self._names.deleted(node.key, scope)
            target = target or self._need_placeholder(node, scope, found)
        if target is not None and target != scope.key:
            ends = {"source": scope.key, "target": target}
            found.links.append(msgspec.structs.replace(link, type=kind, **ends))

    def _need_tag(self, node: PutNode, found: TextEdges) -> str:
        if node.key not in found.missing:
            found.missing[node.key] = AddNode(
                node.key, node.label, node.type, node.metadata
            )
            for edge in self._added.above.get(node.key, ()):
                self._need_tag(self._added.nodes[edge.target], found)
                found.beyond.append(edge)
        return node.key

    def _need_placeholder(
        self, node: PutNode, scope: LinkScope, found: TextEdges
    ) -> NodeKey | None:
        key = self._names.placeholder(node.key, scope)
        if key is None and self._placeholders:
            name = free_key(scope.source or PLACEHOLDER_TYPE, node.key, self._is_free)
            key, label = self._key_of(name), name if self._is_shared else node.label
            found.missing[key] = AddNode(key, label, node.type)
        return key

    def _key_of(self, name: NodeKey) -> NodeKey:
        """Return a placeholder's key. It outlives the link."""
        return opaque_key(name) if self._is_shared else name

    def _is_free(self, name: NodeKey) -> bool:
        """Whether a placeholder can have a name, and replaces nothing in the trash."""
        node = any_node(self._names.graph, self._key_of(name))
        if node is None or is_unused(node) or only_stands(node):
            return True
        return node.type == PLACEHOLDER_TYPE and node.deleted_ms is None


class _Resolver:
    """Resolves the links of a note among the files of its source."""

    keys: Container[str] = ()

    def __init__(self, names: GraphNames, scope: LinkScope) -> None:
        self._index = names.source(scope.source).index if scope.source else NoteIndex()
        self.attachments: Container[str] = self._index.attachments
        self.found: set[NodeKey | None] = set()
        self._itself = NoteIndex()  # the graph may not have it yet
        if scope.source:
            self._itself.add(scope.path, NodeKey(scope.key))

    def resolve(self, link: MarkdownLink, path: str) -> NodeKey | None:
        key = self._index.resolve(link, path) or self._itself.resolve(link, path)
        self.found.add(key)
        return key


def summed(links: Iterable[EdgeCommand]) -> list[EdgeCommand]:
    """Return one edge for all links that have the same type and target."""
    found: dict[tuple[str, str], EdgeCommand] = {}
    weights = Counter[tuple[str, str]]()
    for link in links:
        found.setdefault((link.type, link.target), link)
        weights[link.type, link.target] += int(link.weight)
    return [
        link
        if isinstance(link, ImportEdge) or link.weight == weights[place]
        else msgspec.structs.replace(link, weight=float(weights[place]))
        for place, link in found.items()
    ]
