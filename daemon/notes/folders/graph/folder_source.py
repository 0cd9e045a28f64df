"""The source of one folder: its cached notes, and the single write path to them."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from types import MappingProxyType
from typing import Any, Final

from crdt.errors import RefusedError
from crdt.graph.commands import (
    DeleteNode,
    Executable,
    MergeNode,
    PutUnlisted,
    SetOrigin,
    TakeItem,
    TrashMoved,
)
from crdt.graph.records import SHARED_STATE_KEY, Metadata
from crdt.ids import NodeKey
from crdt.merging.canvas_merge import MAX_CANVAS_BYTES, is_canvas
from crdt.merging.settings_merge import MAX_SETTINGS_BYTES
from crdt.replica.commands.outcome import Outcome
from crdt.replica.replica import Replica
from crdt.store.database import Connection
from crdt.store.sources.departures import Departure, write_departure
from crdt.store.sources.merge_bases import keep_base
from crdt.store.sources.notes_folders import (
    BaselineEntry,
    NotesFolder,
    forget_agreed,
    read_content,
    write_agreed,
)
from crdt.store.sources.replaced_contents import keep_replaced
from daemon.notes.folders.editor_paths import is_settings
from daemon.notes.folders.graph import first_meetings
from daemon.notes.folders.graph.shown_notes import ShownNotes
from daemon.notes.folders.ledger.ledger import FolderLedger
from daemon.notes.imports.changed_notes import SourceNotes
from daemon.notes.links.linker import GetLinker
from daemon.notes.links.placeholders import unneeded


class FolderSource:
    """Reads and writes a folder's nodes and baseline, in the owner thread."""

    def __init__(
        self,
        get_linker: GetLinker,
        folder: int,
        settings: NotesFolder,
        wall_ms: Callable[[], int],
        ledger: FolderLedger | None,
    ) -> None:
        """`folder` is the number of the folder in the store."""
        self.linker: Final = get_linker
        self.folder: Final = folder
        self.name: Final = settings.source
        self.shown: Final = ShownNotes(
            self.name, has_new_thoughts=settings.has_new_thoughts
        )
        self._wall_ms, self._ledger = wall_ms, ledger
        self._notes: SourceNotes | None = None

    def notes(self, replica: Replica) -> SourceNotes:
        if self._notes is None:
            self._notes = SourceNotes(self.linker(replica), self.name)
        return self._notes

    def forget_notes(self) -> None:
        """Drop the cache behind `notes`."""
        self._notes = None

    def set_apart_at(self, replica: Replica, item: str) -> None:
        """Find the node at a new file's path, and trash it if it mixes
        unrelated files.
        """
        notes = self.notes(replica)
        notes.find_untold(item)
        if (key := notes.keys().get(item)) is not None:
            first_meetings.set_apart(replica, self.name, [key], self._wall_ms())

    def content(self, replica: Replica, note: BaselineEntry) -> bytes | None:
        """Return a note's content at its last sync."""
        return replica.read_store(partial(read_content, folder=self.folder, note=note))

    def write(
        self,
        replica: Replica,
        notes: Sequence[BaselineEntry] = (),
        contents: Sequence[tuple[NodeKey, bytes]] = (),
        *,
        gone: Sequence[NodeKey] = (),
        commands: Iterable[Executable] = (),
        departures: Mapping[NodeKey, Departure] = MappingProxyType({}),
    ) -> None:
        """Write baseline entries and graph changes in one transaction.

        Raises a `RefusedError` and writes nothing if a note is refused. Otherwise its
        file would count as synced, and the node would be written over it.
        """
        asked = _with_one_state_change(commands)

        def agree(store: Any, outcomes: Sequence[Outcome | RefusedError] = ()) -> None:
            for command, outcome in zip(asked, outcomes, strict=True):
                is_needed = isinstance(command, TakeItem | PutUnlisted)
                if is_needed and isinstance(outcome, RefusedError):
                    raise outcome
            forget_agreed(store, self.folder, gone)
            self._agree(notes, contents, self._wall_ms(), store)
            for key, departure in departures.items():
                write_departure(store, key, departure, is_pending=True)

        outcomes: Sequence[Outcome | RefusedError] = ()
        if asked:
            outcomes = replica.apply(asked, self._wall_ms(), beside=agree)
        else:
            replica.write_store(agree)
        if self._ledger is not None:
            self._ledger.note(replica, dict.fromkeys(gone) | {e.node: e for e in notes})
        if not asked:
            return
        renamed = (
            e
            for e in asked
            if isinstance(e, SetOrigin | DeleteNode | TrashMoved | MergeNode)
        )
        self.notes(replica).follow([NodeKey(each.key) for each in renamed])
        unlinked = [
            key
            for each in outcomes
            if isinstance(each, Outcome)
            for key in each.unlinked
        ]
        unused = unneeded(replica, unlinked)
        if unused:
            replica.apply(unused, self._wall_ms())

    def defer(
        self,
        replica: Replica,
        note: BaselineEntry,
        contents: Sequence[tuple[NodeKey, bytes]] = (),
    ) -> None:
        """Write a baseline entry with the next commit, and not to the ledger."""
        replica.defer_write(partial(self._agree, [note], contents, self._wall_ms()))

    def _agree(
        self,
        notes: Sequence[BaselineEntry],
        contents: Sequence[tuple[NodeKey, bytes]],
        now_ms: int,
        store: Connection,
    ) -> None:
        write_agreed(store, self.folder, notes, contents)
        for each in notes:
            self._keep_former(store, each, now_ms)

    def _keep_former(
        self, store: Connection, entry: BaselineEntry, now_ms: int
    ) -> None:
        """Store the versions of a file that a later merge may need as its base."""
        planned = entry.planned
        if (is_canvas(entry.path) and entry.file.size <= MAX_CANVAS_BYTES) or (
            is_settings(entry.path) and entry.file.size <= MAX_SETTINGS_BYTES
        ):
            for state in filter(None, (entry.state, planned.node if planned else b"")):
                keep_base(store, self.folder, entry.node, state, now_ms)
        elif planned is not None and planned.digest and entry.digest:
            keep_replaced(store, self.folder, entry, now_ms)


def _with_one_state_change(commands: Iterable[Executable]) -> list[Executable]:
    """Combine the changes to the shared state node: each costs as much as the whole
    node.
    """
    fields: Metadata = {}
    joined: list[Executable] = []
    for each in commands:
        if isinstance(each, PutUnlisted) and each.key == SHARED_STATE_KEY:
            if not fields:
                joined.append(PutUnlisted(key=SHARED_STATE_KEY, metadata=fields))
            fields.update(each.metadata)
        else:
            joined.append(each)
    return joined
