"""Decides what to do with an attachment in a folder, from three states of it.

The states are hashes, or None if there is nothing: what the file and its node agreed on
last, what the file is now, and what the node says now. Files have no merge. So if both
sides have a file of their own, both are kept, one of them under another name.
"""

from collections.abc import Collection
from enum import Enum, auto

from crdt.graph.replaced_files import is_known


class Todo(Enum):
    """What to do with a file and its node."""

    AGREE = auto()
    """Note that both are the same."""
    FORGET = auto()
    """Note that both are gone."""
    TAKE = auto()
    """Read the file into the graph."""
    WRITE = auto()
    """Write the file that the node describes."""
    KEEP_BOTH = auto()
    """Give the file another name, and write the other one."""
    REMOVE_FILE = auto()
    REMOVE_NODE = auto()


def todo(
    agreed: str | None, file: str | None, node: str | None, before: Collection[str] = ()
) -> Todo:
    """Compare the three states; `before` says which files the node had before.

    Another device may have replaced a file without knowing this one. Then the node does
    not name it in `before`.
    """
    if file == node:
        return Todo.FORGET if file is None else Todo.AGREE
    if file is None:
        return Todo.REMOVE_NODE if node == agreed else Todo.WRITE
    if node is None:
        return Todo.REMOVE_FILE if file == agreed else Todo.TAKE
    if node == agreed:
        return Todo.TAKE
    is_followed = is_known(file, before) and agreed in (None, file)
    return Todo.WRITE if is_followed else Todo.KEEP_BOTH
