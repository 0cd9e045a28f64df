"""Stores whether all notes were read by the present rules for labels and links."""

from typing import Final, Literal

import apsw
import msgspec

_SETTING: Final = "note rules"


class NoteRules(msgspec.Struct, frozen=True):
    """The rules by which a store's notes were read."""

    applied: Literal["legacy", "present"] | None = None
    """The rules last applied to all notes. None also means the legacy ones."""
    is_mixed: bool = False
    """Whether some notes were read by the legacy rules since."""
    was_migrated: bool = False
    """Whether this store had notes that were read by the legacy rules."""

    @property
    def is_current(self) -> bool:
        return self.applied == "present" and not self.is_mixed


def read_note_rules(connection: apsw.Connection) -> NoteRules:
    query = "SELECT value FROM setting WHERE name = ?"
    stored = connection.execute(query, (_SETTING,)).get
    return msgspec.msgpack.decode(stored, type=NoteRules) if stored else NoteRules()


def write_note_rules(connection: apsw.Connection, rules: NoteRules) -> None:
    """Store the rules by which the notes were read, in the caller's transaction."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (_SETTING, msgspec.msgpack.encode(rules)),
    )
