"""Stores the bodies of nodes: a compressed snapshot, and a short tail of later updates.

Rules of this file:
1. A document in memory takes one irregular update at most, and is then dropped. When
   one document took thousands of hostile updates that had each passed every check, the
   Yjs library wrote outside of its memory. With a new document from a snapshot it never
   did. So a tail has only regular updates, see `BodyDocument.regular_updates`.
2. What a tail deletes is still in it, or in the snapshot. So a body is compacted before
   it leaves the store, and by an erasure.
"""

import hashlib
from collections.abc import Iterable, Sequence
from typing import Any, Final, NamedTuple

import apsw
import msgspec

from crdt.store.base_texts import (
    BaseText,
    base_for,
    compress,
    decompress,
    deflate,
    inflate,
    is_based_on,
)
from crdt.store.editors import BodyEditors
from crdt.store.withheld_trash import WITHHELD_TEXT
from crdt.yjs.derived_clients import read_first_text
from crdt.yjs.document import BodyDocument, BodySummary, merge
from crdt.yjs.update import decode_state_vector

_decode_updates: Final = msgspec.msgpack.Decoder(list[bytes]).decode
_READINGS: Final = 8
_READING_BYTES: Final = 8_000_000
"""Memory limit for caching one parsed body."""
_DOCUMENT_BYTES: Final = 512 * 1024
"""Limit for the snapshots of all cached documents. The loaded documents take about 30
times as much memory.
"""
_TEXT_CHARACTERS: Final = 1_000_000
"""Limit for the cached texts, which spare a bulk change a second document for each."""
_SHORT_BYTES: Final = 1024
"""A snapshot up to this size is rewritten as cheaply as a tail."""
_TAIL_UPDATES: Final = 64
_TAIL_BYTES: Final = 4096
_TAIL: Final = "ifnull((SELECT updates FROM body_tail WHERE node = ?1), x'')"
_LAYERS: Final = (
    "SELECT snapshot, (SELECT text FROM base_text WHERE node = ?1 ORDER BY id DESC"
    f" LIMIT 1), {_TAIL}, {WITHHELD_TEXT} FROM body WHERE node = ?1"
)


class _Stored(NamedTuple):
    """A body as it is in the store; what is absent is empty."""

    snapshot: bytes = b""
    tail: bytes = b""


class OpenBody(BodyDocument):
    """A body that the owner's thread has loaded in order to change it."""

    def __init__(
        self,
        connection: apsw.Connection,
        client_id: int,
        stored: _Stored,
        summary: BodySummary | None,
    ) -> None:
        packed, tail = stored
        updates = unpack_updates(connection, packed) if packed else []
        super().__init__(client_id, updates + _merged_tail(tail), summary)
        self.stored = stored
        self.editors: Final = BodyEditors(connection)


class _Reading(msgspec.Struct):
    """A cached body, valid while its stored bytes are unchanged."""

    stored: _Stored = _Stored()
    summary: BodySummary | None = None
    document: OpenBody | None = None


