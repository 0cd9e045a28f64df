"""The three states of a folder: its baseline, its files and its nodes."""

from collections.abc import Callable, Container, Mapping
from enum import Enum, auto
from typing import TypeAlias

import msgspec

from crdt.graph.file_modes import READABLE
from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import FileMark
from daemon.attachments.described import DescribedFile
from daemon.notes.folders.baseline import Baseline, KeysByValue
from daemon.notes.folders.note_paths import folded


class FileNow(msgspec.Struct, frozen=True):
    """A file that was read whole."""

    mark: FileMark
    digest: bytes


class NodeNow(msgspec.Struct, frozen=True):
    """A visible node that has a file in this folder, or shall get one."""

    key: NodeKey
    item: str
    state: bytes
    """See `BaselineEntry.state`."""
    is_new: bool = False
    """Whether the node does not belong to the source yet."""
    is_born_as_file: bool = False
    """Whether its key only follows from a file, so that no file follows the key."""
    may_name_others: bool = True
    """Whether it has edges that its properties may show, by the names of notes."""
    mode: int = READABLE
    file: DescribedFile | None = None
    """What an attachment says of its file."""
    time_ms: int = 0
    """When that file became like this."""

    def has_new_name(self, before: "NodeNow | None") -> bool:
        """Whether its file was renamed, or an existing node got its first file."""
        if before is None:
            return not self.is_born_as_file
        return (before.item, before.is_new) != (self.item, self.is_new)


class Absence(Enum):
    """Why the node of a known file is not among the visible ones."""

    DELETED = auto()
    MOVED = auto()
    """A shared space has it now."""
    UNSEEN = auto()
    """Whoever deleted it did not know this version of the file."""
    MIXED = auto()
    """The file must become a new node, see `first_meetings`."""
    NO_FILE = auto()
    """It exists, but is no attachment of this source any more."""


class FolderNodes:
    """The nodes of a source, as they were last read."""

    def __init__(self) -> None:
        """Know of none."""
        self.visible: dict[NodeKey, NodeNow] = {}
        self.absent: dict[NodeKey, Absence] = {}
        self._by_name = KeysByValue[str]()

    def put(self, key: NodeKey, node: NodeNow | Absence | None) -> None:
        """Learn how a node is now; None if it does not concern the folder."""
        self.absent.pop(key, None)
        if (before := self.visible.pop(key, None)) is not None:
            self._by_name.remove(folded(before.item), key)
        if isinstance(node, NodeNow):
            self.visible[key] = node
            self._by_name.add(folded(node.item), key)
        elif node is not None:
            self.absent[key] = node

    def named(self, item: str) -> list[NodeNow]:
        """Return the nodes whose items differ from one at most in case."""
        return [self.visible[key] for key in self._by_name[folded(item)]]

    def with_item(self, item: str) -> list[NodeNow]:
        """Return the nodes that have an item."""
        return [each for each in self.named(item) if each.item == item]


Scanned: TypeAlias = Mapping[str, FileNow | None]
"""What is now at each path that may have changed."""


class Known(msgspec.Struct, frozen=True):
    """All that is known of a folder and its source."""

    baseline: Baseline
    nodes: FolderNodes
    is_ignored: Callable[[str], bool]
    is_folding: bool = False
    """Whether the disk takes names for one that differ only in case."""
    is_read_only: bool = False
    """Whether the graph cannot follow the files: a file that is gone comes back."""
    refused: Container[str] = ()
    """Paths that the disk does not allow."""
    likely: Mapping[str, NodeKey] = {}
    """New files with most lines of notes that are gone."""
    displaced: Mapping[str, NodeKey] = {}
    """New files with most lines of notes whose paths other texts have now."""
    heirs: Mapping[NodeKey, NodeKey] = {}
    """Nodes that have all of a known file whose own node is gone, with that node."""
    erased: Container[str] = ()
    """New files that may be old copies of erased nodes."""
    has: Callable[[str], bool] = bool
    """Whether the disk has anything at a path, also a file that does not sync."""
