"""Remembers which notes have no checkboxes.

No index has them, so each search for tasks would otherwise read all notes.
"""

import hashlib
import re
from collections.abc import Collection
from typing import Final

import apsw

from crdt.index.graph_index import GraphIndex
from crdt.store.bodies import body_hashes

_BOXES: Final = {
    "task-todo": re.compile(r"\[ \](?!\S)"),
    "task-done": re.compile(r"\[[^\] ]\](?!\S)"),
}
_ELSEWHERE: Final = (
    "SELECT id FROM node WHERE has_body AND"
    r" (type = 'file' OR metadata GLOB '*[[]?]*' OR metadata GLOB '*[[]\?]*')"
)


class Checkboxes:
    """The kinds of checkbox in the texts that searches have read."""

    def __init__(self, connection: apsw.Connection, index: GraphIndex) -> None:
        self._connection = connection
        self._seen = index.checkboxes

    def learn(self, number: int, text: str) -> bool:
        """Record the checkboxes in a node's text; return whether it has any."""
        kinds = " ".join(kind for kind, box in _BOXES.items() if box.search(text))
        if text:
            self._seen[number] = hashlib.sha256(text.encode()).digest(), kinds
        return bool(kinds)

    def lacking(self, operators: Collection[str]) -> set[int]:
        """Return the nodes whose texts are known to have no task for any operator."""
        seen = {
            number: text_hash
            for number, (text_hash, kinds) in self._seen.copy().items()
            if not (kinds and any(each in kinds for each in operators))
        }
        return {
            at for at, _ in seen.items() & body_hashes(self._connection, seen).items()
        }

    def elsewhere(self) -> set[int]:
        """Return the nodes with a text whose properties or file may have tasks, too."""
        return {number for (number,) in self._connection.execute(_ELSEWHERE)}
