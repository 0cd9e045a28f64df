"""Adapts imported nodes and edges to the limits of the graph.

Rule: an invalid field loses neither the node nor its other fields. It is changed as
little as possible; any loss is reported with its position and the reason.
"""

import hashlib
from collections.abc import Iterator
from typing import Any, Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.commands import ImportEdge, ImportNode, PutBody, PutEdge, PutNode
from crdt.graph.limits import (
    check_body,
    check_label,
    check_metadata,
    check_name,
    is_metadata_name,
)
from crdt.graph.records import (
    DEFAULT_EDGE_TYPE,
    DEFAULT_NETWORK,
    DEFAULT_NODE_TYPE,
    is_shallow,
)
from crdt.ids import (
    MAX_BODY_BYTES,
    MAX_KEY_BYTES,
    MAX_LABEL_BYTES,
    MAX_METADATA_BYTES,
    MAX_TYPE_BYTES,
    NodeKey,
    check_key,
)
from daemon.formats.labels import clipped, label_of
from daemon.formats.records import Imported, RecordFailure
from fractality_client.messages import Message

type EdgeCommand = ImportEdge | PutEdge
type NodeCommand = ImportNode | PutNode
_HASH_DIGITS: Final = 16
_encode: Final = msgspec.json.Encoder().encode


def fitting_key(text: str) -> NodeKey:
    """Return `text` if it can be a key, else its start and a hash of the whole.

    Raises `InvalidError` if it is empty.
    """
    try:
        return check_key(text)
    except InvalidError:
        if not text:
            raise
    digest = hashlib.sha256(text.encode(errors="surrogatepass")).hexdigest()
    start = clipped(label_of(text), MAX_KEY_BYTES - _HASH_DIGITS - 1)
    return NodeKey(f"{start}~{digest[:_HASH_DIGITS]}")


def fitted_node(node: NodeCommand, text: str, place: str) -> Iterator[Imported]:
    """Yield the commands for a node and its body, and a failure for each lost part.

    `place` is where the node stands in the file, such as `line 12`.
    """
    try:
        check_key(node.key)
        check_label(node.label)
        check_name("type", node.type)
        check_name("network", node.network)
        check_metadata(node.metadata)
        check_body(text)
    except InvalidError:
        node, text, failures = _mended_node(node, text)
        yield from (RecordFailure(place, detail) for detail in failures)
    yield from node_commands(node, text)


def node_commands(node: NodeCommand, text: str) -> Iterator[NodeCommand | PutBody]:
    """Yield the commands for a node and its body, if it has one."""
    yield node
    if text:
        keeps_time = isinstance(node, ImportNode)
        yield PutBody(key=node.key, text=text, keeps_time=keeps_time)


def fitted_edge(edge: EdgeCommand, place: str) -> Iterator[EdgeCommand | RecordFailure]:
    """Yield the command for an edge, and a failure for each lost part."""
    try:
        check_key(edge.source)
        check_key(edge.target)
        check_name("type", edge.type)
        check_metadata(edge.metadata)
    except InvalidError:
        edge, failures = _mended_edge(edge)
        yield from (RecordFailure(place, detail) for detail in failures)
    yield edge


def _mended_node(node: NodeCommand, text: str) -> tuple[NodeCommand, str, list[str]]:
    """Return a node and its body within their limits, and messages on any losses."""
    key = fitting_key(node.key)
    metadata = _mended_metadata(node.metadata)
    if key != node.key:
        metadata.setdefault("id", node.key)
    label = node.label
    if len(label.encode()) > MAX_LABEL_BYTES:
        if text:
            metadata.setdefault("label", label)
        text = text or label
        label = clipped(label, MAX_LABEL_BYTES)
    kind = _mended_name(node.type, "type", DEFAULT_NODE_TYPE, metadata)
    network = _mended_name(node.network, "network", DEFAULT_NETWORK, metadata)
    metadata, too_long = _shortened(metadata)
    text = text or _taken_text(too_long)
    failures = list(map(_left_out, too_long))
    if len(text.encode()) > MAX_BODY_BYTES:
        text = clipped(text, MAX_BODY_BYTES)
        failures.append(
            Message(
                "import.text_truncated",
                "of the text, only the first {limit:,} bytes were kept",
                limit=MAX_BODY_BYTES,
            )
        )
    mended = msgspec.structs.replace(
        node, key=key, label=label or key, type=kind, network=network, metadata=metadata
    )
    return mended, text, failures


def _mended_edge(edge: EdgeCommand) -> tuple[EdgeCommand, list[str]]:
    """Return an edge within its limits, and messages on any losses."""
    metadata = _mended_metadata(edge.metadata)
    kind = _mended_name(edge.type, "type", DEFAULT_EDGE_TYPE, metadata)
    metadata, too_long = _shortened(metadata)
    mended = msgspec.structs.replace(
        edge,
        source=fitting_key(edge.source),
        target=fitting_key(edge.target),
        type=kind,
        metadata=metadata,
    )
    return mended, list(map(_left_out, too_long))


def _mended_name(
    name: str, field: str, otherwise: str, metadata: dict[str, Any]
) -> str:
    """Cut a type or network name to one short line, or return `otherwise` if that is
    empty. If the name changed, the original goes to `metadata[field]`.
    """
    short = clipped(label_of(name), MAX_TYPE_BYTES).rstrip()
    if short != name:
        metadata.setdefault(field, name)
    return short or otherwise


def _mended_metadata(metadata: dict[str, Any]) -> dict[str, Any]:
    """Return the fields with valid names, and deeply nested values as JSON text."""
    mended: dict[str, Any] = {}
    for name, value in metadata.items():
        short = name
        if not is_metadata_name(name):
            # Names that begin with a point may belong to the program.
            short = clipped(label_of(name).lstrip("."), MAX_KEY_BYTES // 2) or "unnamed"
            while short in metadata or short in mended:
                short += "_"
        text = _encode(value).decode()
        mended[short] = value if is_shallow(f"[{text}]") else text
    return mended


def _shortened(metadata: dict[str, Any]) -> tuple[dict[str, Any], dict[str, Any]]:
    """Split metadata into the shortest fields that fit the size limit, and the rest."""
    sizes = {name: len(_encode({name: value})) for name, value in metadata.items()}
    room = MAX_METADATA_BYTES
    too_long: dict[str, Any] = {}
    for name in sorted(sizes, key=sizes.__getitem__):
        room -= sizes[name]
        if room < 0:
            too_long[name] = metadata[name]
    kept = {name: each for name, each in metadata.items() if name not in too_long}
    return kept, too_long


def _taken_text(fields: dict[str, Any]) -> str:
    """Remove and return the longest string in `fields` that does not look like JSON."""
    for name, value in reversed(fields.items()):
        if isinstance(value, str) and not value.lstrip().startswith(("[", "{")):
            del fields[name]
            return value
    return ""


def _left_out(name: str) -> str:
    return Message(
        "import.field_too_large",
        "the field {name} was left out: all fields of a node or an edge may have"
        " {limit:,} bytes together",
        name=repr(name),
        limit=MAX_METADATA_BYTES,
    )
