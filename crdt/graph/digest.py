"""The digest of a graph: two devices that show the same graph have the same number.

It is a multiset hash: the sum modulo 2**512 of a keyed BLAKE2b hash of every visible
element. Each change costs one addition or subtraction, in any order. The key is a
secret of the space, so outsiders cannot search for elements that cancel out. A member
could, but may change the graph anyway (docs/decisions/digest.md).
"""

import hashlib
from collections.abc import Iterable, Sequence
from functools import lru_cache
from typing import Final

import msgspec

from crdt.graph.records import Edge, Node
from crdt.ids import NodeKey

DIGEST_BYTES: Final = 64
EMPTY: Final = 0
_MODULUS: Final = 1 << (8 * DIGEST_BYTES)
_encoder: Final = msgspec.json.Encoder(order="deterministic")
_encode: Final = _encoder.encode
_encode_lines: Final = _encoder.encode_lines


def node_element(key: bytes, node: Node) -> int:
    """Return the summand of a visible node, without its body and energy."""
    return _element(_keyed(key, b"n"), _encode(_node_fields(node)))


def node_elements(key: bytes, nodes: Iterable[Node]) -> list[int]:
    """Return the summand of each of many nodes, in order."""
    return _elements(_keyed(key, b"n"), list(map(_node_fields, nodes)))


def edge_element(key: bytes, edge: Edge) -> int:
    """Return the summand of an edge between two visible nodes."""
    return _element(_keyed(key, b"e"), _encode(_edge_fields(edge)))


def edge_elements(key: bytes, edges: Iterable[Edge]) -> list[int]:
    """Return the summand of each of many edges, in order."""
    return _elements(_keyed(key, b"e"), list(map(_edge_fields, edges)))


def body_element(key: bytes, node: NodeKey, text_hash: bytes) -> int:
    """Return the summand of a visible node's body, from the SHA-256 of its text."""
    return _element(_keyed(key, b"b"), _encode((node, text_hash)))


def updated_digest(digest: int, added: int, removed: int) -> int:
    """Return the digest after a change.

    `added` and `removed` are the sums of the elements that came and went.
    """
    return (digest + added - removed) % _MODULUS


def format_digest(digest: int) -> str:
    """Return the text form: a hash of the digest, as 64 hexadecimal characters."""
    whole = digest.to_bytes(DIGEST_BYTES)
    return hashlib.blake2b(whole, digest_size=32).hexdigest()


def _node_fields(node: Node) -> tuple[object, ...]:
    return (
        node.key,
        node.label,
        node.type,
        node.network,
        node.metadata,
        node.created_ms,
        node.updated_ms,
        node.version,
    )


def _edge_fields(edge: Edge) -> tuple[object, ...]:
    return edge.id, edge.weight, edge.metadata, edge.created_ms, edge.version


def _elements(
    begun: "hashlib.blake2b", fields: Sequence[tuple[object, ...]]
) -> list[int]:
    # No line of JSON contains a line break.
    return [_element(begun, each) for each in _encode_lines(fields).split(b"\n")[:-1]]


def _element(begun: "hashlib.blake2b", encoded: bytes) -> int:
    hashed = begun.copy()
    hashed.update(encoded)
    return int.from_bytes(hashed.digest())


@lru_cache(maxsize=16)
def _keyed(key: bytes, kind: bytes) -> "hashlib.blake2b":
    """Return a hash that has begun with the key."""
    return hashlib.blake2b(key=key, person=kind, digest_size=DIGEST_BYTES)
