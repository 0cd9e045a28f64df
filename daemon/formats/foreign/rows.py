"""Makes nodes and edges of named values: rows of tables, objects, topics of maps.

Label, type and weight are found by the same names as in GraphML. All else is metadata.
"""

import hashlib
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Final

from crdt.graph.commands import PutEdge, PutNode
from crdt.graph.records import DEFAULT_NODE_TYPE
from crdt.ids import MAX_KEY_BYTES
from daemon.formats.edges import HeldEdges
from daemon.formats.graphml_names import (
    found_name,
    taken_edge_type,
    taken_label,
    taken_node_type,
    taken_text,
    taken_weight,
)
from daemon.formats.graphml_parser import Element, Values
from daemon.formats.graphml_reader import LINK, NUMBERED
from daemon.formats.jsonl import dated
from daemon.formats.labels import label_of
from daemon.formats.markdown.edges import tag_path
from daemon.formats.markdown.links import normal_tags
from daemon.formats.markdown.notes import TAGGED
from daemon.formats.records import IfAbsent, Imported, RecordFailure, WithoutId
from fractality_client.messages import Message

IDS: Final = ("id", "key", "uid", "nodeid")
TEXTS: Final = ("text", "body", "content", "string")
ENDS: Final = (
    ("source", "target"),
    ("from", "to"),
    ("sourceid", "targetid"),
    ("quelle", "ziel"),
    ("von", "nach"),
)
NO_TEXT: Final = "(no text)"
_DATES: Final = ("created", "createdat", "date")
_DIRECTIONS: Final = {"directed": True, "undirected": False, "mixed": True}


class FileGraph:
    """The nodes and edges of one file. Edges wait until `edges` is drained."""

    def __init__(self) -> None:
        self.edges = HeldEdges(are_distinct=True)
        self._keys: set[str] = set()
        self._tags: set[str] = set()
        self._made: Counter[str] = Counter()
        self._without_id = "", ""
        """The key last derived for an item without an id, and its text's hash."""

    def made_key(self, text: str) -> str:
        """Derive a key from the text of an item without an id; repeats are numbered."""
        digest = _digest(text)
        self._made[digest] += 1
        key = numbered_key(digest, self._made[digest])
        self._without_id = key, digest
        return key

    def has(self, key: str) -> bool:
        """Whether the file already had a node with this key."""
        return key in self._keys

    def node(self, node: PutNode, text: str, place: str) -> Iterator[Imported]:
        """Yield the commands for a node, unless another one had its key."""
        if node.key in self._keys:
            yield RecordFailure(
                place,
                Message(
                    "import.duplicate_id", "a node was left out: another one has its id"
                ),
            )
            return
        self._keys.add(node.key)
        key, digest = self._without_id
        if node.key and key == node.key:
            yield WithoutId(digest)
        yield from self.edges.with_node(dated(node), text, place)

    def node_of(self, values: Values) -> tuple[PutNode, str] | None:
        """Return the node of a row and its text; None if it has no id, name or text."""
        element = _element(values)
        key = taken_text(values, IDS)
        label = taken_label(element)
        text = taken_text(values, TEXTS) or ""
        if not (key or label or text):
            return None
        # Edges refer to a node without an id by its label.
        if not key and label and label not in self._keys:
            key = label
            self._without_id = key, _digest(label)
        key = key or self.made_key(label or text)
        label = label or label_of(text) or key
        kind = taken_node_type(element) or DEFAULT_NODE_TYPE
        node = PutNode(key=key, label=label, type=kind, metadata=values)
        return node, "" if text == label else text

    def tags(self, key: str, names: Iterable[str]) -> Iterator[Imported]:
        """Yield the edges from a node to its tags, each after a tag that is new."""
        words = ("-".join(each[:MAX_KEY_BYTES].split()) for each in names)
        for tag in dict.fromkeys(normal_tags(words)):
            below = key
            for node in tag_path(tag):
                is_new = node.key not in self._tags
                if is_new:
                    self._tags.add(node.key)
                    yield IfAbsent(node)
                yield PutEdge(source=below, target=node.key, type=TAGGED)
                if not is_new:
                    break
                below = node.key

    def edge(
        self, source: str, target: str, values: Values, place: str
    ) -> Iterator[RecordFailure]:
        """Queue an edge; Gephi has its direction in `Type` and its type in `Kind`."""
        name = found_name(values, ("type",))
        if name and (direction := str(values[name]).lower()) in _DIRECTIONS:
            del values[name]
            if not _DIRECTIONS[direction]:
                values["directed"] = False
        identity = taken_text(values, ("id",))
        if identity and not (len(identity) < 64 and NUMBERED.fullmatch(identity)):
            values["id"] = identity
        kind = taken_text(values, ("kind",))
        kind = kind or taken_edge_type(_element(values))
        weight = taken_weight(values)
        edge = PutEdge(source, target, kind or LINK, weight, metadata=values)
        return self.edges.take(edge, place)

    def child(self, parent: str, key: str, order: int) -> Iterator[RecordFailure]:
        """Queue the edge from a parent to its child `key`; `order` counts from 1."""
        edge = PutEdge(source=parent, target=key, metadata={"order": order})
        return self.edges.take(edge, key)


def numbered_key(text_digest: str, number: int) -> str:
    """Return the key of the `number`th occurrence of a text."""
    numbered = f"{text_digest} {number}".encode()
    return f"topic-{hashlib.sha256(numbered).hexdigest()[:16]}"


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


def with_remark(found: Iterator[Imported], remarks: list[str]) -> Iterator[Imported]:
    """Pass `found` through, and add a remark on the first ambiguous date in it."""
    for each in found:
        yield each
        if not isinstance(each, PutNode):
            continue
        name = found_name(each.metadata, _DATES)
        if name and dated(each) is each:
            remarks.append(
                Message(
                    "import.unclear_date",
                    "'{name}' of '{label}' is an ambiguous date, and is only kept as"
                    " metadata. Write dates as 2026-01-31.",
                    name=name,
                    label=each.label[:40],
                )
            )
            break
    yield from found


def _element(values: Values) -> Element:
    return Element("", "", {}, is_directed=True, values=values)


def taken_ends(values: Values) -> tuple[str, str] | None:
    """Remove the two ends of an edge from `values`; None if it is no edge."""
    for ends in ENDS:
        if all(found_name(values, (each,)) for each in ends):
            source, target = (taken_text(values, (each,)) or "" for each in ends)
            return source, target
    return None
