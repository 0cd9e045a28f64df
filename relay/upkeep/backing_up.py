"""Writes the tables of a relay into a backup, as they were at one moment.

Rows are read through their tables, never from partitions, chunks or shards. So a backup
does not depend on the engine, and fits every other one.
"""

from collections.abc import Callable, Sequence
from contextlib import AsyncExitStack
from datetime import datetime
from pathlib import Path
from typing import Final

from crdt.errors import StoreError
from relay.database.connecting import OPEN_SCHEMA, SCHEMA, PostgresConnection
from relay.database.snapshot import settle_session, writers_waiting
from relay.upkeep.backup_folder import (
    ARCHIVE,
    BackupContents,
    RowSum,
    SavedTable,
    copy_file,
    new_table,
    write_contents,
)
from relay.upkeep.catalog import (
    LONG_SECONDS,
    RelayTable,
    quoted,
    read_distributed,
    read_tables,
    read_versions,
)

HISTORY: Final = f"{OPEN_SCHEMA}.activity"
OF_PROCESSES: Final = frozenset({"process", "lease"})
"""Tables about running processes, whose rows would be wrong after a restore."""


async def back_up(
    connection: PostgresConnection, dsn: str, archive: Path, folder: Path
) -> BackupContents:
    """Write tables, archive and the list of contents into a folder.

    `dsn` is the address of `connection`. Raises `StoreError`.
    """
    versions = await read_versions(connection)
    if SCHEMA not in versions:
        raise StoreError(
            "No relay has used this database, so there is nothing to back up. Give the"
            " same --dsn as to 'fractality relay run'."
        )
    # The history comes last: while it is read, no month of it can be made or dropped.
    tables = sorted(await read_tables(connection), key=lambda one: one.path == HISTORY)
    distributed = await read_distributed(connection)
    async with connection.transaction(isolation="repeatable_read", readonly=True):
        await settle_session(connection)
        async with AsyncExitStack() as stack:
            if distributed:
                names = [each.sql for each in tables if each.name not in OF_PROCESSES]
                await stack.enter_async_context(writers_waiting(dsn, names))
            await _take_snapshots(connection, tables)
        saved = {}
        for table in tables:
            is_remote = distributed.get(table.path, False)
            saved[table.path] = await _save(
                connection, table, folder, is_remote=is_remote
            )
        months = await _months(connection) if HISTORY in saved else []
    # After the tables: a month is deleted from them only once its file exists.
    _copy_archive(archive, folder)
    return write_contents(folder, versions, saved, months)


async def read_rows(
    connection: PostgresConnection,
    table: RelayTable,
    write: Callable[[bytes], object] = len,
    *,
    is_remote: bool,
) -> RowSum:
    """Pass a table's rows to `write`, as text; return their count and checksum.

    `is_remote` says that all its shards are on other machines.
    """
    found = RowSum()

    async def take(part: bytes) -> None:
        found.add(part)
        write(part)

    if is_remote and not table.is_partitioned:
        # Citus would gather the answer to a query on the disk of the first machine.
        await connection.copy_from_table(
            table.name,
            schema_name=table.schema,
            columns=table.columns,
            output=take,
            timeout=LONG_SECONDS,
        )
    else:
        query = f"SELECT {', '.join(map(quoted, table.columns))} FROM {table.sql}"
        await connection.copy_from_query(query, output=take, timeout=LONG_SECONDS)
    return found


async def _take_snapshots(
    connection: PostgresConnection, tables: Sequence[RelayTable]
) -> None:
    """Query every machine once, which fixes its snapshot for this transaction."""
    for table in tables:
        if table.path != HISTORY:
            await connection.execute(f"SELECT FROM {table.sql} LIMIT 1")


async def _save(
    connection: PostgresConnection,
    table: RelayTable,
    folder: Path,
    *,
    is_remote: bool,
) -> SavedTable:
    found = RowSum()
    with new_table(folder, table.path) as file:
        if table.name not in OF_PROCESSES:
            found = await read_rows(connection, table, file.write, is_remote=is_remote)
    return SavedTable(table.columns, found.rows, found.digest)


def _copy_archive(archive: Path, folder: Path) -> None:
    for path in archive.glob("*.csv.gz"):
        copy_file(path, folder / ARCHIVE / path.name)


async def _months(connection: PostgresConnection) -> list[datetime]:
    rows = await connection.fetch(
        f"SELECT DISTINCT date_trunc('month', changed_at, 'UTC') FROM {HISTORY}",
        timeout=LONG_SECONDS,
    )
    return sorted(row[0] for row in rows)
