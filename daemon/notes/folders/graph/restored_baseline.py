"""Decides what is left of a folder's baseline that was restored from a backup.

The files may have synced on after the backup, so any entry may be outdated. Rules:

1. Only in the very folder that was backed up is a missing file a deleted one. Not
   every backup says which that was.
2. That holds only for a space that syncs with other devices. Whoever has no other one
   restores a backup to get files back.
3. A later version of a note is the base of its file only if the file has each of its
   changes since the backup. Else a merge could delete lines that the file never had.
4. A change that arrives later is compared with the file by `CompareSave`.
5. A missing file deletes no node that has changed since the backup, even if its text is
   the same. Sync may have removed the file while the node was in the trash.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from itertools import takewhile
from typing import Final, Protocol, TypeVar

from crdt.graph.origin import became, is_erased, item_in
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node, visible_node
from crdt.replica.replica import Replica
from crdt.store.database import Connection
from crdt.store.sources.notes_folders import IGNORED, UNMARKED, BaselineEntry
from crdt.store.sources.replaced_contents import add_replaced
from daemon.formats.markdown.notes import MAX_NOTE_BYTES, is_note
from daemon.notes.folders.graph.first_meetings import past_contents
from daemon.notes.folders.graph.old_copies import BasedFile, based_file
from daemon.notes.folders.in_owner import in_groups
from daemon.notes.folders.notes_disk import NotesDisk

_Answer = TypeVar("_Answer")


class _Baseline(Protocol):
    """The methods of `FolderGraph` that read and write a folder's baseline."""

    def load(self) -> list[BaselineEntry]: ...

    def read(self, question: Callable[[Replica], _Answer]) -> _Answer: ...

    def unchanged(self, entries: Sequence[BaselineEntry]) -> list[BaselineEntry]: ...

    def contents(self, notes: Iterable[BaselineEntry]) -> dict[NodeKey, bytes]: ...

    def save_bases(self, files: Sequence[BasedFile]) -> None: ...

    def save(
        self,
        notes: Sequence[BaselineEntry],
        contents: Sequence[tuple[NodeKey, bytes]] = (),
        gone: Sequence[NodeKey] = (),
    ) -> None: ...


