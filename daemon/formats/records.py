"""The types between formats and the graph: exported nodes, and imported commands."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import date
from typing import Final, Literal, Protocol

import msgspec

from crdt.graph.commands import ImportEdge, ImportNode, PutBody, PutEdge, PutNode
from crdt.graph.origin import Origin
from crdt.graph.records import Edge, Metadata, Node
from crdt.ids import NodeKey

ROW_FORM: Final = "row"
"""The form of a `NotePlace` for a row in a table of nodes."""
END_FORM: Final = "end"
"""The form of a `NotePlace` for a node that a table of edges names."""
type Omission = Literal[
    "texts",
    "attachments",
    "energy",
    "origins",
    "pins",
    "daily_template",
    "trash",
    "history",
    "region_names",
    "circles",
]
"""A kind of data that a format may omit, see docs/reference/formats.md."""


class ExportedNode(msgspec.Struct, frozen=True):
    """A node, with its energy and its body."""

    node: Node
    accumulators: dict[str, float] = {}
    """Energy by device id, as stored: log2 of its value at a fixed reference time."""
    body: str | None = None
    origin: Origin | None = None
    """The folder or file that it comes from."""
    own: Metadata = {}
    """The node's internal metadata, which Fractality manages."""
    pinned_ms: int | None = None
    is_template: bool = False
    """Whether it is the template of daily notes."""
    removed_links: Sequence[tuple[str, str]] = ()
    """(type, target) of links and tags that a person has removed from it."""


class ExportedGraph(Protocol):
    """An unchanging snapshot of a graph, without the trash.

    Each call iterates from the beginning.
    """

    def nodes(self, *, with_bodies: bool) -> Iterator[ExportedNode]:
        """Yield every node; without `with_bodies`, every `body` is None."""
        ...

    def edges(self) -> Iterator[Edge]:
        """Yield every edge."""
        ...

    def edges_from(self, key: NodeKey) -> Iterator[Edge]:
        """Yield the edges whose source is `key`."""
        ...

    def attachment(self, node: Node) -> tuple[int, Iterator[bytes]] | None:
        """Return the size and the bytes of the file that a node describes.

        None if it describes none, or if no device that can be reached has it.
        """
        ...


class IfAbsent(msgspec.Struct, frozen=True):
    """A node that a link needs: it is added only if the graph has none of that key."""

    node: PutNode
    is_item: bool = False
    """Whether the node counts as an item of the file, although only edges name it."""


class GoneEdge(msgspec.Struct, frozen=True):
    """An edge that an exported note has lost. The graph may not have it either."""

    edge: ImportEdge


class WrittenNode(msgspec.Struct, frozen=True):
    """Precedes a node in an import, with its state when exported, to detect edits."""

    node: ImportNode
    text: str
    """The hash of the node's text, see `crdt.graph.commands.text_tag`."""
    path: str = ""
    """The path of its note or attachment in the export, if it has one."""
    digest: str = ""
    """The digest of the file at `path`."""


class NodeExtras(msgspec.Struct, frozen=True):
    """The next node's exported fields besides its content, see `ExportedNode`."""

    key: str
    own: Metadata = {}
    """Its origin and file attributes, as internal metadata."""
    pinned_ms: int | None = None
    is_template: bool = False
    removed_links: Sequence[tuple[str, str]] = ()


class NotePlace(msgspec.Struct, frozen=True):
    """The note, file or row that the next node comes from."""

    path: str
    front: str
    """Its front matter with the lines of `---`, letter for letter."""
    form: str
    """The file's byte order mark and line ends, or `ROW_FORM` or `END_FORM`."""
    digest: bytes = b""
    """The digest of its bytes."""


class WithoutId(msgspec.Struct, frozen=True):
    """Precedes an imported node that had no id, so its key was derived from
    its text.
    """

    text_digest: str


class KnownNote(msgspec.Struct, frozen=True):
    """A note's key, and the path and names by which links resolve to it."""

    path: str
    """Without `.md`."""
    key: NodeKey
    names: Sequence[str] = ()
    """Other names by which links may mean it."""
    day: date | None = None
    """The day that it has in a journal."""


class KnownNotes(msgspec.Struct):
    """A folder's state at its last import, so that unchanged notes can be skipped."""

    digests: Mapping[str, bytes] = {}
    """The digest of each note's bytes, by path."""
    notes: Sequence[KnownNote] = ()
    files: Sequence[str] = ()
    """The paths of attachments that are imported separately, but can be linked to."""
    hashes: dict[str, str] = {}
    """The hash of each attachment at the last import, by path."""
    unchanged: set[str] = set()
    """The paths of notes that are as they were; the reader adds them."""
    ignored: str = ""
    """The ignore file's text, set by the reader. Ignored files are not deletions."""
    is_source: bool = True
    """If False, only the attachments that an export lists are read."""


class RecordFailure(msgspec.Struct, frozen=True):
    """A part of the input that was skipped, with the reason for the person."""

    place: str
    """The note, the file in the archive, or the line."""
    detail: str


type KeepFile = Callable[[Iterable[bytes], str, str], Metadata]
"""Stores a file's bytes with its media type; returns metadata that describe it.

The last argument is the hash that the file had when it was last read, empty if that is
not known. Raises `InvalidError` if the file cannot be kept."""
type Imported = (
    ImportNode
    | PutNode
    | PutBody
    | IfAbsent
    | ImportEdge
    | PutEdge
    | GoneEdge
    | WrittenNode
    | NodeExtras
    | NotePlace
    | WithoutId
    | RecordFailure
)
"""One record that a format's reader yields. A node comes before the first edge that
needs it, and its body right after it.
"""
