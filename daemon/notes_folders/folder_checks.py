"""Checks a folder before it is kept in step."""

import errno
from collections.abc import Sequence
from pathlib import Path

import msgspec

from crdt.errors import DiskFullError, InvalidError
from crdt.store.private_files import NO_ROOM
from crdt.store.sources.notes_folders import NotesFolder
from daemon.notes_folders.note_paths import is_kept_note, item_at
from daemon.notes_folders.notes_disk import NotesDisk
from daemon.store_and_forward.disk import checked_folder as checked_place


class FoundFolder(msgspec.Struct, frozen=True):
    """A folder that can be kept in step."""

    path: str
    mount: str | None
    items: frozenset[str]
    """The notes that are in it."""


def checked_folder(path: Path, home: Path, known: Sequence[NotesFolder]) -> FoundFolder:
    """Return what is in a folder, made if it is missing, or raise `InvalidError`."""
    if path.is_absolute() and path.parent.is_dir() and not path.exists():
        _make(path)
    place = checked_place(path, home)
    found = Path(place.path)
    for each in known:
        other = Path(each.path)
        if found != other and (found in other.parents or other in found.parents):
            raise InvalidError(
                "path", "must not contain another notes folder, or be in one"
            )
    items = NotesDisk(NotesFolder(place.path, "", "-", place.mount)).scan()
    return FoundFolder(
        place.path, place.mount, frozenset(map(item_at, filter(is_kept_note, items)))
    )


def _make(folder: Path) -> None:
    try:
        folder.mkdir()
    except OSError as error:
        if error.errno in {errno.ENOSPC, errno.EDQUOT}:
            raise DiskFullError(NO_ROOM) from error
        raise InvalidError("path", f"cannot be made: {error.strerror}") from error
