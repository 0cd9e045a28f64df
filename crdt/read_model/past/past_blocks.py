"""Keeps many changes of nodes compressed together, as a row for each takes much room.

A change lies in table `node_past` first. While nobody uses the store, hundreds of them
go into one *block*, in the order of their nodes. Thousands that this device makes at
once go there directly. Rules of this file:

1. A change is in `node_past` or in one block, under the same id.
2. Changes of texts stay rows, and so do those of nodes in the trash, as SQL asks when
   these were deleted. The newest changes stay, too: new ids follow from theirs.
3. A change is joined with others or forgotten only as a row, see `thinning`.
"""

import heapq
import sys
import zlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from operator import itemgetter
from typing import Any, Final

import apsw
import msgspec

from crdt.store.base_texts import compress, decompress

type ChangeRow = tuple[int, int, int, int, int, int, bytes]
"""(id, node, step, time in ms, device, whether it replaced an edit of this device,
what it replaced in JSON)."""

KEPT_ROWS: Final = 500
"""Number of recent change ids that stay unpacked in `node_past`."""
PACKED_ROWS: Final = 5_000
"""Number of change ids packed per round. A node can have changes in a block of each
round, so small rounds would make its history slow to read.
"""
BLOCK_ROWS: Final = 250
MANY_ROWS: Final = 1_000
"""Minimum number of new changes that are written directly into blocks. Fewer wait to be
packed with other changes of their nodes.
"""
_BLOCKS_AT_ONCE: Final = 4
_PACKED_THROUGH: Final = "past packed through"
_PLAIN: Final = b"\0"
_COMPRESSED: Final = b"\1"
"""Precedes a zlib stream. Such rows are only read."""
_SMALL: Final = 200
_COLUMNS: Final = "id, node, step, time_ms, device, is_lost, before"
_BLOCK_COLUMNS: Final = "id, NULL, first_step, first_ms, NULL, NULL, changes"
_END_OF_PAST: Final = (
    "ifnull((SELECT first_past FROM step WHERE id > ?2 ORDER BY id LIMIT 1),"
    " 9223372036854775807)"
)
"""SQL for one past the last change id of step ?2. A step's ids are consecutive."""
_BLOCKS_OF_NODE: Final = (
    f"SELECT {_BLOCK_COLUMNS} FROM past_block WHERE ?1 BETWEEN first_node AND last_node"
)
# One statement reads rows and blocks, as another thread may just pack some.
_OF_NODE: Final = (
    f"SELECT {_COLUMNS} FROM node_past WHERE node = ?1 UNION ALL {_BLOCKS_OF_NODE}"
)
_OF_NODE_SINCE: Final = (
    f"SELECT {_COLUMNS} FROM node_past WHERE node = ?1 AND step >= ?2"
    f" UNION ALL {_BLOCKS_OF_NODE} AND last_step >= ?2"
)
_OF_STEPS: Final = (
    f"SELECT {_COLUMNS} FROM node_past WHERE step BETWEEN ?1 AND ?2 AND id >="
    " (SELECT first_past FROM step WHERE id >= ?1 ORDER BY id LIMIT 1)"
    f" AND id < {_END_OF_PAST} UNION ALL"
    f" SELECT {_BLOCK_COLUMNS} FROM past_block WHERE last_step >= ?1"
    " AND first_step <= ?2"
)


class _Block(msgspec.Struct, frozen=True, array_like=True):
    """Changes by column, which compresses better than by row."""

    ids: tuple[int, ...]
    """Relative to the smallest id; steps and times are relative, too."""
    nodes: tuple[int, ...]
    steps: tuple[int, ...]
    times_ms: tuple[int, ...]
    devices: tuple[int, ...]
    are_lost: tuple[int, ...]
    before: tuple[bytes, ...]


def packed(connection: apsw.Connection, node: int, encoded: bytes) -> bytes:
    """Encode a change's old values for its row, compressed unless they are small."""
    if len(encoded) <= _SMALL:
        return _PLAIN + encoded
    return compress(connection, node, encoded)


def rows_of_node(connection: apsw.Connection, node: int) -> list[ChangeRow]:
    """Return the changes of a node, the latest first."""
    return sorted(
        _read(connection, connection.execute(_OF_NODE, (node,)), node=node),
        reverse=True,
    )


