"""The interface that each kind of file implements for the sync cycle."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Protocol

import msgspec

from crdt.errors import FractalityError
from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import BaselineEntry, FileMark
from daemon.notes.folders.disk.flush_group import FlushGroup
from daemon.notes.folders.graph.file_contents import RenderedFile
from daemon.notes.folders.note_paths import SyncKind
from daemon.notes.folders.plan.states import FileNow, NodeNow


class IncomingFile(msgspec.Struct, frozen=True):
    """A file to be merged into the graph, in the state that the plan saw."""

    path: str
    file: FileNow
    item: str
    """The item (the path on all devices) to use if a new node is created."""
    entry: BaselineEntry | None
    node: NodeNow | None


class TakenFile(msgspec.Struct, frozen=True):
    """The baseline entry of a file that was merged."""

    entry: BaselineEntry
    is_stored: bool = True


type TakeResult = TakenFile | NodeKey | FractalityError
"""The outcome of merging a file into the graph: its baseline entry, the key of another
node that now owns the file, or an error.
"""


class FileHandler(Protocol):
    """Reads, merges and writes files of one kind. All methods block.

    They may raise `NoteChangedError` or `TransferPendingError` for a single file.
    """

    def read(self, path: str, mark: FileMark) -> FileNow:
        """Return the digest of a file that has settled with this mark."""

    def take(self, files: Sequence[IncomingFile]) -> Iterator[tuple[str, TakeResult]]:
        """Merge files into their nodes; yield each path with its result."""

    def render(self, nodes: Sequence[NodeNow]) -> Sequence[RenderedFile]:
        """Return the contents that the files of these nodes should have."""

    def prepare(self, path: str, file: RenderedFile, group: FlushGroup) -> str:
        """Write a temporary file for `path`, and return the temporary's path."""

    def expected(self, entry: BaselineEntry) -> bytes | FileMark:
        """Return the digest or mark that proves a file unchanged since the baseline."""


type Handlers = Mapping[SyncKind, FileHandler]
