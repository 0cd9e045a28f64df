"""Writes and opens backups: a whole store in one file, encrypted by the 24 words.

Specification: docs/protocol/backup.md. Rules of this file:

1. The store never has the private keys of the device: a restored backup is a new one.
2. A new backup is written beside its place, read back and compared. Only then it gets
   its name. If anything is wrong, its file is removed.
"""

import errno
import hashlib
import hmac
import os
import threading
from collections.abc import Iterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing, contextmanager
from pathlib import Path
from typing import IO, Final

import msgspec

from crdt.decoding import Bytes32
from crdt.errors import (
    ConflictError,
    DamagedError,
    DiskFullError,
    StoreError,
    WrongKeyError,
)
from crdt.keys.backup_keys import open_backup_key
from crdt.keys.crypto import person_keys
from crdt.keys.identity import Enrolment, Identity
from crdt.read_model import stream_archive
from crdt.store.database import Connection, Database, connect, write_copy
from crdt.store.sqlite_errors import store_errors
from crdt.store.store_files import integrity_faults
from fractality_client import platform
from fractality_client.messages import Message

MAGIC: Final = b"fractality backup 1\n"
TRAILER_BYTES: Final = len(MAGIC) + 2 * hashlib.sha256().digest_size
_KEY_MAGIC: Final = b"fractality backup key 1\n"
_SEALED_KEY_BYTES: Final = 100
_COPY_STEPS: Final = 5_000
"""SQLite runs this many instructions in one statement only once it copies rows."""
_CHUNK_BYTES: Final = 1024 * 1024
_SEAL_LABEL: Final = b"fractality/1 backup seal\0"
WRONG_PHRASE: Final = Message(
    "backup.wrong_phrase",
    "This is not the recovery phrase of the person who made this backup."
    " Nothing was changed.",
)
NOT_A_BACKUP: Final = Message(
    "backup.incomplete",
    "This file is not a complete backup: it was cut short or changed after it was"
    " written, or it is something else. Nothing was changed. Try another copy.",
)


class BackupRecord(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=2
):
    """The person and device that wrote a backup; it replaces the device's identity."""

    person_name: str
    device_name: str
    device_public_key: Bytes32
    """Verifies the envelopes of the device."""
    enrolment: Enrolment | None
    """The person's signature for the device; None if it was paired."""
    time_ms: int
    """When the backup was written."""


def start_backup(
    database: Database,
    identity: Identity,
    target: Path,
    now_ms: int,
    key: bytes,
    *,
    sealed_key: bytes = b"",
) -> Future[None]:
    """Start a verified backup of a store whose updates are all sealed and frozen.

    Returns once a thread has its snapshot, so that writes can go on. The future raises
    a `StoreError` and leaves no file, or `ConflictError` if the file exists.
    """
    record = BackupRecord(
        person_name=identity.person_name,
        device_name=identity.device_name,
        device_public_key=identity.public_key,
        enrolment=identity.enrolment,
        time_ms=now_ms,
    )
    has_snapshot = threading.Event()

    def write() -> None:
        with _file_errors(), _new_file(target) as unfinished:
            with store_errors(), closing(database.copy_source()) as source:
                counts = _counts(source)
                source.set_progress_handler(note_snapshot, _COPY_STEPS)
                write_copy(source, unfinished, key)
            has_snapshot.set()
            _complete(database, unfinished, key, record)
            _verify(counts, unfinished, key)
            _seal(unfinished, key, sealed_key)

    def note_snapshot() -> bool:
        has_snapshot.set()
        return False

    thread = ThreadPoolExecutor(1, "backup")
    written = thread.submit(write)
    thread.shutdown(wait=False)
    written.add_done_callback(lambda _: has_snapshot.set())
    has_snapshot.wait()
    return written


def personal_key(file: IO[bytes], entropy: bytes, identity: Identity) -> bytes:
    """Return the key of a store's backup for the recovery phrase with this entropy.

    Without a sealed key that the phrase opens, it is the backup key of `identity`,
    a device of that phrase. `verify_seal` tells whether the key is right.
    """
    size = _SEALED_KEY_BYTES + len(_KEY_MAGIC)
    file.seek(max(file.seek(0, os.SEEK_END) - TRAILER_BYTES - size, 0))
    sealed = file.read(size).removesuffix(_KEY_MAGIC)
    opened = open_backup_key(sealed, person_keys(entropy))
    return identity.backup_key() if opened is None else opened.key


@contextmanager
def open_by_phrase(
    file: Path, entropy: bytes, identity: Identity
) -> Iterator[Connection]:
    """Do as `open_backup`, with the key that `personal_key` finds."""
    with _file_errors(), file.open("rb") as content:
        key = personal_key(content, entropy, identity)
    with open_backup(file, key) as backup:
        yield backup


@contextmanager
def open_backup(file: Path, key: bytes) -> Iterator[Connection]:
    """Verify every byte of a backup, then open it for reading.

    Raises `DamagedError`, or `WrongKeyError` if `key` belongs to another person.
    """
    with _file_errors(), file.open("rb") as content:
        verify_seal(content, key)
    with store_errors():
        connection = connect(file, key, is_read_only=True)
    with closing(connection):
        yield connection


def read_record(connection: Connection) -> BackupRecord:
    """Return the record of an open backup, or raise `DamagedError`."""
    with store_errors():
        row = connection.execute(
            "SELECT value FROM setting WHERE name = 'backup'"
        ).fetchone()
    try:
        return msgspec.msgpack.decode(b"" if row is None else row[0], type=BackupRecord)
    except msgspec.DecodeError, UnicodeDecodeError:
        raise DamagedError(NOT_A_BACKUP) from None


