"""Ids of nodes, edges, devices, persons, spaces and circles, and their text forms.

Rule: every value of these types is valid. Input from outside becomes an id only through
the `check_` or `parse_` function of its type.
"""

import base64
import binascii
import hashlib
import hmac
from functools import lru_cache
from typing import Final, NewType

from crdt.errors import InvalidError
from fractality_client.messages import Message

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
"""Start of the client ids for the histories of former devices."""
FIRST_DERIVED_CLIENT: Final = 29 << 48
"""Start of the client ids that are derived from a text change. Editors are stored under
smaller ones (`crdt.yjs.client_aliases`).
"""
SHARD_COUNT: Final = 4096
MAX_KEY_BYTES: Final = 255
KEY_END: Final = "\U0010ffff" * (MAX_KEY_BYTES // 4 + 1)
"""Sorts after every valid key: it is longer than a key of the last character can be."""
MAX_LABEL_BYTES: Final = 4 * 1024
MAX_TYPE_BYTES: Final = 64
MAX_METADATA_BYTES: Final = 64 * 1024
MAX_BODY_BYTES: Final = 4 * 1024 * 1024
_EDGE_ID_BYTES: Final = 18
_SOURCE_HASH_BYTES: Final = 8
_EDGE_HASH_BYTES: Final = _EDGE_ID_BYTES - _SOURCE_HASH_BYTES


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
    if not text:
        raise InvalidError(field, Message("value.empty", "must not be empty"))
    if has_control_characters(text):
        raise InvalidError(
            field,
            Message("value.control_characters", "must not contain control characters"),
        )
    if len(text.encode()) > MAX_KEY_BYTES:
        raise InvalidError(
            field,
            Message(
                "value.too_many_bytes",
                "must be at most {limit} bytes of UTF-8",
                limit=MAX_KEY_BYTES,
            ),
        )
    return NodeKey(text)


def is_key(text: str) -> bool:
    """Whether `text` is a node key."""
    try:
        check_key(text)
    except InvalidError:
        return False
    return True


@lru_cache(maxsize=4096)  # callers mostly ask for all edges of a node in a row
def shard_of(shard_secret: bytes, key: NodeKey) -> ShardNumber:
    """Return the shard of a node: 12 bits of an HMAC of its key under the secret."""
    # Not `hmac.digest`: it releases the interpreter lock at every call, and during an
    # import the event loop then hardly ever runs.
    digest = hmac.new(shard_secret, key.encode(), "sha256").digest()
    return ShardNumber(digest[0] << 4 | digest[1] >> 4)


def edge_id(source: NodeKey, edge_type: str, target: NodeKey) -> EdgeId:
    """Return the id of an edge: the same on every device for the same triple.

    Keys and types hold no control characters, so the separator is unambiguous.
    """
    hashed = hashlib.sha256(f"{source}\x1f{edge_type}\x1f{target}".encode()).digest()
    identity = _key_digest(source) + hashed[:_EDGE_HASH_BYTES]
    return EdgeId(base64.urlsafe_b64encode(identity).decode())


def key_hash(key: str) -> int:
    """Return the 64-bit hash by which a node key is looked up.

    Invalid Unicode has a hash too, so a search for it finds nothing instead of failing.
    """
    return int.from_bytes(_key_digest(key))


@lru_cache(maxsize=4096)  # a new key and the edges of a node ask for it several times
def _key_digest(key: str) -> bytes:
    encoded = key.encode(errors="surrogatepass")
    return hashlib.blake2b(encoded, digest_size=_SOURCE_HASH_BYTES).digest()


def source_hash(identity: EdgeId) -> int:
    """Return the `key_hash` of the node that an edge starts at."""
    return int.from_bytes(base64.urlsafe_b64decode(identity)[:_SOURCE_HASH_BYTES])


def is_edge_id(text: str) -> bool:
    """Whether `text` has the form of an edge id."""
    try:
        decoded = base64.b64decode(text.encode("ascii"), altchars=b"-_", validate=True)
    except binascii.Error, UnicodeEncodeError:
        return False
    return len(decoded) == _EDGE_ID_BYTES


def parse_edge_id(text: str) -> EdgeId:
    """Return `text` as an edge id, or raise `InvalidError`."""
    if not is_edge_id(text):
        raise InvalidError(
            "id", Message("edge.invalid_id", "must be the 24 characters of an edge id")
        )
    return EdgeId(text)


@lru_cache(maxsize=1024)
def format_id(identity: bytes) -> str:
    """Return the text form of a device, person or space id: lower-case base32."""
    return base64.b32encode(identity).decode().rstrip("=").lower()


def parse_id(text: str) -> bytes:
    """Return the 16 bytes of a device, person or space id, or raise `InvalidError`."""
    try:
        decoded = base64.b32decode(text.upper() + "======")
    except binascii.Error, ValueError:
        decoded = b""
    if len(decoded) != 16 or text != text.lower():
        raise InvalidError(
            "id", Message("value.invalid_id", "must be the 26 characters of an id")
        )
    return decoded
