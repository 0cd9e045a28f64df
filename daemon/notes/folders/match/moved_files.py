"""Finds a folder's missing files in the folders of other spaces."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from itertools import product
from pathlib import Path
from posixpath import basename
from typing import Final, Protocol, TypeGuard

import msgspec
from msgspec.structs import replace

from crdt.errors import StoreError
from crdt.graph.moves import PERSONAL
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.store.sources.departures import Destination
from crdt.store.sources.notes_folders import (
    UNMARKED,
    BaselineEntry,
    FileMark,
    content_digest,
)
from daemon.formats.markdown.notes import MAX_NOTE_BYTES, is_note
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.in_owner import InOwner
from daemon.notes.folders.match.former_spaces import EnclosingVault
from daemon.notes.folders.match.late_saves import SaveOutcome
from daemon.notes.folders.match.renamed_files import RenamedFiles
from daemon.notes.folders.note_paths import is_synced, item_at
from daemon.notes.folders.notes_disk import NotesDisk, disk_at
from daemon.notes.folders.plan.actions import (
    FileAction,
    FileMoved,
    Forget,
    RemoveFile,
    RemoveNode,
    TakeFile,
    WriteFile,
)
from daemon.notes.folders.plan.states import Absence, FolderNodes, Scanned
from daemon.sync.store_and_forward.disk import FolderFaultError

_RECENT_MS: Final = 60_000


class Neighbour(msgspec.Struct, frozen=True):
    """A notes folder of another space on this device."""

    path: str
    space: str
    source: str
    settled: Callable[[], Collection[str]]
    """Returns the paths of its files, except those that are new or have just come."""
    new_inodes: Callable[[], Collection[int]]
    """Returns the inodes of the files that have just come."""
    removed: Callable[[], Collection[FileMark]]
    """Returns the marks of the files that its sync has just deleted."""
    had_file: Callable[[FileMark], bool]
    """Whether a file was one of its own when that last synced."""


class OtherSpaces(Protocol):
    """The person's other spaces, to which files can move. All methods block."""

    def are_settled(self) -> bool:
        """Whether no space is opening or closing, so that all neighbours are known."""

    def neighbours(self) -> Sequence[Neighbour]:
        """Return the notes folders of the other spaces on this device."""

    def readers(self) -> Mapping[str, InOwner]:
        """Return the other spaces by name, also those without a folder."""

    def forward_save(
        self, node: Node, versions: Sequence[bytes], saved: bytes
    ) -> SaveOutcome:
        """Decide on bytes that were `saved` at the former path of a moved `node`.

        `versions` are the contents that its file had, the newest first; none if the
        base of the save is unknown.
        """


class RecentFiles[File: str | int | FileMark]:
    """The paths, inodes or marks that were added within the last minute."""

    def __init__(self, awake_ms: Callable[[], int]) -> None:
        self._awake_ms = awake_ms
        self._batches: list[tuple[int, list[File]]] = []

    def add(self, files: Iterable[File]) -> None:
        new = [*files]
        self._batches = self._recent() + [(self._awake_ms(), new)] * bool(new)

    def all(self) -> set[File]:
        """Return the paths, inodes or marks. Any thread may call it."""
        return {each for _, files in self._recent() for each in files}

    def _recent(self) -> list[tuple[int, list[File]]]:
        since_ms = self._awake_ms() - _RECENT_MS
        return [each for each in self._batches if each[0] > since_ms]


