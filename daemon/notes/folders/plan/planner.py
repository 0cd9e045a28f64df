"""The plan stage: a pure function from baseline, disk and graph to actions.

A side has changed if it differs from the baseline. To *take* a file is to merge it into
its node. A node's *item* is the path that its file should have.

Rules of this file:

1. If only one side has changed, the other follows it. If both have, the file is taken
   first, which merges both changes, and is rewritten in the next round.
2. An edit wins over a concurrent deletion. A folder's rename is no edit of its files.
3. A file that the plan does not know is never overwritten.
4. An ignored file is not read, written, moved or removed. Ignoring deletes nothing, not
   even later: if one side is gone when the file syncs again, it is restored from the
   other.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from itertools import filterfalse

from msgspec.structs import replace

from crdt.graph.origin import item_tag
from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import IGNORED, BaselineEntry
from daemon.notes.folders.disk.errors import ERASED, NAME_REFUSED, NO_FILE
from daemon.notes.folders.note_paths import (
    folded,
    is_device_file,
    is_safe_item,
    is_safe_path,
    is_substitute,
    is_synced,
    item_at,
    kind_at,
    local_path,
    may_be_attachment,
    numbered_paths,
    portable_path,
)
from daemon.notes.folders.plan.actions import (
    FileAction,
    Forget,
    LeaveOut,
    MoveFile,
    RemoveFile,
    RemoveNode,
    TakeFile,
    UpdateEntry,
    WriteFile,
)
from daemon.notes.folders.plan.renames import (
    clashes,
    displacements,
    renamed_nodes,
    renames,
)
from daemon.notes.folders.plan.states import (
    Absence,
    FileNow,
    Known,
    NodeNow,
    Scanned,
)
from daemon.notes.folders.plan.versions import has_more


def plan(known: Known, files: Scanned, touched: Iterable[NodeKey]) -> list[FileAction]:
    """Return the next actions; `touched` are the nodes that may have changed.

    If a file needs further actions after these, the next plan has them.
    """
    paths = known.baseline.paths
    found = {at: file for at, file in files.items() if file and at not in paths}
    moved = known.verdicts.renamed
    concerned = _concerned(known, files, touched)
    planner = _Planner(known, files, moved)
    actions = [each for key in concerned for each in planner.known_file(key)]
    reached = {*moved.values()}
    new = [path for path in found if path not in reached]
    return [*actions, *planner.new_files(new, concerned)]


def plan_identities(
    known: Known, files: Scanned, touched: Iterable[NodeKey]
) -> list[FileAction]:
    """Return the actions that change which file belongs to which node.

    The cycle calls `plan` only once there are none left.
    """
    concerned = _concerned(known, files, touched)
    if known.is_read_only:
        return [*renamed_nodes(known, concerned)]
    if displaced := displacements(known, files):
        return displaced
    return [*renamed_nodes(known, concerned), *clashes(known.nodes, concerned)]


def _concerned(
    known: Known, files: Scanned, touched: Iterable[NodeKey]
) -> Collection[NodeKey]:
    paths = known.baseline.paths
    changed = (paths[at] for at in files if at in paths)
    new = (item_at(at) for at in files if at not in paths)
    met = (node.key for item in new for node in known.nodes.with_item(item))
    unpaired = (key for key in met if key not in known.baseline.entries)
    return dict.fromkeys((*changed, *sorted(touched), *unpaired))


class _Planner:
    """Compares the three states of each file, and allocates paths."""

    def __init__(
        self, known: Known, files: Scanned, moved: Mapping[NodeKey, str]
    ) -> None:
        self._known = known
        self._baseline = known.baseline
        self._nodes = known.nodes
        self._files = files
        self._moved = moved
        self._fold = folded if known.is_folding else item_at
        self._taken = {self._fold(at): True for at, file in files.items() if file}
        """Paths that this plan takes (True) or frees; the baseline has the rest."""

    def known_file(self, key: NodeKey) -> Iterator[FileAction]:
        """Yield the actions for a file that is in the baseline."""
        entry, node = self._baseline.entries.get(key), self._nodes.visible.get(key)
        if entry is None:
            return
        if node is not None and kind_at(node.item) is not kind_at(entry.path):
            node = None
        file = self._files.get(entry.path)
        if self._known.is_ignored(entry.path):
            is_moved = self._nodes.absent.get(key) is Absence.MOVED
            if is_moved or (node and self._better_path(node, entry.path) is not None):
                yield Forget(key)
        elif key in self._moved:
            yield from renames(self._known, key, self._moved[key], self._files)
        elif file is None and entry.path in self._files:
            yield self._without_file(entry, node)
        elif file is not None and file.digest != entry.digest:
            yield self._taking(entry.path, key)
        elif node is None and entry.file == IGNORED:
            yield Forget(key)
        else:
            yield from self._unchanged_file(entry, file, node)

    def new_files(
        self, paths: Iterable[str], touched: Iterable[NodeKey]
    ) -> Iterator[FileAction]:
        """Yield the actions for files and nodes that are not in the baseline."""
        fresh = (key for key in touched if key not in self._baseline.entries)
        nodes = {e.key: e for e in map(self._nodes.visible.get, fresh) if e}
        keys = {each.item: key for key, each in reversed(nodes.items())}
        copies = {
            (local_path(each.item), each.file.hash): key
            for key, each in nodes.items()
            if each.file and local_path(each.item) != each.item
        }
        for path in paths:
            file, item = self._files[path], item_at(path)
            copy = copies.get((item, file.digest.hex())) if file else None
            if (key := keys.pop(item, copy)) is not None:
                del nodes[key]
            is_held = key is None and path in self._known.erased
            yield LeaveOut(path, ERASED) if is_held else self._taking(path, key)
        for node in nodes.values():
            if has_place := self._should_move(node):
                path = self._take_path(node)
                if not self._known.is_ignored(path):
                    yield WriteFile(node.key, path)
                    continue
            # Its own path is too long or not allowed, and the substitute path would be
            # ignored.
            is_refused = has_place or not is_safe_path(node.item)
            is_expected = is_synced(node.item) and not self._known.is_ignored(node.item)
            if is_refused and is_expected:
                yield LeaveOut(node.item, NAME_REFUSED, node.key)

    def _unchanged_file(
        self, before: BaselineEntry, file: FileNow | None, node: NodeNow | None
    ) -> Iterator[FileAction]:
        entry = before if file is None else replace(before, file=file.mark)
        if node is not None and (
            self._known.is_ignored(node.item) or self._is_held_back(node, entry.path)
        ):
            entry = replace(entry, item=node.item)  # it keeps its local path
        if entry != before:
            yield UpdateEntry(entry)
        if node is None:
            yield self._without_node(entry)
        elif (path := self._better_path(node, entry.path)) is not None:
            yield MoveFile(node.key, path)
        elif node.file and not self._known.is_read_only and has_more(entry, node.file):
            yield self._taking(entry.path, node.key)
        elif node.state != entry.state:
            yield WriteFile(node.key, entry.path)

    def _without_node(self, entry: BaselineEntry) -> FileAction:
        visited = self._known.visited.get(entry.file.inode)
        match self._nodes.absent.get(entry.node):
            case Absence.NO_FILE:
                return LeaveOut(entry.path, NO_FILE)
            case Absence.MIXED | Absence.UNSEEN if not self._known.is_read_only:
                return self._taking(entry.path, entry.node)
            case Absence.MOVED if entry.file.is_renamed(visited):
                # It is back from there, so its successor is trashed too. It is new now.
                return Forget(entry.node)
            case _:
                self._taken[self._fold(entry.path)] = False
                return RemoveFile(entry.node)

    def _without_file(self, entry: BaselineEntry, node: NodeNow | None) -> FileAction:
        verdicts, key = self._known.verdicts, entry.node
        if key in verdicts.crossed:
            return RemoveNode(key, verdicts.crossed[key], verdicts.unread.get(key))
        if key in verdicts.removed_elsewhere:
            return Forget(key)  # so its file is written again
        if node is None or entry.file == IGNORED:
            return Forget(entry.node, is_gone=entry.file != IGNORED)
        is_same = node.state == entry.state and (
            node.item == entry.item or item_tag(entry.item) in node.folder_renames
        )
        if is_same and not self._known.is_read_only:
            return RemoveNode(entry.node)
        return WriteFile(entry.node, entry.path, is_gone=True)

    def _taking(self, path: str, key: NodeKey | None) -> TakeFile:
        # Another device may have given this item to a known file that has a different
        # path here. Then this file needs an item of its own.
        item = item_at(path)
        named = (each.key for each in self._nodes.with_item(item))
        others = {*named, *self._baseline.by_item[item]} - {key}
        staying = (e for e in others if self._nodes.absent.get(e) is not Absence.MOVED)
        if any(each in self._baseline.entries for each in staying):
            item = next(filter(self._is_unused, numbered_paths(item)))
            self._taken[self._fold(item)] = True
        return TakeFile(path, key, item)

    def _is_unused(self, item: str) -> bool:
        """Whether no file, node or baseline entry has an item."""
        return not (
            self._is_taken(item)
            or self._nodes.named(item)
            or self._baseline.by_item[item]
        )

    def _better_path(self, node: NodeNow, present: str) -> str | None:
        """Return the path to which a node's file should move, or None if it stays."""
        if not self._should_move(node, present):
            return None
        self._taken[self._fold(present)] = False
        path = self._take_path(node, present)
        if item_at(path) == item_at(present) or self._known.is_ignored(path):
            self._taken[self._fold(present)] = True
            return None
        return path

    def _should_move(self, node: NodeNow, present: str = "") -> bool:
        """Whether a node's file is not at its item, and may be there."""
        return (
            node.item != item_at(present)
            and (is_safe_item(node.item) or self._follows(node, present))
            and not self._known.is_ignored(node.item)
        )

    def _follows(self, node: NodeNow, present: str) -> bool:
        """Whether a synced helper file at `present`, such as `Thumbs.db`, may move to
        its node's path, which must be free.
        """
        return (
            is_device_file(present)
            and may_be_attachment(node.item)
            and not self._known.has(node.item)
        )

    def _is_held_back(self, node: NodeNow, present: str) -> bool:
        """Whether a file must stay at `present`, because its node's path is that of the
        status note or of a helper file.
        """
        return is_device_file(node.item) and not self._follows(node, present)

    def _take_path(self, node: NodeNow, present: str = "") -> str:
        """Reserve and return a node's item, or a substitute until that is free."""
        path = node.item
        if self._is_taken(path) or path in self._known.refused:
            path = present if self._may_stay(node, present) else self._substitute(path)
        self._taken[self._fold(path)] = True
        return path

    def _may_stay(self, node: NodeNow, present: str) -> bool:
        """Whether a node's file has a substitute path that no other node needs."""
        is_known = node.key in self._baseline.by_item[node.item]
        is_needed = self._nodes.named(present)
        return is_known and is_substitute(present, node.item) and not is_needed

    def _substitute(self, item: str) -> str:
        def first_free(path: str) -> str:
            unused = filter(self._is_unused, numbered_paths(path))
            return next(filterfalse(self._known.has, unused))

        path = first_free(item)
        is_refused = item in self._known.refused or path in self._known.refused
        return first_free(portable_path(item)) if is_refused else path

    def _is_taken(self, path: str) -> bool:
        keys, name = self._baseline.by_folded_path[folded(path)], self._fold(path)
        known = (self._fold(self._baseline.entries[key].path) for key in keys)
        return self._taken.get(name, name in known)
