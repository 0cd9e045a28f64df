"""Stores each imported item as it was last read: the merge base for the next import.

Undoing an import restores the previous bases. Otherwise the next import would consider
the undone changes already applied.
"""

import hashlib
from collections.abc import Mapping
from typing import Any, Final

import apsw
import msgspec

from crdt.graph.items import ItemFields, ItemLink, LinkPlace
from crdt.graph.records import pack_record

HANDED_OVER: Final = ".fractality/handed over"
"""The pseudo-source for renamed or merged nodes; its items are their former keys."""
type _Columns = tuple[int, bytes, str, bytes, bytes]
"""A `given_item` row: (node number, content hash, text hash, fields, links)."""
_FORMER: Final = msgspec.msgpack.Decoder(_Columns)
type _Links = list[tuple[str, str, ItemLink]]
_FIELDS: Final = msgspec.msgpack.Decoder(ItemFields)
_FIELDS_IN_JSON: Final = msgspec.json.Decoder(ItemFields)
_LINKS: Final = msgspec.msgpack.Decoder(_Links)
_LINKS_IN_JSON: Final = msgspec.json.Decoder(_Links)


class GivenItem(msgspec.Struct, frozen=True):
    """An item as it was last read; its text is in table `given_text`."""

    node: int
    """Number of the node."""
    tag: str
    """The tag of its text, see `crdt.graph.commands.text_tag`."""
    packed_fields: bytes
    packed_links: bytes = b""
    """The item's encoded edges; empty until they are known."""
    content: bytes = b""
    """A digest of its bytes, empty if it is not known."""

    @property
    def columns(self) -> _Columns:
        """The item's columns in table `given_item`, also used for its former state."""
        return (
            self.node,
            self.content,
            self.tag,
            self.packed_fields,
            self.packed_links,
        )

    @property
    def fields(self) -> ItemFields:
        """The item's fields, without its text and links."""
        is_json = self.packed_fields.startswith(b"[")  # see `pack_record`
        return (_FIELDS_IN_JSON if is_json else _FIELDS).decode(self.packed_fields)

    @property
    def links(self) -> dict[LinkPlace, ItemLink]:
        """The edges that the item defined."""
        if not self.packed_links:
            return {}
        is_json = self.packed_links.startswith(b"[")
        found = (_LINKS_IN_JSON if is_json else _LINKS).decode(self.packed_links)
        return {(kind, target): link for kind, target, link in found}


class ReadSource(msgspec.Struct, frozen=True):
    """The record of the last import of a folder or file on this device."""

    source: str
    """The source's name."""
    digest: str
    """A digest of its whole content when read; empty if the import was incomplete."""


def read_source_at(connection: apsw.Connection, place: str) -> ReadSource | None:
    """Return the record of the last import from a local path."""
    row = connection.execute(
        "SELECT source, digest FROM read_source WHERE place = ?", (source_hash(place),)
    ).fetchone()
    return None if row is None else ReadSource(*row)


def write_read_source(
    connection: apsw.Connection, place: str, read: ReadSource, request: bytes | None
) -> None:
    """Store the record of an import from a local path."""
    connection.execute(
        "INSERT OR REPLACE INTO read_source (place, source, digest, request)"
        " VALUES (?, ?, ?, ?)",
        (source_hash(place), read.source, read.digest, request),
    )


def source_hash(name: str) -> bytes:
    """Return the hash by which `given_text` and `read_source` know a source or path."""
    return hashlib.sha256(name.encode(errors="replace")).digest()[:16]


def pack_fields(fields: ItemFields) -> bytes:
    """Return fields as a row has them; equal ones are equal bytes."""
    return pack_record(fields)


def pack_links(links: Mapping[LinkPlace, ItemLink]) -> bytes:
    """Return links as a row has them; equal ones are equal bytes."""
    return pack_record([(*place, links[place]) for place in sorted(links)])


