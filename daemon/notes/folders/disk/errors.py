"""Distinguishes errors of a single file from errors of the whole folder."""

import errno
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from crdt.errors import FractalityError
from daemon.notes.foreign_files import PLACEHOLDER
from daemon.sync.store_and_forward.disk import FolderFault, FolderFaultError
from fractality_client import platform
from fractality_client.messages import Message
from fractality_client.platform.cloud_files import means_dataless

READ_ONLY: Final = Message(
    "notes_folder.reader",
    "you cannot write in this space, so this version stays only in this folder",
)
HELD: Final = Message(
    "note.locked", "another program has it open; it syncs when that closes it"
)
ELSEWHERE: Final = Message(
    "attachment.elsewhere",
    "no device that is connected now has this file; it follows later",
)
NO_SPACE: Final = Message("attachment.no_space", "there is no space for it on the disk")
NOT_STORED: Final = Message("attachment.not_stored", "cannot be stored")
PASSING_MS: Final[Mapping[str, int]] = {
    HELD: 1_000,
    ELSEWHERE: 3_000,
    NO_SPACE: 3_000,
    NOT_STORED: 3_000,
}
"""Retry intervals for temporary problems, whose end causes no file system event."""
NO_NAME_FOR_COPY: Final = Message(
    "attachment.no_name_for_copy", "two versions exist; rename this one to keep both"
)
NO_FILE: Final = Message(
    "attachment.no_longer_described", "its attachment record describes no file any more"
)
INVALID_JSON: Final = Message(
    "editor_file.invalid",
    "it is not valid JSON, so it stays on this device; correct it to sync it again",
)
INVALID_ELSEWHERE: Final = Message(
    "editor_file.invalid_elsewhere",
    "another device's version is not valid JSON, so it is not written here",
)
ERASED: Final = Message(
    "note.erased", "a file of this name was erased, and this may be an old copy of it"
)
WITHHELD: Final = Message(
    "note.was_ignored", "it was ignored, and no pattern covers it any more"
)
CHANGED: Final = "A note was changed since it was read. It is read again."
REFUSED_NAMES: Final = (errno.EINVAL, errno.EILSEQ, errno.ENAMETOOLONG)
REFUSED: Final = "The disk does not allow the name of a note."
UNREADABLE: Final = Message("note.unreadable", "this device may not read it")
UNOPENABLE: Final = Message(
    "note.unopenable",
    "the system lists it, but cannot open it by this path; rename it or its folder",
)
LINKED: Final = Message(
    "note.symbolic_link", "a symbolic link is in its place, or in that of its folder"
)
NOT_FOLLOWED: Final = Message(
    "note.link_not_followed",
    "it is a symbolic link, and what it leads to does not sync. Move that here, add it"
    " as a notes folder, or ignore the link",
)
LINKED_EDITOR: Final = Message(
    "editor_file.symbolic_link",
    "it is a symbolic link, so Obsidian's files there do not sync",
)
MISSING_DISK: Final = Message(
    "notes_folder.missing_disk",
    "a disk that was mounted there is missing; nothing is deleted. Connect it, or see"
    " 'fractality folder forget-disk --help'",
)
TOO_LONG: Final = Message(
    "note.name_too_long", "its name or path is too long for other devices; shorten it"
)
NAME_REFUSED: Final = Message(
    "note.name_refused", "no file can have its name in this folder"
)
BLOCKS: Final = {
    errno.EXDEV: Message(
        "note.other_disk", "its new path is on another disk; move it there yourself"
    ),
    errno.EACCES: Message("folder.not_writable", "this device may not write there"),
    errno.EPERM: Message("folder.not_writable", "this device may not write there"),
    errno.EROFS: Message("folder.not_writable", "this device may not write there"),
    errno.EFBIG: Message("note.too_large_for_disk", "it is too large for the disk"),
    errno.EIO: Message("note.io_error", "the disk reports an error for it"),
    errno.EDEADLK: PLACEHOLDER,
    errno.EBUSY: HELD,
    errno.ETXTBSY: HELD,
}
FAULTS: Final = {
    errno.ENODEV: FolderFault.ABSENT,
    errno.ENOTCONN: FolderFault.ABSENT,
    errno.EDEADLK: FolderFault.NOT_DOWNLOADED,
    errno.ENOSPC: FolderFault.FULL,
    errno.EDQUOT: FolderFault.FULL,
    errno.EROFS: FolderFault.READ_ONLY,
}


class NoteChangedError(FractalityError):
    """A file changed after it was read, and was left untouched."""


class BlockedFileError(NoteChangedError):
    """One file cannot be read or written now; the text says why, for the person."""


class NameRefusedError(FractalityError):
    """The disk does not allow the name of a note."""


class NameTakenError(NameRefusedError):
    """A folder is where a file should be, or a file where a folder should be."""


def read_failure(error: OSError, path: str | Path) -> str:
    """Return why a file or folder that the system lists could not be read."""
    if means_dataless(error, path):
        return PLACEHOLDER
    if platform.means_held(error):
        return HELD
    if isinstance(error, PermissionError):
        return UNREADABLE
    if error.errno in {errno.ENOENT, errno.ENAMETOOLONG}:
        return UNOPENABLE
    return BLOCKS.get(error.errno or 0, BLOCKS[errno.EIO])


@contextmanager
def changes() -> Iterator[None]:
    """Raise `NoteChangedError` if a file has just appeared or gone."""
    try:
        yield
    except (FileExistsError, FileNotFoundError) as error:
        raise NoteChangedError(CHANGED) from error


@contextmanager
def folder_faults(denied: FolderFault = FolderFault.READ_ONLY) -> Iterator[None]:
    """Translate operating system errors into this package's errors.

    `denied` is the fault if a permission is missing.
    """
    try:
        yield
    except PermissionError as error:
        raise FolderFaultError(denied) from error
    except OSError as error:
        if error.errno in REFUSED_NAMES:
            raise NameRefusedError(REFUSED) from error
        fault = FAULTS.get(error.errno or 0, FolderFault.FAILING)
        raise FolderFaultError(fault) from error
