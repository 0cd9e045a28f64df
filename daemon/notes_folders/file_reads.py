"""Takes new and changed files into the graph, and agrees on them."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

import msgspec

from crdt.errors import RefusedError
from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import AgreedNote, content_digest
from daemon.notes_folders.agreements import Agreements
from daemon.notes_folders.changed_files import ChangedFiles
from daemon.notes_folders.graph.notes_graph import NotesGraph
from daemon.notes_folders.graph.read_note import ReadNote
from daemon.notes_folders.in_owner import in_groups
from daemon.notes_folders.note_paths import item_at
from daemon.notes_folders.notes_disk import NotesDisk
from daemon.notes_folders.planning import NodeNow, TakeFile, free_item

_SINGLE: Final = 100
_MANY: Final = 500
"""So many notes are agreed on together if all are new: each commit takes time."""
_OTHER: Final = "its thought has another file; rename this one to keep both"


class FileReads:
    """Carries out the actions that read files. All methods block."""

    def __init__(
        self,
        disk: NotesDisk,
        graph: NotesGraph,
        agreed: Agreements,
        files: ChangedFiles,
    ) -> None:
        """Read nothing yet."""
        self._disk = disk
        self._graph = graph
        self._agreed = agreed
        self._files = files
        self.refused: dict[str, str] = {}
        """Files that cannot be taken into the graph, with the reasons."""

    def take(self, actions: Sequence[TakeFile], nodes: dict[NodeKey, NodeNow]) -> None:
        """Take files into the graph; `nodes` learns of those that are made together."""
        self._look_ahead(actions)
        new = [each for each in actions if each.node not in self._agreed.notes]
        if len(new) > _SINGLE:
            self._take_many(new, nodes)
            actions = [each for each in actions if each.node in self._agreed.notes]
        for group in in_groups(actions):
            self._take(group, nodes)
        self._files.release()

    def _look_ahead(self, actions: Sequence[TakeFile]) -> None:
        """Find lines that were moved between files which are not taken together."""
        stale_saves, notes = self._graph.intake.stale_saves, self._agreed.notes
        groups = list(in_groups(actions))
        known = [each.node for each in actions if each.node in notes]
        if len(groups) <= 1 or not any(map(stale_saves.are_possible, in_groups(known))):
            return
        for group in groups:
            read = [
                msgspec.structs.replace(
                    found, agreed=notes.get(each.node) if each.node else None
                )
                for each in group
                if (found := self._files.read(each.path)) is not None
            ]
            stale_saves.look_ahead(read)

    def _take(self, actions: Sequence[TakeFile], nodes: dict[NodeKey, NodeNow]) -> None:
        read: list[ReadNote] = []
        for each in actions:
            found = self._read(each.path)
            if found is not None:
                agreed = (
                    None if each.node is None else self._agreed.notes.get(each.node)
                )
                item = (
                    "" if agreed and agreed.node in nodes else self._item(each, nodes)
                )
                read.append(msgspec.structs.replace(found, agreed=agreed, item=item))
        for file, taken in zip(read, self._graph.intake.take(read), strict=True):
            if isinstance(taken, RefusedError):
                self.refused[file.path] = str(taken)
                continue
            if not isinstance(taken, AgreedNote):
                if taken in self._agreed.notes:
                    self.refused[file.path] = _OTHER
                    continue
                self._files.add([file.path])
                self._agreed.touched.add(taken)
                if file.agreed is not None:
                    self._agreed.touched.add(file.agreed.node)
                continue
            if file.agreed is not None and file.agreed.node != taken.node:
                self._agreed.forget(file.agreed.node)
            self._agreed.unsaved.pop(taken.node, None)
            self._agreed.agree(taken)
            if taken.state:
                self._agreed.unsaved[taken.node] = taken
            self._agreed.touched.add(taken.node)

    def _read(self, path: str) -> ReadNote | None:
        found = self._files.read(path)
        if found is None:
            return None
        if (mode := self._disk.mode(path, found.mark)) is None:
            self._files.add([path])  # it has just changed again
            return None
        return msgspec.structs.replace(found, mode=mode)

    def _item(self, action: TakeFile, nodes: Mapping[NodeKey, NodeNow]) -> str:
        """Return the item for a file if it becomes a new node."""
        others = {k: e for k, e in self._agreed.notes.items() if k != action.node}
        return free_item(action.path, others, nodes)

    def _take_many(
        self, actions: Sequence[TakeFile], nodes: dict[NodeKey, NodeNow]
    ) -> None:
        """Take a folder that is new here, then see what has changed meanwhile."""
        digests: dict[str, bytes] = {}

        def files() -> Iterator[ReadNote]:
            for each in actions:
                found = self._read(each.path)
                if found is not None:
                    digests[each.path] = content_digest(found.content)
                    yield found

        faults = dict(self._graph.intake.take_many(files(), self._disk.name))
        for paths in in_groups(list(digests), _MANY):
            read = [self._files.read(path) for path in paths]
            same = [
                each
                for each in read
                if each is not None
                and content_digest(each.content) == digests[each.path]
            ]
            for agreed, node in self._graph.intake.agree(same):
                faults.pop(agreed.item, None)  # it was taken, so that was a remark
                self._agreed.agree(agreed)
                self._agreed.unsaved.pop(agreed.node, None)
                if node is not None:
                    nodes[node.key] = node
                if node is None or node.state != agreed.state:
                    self._agreed.touched.add(agreed.node)
        self.refused |= {
            path: faults[item_at(path)] for path in digests if item_at(path) in faults
        }
