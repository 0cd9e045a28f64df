"""Stores what nodes were like before their changes, and finds it again.

A row says what one change replaced: fields, text, or edges that begin at the node. So a
node that never changed costs nothing. A version of a node is found by going back from
its present state.

Rules of this file:
1. Rows are written with the change, by whichever device it was made.
2. `thinning` joins and forgets changes.
3. `past_blocks` stores the changes, and keeps most of them compressed together.
"""

import sys
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, Final

import apsw
import msgspec

from crdt.graph.origin import IS_PERSONAL_COPY, UNMARKED
from crdt.graph.records import Metadata, Node, has_same
from crdt.read_model.past.large_deletions import forget_small_deletions
from crdt.read_model.past.past_blocks import (
    MANY_ROWS,
    ChangeRow,
    latest_rows,
    packed,
    rewrite_changes,
    rows_by_id,
    rows_of_node,
    rows_of_steps,
    rows_since,
    write_blocks,
)
from crdt.store.devices import OWN_DEVICE

DAY_MS: Final = 24 * 3600 * 1000
WEEK_MS: Final = 7 * DAY_MS
MONTH_MS: Final = 30 * DAY_MS
TRASH_MS: Final = MONTH_MS
"""How long a node can be restored after this device heard of its deletion."""
_DELETED: Final = "deleted node "
DELETED_BY_SOMEBODY: Final = (
    f"(({UNMARKED}) OR EXISTS"
    f" (SELECT 1 FROM setting WHERE name = '{_DELETED}' || node.key))"
)
"""SQL condition for trashed nodes that were really deleted, not renamed or erased."""
TRASH_START: Final = "trash start"
"""The setting with the earliest time from which the trash's retention is counted."""
IN_TRASH_SINCE: Final = (
    "(max(deleted_ms, ifnull((SELECT value FROM setting WHERE name ="
    f" '{TRASH_START}'), 0)) >= ?"
    " OR EXISTS (SELECT 1 FROM node_past WHERE node_past.node = node.id"
    f" AND time_ms >= ?) OR {IS_PERSONAL_COPY}) AND {DELETED_BY_SOMEBODY}"
)
"""SQL condition for restorable nodes that this device saw deleted since a time, and
for the personal copies of shared notes.
"""
TYPING_MS: Final = 10 * 60 * 1000
"""What a device types within this time is one change; but see `large_deletions`."""
UNDO_REQUEST: Final = b"undo"
"""Request id for steps that undo skips, such as undos and automatic repairs."""
REDOABLE_REQUEST: Final = b"redoable"
"""Request id that marks a step as a user's undo that can still be redone."""
_STEP_COLUMNS: Final = (
    "id, time_ms, request IS NOT NULL, first_node, end_node, first_edge, end_edge"
)
_TYPED: Final = 2
"""The value of column `has_text` for a typed edit."""


class FieldsBefore(msgspec.Struct, frozen=True, array_like=True):
    """The fields of a node before a change."""

    label: str
    type: str
    network: str
    metadata: Metadata
    is_deleted: bool

    def different(self, other: FieldsBefore) -> set[str]:
        """Return which fields differ; names of metadata begin with `m.`."""
        names = ("label", "type", "network", "is_deleted")
        found = {each for each in names if getattr(self, each) != getattr(other, each)}
        return found | {
            f"m.{name}"
            for name in {**self.metadata, **other.metadata}
            if not has_same(self.metadata, other.metadata, name)
        }


class EdgeBefore(msgspec.Struct, frozen=True, array_like=True):
    """An edge before a change."""

    type: str
    target: str
    weight: float
    metadata: Metadata
    is_present: bool


class Before(msgspec.Struct, frozen=True, array_like=True):
    """The values that one change of a node replaced; unchanged parts are absent."""

    fields: FieldsBefore | None = None
    text: str | None = None
    edges: tuple[EdgeBefore, ...] = ()
    was_absent: bool = False
    """Whether the change made the node."""

    def joined(self, later: Before) -> Before:
        """Combine the old values of two consecutive changes; the earlier ones win."""
        known = {(edge.type, edge.target) for edge in self.edges}
        edges = [each for each in later.edges if (each.type, each.target) not in known]
        return Before(
            self.fields or (None if self.was_absent else later.fields),
            later.text if self.text is None else self.text,
            (*self.edges, *edges),
            self.was_absent,
        )