class Bodies:
    """The bodies of a store, with a small cache, for the thread that owns the store.

    Parsing or loading a text that was saved a thousand times takes much longer than one
    more save. So it caches the bodies that changed last. A reading is used only if the
    store still holds the bytes that were saved with it: after a rollback, or a write by
    another way, the body is loaded again.
    """

    def __init__(self, connection: apsw.Connection, client_id: int) -> None:
        self._connection = connection
        self._client_id = client_id
        self._readings: dict[int, _Reading] = {}
        self._texts: dict[bytes, str] = {}
        """Recent texts by their hashes, the oldest first."""
        self._characters = 0

    def load(self, number: int) -> OpenBody:
        """Return the body of a node row, to change it and then save or drop it."""
        stored = _read(self._connection, number)
        # Removed from the cache: a change that fails half way leaves it wrong.
        reading = self._readings.pop(number, None)
        if reading is None or reading.stored != stored:
            reading = _Reading()
        if reading.document is None:
            return OpenBody(self._connection, self._client_id, stored, reading.summary)
        reading.document.begin_change()
        return reading.document

    def text(self, number: int) -> str:
        """Return the text of a node row. Unlike `load`, it leaves it in the cache."""
        text_hash = body_hash(self._connection, number)
        text = self._texts.get(text_hash)
        if text is None:
            text = load_text(self._connection, number)
            self._keep_text(text_hash, text)
        return text

    def has(self, number: int) -> bool:
        """Whether anybody ever wrote into the body of a node row."""
        query = "SELECT 1 FROM body WHERE node = ?"
        return bool(self._connection.execute(query, (number,)).get)

    def begin(self, number: int, text: str, update: bytes) -> tuple[bytes, bytes]:
        """Store a new body from the single update that writes `text`.

        Returns the text's hashes before and after. It loads no document, so imports are
        fast.
        """
        encoded = text.encode()
        text_hash = hashlib.sha256(encoded).digest()
        base = base_for(self._connection, number, encoded)
        _write(self._connection, number, update, base, text_hash)
        return b"", text_hash

    def save(self, number: int, document: OpenBody) -> tuple[bytes, bytes]:
        """Store and cache a body; return the text's hashes before and after."""
        connection, text = self._connection, document.text()
        encoded = text.encode()
        hashes = body_hash(connection, number), _text_hash(encoded)
        base = base_for(connection, number, encoded)
        # A body that was emptied must not keep its text in the snapshot.
        tail = _longer_tail(document, base) if text else None
        if tail:
            _write_tail(connection, number, tail, hashes[1])
            stored = document.stored = _Stored(document.stored.snapshot, tail)
        else:
            stored = _rewrite(connection, number, document, base, hashes[1])
        summary = document.summary
        while (size := summary.size) > _READING_BYTES and summary.authors:
            del summary.authors[0]
        self._keep_text(hashes[1], text)
        if size + len(text) <= _READING_BYTES:
            reading = _Reading(stored, summary, document if tail else None)
            self._readings[number] = reading
            self._evict()
        return hashes

    def clear_cache(self) -> None:
        self._readings.clear()
        self._texts.clear()
        self._characters = 0

    def _keep_text(self, text_hash: bytes, text: str) -> None:
        if text and text_hash not in self._texts:
            self._texts[text_hash] = text
            self._characters += len(text)
        while self._characters > _TEXT_CHARACTERS and len(self._texts) > 1:
            self._characters -= len(self._texts.pop(next(iter(self._texts))))

    def _evict(self) -> None:
        if len(self._readings) > _READINGS:
            del self._readings[next(iter(self._readings))]
        room = _DOCUMENT_BYTES
        for reading in reversed(self._readings.values()):
            room -= len(reading.stored.snapshot) if reading.document else 0
            if room < 0:
                reading.document = None


def load_body(connection: apsw.Connection, number: int, client_id: int) -> BodyDocument:
    """Return the body of a node row, an empty one if it has none yet."""
    snapshot, tail = _layers(connection, number)
    return BodyDocument(client_id, snapshot + tail)


def load_text(connection: apsw.Connection, number: int) -> str:
    """Return the text of a node row. One that was never edited needs no document."""
    row = connection.execute(_LAYERS, (number,)).fetchone()
    if row is not None and row[3] is not None:
        return bytes(row[3]).decode()
    snapshot, tail = _decoded_layers(row)
    if not snapshot:
        return ""
    first = read_first_text(snapshot[0]) if len(snapshot) == 1 and not tail else None
    return first[1] if first else BodyDocument(1, snapshot + tail).text()


def save_body(
    connection: apsw.Connection, number: int, document: BodyDocument
) -> tuple[bytes, bytes]:
    """Store a snapshot of a body that was just changed, in the caller's transaction.

    Returns the SHA-256 of the text before and after; the hash of an empty text is
    empty.
    """
    encoded = document.text().encode()
    hashes = body_hash(connection, number), _text_hash(encoded)
    base = base_for(connection, number, encoded)
    _rewrite(connection, number, document, base, hashes[1])
    return hashes


def compact_body(connection: apsw.Connection, number: int) -> None:
    """Merge the tail of a body into its snapshot, in the caller's transaction."""
    if _read(connection, number).tail:
        save_body(connection, number, load_body(connection, number, 1))


