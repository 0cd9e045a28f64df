"""Opens, migrates and checks the encrypted SQLite file.

Rules of this file: only this file and code that gets a connection from it use apsw.
Every apsw error becomes a `StoreError` that says what a person can do.

Each page is encrypted with AEGIS-256 under the store key, so a changed byte is an
error, never a wrong answer. Two small unencrypted files lie beside the database:
`store.check` tells a wrong key from a damaged file, and `store.mark` holds the number
of the last acknowledged commit. SQLite silently ends a write-ahead log at the first
frame that does not verify; the mark makes this loss visible.
"""

import hmac
import os
import shutil
import struct
from collections.abc import Callable, Iterator, Mapping
from contextlib import closing, contextmanager, suppress
from functools import cache
from pathlib import Path, PurePath
from types import TracebackType
from typing import Final, Self, TypeAlias, TypeVar

import apsw

from crdt.errors import (
    DamagedError,
    DiskFullError,
    KeyUnavailableError,
    NewerStoreError,
    OlderStoreError,
    StoreError,
    WrongKeyError,
)
from crdt.store.private_files import NO_ROOM, is_disk_full, write_private
from fractality_client import platform
from fractality_client.messages import Message

Connection: TypeAlias = apsw.Connection
"""An open SQLite file."""
_Found = TypeVar("_Found")

DATABASE_NAME: Final = "store.db"
CHECK_NAME: Final = "store.check"
MARK_NAME: Final = "store.mark"
CIPHER: Final = "AEGIS-256"
_MARK: Final = struct.Struct(">Q")
_CHECK_LABEL: Final = b"fractality store key check 1"
_WRITER_CACHE_KIB: Final = 32 * 1024
_READER_CACHE_KIB: Final = 8 * 1024
_MUCH_CACHE_KIB: Final = 128 * 1024
_LOG_BYTES: Final = 64_000 * 1024
_MUCH_LOG_BYTES: Final = 128_000 * 1024
"""SQLite folds the log into the file when its pages take so much."""
_BUSY_MS: Final = 10_000
_LOG_LIMIT_BYTES: Final = 16 * 1024 * 1024
_MUCH_ROOM_BYTES: Final = 1024 * 1024 * 1024
_IDLE_LOG_BYTES: Final = 512 * 1024
_PAGE_BYTES: Final = 1024
"""Of a new store: an edit changes a few bytes in each of about 20 pages.

A store and its copies keep their page size. Up to 0.5.0 it was 4096.
"""
_FREED_BYTES: Final = 4 * 1024 * 1024
_VACUUM_BYTES: Final = 32 * 1024 * 1024
"""`VACUUM` takes about 0.3 s for so much, and as much memory."""
_REWRITE: Final = "rewrite due"
_COPY_NAME: Final = f"{DATABASE_NAME}.new"
_FOLD: Final = apsw.SQLITE_CHECKPOINT_PASSIVE
_SHORTEN: Final = apsw.SQLITE_CHECKPOINT_TRUNCATE
DAMAGE_ADVICE: Final = Message(
    "store.damaged.fix",
    "Nothing was changed. Restore a backup with 'fractality restore FILE' into a new"
    " home, or keep this folder and ask for help.",
)


class store_errors:  # noqa: N801  # a class, as each read enters it and generators are slow
    """Turns errors of SQLite into errors that say what a person can do.

    Who opens or writes a file names its `folder`. SQLite reports a full disk as such
    only when it appends: not when it makes a file, and not at a quota.
    """

    def __init__(self, folder: Path | None = None) -> None:
        self._folder = folder

    def __enter__(self) -> None:
        pass

    def __exit__(self, _: object, error: BaseException | None, __: object) -> None:
        if error is None:
            return
        if isinstance(error, apsw.FullError):
            raise DiskFullError(NO_ROOM) from error
        if isinstance(error, apsw.CorruptError | apsw.NotADBError):
            message = Message(
                "store.damaged",
                "The store's file is damaged: a part of it fails its check. {advice}",
                advice=DAMAGE_ADVICE,
            )
            raise DamagedError(message) from error
        if isinstance(error, apsw.IOError | apsw.CantOpenError):
            if self._folder is not None and is_disk_full(self._folder):
                raise DiskFullError(NO_ROOM) from error
            message = Message(
                "store.io_error",
                "The store's file cannot be read or written. Check that its disk is"
                " connected and that you may write to the folder, then try again.",
            )
            raise StoreError(message) from error