class NodeChange(msgspec.Struct, frozen=True):
    """One change in the past of a node."""

    id: int
    node: int
    """Number of the node."""
    step: int
    time_ms: int
    device: int
    """Local number of the device that made it."""
    is_lost: bool
    before: Before


class Step(msgspec.Struct, frozen=True):
    """Changes that were made at once."""

    id: int
    time_ms: int
    nodes: range
    """The numbers of the nodes that the step created."""
    edges: range
    has_request: bool = False


def fields_of(node: Node) -> FieldsBefore:
    """Return a node's fields in the form that its history stores."""
    is_deleted = node.deleted_ms is not None
    return FieldsBefore(node.label, node.type, node.network, node.metadata, is_deleted)


def changes_of(connection: apsw.Connection, node: int) -> list[NodeChange]:
    """Return the changes of a node, the latest first."""
    return [_change(row) for row in rows_of_node(connection, node)]


def changes_since(
    connection: apsw.Connection, node: int, step: int
) -> Iterator[NodeChange]:
    """Yield the changes of a node from a step on, the oldest first."""
    return map(_change, rows_since(connection, node, step))


def latest_changes(connection: apsw.Connection, node: int) -> Iterator[NodeChange]:
    """Yield `changes_of` lazily, so that a long history slows no write. Writer only."""
    return map(_change, latest_rows(connection, node))


def changes_in(connection: apsw.Connection, step: int) -> list[NodeChange]:
    """Return the changes of a step, the latest first."""
    rows = sorted(rows_of_steps(connection, step, step), reverse=True)
    return [_change(row) for row in rows]


def changes_by_id(connection: apsw.Connection, ids: Iterable[int]) -> list[NodeChange]:
    """Return changes by id, except those packed into compressed blocks."""
    return [_change(row) for row in rows_by_id(connection, ids)]


def last_text(connection: apsw.Connection, node: int) -> str | None:
    """Return the newest former text of a node."""
    query = (
        "SELECT id FROM node_past WHERE node = ? AND has_text ORDER BY id DESC LIMIT 1"
    )
    last = connection.execute(query, (node,)).get
    return None if last is None else changes_by_id(connection, [last])[0].before.text


def replace_before(connection: apsw.Connection, change: int, before: Before) -> None:
    """Overwrite the old values of an unpacked change, in the caller's transaction."""
    node = connection.execute("SELECT node FROM node_past WHERE id = ?", (change,)).get
    connection.execute(
        "UPDATE node_past SET before = ? WHERE id = ?",
        (packed(connection, node, _encode(before)), change),
    )


def replaced_since(connection: apsw.Connection, node: int, change: int) -> Before:
    """Return the values that a node had before a change, where since replaced."""
    found = Before()
    for each in reversed(changes_of(connection, node)):
        if each.id >= change:
            found = found.joined(each.before)
    return found


def forget_changes_of(connection: apsw.Connection, node: int, last: int | None) -> None:
    """Delete the changes of a node up to an id, or all, in the caller's transaction."""
    forget_small_deletions(connection, node)
    rewrite_changes(
        connection, node, lambda row: None if last is None or row[0] <= last else row[6]
    )


def blank_edges_to(
    connection: apsw.Connection, source: int, target: str, last: int | None
) -> None:
    """Forget the edges to a target in the changes of a node up to an id, or in all."""

    def rewritten(row: ChangeRow) -> bytes:
        before = _decode(row[6])
        edges = tuple(each for each in before.edges if each.target != target)
        if edges == before.edges or (last is not None and row[0] > last):
            return row[6]
        return _encode(msgspec.structs.replace(before, edges=edges))

    rewrite_changes(connection, source, rewritten)