def _longer_tail(document: OpenBody, base: BaseText | None) -> bytes | None:
    """Return the tail after a change, None if the body needs a new snapshot."""
    snapshot, tail = document.stored
    if document.regular_updates is None or len(snapshot) <= _SHORT_BYTES:
        return None
    if base is not None and not is_based_on(snapshot, base):
        return None
    updates = (_decode_updates(tail) if tail else []) + document.regular_updates
    tail = msgspec.msgpack.encode(updates)
    is_short = 0 < len(updates) <= _TAIL_UPDATES and len(tail) <= _TAIL_BYTES
    return tail if is_short else None


def _write_tail(
    connection: apsw.Connection, number: int, tail: bytes, text_hash: bytes
) -> None:
    connection.execute("INSERT OR REPLACE INTO body_tail VALUES (?, ?)", (number, tail))
    # The row keeps its length, so SQLite writes only the page that has the hash.
    connection.execute(
        "UPDATE body SET text_hash = ? WHERE node = ?", (text_hash, number)
    )


def _rewrite(
    connection: apsw.Connection,
    number: int,
    document: BodyDocument,
    base: BaseText | None,
    text_hash: bytes,
) -> _Stored:
    connection.execute("DELETE FROM body_tail WHERE node = ?", (number,))
    return _write(connection, number, document.snapshot(), base, text_hash)


def _write(
    connection: apsw.Connection,
    number: int,
    update: bytes,
    base: BaseText | None,
    text_hash: bytes,
) -> _Stored:
    snapshot = deflate(msgspec.msgpack.encode([update]), base)
    connection.execute(
        "INSERT INTO body (node, snapshot, text_hash) VALUES (?1, ?2, ?3)"
        " ON CONFLICT (node) DO UPDATE SET snapshot = ?2, text_hash = ?3",
        (number, snapshot, text_hash),
    )
    return _Stored(snapshot)


def _text_hash(text: bytes) -> bytes:
    return hashlib.sha256(text).digest() if text else b""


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


def body_hashes(
    connection: apsw.Connection, numbers: Iterable[int]
) -> dict[int, bytes]:
    """Return the `body_hash` of each of these node rows that has a body."""
    query = "SELECT node, text_hash FROM json_each(?) CROSS JOIN body ON node = value"
    return dict(connection.execute(query, (msgspec.json.encode([*numbers]).decode(),)))


def holds_body(connection: apsw.Connection, number: int, update: bytes) -> bool:
    """Whether the body of a node row consists of exactly this update."""
    return stored_updates(connection, number) == [update]


def stored_updates(connection: apsw.Connection, number: int) -> list[bytes]:
    """Return the updates of which the body of a node row consists, without a tail."""
    snapshot, tail = _layers(connection, number)
    return [BodyDocument(1, snapshot + tail).snapshot()] if tail else snapshot


def pack_update(connection: apsw.Connection, number: int, update: bytes) -> bytes:
    """Return an update of the body of a node row as a compressed value."""
    return compress(connection, number, msgspec.msgpack.encode([update]))


def unpack_updates(connection: apsw.Connection, packed: bytes) -> list[bytes]:
    """Return the updates in a stored body or version."""
    return _decode_updates(decompress(connection, packed))


def _layers(
    connection: apsw.Connection, number: int
) -> tuple[list[bytes], list[bytes]]:
    """Return the updates of snapshot and tail. One query sees one commit."""
    return _decoded_layers(connection.execute(_LAYERS, (number,)).fetchone())


def _decoded_layers(row: Sequence[Any] | None) -> tuple[list[bytes], list[bytes]]:
    if row is None:
        return [], []
    return _decode_updates(inflate(row[0], row[1])), _merged_tail(row[2])


def _merged_tail(tail: bytes) -> list[bytes]:
    """Return a tail as one update: the library visits all clients for each one."""
    return [merge(_decode_updates(tail))] if tail else []


def _read(connection: apsw.Connection, number: int) -> _Stored:
    query = f"SELECT snapshot, {_TAIL} FROM body WHERE node = ?1"
    return _Stored(*connection.execute(query, (number,)).fetchone() or ())
