"""The marker file of a notes folder that belongs to a shared space.

A notes folder or an import skips a subfolder that has one. It is on the disk and not in
a store, so this also holds while the space is closed, after it was left, and after the
folder was renamed. It keeps files out of other spaces, but never brings them into its
own: a copy of the folder has it, too.
"""

import os
import re
from pathlib import Path
from typing import Final

MARKER_FILE: Final = ".fractality-space"
NOT_SHARED: Final = " (not shared)"
"""Name suffix of the sibling personal folder, for notes that were not shared."""
_ID_CHARACTERS: Final = 26
_ID: Final = re.compile(rb"[a-z2-7]{%d}" % _ID_CHARACTERS)


def has_marker(folder: Path) -> bool:
    """Whether a folder belongs to some shared space."""
    return os.path.lexists(folder / MARKER_FILE)


def marked_space(folder: Path) -> str | None:
    """Return the id in a folder's marker; None if that is missing or damaged."""
    path = folder / MARKER_FILE
    try:
        if not path.is_file():  # a pipe would block
            return None
        with path.open("rb") as file:
            start = file.read(_ID_CHARACTERS)
    except OSError:
        return None
    return start.decode() if _ID.fullmatch(start) else None


def is_marked_for(folder: Path, space: str) -> bool:
    """Whether a folder has the marker of the space with this id."""
    return marked_space(folder) == space


def marked_around(path: Path) -> Path | None:
    """Return the folder of a shared space that is or contains a path."""
    return next(filter(has_marker, (path, *path.parents)), None)
