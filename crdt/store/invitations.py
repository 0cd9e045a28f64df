"""Stores the invitations to shared spaces that last for days, at both of their ends.

They belong to one device, so backups leave them out.
"""

from collections.abc import Sequence
from typing import Final

import apsw
import msgspec

from crdt.confidential import Confidential
from crdt.roster.statement_kinds import Role

_ISSUED: Final = "device only: invitations"
_ACCEPTED: Final = "device only: accepted invitations"


class IssuedInvitation(Confidential, frozen=True, array_like=True):
    """An invitation that this device gave to a person."""

    secret: bytes
    member: str
    role: Role
    expires_ms: int
    devices: tuple[int, int]
    """How many present and removed devices that member had at the time."""


class AcceptedInvitation(Confidential, frozen=True, array_like=True):
    """An invitation that the person has accepted, and that waits for its inviter."""

    text: str
    device: str | None
    """The name that the person chose for this device."""


def read_issued(connection: apsw.Connection) -> list[IssuedInvitation]:
    return msgspec.json.decode(_read(connection, _ISSUED), type=list[IssuedInvitation])


def write_issued(
    connection: apsw.Connection, issued: Sequence[IssuedInvitation]
) -> None:
    """Replace the issued invitations, in the caller's transaction."""
    _write(connection, _ISSUED, issued)


def read_accepted(connection: apsw.Connection) -> list[AcceptedInvitation]:
    stored = _read(connection, _ACCEPTED)
    return msgspec.json.decode(stored, type=list[AcceptedInvitation])


def write_accepted(
    connection: apsw.Connection, accepted: Sequence[AcceptedInvitation]
) -> None:
    """Replace the accepted invitations, in the caller's transaction."""
    _write(connection, _ACCEPTED, accepted)


def _read(connection: apsw.Connection, name: str) -> bytes:
    query = "SELECT value FROM setting WHERE name = ?"
    return bytes(connection.execute(query, (name,)).get or b"[]")


def _write(connection: apsw.Connection, name: str, values: Sequence[object]) -> None:
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (name, msgspec.json.encode(values)),
    )
