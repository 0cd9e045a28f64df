"""Lists the nodes that changed on this device since a position.

`crdt.store.change_feed` says what is stored. A position is signed with the secret of
its timeline, for one reader. So one from another store, or from a program with another
scope, is refused instead of skipping changes.
"""

import base64
import hmac
import re
import struct
from typing import Any, Final, Literal

import apsw
import msgspec

from crdt.errors import InvalidError, RefusedError
from crdt.graph.events import LOCAL, Event
from crdt.graph.lineages import LINEAGE_RECORDS
from crdt.graph.moves import MOVES
from crdt.graph.origin import NOT_ERASED, is_erased
from crdt.graph.records import Node
from crdt.ids import format_id
from crdt.index.graph_index import GHOST, TRASHED, VISIBLE
from crdt.read_model.rows import read_node
from crdt.store.change_feed import ERASURES, LAST_SEQUENCE
from crdt.store.devices import device_ids
from fractality_client.messages import Message

NOW: Final = "now"
"""In place of a position: skip all that has happened so far."""
_BEGINNING: Final = -(2**62)
_FIELDS: Final = struct.Struct(">Iqqq")
_TAG_BYTES: Final = 14
_POSITION: Final = re.compile(r"[A-Za-z0-9_-]{56}")
_IS_SEEN: Final = "EXISTS (SELECT 1 FROM node WHERE id = changed.id)"
"""SQL condition that a changed node is in the reader's scope (the view `node`)."""
_ERASURE: Final = -1
"""Pseudo-state of a feed row whose node exists, but had its history erased."""
_ENTRIES: Final = f"""
    SELECT feed_sequence, id, key, state, changed_by
    FROM main.node AS changed INDEXED BY node_by_sequence
    WHERE feed_sequence > :after AND feed_sequence <= :last AND {_IS_SEEN}
    AND (state = {VISIBLE} OR feed_sequence > :start)
    AND key NOT GLOB '{MOVES}/*' AND key NOT GLOB '{LINEAGE_RECORDS}/*'
    UNION ALL
    SELECT sequence, changed.id, key,
    iif(sequence = feed_sequence AND state = {TRASHED}, state, {GHOST}), NULL
    FROM scope_exit INDEXED BY scope_exit_by_sequence
    CROSS JOIN main.node AS changed ON changed.id = scope_exit.node
    WHERE program = :program AND sequence > max(:after, :start) AND sequence <= :last
    AND NOT {_IS_SEEN}
    UNION ALL
    SELECT sequence, changed.id, key, {_ERASURE}, NULL
    FROM scope_exit INDEXED BY scope_exit_by_sequence
    CROSS JOIN main.node AS changed ON changed.id = scope_exit.node
    WHERE program = '{ERASURES}' AND sequence > max(:after, :start)
    AND sequence <= :last AND {_IS_SEEN}
    AND (state = {VISIBLE} OR {NOT_ERASED})
    ORDER BY 1 LIMIT :limit
"""
"""SQL for a page of the feed. A node that left the reader's scope is reported as
absent, unless it left by an erasure. The records of moves are no notes.
"""
_TIMELINE: Final = f"""
    SELECT secret, ifnull(
        (SELECT after_sequence FROM feed_timeline WHERE id > ?1 ORDER BY id LIMIT 1),
        ({LAST_SEQUENCE})
    ) FROM feed_timeline WHERE id = ?1
"""
"""SQL for the signing secret and last sequence of one period of the feed."""


class PositionTooOldError(RefusedError):
    """The store cannot tell what has changed since a position."""


class FeedEntry(msgspec.Struct, frozen=True):
    """A node's entry in the feed of changes."""

    key: str
    kind: Literal["changed", "deleted", "erased"]
    node: Node | None = None
    """The node's current state; None unless `kind` is `changed`."""


class FeedPage(msgspec.Struct, frozen=True):
    """Some entries of the feed, the oldest first."""

    entries: list[FeedEntry]
    position: str
    """The feed position after the last entry."""
    has_more: bool


class _FeedPosition(msgspec.Struct, frozen=True):
    timeline: int
    after: int
    """The last sequence that the client has received."""
    start: int
    """The sequence at the client's first request; it knows no node deleted before."""
    last: int
    """The last sequence at its latest request, which the store must not have lost."""