def made_in(connection: apsw.Connection, node: int) -> int | None:
    """Return the device that made a node, None if that is not known any more."""
    row = connection.execute(
        "SELECT device FROM step WHERE first_node <= ?1 AND ?1 < end_node", (node,)
    ).fetchone()
    return None if row is None else int(row[0])


def edge_made_in(connection: apsw.Connection, edge: int) -> int | None:
    """Return the device that made an edge, None if that is not known any more."""
    row = connection.execute(
        "SELECT device FROM step WHERE first_edge <= ?1 AND ?1 < end_edge", (edge,)
    ).fetchone()
    return None if row is None else int(row[0])


def first_edge_after(connection: apsw.Connection, step: int) -> int | None:
    """Return the number of the first edge that a later step made, if any."""
    query = "SELECT min(first_edge) FROM step WHERE id > ? AND first_edge < end_edge"
    first: int | None = connection.execute(query, (step,)).get
    return first


def write_deleted(connection: apsw.Connection, key: str, *, is_deleted: bool) -> None:
    """Set whether the trash lists a node although it is marked as renamed or unused."""
    connection.execute(
        "INSERT OR IGNORE INTO setting (name, value) VALUES (?, x'')"
        if is_deleted
        else "DELETE FROM setting WHERE name = ?",
        (_DELETED + key,),
    )


def last_heard_ms(connection: apsw.Connection, node: int) -> int:
    """Return when a node in the trash last changed here, 0 if that is not known."""
    row = connection.execute(
        "SELECT max(time_ms) FROM node_past WHERE node = ?", (node,)
    ).fetchone()
    return 0 if row is None or row[0] is None else int(row[0])


def undoable_steps(
    connection: apsw.Connection, before: int = sys.maxsize
) -> Iterator[list[Step]]:
    """Yield steps of this device that nobody has undone, the latest first.

    These are several at a time if they belong to one request, such as an import.
    """
    given: set[int] = set()
    row: tuple[int, bytes | None] | None = before, None
    while row is not None:
        row = connection.execute(
            "SELECT id, request FROM step WHERE device = ? AND NOT is_undone"
            " AND id < ? ORDER BY id DESC LIMIT 1",
            (OWN_DEVICE, row[0]),
        ).fetchone()
        if row is None or row[0] in given:
            continue
        steps = _steps_with(connection, row)
        given.update(step.id for step in steps)
        yield steps


def redoable_step(connection: apsw.Connection, step: int) -> Step | None:
    """Return a step if it is an undo that can be redone."""
    rows = connection.execute(
        f"SELECT {_STEP_COLUMNS} FROM step WHERE id = ? AND request = ?",
        (step if 0 < step <= sys.maxsize else 0, REDOABLE_REQUEST),
    )
    return next(map(_step, rows.fetchall()), None)


def write_redoable(connection: apsw.Connection, step: int, *, can_redo: bool) -> None:
    """Store whether an undo can be redone, in the caller's transaction."""
    request = REDOABLE_REQUEST if can_redo else UNDO_REQUEST
    connection.execute("UPDATE step SET request = ? WHERE id = ?", (request, step))


def _steps_with(
    connection: apsw.Connection, step: tuple[int, bytes | None]
) -> list[Step]:
    """Return all steps that are undone together with `step`, an (id, request) pair."""
    # Without a request, the second part reads no row.
    rows = connection.execute(
        f"SELECT {_STEP_COLUMNS} FROM step WHERE id = ?1 UNION"
        f" SELECT {_STEP_COLUMNS} FROM step WHERE ?2 IS NOT NULL AND request = ?2"
        " AND NOT is_undone ORDER BY id DESC",
        step,
    )
    return [*map(_step, rows)]


def _step(row: Sequence[Any]) -> Step:
    number, time_ms, has_request, *places = row
    return Step(
        number, time_ms, range(*places[:2]), range(*places[2:]), bool(has_request)
    )


def changed_in(
    connection: apsw.Connection, first: int, last: int
) -> Iterator[tuple[int, bool]]:
    """Yield the node of each change in some steps, and if another device made it."""
    for _, node, _, _, device, *_ in rows_of_steps(connection, first, last):
        yield node, device != OWN_DEVICE


