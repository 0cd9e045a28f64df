"""Turns a mind map of nodes into one note with a nested list."""

import os
import re
from collections import defaultdict
from collections.abc import Iterator
from typing import Final

import msgspec

from crdt.errors import ConflictError
from crdt.graph.commands import (
    AddNode,
    DeleteEdge,
    DeleteMap,
    Executable,
    PatchNode,
    PutBody,
    PutEdge,
)
from crdt.graph.derived import is_derived
from crdt.graph.origin import has_file, shown_metadata
from crdt.graph.placements import without_claims
from crdt.graph.records import (
    DEFAULT_EDGE_TYPE,
    DEFAULT_NODE_TYPE,
    TOPIC_TYPE,
    Edge,
    Node,
)
from crdt.graph.tree_edits import CROSS_LINK
from crdt.ids import NodeKey, edge_id
from crdt.read_model.graph_view import body_text
from crdt.read_model.map_topics import is_imported, own_topics
from crdt.read_model.mind_map import MapTopic, read_mind_map
from crdt.read_model.past.undo_plan import StoredGraph
from crdt.read_model.rows import read_edges
from daemon.formats.map_export import MapConversion, escaped_label
from daemon.formats.markdown.note_paths import tag_of
from daemon.notes.links.names import GraphNames, scope_of
from daemon.notes.moving.new_notes import NewNotePlace, placing
from fractality_client.messages import Message
from fractality_client.new_keys import END_BYTES, new_thought_key

MAX_LEVELS: Final = 50
_PLAIN_TYPES: Final = (DEFAULT_EDGE_TYPE, CROSS_LINK, "link")
_LINK_OR_TAG: Final = re.compile(r"(\s*(?:!?\[\[[^\[\]\n]+\]\]|(?<!\S)#[\w/-]+)\s*)")
_ADDRESS: Final = re.compile(r"(?:https?://|mailto:)[^\s<>]+")
_LINE_END: Final = re.compile(r"\r\n|[\r\n]")
_LIST_OR_HEADING: Final = re.compile(
    r"^[ \t]*+(?:[-*+]|\d++[.)]|#{1,6}) ", re.MULTILINE
)