class MovedFiles:
    """Distinguishes files that moved to another space from deleted ones, and remembers
    what the folders of other spaces need to do the same.
    """

    def __init__(
        self,
        disk: NotesDisk,
        baseline: Baseline,
        renames: RenamedFiles,
        others: OtherSpaces | None,
        awake_ms: Callable[[], int],
    ) -> None:
        self._disk, self._baseline, self._renames = disk, baseline, renames
        self._others, self._awake_ms = others, awake_ms
        self._began_ms = awake_ms()
        self._claimed = RecentFiles[str](awake_ms)
        """The files that were found: each is the successor of one note only."""
        self.arrivals: Final = RecentFiles[str](awake_ms)
        """The new files that were just read. The folder that had them may be slower."""
        self.new_inodes: Final = RecentFiles[int](awake_ms)
        self.removed: Final = RecentFiles[FileMark](awake_ms)

    def record(self, actions: Sequence[FileAction], files: Scanned) -> None:
        """Record the paths and inodes of new files, and the marks of the files that
        `actions` will delete. Call it before the actions are applied.
        """
        self.arrivals.add(
            e.path for e in actions if isinstance(e, TakeFile) and e.node is None
        )
        new = (e for at, e in files.items() if e and at not in self._baseline.paths)
        self.new_inodes.add(each.mark.inode for each in new if each.mark.inode)
        entries = self._baseline.entries
        gone = (entries[e.node].path for e in actions if isinstance(e, RemoveFile))
        self.removed.add(filter(None, map(self._disk.mark, gone)))

    def replaced(self, notes: Scanned) -> list[FileAction]:
        """Return a `RemoveNode` for each note whose file is in another space, while
        another file has its path. That is no edit, so it comes before any plan.
        """
        neighbours = self._others.neighbours() if self._others else ()
        entries = self._renames.replaced(notes) if neighbours else []
        found: dict[NodeKey, Destination] = {}
        for each, marks in _scans(neighbours if entries else ()):
            with suppress(FolderFaultError):
                found = self._claim(_by_identity(entries, each, marks)) | found
        return [RemoveNode(key, to) for key, to in found.items()]

    def with_moves(
        self, actions: list[FileAction], nodes: FolderNodes, files: Scanned
    ) -> list[FileAction]:
        """Return `actions`, corrected for files that moved to or from other spaces."""
        if self._others is None:
            return actions
        actions = self._with_departures(actions, self._others.neighbours)
        return _with_returns(actions, nodes, files, self._others.neighbours)

    def _with_departures(
        self, actions: list[FileAction], neighbours: Callable[[], Sequence[Neighbour]]
    ) -> list[FileAction]:
        """Return `actions` with a `RemoveNode` for each file that another space has.

        A file that the other space has removed already is written again.
        """
        entries = self._baseline.entries
        missing = [entries[each.node] for each in actions if _is_of_missing_file(each)]
        found: dict[NodeKey, Destination] = {}
        scans = _scans(neighbours() if missing else ())
        for each, marks in scans:
            with suppress(FolderFaultError):
                found = self._claim(_by_identity(missing, each, marks)) | found
        # After a start, another folder may have read the file just before the stop.
        is_start = self._awake_ms() < self._began_ms + _RECENT_MS
        searches = (_new_files, _later_namesakes) if is_start else (_new_files,)
        for search, (each, marks) in product(searches, scans):
            # An editor that replaces a file leaves only its text to know it by.
            if notes := [e for e in missing if e.node not in found and is_note(e.path)]:
                with suppress(FolderFaultError, StoreError):
                    candidates = {at: marks[at] for at in search(notes, each, marks)}
                    found |= self._claim(self._by_text(notes, each, candidates))
        unread: dict[NodeKey, bytes] = {}
        for each, marks in scans:
            with suppress(FolderFaultError):
                unread |= _unread(missing, found, each, marks)
        instead: dict[NodeKey, FileAction] = {
            key: Forget(key) for each, _ in scans for key in _removed_by(each, missing)
        }
        instead |= {e: RemoveNode(e, to, unread.get(e)) for e, to in found.items()}
        return [
            instead.get(each.node, each) if _is_of_missing_file(each) else each
            for each in actions
        ]

    def _claim(self, found: dict[NodeKey, Destination]) -> dict[NodeKey, Destination]:
        self._claimed.add(_place(each.source, each.item) for each in found.values())
        return found

    def _by_text(
        self,
        missing: list[BaselineEntry],
        folder: Neighbour,
        marks: Mapping[str, FileMark],
    ) -> dict[NodeKey, Destination]:
        claimed, notes = self._claimed.all(), filter(is_note, marks)
        new = sorted(
            e for e in notes if _place(folder.source, item_at(e)) not in claimed
        )
        found = self._renames.successors(missing, _contents(folder, new)) if new else {}
        return {key: _destination(folder, at, marks[at]) for at, key in found.items()}


def enclosing_vault(
    folder: Path, neighbours: Iterable[Neighbour]
) -> EnclosingVault | None:
    """Return the personal one of the `neighbours` that contains a folder."""
    for each in neighbours:
        if each.space == PERSONAL and folder.is_relative_to(each.path):
            item = item_at(folder.relative_to(each.path).as_posix())
            return EnclosingVault(each.source, item)
    return None


def without_moved_in(files: Scanned, neighbours: Sequence[Neighbour]) -> Scanned:
    """Return the scanned files that exist, except those that were moved here from
    another space's notes folder: such a file is no editor's save of a note here.
    """
    return {
        path: file
        for path, file in files.items()
        if file and not any(each.had_file(file.mark) for each in neighbours)
    }


def _scans(
    folders: Iterable[Neighbour],
) -> list[tuple[Neighbour, dict[str, FileMark]]]:
    """Return each folder that can be read, with the marks of its files by path."""
    scans = []
    for each in folders:
        with suppress(FolderFaultError):
            scans.append((each, disk_at(Path(each.path)).scan(is_synced)))
    return scans


