"""Stores what only this device knows of the notes that it moved to other spaces.

A departure is written in the transaction that trashes its note. It is *pending* until
the personal space has the record of the move, so a crash between the two stores loses
nothing. It is not synced, because an erasure must leave no hash of a text.
"""

from typing import Final

import apsw
import msgspec

from crdt.graph.moves import NoteRef
from crdt.ids import KEY_END, NodeKey
from crdt.store.sources.notes_folders import UNMARKED, FileMark

_PENDING: Final = "moving "
_RECORDED: Final = "moved "
_ERASED: Final = "erased while moved "


class Destination(msgspec.Struct, frozen=True, array_like=True):
    """The place in another space at which a missing file was found."""

    space: str
    source: str
    item: str
    mark: FileMark = UNMARKED


class Departure(msgspec.Struct, frozen=True, array_like=True):
    """A note that this device moved to another space."""

    incarnations: tuple[str, ...]
    time_ms: int
    item: str
    digest: bytes
    """With `item`: the version of the note that its successor has got. Empty if the
    note was erased meanwhile.
    """
    destination: Destination | None = None
    target: NoteRef | None = None
    """The successor, once the other space has read the file."""
    shared_folder: str = ""
    """If the note left because its folder was shared: the path of that folder."""
    is_stale: bool = False
    """Whether `digest` is the inferred base of a stale save, which the file had."""
    content: bytes | None = None
    """The file of `digest`, if the note has changed since. The history cannot stand in:
    it lacks the texts within a run of typing.
    """


def read_pending(connection: apsw.Connection) -> dict[NodeKey, Departure]:
    """Return the departures whose moves have no record yet."""
    return _read_all(connection, _PENDING)


def read_erased_departures(connection: apsw.Connection) -> dict[NodeKey, Departure]:
    """Return the departures of notes that another device erased concurrently."""
    return _read_all(connection, _ERASED)


def read_departure(connection: apsw.Connection, key: NodeKey) -> Departure | None:
    """Return the departure of a note whose move has a record."""
    return _read(connection, _RECORDED + key)


def write_departure(
    connection: apsw.Connection, key: NodeKey, departure: Departure, *, is_pending: bool
) -> None:
    forget_departure(connection, key)
    prefix = _PENDING if is_pending else _RECORDED if departure.digest else _ERASED
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (prefix + key, msgspec.msgpack.encode(departure)),
    )


def forget_departure(connection: apsw.Connection, key: NodeKey) -> None:
    query = "DELETE FROM setting WHERE name IN (?, ?)"
    connection.execute(query, (_PENDING + key, _RECORDED + key))


def end_departure(
    connection: apsw.Connection, key: NodeKey, *, is_erased: bool
) -> None:
    """Forget a departure. If its note `is_erased`, keep it without the text."""
    pending = _read(connection, _PENDING + key)
    if is_erased and (found := pending or read_departure(connection, key)):
        blank = msgspec.structs.replace(found, digest=b"", content=None)
        write_departure(connection, key, blank, is_pending=pending is not None)
    else:
        forget_departure(connection, key)


def _read(connection: apsw.Connection, name: str) -> Departure | None:
    value = connection.execute("SELECT value FROM setting WHERE name = ?", (name,)).get
    return None if value is None else _decode(value)


def _read_all(connection: apsw.Connection, prefix: str) -> dict[NodeKey, Departure]:
    query = "SELECT name, value FROM setting WHERE name >= ? AND name < ?"
    return {
        NodeKey(name.removeprefix(prefix)): _decode(value)
        for name, value in connection.execute(query, (prefix, prefix + KEY_END))
    }


_decode: Final = msgspec.msgpack.Decoder(Departure).decode