class Database:
    """The store of a home, opened by the one process that owns it."""

    def __init__(self, home: Path, key: bytes) -> None:
        """Takes the home's directory and the 32-byte store key."""
        self.home = home
        """Its folder."""
        self._key = key
        self._mark: int | None = None
        self._log = home / f"{DATABASE_NAME}-wal"
        self._is_flushed = True
        """Whether each commit is on the disk when it returns."""

    def __enter__(self) -> Self:
        """Open and migrate the store; raise a `StoreError` if it cannot be used."""
        path = self.home / DATABASE_NAME
        is_new = not path.exists()
        if is_new:
            verify_no_store(self.home)
            write_key_check(self.home, self._key)
        else:
            verify_store(self.home, self._key)
        with store_errors(self.home):
            self.writer = self._connect(_WRITER_CACHE_KIB)
            try:
                # If the end of the log does not verify, the log is the only copy of
                # those commits: a checkpoint on close would delete it.
                self.writer.config(apsw.SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1)
                if not is_new:
                    _verify_length(path, self.writer.pragma("page_size"))
                    verify_commits(self.writer, marked_commit(self.home))
                self._prepare(is_new=is_new)
                platform.make_private(path)
                self.writer.config(apsw.SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 0)
                self._rewrite()
            except BaseException:
                self.writer.close()
                raise
        self._mark = platform.open_file(self.home / MARK_NAME, os.O_WRONLY | os.O_CREAT)
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """Close the writer; the last connection folds the log into the file."""
        self.writer.close()
        if self._mark is not None:
            os.close(self._mark)
            self._mark = None

    def reader(self) -> Connection:
        """Return a new connection that sees committed states and cannot write."""
        with store_errors(self.home):
            connection = self._connect(_READER_CACHE_KIB)
            connection.pragma("query_only", 1)
        return connection

    def snapshot(self) -> Connection:
        """Return a new connection that sees only the present state.

        It can be used in another thread. Whoever has it closes it soon, as the log
        cannot shrink before.
        """
        connection = self.reader()
        with store_errors():
            connection.execute("BEGIN")
            connection.execute("SELECT 1 FROM setting").fetchall()
        return connection

    def expect_much(self, *, is_much: bool) -> None:
        """Keep many pages in memory and in the log while `is_much`, then few again.

        A checkpoint of a large graph changes pages in all places of the file, most of
        them many times. They are written to the file when the log is folded into it.
        """
        is_much = is_much and self._has_much_room()
        log_bytes = _MUCH_LOG_BYTES if is_much else _LOG_BYTES
        limit = log_bytes if is_much else _LOG_LIMIT_BYTES
        cache_kib = _MUCH_CACHE_KIB if is_much else _WRITER_CACHE_KIB
        with store_errors():
            self.writer.pragma("cache_size", -cache_kib)
            self.writer.pragma("journal_size_limit", limit)
            self.writer.wal_autocheckpoint(pages_in(self.writer, log_bytes))

    def fold_log(self) -> None:
        """Fold into the file what is in the log and no reader needs there.

        What the disk has no room for stays in the log, where it is safe.
        """
        with suppress(apsw.Error):
            self.writer.wal_checkpoint(mode=_FOLD)

    def empty_log(self) -> None:
        """Fold what is in the log into the file, if it is much and no reader needs it.

        SQLite does this by itself, but late, and leaves the log as long as it once was.
        """
        with store_errors():
            size = self._log.stat().st_size if self._log.exists() else 0
            if size > _IDLE_LOG_BYTES:
                self.truncate_log()  # or else when nobody uses the store next time

    def truncate_log(self) -> bool:
        """Fold the log into the file and empty it; False if a reader needs it."""
        with store_errors():
            self.writer.set_busy_timeout(0)
            try:
                self.writer.wal_checkpoint(mode=_SHORTEN)
            except apsw.BusyError:
                return False
            finally:
                self.writer.set_busy_timeout(_BUSY_MS)
        return True

    def drop_remains(self) -> bool:
        """Remove what is left of deleted rows from the file; return if more is to do.

        Only `VACUUM` also clears the unused parts of pages that SQLite has rearranged.
        It blocks all writes, so a large file gets that when it is opened next.
        """
        with store_errors(self.home):
            if self.writer.pragma("freelist_count"):
                release_free_pages(self.writer, _FREED_BYTES)
                return True
            if self.writer.pragma("page_count") <= pages_in(self.writer, _VACUUM_BYTES):
                self.writer.execute("VACUUM")
            else:
                insert = "INSERT OR IGNORE INTO setting (name, value) VALUES (?, x'')"
                self.writer.execute(insert, (_REWRITE,))
        return False

    def _rewrite(self) -> None:
        """Replace the file by a copy without remains, if that is due and has room."""
        if not is_rewrite_due(self.writer):
            return
        path, copy = self.home / DATABASE_NAME, self.home / _COPY_NAME
        try:
            copy.unlink(missing_ok=True)
            write_copy(self.writer, copy, self._key)
            platform.make_private(copy)
            platform.flush_path(copy)
        except (StoreError, OSError):
            copy.unlink(missing_ok=True)
            return
        if not self.truncate_log():
            copy.unlink()
            return
        self.writer.close()
        copy.replace(path)
        platform.flush_path(self.home)
        self.writer = self._connect(_WRITER_CACHE_KIB)
        self._prepare(is_new=False)
        self.writer.execute("DELETE FROM setting WHERE name = ?", (_REWRITE,))

    @contextmanager
    def unflushed(self) -> Iterator[None]:
        """Let commits of the block return while the disk still writes them.

        A power cut may take them back, the last ones first. The next commit after the
        block flushes them as well.
        """
        self.writer.pragma("synchronous", "normal")
        self._is_flushed = False
        try:
            yield
        finally:
            self._is_flushed = True
            self.writer.pragma("synchronous", "full")

    def acknowledge(self, commit: int) -> None:
        """Note that commit number `commit` is durable and may be relied upon.

        An unflushed one is left out: nobody relies on it yet.
        """
        if self._mark is None:
            message = Message("store.closed", "The store is closed.")
            raise StoreError(message)
        if not self._is_flushed:
            return
        # The commit is durable even if this write fails: an older mark only detects
        # fewer lost commits.
        with suppress(OSError):
            platform.write_at(self._mark, _MARK.pack(commit), 0)

    def _has_much_room(self) -> bool:
        """Whether nobody will miss a few megabytes on the disk."""
        return shutil.disk_usage(self.home).free > _MUCH_ROOM_BYTES

    def _connect(self, cache_kib: int) -> Connection:
        return connect(self.home / DATABASE_NAME, self._key, cache_kib)

    def _prepare(self, *, is_new: bool) -> None:
        if is_new:
            self.writer.pragma("page_size", _PAGE_BYTES)
            self.writer.pragma("auto_vacuum", 2)
        self.writer.pragma("journal_mode", "wal")
        self.writer.pragma("synchronous", "full")
        self.writer.pragma("journal_size_limit", _LOG_LIMIT_BYTES)
        self.writer.wal_autocheckpoint(pages_in(self.writer, _LOG_BYTES))
        migrate(self.writer)


