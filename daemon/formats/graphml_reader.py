"""Turns GraphML of any program into import commands.

Rules of this file:
1. An attribute that has no field in our graph becomes metadata.
2. A node is below the node whose inner graph holds it, by an edge `child`.
3. A hyperedge becomes a node with an edge to each of its ends.
4. An undirected edge gets the direction in which it is written, and `"directed": false`
   in its metadata. yEd says it by an edge without arrows.
"""

import hashlib
import re
from collections.abc import Iterable, Iterator
from itertools import chain
from typing import Any, Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.commands import ImportEdge, ImportNode, PutEdge, PutNode
from crdt.graph.records import DEFAULT_NETWORK, DEFAULT_NODE_TYPE
from crdt.ids import is_edge_id
from daemon.formats.chunks import gathered
from daemon.formats.edges import HeldEdges
from daemon.formats.fitting import EdgeCommand, NodeCommand
from daemon.formats.graphml import METADATA_PREFIX, unescaped
from daemon.formats.graphml_names import (
    taken_edge_type,
    taken_label,
    taken_node_type,
    taken_weight,
)
from daemon.formats.graphml_parser import Element, Parser, Values
from daemon.formats.records import IfAbsent, Imported, RecordFailure
from daemon.formats.timestamps import parse_time
from fractality_client.messages import Message

_CHUNK_BYTES: Final = 64 * 1024
"""Expat parses an unfinished tag again with each chunk, so tiny chunks are joined: they
would take quadratic time."""
LINK: Final = "link"
"""The type of an edge that has none: only a group says that a node is below another."""
_HYPEREDGE: Final = "hyperedge"
NUMBERED: Final = re.compile(r"(.*::)?\D{0,2}\d+")
"""A generated id, such as `e12` or `n3::e12`, which carries no meaning."""
_TAG_FIELDS: Final = frozenset(
    ("id", "source", "target", "directed", "label", "labels", "key")
)
_WRONG_ENCODING: Final = re.compile(
    rb"""<\?xml[^>]*encoding=["']utf-16["']""", re.IGNORECASE
)


def read(chunks: Iterable[bytes]) -> Iterator[Imported]:
    """Yield the commands that import the document, all nodes before all edges.

    If the document cannot be read any further, this raises `InvalidError`, whose field
    names the faulty line, after everything that stands before it.
    """
    edges = HeldEdges(are_distinct=True)
    fault: InvalidError | None = None
    for element in _elements(gathered(chunks, _CHUNK_BYTES)):
        match element:
            case InvalidError():
                fault = element
            case Element(name="edge"):
                yield from edges.take(_edge(element), element.place)
            case Element():
                yield from _with_node(edges, element)
    for item in edges.drain():
        # Ids are local to a document, so a node that only edges name belongs to it,
        # too. After an error, though, the node's definition may be in the unread part.
        if isinstance(item, IfAbsent) and fault is None:
            yield item.node
        else:
            yield item
    if fault is not None:
        raise fault


def _elements(chunks: Iterator[bytes]) -> Iterator[Element | InvalidError]:
    """Yield the document's elements, then the error that ended parsing, if any."""
    first = next(chunks, b"")
    # Some programs declare UTF-16 and write UTF-8, in which this pattern is found.
    parser = Parser("utf-8" if _WRONG_ENCODING.match(first) else None)
    try:
        for chunk in chain((first,), chunks):
            yield from parser.feed(chunk)
        parser.close()
    except InvalidError as error:
        yield from parser.ready()
        yield error


def _with_node(edges: HeldEdges, element: Element) -> Iterator[Imported]:
    """Yield the commands for a node or hyperedge, and queue its edges."""
    identity = element.attributes.get("id")
    if element.name == _HYPEREDGE:
        element.attributes["id"] = identity or _hyperedge_id(element)
        element.values.setdefault("type", _HYPEREDGE)
    if not element.attributes.get("id"):
        yield RecordFailure(
            element.place,
            Message("import.node_without_id", "a node was left out: it has no id"),
        )
        return
    node = _node(element)
    yield from edges.with_node(node, "", element.place)
    if element.group:
        group = PutEdge(source=unescaped(element.group), target=node.key)
        yield from edges.take(group, element.place)
    for end in element.endpoints:
        target = end.pop("node", "")
        edge = PutEdge(source=node.key, target=target, type=LINK, metadata=dict(end))
        yield from edges.take(edge, element.place)


def _node(element: Element) -> NodeCommand:
    values = _with_tag_fields(element)
    key = unescaped(element.attributes["id"])
    kind = taken_node_type(element) or DEFAULT_NODE_TYPE
    label = taken_label(element)
    network = str(values.pop("network", DEFAULT_NETWORK))
    created_ms = _taken_time(values, "created_at")
    updated_ms = _taken_time(values, "updated_at")
    metadata = _metadata(values)
    if label is None:
        label = ", ".join(end.get("node", "") for end in element.endpoints) or key
    if created_ms is None:
        return PutNode(
            key=key, label=label, type=kind, metadata=metadata, network=network
        )
    return ImportNode(
        key=key,
        label=label,
        type=kind,
        metadata=metadata,
        network=network,
        created_ms=created_ms,
        updated_ms=created_ms if updated_ms is None else updated_ms,
    )


def _edge(element: Element) -> EdgeCommand:
    values = _with_tag_fields(element)
    source = unescaped(element.attributes.get("source", ""))
    target = unescaped(element.attributes.get("target", ""))
    kind = taken_edge_type(element) or LINK
    weight = taken_weight(values)
    created_ms = _taken_time(values, "created_at")
    if not element.is_directed:
        values["directed"] = False
    identity = element.attributes.get("id", "")
    if identity and not NUMBERED.fullmatch(identity) and not is_edge_id(identity):
        values.setdefault("id", identity)
    metadata = _metadata(values)
    if created_ms is None:
        return PutEdge(
            source=source, target=target, type=kind, weight=weight, metadata=metadata
        )
    return ImportEdge(
        source=source,
        target=target,
        type=kind,
        weight=weight,
        metadata=metadata,
        created_ms=created_ms,
    )


def _with_tag_fields(element: Element) -> Values:
    """Return an element's values, plus those written as attributes of its tag."""
    for name, value in element.attributes.items():
        if name not in _TAG_FIELDS and "." not in name and "}" not in name:
            element.values.setdefault(name, value)
    return element.values


def _hyperedge_id(element: Element) -> str:
    """Derive an id from a hyperedge's content."""
    said = msgspec.json.encode((element.endpoints, element.values))
    return f"{_HYPEREDGE}-{hashlib.sha256(said).hexdigest()[:16]}"


def _taken_time(values: Values, name: str) -> int | None:
    """Remove a time from `values` and return it; other text stays there as metadata."""
    try:
        time_ms = parse_time(str(values[name]), name)
    except KeyError, InvalidError:
        return None
    del values[name]
    return time_ms


def _metadata(values: Values) -> dict[str, Any]:
    """Return the remaining attributes, merged with the JSON object in `metadata`.

    An empty text counts only in our own exports: yEd writes one for each attribute.
    """
    rest = values.pop("metadata", None)
    named = {
        name.removeprefix(METADATA_PREFIX): value
        for name, value in values.items()
        if value != "" or name.startswith(METADATA_PREFIX)
    }
    if rest is None:
        return named
    try:
        return named | msgspec.json.decode(str(rest), type=dict[str, Any])
    except msgspec.MsgspecError, UnicodeError, RecursionError:
        return named | {"metadata": rest}
