"""Reads and writes small files that only their owner may read, atomically."""

import errno
import os
import tempfile
from pathlib import Path
from typing import Final

from crdt.errors import DiskFullError, KeyUnavailableError
from fractality_client import platform
from fractality_client.messages import Message

NO_ROOM: Final = Message(
    "store.disk_full",
    "There is no space left on the disk. This write was not stored; everything stored"
    " before is safe. Free some space and try again.",
)
_MAX_BYTES: Final = 4096
_PROBE_BYTES: Final = 64 * 1024
"""Size of the test write for a full disk: more than SQLite needs to open a store."""


def is_disk_full(folder: Path) -> bool:
    """Whether a folder has no room for a small file: no blocks, inodes or quota."""
    try:
        with tempfile.TemporaryFile(dir=folder) as file:
            file.write(os.urandom(_PROBE_BYTES))  # some disks compress
            file.flush()
            platform.flush(file.fileno())
    except OSError as error:
        return error.errno in {errno.ENOSPC, errno.EDQUOT}
    return False


def read_small(path: Path, *, is_secret: bool) -> bytes:
    """Return the content of a small file.

    Raises `KeyUnavailableError` if it cannot be read or, when `is_secret`, if anyone
    but its owner has rights to it.
    """
    try:
        with path.open("rb") as file:
            # The rights of the open file, so that nobody can swap it after the check.
            is_open = is_secret and not platform.is_private(file.fileno())
            content = file.read(_MAX_BYTES + 1)
    except OSError as error:
        msg = f"{path} cannot be read: {error.strerror}."
        raise KeyUnavailableError(msg) from None
    if is_open:
        remedy = platform.COMMANDS["close file"].format(platform.quote(str(path)))
        msg = f"{path} can be read by others, so it is not used: run  {remedy}"
        raise KeyUnavailableError(msg)
    if len(content) > _MAX_BYTES:
        msg = f"{path} is damaged: it is too long. Restore it from a backup."
        raise KeyUnavailableError(msg)
    return content


def write_private(path: Path, content: bytes, *, is_flushed: bool = True) -> None:
    """Write a private file so that a crash leaves it whole or absent.

    If it is not flushed to the disk, this is not so after a power cut.
    Raises `DiskFullError`, or `KeyUnavailableError` if it cannot be written otherwise.
    """
    unfinished = path.with_name(f"{path.name}.unfinished")
    try:
        unfinished.unlink(missing_ok=True)
        flags = os.O_WRONLY | os.O_CREAT | os.O_EXCL
        with os.fdopen(platform.open_file(unfinished, flags), "wb") as file:
            file.write(content)
            if is_flushed:
                file.flush()
                platform.flush(file.fileno())
        platform.patiently(lambda: unfinished.replace(path))
        if is_flushed:
            platform.flush_path(path.parent)
    except OSError as error:
        if error.errno in {errno.ENOSPC, errno.EDQUOT}:
            raise DiskFullError(NO_ROOM) from None
        msg = f"{path} cannot be written: {error.strerror}."
        raise KeyUnavailableError(msg) from None
