"""Reads note texts, and the folders and pasts of other spaces, as a cycle asks."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from enum import Enum, auto
from functools import partial
from pathlib import Path
from posixpath import join
from typing import Final, Protocol

import msgspec

from crdt.errors import StoreError
from crdt.graph.folder_records import UnshareRecord, decode_unshare_records
from crdt.graph.moves import PERSONAL
from crdt.graph.records import SHARED_STATE_KEY, Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import BaselineEntry, FileMark
from daemon.formats.markdown.notes import MAX_NOTE_BYTES
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.graph.old_copies import may_be_erased
from daemon.notes.folders.in_owner import InOwner, in_groups
from daemon.notes.folders.match.evidence import OtherFolder, identities
from daemon.notes.folders.note_paths import is_synced, item_at
from daemon.notes.folders.notes_disk import NotesDisk, disk_at
from daemon.notes.folders.plan.actions import (
    FileAction,
    RemoveFile,
    RemoveNode,
    TakeFile,
)
from daemon.notes.folders.plan.states import FormerNote, Scanned
from daemon.notes.folders.scan.former_notes import EnclosingVault, FormerNotes
from daemon.sync.store_and_forward.disk import FolderFaultError

_RECENT_MS: Final = 60_000


class _Recent[Value]:
    """The values that were added within the last minute."""

    def __init__(self, awake_ms: Callable[[], int]) -> None:
        self._awake_ms = awake_ms
        self._batches: list[tuple[int, list[Value]]] = []

    def add(self, values: Iterable[Value]) -> None:
        new = [*values]
        self._batches = self._recent() + [(self._awake_ms(), new)] * bool(new)

    def all(self) -> set[Value]:
        """Return them. Any thread may call it."""
        return {each for _, each in self}

    def __iter__(self) -> Iterator[tuple[int, Value]]:
        """Yield (time added, value) for each recent value, the latest last."""
        return ((ms, each) for ms, values in self._recent() for each in values)

    def _recent(self) -> list[tuple[int, list[Value]]]:
        since_ms = self._awake_ms() - _RECENT_MS
        return [each for each in self._batches if each[0] > since_ms]


class FolderActivity:
    """What a cycle has just done. The cycle of a move's other half may be slower."""

    def __init__(
        self, disk: NotesDisk, baseline: Baseline, awake_ms: Callable[[], int]
    ) -> None:
        self._disk, self._awake_ms, self._began_ms = disk, awake_ms, awake_ms()
        self.baseline: Final = baseline
        self.arrivals: Final = _Recent[str | int](awake_ms)
        """The paths and inodes of the new files that it has read."""
        self.new_files: Final = _Recent[FileMark](awake_ms)
        self.removed: Final = _Recent[FileMark](awake_ms)
        self.successors: Final = _Recent[tuple[str, str]](awake_ms)
        """The source and item of each file that it has found in another space."""

    @property
    def has_just_started(self) -> bool:
        return self._awake_ms() < self._began_ms + _RECENT_MS

    def record(self, actions: Sequence[FileAction], files: Scanned) -> None:
        """Record `actions` on the scanned `files`, before they are applied."""
        paths = [e.path for e in actions if isinstance(e, TakeFile) and e.node is None]
        inodes = (file.mark.inode for path in paths if (file := files.get(path)))
        self.arrivals.add((*paths, *filter(None, inodes)))
        new = (e for at, e in files.items() if e and at not in self.baseline.paths)
        self.new_files.add(each.mark for each in new if each.mark.inode)
        entries = self.baseline.entries
        gone = (entries[e.node].path for e in actions if isinstance(e, RemoveFile))
        self.removed.add(filter(None, map(self._disk.mark, gone)))
        found = (each.moved_to for each in actions if isinstance(each, RemoveNode))
        self.successors.add((each.source, each.item) for each in found if each)


class Neighbour(msgspec.Struct, frozen=True):
    """A notes folder of another space on this device."""

    path: str
    space: str
    source: str
    synced: Callable[[], set[str]]
    """Returns the paths in its stored baseline. May raise `StoreError`."""
    activity: FolderActivity | None = None
    """None while it is paused."""


class KeptSave(Enum):
    """How to take a save at a moved note's former path, if it is not forwarded."""

    EDIT = auto()
    """An edit of the former note."""
    NEW = auto()
    """A note of its own: the successor is gone, or was moved back."""
    ERASED = auto()
    """The former note itself, whose successor was erased. A notice must name it."""


type SaveOutcome = KeptSave | str
"""A text is the path of the successor that has got the save."""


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


