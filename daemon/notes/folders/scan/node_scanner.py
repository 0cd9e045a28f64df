"""Reloads the nodes that may have changed, and says which are ready to be planned.

Bulk work in the graph is handed out in parts, and saved files are read between them.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from typing import Final

from msgspec.structs import replace

from crdt.graph.records import SHARED_STATE_KEY
from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import BaselineEntry
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.in_owner import in_groups
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.plan.actions import FileAction, WriteFile
from daemon.notes.folders.plan.states import FolderNodes, NodeNow, Scanned
from daemon.notes.folders.scan.scanner import FolderScanner

_MOST_REWRITES: Final = 200
"""The most files that one round writes anew."""


class NodeScanner:
    """Caches a folder's nodes, and queues the changed ones. All methods block."""

    def __init__(
        self,
        disk: NotesDisk,
        graph: FolderGraph,
        baseline: Baseline,
        files: FolderScanner,
    ) -> None:
        self._disk, self._graph = disk, graph
        self._baseline, self._files = baseline, files
        self.nodes: Final = FolderNodes()
        self.touched: set[NodeKey] = set()
        """Nodes that may have changed, and must be reloaded."""
        self.waiting: dict[NodeKey, str] = {}
        """Nodes whose planning waits until the file at this path has been read."""
        self._expected: set[str] = set()
        """New, unread files that were announced to the graph; see `_expect`."""
        self._is_linking = False
        """Whether batches of links remain, for which the touched nodes wait."""
        self._backlog: list[NodeKey] = []
        """Nodes whose files are to be written anew in later rounds."""

    @property
    def has_more(self) -> bool:
        """Whether the next part of some bulk work is due."""
        return self._is_linking or bool(self._backlog)

    def begin(self, *, is_current: bool) -> None:
        """Load all nodes, and queue them. `is_current` says that only the ignore rules
        have changed since they were last loaded.
        """
        self._is_linking, self._backlog = False, []
        entries, visible = self._baseline.entries, self.nodes.visible
        keys = {*entries, *visible, *(() if is_current else self._graph.all_keys())}
        # Only a note without a file has a path that depends on the shared folders.
        loaded = visible.values() if is_current else ()
        self._load(keys - {each.key for each in loaded if not each.is_new})
        self.waiting = dict.fromkeys(keys, "")
        # After a crash, it may be unknown which nodes still match their files.
        self._update_states(entries.values())

    def take(
        self, name_anew: Callable[[Collection[NodeKey]], set[NodeKey]]
    ) -> tuple[Scanned, set[NodeKey]]:
        """Return the files and the nodes that are ready to be planned.

        `name_anew` returns the notes whose properties may name some renamed files.
        """
        if self._expect() or self.touched or self._is_linking:
            self._is_linking = self._graph.settle_links()
        saves = self._take_saves() if self._is_linking else None
        touched = self.touched if saves is None else self._baseline.keys_at(saves)
        self.touched = self.touched - touched
        if SHARED_STATE_KEY in touched:
            touched.update(self._graph.changed_editor_keys())
        gone, renamed = self._load(touched)
        # The cache may lag: a note whose path another now has may have moved, too.
        if clashing := self.nodes.clashing(touched):
            touched |= clashing
            more_gone, more_renamed = self._load(clashing)
            gone, renamed = gone + more_gone, renamed + more_renamed
        # A note's properties do not name deleted nodes, so the notes that link to them
        # may change.
        self.touched |= self._graph.linking(gone)
        self.touched |= name_anew(renamed)
        files = self._files.take() if saves is None else saves
        if files or touched:
            self._graph.writes.store()  # the next stages read merge bases
        self._update_deleted(path for path, file in files.items() if file is None)
        due = [key for key, path in self.waiting.items() if path not in self._files]
        due += self._backlog[:_MOST_REWRITES]
        del self._backlog[:_MOST_REWRITES]
        keys = set[NodeKey]()
        for key in (*due, *touched):
            entry, node = self._baseline.entries.get(key), self.nodes.visible.get(key)
            path = entry.path if entry else node.item if node else ""
            self.waiting[key] = path
            if path not in self._files:
                del self.waiting[key]
                keys.add(key)
                if entry is not None and path not in files:
                    self._files.recheck(entry)
        return files, keys

    def ration(
        self, actions: Sequence[FileAction], keys: set[NodeKey]
    ) -> tuple[list[FileAction], set[NodeKey]]:
        """Return a plan and its nodes without the writes that later rounds will do."""
        rewrites = [
            each.node
            for each in actions
            if isinstance(each, WriteFile) and not each.is_gone
            if each.node in self._baseline.entries
        ]
        self._backlog += (later := rewrites[_MOST_REWRITES:])
        left = {*later}
        now = [e for e in actions if not (isinstance(e, WriteFile) and e.node in left)]
        return now, keys - left

    def _take_saves(self) -> Scanned | None:
        """Return the settled files. If one is gone, wait for all links instead, and
        return None: a rename or a deletion needs the current state of all nodes.
        """
        files = self._files.take()
        if all(files.values()):
            return files
        self._files.add_again(files)
        while self._is_linking:
            self._is_linking = self._graph.settle_links()
        return None

    def _expect(self) -> bool:
        """Announce new, unread files to the graph, so that links wait for them; return
        whether they have changed.

        Otherwise every device would create placeholders for those links.
        """
        new = (
            path for path in self._files.unread() if path not in self._baseline.paths
        )
        paths = {path for path in new if path in self._expected or self._disk.has(path)}
        if has_changed := paths != self._expected:
            self._graph.expect(paths - self._expected, self._expected - paths)
            self._expected = paths
        return has_changed

    def _load(self, keys: Collection[NodeKey]) -> tuple[list[NodeKey], list[NodeKey]]:
        """Reload the cached nodes with `keys`. Return the keys of the nodes that have
        left the folder, and the keys of the nodes that have a new file name.
        """
        gone, renamed = list[NodeKey](), list[NodeKey]()
        entries, awaits_links = self._baseline.entries, not self._is_linking
        for group in in_groups([*keys]):
            found = self._graph.nodes(group, entries, awaits_links=awaits_links)
            for key in group:
                before, now = self.nodes.visible.get(key), found.get(key)
                self.nodes.put(key, now)
                if before is not None and isinstance(now, NodeNow):
                    self._keep_disputed(before, now)
                if isinstance(now, NodeNow) and now.has_new_name(before):
                    renamed.append(key)
                elif before is not None and not isinstance(now, NodeNow):
                    gone.append(key)
        return gone, renamed

    def _keep_disputed(self, before: NodeNow, now: NodeNow) -> None:
        """Let a new conflict outlast an unread deletion or save of its note's file.

        An edit may be only in the conflict, and the note's text as before.
        """
        entry = self._baseline.entries.get(now.key)
        if entry is None or not (new := {*now.conflicts} - {*before.conflicts}):
            return
        if (mark := self._disk.mark(entry.path)) is None:
            self._baseline.put(replace(entry, state=b""))
        elif mark != entry.file:
            self._graph.intake.unseen_conflicts.add(now.key, mark, new)

    def _update_deleted(self, paths: Iterable[str]) -> None:
        """Let the deletion of a file that has followed a rename count as the later act.

        Its entry gets the node's new state only a round after the file has moved.
        """
        entries = (self._baseline.entries[e] for e in self._baseline.keys_at(paths))
        self._update_states(
            each
            for each in entries
            if (node := self.nodes.visible.get(each.node)) and not node.conflicts
            if each.state and each.item == node.item
        )

    def _update_states(self, entries: Iterable[BaselineEntry]) -> None:
        """Update the node state of each baseline entry whose node matches its file."""
        for group in in_groups([*filter(self._is_doubtful, entries)]):
            for entry in self._graph.unchanged(group):
                self._baseline.put(entry)

    def _is_doubtful(self, entry: BaselineEntry) -> bool:
        """Whether an entry's node state is missing or may be outdated. A rename changes
        a note's state but not its bytes, and is stored late.
        """
        node = self.nodes.visible.get(entry.node)
        is_other = node is not None and not node.file and node.state != entry.state
        return is_other or not entry.state
