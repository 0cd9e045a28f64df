"""The digest of a graph: two devices that show the same graph have the same number.

It is a multiset hash: the sum modulo 2**512 of a keyed BLAKE2b hash of every visible
element. Each change costs one addition or subtraction, in any order. The key is a
secret of the space, so outsiders cannot search for elements that cancel out. A member
could, but may change the graph anyway (docs/decisions/digest.md).
"""

import hashlib
from functools import lru_cache
from typing import Final

import msgspec

from crdt.graph.records import Edge, Node
from crdt.ids import NodeKey

DIGEST_BYTES: Final = 64
EMPTY: Final = 0
_MODULUS: Final = 1 << (8 * DIGEST_BYTES)
_encode: Final = msgspec.json.Encoder(order="deterministic").encode


def node_element(key: bytes, node: Node) -> int:
    """Return the summand of a visible node, without its body and energy."""
    content = node.key, node.label, node.type, node.network, node.metadata
    stamps = node.created_ms, node.updated_ms, node.version
    return _element(key, b"n", content + stamps)


def edge_element(key: bytes, edge: Edge) -> int:
    """Return the summand of an edge between two visible nodes."""
    fields = edge.id, edge.weight, edge.metadata, edge.created_ms, edge.version
    return _element(key, b"e", fields)


def body_element(key: bytes, node: NodeKey, text_hash: bytes) -> int:
    """Return the summand of a visible node's body, from the SHA-256 of its text."""
    return _element(key, b"b", (node, text_hash))


def updated_digest(digest: int, added: int, removed: int) -> int:
    """Return the digest after a change.

    `added` and `removed` are the sums of the elements that came and went.
    """
    return (digest + added - removed) % _MODULUS


def format_digest(digest: int) -> str:
    """Return the text form: a hash of the digest, as 64 hexadecimal characters."""
    whole = digest.to_bytes(DIGEST_BYTES)
    return hashlib.blake2b(whole, digest_size=32).hexdigest()


def _element(key: bytes, kind: bytes, fields: tuple[object, ...]) -> int:
    hashed = _keyed(key, kind).copy()
    hashed.update(_encode(fields))
    return int.from_bytes(hashed.digest())


@lru_cache(maxsize=16)
def _keyed(key: bytes, kind: bytes) -> hashlib.blake2b:
    """Return a BLAKE2b state that is initialised with the key."""
    return hashlib.blake2b(key=key, person=kind, digest_size=DIGEST_BYTES)
