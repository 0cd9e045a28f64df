"""The inputs of a plan: the baseline, and the current state of files and nodes."""

from collections.abc import Callable, Collection, Container, Iterable, Mapping, Sequence
from enum import Enum, auto

import msgspec

from crdt.graph.file_modes import READABLE
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.store.sources.departures import Destination
from crdt.store.sources.notes_folders import BaselineEntry, FileMark
from daemon.attachments.described import DescribedFile
from daemon.notes.folders.baseline import Baseline, KeysByValue
from daemon.notes.folders.note_paths import folded


class FileNow(msgspec.Struct, frozen=True):
    """The current state of a file that was read completely."""

    mark: FileMark
    digest: bytes


class NodeNow(msgspec.Struct, frozen=True):
    """The current state of a visible node that has, or should get, a file here."""

    key: NodeKey
    item: str
    state: bytes
    """A fingerprint of the node's content, compared with `BaselineEntry.state`."""
    is_new: bool = False
    """Whether the node does not belong to this folder's source yet."""
    is_born_as_file: bool = False
    """Whether its key was derived from a file, so no file is named after the key."""
    may_name_others: bool = True
    """Whether the note's front matter may show edges as the names of other notes."""
    mode: int = READABLE
    file: DescribedFile | None = None
    """For an attachment, the description of its file."""
    time_ms: int = 0
    """When the attachment got its current content."""
    has_properties: bool = False
    folder_renames: tuple[str, ...] = ()
    """The `item_tag` of each former item that it left only with a renamed folder."""
    conflicts: tuple[str, ...] = ()
    """The names of its conflict records."""
    has_left: bool = False
    """Whether it was moved to another space, and a late change has brought it back."""

    def has_new_name(self, before: NodeNow | None) -> bool:
        """Whether its file was renamed, or an existing node got its first file."""
        if before is None:
            return not self.is_born_as_file
        return (before.item, before.is_new) != (self.item, self.is_new)


class Absence(Enum):
    """Why the node of a known file is not among the visible ones."""

    DELETED = auto()
    MOVED = auto()
    """The node was moved to another space."""
    UNSEEN = auto()
    """It was deleted by a device that had not seen this version of the file."""
    MIXED = auto()
    """Unrelated files had the same key, so each gets a new node (`first_meetings`)."""
    NO_FILE = auto()
    """It exists, but is no longer an attachment of this source."""


class FolderNodes:
    """A cache of the folder's nodes, as they were last loaded."""

    def __init__(self) -> None:
        self.visible: dict[NodeKey, NodeNow] = {}
        self.absent: dict[NodeKey, Absence] = {}
        self._by_name = KeysByValue[str]()

    def put(self, key: NodeKey, node: NodeNow | Absence | None) -> None:
        """Update the state of a node; None if it does not concern the folder."""
        self.absent.pop(key, None)
        if (before := self.visible.pop(key, None)) is not None:
            self._by_name.remove(folded(before.item), key)
        if isinstance(node, NodeNow):
            self.visible[key] = node
            self._by_name.add(folded(node.item), key)
        elif node is not None:
            self.absent[key] = node

    def named(self, item: str) -> list[NodeNow]:
        """Return the visible nodes at the path `item`, ignoring case."""
        return [self.visible[key] for key in self._by_name[folded(item)]]

    def with_item(self, item: str) -> list[NodeNow]:
        """Return the visible nodes at exactly the path `item`."""
        return [each for each in self.named(item) if each.item == item]

    def clashing(self, keys: Iterable[NodeKey]) -> set[NodeKey]:
        """Return all nodes at the paths that these share with other nodes."""
        nodes = filter(None, map(self.visible.get, keys))
        groups = (self.with_item(each.item) for each in nodes)
        return {each.key for group in groups if len(group) > 1 for each in group}


type Scanned = Mapping[str, FileNow | None]
"""The current state of each path that may have changed; None if there is no file."""


class FormerNote(msgspec.Struct, frozen=True):
    """A note that has lately left a path, at which an editor may still save it."""

    key: NodeKey
    """For a note of the folder's former space, that space's name comes first."""
    time_ms: int
    versions: Callable[[], Sequence[bytes]]
    """Returns the contents that its file had, the newest first."""
    entry: BaselineEntry | None = None
    """Its file in this folder."""
    is_repeated: bool = False
    """Whether a save at the path was passed on before."""
    node: Node | None = None
    """Its node, if it has left this space for another one."""
    last_save: bytes | None = None
    """The content that an editor here last saved at the moved note's former path."""


class LateSave(msgspec.Struct, frozen=True):
    """A file that an editor has saved at a path which its note has left."""

    path: str
    content: bytes
    note: FormerNote


class Verdicts(msgspec.Struct, frozen=True):
    """Where the matcher has found the notes whose files are missing or have changed."""

    renamed: Mapping[NodeKey, str] = {}
    """Their new paths in this folder."""
    crossed: Mapping[NodeKey, Destination] = {}
    """Their files in the folders of other spaces."""
    unread: Mapping[NodeKey, bytes] = {}
    """The contents of the crossed notes that were saved since their last sync."""
    removed_elsewhere: Container[NodeKey] = ()
    """Notes whose files went to another space, whose sync has deleted them."""
    late_saves: Sequence[LateSave] = ()
    replaced: Collection[int] = ()
    """The inodes of notes that were not found, and whose paths have unlike files."""
    are_displaced: bool = False
    """Whether unlike files have their paths. Those are matched in the next round."""


class Known(msgspec.Struct, frozen=True):
    """Everything that a plan knows about a folder, except for the scanned files."""

    baseline: Baseline
    nodes: FolderNodes
    is_ignored: Callable[[str], bool]
    is_folding: bool = False
    """Whether the file system is case-insensitive."""
    is_read_only: bool = False
    """Whether the graph is read-only, so that a deleted file is written again."""
    refused: Container[str] = ()
    """Paths that the disk does not allow."""
    verdicts: Verdicts = msgspec.field(default_factory=Verdicts)
    visited: Mapping[int, FileMark] = {}
    """The files that have just been new in another space, by inode."""
    heirs: Mapping[NodeKey, NodeKey] = {}
    """Maps a visible successor to the deleted node that it replaced."""
    erased: Container[str] = ()
    """New files that may be old copies of erased nodes."""
    has: Callable[[str], bool] = lambda _: False
    """Whether anything exists at a path, even a file that does not sync."""
