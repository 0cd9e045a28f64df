"""Archives energy histories older than three months in encrypted files.

Specification of a file: docs/protocol/archive.md. Rules of this file:

1. A file is complete and on the disk before the transaction that lists it and deletes
   its rows. A crash between the two leaves a file that is not listed, and the next
   attempt overwrites it: nothing is lost and nothing counts twice.
2. A listed file that is missing is an error, never a shorter history.
3. The key is random and lies in the encrypted store, so a backup contains it.
4. A file is written once and never changed. Its hash is in the store, so that no other
   file can replace it.
"""

import hashlib
import zlib
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Annotated, Final, NoReturn

import apsw
import msgspec

from crdt.errors import DamagedError, ForgedError
from crdt.keys.crypto import KEY_BYTES, derive, open_once, seal_once
from crdt.read_model.streams import DAY_MS, HOUR_MS, Point, Sums, known_since
from crdt.store.private_files import write_private
from fractality_client.messages import Message

MAGIC: Final = b"fractality streams 1\n"
SALT_BYTES: Final = 32
MAX_PLAIN_BYTES: Final = 64 * 1024 * 1024
_LABEL: Final = "stream archive"
KEEP_MS: Final = 92 * DAY_MS
"""Three months; younger points stay in the store."""
MAX_POINTS: Final = 5_000
"""Points per file, so that a query reads little and a maintenance step is short."""
_KEY: Final = "archive_key"
_PATTERN: Final = "streams-{:06d}.archive"
_PACKED: Final = "packed_archive"
"""The table in a backup that contains the energy archive files."""


