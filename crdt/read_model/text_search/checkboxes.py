"""Remembers which notes have no checkboxes.

No index has them, so each search for tasks would otherwise read all notes.
"""

import hashlib
import re
from typing import Any, Final

import apsw
import msgspec

_BOXES: Final = {
    "task-todo": re.compile(r"\[ \](?!\S)"),
    "task-done": re.compile(r"\[[^\] ]\](?!\S)"),
}
# Properties and the text of a file may have tasks, too.
_ONLY_BODIES: Final = (
    "SELECT node.id, text_hash FROM json_each(?) CROSS JOIN node ON node.id = value"
    " CROSS JOIN body ON body.node = node.id WHERE node.type != 'file'"
    r" AND NOT ifnull(metadata GLOB '*[[]?]*' OR metadata GLOB '*[[]\?]*', 0)"
)


class Checkboxes:
    """The kinds of checkbox in the texts that one reader has seen."""

    def __init__(self, connection: apsw.Connection) -> None:
        self._connection = connection
        self._seen: dict[int, tuple[bytes, str]] = {}
        """By node number: the hash of its text, and the names of its kinds."""

    def learn(self, number: int, text: str) -> bool:
        """Record the checkboxes in a node's text; return whether it has any."""
        kinds = " ".join(kind for kind, box in _BOXES.items() if box.search(text))
        if text:
            self._seen[number] = hashlib.sha256(text.encode()).digest(), kinds
        return bool(kinds)

    def lacking(self, operator: str) -> list[int]:
        """Return the numbers of the nodes known to have no task for an operator."""
        seen = {at: e for at, (e, kinds) in self._seen.items() if operator not in kinds}
        rows: list[Any] = self._connection.execute(
            _ONLY_BODIES, (msgspec.json.encode([*seen]).decode(),)
        ).fetchall()
        return [number for number, text_hash in rows if seen[number] == text_hash]
