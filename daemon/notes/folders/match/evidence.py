"""Describes what the matcher knows of a vault, beyond the scan of one folder."""

from collections.abc import Collection, Iterable, Mapping, Sequence, Set
from posixpath import basename
from typing import Protocol

import msgspec
from msgspec.structs import replace

from crdt.ids import NodeKey
from crdt.store.sources.departures import Destination
from crdt.store.sources.notes_folders import BaselineEntry, FileMark
from daemon.notes.folders.note_paths import item_at
from daemon.notes.folders.plan.states import FormerNote


class OtherFolder(msgspec.Struct, frozen=True):
    """A notes folder of another space, as it is on the disk now."""

    path: str
    space: str
    source: str
    marks: Mapping[str, FileMark]
    new: Set[str] = frozenset()
    """The paths of the files that it has not read yet, or has only just read."""
    claimed: Set[str] = frozenset()
    """The items that are the successors of other notes already."""
    removed: Collection[FileMark] = ()
    """The marks of the files that its sync has just deleted."""

    def destination(self, path: str) -> Destination:
        return Destination(self.space, self.source, item_at(path), self.marks[path])


class Vault(Protocol):
    """The state of a vault. The matcher asks only for what it needs, as that costs."""

    @property
    def has_others(self) -> bool:
        """Whether another space has a notes folder."""

    @property
    def has_just_started(self) -> bool:
        """Whether another folder may have read a file just before a restart."""

    def other_folders(self) -> Sequence[OtherFolder]:
        """Return the readable notes folders of the other spaces."""

    def synced(self, entries: Sequence[BaselineEntry]) -> Mapping[NodeKey, bytes]:
        """Return the contents that notes had at their last sync."""

    def contents(
        self, paths: Iterable[str], folder: OtherFolder | None = None
    ) -> Mapping[str, bytes]:
        """Return the readable ones of some notes; by default, of the asking folder."""

    def former_notes(
        self, files: Mapping[str, FileMark]
    ) -> Mapping[str, Sequence[FormerNote]]:
        """Return the notes that have left the paths of `files`, the likeliest first."""

    def versions(self, key: NodeKey) -> Sequence[bytes]:
        """Return the contents that a note's file had, the newest first."""


def identities(path: str, mark: FileMark) -> list[object]:
    """Return the keys that identify a moved file: its stat, and (inode, name)."""
    by_name = [(mark.inode, basename(path))] if mark.inode else []
    return [replace(mark, touched_ns=0), *by_name] if mark.size >= 0 else []