def first_new_node(connection: apsw.Connection, request: bytes) -> int | None:
    """Return the first node created by the latest consecutive steps of a request."""
    first: int | None = None
    rows = connection.execute("SELECT request, first_node FROM step ORDER BY id DESC")
    for known, first_node in rows:
        if known != request:
            break
        first = int(first_node) or first  # 0 if the step made none
    return first


def last_step(connection: apsw.Connection) -> int | None:
    """Return the step that was written last."""
    row = connection.execute("SELECT max(id) FROM step").fetchone()
    return None if row is None or row[0] is None else int(row[0])


def write_step(
    connection: apsw.Connection,
    time_ms: int,
    device: int,
    request: bytes | None,
    new: Sequence[int],
) -> int:
    """Write an undo step, in the caller's transaction; return its number.

    `new` is (first node, end node, first edge, end edge) of the rows that it created.
    """
    first_node, end_node, first_edge, end_edge = new
    # Zeros take no room. Most steps make nothing new.
    nodes = (first_node, end_node) if first_node < end_node else (0, 0)
    edges = (first_edge, end_edge) if first_edge < end_edge else (0, 0)
    connection.execute(
        "INSERT INTO step (time_ms, device, request, is_undone, first_node, end_node,"
        " first_edge, end_edge, first_past) SELECT ?, ?, ?, ?, ?, ?, ?, ?,"
        " coalesce(max(id), 0) + 1 FROM node_past",
        (time_ms, device, request, request == UNDO_REQUEST, *nodes, *edges),
    )
    return connection.last_insert_rowid()


def write_plain(connection: apsw.Connection, changes: Sequence[NodeChange]) -> None:
    """Add one local step's changes to the history, in the caller's transaction.

    They must involve neither texts nor the trash. Their ids are ignored.
    """
    if len(changes) >= MANY_ROWS:
        write_blocks(connection, [_row(change) for change in changes])
        return
    for change in changes:
        write_change(connection, change, is_typed=False)


def write_change(
    connection: apsw.Connection, change: NodeChange, *, is_typed: bool
) -> None:
    """Write a change, in the caller's transaction. Its id is not used.

    `is_typed` says whether its text was changed letter by letter.
    """
    has_text = change.before.text is not None
    connection.execute(
        "INSERT INTO node_past (node, step, time_ms, device, is_lost, has_text, before)"
        " VALUES (?, ?, ?, ?, ?, ?, ?)",
        (
            change.node,
            change.step,
            change.time_ms,
            change.device,
            change.is_lost,
            _TYPED if has_text and is_typed else has_text,
            packed(connection, change.node, _encode(change.before)),
        ),
    )


def is_typing_on(
    connection: apsw.Connection, node: int, device: int, now_ms: int
) -> bool:
    """Whether a device's edit continues its recent typing in a node's text.

    It does not if the device made another step since, which an undo would revert first.
    """
    row = connection.execute(
        "SELECT device, has_text, time_ms, step FROM node_past WHERE node = ?"
        " ORDER BY id DESC LIMIT 1",
        (node,),
    ).fetchone()
    if row is None or row[:2] != (device, _TYPED):
        return False
    later = connection.execute(
        "SELECT 1 FROM step WHERE id > ? AND device = ? LIMIT 1", (row[3], device)
    ).fetchone()
    return later is None and 0 <= now_ms - row[2] < TYPING_MS


_encode = msgspec.json.Encoder().encode
_decode = msgspec.json.Decoder(Before).decode


def _row(change: NodeChange) -> ChangeRow:
    place = change.id, change.node, change.step, change.time_ms, change.device
    return (*place, int(change.is_lost), _encode(change.before))


def _change(row: ChangeRow) -> NodeChange:
    number, node, step, time_ms, device, is_lost, encoded = row
    before = _decode(encoded)
    return NodeChange(number, node, step, time_ms, device, bool(is_lost), before)
