"""Writes and reads a backup with attachments or spaces: a tar file of sealed files.

Specification: docs/protocol/backup.md.
"""

import hashlib
import os
import tarfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, Annotated, Final

import msgspec
from msgspec.structs import replace

from crdt.errors import DamagedError
from crdt.replica.backup import NOT_A_BACKUP
from daemon.core.home.archive_members import ArchiveMembers
from daemon.core.home.home import CHUNK_PREFIX, FILES_NAME
from daemon.core.home.space_folders import SPACES_NAME
from fractality_client import platform

STORE_MEMBER: Final = "store.backup"
_CONTENTS_MEMBERS: Final = ("contents.json", "contents-copy.json")
"""Two copies of the manifest, because no shared space can be restored without it."""
_MAX_CONTENTS_BYTES: Final = 1024 * 1024
_CHUNK_BYTES: Final = 256 * 1024
END_OF_TAR: Final = bytes(2 * tarfile.BLOCKSIZE)


class ArchiveContents(msgspec.Struct, frozen=True):
    """The manifest of a backup archive. The defaults describe one that has none."""

    personal: bool = True
    """Whether it has `STORE_MEMBER`, which without a manifest may be a shared space."""
    attachments: bool = True
    spaces: dict[
        Annotated[str, msgspec.Meta(pattern=r"\A[a-z2-7]{26}\Z")], list[bytes]
    ] = {}
    """The sealed keys of each shared space; none if it could not be backed up."""
    checksum: str = ""

    def with_checksum(self) -> ArchiveContents:
        """Return a copy with `checksum` filled in."""
        encoded = msgspec.json.encode(replace(self, checksum=""))
        return replace(self, checksum=hashlib.sha256(encoded).hexdigest())


def contents_chunks(contents: ArchiveContents) -> Iterator[bytes]:
    """Yield the archive's first members: the copies of its manifest."""
    encoded = msgspec.json.encode(contents.with_checksum())
    for member in map(tarfile.TarInfo, _CONTENTS_MEMBERS):
        member.size, member.mode = len(encoded), 0o600
        padding = bytes(-member.size % tarfile.BLOCKSIZE)
        yield member.tobuf(tarfile.PAX_FORMAT) + encoded + padding


def store_member(space: str | None) -> str:
    """Return the name of the member with a store; None is the personal one."""
    return STORE_MEMBER if space is None else f"{SPACES_NAME}/{space}.backup"


def member_chunks(name: str, file: IO[bytes]) -> Iterator[bytes]:
    """Yield an open file as a member of a tar file."""
    member, found = tarfile.TarInfo(name), os.fstat(file.fileno())
    member.size, member.mtime, member.mode = found.st_size, int(found.st_mtime), 0o600
    yield member.tobuf(tarfile.PAX_FORMAT)
    while chunk := file.read(_CHUNK_BYTES):
        yield chunk
    yield bytes(-member.size % tarfile.BLOCKSIZE)


def attachment_paths(home: Path) -> Iterator[Path]:
    """Yield the complete attachments of a home or a shared space, and their chunks.

    The chunks are listed last: an attachment may be split before the caller opens it.
    """
    for is_chunk in (False, True):
        for path in sorted((home / FILES_NAME).glob("*")):
            if not path.suffix and path.name.startswith(CHUNK_PREFIX) == is_chunk:
                yield path


def attachment_chunks(home: Path) -> Iterator[bytes]:
    """Yield the complete attachments of a home or a shared space as members."""
    for path in attachment_paths(home):
        with (
            suppress(FileNotFoundError),  # it was deleted meanwhile
            open(path, "rb", opener=platform.open_file) as file,
        ):
            yield from member_chunks(f"{FILES_NAME}/{path.name}", file)


class BackupArchive(ArchiveMembers):
    """An open tar file."""

    def contents(self) -> ArchiveContents:
        """Return the archive's manifest, or raise `DamagedError`."""
        files = [*filter(None, map(self.open, _CONTENTS_MEMBERS))]
        for file in files:
            with suppress(msgspec.DecodeError, UnicodeDecodeError):
                encoded = file.read(_MAX_CONTENTS_BYTES)
                found = msgspec.json.decode(encoded, type=ArchiveContents)
                if found == found.with_checksum():
                    return found
        if files:
            raise DamagedError(NOT_A_BACKUP)
        return ArchiveContents()

    def open_store(self, space: str | None = None) -> IO[bytes]:
        """Return the backup of the store, or raise `DamagedError`."""
        if (file := self.open(store_member(space))) is None:
            raise DamagedError(NOT_A_BACKUP)
        return file


@contextmanager
def open_archive(path: Path) -> Iterator[BackupArchive | None]:
    """Open a backup archive; yield None if it is no tar file. Raises `DamagedError`."""
    with path.open("rb") as file:
        try:
            archive = BackupArchive(file)
            yield archive if archive.is_archive else None
        except tarfile.TarError:
            raise DamagedError(NOT_A_BACKUP) from None
