"""Updates, renames and deletes nodes, so that they match their files."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import nullcontext
from typing import Final

from msgspec.structs import replace

from crdt.errors import RefusedError
from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import UNMARKED
from daemon.formats.markdown.notes import is_note
from daemon.notes.folders.apply.followup import Followup
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.disk.errors import BlockedFileError
from daemon.notes.folders.graph.file_contents import ReadNote
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.kinds.handler import (
    Handlers,
    IncomingFile,
    TakenFile,
    TakeResult,
)
from daemon.notes.folders.note_paths import kind_at
from daemon.notes.folders.plan.actions import (
    FileMoved,
    GiveItem,
    NodeRenamed,
    RemoveNode,
    TakeFile,
)
from daemon.notes.folders.plan.states import FileNow, FolderNodes, Scanned
from daemon.notes.folders.transfers import TransferPendingError
from fractality_client.messages import message_of

_OTHER: Final = "its note has another file; rename this one to keep both"
_MOVED: Final = 250
"""The number of files of a renamed folder that share a commit."""


class GraphChanges:
    """Carries out the actions that change the graph. All methods block."""

    def __init__(
        self,
        graph: FolderGraph,
        baseline: Baseline,
        nodes: FolderNodes,
        handlers: Handlers,
    ) -> None:
        self._graph = graph
        self._baseline = baseline
        self._nodes = nodes.visible
        self._handlers = handlers

    def take(self, actions: Sequence[TakeFile], files: Scanned, then: Followup) -> None:
        """Merge new and changed files into the graph."""
        for kind, handler in self._handlers.items():
            asked = (each for each in actions if kind_at(each.path) is kind)
            incoming = {each.path: each for each in self.incoming(asked, files)}
            for path, result in handler.take([*incoming.values()]):
                self._taken(incoming[path], result, then)

    def incoming(
        self, actions: Iterable[TakeFile], files: Scanned
    ) -> Iterator[IncomingFile]:
        """Yield each file together with its baseline entry and its node."""
        for each in actions:
            entry = self._baseline.entries.get(each.node) if each.node else None
            node = self._nodes.get(each.node) if each.node else None
            known = FileNow(entry.file, entry.digest) if entry else None
            if (file := files.get(each.path) or known) is not None:
                yield IncomingFile(each.path, file, each.item, entry, node)

    def remove(self, actions: Sequence[RemoveNode], then: Followup) -> None:
        """Move the nodes of deleted files to the trash."""
        entries = [self._baseline.entries[each.node] for each in actions]
        moved = {each.node: each.moved_to for each in actions}
        stale = self._graph.intake.stale_saves.loaded_digests(
            [
                ReadNote(entry.path, each.moved_to.mark, each.unread, entry)
                for each, entry in zip(actions, entries, strict=True)
                if each.moved_to and each.unread is not None
            ]
        )
        # The lines that a stale save lacks then follow it, like a late change.
        entries = [
            replace(e, digest=stale[e.node], state=b"") if e.node in stale else e
            for e in entries
        ]
        unread = {e.node: e.unread for e in actions if e.unread is not None}
        edited = self._graph.remove(entries, moved, stale, unread) if entries else ()
        for entry in entries:
            if entry.node in edited:
                then.changing.append(entry.path)
            else:
                self._baseline.forget(entry.node)
            then.nodes.add(entry.node)

    def follow_moves(
        self, actions: Sequence[FileMoved], files: Scanned, then: Followup
    ) -> None:
        """Record that files were renamed, and rename their nodes durably."""
        entries = self._baseline.entries
        # A file that only resembles a note may be an excerpt of it, so do not treat it
        # as a save from an older version.
        found = ((each.node, files[each.path]) for each in actions)
        guessed = [key for key, e in found if e and e.digest != entries[key].digest]
        self._graph.intake.stale_saves.rule_out(guessed)
        left = set[str]()
        for each in actions:
            entry = entries[each.node]
            left |= {entry.item, entry.path}
            item = each.item or (self._nodes.get(each.node) or entry).item
            file = files[each.path]
            mark = file.mark if file and file.digest == entry.digest else UNMARKED
            self._baseline.put(replace(entry, item=item, path=each.path, file=mark))
            if mark == UNMARKED:
                then.settled.append(each.path)
            then.nodes.add(each.node)
        if followed := [entries[each.node] for each in actions if each.item]:
            with_folder = {each.node for each in actions if each.with_folder}
            # Parts let other devices begin early. But if files take each other's paths,
            # a crash between two parts would leave two entries with one path.
            taken = {at for each in followed for at in (each.item, each.path)}
            is_plain = len(with_folder) == len(followed) and taken.isdisjoint(left)
            parts = self._graph.in_parts(followed, _MOVED) if is_plain else [followed]
            intake = self._graph.intake
            with intake.deferring_links() if len(parts) > 1 else nullcontext():
                for part in parts:
                    self._graph.rename(part, self._nodes, with_folder)

    def pair(
        self, given: Sequence[GiveItem], renamed: Sequence[NodeRenamed], then: Followup
    ) -> None:
        """Assign distinct paths to clashing nodes, and move the baseline entries of
        `renamed` nodes to their new keys.
        """
        self._graph.give_items(given)
        then.nodes |= {key for each in given for key in (each.node, each.first) if key}
        for each in renamed:
            before = self._baseline.entries[each.node]
            entry = self._graph.rename_node(before, each.to, each.item)
            self._baseline.forget(each.node)
            self._baseline.put(entry, is_stored=True)
            then.nodes |= {each.node, each.to}
        then.nodes |= self.name_anew([each.to for each in renamed])

    def name_anew(self, renamed: Collection[NodeKey]) -> set[NodeKey]:
        """Invalidate and return the notes whose properties may name renamed files."""
        outdated = set[NodeKey]()
        for key in self._graph.linking(renamed):
            entry, node = self._baseline.entries.get(key), self._nodes.get(key)
            if entry and is_note(entry.path) and (not node or node.may_name_others):
                self._baseline.put(replace(entry, state=b""))
                outdated.add(key)
        return outdated

    def _taken(self, file: IncomingFile, result: TakeResult, then: Followup) -> None:
        known = file.entry.node if file.entry else file.node.key if file.node else None
        match result:
            case TakenFile(entry=entry):
                if file.entry is not None and file.entry.node != entry.node:
                    self._baseline.forget(file.entry.node)
                self._baseline.put(entry, is_stored=result.is_stored)
                then.nodes.update(filter(None, (entry.node, known)))
            case TransferPendingError():
                then.left_out[file.path] = None
                then.pending |= {known: file.path} if known else {}
            case BlockedFileError() | RefusedError():
                then.left_out[file.path] = message_of(result)
            case str() if file.entry and result in self._baseline.entries:
                then.left_out[file.path] = _OTHER
            case str():
                if file.entry is not None and not is_note(file.path):
                    self._baseline.forget(file.entry.node)  # pair it again later
                then.changing.append(file.path)
                then.nodes.update(filter(None, (result, known)))
            case _:
                then.changing.append(file.path)
                then.nodes.update([known] if known else [])
