"""Says what the cycle needs from each kind of file."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Protocol, TypeAlias

import msgspec

from crdt.errors import FractalityError
from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import BaselineEntry, FileMark
from daemon.notes.folders.disk.flush_group import FlushGroup
from daemon.notes.folders.graph.file_contents import RenderedFile
from daemon.notes.folders.note_paths import SyncKind
from daemon.notes.folders.reconcile.states import FileNow, NodeNow


class IncomingFile(msgspec.Struct, frozen=True):
    """A file that is to be taken into the graph, as the plan saw it."""

    path: str
    file: FileNow
    item: str
    """The item for a new node."""
    entry: BaselineEntry | None
    node: NodeNow | None


class TakenFile(msgspec.Struct, frozen=True):
    """The new entry of a file."""

    entry: BaselineEntry
    is_stored: bool = True


TakeResult: TypeAlias = TakenFile | NodeKey | FractalityError
"""A key is that of another node, to which the file belongs by now."""


class FileHandler(Protocol):
    """Reads, merges and writes files of one kind. All methods block.

    For one file they may raise `NoteChangedError` or `TransferPendingError`.
    """

    def read(self, path: str, mark: FileMark) -> FileNow:
        """Return the digest of a file that has settled with this mark."""

    def take(self, files: Sequence[IncomingFile]) -> Iterator[tuple[str, TakeResult]]:
        """Merge files into their nodes; yield each path with its result."""

    def render(self, nodes: Sequence[NodeNow]) -> Sequence[RenderedFile]:
        """Return what the files of some nodes should be."""

    def prepare(self, path: str, file: RenderedFile, group: FlushGroup) -> str:
        """Write a temporary file for a path, and return its own path."""

    def expected(self, entry: BaselineEntry) -> bytes | FileMark:
        """Return what shows that a file is still as in the baseline."""


Handlers: TypeAlias = Mapping[SyncKind, FileHandler]
