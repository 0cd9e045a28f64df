"""Writes, moves and removes files, so that they match their nodes.

Rules of this file:

1. Write-ahead: the intended change of a file is stored before it is made. So after a
   crash at any point, it is known which side has changed since.
2. A file that cannot be written does not affect the others. It is reported, and retried
   at each full scan.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from posixpath import dirname
from typing import Final

from msgspec.structs import replace

from crdt.errors import FractalityError
from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import (
    UNMARKED,
    BaselineEntry,
    FileMark,
    PlannedWrite,
)
from daemon.formats.markdown.notes import is_note
from daemon.notes.folders.apply.followup import Followup
from daemon.notes.folders.apply.permissions import Permissions
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.disk.errors import (
    NAME_REFUSED,
    BlockedFileError,
    NameRefusedError,
    NoteChangedError,
)
from daemon.notes.folders.disk.flush_group import MOST_FILES, FlushGroup
from daemon.notes.folders.graph.file_contents import RenderedFile
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.graph.node_modes import NEW_FILE
from daemon.notes.folders.in_owner import in_groups
from daemon.notes.folders.kinds.handler import Handlers
from daemon.notes.folders.note_paths import item_at, kind_at, next_path
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.plan.actions import MoveFile, RemoveFile, WriteFile
from daemon.notes.folders.plan.states import FolderNodes
from daemon.notes.folders.transfers import TransferPendingError
from fractality_client.messages import message_of


class DiskChanges:
    """Carries out the actions that change files. All methods block."""

    def __init__(
        self,
        disk: NotesDisk,
        graph: FolderGraph,
        baseline: Baseline,
        handlers: Handlers,
    ) -> None:
        self._disk = disk
        self._graph = graph
        self._baseline = baseline
        self._handlers = handlers
        self.permissions: Final = Permissions(disk, graph.intake.modes)
        self.refused: dict[str, NodeKey] = {}
        """The paths whose names the file system rejected, each with its node."""
        self.blocked: dict[NodeKey, tuple[str, str]] = {}
        """The path of each file that cannot be updated, and the reason, by node."""

    def try_again(self) -> set[NodeKey]:
        """Return the nodes whose files were blocked, or whose folder has a new mode."""
        refused, self.refused = self.refused.values(), {}
        folders = self.permissions.changed_folders()
        paths = self._baseline.paths if folders else {}
        return {
            *(key for path, key in paths.items() if dirname(path) in folders),
            *refused,
            *self.blocked,
            *self._baseline.keys_at(self.permissions.failed),
        }

    def after_kill(self, entry: BaselineEntry) -> BaselineEntry | None:
        """Return the baseline entry, resolving a write that a crash interrupted."""
        planned = entry.planned
        if planned is None:
            return entry
        entry = replace(entry, planned=None)
        try:
            is_done = self._disk.is_done(planned, entry.path, entry.digest)
        except BlockedFileError:
            is_done = False
        if is_done and planned.digest:
            return replace(
                entry, digest=planned.digest, state=planned.node, file=UNMARKED
            )
        return self._unplanned(replace(entry, digest=b"") if is_done else entry)

    def move(
        self, actions: Sequence[MoveFile], nodes: FolderNodes, then: Followup
    ) -> None:
        """Move files to the new paths of their nodes, storing the baseline first."""
        entries = self._baseline.entries
        moved = [(entries[e.node], nodes.visible[e.node].item) for e in actions]
        self._graph.mend_links([each for each in moved if is_note(each[1])])
        for entry, item in moved:
            self._baseline.put(replace(entry, item=item), is_stored=True)
        self._graph.save([entries[each.node] for each in actions])
        for each in actions:
            entry = entries[each.node]
            to = next_path(entry.path, self._disk.spelt(each.path), self._disk.has)
            if self._waits(each.node, to, then):
                continue
            try:
                self._disk.check_reachable(entry.path)
                is_same = entry.file.proves(self._disk.mark(entry.path))
                expected = entry.file if is_same else self._expected(entry)
                self._disk.move(entry.path, to, expected)
            except NoteChangedError as error:
                self._failed(error, entry, then, entry.path, to)
            except NameRefusedError as error:
                self._failed(error, entry, then, to)
            else:
                mark = self._disk.mark(to)
                if is_same and mark is not None and entry.file.is_renamed(mark):
                    entry = replace(entry, file=mark)
                self._baseline.put(replace(entry, path=to))
                then.replan.add(each.node)

    def remove(self, actions: Sequence[RemoveFile], then: Followup) -> None:
        """Remove the files of deleted nodes."""
        asides: dict[str, BaselineEntry] = {}
        for each in actions:
            entry = self._baseline.entries[each.node]
            try:
                self._disk.check_reachable(entry.path)
                self._disk.check_closed(entry.path)
                asides[self._disk.aside(entry.path)] = entry
            except BlockedFileError as error:
                self._failed(error, entry, then, entry.path)
        self._graph.save(
            [replace(e, planned=PlannedWrite(at, b"", b"")) for at, e in asides.items()]
        )
        for aside, entry in asides.items():
            try:
                self._disk.remove(entry.path, self._expected(entry), aside)
            except NoteChangedError as error:
                self._baseline.put(entry)
                self._failed(error, entry, then, entry.path)
            else:
                self._baseline.forget(entry.node)
                then.nodes.add(entry.node)

    def write(
        self, actions: Sequence[WriteFile], nodes: FolderNodes, then: Followup
    ) -> None:
        """Write nodes into their files."""
        for kind, handler in self._handlers.items():
            asked = {each.node: each for each in actions if kind_at(each.path) is kind}
            for group in in_groups([nodes.visible[key] for key in sorted(asked)]):
                placing = [
                    each
                    for some in in_groups(handler.render(group), MOST_FILES)
                    for each in self._prepare_all(some, asked, then)
                ]
                texts = [
                    (e.now.key, e.content) for _, e in placing if e.content is not None
                ]
                self._graph.writes.announce([entry for entry, _ in placing], texts)
                for entry, file in placing:
                    self._place(entry, then)
                    if file.now != nodes.visible[entry.node]:
                        then.nodes.add(entry.node)

    def follow_modes(self, keys: Iterable[NodeKey], nodes: FolderNodes) -> None:
        """Sync permission bits between these nodes and their files."""
        entries, is_urgent = self._baseline.entries, False
        known = [entries[key] for key in keys if key in entries]
        for key, modes in self.permissions.compare(known, nodes).items():
            is_urgent |= modes != (entries[key].modes or NEW_FILE)
            self._baseline.put(replace(entries[key], modes=modes))
        if is_urgent:  # else a crash would hide which side changed
            self._graph.record(self._baseline)

    def _expected(self, entry: BaselineEntry) -> bytes | FileMark:
        return self._handlers[kind_at(entry.path)].expected(entry)

    def _prepare_all(
        self,
        files: Sequence[RenderedFile],
        asked: Mapping[NodeKey, WriteFile],
        then: Followup,
    ) -> Iterator[tuple[BaselineEntry, RenderedFile]]:
        with FlushGroup() as group:
            prepared = [self._prepare(e, asked[e.now.key], group, then) for e in files]
            failed = self._disk.flush(group)
        for entry, file in zip(prepared, files, strict=True):
            if entry is None or entry.planned is None:
                continue
            temporary = entry.planned.temporary
            if temporary in failed:
                self._failed(failed[temporary], entry, then, entry.path)
            else:
                self._disk.date(temporary, entry.path, file.time_ms)
                yield entry, file

    def _prepare(
        self, file: RenderedFile, action: WriteFile, group: FlushGroup, then: Followup
    ) -> BaselineEntry | None:
        """Write a node's temporary file, if needed; return its planned entry."""
        key, now = action.node, file.now
        known = self._baseline.entries.get(key)
        path = known.path if known else self._disk.spelt(action.path)
        if self._waits(key, path, then):
            return None
        entry = known or BaselineEntry(key, now.item, path, UNMARKED, b"", b"")
        if action.is_gone:
            entry = replace(entry, digest=b"")
        if file.digest == entry.digest and self._disk.mark(path) is not None:
            self._baseline.put(replace(entry, state=now.state))
            return None
        try:
            self._disk.check_reachable(path, is_new=known is None)
            temporary = self._handlers[kind_at(path)].prepare(path, file, group)
        except TransferPendingError:
            then.pending[key] = path
            return None
        except (NameRefusedError, BlockedFileError) as error:
            self._failed(error, entry, then, path)
            return None
        if not entry.digest:
            entry = replace(entry, modes=self.permissions.written(temporary, now.mode))
        return replace(entry, planned=PlannedWrite(temporary, file.digest, now.state))

    def _waits(self, key: NodeKey, path: str, then: Followup) -> bool:
        """Whether the path still belongs to another entry; if so, plan again later.

        The disk may not show this, if that entry's file has just been renamed.
        """
        is_taken = self._baseline.paths.get(path, key) != key
        if is_taken:
            then.nodes.add(key)
        return is_taken

    def _place(self, entry: BaselineEntry, then: Followup) -> None:
        """Move a temporary file into place, unless the file there has changed."""
        planned = entry.planned
        if planned is None:
            return
        expected = self._expected(entry) if entry.digest else None
        entry = replace(entry, planned=None)
        try:
            mark = self._disk.place(planned.temporary, entry.path, expected)
        except (NoteChangedError, NameRefusedError) as error:
            self._unplanned(entry)
            self._disk.discard(planned.temporary)
            self._failed(error, entry, then, entry.path)
            return
        entry = replace(entry, file=mark, digest=planned.digest, state=planned.node)
        self._baseline.put(entry)
        self._graph.writes.finish(entry)
        then.replan.add(entry.node)

    def _unplanned(self, entry: BaselineEntry) -> BaselineEntry | None:
        """Store that a planned write is cancelled; return the entry if a file exists.

        The temporary file must be removed only afterwards, when recovery no longer
        needs it.
        """
        self._graph.writes.cancel(entry)
        return entry if entry.digest else None

    def _failed(
        self, error: FractalityError, entry: BaselineEntry, then: Followup, *paths: str
    ) -> None:
        """Handle a failed change: block the file, rescan it, or try another path."""
        key = entry.node
        if isinstance(error, BlockedFileError):
            self.blocked[key] = paths[0], message_of(error)
            return
        if isinstance(error, NoteChangedError):
            then.changing += paths
            then.must_walk = True
        elif item_at(paths[0]) in self.refused:
            self.blocked[key] = entry.item, NAME_REFUSED
            return
        else:
            self.refused[item_at(paths[0])] = key
        then.nodes.add(key)
