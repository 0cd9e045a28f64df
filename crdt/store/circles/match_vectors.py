"""Stores the vectors by which the person's notes are matched with others' posts.

A vector is stored with the hash of its text. All of them are derived data of this
device. Everything here happens in the caller's transaction.
"""

from collections.abc import Mapping
from typing import Final, NamedTuple

import apsw

from crdt.circle_records.items import ItemKind
from crdt.ids import CircleId, NodeKey
from crdt.store.circles.circles import CIRCLE_NUMBER, CircleMembershipState
from crdt.store.circles.remains import note_remains

_NODE_NUMBER: Final = "(SELECT id FROM node WHERE key = ?)"
_ACTIVE: Final = (
    f"SELECT number FROM circle WHERE state = {CircleMembershipState.ACTIVE}"
)
_EXCERPTS: Final = f"circle = {CIRCLE_NUMBER} AND kind = {int(ItemKind.EXCERPT)}"


class HashedVector(NamedTuple):
    """A vector, and the hash of the text that was embedded."""

    text_hash: bytes
    vector: bytes


class NoteTextId(NamedTuple):
    """Identifies a note's title or its text, which have separate embeddings."""

    key: NodeKey
    is_title: bool


class ExcerptRowId(NamedTuple):
    """Names the stored record of an excerpt."""

    author: bytes
    slot: bytes
    hash: bytes


def read_note_vectors(
    connection: apsw.Connection, model: bytes
) -> dict[NoteTextId, HashedVector]:
    """Return the vectors of notes by the model with this tag."""
    return {
        NoteTextId(key, bool(is_title)): HashedVector(text_hash, vector)
        for key, is_title, text_hash, vector in connection.execute(
            "SELECT key, is_title, text_hash, vector FROM match_vector"
            " JOIN node ON node.id = match_vector.node WHERE model = ?",
            (model,),
        )
    }


def write_note_vectors(
    connection: apsw.Connection,
    model: bytes,
    vectors: Mapping[NoteTextId, HashedVector | None],
) -> None:
    """Store vectors of notes, unless the person is in no circle; None deletes one."""
    connection.executemany(
        "DELETE FROM match_vector"
        f" WHERE node = {_NODE_NUMBER} AND is_title = ? AND model = ?",
        [(*text, model) for text in vectors],
    )
    connection.executemany(
        "INSERT INTO match_vector (node, is_title, model, text_hash, vector)"
        f" SELECT {_NODE_NUMBER}, ?, ?, ?, ? WHERE EXISTS ({_ACTIVE})",
        [(*text, model, *each) for text, each in vectors.items() if each],
    )


def delete_note_vectors(connection: apsw.Connection, node: int) -> None:
    """Delete the vectors of a note by all models."""
    connection.execute("DELETE FROM match_vector WHERE node = ?", (node,))


def read_excerpt_vectors(
    connection: apsw.Connection, circle: CircleId
) -> dict[ExcerptRowId, HashedVector]:
    """Return the vectors of the excerpts of a circle."""
    return {
        ExcerptRowId(author, slot, identity): HashedVector(text_hash, vector)
        for author, slot, identity, text_hash, vector in connection.execute(
            "SELECT author, slot, hash, text_hash, vector FROM circle_item"
            f" WHERE {_EXCERPTS} AND vector IS NOT NULL",
            (circle,),
        )
    }


def write_excerpt_vectors(
    connection: apsw.Connection,
    circle: CircleId,
    vectors: Mapping[ExcerptRowId, HashedVector | None],
) -> None:
    """Store vectors of excerpts that still stand; None deletes one.

    Nothing is stored for a circle that the person has left.
    """
    connection.executemany(
        f"UPDATE circle_item SET text_hash = ?, vector = ? WHERE {_EXCERPTS}"
        f" AND author = ? AND slot = ? AND hash = ? AND circle IN ({_ACTIVE})",
        [(*(each or (None, None)), circle, *row) for row, each in vectors.items()],
    )


def delete_vectors_of_left_circles(connection: apsw.Connection) -> None:
    """Delete the vectors of posts in left circles, and of notes if none is active."""
    before = connection.total_changes()
    connection.execute(
        "UPDATE circle_item SET text_hash = NULL, vector = NULL"
        f" WHERE circle NOT IN ({_ACTIVE}) AND vector IS NOT NULL"
    )
    connection.execute(f"DELETE FROM match_vector WHERE NOT EXISTS ({_ACTIVE})")
    if connection.total_changes() != before:
        note_remains(connection)
