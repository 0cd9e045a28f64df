"""Ids of nodes, edges, devices, persons, spaces and circles, and their text forms.

Rule: every value of these types is valid. Input from outside becomes an id only through
the `check_` or `parse_` function of its type.
"""

import base64
import binascii
import hashlib
from collections.abc import Iterable, Sequence
from functools import lru_cache
from typing import Final, NewType

from crdt.errors import InvalidError

NodeKey = NewType("NodeKey", str)
"""Name of a node within its space. The creator of the node chooses it."""
EdgeId = NewType("EdgeId", str)
"""Identity of (source, type, target): 24 characters of URL-safe base64.

It begins with the hash of the source node, so an edge is found by its id without an
index of edge ids.
"""
DeviceId = NewType("DeviceId", bytes)
"""First 16 bytes of SHA-256 over the device's Ed25519 public key."""
SpaceId = NewType("SpaceId", bytes)
"""16 random bytes, made when the space is created."""
PersonId = NewType("PersonId", bytes)
"""First 16 bytes of SHA-256 over the person's Ed25519 public key."""
CircleId = NewType("CircleId", bytes)
"""SHA-256 of the statement that founded the circle."""
AuthorKey = NewType("AuthorKey", bytes)
"""Ed25519 public key of a person in one circle. It is the person's pseudonym there."""
ShardNumber = NewType("ShardNumber", int)
"""Number of a Yjs document (shard) of the space, 0 to 4095."""

