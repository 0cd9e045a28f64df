"""Stores the circles of this person: statements, tickets, and finished checks.

Rule: everything here happens in the transaction of the caller.
"""

from collections.abc import Iterable
from enum import IntEnum
from typing import Final

import apsw
import msgspec

from crdt.confidential import Confidential
from crdt.ids import CircleId

CIRCLE_NUMBER: Final = "(SELECT number FROM circle WHERE id = ?)"
"""SQL for the number by which other tables refer to a circle; `?` is its id."""


class CircleMembershipState(IntEnum):
    """Whether this person takes part in a circle."""

    ACTIVE = 0
    LEFT = 1


class StoredCircle(Confidential, frozen=True):
    """A circle as the store has it."""

    id: CircleId
    founding: bytes
    """The statement of which `id` is the hash."""
    keys: bytes
    """The circle's encoded `CircleKeys`."""
    state: CircleMembershipState = CircleMembershipState.ACTIVE


def read_circles(connection: apsw.Connection) -> list[StoredCircle]:
    """Return all circles in the order of joining, also those that were left."""
    return [
        StoredCircle(CircleId(identity), founding, keys, CircleMembershipState(state))
        for identity, founding, keys, state in connection.execute(
            "SELECT id, founding, keys, state FROM circle ORDER BY number"
        )
    ]


def write_circle(connection: apsw.Connection, circle: StoredCircle) -> None:
    """Store a new circle, or the new keys and state of a known one."""
    connection.execute(
        "INSERT INTO circle (id, founding, keys, state) VALUES (?, ?, ?, ?)"
        " ON CONFLICT (id) DO UPDATE SET keys = excluded.keys, state = excluded.state",
        (circle.id, circle.founding, circle.keys, int(circle.state)),
    )


def write_circle_keys(
    connection: apsw.Connection, circle: CircleId, keys: bytes
) -> None:
    """Store the record of a known circle's keys."""
    connection.execute("UPDATE circle SET keys = ? WHERE id = ?", (keys, circle))


def write_circle_state(
    connection: apsw.Connection, circle: CircleId, state: CircleMembershipState
) -> None:
    """Store whether this person takes part in a known circle."""
    connection.execute("UPDATE circle SET state = ? WHERE id = ?", (int(state), circle))


def read_relay_receipt(connection: apsw.Connection, circle: CircleId) -> str:
    """Return the receipt of the relay that reads a circle; empty if there is none."""
    query = "SELECT value FROM setting WHERE name = ?"
    row = connection.execute(query, (_receipt_name(circle),)).fetchone()
    return "" if row is None else bytes(row[0]).decode()


