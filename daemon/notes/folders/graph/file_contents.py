"""Files on their way into the graph, and out of it."""

import msgspec

from crdt.graph.conflict_copies import CopyCause
from crdt.graph.records import Metadata
from crdt.store.sources.notes_folders import BaselineEntry, FileMark
from daemon.attachments.described import DescribedFile
from daemon.notes.folders.plan.states import FileNow, NodeNow
from daemon.notes.folders.plan.versions import FileOrder, order_of


class ReadNote(msgspec.Struct, frozen=True):
    """A note file that was read, and is to be merged into the graph."""

    path: str
    mark: FileMark
    content: bytes
    agreed: BaselineEntry | None = None
    """The file's baseline entry, None for a new file."""
    item: str = ""
    """The item of a new file, if it differs from its path."""
    mode: int | None = None
    own: Metadata = {}
    """Internal metadata for the node of a new file."""


class MergedFile(msgspec.Struct, frozen=True):
    """The result of merging two versions of a file."""

    file: DescribedFile
    other: DescribedFile | None = None
    """The content of the conflict copy, if one is needed."""
    is_whole: bool = False
    """Whether merging was impossible, so that the file and its copy are the two
    original versions.
    """
    disputed: str = ""
    """Identifies the conflicting settings."""
    cause: CopyCause = "edits"


class StoredAttachment(msgspec.Struct, frozen=True):
    """An attachment whose bytes are stored, and which is still to be written to the
    graph.
    """

    path: str
    mark: FileMark
    mode: int
    file: DescribedFile
    item: str
    """The path within the source, used if a new node is created."""
    entry: BaselineEntry | None
    node: NodeNow | None
    """The state of the file's node when the sync plan was made."""
    merged: MergedFile | None = None
    own: Metadata = {}
    """Internal metadata for the node of a new file."""

    @property
    def digest(self) -> bytes:
        """The SHA-256 of the file."""
        return bytes.fromhex(self.file.hash)

    @property
    def order(self) -> FileOrder:
        """The causal order of this file's version relative to its node's."""
        described = None if self.node is None else self.node.file
        return order_of(self.entry, FileNow(self.mark, self.digest), described)


class RenderedFile(msgspec.Struct, frozen=True):
    """The file that a node should have."""

    now: NodeNow
    digest: bytes
    time_ms: int
    """The modification time of this content."""
    content: bytes | None = None
    """The bytes of a note."""
