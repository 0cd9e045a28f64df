"""Files on their way into the graph, and out of it."""

import msgspec

from crdt.graph.conflict_copies import CopyCause
from crdt.graph.records import Metadata
from crdt.store.sources.notes_folders import BaselineEntry, FileMark
from daemon.attachments.described import DescribedFile
from daemon.notes.folders.reconcile.states import FileNow, NodeNow
from daemon.notes.folders.reconcile.versions import FileOrder, order_of


class ReadNote(msgspec.Struct, frozen=True):
    """A note that is to be taken into the graph."""

    path: str
    mark: FileMark
    content: bytes
    agreed: BaselineEntry | None = None
    """What was agreed on before, None for a new file."""
    item: str = ""
    """The item of a new file, if it is not what its path says."""
    mode: int | None = None
    own: Metadata = {}
    """Metadata of the program for the node of a new file."""


class MergedFile(msgspec.Struct, frozen=True):
    """What becomes of two versions of a file."""

    file: DescribedFile
    other: DescribedFile | None = None
    """What the conflict copy has, if one is needed."""
    is_whole: bool = False
    """Whether they could not be merged, so that each of the two is one version."""
    disputed: str = ""
    """Names the settings in which the two differ."""
    cause: CopyCause = "edits"


class StoredAttachment(msgspec.Struct, frozen=True):
    """An attachment that is to be taken into the graph; the store has its bytes."""

    path: str
    mark: FileMark
    mode: int
    file: DescribedFile
    item: str
    """The item for a new node."""
    entry: BaselineEntry | None
    node: NodeNow | None
    """Its node, as the plan saw it."""
    merged: MergedFile | None = None

    @property
    def digest(self) -> bytes:
        """The SHA-256 of the file."""
        return bytes.fromhex(self.file.hash)

    @property
    def order(self) -> FileOrder:
        """How it relates to the file of its node."""
        described = None if self.node is None else self.node.file
        return order_of(self.entry, FileNow(self.mark, self.digest), described)


class RenderedFile(msgspec.Struct, frozen=True):
    """The file that a node should have."""

    now: NodeNow
    digest: bytes
    time_ms: int
    """When it became like this."""
    content: bytes | None = None
    """The bytes of a note."""