def write_relay_receipt(
    connection: apsw.Connection, circle: CircleId, receipt: str
) -> None:
    """Store the code with which a relay accepts a circle again after losing it."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (_receipt_name(circle), receipt.encode()),
    )


def _receipt_name(circle: CircleId) -> str:
    return f"relay receipt {circle.hex()}"


def read_circle_statements(
    connection: apsw.Connection, circle: CircleId
) -> list[tuple[bytes, bytes]]:
    """Return the statements of a circle, each as hash and encoded."""
    rows: list[tuple[bytes, bytes]] = connection.execute(  # type: ignore[assignment]  # typed by the schema
        f"SELECT hash, encoded FROM circle_statement WHERE circle = {CIRCLE_NUMBER}",
        (circle,),
    ).fetchall()
    return rows


def write_circle_statements(
    connection: apsw.Connection,
    circle: CircleId,
    statements: Iterable[tuple[bytes, bytes]],
) -> None:
    """Store statements of a known circle, each as hash and encoded."""
    connection.executemany(
        "INSERT OR IGNORE INTO circle_statement (circle, hash, encoded)"
        f" VALUES ({CIRCLE_NUMBER}, ?, ?)",
        [(circle, hash_, encoded) for hash_, encoded in statements],
    )


class StoredInvitation(msgspec.Struct, frozen=True):
    """A ticket that was given out."""

    circle: CircleId
    secret_hash: bytes
    uses_left: int
    """Negative if the ticket was revoked."""
    expires_ms: int
    is_admin: bool = False


def find_invitation(
    connection: apsw.Connection, circle: CircleId, secret_hash: bytes
) -> StoredInvitation | None:
    """Return a ticket of a circle, also if it is used up or expired."""
    row = connection.execute(
        "SELECT uses_left, expires_ms, is_admin FROM circle_invitation"
        f" WHERE secret_hash = ? AND circle = {CIRCLE_NUMBER}",
        (secret_hash, circle),
    ).fetchone()
    if row is None:
        return None
    uses_left, expires_ms, is_admin = row
    return StoredInvitation(circle, secret_hash, uses_left, expires_ms, bool(is_admin))


def read_open_invitations(
    connection: apsw.Connection, circle: CircleId, now_ms: int, limit: int | None
) -> list[bytes]:
    """Return the hashes of the secrets of tickets that are valid, the newest first.

    Those that are used up are among them.
    """
    rows = connection.execute(
        f"SELECT secret_hash FROM circle_invitation WHERE circle = {CIRCLE_NUMBER}"
        " AND expires_ms > ? ORDER BY expires_ms DESC LIMIT ?",
        (circle, now_ms, -1 if limit is None else limit),
    )
    return [bytes(secret_hash) for (secret_hash,) in rows]


def write_invitation(connection: apsw.Connection, invitation: StoredInvitation) -> None:
    """Store the present state of a ticket.

    A ticket that is used up stays, so that whoever uses it again is told why it fails.
    """
    connection.execute(
        "INSERT OR REPLACE INTO circle_invitation"
        " (secret_hash, circle, uses_left, expires_ms, is_admin)"
        f" VALUES (?, {CIRCLE_NUMBER}, ?, ?, ?)",
        (
            invitation.secret_hash,
            invitation.circle,
            invitation.uses_left,
            invitation.expires_ms,
            invitation.is_admin,
        ),
    )


def expire_invitations(
    connection: apsw.Connection, circle: CircleId, now_ms: int
) -> None:
    """End all tickets of a circle now. Their holders learn that they were revoked."""
    connection.execute(
        "UPDATE circle_invitation SET uses_left = -1, expires_ms = ?"
        f" WHERE circle = {CIRCLE_NUMBER} AND expires_ms > ?",
        (now_ms, circle, now_ms),
    )


def drop_expired_invitations(connection: apsw.Connection, before_ms: int) -> None:
    """Delete the tickets that expired by a time."""
    connection.execute(
        "DELETE FROM circle_invitation WHERE expires_ms <= ?", (before_ms,)
    )


def read_checked(connection: apsw.Connection, circle: CircleId) -> set[bytes]:
    """Return the ids of the posts whose embeddings this device has verified."""
    rows = connection.execute(
        f"SELECT hash FROM circle_checked WHERE circle = {CIRCLE_NUMBER}", (circle,)
    )
    return {bytes(hash_) for (hash_,) in rows}


def write_checked(
    connection: apsw.Connection, circle: CircleId, ids: Iterable[bytes]
) -> None:
    """Record that the embeddings of these posts were verified."""
    connection.executemany(
        "INSERT OR IGNORE INTO circle_checked (circle, hash)"
        f" VALUES ({CIRCLE_NUMBER}, ?)",
        [(circle, each) for each in ids],
    )


def delete_checked(
    connection: apsw.Connection, circle: CircleId, ids: Iterable[bytes]
) -> None:
    """Delete the records that these posts' embeddings were verified."""
    connection.executemany(
        f"DELETE FROM circle_checked WHERE circle = {CIRCLE_NUMBER} AND hash = ?",
        [(circle, each) for each in ids],
    )
