"""Keeps a mirror away from the notes that its folder ignores.

Rules of this file:

1. An ignored file is neither read, written, moved nor removed. What was agreed on it
   stays, so that both sides are merged when it is no longer ignored.
2. Ignoring deletes nothing, not even later: if one side of a note is gone by then, it
   comes back from the other one.
3. A note that gets an ignored name elsewhere keeps its name here. One that leaves such
   a name gets a new file.
"""

from collections.abc import Iterable, Mapping, Sequence

from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import IGNORED, UNMARKED
from daemon.notes_folders.agreements import Agreements, changed
from daemon.notes_folders.changed_files import ChangedFiles
from daemon.notes_folders.notes_disk import NotesDisk
from daemon.notes_folders.planning import (
    FileNow,
    MoveFile,
    NodeNow,
    NoteAction,
    RemoveFile,
    RemoveNode,
    WriteFile,
)


class IgnoredNotes:
    """Applies the ignore rules of one folder to what a mirror plans."""

    def __init__(
        self, disk: NotesDisk, agreed: Agreements, files: ChangedFiles
    ) -> None:
        """Change nothing yet."""
        self._disk = disk
        self._agreed = agreed
        self._files = files

    def __contains__(self, path: str) -> bool:
        """Whether a file is ignored."""
        return self._disk.ignore.rules.ignores(path)

    def mark(self) -> None:
        """Store which known notes are ignored: the rules may change during a stop."""
        for each in [*self._agreed.notes.values()]:
            if each.path in self and each.file != IGNORED:
                self._agreed.note(changed(each, file=IGNORED))
        self._agreed.save()

    def allowed(
        self,
        actions: Sequence[NoteAction],
        files: Mapping[str, FileNow | None],
        nodes: Mapping[NodeKey, NodeNow],
    ) -> list[NoteAction]:
        """Return what may be done of a plan for these files."""
        known = len(self._agreed.notes)
        allowed = [e for each in actions for e in self._allowed(each, nodes)]
        if len(self._agreed.notes) < known:
            self._agreed.save()  # before other notes get these paths
        for path, file in files.items():
            key = self._agreed.paths.get(path)
            agreed = None if key is None else self._agreed.notes[key]
            if file and agreed and agreed.file == IGNORED and key in nodes:
                self._agreed.note(changed(agreed, file=UNMARKED))
        return allowed

    def _allowed(
        self, action: NoteAction, nodes: Mapping[NodeKey, NodeNow]
    ) -> Iterable[NoteAction]:
        key = action.node
        agreed = None if key is None else self._agreed.notes.get(key)
        node = None if key is None else nodes.get(key)
        if agreed is None:
            is_new = isinstance(action, WriteFile) and node is not None
            return () if is_new and self._is_for_ignored(action, node) else (action,)
        if agreed.path in self:
            if isinstance(action, MoveFile) and not self._is_for_ignored(action, node):
                self._part(agreed.node)
            return ()
        if isinstance(action, RemoveFile | RemoveNode) and agreed.file == IGNORED:
            self._files.add_settled({agreed.path: self._disk.mark(agreed.path)})
            self._part(agreed.node)
            return ()
        if isinstance(action, MoveFile) and node and self._is_for_ignored(action, node):
            if agreed.item != node.item:
                self._agreed.note(changed(agreed, item=node.item))
            is_same = node.state == agreed.state
            return () if is_same else (WriteFile(node.key, agreed.path),)
        return (action,)

    def _is_for_ignored(self, action: NoteAction, node: NodeNow | None) -> bool:
        """Whether an action would give a note an ignored name."""
        return isinstance(action, WriteFile | MoveFile) and (
            action.path in self or (node is not None and node.item in self)
        )

    def _part(self, key: NodeKey) -> None:
        """Let the file and the node of a note each be new to the other side."""
        self._agreed.forget(key)
        self._agreed.touched.add(key)