class RestoredBaseline:
    """Compares a folder with the entries from a backup. All methods block."""

    def __init__(self, graph: _Baseline, disk: NotesDisk, inode: int) -> None:
        """`inode` is the one that the folder had in the backup, or 0."""
        self._graph, self._disk = graph, disk
        # Restored entries have a file stat, unless the file was being written during
        # the backup. Entries that were supplied as merge bases have none.
        self._entries = entries = [
            each
            for each in graph.load()
            if each.file != UNMARKED or (each.planned and not disk.mark(each.path))
        ]
        marks = {each.node: disk.mark(each.path) for each in entries}
        has_same_file = any(each.file.is_renamed(marks[each.node]) for each in entries)
        self._is_original = has_same_file and inode == disk.check() != 0
        times = (each.file.time_ns // 1_000_000 for each in entries)
        self.backup_ms: Final = max(times, default=0) if self._is_original else 0
        """The newest time of a file in the backup; 0 for a copy of the folder."""
        self._saved_ms = {
            each: mark.time_ns // 1_000_000
            for each in entries
            if (mark := marks[each.node]) and mark.time_ns > each.file.time_ns
            if is_note(each.path) and (has_same_file or mark.inode == each.file.inode)
        }
        """When each note was saved that has changed in place since the backup."""
        self._untouched = [
            each
            for each in (entries if self._is_original else ())
            if is_note(each.path) and each.file.proves(marks[each.node])
        ]
        """The entries of the notes whose files are unchanged since the backup."""
        self._missing = [
            each
            for each in (entries if self._is_original else ())
            if not (marks[each.node] or each.planned or each.file == IGNORED)
        ]
        self._former = graph.contents([*self._saved_ms, *self._missing])

    def drop_outdated(self) -> None:
        """Delete the restored baseline entries, unless their merge base is known."""
        graph, groups = self._graph, in_groups([*self._saved_ms, *self._untouched])
        kept = {each.node for group in groups for each in graph.unchanged(group)}
        graph.save([], gone=[e.node for e in self._entries if e.node not in kept])
        changed = [
            e for e in self._saved_ms if self._is_original and e.node not in kept
        ]
        for group in in_groups(changed):
            files = self._disk.contents([each.path for each in group], MAX_NOTE_BYTES)
            graph.save_bases(graph.read(partial(self._later_bases, group, files)))

    def saved_later(self) -> set[str]:
        """Return the files that were saved after the last edit of their notes, which
        have left or were deleted since. Such a file is no old copy, whatever its text.
        """
        found = set[str]()
        for group in in_groups([*self._saved_ms] if self._is_original else []):
            files = self._disk.contents([each.path for each in group], MAX_NOTE_BYTES)
            found |= self._graph.read(partial(self._saved_later, group, files))
        return found

    def complete(self, folder: int, last_change_ms: int) -> None:
        """Store the entries of deleted files, and the texts that edited ones had.

        Call it when the other files are paired: a missing one may have been renamed.
        `folder` is the folder's number in the store, and `last_change_ms` is the time
        of the backup's last change of a node.
        """
        if not self._is_original:
            return
        graph, former = self._graph, self._former
        taken = {each for entry in graph.load() for each in (entry.node, entry.path)}
        missing = [e for e in self._missing if taken.isdisjoint((e.node, e.path))]
        has_peers = graph.read(lambda replica: any(replica.acknowledged.values()))
        for group in in_groups(missing if has_peers else []):
            old = graph.read(partial(_not_changed_after, last_change_ms, group))
            gone = graph.unchanged(old)
            graph.save(
                gone, [(e.node, former[e.node]) for e in gone if is_note(e.path)]
            )

        def keep_texts(store: Connection) -> None:
            for each, time_ms in self._saved_ms.items():
                if content := former[each.node]:  # an editor may still have it
                    add_replaced(store, folder, each.node, content, time_ms)

        graph.read(lambda replica: replica.write_store(keep_texts))

    def _saved_later(
        self,
        entries: Sequence[BaselineEntry],
        files: Mapping[str, bytes],
        replica: Replica,
    ) -> set[str]:
        return {
            entry.path
            for entry in entries
            if (node := any_node(replica, entry.node)) and node.deleted_ms is not None
            if not (became(node) or is_erased(node))
            if self._saved_ms[entry] > node.updated_ms
            if files.get(entry.path) != next(past_contents(replica, node.key))
        }

    def _later_bases(
        self,
        entries: Sequence[BaselineEntry],
        files: Mapping[str, bytes],
        replica: Replica,
    ) -> list[BasedFile]:
        """Return the merge bases of notes whose files and nodes have both changed.

        A file that lacks a change from before its save gets none: it may have undone
        that change, or never have got it.
        """
        found: list[BasedFile] = []
        for entry in _in_place(entries, replica):
            node, former = visible_node(replica, entry.node), self._former[entry.node]
            if node is None or not former or (file := files.get(entry.path)) is None:
                continue
            versions = [*past_contents(replica, entry.node)]
            later = [*takewhile(former.__ne__, versions)]
            known = (e for e in later if e == file or _has_changes(file, former, e))
            base = next(known, former)
            is_known = [base] == later[:1] or self._saved_ms[entry] <= node.updated_ms
            # Without a base, a text from before the backup would count as outdated.
            has_base = is_known or file in versions
            found.append(based_file(node, entry.path, base if has_base else None))
        return found


def _has_changes(file: bytes, before: bytes, after: bytes) -> bool:
    """Whether a file has each line that a change added, and none that it removed."""
    lines, old, new = ({*each.splitlines()} for each in (file, before, after))
    is_reordered = old == new and before != after  # lines would not show that change
    return new - old <= lines and lines.isdisjoint(old - new) and not is_reordered


def _not_changed_after(
    time_ms: int, entries: Sequence[BaselineEntry], replica: Replica
) -> list[BaselineEntry]:
    """Return the entries whose nodes are in place, and have no later change."""
    nodes = ((e, visible_node(replica, e.node)) for e in _in_place(entries, replica))
    return [each for each, node in nodes if node and node.updated_ms <= time_ms]


def _in_place(
    entries: Sequence[BaselineEntry], replica: Replica
) -> list[BaselineEntry]:
    """Return the entries whose nodes are visible, and still have their paths."""
    nodes = ((each, visible_node(replica, each.node)) for each in entries)
    return [e for e, node in nodes if node and item_in(node.metadata) == e.item]
