"""The marker file of a notes folder that belongs to a shared space.

A notes folder or an import skips a subfolder that has one. It is on the disk and not in
a store, so this also holds while the space is closed, after it was left, and after the
folder was renamed.
"""

import os
from pathlib import Path
from typing import Final

MARKER_FILE: Final = ".fractality-space"
NOT_SHARED: Final = " (not shared)"
"""Ends the name of the personal folder beside it, for notes that did not cross."""
_ID_CHARACTERS: Final = 26


def has_marker(folder: Path) -> bool:
    """Whether a folder belongs to some shared space."""
    return os.path.lexists(folder / MARKER_FILE)


def is_marked_for(folder: Path, space: str) -> bool:
    """Whether a folder belongs to the space with this id."""
    path = folder / MARKER_FILE
    try:
        if not path.is_file():  # a pipe would block
            return False
        with path.open("rb") as file:
            return file.read(_ID_CHARACTERS) == space.encode()
    except OSError:
        return False


def marked_around(path: Path) -> Path | None:
    """Return the folder of a shared space that is or contains a path."""
    return next(filter(has_marker, (path, *path.parents)), None)
