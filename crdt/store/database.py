"""Opens the encrypted SQLite file, and manages its connections, log and free pages.

Only code that gets a connection from this module uses apsw. Each page is encrypted with
AEGIS-256 under the store key, so a changed byte is an error, never a wrong answer.
"""

import os
import shutil
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path, PurePath
from types import TracebackType
from typing import Final, Self

import apsw

from crdt.errors import (
    DiskFullError,
    StoreError,
)
from crdt.store.private_files import NO_ROOM, is_disk_full
from crdt.store.schema_versions import is_legacy, migrate, newest_schema
from crdt.store.sqlite_errors import store_errors
from crdt.store.store_files import (
    DATABASE_NAME,
    MARK_FORMAT,
    MARK_NAME,
    PAGE_BYTES,
    marked_commit,
    verify_commits,
    verify_length,
    verify_no_store,
    verify_store,
    write_key_check,
)
from fractality_client import platform
from fractality_client.messages import Message

Connection = apsw.Connection
"""An open SQLite file."""

CIPHER: Final = "AEGIS-256"
_WRITER_CACHE_KIB: Final = 32 * 1024
_READER_CACHE_KIB: Final = 8 * 1024
_MUCH_CACHE_KIB: Final = 128 * 1024
_LOG_BYTES: Final = 64_000 * 1024
_MUCH_LOG_BYTES: Final = 128_000 * 1024
"""The write-ahead log size at which SQLite checkpoints during bulk writes."""
_BUSY_MS: Final = 10_000
_LOG_LIMIT_BYTES: Final = 16 * 1024 * 1024
_MUCH_ROOM_BYTES: Final = 1024 * 1024 * 1024
_IDLE_LOG_BYTES: Final = 512 * 1024
_FREED_BYTES: Final = 4 * 1024 * 1024
_VACUUM_BYTES: Final = 32 * 1024 * 1024
"""Size limit for an immediate `VACUUM`: about 0.3 s, and as much memory."""
_REWRITE: Final = "rewrite due"
_COPY_NAME: Final = f"{DATABASE_NAME}.new"
_FOLD: Final = apsw.SQLITE_CHECKPOINT_PASSIVE
_SHORTEN: Final = apsw.SQLITE_CHECKPOINT_TRUNCATE


class Database:
    """The store of a home, opened by the one process that owns it."""

    def __init__(self, home: Path, key: bytes) -> None:
        """Takes the home's directory and the 32-byte store key."""
        self.home = home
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
                    verify_length(path, self.writer.pragma("page_size"))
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

    def copy_source(self) -> Connection:
        """Return a new connection for `write_copy`, which a `reader` refuses."""
        with store_errors(self.home):
            return self._connect(_READER_CACHE_KIB)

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
        """Enlarge the page cache and write-ahead log for bulk writes, or reset them.

        Installing a large checkpoint changes most pages many times, and they reach the
        file only when the log is written back.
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
        """Checkpoint the write-ahead log, as far as readers allow.

        If the disk is full, the rest stays in the log, where it is safe.
        """
        with suppress(apsw.Error):
            self.writer.wal_checkpoint(mode=_FOLD)

    def empty_log(self) -> None:
        """Checkpoint and truncate a large write-ahead log, unless a reader needs it.

        SQLite does this by itself, but late, and leaves the log as long as it once was.
        """
        with store_errors():
            size = self._log.stat().st_size if self._log.exists() else 0
            if size > _IDLE_LOG_BYTES:
                self.truncate_log()  # or else when nobody uses the store next time

    def truncate_log(self) -> bool:
        """Checkpoint and truncate the write-ahead log; False if a reader needs it."""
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
        """Rewrite the file without remains of deleted rows, if due and space allows."""
        if not is_rewrite_due(self.writer):
            return
        path, copy = self.home / DATABASE_NAME, self.home / _COPY_NAME
        try:
            copy.unlink(missing_ok=True)
            write_copy(self.writer, copy, self._key)
            platform.make_private(copy)
            platform.flush_path(copy)
        except StoreError, OSError:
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
            platform.write_at(self._mark, MARK_FORMAT.pack(commit), 0)

    def _has_much_room(self) -> bool:
        """Whether the disk has a few megabytes to spare."""
        return shutil.disk_usage(self.home).free > _MUCH_ROOM_BYTES

    def _connect(self, cache_kib: int) -> Connection:
        return connect(self.home / DATABASE_NAME, self._key, cache_kib)

    def _prepare(self, *, is_new: bool) -> None:
        if is_new:
            self.writer.pragma("page_size", PAGE_BYTES)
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


def is_rewrite_due(connection: Connection) -> bool:
    """Whether the database file will be vacuumed when it is next opened."""
    query = "SELECT 1 FROM setting WHERE name = ?"
    return bool(connection.execute(query, (_REWRITE,)).get)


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


class StoreReader:
    """Reads a store through a connection of its own, which ends with its context."""

    def __init__(self, database: Database) -> None:
        """Open the connection; one thread at a time uses it."""
        self._connection = database.reader()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._connection.close()

    def drop_cache(self) -> None:
        """Free the pages that SQLite keeps in memory, after a scan."""
        with store_errors():
            self._connection.pragma("shrink_memory")

    def in_snapshot[Found](self, read: Callable[[Connection], Found]) -> Found:
        """Run several queries on one committed state; raises a `StoreError`."""
        with store_errors(), self._connection:
            found = read(self._connection)
        return found  # noqa: RET504  # mypy takes a connection to swallow errors
