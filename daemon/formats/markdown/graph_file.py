"""The hidden file beside exported notes: all that notes cannot hold.

It is a graph as JSON Lines (see `jsonl`), but without the texts, and a line for each
note. These lines say what was written, so that a reader sees what was edited since.

    {"note": "Tea.md", "key": "tea", "digest": …, "text": …, "properties": {…}}
"""

import hashlib
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Any, Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.commands import ImportEdge, ImportNode
from crdt.graph.records import Edge, Node
from crdt.ids import EdgeId, NodeKey
from daemon.formats import jsonl
from daemon.formats.markdown.note_names import folded
from daemon.formats.records import (
    ExportedGraph,
    ExportedNode,
    NodeExtras,
    RecordFailure,
)
from fractality_client.messages import Message

GRAPH_FILE: Final = ".fractality/graph.jsonl"
MISSING_FILE: Final = ".fractality/missing.jsonl"
"""Has a `FileLine` for each file that could not be exported."""
MAX_GRAPH_FILE_BYTES: Final = 512 * 1024 * 1024
_NOTE_LINE: Final = b'{"note":'
_FILE_LINE: Final = b'{"file":'
_DIGEST_CHARACTERS: Final = 32


class NoteLine(msgspec.Struct, frozen=True, omit_defaults=True):
    """The graph file's record of one exported note."""

    note: str
    """Its path, with `.md`."""
    key: str
    digest: str
    """The `digest_of` its bytes."""
    text: str
    """The hash of the note's text, see `crdt.graph.commands.text_tag`."""
    shows_label: bool = False
    """Whether its text is the label, because the node has none."""
    is_raw: bool = False
    """Whether its line ends, or a byte order mark, belong to the text."""
    properties: dict[str, Any] | None = None
    """Its exported front matter, if that differs from the node's metadata."""
    left_out: list[EdgeId] = []
    """The node's edges that were not written into the note as links."""
    original: str | None = None
    """The node's text, if the note has other links to keep their targets."""


class FileLine(msgspec.Struct, frozen=True):
    """The graph file's record of one exported attachment."""

    file: str
    """Its path."""
    key: str


def write(graph: ExportedGraph, notes: Iterable[NoteLine | FileLine]) -> bytes:
    """Return the hidden file for a graph, its notes and its other files."""
    encode = msgspec.json.Encoder().encode
    lines = (encode(note) + b"\n" for note in notes)
    return b"".join((*jsonl.write(_WithoutTexts(graph)), *lines))


def write_missing(files: Iterable[FileLine]) -> bytes:
    """Return the list of the files that could not be exported."""
    return msgspec.json.Encoder().encode_lines(files)


def read_missing(content: bytes) -> list[str]:
    """Return the paths in the content of `MISSING_FILE`."""
    lines = msgspec.json.Decoder(FileLine).decode_lines(content)
    return [line.file for line in lines]


def digest_of(content: bytes) -> str:
    """Return the digest by which edits to an exported note are detected."""
    return hashlib.sha256(content).hexdigest()[:_DIGEST_CHARACTERS]


class GraphFile:
    """The parsed hidden graph file of an export; empty if there is none."""

    def __init__(self, content: bytes = b"") -> None:
        """Read the file; raise `InvalidError` if it is damaged."""
        self.nodes: dict[NodeKey, ImportNode] = {}
        self.extras: dict[str, NodeExtras] = {}
        self.edges: defaultdict[NodeKey, list[ImportEdge]] = defaultdict(list)
        self.notes: dict[str, NoteLine] = {}
        """The notes by their paths, as `folded` returns them."""
        self.files: dict[str, NodeKey] = {}
        """The nodes of other files by their paths, as `folded` returns them."""
        self.paths: dict[str, str] = {}
        """The exported path of each attachment, by node key."""
        self.failures: list[RecordFailure] = []
        lines = content.splitlines(keepends=True)
        decoder = msgspec.json.Decoder(NoteLine)
        files = msgspec.json.Decoder(FileLine)
        try:
            for line in lines:
                if line.startswith(_NOTE_LINE):
                    note = decoder.decode(line)
                    self.notes[folded(note.note)] = note
                elif line.startswith(_FILE_LINE):
                    file = files.decode(line)
                    self.files[folded(file.file)] = NodeKey(file.key)
                    self.paths[file.key] = file.file
        except msgspec.MsgspecError, UnicodeError, RecursionError:
            raise InvalidError(
                GRAPH_FILE,
                Message("import.note_line_damaged", "the line of a note is damaged"),
            ) from None
        for item in jsonl.read(
            each for each in lines if not each.startswith((_NOTE_LINE, _FILE_LINE))
        ):
            match item:
                case ImportNode():
                    self.nodes[NodeKey(item.key)] = item
                case NodeExtras():
                    self.extras[item.key] = item
                case ImportEdge():
                    self.edges[NodeKey(item.source)].append(item)
                case RecordFailure():
                    self.failures.append(item)
                case _:
                    pass


class _WithoutTexts(msgspec.Struct, frozen=True):
    """A view of a graph without the bodies, which are exported as notes."""

    graph: ExportedGraph

    def nodes(self, *, with_bodies: bool) -> Iterator[ExportedNode]:
        """Yield every node without its body."""
        del with_bodies
        return self.graph.nodes(with_bodies=False)

    def edges(self) -> Iterator[Edge]:
        return self.graph.edges()

    def edges_from(self, key: NodeKey) -> Iterator[Edge]:
        return self.graph.edges_from(key)

    def attachment(self, node: Node) -> tuple[int, Iterator[bytes]] | None:
        return self.graph.attachment(node)