FIRST_DEVICE_CLIENT: Final = 31 << 48
"""Devices have the Yjs client ids from here to 2**53 - 1, the largest exact integer of
JavaScript."""
FIRST_FORMER_CLIENT: Final = 30 << 48
"""From here on are the client ids of histories of former devices."""
FIRST_DERIVED_CLIENT: Final = 29 << 48
"""From here on are client ids that follow from a change of a text. Editors are stored
under smaller ones (`crdt.yjs.stand_ins`)."""
SHARD_COUNT: Final = 4096
MAX_KEY_BYTES: Final = 255
_SHORT_KEY: Final = MAX_KEY_BYTES // 4
"""So many characters are never too many bytes."""
KEY_END: Final = "\U0010ffff" * (MAX_KEY_BYTES // 4 + 1)
"""Sorts after every valid key: it is longer than a key of the last character can be."""
MAX_LABEL_BYTES: Final = 4 * 1024
MAX_TYPE_BYTES: Final = 64
MAX_METADATA_BYTES: Final = 64 * 1024
MAX_BODY_BYTES: Final = 4 * 1024 * 1024
_EDGE_ID_BYTES: Final = 18
_SOURCE_HASH_BYTES: Final = 8
_EDGE_HASH_BYTES: Final = _EDGE_ID_BYTES - _SOURCE_HASH_BYTES
_SHA256_BLOCK_BYTES: Final = 64
_URL_SAFE: Final = bytes.maketrans(b"+/", b"-_")
_NOTHING_HASHED: Final = hashlib.blake2b(digest_size=_SOURCE_HASH_BYTES)


def has_control_characters(text: str) -> bool:
    """Whether `text` holds a C0 or C1 control character or a line separator."""
    return not text.isprintable() and any(
        character < " "
        or "\x7f" <= character <= "\x9f"
        or character in "\u2028\u2029"
        or "\ud800" <= character <= "\udfff"
        for character in text
    )


def check_key(text: str, field: str = "key") -> NodeKey:
    """Return `text` as a node key.

    Raises `InvalidError` if it is empty, longer than 255 bytes of UTF-8 or holds
    control characters.
    """
    if 0 < len(text) <= _SHORT_KEY and text.isprintable():  # nearly all are so
        return NodeKey(text)
    if not text:
        raise InvalidError(field, "must not be empty")
    if has_control_characters(text):
        raise InvalidError(field, "must not contain control characters")
    if len(text.encode()) > MAX_KEY_BYTES:
        raise InvalidError(field, f"must be at most {MAX_KEY_BYTES} bytes of UTF-8")
    return NodeKey(text)


def is_key(text: str) -> bool:
    """Whether `text` is a node key."""
    if 0 < len(text) <= _SHORT_KEY and text.isprintable():  # as above
        return True
    try:
        check_key(text)
    except InvalidError:
        return False
    return True


@lru_cache(maxsize=4096)  # callers mostly ask for all edges of a node in a row
def shard_of(shard_secret: bytes, key: NodeKey) -> ShardNumber:
    """Return the shard of a node: 12 bits of an HMAC of its key under the secret."""
    return _shard(*_hmac_halves(shard_secret), key)


def shards_of(shard_secret: bytes, keys: Iterable[NodeKey]) -> list[ShardNumber]:
    """Return the shard of each of many nodes, in order."""
    halves = _hmac_halves(shard_secret)
    return [_shard(*halves, key) for key in keys]


def _shard(inner: "hashlib._Hash", outer: "hashlib._Hash", key: str) -> ShardNumber:
    inner, outer = inner.copy(), outer.copy()
    inner.update(key.encode())
    outer.update(inner.digest())
    digest = outer.digest()
    return ShardNumber(digest[0] << 4 | digest[1] >> 4)


def edge_id(source: NodeKey, edge_type: str, target: NodeKey) -> EdgeId:
    """Return the id of an edge: the same on every device for the same triple.

    Keys and types hold no control characters, so the separator is unambiguous.
    """
    edge = source, edge_type, target
    return EdgeId(_url_safe(_key_digest(source) + _edge_digest(edge)))


def edge_ids(edges: Sequence[tuple[NodeKey, str, NodeKey]]) -> list[EdgeId]:
    """Return the id of each of many edges (source, type, target), in order."""
    digest = _key_digest.__wrapped__  # they would only push each other out of the cache
    sources = {source: digest(source) for source in {edge[0] for edge in edges}}
    ids = _url_safe(b"".join([sources[edge[0]] + _edge_digest(edge) for edge in edges]))
    size = len(ids) // max(len(edges), 1)
    return [EdgeId(ids[at : at + size]) for at in range(0, len(ids), size or 1)]


def _edge_digest(edge: tuple[NodeKey, str, NodeKey]) -> bytes:
    """Return the part of an id that follows the hash of the source."""
    return hashlib.sha256("\x1f".join(edge).encode()).digest()[:_EDGE_HASH_BYTES]


def _url_safe(identity: bytes) -> str:
    encoded = binascii.b2a_base64(identity, newline=False)
    return encoded.translate(_URL_SAFE).decode()


@lru_cache(maxsize=16)
def _hmac_halves(secret: bytes) -> tuple["hashlib._Hash", "hashlib._Hash"]:
    """Return the inner and outer hash of HMAC-SHA256 (RFC 2104), started with the key.

    `hmac.digest` is not used because it releases the interpreter lock at every call.
    An import calls it 100,000 times a second, and the event loop then hardly ever runs.
    """
    block = secret.ljust(_SHA256_BLOCK_BYTES, b"\0")
    return (
        hashlib.sha256(bytes(byte ^ 0x36 for byte in block)),
        hashlib.sha256(bytes(byte ^ 0x5C for byte in block)),
    )


def key_hash(key: str) -> int:
    """Return the 64-bit hash by which a node key is looked up.

    Invalid Unicode has a hash too, so a search for it finds nothing instead of failing.
    """
    return int.from_bytes(_key_digest(key))


def key_hashes(keys: Iterable[str]) -> list[int]:
    """Return the `key_hash` of each of many keys, in order."""
    digest = _key_digest.__wrapped__  # they would only push each other out of the cache
    return [int.from_bytes(digest(key)) for key in keys]


@lru_cache(maxsize=4096)  # a new key and the edges of a node ask for it several times
def _key_digest(key: str) -> bytes:
    hashed = _NOTHING_HASHED.copy()  # to begin a new one takes as long as the rest
    hashed.update(key.encode(errors="surrogatepass"))
    return hashed.digest()


def source_hash(identity: EdgeId) -> int:
    """Return the `key_hash` of the node that an edge starts at."""
    return int.from_bytes(base64.urlsafe_b64decode(identity)[:_SOURCE_HASH_BYTES])


def is_edge_id(text: str) -> bool:
    """Whether `text` has the form of an edge id."""
    try:
        decoded = base64.b64decode(text.encode("ascii"), altchars=b"-_", validate=True)
    except (binascii.Error, UnicodeEncodeError):
        return False
    return len(decoded) == _EDGE_ID_BYTES


def parse_edge_id(text: str) -> EdgeId:
    """Return `text` as an edge id, or raise `InvalidError`."""
    if not is_edge_id(text):
        raise InvalidError("id", "must be the 24 characters of an edge id")
    return EdgeId(text)


@lru_cache(maxsize=1024)
def format_id(identity: bytes) -> str:
    """Return the text form of a device, person or space id: lower-case base32."""
    return base64.b32encode(identity).decode().rstrip("=").lower()


def parse_id(text: str) -> bytes:
    """Return the 16 bytes of a device, person or space id, or raise `InvalidError`."""
    try:
        decoded = base64.b32decode(text.upper() + "======")
    except (binascii.Error, ValueError):
        decoded = b""
    if len(decoded) != 16 or text != text.lower():
        raise InvalidError("id", "must be the 26 characters of an id")
    return decoded
