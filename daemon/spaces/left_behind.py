"""Reports what did not simply follow when a note moved to another space.

That is the hidden side of a conflict, an edit of this device that a member's move took
away, and the notes that `duplicates` finds.
"""

from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from posixpath import basename
from typing import Final

from crdt.errors import StoreError
from crdt.graph.moves import PERSONAL, NoteRef
from crdt.graph.origin import Origin, device_tag, forwarded_from, item_in, moved_to
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.conflicts import moved_with_conflicts
from crdt.read_model.graph_view import body_text
from crdt.read_model.moved_notes import with_late_changes
from crdt.read_model.origins import read_origins
from crdt.read_model.past.node_past import WEEK_MS
from crdt.replica.replica import Replica
from crdt.store.change_feed import LAST_SEQUENCE
from crdt.store.sources.departures import read_departure
from daemon.spaces.duplicates import Duplicates, edited_while_moved
from daemon.spaces.late_changes import LateChanges
from daemon.spaces.moved_conflicts import NodeWithText, has_hidden_sides
from daemon.spaces.open_space import RunningSpace
from daemon.system.attention import Attention
from fractality_client.messages import Message
from fractality_client.platform import quote

_HIDDEN: Final = Message(
    "attention.conflict_not_shared",
    "a conflict of this note has text that its file lacks, and that was not shared",
)
_FORWARDED: Final = Message(
    "attention.edit_moved_out",
    "a member moved it out of this space while you edited it. Your edit went with it",
)


class NotesLeftBehind:
    """Finds the notes of one space that need attention after a move."""

    def __init__(self, changes: LateChanges, duplicates: Duplicates) -> None:
        self._changes, self._duplicates = changes, duplicates
        self._events = -1
        self._with_hidden_sides: list[Node] = []
        self._sequence: int | None = None
        """The last position read in the feed of changes."""
        self._nodes: list[Node] = []
        """The moved notes that are visible again, or whose edits were forwarded."""
        self._namesakes: tuple[object, dict[str, str]] = None, {}
        """A cache key, and the paths that other spaces have for some file names."""

    async def attention(self, space: RunningSpace) -> list[Attention]:
        found: list[Attention] = []
        name = space.space if space.owner.replica.is_shared else PERSONAL
        with suppress(StoreError, RuntimeError):  # a space closes, and takes no work
            if (events := space.owner.replica.totals.events) != self._events:
                await space.owner.run(self._read)
                self._events = events
            if self._with_hidden_sides:  # a successor is stored without an event
                found += await space.owner.run(partial(self._hidden_conflicts, name))
            await self._changes.records.read()
            found += await self._unrecorded(name)
            found += await self._duplicates.attention(name)
        return [*found, *self._forwarded(name, space)]

    def _read(self, replica: Replica) -> None:
        """Update the moved notes with late changes, and those with hidden sides."""
        after, known = self._sequence, [each.key for each in self._nodes]
        self._nodes = replica.read_store(
            lambda store: with_late_changes(store, after, known)
        )
        self._sequence = replica.read_store(lambda e: e.execute(LAST_SEQUENCE).get)
        self._with_hidden_sides = [
            node
            for node in replica.read_store(moved_with_conflicts)
            if has_hidden_sides(NodeWithText(node, body_text(replica, node.key)))
        ]

    def _hidden_conflicts(self, space: str, replica: Replica) -> list[Attention]:
        """Return a notice for each conflict whose hidden side stayed behind."""
        return [
            _hidden_conflict(space, node.key, item_in(node.metadata) or node.key)
            for node in self._with_hidden_sides
            if _has_new_readers(replica, space, node)
        ]

    async def _unrecorded(self, space: str) -> list[Attention]:
        """Return a notice for each moved note that is visible beside a namesake in
        another space, and whose move has no record.
        """
        graph = self._changes.records.graph
        paths = [
            path
            for node in self._nodes
            if node.deleted_ms is None and (path := item_in(node.metadata))
            if not graph.moves_of(NoteRef.of(space, node))
        ]
        namesakes = await self._find_namesakes(space, paths)
        pairs = ((each, namesakes.get(basename(each))) for each in paths)
        return [edited_while_moved(path, to) for path, to in pairs if to]

    def _forwarded(self, name: str, space: RunningSpace) -> Iterator[Attention]:
        """Yield a notice for each edit of this device that another member took away."""
        device, since_ms = device_tag(space.identity.device), space.wall_ms() - WEEK_MS
        for node in self._nodes:
            is_recent = moved_to(node) is not None and node.updated_ms > since_ms
            is_own_move = self._changes.records.graph.moves_of(NoteRef.of(name, node))
            if is_recent and device in forwarded_from(node) and not is_own_move:
                fix = Message(
                    "attention.edit_moved_out.fix",
                    "The trash has the note with your edit. To bring it back for all"
                    " members: 'fractality restore-node {key} --space {space}'.",
                    key=quote(node.key),
                    space=space.space,
                )
                path = item_in(node.metadata) or node.key
                yield Attention("notice", "conflict", path, _FORWARDED, fix)

    async def _find_namesakes(self, space: str, paths: list[str]) -> dict[str, str]:
        """Return the other spaces' paths of files with the names of `paths`.

        If a move has no record of its successor, only the name hints at that.
        """
        others = [each for name, each in self._changes.spaces.items() if name != space]
        folders = [(each, e) for each in others for e in each.notes_folders.reports()]
        state, names = (paths, [e.notes for _, e in folders]), {*map(basename, paths)}
        if state != self._namesakes[0]:
            self._namesakes = (
                state,
                {
                    basename(origin.item): origin.item
                    for each, folder in (folders if paths else ())
                    for _, origin in await each.owner.run(
                        partial(_origins, folder.source)
                    )
                    if basename(origin.item) in names
                },
            )
        return self._namesakes[1]


def _origins(source: str, replica: Replica) -> list[tuple[NodeKey, Origin]]:
    return replica.read_store(partial(read_origins, source=source))


def _has_new_readers(replica: Replica, space: str, node: Node) -> bool:
    """Whether a note has moved from a space to another, shared one."""
    if space == PERSONAL:
        return bool(moved_to(node))
    departure = replica.read_store(partial(read_departure, key=node.key))
    target = None if departure is None else departure.target
    return target is not None and target.space not in (PERSONAL, space)


def _hidden_conflict(space: str, key: NodeKey, path: str) -> Attention:
    fix = Message(
        "attention.conflict_not_shared.fix",
        "To see it: 'fractality restore-node {key}'. Or erase the note in the trash.",
        key=quote(key) if space == PERSONAL else f"{quote(key)} --space {space}",
    )
    return Attention("notice", "conflict", path, _HIDDEN, fix)
