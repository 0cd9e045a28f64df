"""The node and the edge, as all code above the store uses them.

`is_shallow` limits the nesting of JSON before it is decoded. The limit of the decoder
itself depends on the depth of the call stack, so two devices could read a text
differently.
"""

import re
from typing import Any, Final

import msgspec

from crdt.ids import EdgeId, NodeKey

type Metadata = dict[str, Any]
"""A JSON object; names hold no control characters."""

DEFAULT_NODE_TYPE = "thought"
TOPIC_TYPE: Final = "topic"
"""The type of the nodes that are made in a mind map."""
DEFAULT_NETWORK = "default"
OTHER_VERSION = "other-version"
"""The node type of conflict copies."""
DEFAULT_EDGE_TYPE = "child"
MINOR_TYPES: Final = ("placeholder", "file", "tag")
"""The types of nodes that come with notes, and in which nobody writes."""
LINKED_TYPES: Final = ("placeholder", "tag")
"""The types of nodes that the program makes for the links in texts."""
TAG_PREFIX: Final = "tag:"
"""Begins the key of a tag's node."""
SHARED_STATE_KEY: Final = NodeKey(".fractality/land")
"""The key of the shared state node."""
UNLISTED: Final = {SHARED_STATE_KEY: "land.changed"}
"""Hidden nodes that sync internal state, each with its change event. They appear in no
list, search, export, count or history.
"""
MAX_NESTING: Final = 64
_STRING: Final = re.compile(r'"(?:[^"\\]|\\.)*"?', re.DOTALL)
_BRACKET: Final = re.compile(r"[\[\]{}]")
_encode: Final = msgspec.json.Encoder(order="deterministic").encode
_pack: Final = msgspec.msgpack.Encoder(order="deterministic").encode


class Node(msgspec.Struct, frozen=True):
    """A node of the graph: the merged result of all edits so far."""

    key: NodeKey
    label: str
    type: str
    metadata: Metadata
    network: str
    created_ms: int
    """Unix time in milliseconds of its creation, the earliest if devices differ."""
    updated_ms: int
    """Unix time in milliseconds of the latest change that is visible."""
    version: int
    """Grows with every change. It is equal on devices that show the same node."""
    deleted_ms: int | None = None
    """Unix time in milliseconds at which it went to the trash, or None."""
    has_body: bool = False
    """Whether it has a body (long text), which is a separate document."""


class Edge(msgspec.Struct, frozen=True):
    """A directed, typed, weighted relation, identified by (source, type, target)."""

    id: EdgeId
    source: NodeKey
    target: NodeKey
    type: str
    weight: float
    metadata: Metadata
    created_ms: int
    version: int
    is_deleted: bool = False


def pack_record(value: object) -> bytes:
    """Encode a value with metadata compactly; equal values give equal bytes.

    They are MessagePack, or JSON if there is an integer of more than 64 bits, which
    MessagePack does not have. Only JSON of a list begins with a bracket.
    """
    try:
        return _pack(value)
    except OverflowError:
        return _encode(value)


def is_same(left: object, right: object) -> bool:
    """Compare as JSON, where 1, 1.0 and true are different values."""
    return _encode(left) == _encode(right)


def is_same_node(left: Node, right: Node) -> bool:
    """Whether two states of a node have equal content and time of deletion."""
    return (
        left.label == right.label
        and left.type == right.type
        and left.network == right.network
        and left.deleted_ms == right.deleted_ms
        and is_same(left.metadata, right.metadata)
    )


def is_same_edge(left: Edge, right: Edge) -> bool:
    """Whether two states of an edge have equal content, ignoring their times."""
    return (
        left.weight == right.weight
        and left.is_deleted == right.is_deleted
        and is_same(left.metadata, right.metadata)
    )


def has_same(left: Metadata, right: Metadata, name: str) -> bool:
    """Whether both have the same value under a name, or neither has one."""
    return (name in left) == (name in right) and is_same(
        left.get(name), right.get(name)
    )


def is_shallow(text: str) -> bool:
    """Whether arrays and objects nest at most `MAX_NESTING` deep in JSON text.

    The answer for text that is not JSON means nothing, but is the same on all devices.
    """
    if len(text) <= MAX_NESTING or text.count("[") + text.count("{") <= MAX_NESTING:
        return True
    depth = 0
    for bracket in _BRACKET.finditer(_STRING.sub("", text)):
        depth += 1 if bracket.group() in "[{" else -1
        if depth > MAX_NESTING:
            return False
    return True
