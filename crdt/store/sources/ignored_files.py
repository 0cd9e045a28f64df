"""Stores which files of a source this device has ignored. It outlives the folder."""

from typing import Final

import apsw
import msgspec

_NAME: Final = "ignored files/"


class IgnoredEntry(msgspec.Struct, frozen=True, array_like=True):
    """A file or subfolder of a notes folder that an ignore pattern has matched."""

    path: str
    inode: int
    is_folder: bool
    missing_since_ms: int = 0


class IgnoreRecord(msgspec.Struct, omit_defaults=True):
    """A source's ignored files. The folder's thread writes; others read `by_inode`."""

    by_path: dict[str, IgnoredEntry] = {}
    by_inode: dict[int, IgnoredEntry] = {}
    folders: dict[int, str] = {}
    """The paths of the subfolders that are not ignored, by inode."""
    is_outdated: bool = False
    """Whether it comes from a backup, and so lacks the files since then."""


def read_ignore_records(connection: apsw.Connection) -> dict[str, IgnoreRecord]:
    """Return the record of each source."""
    query = "SELECT name, value FROM setting WHERE name GLOB ?"
    return {
        name.removeprefix(_NAME): msgspec.msgpack.decode(value, type=IgnoreRecord)
        for name, value in connection.execute(query, (f"{_NAME}*",))
    }


def write_ignore_record(
    connection: apsw.Connection, source: str, record: IgnoreRecord
) -> None:
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (_NAME + source, msgspec.msgpack.encode(record)),
    )
