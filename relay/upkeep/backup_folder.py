"""The folder of a relay's backup. Specification: docs/protocol/relay-backup.md.

1. A backup gets its final name only once it is complete and durable.
2. Only its owner can read it, since it contains the relay's secret keys.
3. A table's digest is independent of row order, which no engine preserves.
"""

import gzip
import hashlib
import os
import re
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path
from typing import BinaryIO, Final

import msgspec

from crdt.errors import DamagedError, NewerStoreError, StoreError
from fractality_client import platform

CONTENTS_FILE: Final = "contents.json"
ARCHIVE: Final = "archive"
_FORMAT: Final = 1
_NAME: Final = re.compile(r"(?:(?:tables|archive)/)?[^./\0][^/\0]*")
_MODULUS: Final = 2**256


class SavedTable(msgspec.Struct, frozen=True):
    """The entry for one table in a backup's list of contents."""

    columns: list[str]
    rows: int
    digest: str | None
    """None if only the number of rows is known."""


class BackupContents(msgspec.Struct, frozen=True):
    """A backup's list of contents, with checksums to verify a restore."""

    versions: dict[str, int]
    """The last migration of each schema."""
    tables: dict[str, SavedTable]
    months: list[datetime]
    """The months for which the tables have a detailed history of topics."""
    files: dict[str, str]
    """SHA-256 of each file, by its path in the backup."""
    format: int = _FORMAT


class _Format(msgspec.Struct, frozen=True):
    format: int


class RowSum:
    """Counts rows in the text format of COPY, and adds up their hashes."""

    def __init__(self) -> None:
        self.rows = 0
        self._total = 0
        self._rest = b""

    def add(self, part: bytes) -> None:
        """Count and hash the next bytes of COPY output, which may end inside a row."""
        *rows, self._rest = (self._rest + part).split(b"\n")
        self.rows += len(rows)
        self._total += sum(int.from_bytes(hashlib.sha256(row).digest()) for row in rows)

    @property
    def digest(self) -> str:
        """The sum of the hashes of the rows so far."""
        return f"{self._total % _MODULUS:064x}"


def table_file(table: str) -> str:
    """Return where in a backup the rows of a table are."""
    return f"tables/{table}.gz"


@contextmanager
def new_backup(target: Path) -> Iterator[Path]:
    """Yield a private folder that becomes `target`, or is deleted after an error."""
    if os.path.lexists(target):
        raise StoreError(
            f"{target} already exists. Nothing was changed: give each backup a name of"
            " its own."
        )
    target.parent.mkdir(parents=True, exist_ok=True)
    folder = Path(tempfile.mkdtemp(".unfinished", f"{target.name}.", target.parent))
    try:
        yield folder
        for each in (folder, *(path for path in folder.iterdir() if path.is_dir())):
            platform.flush_path(each)
        folder.rename(target)
    except BaseException:
        shutil.rmtree(folder, ignore_errors=True)
        raise
    platform.flush_path(target.parent)


@contextmanager
def new_file(path: Path) -> Iterator[BinaryIO]:
    """Open a file that only its owner can read; it is on the disk afterwards."""
    path.parent.mkdir(mode=0o700, exist_ok=True)
    flags = os.O_WRONLY | os.O_CREAT | os.O_EXCL
    with os.fdopen(os.open(path, flags, 0o600), "wb") as file:
        yield file
        file.flush()
        os.fsync(file.fileno())


@contextmanager
def new_table(folder: Path, table: str) -> Iterator[gzip.GzipFile]:
    """Open the file for the rows of a table."""
    with (
        new_file(folder / table_file(table)) as file,
        gzip.GzipFile(fileobj=file, mode="wb", compresslevel=1) as packed,
    ):
        yield packed


def copy_file(source: Path, target: Path) -> None:
    """Copy a file to a new one that only its owner can read."""
    with source.open("rb") as old, new_file(target) as new:
        shutil.copyfileobj(old, new)


def write_contents(
    folder: Path,
    versions: dict[str, int],
    tables: dict[str, SavedTable],
    months: list[datetime],
) -> BackupContents:
    """Finish a backup by writing its list of contents."""
    files = {
        path.relative_to(folder).as_posix(): _hash_of(path)
        for path in sorted(folder.rglob("*"))
        if path.is_file()
    }
    contents = BackupContents(versions, tables, months, files)
    with new_file(folder / CONTENTS_FILE) as file:
        file.write(msgspec.json.format(msgspec.json.encode(contents)) + b"\n")
    return contents


def checked_contents(folder: Path) -> BackupContents:
    """Verify the files of a backup, and return its list of contents.

    Raises `DamagedError`, or `NewerStoreError` for a later format.
    """
    text = (folder / CONTENTS_FILE).read_bytes()
    try:
        if msgspec.json.decode(text, type=_Format).format > _FORMAT:
            raise newer_backup()
        contents = msgspec.json.decode(text, type=BackupContents)
    except msgspec.DecodeError, UnicodeDecodeError:
        raise damaged(CONTENTS_FILE) from None
    listed = {name for name in contents.files if name.startswith("tables/")}
    is_whole = listed == set(map(table_file, contents.tables))
    if not is_whole or not all(map(_NAME.fullmatch, contents.files)):
        raise damaged(CONTENTS_FILE)
    for name, expected in contents.files.items():
        if not (folder / name).is_file() or _hash_of(folder / name) != expected:
            raise damaged(name)
    return contents


def damaged(name: str) -> DamagedError:
    """Return the error for a file of a backup that cannot be used."""
    return DamagedError(
        f"In this backup, {name} is damaged or missing. Nothing was changed: use"
        " another backup."
    )


def newer_backup() -> NewerStoreError:
    """Return the error for a backup from a newer version."""
    return NewerStoreError(
        "A newer version of Fractality made this backup. Nothing was changed: restore"
        " it with that version."
    )


def _hash_of(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()