def latest_rows(connection: apsw.Connection, node: int) -> Iterator[ChangeRow]:
    """Yield the changes of a node, the latest first, and read each text only when it is
    its turn. Only for the writer: another thread could miss changes that get packed.
    """

    def unpacked() -> Iterator[ChangeRow]:
        query = f"SELECT {_COLUMNS} FROM node_past WHERE node = ? AND id < ?"
        query, before = f"{query} ORDER BY id DESC LIMIT 1", sys.maxsize
        while rows := connection.execute(query, (node, before)).fetchall():
            (row,) = _read(connection, rows)
            before = row[0]
            yield row

    blocks = _read(connection, connection.execute(_BLOCKS_OF_NODE, (node,)), node=node)
    return heapq.merge(unpacked(), sorted(blocks, reverse=True), reverse=True)


def rows_since(
    connection: apsw.Connection, node: int, step: int
) -> Iterator[ChangeRow]:
    """Yield the changes of a node from a step on, the oldest first, and decompress each
    text only when it is its turn.
    """
    found = connection.execute(_OF_NODE_SINCE, (node, step)).fetchall()
    blocks = _read(connection, (e for e in found if e[1] is None), node=node)
    rows = sorted((each for each in found if each[1] is not None), key=itemgetter(0))
    packed_rows = sorted(row for row in blocks if row[2] >= step)
    return heapq.merge(_read(connection, rows), packed_rows)


def ids_of_node(connection: apsw.Connection, node: int) -> list[int]:
    """Return the ids of the changes of a node in order, without reading its texts."""
    rows = connection.execute("SELECT id FROM node_past WHERE node = ?", (node,))
    blocks = connection.execute(_BLOCKS_OF_NODE, (node,))
    return sorted(row[0] for row in (*rows, *_read(connection, blocks, node=node)))


def rows_of_steps(
    connection: apsw.Connection, first: int, last: int
) -> Iterator[ChangeRow]:
    """Yield the changes of the steps from `first` to `last`, in no order."""
    rows = _read(connection, connection.execute(_OF_STEPS, (first, last)))
    return (row for row in rows if first <= row[2] <= last)


def rows_by_id(connection: apsw.Connection, ids: Iterable[int]) -> list[ChangeRow]:
    """Return changes by id, except those packed into compressed blocks."""
    select = f"SELECT {_COLUMNS} FROM node_past WHERE id = ?"
    return list(
        _read(connection, connection.executemany(select, [(each,) for each in ids]))
    )


def is_packing_due(connection: apsw.Connection) -> bool:
    """Whether enough history rows have accumulated to compress them into blocks."""
    due = _packed_through(connection) + PACKED_ROWS + KEPT_ROWS
    return newest_change(connection) >= due


def pack_changes(connection: apsw.Connection, typed_since_ms: int) -> None:
    """Move a batch of changes into compressed blocks, in the caller's transaction.

    Typed changes since `typed_since_ms` stay, as further typing may continue them.
    """
    after = _packed_through(connection)
    rows = connection.execute(
        f"SELECT {_COLUMNS} FROM node_past WHERE id > ?1 AND id <= ?2 AND has_text = 0"
        " AND EXISTS (SELECT 1 FROM node WHERE node.id = node_past.node AND state = 1)"
        " AND node NOT IN (SELECT node FROM node_past WHERE id > ?1 AND has_text = 2"
        " AND time_ms >= ?3) ORDER BY node, id LIMIT ?4",
        (after, after + PACKED_ROWS, typed_since_ms, BLOCK_ROWS * _BLOCKS_AT_ONCE),
    )
    found = list(_read(connection, rows))
    for first in range(0, len(found), BLOCK_ROWS):
        _insert_block(connection, found[first : first + BLOCK_ROWS])
    connection.executemany(
        "DELETE FROM node_past WHERE id = ?", [(row[0],) for row in found]
    )
    if len(found) < BLOCK_ROWS * _BLOCKS_AT_ONCE:
        connection.execute(
            "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
            (_PACKED_THROUGH, after + PACKED_ROWS),
        )


def write_blocks(connection: apsw.Connection, rows: list[ChangeRow]) -> None:
    """Write one step's changes as compressed history blocks, with new ids.

    There must be at least `MANY_ROWS`, involving neither texts nor the trash. Writes in
    the caller's transaction.
    """
    first = newest_change(connection) + 1
    numbered = [(number, *row[1:]) for number, row in enumerate(rows, first)]
    _insert_rows(connection, [numbered.pop()])  # the next id is derived from this row
    numbered.sort(key=itemgetter(1))
    for at in range(0, len(numbered), BLOCK_ROWS):
        _insert_block(connection, numbered[at : at + BLOCK_ROWS])


def unpack_older(connection: apsw.Connection, before_ms: int) -> bool:
    """Move a block with a change from before a time back into rows.

    Writes in the caller's transaction. Returns whether there was one.
    """
    return _unpack(connection, "WHERE first_ms < ?", before_ms)


