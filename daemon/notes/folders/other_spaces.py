"""Keeps the notes folders of different spaces apart.

Rule: a file belongs to one space. The only nesting is a folder of a shared space inside
a personal one, which skips it by its marker.
"""

import os
from collections.abc import Iterable
from pathlib import Path
from typing import Final

from crdt.errors import ConflictError, InvalidError
from daemon.formats.folder_marker import (
    MARKER_FILE,
    has_marker,
    is_marked_for,
    marked_space,
)
from fractality_client import platform
from fractality_client.messages import Message

_NOTICE: Final = """\
This folder belongs to the shared space of Fractality with the id above.
A copy of the folder does not sync, and neither does the folder without this file.
To make it personal again: fractality space unshare FOLDER
"""


def check_apart(folder: Path, space: str | None, others: Iterable[Path]) -> None:
    """Raise `InvalidError` if a new folder would get the files of another space.

    `space` is the id of its space, None for the personal one. `others` are the folders
    of other open spaces; the rest are found by their markers. Accesses the disk.
    """
    for each in (folder, *folder.parents):
        # A damaged marker of the folder itself is replaced.
        allowed = (space, None) if each == folder else (space,)
        if has_marker(each) and not (space and marked_space(each) in allowed):
            detail = Message(
                "notes_folder.of_other_space",
                "must not be the folder of another shared space, or be in one. If that"
                " space no longer uses it, delete {marker}",
                marker=each / MARKER_FILE,
            )
            raise InvalidError("path", detail)
    for each in others:
        if each == folder or (space is not None and folder in each.parents):
            detail = Message(
                "notes_folder.around_other_space",
                "must not be or contain a notes folder of another space: {path}",
                path=each,
            )
            raise InvalidError("path", detail)


def check_nothing_personal(folder: Path) -> None:
    """Raise `ConflictError` if a folder inside a personal one has files to share."""
    if marked_space(folder) is None and any(
        not each.name.startswith(".") for each in folder.iterdir()
    ):
        message = Message(
            "notes_folder.has_personal_files",
            "This folder is inside a personal notes folder, and is not empty. All"
            " members of the space could read its files. Nothing was changed. Choose an"
            " empty folder, or share these files: 'fractality folder add FOLDER"
            " --share-existing'.",
        )
        raise ConflictError(message)


def write_marker(folder: Path, space: str) -> None:
    """Write a shared folder's marker atomically and durably. Raises `OSError`."""
    if is_marked_for(folder, space):
        return
    temporary = folder / f"{MARKER_FILE}.tmp"
    temporary.unlink(missing_ok=True)
    try:
        with temporary.open("xb") as file:
            file.write(f"{space}\n{_NOTICE}".encode())
            file.flush()
            platform.flush(file.fileno())
        os.replace(temporary, folder / MARKER_FILE)
    finally:
        temporary.unlink(missing_ok=True)
    platform.flush_path(folder)


def remove_marker(folder: Path, space: str | None = None) -> None:
    """Remove a folder's marker durably; with `space`, unless it names another space."""
    if has_marker(folder) and (space is None or marked_space(folder) in (space, None)):
        (folder / MARKER_FILE).unlink(missing_ok=True)
        platform.flush_path(folder)
