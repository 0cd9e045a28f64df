"""Stores by which rules this device reads notes: those of 0.5.0, or today's."""

from typing import Final, Literal

import apsw
import msgspec

from crdt.ids import DeviceId

_SETTING: Final = "note rules"
_FIRST: Final = 0, 6


class NoteRules(msgspec.Struct, frozen=True):
    """The progress of the upgrade from the note parsing rules of 0.5.0 to today's."""

    seen: dict[DeviceId, bool] = {}
    """Whether each known device parses notes by the rules of 0.6.0 and later."""
    waiting: list[DeviceId] = []
    """The devices that are not known to have the present rules."""
    applied: Literal["legacy", "present"] | None = None
    """The parsing rules last applied to all notes; None if only 0.5.0 has read them."""
    is_mixed: bool = False
    """Whether some notes were read by the legacy rules since."""
    is_listed: bool = False
    """Whether the graph records that this device has today's note parsing rules."""


def is_upgraded(version: str, since: tuple[int, int] = _FIRST) -> bool:
    """Whether a version of the program has the rules that came with release `since`."""
    numbers = [int(each) for each in version.split(".")[:2] if each.isdecimal()]
    return tuple(numbers) >= since


def read_note_rules(connection: apsw.Connection) -> NoteRules | None:
    """Return the state of the note parsing upgrade; None before 0.6.0's first start."""
    query = "SELECT value FROM setting WHERE name = ?"
    row = connection.execute(query, (_SETTING,)).fetchone()
    return None if row is None else msgspec.msgpack.decode(row[0], type=NoteRules)


def write_note_rules(connection: apsw.Connection, rules: NoteRules) -> None:
    """Store the state of the note parsing upgrade, in the caller's transaction."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (_SETTING, msgspec.msgpack.encode(rules)),
    )


def write_version(connection: apsw.Connection, device: DeviceId, version: str) -> None:
    """Store the release a device reported in pairing, in the caller's transaction."""
    rules = read_note_rules(connection) or NoteRules()
    seen = {**rules.seen, device: is_upgraded(version)}
    write_note_rules(connection, msgspec.structs.replace(rules, seen=seen))
