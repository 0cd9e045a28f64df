"""The apply stage: executes a plan's actions in batches, those that free paths first.

Invariant: the release of a path is stored before another file gets that path. Otherwise
a crash could leave two baseline entries with the same path.
"""

from collections.abc import Collection, Iterable, Sequence
from typing import Final

from msgspec.structs import replace

from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import BaselineEntry
from daemon.notes.folders.apply.followup import Followup
from daemon.notes.folders.apply.to_disk import DiskChanges
from daemon.notes.folders.apply.to_graph import GraphChanges
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.disk.errors import READ_ONLY
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.in_owner import in_groups
from daemon.notes.folders.kinds.handler import Handlers
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.plan.actions import (
    FileAction,
    FileMoved,
    Forget,
    GiveItem,
    LeaveOut,
    MoveFile,
    NodeRenamed,
    RemoveFile,
    RemoveNode,
    TakeFile,
    UpdateEntry,
    WriteFile,
)
from daemon.notes.folders.plan.states import FolderNodes, Scanned

_FREEING: Final = (MoveFile, FileMoved, RemoveFile, Forget)


class PlanApplier:
    """Changes the files, the nodes and the baseline of a folder. All methods block."""

    def __init__(
        self,
        disk: NotesDisk,
        graph: FolderGraph,
        baseline: Baseline,
        nodes: FolderNodes,
        handlers: Handlers,
    ) -> None:
        self._graph = graph
        self._baseline = baseline
        self._nodes = nodes
        self.to_disk: Final = DiskChanges(disk, graph, baseline, handlers)
        self.to_graph: Final = GraphChanges(graph, baseline, nodes, handlers)

    def apply(
        self,
        actions: Sequence[FileAction],
        files: Scanned,
        keys: Collection[NodeKey],
        *,
        is_read_only: bool,
    ) -> Followup:
        """Execute a plan; return the files and nodes for the next round to check."""

        def of[Action](kind: type[Action]) -> list[Action]:
            return [each for each in actions if isinstance(each, kind)]

        blocked = self.to_disk.blocked
        before = {key: blocked.pop(key) for key in keys if key in blocked}
        left = of(LeaveOut)
        then = Followup(left_out={e.path: e.reason for e in left if e.node is None})
        blocked |= {e.node: (e.path, e.reason) for e in left if e.node is not None}
        for update in of(UpdateEntry):
            self._baseline.put(update.entry)
        self._forget([each.node for each in of(Forget)], then)
        self.to_graph.pair(of(GiveItem), of(NodeRenamed), then)
        self.to_disk.move(of(MoveFile), self._nodes, then)
        self.to_graph.follow_moves(of(FileMoved), files, then)
        self.to_disk.remove(of(RemoveFile), then)
        self.to_graph.remove(of(RemoveNode), then)
        if any(isinstance(each, _FREEING) for each in actions):
            self._graph.record(self._baseline)
        if is_read_only:
            self._refuse(of(TakeFile), files, then)
        else:
            self.to_graph.take(of(TakeFile), files, then)
        self.to_disk.write(of(WriteFile), self._nodes, then)
        self.to_disk.follow_modes(keys, self._nodes)
        blocked |= {key: before[key] for key in then.pending if key in before}
        return then

    def restore(self, removals: Collection[FileAction], files: Scanned) -> Followup:
        """Reject a mass deletion: restore each removal from the other side."""
        emptied = [each for each in removals if isinstance(each, TakeFile)]
        entries = [
            replace(each.entry, file=each.file.mark, digest=each.file.digest, state=b"")
            for each in self.to_graph.incoming(emptied, files)
            if each.entry is not None
        ]
        self._graph.save(entries, [(each.node, b"") for each in entries])
        for entry in entries:
            self._baseline.put(entry, is_stored=True)
        trashed = [each.node for each in removals if isinstance(each, RemoveFile)]
        missing = [each.node for each in removals if isinstance(each, RemoveNode)]
        then = Followup(nodes={*trashed})
        self._forget([*self._graph.restore(trashed), *missing], then)
        self._graph.record(self._baseline)
        return then

    def _forget(self, keys: Iterable[NodeKey], then: Followup) -> None:
        for key in keys:
            then.settled.append(self._baseline.entries[key].path)
            then.nodes.add(key)
            self._baseline.forget(key)

    def _refuse(
        self, actions: Sequence[TakeFile], files: Scanned, then: Followup
    ) -> None:
        """In read-only mode, report changed files unless they match their nodes."""
        met: list[BaselineEntry] = []
        for each in self.to_graph.incoming(actions, files):
            then.left_out[each.path] = READ_ONLY
            if (node := each.node) is not None:
                # Mark the node as blocked, so that it is written once the file is gone.
                self.to_disk.blocked[node.key] = each.path, READ_ONLY
                state = each.file.mark, each.file.digest, b""
                met.append(BaselineEntry(node.key, node.item, each.path, *state))
        for group in in_groups(met):
            for entry in self._graph.unchanged(group):
                del then.left_out[entry.path], self.to_disk.blocked[entry.node]
                self._baseline.put(entry)
