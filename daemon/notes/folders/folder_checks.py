"""Validates a folder before it starts syncing."""

import errno
import os
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

import msgspec

from crdt.errors import DiskFullError, InvalidError
from crdt.store.private_files import NO_ROOM
from crdt.store.sources.notes_folders import FileMark, NotesFolder
from daemon.formats.folder_marker import MARKER_FILE
from daemon.formats.ignore_rules import IGNORE_FILE, add_patterns, read_rules
from daemon.notes.folders.disk.marker_stamp import MarkerStamp, marker_stamp
from daemon.notes.folders.note_paths import is_kept_note, is_synced, item_at
from daemon.notes.folders.notes_disk import NotesDisk, disk_at
from daemon.notes.folders.other_spaces import (
    check_apart,
    check_nothing_personal,
    remove_marker,
    write_marker,
)
from daemon.sync.store_and_forward.disk import checked_folder as checked_place
from fractality_client.messages import Message


class FoundFolder(msgspec.Struct, frozen=True):
    """A folder that has passed the checks for syncing."""

    path: str
    mount: str | None
    items: frozenset[str]
    """The relative paths of the folder's notes."""


class OtherFolders(msgspec.Struct, frozen=True):
    """The existing notes folders with which a new one must not overlap."""

    home: Path
    space: str | None
    """The id of the new folder's shared space, None for the personal one."""
    known: Sequence[NotesFolder]
    """The other folders of its space."""
    foreign: Sequence[Path]
    """The notes folders of other spaces."""


def checked_folder(
    path: Path, around: OtherFolders, patterns: Sequence[str], *, shares_existing: bool
) -> FoundFolder:
    """Validate a folder, creating it if missing; return it with its notes that are not
    ignored.

    `patterns` are ignored, too. Raises `InvalidError`, `ConflictError` or
    `IgnoreFileError`.
    """
    if path.is_absolute() and "\0" not in str(path):  # before a folder is made there
        check_apart(Path(os.path.realpath(path)), around.space, around.foreign)
    if path.is_absolute() and path.parent.is_dir() and not path.exists():
        with _writing(
            "path", Message("notes_folder.cannot_be_created", "cannot be created")
        ):
            path.mkdir()
    place = checked_place(path, around.home)
    found = Path(place.path)
    for each in around.known:
        other = Path(each.path)
        if found != other and (found in other.parents or other in found.parents):
            raise InvalidError(
                "path",
                Message(
                    "notes_folder.nested",
                    "must not contain another notes folder, or be in one",
                ),
            )
    disk = NotesDisk(NotesFolder(place.path, "", "-", place.mount))
    disk.ignore.rules = read_rules(found, patterns)
    items = disk.scan()
    if not shares_existing and any(each in found.parents for each in around.foreign):
        check_nothing_personal(found)
    return FoundFolder(
        place.path, place.mount, frozenset(map(item_at, filter(is_kept_note, items)))
    )


def check_holds_none(folder: str, places: Sequence[Path]) -> None:
    """Raise `InvalidError` if a folder holds a place for backups or transfers."""
    for place in places:
        if Path(os.path.realpath(place)).is_relative_to(folder):
            detail = Message(
                "notes_folder.holds_place",
                "must not contain {path}, which is for backups or transfers",
                path=place,
            )
            raise InvalidError("path", detail)


def existing_files(folder: Path, *, is_shared: bool) -> dict[str, FileMark]:
    """Return the files that a new notes folder would sync, by relative path."""
    if not os.path.isdir(folder):
        return {}
    disk = disk_at(folder)
    disk.ignore.read(as_shared=is_shared)
    return disk.scan(is_synced)


def write_patterns(folder: FoundFolder, patterns: Sequence[str]) -> None:
    """Add patterns to the ignore file of a folder, or raise a `FractalityError`."""
    with _writing(
        "ignore",
        Message(
            "notes_folder.ignore_file_unwritable",
            "cannot be written to {name}",
            name=IGNORE_FILE,
        ),
    ):
        add_patterns(Path(folder.path), patterns)


def mark_shared(folder: Path, space: str) -> MarkerStamp | None:
    """Give a folder the marker of a shared space, or raise a `FractalityError`."""
    failure = Message(
        "notes_folder.marker_unwritable",
        "the file {name} cannot be written there",
        name=MARKER_FILE,
    )
    with _writing("path", failure):
        write_marker(folder, space)
    return marker_stamp(folder)


def unmark(folder: Path) -> None:
    """Remove a folder's marker, or raise a `FractalityError`."""
    failure = Message(
        "notes_folder.marker_unremovable",
        "the file {name} cannot be removed",
        name=MARKER_FILE,
    )
    with _writing("path", failure):
        remove_marker(folder)


@contextmanager
def _writing(field: str, failure: str) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        if error.errno in {errno.ENOSPC, errno.EDQUOT}:
            raise DiskFullError(NO_ROOM) from error
        raise InvalidError(
            field,
            Message(
                "notes_folder.system_error",
                "{failure}: {reason}",
                failure=failure,
                reason=error.strerror,
            ),
        ) from error