class OldPoint(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    """A point of an energy history, in the archive's format."""

    time_ms: int
    atp: float
    attention: float
    type: str

    def point(self) -> Point:
        """Return the point in the format that readers use."""
        return Point(self.time_ms, self.atp, self.attention, self.type)


class OldStream(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    """The part of one node's energy history that is in an archive file."""

    node: Annotated[int, msgspec.Meta(ge=1)]
    points: tuple[OldPoint, ...]
    hours: tuple[Sums, ...]


def seal_file(key: bytes, salt: bytes, streams: Sequence[OldStream]) -> bytes:
    """Return the encrypted content of a file; `salt` is random and used only once."""
    plain = zlib.compress(msgspec.msgpack.encode(streams), level=6)
    return MAGIC + salt + seal_once(derive(key, _LABEL, salt=salt), plain)


def file_hash(content: bytes) -> bytes:
    """Return the SHA-256 of a file's content."""
    return hashlib.sha256(content).digest()


def open_file(key: bytes, content: bytes, expected: bytes) -> tuple[OldStream, ...]:
    """Return a file's streams; raise `DamagedError` if its hash is not `expected`."""
    start = len(MAGIC) + SALT_BYTES
    if file_hash(content) != expected or content[: len(MAGIC)] != MAGIC:
        _refuse()
    try:
        packed = open_once(
            derive(key, _LABEL, salt=content[len(MAGIC) : start]), content[start:]
        )
        inflating = zlib.decompressobj()
        plain = inflating.decompress(packed, MAX_PLAIN_BYTES)
        if not inflating.eof:
            _refuse()
        return _decode(plain)
    except ForgedError, zlib.error, msgspec.DecodeError, UnicodeDecodeError:
        _refuse()


def _refuse() -> NoReturn:
    message = Message(
        "archive.damaged",
        "A file of the archive of old histories is damaged or belongs to another home."
        " Everything else is safe. Copy the file back from a copy of the home, or"
        " restore a backup into a new home.",
    )
    raise DamagedError(message)


_decode = msgspec.msgpack.Decoder(tuple[OldStream, ...]).decode


class ArchiveFile(msgspec.Struct, frozen=True):
    """An archive file that is listed in the store."""

    number: int
    hash: bytes
    first_ms: int


def archive_path(home: Path, number: int) -> Path:
    return home / _PATTERN.format(number)


def is_due(connection: apsw.Connection, now_ms: int) -> bool:
    """Whether a whole month of energy history is old enough to be archived."""
    oldest = known_since(connection)
    return oldest is not None and oldest < _cutoff(now_ms)


def archive_some(
    connection: apsw.Connection,
    home: Path,
    now_ms: int,
    randomness: Callable[[int], bytes],
) -> None:
    """Move the oldest points of a month that is due into a file.

    In the caller's transaction. Raises `StoreError` with no row dropped.
    """
    first_ms = known_since(connection)
    if first_ms is None or first_ms >= _cutoff(now_ms):
        return
    end_ms = _end(connection, first_ms, min(_next_month(first_ms), _cutoff(now_ms)))
    streams = _streams(connection, end_ms)
    number = max((part.number for part in archive_files(connection)), default=0) + 1
    key = archive_key(connection) or _new_key(connection, randomness)
    content = seal_file(key, randomness(SALT_BYTES), streams)
    write_private(archive_path(home, number), content)
    connection.execute(
        "INSERT INTO archive_part (id, hash, first_ms, end_ms) VALUES (?, ?, ?, ?)",
        (number, file_hash(content), first_ms, end_ms),
    )
    connection.executemany(
        "INSERT INTO archived_node (node, part) VALUES (?, ?)",
        [(each.node, number) for each in streams],
    )
    connection.execute("DELETE FROM stream WHERE time_ms < ?", (end_ms,))
    connection.execute(
        "DELETE FROM stream_hour WHERE start_ms <= ?", (end_ms - HOUR_MS,)
    )


def archive_key(connection: apsw.Connection) -> bytes | None:
    """Return the key of all archive files, None if there is none yet."""
    row = connection.execute(
        "SELECT value FROM setting WHERE name = ?", (_KEY,)
    ).fetchone()
    return None if row is None else bytes(row[0])


def archive_files(connection: apsw.Connection) -> list[ArchiveFile]:
    rows = connection.execute("SELECT id, hash, first_ms FROM archive_part ORDER BY id")
    return [ArchiveFile(*row) for row in rows]


def files_of_node(
    connection: apsw.Connection, node: int, since_ms: int, until_ms: int
) -> list[ArchiveFile]:
    """Return the files with history of a node in [since, until), the oldest first."""
    rows = connection.execute(
        "SELECT id, hash, first_ms FROM archive_part"
        " JOIN archived_node ON archived_node.part = archive_part.id"
        " WHERE node = ? AND end_ms > ? AND first_ms - ? < ? ORDER BY first_ms, id",
        (node, since_ms, HOUR_MS, until_ms),
    )
    return [ArchiveFile(*row) for row in rows]


def read_streams(
    connection: apsw.Connection, home: Path, part: ArchiveFile
) -> tuple[OldStream, ...]:
    """Return the streams of an archive file, or raise `DamagedError`."""
    return open_file(archive_key(connection) or b"", read_file(home, part), part.hash)


def read_file(home: Path, part: ArchiveFile) -> bytes:
    """Return the encrypted content of a file; raise `DamagedError` if it is missing."""
    path = archive_path(home, part.number)
    try:
        return path.read_bytes()
    except OSError as error:
        message = Message(
            "archive.unreadable",
            "{name}, a file of the archive of old histories, cannot be read: {reason}."
            " Everything else is safe. Copy the file back from a copy of the home, or"
            " restore a backup into a new home.",
            name=path.name,
            reason=error.strerror,
        )
        raise DamagedError(message) from None


def old_streams(
    connection: apsw.Connection, home: Path, node: int, since_ms: int, until_ms: int
) -> Iterator[tuple[ArchiveFile, OldStream]]:
    """Yield a node's history from each file that has some, the oldest file first."""
    for part in files_of_node(connection, node, since_ms, until_ms):
        for stream in read_streams(connection, home, part):
            if stream.node == node:
                yield part, stream


def copy_into_backup(copy: apsw.Connection, home: Path) -> None:
    """Copy all energy archive files into a backup, in the caller's transaction.

    A missing or damaged file is skipped, so that the rest is still backed up. It stays
    listed, so reading it after a restore is an error.
    """
    copy.execute(f"CREATE TABLE {_PACKED} (id INTEGER PRIMARY KEY, content BLOB)")
    for part in archive_files(copy):
        try:
            content = read_file(home, part)
            open_file(archive_key(copy) or b"", content, part.hash)
        except DamagedError:
            continue
        copy.execute(
            f"INSERT INTO {_PACKED} (id, content) VALUES (?, ?)", (part.number, content)
        )


def copy_out_of_backup(connection: apsw.Connection, folder: Path) -> None:
    """Write the archive files of a restored backup to a folder.

    The caller's transaction deletes them from the store.
    """
    unpack_backup(connection, folder)
    connection.execute(f"DROP TABLE {_PACKED}")


def unpack_backup(connection: apsw.Connection, folder: Path) -> None:
    """Write the archive files of a backup to a folder."""
    for part in archive_files(connection):
        rows: list[tuple[bytes]] = connection.execute(  # type: ignore[assignment]  # typed by the schema
            f"SELECT content FROM {_PACKED} WHERE id = ?", (part.number,)
        ).fetchall()
        if rows:
            write_private(archive_path(folder, part.number), rows[0][0])


def _cutoff(now_ms: int) -> int:
    """Return the start of the month, in UTC, of three months ago."""
    then = datetime.fromtimestamp((now_ms - KEEP_MS) / 1000, UTC)
    return _month_ms(then.year, then.month)


def _next_month(time_ms: int) -> int:
    then = datetime.fromtimestamp(time_ms / 1000, UTC)
    years, month = divmod(then.month, 12)
    return _month_ms(then.year + years, month + 1)


def _month_ms(year: int, month: int) -> int:
    return int(datetime(year, month, 1, tzinfo=UTC).timestamp()) * 1000


def _end(connection: apsw.Connection, first_ms: int, end_ms: int) -> int:
    """Return the time up to which energy history points fit into one archive file.

    Points of the same millisecond always go into the same file.
    """
    row = connection.execute(
        "SELECT time_ms FROM stream WHERE time_ms < ? ORDER BY time_ms LIMIT 1"
        " OFFSET ?",
        (end_ms, MAX_POINTS),
    ).fetchone()
    if row is None:
        return end_ms
    return max(int(row[0]), first_ms + 1)


def _streams(connection: apsw.Connection, end_ms: int) -> list[OldStream]:
    """Return each node's energy history before `end_ms`: points and hourly sums."""
    points: defaultdict[int, list[OldPoint]] = defaultdict(list)
    hours: defaultdict[int, list[Sums]] = defaultdict(list)
    for node, *point in connection.execute(
        "SELECT node, time_ms, atp, attention, type FROM stream WHERE time_ms < ?"
        " ORDER BY time_ms",
        (end_ms,),
    ):
        points[node].append(OldPoint(*point))
    for node, *sums in connection.execute(
        "SELECT node, start_ms, type, count, atp, attention FROM stream_hour"
        " WHERE start_ms <= ? ORDER BY start_ms",
        (end_ms - HOUR_MS,),
    ):
        hours[node].append(Sums(*sums))
    return [
        OldStream(node, tuple(points[node]), tuple(hours[node]))
        for node in sorted({*points, *hours})
    ]


def _new_key(connection: apsw.Connection, randomness: Callable[[int], bytes]) -> bytes:
    key = randomness(KEY_BYTES)
    connection.execute("INSERT INTO setting (name, value) VALUES (?, ?)", (_KEY, key))
    return key
