"""Stores the bodies of nodes: one compressed Yjs document per row.

Rule: a document in memory serves one change and is then dropped. When one document took
thousands of hostile updates that had each passed every check, the Yjs library wrote
outside of its memory. With a new document from the stored bytes it never did.
"""

import hashlib
from typing import Final

import apsw
import msgspec

from crdt.store.base_texts import base_for, compress, decompress, deflate, inflate
from crdt.yjs.document import BodyDocument, BodySummary
from crdt.yjs.update import decode_state_vector

_decode_updates: Final = msgspec.msgpack.Decoder(list[bytes]).decode
_READINGS: Final = 8
_READING_BYTES: Final = 8_000_000
"""A reading that takes more memory than this is not cached."""


class Bodies:
    """The bodies of a store, with a small cache, for the thread that owns the store.

    It caches the text and `BodySummary` of the bodies that changed last, because
    parsing a text that was edited a thousand times takes twenty times as long as
    loading it. A reading is used only if its row still holds the bytes that were saved
    with it: after a rollback, or a write by another way, the body is parsed again.
    """

    def __init__(self, connection: apsw.Connection, client_id: int) -> None:
        self._connection = connection
        self._client_id = client_id
        self._readings: dict[int, tuple[bytes, BodySummary, str]] = {}

    def load(self, number: int) -> BodyDocument:
        """Return the body of a node row, to change it and then save or drop it."""
        packed = _packed(self._connection, number)
        # Removed from the cache: a change that fails half way leaves it wrong.
        stored_as, reading, _ = self._readings.pop(number, (b"", None, ""))
        return BodyDocument(
            self._client_id,
            unpack_updates(self._connection, packed) if packed else (),
            reading if stored_as == packed else None,
        )

    def text(self, number: int) -> str:
        """Return the text of a node row. Unlike `load`, it leaves it in the cache."""
        stored_as, _, text = self._readings.get(number, (b"", None, ""))
        if stored_as and stored_as == _packed(self._connection, number):
            return text
        return load_body(self._connection, number, self._client_id).text()

    def has(self, number: int) -> bool:
        """Whether anybody ever wrote into the body of a node row."""
        return bool(_packed(self._connection, number))

    def begin(self, number: int, text: str, update: bytes) -> tuple[bytes, bytes]:
        """Store a body that has only this update, which writes `text`.

        Returns the same as `save_body`. No document is needed, so an import is fast.
        """
        text_hash = hashlib.sha256(text.encode()).digest()
        _write(self._connection, number, update, text, text_hash)
        return b"", text_hash

    def save(self, number: int, document: BodyDocument) -> tuple[bytes, bytes]:
        """Store a body as `save_body` does, and cache its reading."""
        hashes = save_body(self._connection, number, document)
        summary, text = document.summary, document.text()
        while (size := summary.size) > _READING_BYTES and summary.authors:
            del summary.authors[0]
        if size + len(text) <= _READING_BYTES:
            packed = _packed(self._connection, number)
            self._readings[number] = packed, summary, text
            if len(self._readings) > _READINGS:
                del self._readings[next(iter(self._readings))]
        return hashes


def load_body(connection: apsw.Connection, number: int, client_id: int) -> BodyDocument:
    """Return the body of a node row, an empty one if it has none yet."""
    return BodyDocument(client_id, stored_updates(connection, number))


def save_body(
    connection: apsw.Connection, number: int, document: BodyDocument
) -> tuple[bytes, bytes]:
    """Store a body that was just changed, in the caller's transaction.

    Returns the SHA-256 of the text before and after; the hash of an empty text is
    empty.
    """
    before = body_hash(connection, number)
    text = document.text()
    after = hashlib.sha256(text.encode()).digest() if text else b""
    _write(connection, number, document.snapshot(), text, after)
    return before, after


def _write(
    connection: apsw.Connection, number: int, update: bytes, text: str, text_hash: bytes
) -> None:
    base = base_for(connection, number, text.encode())
    connection.execute(
        "INSERT INTO body (node, snapshot, text_hash) VALUES (?1, ?2, ?3)"
        " ON CONFLICT (node) DO UPDATE SET snapshot = ?2, text_hash = ?3",
        (number, deflate(msgspec.msgpack.encode([update]), base), text_hash),
    )


def body_updates_since(
    connection: apsw.Connection, number: int, state_vector: bytes
) -> tuple[bytes, bytes]:
    """Return the update that a document with this state lacks, and the body's state.

    Both states are encoded Yjs state vectors. Raises `MalformedError` if `state_vector`
    is none.
    """
    asked = decode_state_vector(state_vector)
    document = load_body(connection, number, 1)
    if document.is_inside_character(asked):
        # The Yjs library cannot begin a difference inside a surrogate pair.
        return document.snapshot(), document.state_vector()
    return document.difference(state_vector), document.state_vector()


def body_hash(connection: apsw.Connection, number: int) -> bytes:
    """Return the SHA-256 of a body's text; empty if there is no text."""
    row = connection.execute(
        "SELECT text_hash FROM body WHERE node = ?", (number,)
    ).fetchone()
    return b"" if row is None else bytes(row[0])


def holds_body(connection: apsw.Connection, number: int, update: bytes) -> bool:
    """Whether the body of a node row consists of exactly this update."""
    return stored_updates(connection, number) == [update]


def stored_updates(connection: apsw.Connection, number: int) -> list[bytes]:
    """Return the updates of which the body of a node row consists."""
    row = connection.execute(
        "SELECT snapshot, (SELECT text FROM base_text WHERE node = ?1"
        " ORDER BY id DESC LIMIT 1) FROM body WHERE node = ?1",
        (number,),
    ).fetchone()
    return [] if row is None else _decode_updates(inflate(*row))


def pack_update(connection: apsw.Connection, number: int, update: bytes) -> bytes:
    """Return an update of the body of a node row as a compressed value."""
    return compress(connection, number, msgspec.msgpack.encode([update]))


def unpack_updates(connection: apsw.Connection, packed: bytes) -> list[bytes]:
    """Return the updates in a stored body or version."""
    return _decode_updates(decompress(connection, packed))


def _packed(connection: apsw.Connection, number: int) -> bytes:
    row = connection.execute(
        "SELECT snapshot FROM body WHERE node = ?", (number,)
    ).fetchone()
    return b"" if row is None else bytes(row[0])
