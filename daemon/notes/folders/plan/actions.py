"""The actions that a plan can contain, which the package `apply` executes."""

import msgspec

from crdt.ids import NodeKey
from crdt.store.sources.departures import Destination
from crdt.store.sources.notes_folders import BaselineEntry


class TakeFile(msgspec.Struct, frozen=True):
    """Merge a file into its node, or create a node if it has none."""

    path: str
    node: NodeKey | None
    item: str
    """The path within the source, used if a new node is created."""


class WriteFile(msgspec.Struct, frozen=True):
    """Write a node into its file."""

    node: NodeKey
    path: str
    is_gone: bool = False
    """Whether the file was deleted, and is written again."""


class MoveFile(msgspec.Struct, frozen=True):
    """Give a file the name that its node has now."""

    node: NodeKey
    path: str


class RemoveFile(msgspec.Struct, frozen=True):
    """Remove the file of a node that is in the trash."""

    node: NodeKey


class RemoveNode(msgspec.Struct, frozen=True):
    """Move the node of a file that is gone to the trash."""

    node: NodeKey
    moved_to: Destination | None = None
    """Where the file is now, if it moved to another space."""
    unread: bytes | None = None
    """The content of that file, if it is a note that was saved since its last sync."""


class FileMoved(msgspec.Struct, frozen=True):
    """Record a file's new path; with an `item`, rename its node, too."""

    node: NodeKey
    path: str
    item: str | None
    with_folder: bool = False
    """Whether a folder around the file was renamed or moved, and not the file."""


class NodeRenamed(msgspec.Struct, frozen=True):
    """Record that a file now belongs to the node `to`, which gets `item`."""

    node: NodeKey
    to: NodeKey
    item: str | None
    """The path to assign to `to`; None if it has one, to which the file will move."""


class GiveItem(msgspec.Struct, frozen=True):
    """Assign the path `item` to a node that has none, or shares another's."""

    node: NodeKey
    item: str
    first: NodeKey | None = None
    """The node that keeps the disputed path. Nodes with equal files are merged."""


class UpdateEntry(msgspec.Struct, frozen=True):
    """Update only the baseline, for example when only a file's time has changed."""

    entry: BaselineEntry


class Forget(msgspec.Struct, frozen=True):
    """Remove a baseline entry. A remaining file or node then counts as new."""

    node: NodeKey
    is_gone: bool = False
    """Whether both the file and the node are gone."""


class LeaveOut(msgspec.Struct, frozen=True):
    """Leave a file alone, and report why."""

    path: str
    reason: str
    node: NodeKey | None = None
    """The node, if the problem is that its file cannot be created."""


type FileAction = (
    TakeFile
    | WriteFile
    | MoveFile
    | RemoveFile
    | RemoveNode
    | FileMoved
    | NodeRenamed
    | GiveItem
    | UpdateEntry
    | LeaveOut
    | Forget
)