def _with_returns(
    actions: list[FileAction],
    nodes: FolderNodes,
    files: Scanned,
    neighbours: Callable[[], Sequence[Neighbour]],
) -> list[FileAction]:
    """Return `actions` in which a file that is back from another space counts as new.

    As a rename of the note that has left, it would be removed in both spaces.
    """
    left = {
        each: file.mark.inode
        for each in actions
        if isinstance(each, FileMoved) and nodes.absent.get(each.node) is Absence.MOVED
        if (file := files.get(each.path))
    }
    visited = {e for each in (neighbours() if left else ()) for e in each.new_inodes()}
    changed: list[FileAction] = []
    for each in actions:
        if isinstance(each, FileMoved) and left.get(each) in visited:
            changed += Forget(each.node), TakeFile(each.path, None, item_at(each.path))
        else:
            changed.append(each)
    return changed


def _place(source: str, item: str) -> str:
    return f"{source}/{item}"


def identities(path: str, mark: FileMark) -> list[object]:
    """Return the keys that identify a moved file: its stat, and (inode, name)."""
    by_name = [(mark.inode, basename(path))] if mark.inode else []
    return [replace(mark, touched_ns=0), *by_name] if mark.size >= 0 else []


def _by_identity(
    missing: Sequence[BaselineEntry], folder: Neighbour, marks: Mapping[str, FileMark]
) -> dict[NodeKey, Destination]:
    paths = {e: path for path, mark in marks.items() for e in identities(path, mark)}
    # After a kill, the baseline may lack the marks of the last files it wrote.
    unmarked = {basename(each.path) for each in missing if each.file == UNMARKED}
    named = [each for each in marks if is_note(each) and basename(each) in unmarked]
    for path, content in _contents(folder, named).items():
        paths[content_digest(content), basename(path)] = path
    found: dict[NodeKey, Destination] = {}
    for entry in missing:
        known = (
            *identities(entry.path, entry.file),
            (entry.digest, basename(entry.path)),
        )
        if at := next((paths[each] for each in known if each in paths), None):
            found[entry.node] = _destination(folder, at, marks[at])
    return found


def _new_files(
    _missing: Sequence[BaselineEntry], folder: Neighbour, marks: Mapping[str, FileMark]
) -> set[str]:
    return marks.keys() - folder.settled()


def _later_namesakes(
    missing: Sequence[BaselineEntry], _folder: Neighbour, marks: Mapping[str, FileMark]
) -> set[str]:
    """Return the paths of later files that have the name of a missing one."""
    saved_ns = {basename(each.path): each.file.time_ns for each in missing}
    return {
        path
        for path, mark in marks.items()
        if mark.time_ns > saved_ns.get(basename(path), mark.time_ns)
    }


def _removed_by(folder: Neighbour, missing: Sequence[BaselineEntry]) -> list[NodeKey]:
    """Return the `missing` notes whose files were moved into another space's folder,
    and then deleted by its sync because their paths belonged to trashed notes.
    """
    removed = {each.inode: each for each in folder.removed() if each.inode}
    return [
        each.node
        for each in missing
        if (mark := removed.get(each.file.inode)) and each.file.is_renamed(mark)
        if each.file.touched_ns <= mark.touched_ns  # else the inode was used again
    ]


def _unread(
    missing: Sequence[BaselineEntry],
    found: Mapping[NodeKey, Destination],
    folder: Neighbour,
    marks: Mapping[str, FileMark],
) -> dict[NodeKey, bytes]:
    """Read the notes that have moved to a folder, and were saved since they synced."""
    saved = {
        to.mark: each.node
        for each in missing
        if (to := found.get(each.node)) and not each.file.is_renamed(to.mark)
    }
    keys = {
        at: saved[mark] for at, mark in marks.items() if mark in saved and is_note(at)
    }
    return {keys[at]: content for at, content in _contents(folder, keys).items()}


def _contents(folder: Neighbour, paths: Iterable[str]) -> dict[str, bytes]:
    return disk_at(Path(folder.path)).contents(paths, MAX_NOTE_BYTES)


def _destination(folder: Neighbour, path: str, mark: FileMark) -> Destination:
    return Destination(folder.space, folder.source, item_at(path), mark)


def _is_of_missing_file(
    action: FileAction,
) -> TypeGuard[RemoveNode | WriteFile | Forget]:
    is_gone = isinstance(action, WriteFile | Forget) and action.is_gone
    return is_gone or isinstance(action, RemoveNode)
