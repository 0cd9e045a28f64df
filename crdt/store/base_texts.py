"""Compresses the copies of a note's text against one base text.

A note's text is in its body, its history, its unmerged versions and the baseline of its
folder. Each is deflated with the base text as preset dictionary (RFC 1950), and so
takes little more than its difference from it.

Rules of this file:

1. A base text never changes. A note that has moved far from it gets a new one, and the
   former ones are deleted when no copy refers to them any more.
2. A body refers to the newest base text of its node, or to none.
3. Other threads than the writer decompress a value while the query that found it is
   still open, so that they see its base text.
"""

import zlib
from typing import Final, NamedTuple

import apsw

DELTA: Final = b"\2"
"""Starts a value with a base text, whose id follows. It starts no zlib stream."""
_ID_BYTES: Final = 5
_HEADER_BYTES: Final = len(DELTA) + _ID_BYTES
_SIZES: Final = range(256, 32_000)
"""Sizes in bytes of texts that get a compression dictionary. Shorter ones gain nothing,
and longer ones do not fit into deflate's window.
"""
_FAR_BYTES: Final = 512
"""A text whose compressed difference is larger gets a new base text."""
_COPIES: Final = (
    ("body", "snapshot", "node = ?1"),
    ("text_version", "content", "node = ?1"),
    ("node_past", "before", "node = ?1"),
    (
        "agreed_content",
        "content",
        (
            "note IN (SELECT id FROM agreed_note WHERE folder IN (SELECT id FROM"
            " notes_folder) AND node = (SELECT key FROM node WHERE id = ?1))"
        ),
    ),
)
"""(table, column, SQL for a node's rows) of values compressed against a base text."""


class BaseText(NamedTuple):
    """The compression dictionary for the copies of one note."""

    id: int
    text: bytes


def read_base(connection: apsw.Connection, node: int) -> BaseText | None:
    """Return the newest base text of a node."""
    row = connection.execute(
        "SELECT id, text FROM base_text WHERE node = ? ORDER BY id DESC LIMIT 1",
        (node,),
    ).fetchone()
    return None if row is None else BaseText(row[0], zlib.decompress(row[1]))


def base_for(connection: apsw.Connection, node: int, text: bytes) -> BaseText | None:
    """Return a base text that is near a node's new text; store one if there is none."""
    if len(text) not in _SIZES:
        return None
    if (base := read_base(connection, node)) is not None:
        if len(deflate(text, base)) <= _FAR_BYTES:
            return base
        drop_unused_bases(connection, node)
    connection.execute(
        "INSERT INTO base_text (node, text) VALUES (?, ?)", (node, deflate(text, None))
    )
    return BaseText(connection.last_insert_rowid(), text)


def is_based_on(value: bytes, base: BaseText) -> bool:
    """Whether a value was compressed against a base text."""
    return value.startswith(_header(base.id))


def compress(connection: apsw.Connection, node: int, plain: bytes) -> bytes:
    """Compress a copy of a node's text against its base text."""
    return deflate(
        plain, read_base(connection, node) if len(plain) >= _SIZES.start else None
    )


def deflate(plain: bytes, base: BaseText | None) -> bytes:
    """Compress bytes with `base`, if any, as the preset dictionary."""
    # Most of the time for a short text goes into clearing zlib's tables.
    size = len(plain) + (len(base.text) if base else 0)
    window = min(max(size.bit_length() + 1, 10), zlib.MAX_WBITS)
    if base is None:
        header, packer = b"", zlib.compressobj(1, wbits=window, memLevel=window - 7)
    else:
        header = _header(base.id)
        packer = zlib.compressobj(3, wbits=window, memLevel=window - 7, zdict=base.text)
    return header + packer.compress(plain) + packer.flush()


def decompress(connection: apsw.Connection, value: bytes) -> bytes:
    """Inflate a stored text, using its base text if any; `zlib.error` if damaged."""
    if not value.startswith(DELTA):
        return zlib.decompress(value)
    number = int.from_bytes(value[len(DELTA) : _HEADER_BYTES])
    base = connection.execute("SELECT text FROM base_text WHERE id = ?", (number,)).get
    return inflate(value, base)


def inflate(value: bytes, base: bytes | None) -> bytes:
    """Decompress a value, given its stored base text if it has one."""
    if not value.startswith(DELTA):
        return zlib.decompress(value)
    unpacker = zlib.decompressobj(zdict=zlib.decompress(base or b""))
    plain = unpacker.decompress(value[_HEADER_BYTES:])
    if not unpacker.eof:
        message = "truncated stream"
        raise zlib.error(message)
    return plain


def drop_unused_bases(connection: apsw.Connection, node: int) -> None:
    """Delete the base texts of a node to which nothing refers."""
    query = "SELECT id FROM base_text WHERE node = ?"
    bases = [base for (base,) in connection.execute(query, (node,))]
    if not bases:
        return
    query = " UNION ".join(
        f"SELECT substr({column}, 1, {_HEADER_BYTES}) FROM {table} WHERE {condition}"
        for table, column, condition in _COPIES
    )
    used = {header for (header,) in connection.execute(query, (node,))}
    connection.executemany(
        "DELETE FROM base_text WHERE id = ?",
        [(base,) for base in bases if _header(base) not in used],
    )


def erase_bases(connection: apsw.Connection, node: int) -> None:
    """Delete all base texts of a node; its remaining copies then stand alone."""
    for table, column, condition in _COPIES:
        query = (
            f"SELECT rowid, {column} FROM {table}"
            f" WHERE {condition} AND substr({column}, 1, 1) = ?2"
        )
        for row, value in list(connection.execute(query, (node, DELTA))):
            connection.execute(
                f"UPDATE {table} SET {column} = ? WHERE rowid = ?",
                (deflate(decompress(connection, value), None), row),
            )
    connection.execute("DELETE FROM base_text WHERE node = ?", (node,))


def _header(base: int) -> bytes:
    return DELTA + base.to_bytes(_ID_BYTES)