def connect(
    path: Path,
    key: bytes,
    cache_kib: int = _READER_CACHE_KIB,
    *,
    is_read_only: bool = False,
) -> Connection:
    """Open an encrypted SQLite file with a 32-byte raw key."""
    access = (
        apsw.SQLITE_OPEN_READONLY
        if is_read_only
        else apsw.SQLITE_OPEN_READWRITE | apsw.SQLITE_OPEN_CREATE
    )
    # A URI, because SQLite accepts the URI in `write_copy` only on such connections.
    connection = Connection(file_uri(path.absolute()), access | apsw.SQLITE_OPEN_URI)
    connection.pragma("cipher", "aegis")
    connection.pragma("key", f"raw:{key.hex()}")
    connection.pragma("cache_size", -cache_kib)
    connection.pragma("temp_store", "memory")
    # Zeroes deleted rows where that costs no write; `drop_remains` does the rest.
    connection.pragma("secure_delete", "fast")
    # On macOS, fsync leaves the bytes in the cache of the drive. Others ignore these.
    connection.pragma("fullfsync", 1)
    connection.pragma("checkpoint_fullfsync", 1)
    connection.set_busy_timeout(_BUSY_MS)
    return connection


def pages_in(connection: Connection, size: int) -> int:
    """Return how many pages of this store fit into `size` bytes."""
    return size // int(connection.pragma("page_size"))


