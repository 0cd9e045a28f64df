"""Names conflict copies, and tells them from other nodes."""

import posixpath
import re
from typing import Final, Literal, get_args

from crdt.graph.origin import CONFLICT, PROGRAM, item_in
from crdt.graph.records import OTHER_VERSION, Node

DISPUTED: Final = f"{PROGRAM}disputed"
"""Metadata name: the conflicting properties, if a copy was made only for them."""
KEPT_COPY: Final = f"{PROGRAM}kept"
"""Set if a person wants to keep the copy of an attachment."""
CAUSE: Final = f"{PROGRAM}cause"
"""Metadata name: the `CopyCause` of a conflict copy of one of the editor's files."""
type CopyCause = Literal["edits", "stale_save", "changed_back", "first_sync"]
ADOPTED_COPY: Final = f"{PROGRAM}adopted"
"""Metadata name: when a conflict copy was moved here from another space."""
MAY_CONFLICT: Final = (
    f"""(instr(metadata, '"{CONFLICT}') > 0 OR instr(key, ' (other version ') > 0)"""
)
"""SQL condition for possibly conflicted nodes, as in the index `node_with_conflict`."""
_MARK_DIGITS: Final = 6
_MARKED: Final = re.compile(r"(.*) \(other version [0-9a-f]{6}\)([^/]*)")


def copy_mark(content_hash: str) -> str:
    """Return the suffix that a conflict copy adds to its original's name."""
    return f" (other version {content_hash[:_MARK_DIGITS]})"


def copy_path(path: str, content_hash: str) -> str:
    """Return the path for the copy of an attachment; it is the same on all devices."""
    start, ending = posixpath.splitext(path)
    return start + copy_mark(content_hash) + ending


def original_name(name: str) -> str | None:
    """Return a key or path without the mark of a copy, None if it has none."""
    marked = _MARKED.fullmatch(name)
    return None if marked is None else marked[1] + marked[2]


def copy_mark_in(name: str) -> str:
    """Return the mark of a copy in a key or path; empty if it has none."""
    marked = _MARKED.fullmatch(name)
    return "" if marked is None else name[marked.end(1) : marked.start(2)]


def cause_of(node: Node) -> CopyCause | None:
    """Return why a conflict copy of an Obsidian settings file was made, or None."""
    causes: tuple[CopyCause, ...] = get_args(CopyCause.__value__)
    return next((each for each in causes if each == node.metadata.get(CAUSE)), None)


def is_conflict_copy(node: Node) -> bool:
    """Whether a node is an unresolved conflict copy."""
    if node.type != "file":
        return node.type == OTHER_VERSION
    is_marked = original_name(item_in(node.metadata) or node.key) is not None
    return is_marked and KEPT_COPY not in node.metadata
