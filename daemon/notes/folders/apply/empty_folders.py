"""Syncs the folders that have no file.

Rule: a folder is listed in the graph before its last file leaves. So no other device
removes it with that file, unless somebody has removed the folder itself.
"""

from collections.abc import Iterable, Mapping, Sequence
from posixpath import dirname
from typing import Final

from crdt.graph.empty_folders import MAX_EMPTY_FOLDERS
from crdt.ids import has_control_characters
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.graph.listed_folders import ListedFolders
from daemon.notes.folders.note_paths import is_kept_attachment, item_at
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.plan.actions import (
    FileAction,
    FileMoved,
    MoveFile,
    RemoveFile,
    RemoveNode,
    TakeFile,
)
from daemon.notes.folders.plan.empty_folders import (
    SubfolderStates,
    plan_subfolders,
)
from daemon.notes.foreign_files import is_foreign, is_helper
from daemon.notes.moving.folder_tree import folders_of
from fractality_client.messages import Message

_TOO_MANY: Final = Message(
    "notes_folder.too_many_empty",
    "only {limit} empty folders sync; this one follows with its first file",
    limit=MAX_EMPTY_FOLDERS,
)


class EmptyFolders:
    """The empty folders of one notes folder. All methods block."""

    def __init__(
        self, disk: NotesDisk, graph: ListedFolders, baseline: Baseline
    ) -> None:
        self._disk = disk
        self._folders = disk.folders
        disk.folders.is_synced = lambda path: path in baseline.paths
        self._graph = graph
        self._baseline = baseline
        self.remarks: Mapping[str, str] = {}

    def are_affected(self, actions: Iterable[FileAction]) -> bool:
        """Whether any of `actions` may empty a folder, or fill an empty one."""
        return any(
            isinstance(each, FileMoved | RemoveNode | MoveFile | RemoveFile)
            or (
                isinstance(each, TakeFile)
                and item_at(dirname(each.path)) in self._folders.kept
            )
            for each in actions
        )

    def sync(
        self, actions: Sequence[FileAction], *, is_read_only: bool, may_unlist: bool
    ) -> None:
        """Sync empty folders between disk and graph, before `actions` are applied.
        Unless `may_unlist`, a folder missing on disk stays listed in the graph.
        """
        folders, spelt = self._folders, self._disk.spelt
        before, all_listed = self._graph.read()
        agreed, listed = ({*filter(self._is_synced, e)} for e in (before, all_listed))
        empty = {path for path in folders.empty if folders.names(path) == []}
        arriving = (e.path for e in actions if isinstance(e, TakeFile | FileMoved))
        states = SubfolderStates(
            agreed,
            listed,
            present={path for path in listed if not folders.is_gone(spelt(path))},
            empty={*filter(self._is_synced, map(item_at, empty | self._left(actions)))},
            filled={each for path in arriving for each in folders_of(item_at(path))},
        )
        plan = plan_subfolders(states, is_read_only=is_read_only)
        unlist = plan.unlist if may_unlist else plan.unlist & states.filled
        room = max(0, MAX_EMPTY_FOLDERS - len(listed - unlist))
        new = sorted(plan.to_list)
        self.remarks = {f"{path}/": _TOO_MANY for path in new[room:]}
        folders.kept = kept = (listed - unlist).union(new[:room])
        for path in sorted(plan.remove, reverse=True):
            folders.prune(spelt(path))
        failed = {path for path in sorted(plan.make) if not folders.make(spelt(path))}
        changes = dict.fromkeys(unlist, False) | dict.fromkeys(new[:room], True)
        if changes or kept - failed != before:
            self._graph.write(kept - failed, changes)

    def restore(self) -> None:
        """Restore folders missing on the disk or in the graph from the other side."""
        self._graph.write(set(), {})

    def _left(self, actions: Sequence[FileAction]) -> set[str]:
        """Return the existing folders that local moves and deletions leave empty."""
        keys = [
            each.node for each in actions if isinstance(each, FileMoved | RemoveNode)
        ]
        keys += self._graph.deleted_here(
            [e.node for e in actions if isinstance(e, RemoveFile)]
        )
        leaving = {self._baseline.entries[key].path for key in keys}

        def stays(path: str) -> bool:
            return (
                path not in leaving
                and "/." not in path
                and not self._disk.is_ignored(path)
                and (path in self._baseline.paths or not is_helper(path))
            )

        return {
            folder
            for folder in {each for path in leaving for each in folders_of(path)}
            if (names := self._folders.names(folder)) is not None
            if not any(stays(f"{folder}/{name}") for name in names)
        }

    def _is_synced(self, path: str) -> bool:
        is_valid = is_kept_attachment(f"{path}/file") and not has_control_characters(
            path
        )
        is_valid = is_valid and path != "lost+found" and not is_foreign(path)
        return is_valid and not self._disk.ignore.rules.ignores_folder(path)