def release_free_pages(connection: Connection, size: int) -> None:
    """Shorten the file by up to `size` bytes of free pages."""
    vacuum = f"PRAGMA incremental_vacuum({pages_in(connection, size)})"
    connection.execute(vacuum).fetchall()


def file_uri(path: PurePath) -> str:
    """Return the URI of an absolute path for SQLite, which allows no host in it."""
    uri = path.as_uri()
    return uri if uri.startswith("file:///") else uri.replace("file://", "file:////", 1)


def write_copy(connection: Connection, target: Path, key: bytes) -> None:
    """Write a copy of an open store into a new file, encrypted under another key.

    It is written row by row, so the copy has no remains of deleted rows.
    """
    # SQLite takes the key of a copy only as a part of its URI. The one error that would
    # repeat the URI is replaced, so that the key does not get into a message or log.
    address = f"{file_uri(target.absolute())}?cipher=aegis&key=raw:{key.hex()}"
    with store_errors(target.parent):
        try:
            connection.execute("VACUUM INTO ?", (address,))
        except apsw.CantOpenError:
            if is_disk_full(target.parent):
                raise DiskFullError(NO_ROOM) from None
            message = Message(
                "store.copy_unwritable",
                "The file {path} cannot be written. Check that its disk is connected"
                " and that you may write to the folder, then try again.",
                path=target,
            )
            raise StoreError(message) from None


def migrate(connection: Connection) -> None:
    """Bring the schema to the newest version, one transaction per step.

    Raises `NewerStoreError` if the store is ahead of this program, and
    `OlderStoreError` for a legacy store.
    """
    scripts = _migrations()
    version, newest = connection.pragma("user_version"), max(scripts)
    if version > newest:
        message = (
            f"The store has version {version}, but this program knows only {newest}."
            " Nothing was changed: install the newer program again."
        )
        raise NewerStoreError(message)
    if is_legacy(connection):
        message = (
            "This home is of an older Fractality. Nothing was changed. Upgrade it"
            " first: fractality run"
        )
        raise OlderStoreError(message)
    for number in sorted(each for each in scripts if each > version):
        with connection:
            connection.execute(scripts[number].read_text("utf-8"))
            connection.pragma("user_version", number)


def is_rewrite_due(connection: Connection) -> bool:
    """Whether the file is written anew when it is opened next."""
    query = "SELECT 1 FROM setting WHERE name = ?"
    return bool(connection.execute(query, (_REWRITE,)).get)


def is_legacy(connection: Connection) -> bool:
    """Whether a store is one for `crdt.store.legacy_store`.

    Its number does not tell: the first migration was changed after it.
    """
    query = "SELECT 1 FROM sqlite_schema WHERE name = 'renamed'"
    return connection.pragma("user_version") > 0 and not connection.execute(query).get