class VaultScan:
    """The `Vault` for one round of a cycle. All methods block."""

    def __init__(
        self,
        disk: NotesDisk,
        graph: FolderGraph,
        activity: FolderActivity,
        former: FormerNotes,
        others: OtherSpaces | None,
    ) -> None:
        self._disk, self._graph, self._activity = disk, graph, activity
        self.neighbours: Final = others.neighbours() if others else ()
        self.has_others: Final = bool(self.neighbours)
        self._former, former.readers = former, others.readers() if others else {}
        former.vault = self._enclosing_vault() if PERSONAL in former.readers else None
        self.has_just_started: Final = activity.has_just_started
        self._folders: list[OtherFolder] | None = None

    def other_folders(self) -> Sequence[OtherFolder]:
        if self._folders is None:
            self._folders = []
            for each in self.neighbours:
                with suppress(FolderFaultError):
                    self._folders.append(self._scanned(each))
        return self._folders

    def synced(self, entries: Sequence[BaselineEntry]) -> Mapping[NodeKey, bytes]:
        return self._graph.contents(entries)

    def contents(
        self, paths: Iterable[str], folder: OtherFolder | None = None
    ) -> Mapping[str, bytes]:
        if folder is None:
            return self._disk.contents(paths, MAX_NOTE_BYTES)
        with suppress(FolderFaultError):
            return disk_at(Path(folder.path)).contents(paths, MAX_NOTE_BYTES)
        return {}

    def visited(self) -> dict[int, FileMark]:
        """Return the files that have just been new in another space, by inode.

        A file that has been new here since then has moved in, and has not returned.
        """
        active = filter(None, (each.activity for each in self.neighbours))
        found = {mark.inode: (ms, mark) for e in active for ms, mark in e.new_files}
        for ms, mark in self._activity.new_files:
            if mark.inode in found and found[mark.inode][0] < ms:
                del found[mark.inode]
        return {inode: mark for inode, (_, mark) in found.items()}

    def elsewhere(self) -> set[object]:
        """Return the `identities` of the files in the folders of other spaces, also of
        those subfolders that no space syncs yet.
        """
        inner = (Path(self._disk.path, e) for e in self._disk.ignore.rules.marked)
        found = set[object]()
        for folder in {*inner, *(Path(each.path) for each in self.neighbours)}:
            with suppress(FolderFaultError):
                marks = disk_at(folder).scan(is_synced).items()
                found.update(e for at, mark in marks for e in identities(at, mark))
        return found

    def former_notes(
        self, files: Mapping[str, FileMark]
    ) -> Mapping[str, Sequence[FormerNote]]:
        # A file that another space has synced has moved in, and is no editor's save.
        others = [e.activity.baseline for e in self.neighbours if e.activity]
        paths = [at for at in files if not any(e.has_file(files[at]) for e in others)]
        return self._former.at(paths, has_others=self.has_others)

    def versions(self, key: NodeKey) -> Sequence[bytes]:
        return self._former.versions(key)

    def erased(self, new: Mapping[str, FileMark]) -> set[str]:
        """Return the `new` files that may be old copies of notes that were erased in
        their folder's former space.
        """
        readers, found = self._former.readers, set[str]()
        if (vault := self._former.vault) is not None:
            items = {path: join(vault.folder, path) for path in new}
            return _erased_in(readers[PERSONAL], vault.source, items, new)
        for each in self._graph.read(_unshared) if readers and new else ():
            if each.vault == self._graph.source and each.space in readers:
                start = f"{each.path}/"
                items = {e: e.removeprefix(start) for e in new if e.startswith(start)}
                found |= _erased_in(readers[each.space], each.source, items, new)
        return found

    def _enclosing_vault(self) -> EnclosingVault | None:
        for each in self.neighbours:
            if each.space == PERSONAL and self._disk.path.is_relative_to(each.path):
                folder = self._disk.path.relative_to(each.path).as_posix()
                return EnclosingVault(each.source, item_at(folder))
        return None

    def _scanned(self, folder: Neighbour) -> OtherFolder:
        marks, activity = disk_at(Path(folder.path)).scan(is_synced), folder.activity
        new, arrivals = set[str](), activity.arrivals.all() if activity else set()
        with suppress(StoreError):  # its space is closing
            new = marks.keys() - folder.synced()
            new.update(at for at, e in marks.items() if arrivals & {at, e.inode})
        found = self._activity.successors.all()
        return OtherFolder(
            folder.path,
            folder.space,
            folder.source,
            marks,
            new,
            claimed={item for source, item in found if source == folder.source},
            removed=activity.removed.all() if activity else (),
        )


def _erased_in(
    read: InOwner, source: str, items: Mapping[str, str], marks: Mapping[str, FileMark]
) -> set[str]:
    """`items` are the paths that files had in a `source`, by their paths here."""
    is_old = partial(may_be_erased, source=source, added_ms=0)

    def find(paths: Sequence[str], replica: Replica) -> list[str]:
        return [each for each in paths if is_old(replica, items[each], marks[each])]

    groups = in_groups([*items], 1_000)
    return {path for each in groups for path in read(partial(find, each))}


def _unshared(replica: Replica) -> list[UnshareRecord]:
    state = any_node(replica, SHARED_STATE_KEY)
    return decode_unshare_records(state.metadata) if state else []