def forget_access(connection: Connection) -> None:
    """Delete browsers, programs, phones and secrets that belong to one device only."""
    connection.execute(
        "DELETE FROM browser; DELETE FROM program; DELETE FROM program_use;"
        " DELETE FROM setting WHERE name GLOB 'phone*' OR name GLOB 'device only:*'"
    )


@contextmanager
def _new_file(target: Path) -> Iterator[Path]:
    """Yield a private temporary file that becomes `target` if the block succeeds.

    It is removed on failure, as is a killed process's leftover. Raises `ConflictError`
    if `target` exists.
    """
    if target.exists():
        message = Message(
            "backup.file_exists",
            "The file {path} already exists and was not changed. Choose another name.",
            path=target,
        )
        raise ConflictError(message)
    unfinished = target.with_name(f"{target.name}.unfinished")
    _remove(unfinished)
    try:
        os.close(platform.open_file(unfinished, os.O_WRONLY | os.O_CREAT | os.O_EXCL))
        yield unfinished
        platform.patiently(lambda: unfinished.rename(target))
    except BaseException:
        _remove(unfinished)
        raise


def _remove(unfinished: Path) -> None:
    """Remove a file and its SQLite journal, which would change the next such file."""
    for path in (unfinished, unfinished.with_name(f"{unfinished.name}-journal")):
        path.unlink(missing_ok=True)


@contextmanager
def _file_errors() -> Iterator[None]:
    """Turn errors of the operating system into errors that say what to do."""
    try:
        yield
    except OSError as error:
        if error.errno in {errno.ENOSPC, errno.EDQUOT}:
            message = Message(
                "backup.disk_full",
                "There is not enough space on the disk for the backup, so none was"
                " written. Free some space and try again.",
            )
            raise DiskFullError(message) from error
        message = Message(
            "backup.system_error",
            "{path}: {reason}.",
            path=error.filename or "The backup",
            reason=error.strerror,
        )
        raise StoreError(message) from error


def _complete(
    database: Database, target: Path, key: bytes, record: BackupRecord
) -> None:
    """Remove the device's identity from the copy, and add the archive files."""
    with store_errors(), closing(connect(target, key)) as copy:
        copy.pragma("journal_mode", "memory")
        # Overwrites deleted data, so that no private key is left in a free page.
        copy.pragma("secure_delete", 1)
        with copy:
            copy.execute("DELETE FROM setting WHERE name = 'identity'")
            forget_access(copy)
            copy.execute(
                "INSERT INTO setting (name, value) VALUES ('backup', ?)",
                (msgspec.msgpack.encode(record),),
            )
            stream_archive.copy_into_backup(copy, database.home)


def _verify(counts: Sequence[object], target: Path, key: bytes) -> None:
    """Raise `DamagedError` unless the copy is intact and has the same counts."""
    with store_errors(), closing(connect(target, key, is_read_only=True)) as copy:
        faults = integrity_faults(copy)
        read_record(copy)
        if faults or _counts(copy) != counts:
            message = Message(
                "backup.differs",
                "The backup differs from the store, so it was removed. The store was"
                " not changed. Run 'fractality doctor' to examine it.",
            )
            raise DamagedError(message)


def _counts(connection: Connection) -> Sequence[tuple[object, ...]]:
    """Return the totals with the digest, and the number of rows of each table."""
    tables = (
        *("node", "edge", "body", "energy", "envelope", "shard_tail", "shard_block"),
        *("stream", "stream_hour", "stream_day", "archive_part", "archived_node"),
        *("circle", "circle_item", "circle_statement", "circle_ledger"),
    )
    rows = "".join(f" UNION ALL SELECT '{t}', count(*) FROM {t}" for t in tables)
    return connection.execute(
        "SELECT name, value FROM setting WHERE name IN ('totals', 'commits')" + rows
    ).fetchall()


def _seal(target: Path, key: bytes, sealed_key: bytes) -> None:
    """Append the MAC and checksum that make a file a valid backup, and flush it."""
    with target.open("r+b") as file:
        if sealed_key:
            file.seek(0, os.SEEK_END)
            file.write(sealed_key + _KEY_MAGIC)
            file.seek(0)
        summed = _summed(file, target.stat().st_size)
        trailer = MAGIC + _keyed(key, summed.digest())
        summed.update(trailer)
        file.write(trailer + summed.digest())
        file.flush()
        platform.flush(file.fileno())


def verify_seal(file: IO[bytes], key: bytes) -> None:
    """Raise `DamagedError` for a changed byte, `WrongKeyError` for another's key."""
    size = file.seek(0, os.SEEK_END) - TRAILER_BYTES
    file.seek(0)
    summed = _summed(file, max(size, 0))
    expected = MAGIC + _keyed(key, summed.digest())
    trailer = file.read()
    summed.update(trailer[: len(expected)])
    if not trailer.startswith(MAGIC) or trailer[len(expected) :] != summed.digest():
        raise DamagedError(NOT_A_BACKUP)
    if not hmac.compare_digest(trailer[: len(expected)], expected):
        raise WrongKeyError(WRONG_PHRASE)


def _summed(file: IO[bytes], count: int) -> hashlib._Hash:
    """Return a SHA-256 object that has read the next `count` bytes."""
    summed = hashlib.sha256()
    while chunk := file.read(min(count, _CHUNK_BYTES)):
        summed.update(chunk)
        count -= len(chunk)
    return summed


def _keyed(key: bytes, pages_hash: bytes) -> bytes:
    return hmac.digest(key, _SEAL_LABEL + pages_hash, "sha256")