def unpack_before(connection: apsw.Connection, change: int) -> bool:
    """Unpack one block that has a change id below `change`; return if there was one."""
    return _unpack(connection, "WHERE id < ?", change)


def unpack_all(connection: apsw.Connection) -> None:
    """Move all blocks back into rows, in the caller's transaction."""
    while _unpack(connection, "WHERE id >= ?", 0):
        pass


def rewrite_changes(
    connection: apsw.Connection,
    node: int,
    rewritten: Callable[[ChangeRow], bytes | None],
) -> None:
    """Replace what the changes of a node hold, in the caller's transaction.

    `rewritten` returns the new JSON of a change, or None to delete it.
    """
    newest = newest_change(connection)
    for stored in connection.execute(_OF_NODE, (node,)).fetchall():
        rows = list(_read(connection, [stored]))
        new = [(row, rewritten(row) if row[1] == node else row[6]) for row in rows]
        if all(row[6] == content for row, content in new):
            continue
        kept = [(*row[:6], content) for row, content in new if content is not None]
        if stored[1] is None:
            connection.execute("DELETE FROM past_block WHERE id = ?", stored[:1])
            if kept:
                _insert_block(connection, kept)
        elif kept:
            update = "UPDATE node_past SET before = ? WHERE id = ?"
            connection.execute(
                update, (packed(connection, node, kept[0][6]), stored[0])
            )
        else:
            connection.execute("DELETE FROM node_past WHERE id = ?", stored[:1])
            if stored[0] == newest:  # keep a blank row, so that its id is not reused
                _insert_rows(connection, [(*rows[0][:5], 0, b"[]")])


def newest_change(connection: apsw.Connection) -> int:
    """Return the id of the last change, 0 if there is none."""
    newest = connection.execute("SELECT max(id) FROM node_past").fetchall()[0][0]
    return int(newest or 0)


def _packed_through(connection: apsw.Connection) -> int:
    row = connection.execute(
        "SELECT value FROM setting WHERE name = ?", (_PACKED_THROUGH,)
    ).fetchone()
    return 0 if row is None else int(row[0])


def _insert_rows(connection: apsw.Connection, rows: Iterable[ChangeRow]) -> None:
    connection.executemany(
        f"INSERT INTO node_past ({_COLUMNS}, has_text) VALUES (?, ?, ?, ?, ?, ?, ?, 0)",
        [(*row[:6], packed(connection, row[1], row[6])) for row in rows],
    )


def _insert_block(connection: apsw.Connection, rows: Sequence[ChangeRow]) -> None:
    ids, nodes, steps, times, devices, are_lost, before = zip(*rows, strict=True)
    first, first_step, first_ms = min(ids), min(steps), min(times)
    block = _Block(
        tuple(each - first for each in ids),
        nodes,
        tuple(each - first_step for each in steps),
        tuple(each - first_ms for each in times),
        devices,
        are_lost,
        before,
    )
    changes = zlib.compress(msgspec.msgpack.encode(block))
    connection.execute(
        "INSERT INTO past_block (id, first_node, last_node, first_step, last_step,"
        " first_ms, changes) VALUES (?, ?, ?, ?, ?, ?, ?)",
        (first, nodes[0], nodes[-1], first_step, max(steps), first_ms, changes),
    )


def _unpack(connection: apsw.Connection, condition: str, value: int) -> bool:
    blocks = connection.execute(
        f"SELECT {_BLOCK_COLUMNS} FROM past_block {condition} LIMIT 1",  # constants
        (value,),
    ).fetchall()
    _insert_rows(connection, _read(connection, blocks))
    connection.executemany(
        "DELETE FROM past_block WHERE id = ?", [(block[0],) for block in blocks]
    )
    return bool(blocks)


def _read(
    connection: apsw.Connection,
    rows: Iterable[tuple[Any, ...]],
    *,
    node: int | None = None,
) -> Iterator[ChangeRow]:
    """Yield the changes in rows, and in blocks all or those of a node."""
    for number, of_node, first_step, time_ms, device, is_lost, content in rows:
        if of_node is not None:
            if content[:1] == _PLAIN:
                encoded = content[1:]
            else:
                encoded = decompress(connection, content.removeprefix(_COMPRESSED))
            yield number, of_node, first_step, time_ms, device, is_lost, encoded
            continue
        block = msgspec.msgpack.decode(zlib.decompress(content), type=_Block)
        for at, distance in enumerate(block.ids):
            if node in (None, block.nodes[at]):
                yield (
                    number + distance,
                    block.nodes[at],
                    first_step + block.steps[at],
                    time_ms + block.times_ms[at],
                    block.devices[at],
                    block.are_lost[at],
                    block.before[at],
                )
