"""Finds, by name, the nodes to which one text has edges already."""

from functools import cached_property, partial

from crdt.graph.origin import is_unused
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import GraphView, any_node, visible_node
from crdt.read_model.origins import without_origin
from daemon.formats.markdown.note_names import folded, last_name
from daemon.formats.markdown.notes import PLACEHOLDER_TYPE
from daemon.formats.markdown.properties import aliases
from daemon.notes.links.thought_names import last_names


class LinkedNodes:
    """The targets of one node, read once for all of its links. A commit outdates it."""

    def __init__(self, graph: GraphView, key: str) -> None:
        self._graph = graph
        self._targets = sorted(graph.index.targets(key))
        self.keys = {target for _, target in self._targets}

    def former_note(self, name: str) -> Node | None:
        """Return a linked node without a file that had the name `name` as a file,
        before an export.
        """
        return self._former_notes.get(folded(name))

    def deleted(self, name: str) -> NodeKey | None:
        """Return the linked node in the trash whose base name is that of `name`."""
        return self._deleted.get(last_name(name))

    @cached_property
    def _former_notes(self) -> dict[str, Node]:
        """The linked fileless nodes, by each path suffix of their keys and aliases."""
        found: dict[str, Node] = {}
        read = partial(without_origin, keys=self.keys)
        for key in sorted(self._graph.read_store(read)):
            node = visible_node(self._graph, key)
            if node and node.type != PLACEHOLDER_TYPE:
                for path in (node.key, *aliases(node.metadata)):
                    parts = folded(path.strip()).split("/")
                    for first in range(len(parts)):
                        found.setdefault("/".join(parts[first:]), node)
        return found

    @cached_property
    def _deleted(self) -> dict[str, NodeKey]:
        found: dict[str, NodeKey] = {}
        for _, key in self._targets:
            is_visible = self._graph.index.is_visible(key)
            node = None if is_visible else any_node(self._graph, key)
            if node and not is_unused(node):
                for name in last_names(node):
                    found.setdefault(name, key)
        return found