def read_given(connection: apsw.Connection, source: str, item: str) -> GivenItem | None:
    """Return an item as it was last read, None if this device never read it."""
    row = connection.execute(
        "SELECT node, tag, fields, links, content FROM given_item"
        " WHERE source = ? AND item = ?",
        (source, item),
    ).fetchone()
    return None if row is None else GivenItem(*row)


def given_names(connection: apsw.Connection, source: str) -> dict[str, int]:
    """Return the items of a source that this device read last, and their nodes."""
    rows = connection.execute(
        "SELECT item, node FROM given_item WHERE source = ? ORDER BY item", (source,)
    )
    return {str(item): int(str(node)) for item, node in rows}


def given_contents(connection: apsw.Connection, source: str) -> dict[str, bytes]:
    """Return the digests of the items of a source whose bytes are known."""
    rows: list[tuple[Any, ...]] = connection.execute(
        "SELECT item, content FROM given_item WHERE source = ? AND content != x''",
        (source,),
    ).fetchall()
    return dict(rows)


def write_given(
    connection: apsw.Connection,
    place: tuple[str, str],
    given: GivenItem,
    former: GivenItem | None,
    request: bytes | None,
) -> None:
    """Store an item's new merge base, and its base from before this import.

    `place` is (source, item).
    """
    before = None if former is None else msgspec.msgpack.encode(former.columns)
    connection.execute(
        "INSERT INTO given_item"
        " (source, item, node, content, tag, fields, links, request)"
        " VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8) ON CONFLICT (source, item) DO UPDATE"
        " SET former = iif(request IS ?8, former, ?9), node = ?3, content = ?4,"
        " tag = ?5, fields = ?6, links = ?7, request = ?8",
        (*place, *given.columns, request, before),
    )


def write_given_links(
    connection: apsw.Connection,
    place: tuple[str, str],
    packed_links: bytes,
    request: bytes | None,
) -> bool:
    """Update an item's links if this import has stored the item; return whether it has.

    If not, the caller must also store the item's former state.
    """
    connection.execute(
        "UPDATE given_item SET links = ? WHERE source = ? AND item = ? AND request = ?",
        (packed_links, *place, request),
    )
    return connection.changes() > 0


def move_given(connection: apsw.Connection, source: str, item: str, to: str) -> None:
    """Store that an item has another name."""
    connection.execute(
        "UPDATE OR REPLACE given_item SET item = ? WHERE source = ? AND item = ?",
        (to, source, item),
    )


def move_given_node(
    connection: apsw.Connection, place: tuple[str, str], node: int
) -> None:
    """Store that an item, (source, name), has another node."""
    connection.execute(
        "UPDATE given_item SET node = ? WHERE source = ? AND item = ?", (node, *place)
    )


def forget_given(connection: apsw.Connection, source: str, item: str) -> None:
    """Forget an item that is gone."""
    connection.execute(
        "DELETE FROM given_item WHERE source = ? AND item = ?", (source, item)
    )


def undo_reading(connection: apsw.Connection, step: int) -> None:
    """Restore the items' merge bases from before the import that a step belongs to."""
    rows: list[tuple[Any, ...]] = connection.execute(
        "SELECT source, item, node, former FROM given_item WHERE request ="
        " (SELECT request FROM step WHERE id = ?)",
        (step,),
    ).fetchall()
    for source, item, present, former in rows:
        if former is None:
            forget_given(connection, source, item)
            connection.execute(
                "DELETE FROM given_text WHERE source = ? AND node = ?",
                (source_hash(source), present),
            )
            continue
        node, content, tag, fields, links = _FORMER.decode(former)
        connection.execute(
            "UPDATE given_item SET (node, content, tag, fields, links, request, former)"
            " = (?, ?, ?, ?, ?, NULL, NULL) WHERE source = ? AND item = ?",
            (node, content, tag, fields, links, source, item),
        )
        connection.execute(
            "UPDATE given_text SET tag = ?, text = NULL WHERE source = ? AND node = ?",
            (tag, source_hash(source), node),
        )
    connection.execute(
        "DELETE FROM read_source"
        " WHERE request = (SELECT request FROM step WHERE id = ?)",
        (step,),
    )
