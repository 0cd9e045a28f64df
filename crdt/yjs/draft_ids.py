"""Lets one draft of a body serve several edits.

An edit is first made in a draft, under `DRAFT_CLIENT`, because its client ids follow
from its bytes. The draft keeps those temporary ids, and later edits refer to them.
Rule: the result is the same, byte for byte, as with a new draft for each edit.
"""

from crdt.ids import NodeKey
from crdt.yjs.derived_clients import DRAFT_CLIENT, derive, derived_lengths
from crdt.yjs.profile import BODY
from crdt.yjs.renaming import rename


class DraftIds:
    """The derived client ids of all that was inserted into one draft."""

    def __init__(self) -> None:
        self._beginnings: list[tuple[int, int]] = []
        """(clock in the draft, derived client id), ascending."""
        self._end = 0

    def derive(self, update: bytes, key: NodeKey) -> bytes:
        """Return the next update of the draft with derived ids."""
        if self._end:
            names = {DRAFT_CLIENT: [*self._beginnings, (self._end, DRAFT_CLIENT)]}
            update = rename(update, BODY, names)[0]
        for client, length in derived_lengths(update, key):
            self._beginnings.append((self._end, client))
            self._end += length
        return derive(update, key)
