"""Reports text that stayed behind when its note moved to another space.

Rule: only the text that a file shows moves with it. An edit from another computer
revives the note in its former space, and the hidden side of a conflict stays in the
trash. Both are listed until the person deals with them.
"""

from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from posixpath import basename
from typing import Final

from crdt.errors import StoreError
from crdt.graph.origin import Origin, item_in, moved_to
from crdt.ids import NodeKey
from crdt.read_model.conflicts import moved_with_conflicts
from crdt.read_model.graph_view import body_text
from crdt.read_model.origins import read_origins, revived_after_move
from crdt.replica.replica import Replica
from crdt.store.change_feed import LAST_SEQUENCE
from daemon.spaces.moved_conflicts import NodeWithText, has_hidden_sides
from daemon.spaces.open_space import RunningSpace
from daemon.system.attention import Attention
from fractality_client.messages import Message
from fractality_client.platform import quote

_EDITED: Final = Message(
    "attention.edited_while_moved",
    "it was changed while it was moved to another space, so both spaces have it",
)
_EDITED_FIX: Final = Message(
    "attention.edited_while_moved.fix",
    "Copy what belongs into the moved note. Then delete or rename this one.",
)
_HIDDEN: Final = Message(
    "attention.conflict_not_shared",
    "a conflict of this note has text that its file lacks, and that was not shared",
)


class NotesLeftBehind:
    """Finds notes whose edits or conflicts did not move with them to another space."""

    def __init__(self) -> None:
        self._events = -1
        self._hidden: list[Attention] = []
        self._sequence: int | None = None
        """The last position read in the feed of changes."""
        self._revived: dict[NodeKey, str] = {}
        self._doubled: tuple[object, list[str]] = None, []
        """A cache key, and the revived notes whose file names another space has."""

    async def attention(
        self, space: RunningSpace, others: Sequence[RunningSpace]
    ) -> list[Attention]:
        counts = [e.notes for each in others for e in each.notes_folders.reports()]
        with suppress(StoreError, RuntimeError):  # a space closes, and takes no work
            if (events := space.owner.replica.totals.events) != self._events:
                self._hidden = await space.owner.run(self._read)
                self._events = events
            state = [*self._revived.values()], counts
            if state != self._doubled[0]:
                names = await _file_names(others) if self._revived else ()
                self._doubled = state, [e for e in state[0] if basename(e) in names]
        return self._hidden + [
            Attention("notice", "conflict", each, _EDITED, _EDITED_FIX)
            for each in self._doubled[1]
        ]

    def _read(self, replica: Replica) -> list[Attention]:
        """Update the moved notes that an edit revived; return the conflicts that stayed
        behind.
        """
        after, known = self._sequence, [*self._revived]
        self._revived = replica.read_store(
            lambda store: revived_after_move(store, after, known)
        )
        self._sequence = replica.read_store(lambda e: e.execute(LAST_SEQUENCE).get)
        return [
            _hidden_conflict(node.key, item_in(node.metadata) or node.key)
            for node in replica.read_store(moved_with_conflicts)
            if moved_to(node)
            if has_hidden_sides(NodeWithText(node, body_text(replica, node.key)))
        ]


async def _file_names(spaces: Sequence[RunningSpace]) -> set[str]:
    """Return the names of the files that this device syncs with some spaces."""
    return {
        basename(origin.item)
        for space in spaces
        for folder in space.notes_folders.reports()
        for _, origin in await space.owner.run(partial(_origins, folder.source))
    }


def _origins(source: str, replica: Replica) -> list[tuple[NodeKey, Origin]]:
    return replica.read_store(partial(read_origins, source=source))


def _hidden_conflict(key: NodeKey, path: str) -> Attention:
    fix = Message(
        "attention.conflict_not_shared.fix",
        "To see it: 'fractality restore-node {key}'. Or erase the note in the trash.",
        key=quote(key),
    )
    return Attention("notice", "conflict", path, _HIDDEN, fix)