def read_changes(
    connection: apsw.Connection, since: str | None, program: str, limit: int
) -> FeedPage:
    """Return the changes after a feed position, or all nodes. Use one snapshot.

    `program` is the id of the program that reads, else empty. Raises `InvalidError` or
    `PositionTooOldError`.
    """
    timeline, secret, last = connection.execute(
        f"SELECT id, secret, ({LAST_SEQUENCE}) FROM feed_timeline"
        " ORDER BY id DESC LIMIT 1"
    ).get
    if since is None or since == NOW:
        after, start = _BEGINNING if since is None else last, last
    else:
        given = _decode(connection, since, program)
        after, start = given.after, given.start
    rows = _rows(connection, program, (after, start, last), limit + 1)
    has_more = len(rows) > limit
    reached = rows[limit - 1][0] if has_more else last
    return FeedPage(
        [_entry(connection, *row[1:4]) for row in rows[:limit]],
        _encode(_FeedPosition(timeline, reached, start, last), secret, program),
        has_more,
    )


def read_node_events(
    connection: apsw.Connection, after: int, last: int, program: str
) -> list[tuple[int, Event]] | None:
    """Return the latest event of each node, if its number is in `(after, last]`.

    Returns None if the feed began after the event `after`.
    """
    first = connection.execute(
        "SELECT after_event FROM feed_timeline WHERE after_event IS NOT NULL"
        " ORDER BY id LIMIT 1"
    ).get
    if first is None or after < first:
        return None
    origins = {n: format_id(each) for n, each in device_ids(connection).items() if n}
    rows = _rows(connection, program, (after, after, last), -1)
    return [
        (
            sequence,
            Event(
                "node.changed" if state == VISIBLE else "node.deleted",
                key,
                origin=origins.get(author, LOCAL),
            ),
        )
        for sequence, _, key, state, author in rows
        if state != _ERASURE
    ]


def has_left_scope(
    connection: apsw.Connection, program: str, key: str, event: int
) -> bool:
    """Whether `event` is the one by which a node last left a program's scope."""
    query = (
        "SELECT 1 FROM scope_exit WHERE program = ? AND sequence = ?"
        " AND node = (SELECT id FROM main.node WHERE key = ?)"
    )
    return bool(connection.execute(query, (program, event, key)).get)


def _rows(
    connection: apsw.Connection,
    program: str,
    sequences: tuple[int, int, int],
    limit: int,
) -> list[Any]:
    after, start, last = sequences
    values: dict[str, int | str] = {
        "after": after,
        "start": start,
        "last": last,
        "program": program,
        "limit": limit,
    }
    return connection.execute(_ENTRIES, values).fetchall()


def _entry(connection: apsw.Connection, number: int, key: str, state: int) -> FeedEntry:
    if state == _ERASURE:
        return FeedEntry(key, "erased")
    node = None if state == GHOST else read_node(connection, number)
    if state == VISIBLE:
        return FeedEntry(key, "changed", node)
    return FeedEntry(key, "erased" if node and is_erased(node) else "deleted")


def _encode(position: _FeedPosition, secret: bytes, program: str) -> str:
    fields = _FIELDS.pack(*msgspec.structs.astuple(position))
    tag = hmac.digest(secret, fields + program.encode(), "sha256")[:_TAG_BYTES]
    return base64.urlsafe_b64encode(fields + tag).decode()


def _decode(connection: apsw.Connection, text: str, program: str) -> _FeedPosition:
    if not _POSITION.fullmatch(text):
        message = Message(
            "changes.invalid_position",
            "must be 'now', or the 'position' of an earlier answer",
        )
        raise InvalidError("since", message)  # the name of a field
    position = _FeedPosition(*_FIELDS.unpack_from(base64.urlsafe_b64decode(text)))
    if timeline := connection.execute(_TIMELINE, (position.timeline,)).get:
        secret, last = timeline
        is_signed = hmac.compare_digest(text, _encode(position, secret, program))
        if is_signed and position.last <= last:
            return position
    message = Message(
        "changes.position_too_old",
        "This position is too old, or is from another device, space or token. Ask again"
        " without 'since', and drop the notes that are not listed.",
    )
    raise PositionTooOldError(message)
