"""Names the files of a store, and detects a wrong key, damage and lost commits.

Two small unencrypted files lie beside the database: `store.check` tells a wrong key
from a damaged file, and `store.mark` holds the number of the last acknowledged commit.
SQLite silently ends a write-ahead log at the first frame that does not verify; the mark
makes this loss visible.
"""

import hmac
import struct
from pathlib import Path
from typing import Final

import apsw

from crdt.errors import (
    DamagedError,
    KeyUnavailableError,
    WrongKeyError,
)
from crdt.store.private_files import write_private
from crdt.store.sqlite_errors import DAMAGE_ADVICE, store_errors
from fractality_client.messages import Message

DATABASE_NAME: Final = "store.db"
CHECK_NAME: Final = "store.check"
MARK_NAME: Final = "store.mark"
MARK_FORMAT: Final = struct.Struct(">Q")
_CHECK_LABEL: Final = b"fractality store key check 1"
PAGE_BYTES: Final = 1024
"""The page size of a new store: an edit changes a few bytes in about 20 pages.

A store and its copies keep their page size. It can also be 4096.
"""


def commit_number(connection: apsw.Connection) -> int:
    """Return how many commits the store has made, as the store itself counts."""
    with store_errors():
        if connection.pragma("user_version") == 0:
            return 0  # a store without its log may not even have tables
        row = connection.execute(
            "SELECT value FROM setting WHERE name = 'commits'"
        ).fetchone()
    return 0 if row is None else int(row[0])


def integrity_faults(connection: apsw.Connection) -> list[str]:
    """Read every page and return what SQLite finds wrong with them."""
    with store_errors():
        rows = connection.execute("PRAGMA integrity_check(20)").fetchall()
    return [str(row[0]) for row in rows if row[0] != "ok"]


def write_key_check(home: Path, key: bytes) -> None:
    """Write `store.check`, which tells a wrong key from a damaged file."""
    write_private(home / CHECK_NAME, _key_check(key).encode())


def verify_key(home: Path, key: bytes) -> None:
    """Raise `WrongKeyError` if a key is not that of the store, which may be open."""
    _verify_key(home / CHECK_NAME, key)


def verify_store(home: Path, key: bytes) -> None:
    """Raise a `StoreError` if the key is wrong or the file was cut inside a page."""
    verify_key(home, key)
    # No store has smaller pages. `Database` checks again with the store's own size.
    verify_length(home / DATABASE_NAME, PAGE_BYTES)


def verify_no_store(home: Path) -> None:
    """Raise `DamagedError` if a home without a database once had one."""
    if marked_commit(home) or (home / f"{DATABASE_NAME}-wal").exists():
        raise missing_store()


def missing_store() -> DamagedError:
    """Return the error for a home that has lost its database."""
    message = Message(
        "store.file_missing",
        "The file {name} is missing from the home. {advice}",
        name=DATABASE_NAME,
        advice=DAMAGE_ADVICE,
    )
    return DamagedError(message)


def marked_commit(home: Path) -> int:
    """Return the number of the last commit that was acknowledged, 0 if none was."""
    try:
        content = (home / MARK_NAME).read_bytes()
    except FileNotFoundError:
        return 0
    return (
        int(MARK_FORMAT.unpack(content)[0]) if len(content) == MARK_FORMAT.size else 0
    )


def verify_commits(connection: apsw.Connection, marked: int) -> None:
    """Raise `DamagedError` if the store lacks commits up to number `marked`."""
    missing = marked - commit_number(connection)
    if missing > 0:
        message = Message(
            "store.writes_missing",
            "The last {count} acknowledged writes are missing from the store: its file"
            " or its log was changed, cut short or replaced by an older copy. {advice}",
            count=missing,
            advice=DAMAGE_ADVICE,
        )
        raise DamagedError(message)


def _key_check(key: bytes) -> str:
    return hmac.digest(key, _CHECK_LABEL, "sha256").hex()


def _verify_key(path: Path, key: bytes) -> None:
    try:
        expected = path.read_bytes()
    except OSError as error:
        message = Message(
            "store.file_missing",
            "The file {name} is missing from the home. {advice}",
            name=path.name,
            advice=DAMAGE_ADVICE,
        )
        raise KeyUnavailableError(message) from error
    if not hmac.compare_digest(expected, _key_check(key).encode()):
        message = Message(
            "store.wrong_key",
            "The key does not open this store: it is the key or passphrase of another"
            " store. Nothing was changed.",
        )
        raise WrongKeyError(message)


def verify_length(path: Path, page_bytes: int) -> None:
    """Refuse a file that was cut inside a page; SQLite itself finds missing pages."""
    if path.stat().st_size % page_bytes:
        message = Message(
            "store.truncated",
            "The store's file was cut short. {advice}",
            advice=DAMAGE_ADVICE,
        )
        raise DamagedError(message)
