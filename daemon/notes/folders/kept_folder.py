"""Syncs one folder with three threads: a watcher, the cycle, and its worker."""

import queue
import threading
from collections.abc import Callable, Collection
from pathlib import Path
from typing import Final

import msgspec

from crdt.ids import has_control_characters
from crdt.replica.replica import Replica
from crdt.store.sources.ignored_files import IgnoreRecord
from crdt.store.sources.notes_folders import NotesFolder
from daemon.core.clocks import Clocks
from daemon.notes.folders.cycle import CycleDeps, FolderCycle
from daemon.notes.folders.disk.errors import NOT_FOLLOWED
from daemon.notes.folders.disk.ignored_files import OtherRecords
from daemon.notes.folders.editor_paths import NO_EDITOR_FILES, EditorChoice
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.in_owner import InOwner
from daemon.notes.folders.kinds.file_bytes import FileBytes
from daemon.notes.folders.ledger.ledger import FolderLedger
from daemon.notes.folders.ledger.ledger_file import LedgerFile
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.runner import CycleRunner
from daemon.notes.folders.scan.vault_scan import OtherSpaces
from daemon.notes.folders.scan.watching import Watcher
from daemon.notes.foreign_files import CONFLICT_COPY, is_conflict_copy
from daemon.notes.links.linker import GetLinker

_Jobs = queue.SimpleQueue[Callable[[], None] | None]
_END_SECONDS: Final = 3.0
_NOTICES: Final = CONFLICT_COPY, NOT_FOLLOWED
"""The reasons to leave a path out that no amount of syncing ends."""


class Activity(msgspec.Struct):
    """A progress counter of a folder's threads, which stops if the disk hangs."""

    count: int = 0

    def advance(self) -> None:
        self.count += 1


class KeptFolder:
    """A folder that syncs until `end` is called."""

    def __init__(
        self,
        root: Path,
        cycle: FolderCycle,
        progress: Activity,
        jobs: _Jobs,
        editor: EditorChoice = NO_EDITOR_FILES,
    ) -> None:
        """Start syncing at once."""
        self.progress: Final = progress
        self.cycle: Final = cycle
        self.runner: Final = CycleRunner(cycle)
        self.watcher: Final = Watcher(root, self._files_changed, editor)
        self._jobs = jobs
        threading.Thread(target=self._work, name="attachments", daemon=True).start()
        # Otherwise a change after the first scan could be missed.
        self.runner.begin(self.watcher.wait)

    @property
    def is_in_step(self) -> bool:
        """Whether disk and graph are equal: no change is pending, unscanned or left
        out.
        """
        return (
            self.watcher.is_watching
            and self.runner.is_idle
            and all(why in _NOTICES for why in self.runner.left_out.values())
        )

    def end(self) -> None:
        """Stop syncing, and wait briefly for writes in progress."""
        self.watcher.end()
        self.runner.end(_END_SECONDS)
        self._jobs.put(None)

    def _work(self) -> None:
        while (job := self._jobs.get()) is not None:
            job()

    def _files_changed(self, paths: Collection[str] | None) -> None:
        if paths is not None:
            named = self.runner.left_out
            if any(
                path in named or is_conflict_copy(path) or has_control_characters(path)
                for path in paths
            ):
                paths = None  # a full scan reports such a file, or forgets it
        self.runner.files_changed(paths)


def kept_folder(
    number: int,
    folder: NotesFolder,
    in_owner: InOwner,
    clocks: Clocks,
    files: FileBytes,
    *,
    get_linker: GetLinker,
    space: str | None,
    is_read_only: Callable[[], bool],
    others: OtherSpaces | None = None,
    ignored: tuple[IgnoreRecord, OtherRecords],
    find_ledger: Callable[[], LedgerFile],
    rename_source: Callable[[str], object] = bool,
    is_outside: Callable[[], bool] = bool,
) -> KeptFolder:
    """Start syncing a folder; `number` is its number in the store.

    `space` is the id of its shared space, None for the personal one. `ignored` is its
    record of ignored files, and a function that returns the records of the other
    spaces.
    """
    progress = Activity()

    def counted[Answer](task: Callable[[Replica], Answer]) -> Answer:
        progress.advance()
        return in_owner(task)

    ledger = FolderLedger(find_ledger, counted, clocks.wall_ms)
    graph = FolderGraph(
        counted, get_linker, number, folder, clocks.wall_ms, ledger=ledger
    )
    disk, jobs = NotesDisk(folder, progress.advance, space), _Jobs()
    disk.ignored.record, disk.ignored.others = ignored
    disk.ignored.is_unsaved = disk.ignored.record != IgnoreRecord()
    deps = CycleDeps(
        files,
        jobs.put,
        clocks.awake_ms,
        is_read_only,
        others,
        rename_source,
        is_outside,
    )
    cycle = FolderCycle(disk, graph, deps)
    return KeptFolder(Path(folder.path), cycle, progress, jobs, disk.editor)