class MapAsNote:
    """The text of a map, and the commands that replace the map by it."""

    def __init__(self, names: GraphNames, root: Node, *, is_shared: bool) -> None:
        """Read the map. Raises `ConflictError` if it is too deep."""
        self._names, self._graph, self._root = names, names.graph, root
        self.key = root.key
        # The next import would undo a change, and a topic's key would name the file.
        if is_imported(root) or (root.type == TOPIC_TYPE and not has_file(root)):
            ending = os.urandom(END_BYTES)
            self.key = NodeKey(new_thought_key(root.label, ending, is_shared=is_shared))
        self._read()
        if any(each.depth > MAX_LEVELS for each in self._topics):
            message = Message(
                "mind_map.too_deep",
                "A note cannot hold more than {limit} levels. Nothing was changed.",
                limit=MAX_LEVELS,
            )
            raise ConflictError(message)
        self._lost_properties: set[str] = set()
        self._structured_texts = 0
        outline = "".join(line for each in self._topics for line in self._lines(each))
        text = body_text(self._graph, root.key)
        links = " ".join(self._links(root)) if self.key != root.key else ""
        parts = (each.rstrip("\n") + "\n" for each in (text, links, outline) if each)
        self._text = "\n".join(parts)

    def summary(self) -> MapConversion:
        return MapConversion(
            self.key,
            len(self._own),
            sum(each.number not in self._own for each in self._topics),
            sorted(self._lost_properties),
            self._lost_links,
            self._structured_texts,
        )

    def commands(self) -> Iterator[Executable]:
        """Yield the commands that replace the map with the note."""
        root = self._root
        if self.key == root.key:
            yield from self._in_place()
        else:
            metadata = shown_metadata(root.metadata)
            yield DeleteMap(root.key)
            yield AddNode(self.key, root.label, metadata=metadata, network=root.network)
            for edge in self._to_root:
                values = edge.type, edge.weight, without_claims(edge.metadata)
                yield PutEdge(edge.source, self.key, *values)
        yield PutBody(self.key, self._text)
        note = msgspec.structs.replace(root, key=self.key)
        place = NewNotePlace(self._graph, None)
        if not has_file(root) and (path := place.usual(note, self._names)):
            yield placing(self.key, path)

    def _in_place(self) -> Iterator[Executable]:
        root = self._root
        for topic in (each for each in self._topics if each.depth == 1):
            if topic.number in self._own:
                yield DeleteMap(topic.node.key)
            else:
                yield DeleteEdge(edge_id(root.key, DEFAULT_EDGE_TYPE, topic.node.key))
        if root.type == TOPIC_TYPE:
            yield PatchNode(root.key, type=DEFAULT_NODE_TYPE)

    def _read(self) -> None:
        index, read = self._graph.index, self._graph.read_store
        found = read(lambda store: read_mind_map(store, index, self._root, None))
        top = found.topics[0].number
        self._own = read(lambda store: own_topics(StoredGraph(store, index), top))
        inside = {self._root.key, *(each.key for each in self._own.values())}
        self._topics = [each for each in found.topics if each.parent in inside]
        branches = {(e.parent, DEFAULT_EDGE_TYPE, e.node.key) for e in self._topics}
        self._edges = defaultdict[NodeKey, list[Edge]](list)
        self._lost_links = 0
        for number in (top, *self._own):
            numbers = [at for at, _ in index.links(number, incoming=False)]
            for edge in self._stored(numbers):
                if (edge.source, edge.type, edge.target) not in branches:
                    self._edges[edge.source] += [] if is_derived(edge) else [edge]
        moved = {*self._own, top} if self.key != self._root.key else {*self._own}
        incoming = (e for number in moved for e in index.links(number, outgoing=False))
        self._to_root: list[Edge] = []
        for edge in self._stored([at for at, e in incoming if e not in moved]):
            if edge.target == self._root.key:
                self._to_root.append(edge)
            else:
                self._lost_links += (
                    edge.source,
                    edge.type,
                    edge.target,
                ) not in branches
        targets = {edge.target for edges in self._edges.values() for edge in edges}
        linked = (each.node.key for each in self._topics if each.node.key in targets)
        self._block_ids = {key: f"^topic-{at}" for at, key in enumerate(linked, 1)}

    def _stored(self, numbers: list[int]) -> list[Edge]:
        index = self._graph.index
        return self._graph.read_store(
            lambda store: [*read_edges(store, index, numbers)]
        )

    def _lines(self, topic: MapTopic) -> Iterator[str]:
        node, indent, text = topic.node, "\t" * (topic.depth - 1), ""
        if topic.number in self._own:
            words = [_label(node.label), *self._addresses(node), *self._links(node)]
            text = body_text(self._graph, node.key).rstrip()
        else:
            words = [self._link_to(node) or _label(node.label)]
        words.append(self._block_ids.get(node.key, ""))
        yield f"{indent}- {' '.join(filter(None, words)) or '&nbsp;'}\n"
        self._structured_texts += _LIST_OR_HEADING.search(text) is not None
        if text and not text[0].isalpha():
            yield "\n"  # a table or a rule would take the label along
        for line in _LINE_END.split(text) if text else ():
            yield f"{indent}  {line}\n" if line else "\n"

    def _addresses(self, node: Node) -> Iterator[str]:
        for name, value in shown_metadata(node.metadata).items():
            for each in value if isinstance(value, list) else [value]:
                if isinstance(each, str) and _ADDRESS.fullmatch(each):
                    yield f"<{each}>"
                else:
                    self._lost_properties.add(name)

    def _links(self, node: Node) -> Iterator[str]:
        """Yield a node's edges as Markdown tags and links; cross links come last."""
        for edge in sorted(
            self._edges[node.key], key=lambda e: e.target in self._block_ids
        ):
            kind = "" if edge.type in _PLAIN_TYPES else edge.type
            label = re.sub(r"[\s\[\]|]+", " ", str(edge.metadata.get("label") or kind))
            if block := self._block_ids.get(edge.target):
                yield f"→ [[#{block}|{label}]]" if label else f"→ [[#{block}]]"
            elif tag := tag_of(edge.target):
                yield "#" + "-".join(tag.split())
            elif other := self._names.node(edge.target):
                yield self._link_to(other)

    def _link_to(self, node: Node) -> str:
        is_root = node.key == self._root.key
        name = None if is_root else self._names.link_to(node, scope_of(self._root))
        self._lost_links += name is None
        return "" if name is None else f"{'!' * (node.type == 'file')}[[{name}]]"


def _label(label: str) -> str:
    """Return a label as Markdown. Only its links and tags are markup."""
    parts = _LINK_OR_TAG.split(" ".join(label.split()))
    return "".join(e if at % 2 else escaped_label(e) for at, e in enumerate(parts))
