"""Stores a file's read and execute permissions in the metadata of its node.

A *shared mode* is the part of a file's mode that all devices share: whether its group
and others may read it, and whether its owner may execute it.
"""

import stat
from typing import Final

from crdt.graph.origin import PROGRAM
from crdt.graph.records import Metadata

READABLE: Final = stat.S_IRGRP | stat.S_IROTH
"""The default shared mode."""
SHARED: Final = READABLE | stat.S_IXUSR
_PRIVATE: Final = f"{PROGRAM}private"
"""The bits of `READABLE` that the file lacks."""
_EXECUTABLE: Final = f"{PROGRAM}executable"
"""A separate field, so that concurrent changes of both permissions merge."""


def shared_mode(metadata: Metadata) -> int:
    """Return the shared mode of a node; no other bit can come from another device."""
    private = metadata.get(_PRIVATE, 0)
    readable = READABLE & ~private if isinstance(private, int) else 0
    return readable | (stat.S_IXUSR if metadata.get(_EXECUTABLE) is True else 0)


def as_mode(before: Metadata, mode: int) -> Metadata:
    """Return the metadata changes that record a file's read and execute permissions."""
    changed, marks = shared_mode(before) ^ mode, dict[str, object]()
    if changed & READABLE:
        marks[_PRIVATE] = READABLE & ~mode
    if changed & stat.S_IXUSR:
        marks[_EXECUTABLE] = bool(mode & stat.S_IXUSR)
    return marks
