"""The actions of a plan."""

from typing import TypeAlias

import msgspec

from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import BaselineEntry


class TakeFile(msgspec.Struct, frozen=True):
    """Read a file into the graph; without a node it becomes a new one."""

    path: str
    node: NodeKey | None
    item: str
    """The item for a new node."""


class WriteFile(msgspec.Struct, frozen=True):
    """Write a node into its file."""

    node: NodeKey
    path: str
    is_gone: bool = False
    """Whether there was a file, and it was deleted."""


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
    moved_to: str | None = None
    """As in `TrashMoved`, if the file is in a folder of another space now."""


class FileMoved(msgspec.Struct, frozen=True):
    """Note that a file has another name, and its node the new `item` if it follows."""

    node: NodeKey
    path: str
    item: str | None


class NodeRenamed(msgspec.Struct, frozen=True):
    """Note that a file belongs to a node with another key now, and its `item`."""

    node: NodeKey
    to: NodeKey
    item: str | None
    """None if it has got another one already, which the file follows."""


class GiveItem(msgspec.Struct, frozen=True):
    """Give a node an item of its own, as it has none, or another one has the same."""

    node: NodeKey
    item: str
    first: NodeKey | None = None
    """The node that keeps the item. If their files are equal, they become one."""


class UpdateEntry(msgspec.Struct, frozen=True):
    """Change only the baseline, as for a file that was touched."""

    entry: BaselineEntry


class Forget(msgspec.Struct, frozen=True):
    """Remove an entry. A file or node that still exists is new to the other side."""

    node: NodeKey


class LeaveOut(msgspec.Struct, frozen=True):
    """Leave a file alone, and report why."""

    path: str
    reason: str
    node: NodeKey | None = None
    """The node, if it is the file for that which cannot be made."""


FileAction: TypeAlias = (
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