def is_outdated(home: Path, key: bytes) -> bool:
    """Whether the store of a home has to be upgraded; raises a `StoreError`."""
    path = home / DATABASE_NAME
    if not path.exists():
        return False
    verify_store(home, key)
    with (
        store_errors(home),
        closing(connect(path, key, is_read_only=True)) as connection,
    ):
        version: int = connection.pragma("user_version")
        return 0 < version < newest_schema() or is_legacy(connection)


def commit_number(connection: Connection) -> int:
    """Return how many commits the store has made, as the store itself counts."""
    with store_errors():
        if connection.pragma("user_version") == 0:
            return 0  # a store without its log may not even have tables
        row = connection.execute(
            "SELECT value FROM setting WHERE name = 'commits'"
        ).fetchone()
    return 0 if row is None else int(row[0])


def integrity_faults(connection: Connection) -> list[str]:
    """Read every page and return what SQLite finds wrong with them."""
    with store_errors():
        rows = connection.execute("PRAGMA integrity_check(20)").fetchall()
    return [str(row[0]) for row in rows if row[0] != "ok"]


def newest_schema() -> int:
    """Return the version of the schema to which this program migrates stores."""
    return max(_migrations())


def write_key_check(home: Path, key: bytes) -> None:
    """Write `store.check`, which tells a wrong key from a damaged file."""
    write_private(home / CHECK_NAME, _key_check(key).encode())


def verify_store(home: Path, key: bytes) -> None:
    """Raise a `StoreError` if the key is wrong or the file was cut inside a page."""
    _verify_key(home / CHECK_NAME, key)
    # No store has smaller pages. `Database` checks again with the store's own size.
    _verify_length(home / DATABASE_NAME, _PAGE_BYTES)


def verify_no_store(home: Path) -> None:
    """Raise `DamagedError` if a home without a database once had one."""
    if marked_commit(home) or (home / f"{DATABASE_NAME}-wal").exists():
        message = Message(
            "store.file_missing",
            "The file {name} is missing from the home. {advice}",
            name=DATABASE_NAME,
            advice=DAMAGE_ADVICE,
        )
        raise DamagedError(message)


def marked_commit(home: Path) -> int:
    """Return the number of the last commit that was acknowledged, 0 if none was."""
    try:
        content = (home / MARK_NAME).read_bytes()
    except FileNotFoundError:
        return 0
    return int(_MARK.unpack(content)[0]) if len(content) == _MARK.size else 0


def verify_commits(connection: Connection, marked: int) -> None:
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


@cache
def _migrations() -> Mapping[int, Path]:
    """Return the migrations of the schema, by the version to which each leads.

    The first one makes the whole schema in an empty file; each other one changes the
    version before it.
    """
    found = Path(__file__).with_name("migrations").glob("*.sql")
    return {int(path.name.partition("_")[0]): path for path in found}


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


def _verify_length(path: Path, page_bytes: int) -> None:
    """Refuse a file that was cut inside a page; SQLite itself finds missing pages."""
    if path.stat().st_size % page_bytes:
        message = Message(
            "store.truncated",
            "The store's file was cut short. {advice}",
            advice=DAMAGE_ADVICE,
        )
        raise DamagedError(message)


class StoreReader:
    """Reads a store through a connection of its own, which ends with its context."""

    def __init__(self, database: Database) -> None:
        """Open the connection; one thread at a time uses it."""
        self._connection = database.reader()

    def __enter__(self) -> Self:
        """Return the reader itself."""
        return self

    def __exit__(self, *_: object) -> None:
        """Close the connection."""
        self._connection.close()

    def drop_cache(self) -> None:
        """Free the pages that SQLite keeps in memory, after a scan."""
        with store_errors():
            self._connection.pragma("shrink_memory")

    def in_snapshot(self, read: Callable[[Connection], _Found]) -> _Found:
        """Run several queries on one committed state; raises a `StoreError`."""
        with store_errors(), self._connection:
            found = read(self._connection)
        return found  # noqa: RET504  # mypy takes a connection to swallow errors
