"""Keeps what the feed of changes needs beside the rows of nodes.

The row of a node has the number of its last event, its *sequence*. So the feed has one
entry per node, and no copy of anything that an erasure would have to remove. Only the
last erasure of a node has an entry of its own, so that later changes do not hide it.

Sequences repeat if a store loses its end: a home is put back from a copy, or a power
cut takes commits that were not flushed. So, as in PostgreSQL, a *timeline* begins with
the first change after each opening, and a position is valid only within its timeline.
"""

import json
from collections.abc import Mapping, Sequence
from typing import Final

import apsw
import msgspec

from crdt.graph.events import NODE_EVENTS, Event
from crdt.graph.origin import ORIGIN
from crdt.graph.records import Node
from crdt.store.programs import read_programs

LAST_SEQUENCE: Final = (
    "SELECT max(0, ifnull(max(feed_sequence), 0)) FROM main.node"
    " WHERE feed_sequence IS NOT NULL"
)
ERASURES: Final = "erasures"
"""The pseudo program id for erasures in `scope_exit`, as they concern all readers."""
_ERASING: Final = frozenset({"node.erased", "history.erased"})
_RESET: Final = """
    UPDATE node SET feed_sequence = iif(
        state IN (1, 2), id - 1 - (SELECT max(id) FROM node), NULL
    );
    DELETE FROM scope_exit;
    DELETE FROM feed_timeline;
    INSERT INTO feed_timeline (secret, after_sequence) VALUES (randomblob(16), 0);
"""


class FeedStamps(msgspec.Struct, frozen=True):
    """The positions in the feed of changes that a commit assigns to nodes."""

    sequences: Mapping[str, int] = {}
    """The new sequence of each changed node, by key."""
    now_ms: int = 0
    erasures: Mapping[str, int] = {}
    """The sequences of erasures, by key."""

    @classmethod
    def of(cls, events: Sequence[Event], first: int, now_ms: int) -> FeedStamps:
        """Return the feed positions for events that are numbered from `first`."""
        return cls(
            {e.key: n for n, e in enumerate(events, first) if e.type in NODE_EVENTS},
            now_ms,
            {e.key: n for n, e in enumerate(events, first) if e.type in _ERASING},
        )


def begin_timeline(connection: apsw.Connection, last_event: int) -> None:
    """Begin a new period of the feed of changes, with a new secret for positions.

    Call it in a transaction, before nodes are written. It also deletes the feed entries
    of removed programs.
    """
    connection.execute(
        "INSERT INTO feed_timeline (secret, after_sequence, after_event)"
        f" VALUES (randomblob(16), ({LAST_SEQUENCE}), ?)",
        (last_event,),
    )
    connection.execute(
        "DELETE FROM scope_exit WHERE program NOT IN (SELECT value FROM json_each(?))",
        (json.dumps([ERASURES, *(each.id for each in read_programs(connection))]),),
    )


def reset_feed(connection: apsw.Connection) -> None:
    """Invalidate all feed positions in the caller's transaction; no replica is open."""
    connection.execute(_RESET)


def may_leave_scope(before: Node, after: Node) -> bool:
    """Whether a change concerns a field on which scopes depend."""
    return (
        before.type != after.type
        or before.network != after.network
        or before.metadata.get(ORIGIN) != after.metadata.get(ORIGIN)
    )


def write_erasures(connection: apsw.Connection, stamps: FeedStamps) -> None:
    """Store the places of erasures in the feed, in the caller's transaction."""
    connection.executemany(
        "INSERT OR REPLACE INTO scope_exit (program, node, sequence)"
        " SELECT ?, id, ? FROM node WHERE key = ?",
        [(ERASURES, sequence, key) for key, sequence in stamps.erasures.items()],
    )


def write_scope_exits(
    connection: apsw.Connection,
    changes: Sequence[tuple[int, Node, Node | None]],
    stamps: FeedStamps,
) -> None:
    """Record which nodes left which programs' scopes, in the caller's transaction.

    `changes` has (number, before, after or None). Deciding this now keeps former paths
    out of the store, and hides nodes that left a scope before it was granted.
    """
    programs = read_programs(connection)
    connection.executemany(
        "INSERT OR REPLACE INTO scope_exit (program, node, sequence) VALUES (?, ?, ?)",
        [
            (program.id, number, stamps.sequences[before.key])
            for program in programs
            for number, before, after in changes
            if program.scope.has(before) and not (after and program.scope.has(after))
        ],
    )
