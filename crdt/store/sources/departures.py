"""Stores what only this device knows of the notes that it moved to other spaces.

A departure is written in the transaction that trashes its note. It is *pending* until
the personal space has the record of the move, so a crash between the two stores loses
nothing. It is not synced, because an erasure must leave no hash of a text.
"""

from typing import Final

import apsw
import msgspec

from crdt.graph.moves import NoteRef
from crdt.graph.origin import NOT_ERASED
from crdt.ids import KEY_END, NodeKey
from crdt.store.sources.notes_folders import UNMARKED, FileMark

_PENDING: Final = "moving "
_RECORDED: Final = "moved "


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
    deleted_lines: tuple[int, ...] = ()
    """The lines that an unread edit deleted, as indexes into the file of `digest`."""


def read_pending(connection: apsw.Connection) -> dict[NodeKey, Departure]:
    """Return the departures whose moves have no record yet."""
    query = "SELECT name, value FROM setting WHERE name >= ? AND name < ?"
    return {
        NodeKey(name.removeprefix(_PENDING)): _decode(value)
        for name, value in connection.execute(query, (_PENDING, _PENDING + KEY_END))
    }


def read_departure(connection: apsw.Connection, key: NodeKey) -> Departure | None:
    """Return the departure of a note whose move has a record."""
    return _read(connection, _RECORDED + key)


def write_departure(
    connection: apsw.Connection, key: NodeKey, departure: Departure, *, is_pending: bool
) -> None:
    forget_departure(connection, key)
    if is_pending or departure.digest:  # else there is nothing left to forward
        name = (_PENDING if is_pending else _RECORDED) + key
        connection.execute(
            "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
            (name, msgspec.msgpack.encode(departure)),
        )


def forget_departure(connection: apsw.Connection, key: NodeKey) -> None:
    query = "DELETE FROM setting WHERE name IN (?, ?)"
    connection.execute(query, (_PENDING + key, _RECORDED + key))


def end_departure(
    connection: apsw.Connection, key: NodeKey, *, is_erased: bool
) -> None:
    """Forget a departure. If its note `is_erased`, keep a pending one without the text:
    the record of the move lets the person see that the note lives on.
    """
    if is_erased and (found := _read(connection, _PENDING + key)):
        blank = msgspec.structs.replace(found, digest=b"", content=None)
        write_departure(connection, key, blank, is_pending=True)
    else:
        forget_departure(connection, key)


def copy_departures(
    former: apsw.Connection, connection: apsw.Connection, erased_ms: int
) -> None:
    """Copy the departures of a `former` store whose notes are in this one, unerased.

    No text is copied that may precede an erasure at `erased_ms`.
    """
    select = "SELECT name, value FROM setting WHERE name >= ? AND name < ?"
    insert = (
        "INSERT OR IGNORE INTO setting (name, value)"
        f" SELECT ?, ? FROM node WHERE key = ? AND state > 0 AND {NOT_ERASED}"
    )
    for start in (_PENDING, _RECORDED):
        for name, value in former.execute(select, (start, start + KEY_END)):
            found = _decode(value)
            if erased_ms >= found.time_ms:
                found = msgspec.structs.replace(found, content=None)
            row = name, msgspec.msgpack.encode(found), name.removeprefix(start)
            connection.execute(insert, row)


def _read(connection: apsw.Connection, name: str) -> Departure | None:
    value = connection.execute("SELECT value FROM setting WHERE name = ?", (name,)).get
    return None if value is None else _decode(value)


_decode: Final = msgspec.msgpack.Decoder(Departure).decode
