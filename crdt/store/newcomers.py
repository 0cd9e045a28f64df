"""Stores which envelopes are withheld from the new members of a shared space.

Envelopes hold every edit, also of what was removed since; a checkpoint holds only the
present state. Rule: once a device knows of a new member, it gives the envelopes that it
had until then only to devices that have their keys, as it does those of earlier epochs
that arrive later. The member, relays and transfer folders get a checkpoint instead.
"""

from typing import Final

import apsw
import msgspec

from crdt.ids import DeviceId

_WITHHELD: Final = "withheld envelopes"
_AWAITS_MEMBER: Final = "device only: awaits a member"


class WithheldEnvelopes(msgspec.Struct, frozen=True):
    """The envelopes that were here when this device learned of the newest member."""

    vector: dict[DeviceId, int] = {}
    invited: dict[DeviceId, int] = {}
    """The envelopes that this device has to clear from the relays."""
    epoch: bytes = b""
    """The id of the present epoch when `invited` was set."""


def read_withheld(connection: apsw.Connection) -> WithheldEnvelopes:
    """Return the envelopes that this device does not pass on."""
    query = "SELECT value FROM setting WHERE name = ?"
    value = connection.execute(query, (_WITHHELD,)).get
    if value is None:
        return WithheldEnvelopes()
    return msgspec.msgpack.decode(value, type=WithheldEnvelopes)


def write_withheld(connection: apsw.Connection, withheld: WithheldEnvelopes) -> None:
    """Store which envelopes are withheld, in the caller's transaction."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (_WITHHELD, msgspec.msgpack.encode(withheld)),
    )


def read_awaits_member(connection: apsw.Connection) -> bool:
    """Whether this device was invited, and has not synced with a member's device yet.

    Until then it takes nothing from relays and folders: they may have earlier texts.
    """
    query = "SELECT 1 FROM setting WHERE name = ?"
    return connection.execute(query, (_AWAITS_MEMBER,)).fetchone() is not None


def write_awaits_member(connection: apsw.Connection, *, awaits: bool) -> None:
    """Store if the first sync with a member is due, in the caller's transaction."""
    connection.execute(
        "INSERT OR IGNORE INTO setting (name, value) VALUES (?, x'')"
        if awaits
        else "DELETE FROM setting WHERE name = ?",
        (_AWAITS_MEMBER,),
    )
