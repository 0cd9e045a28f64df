"""Replaces the tables of a database with those of a backup.

1. A restore is one transaction, which commits only if each table reads back with the
   backup's rows.
2. Tables are emptied, not recreated, which preserves hypertables and shards. Only a
   schema newer than the backup is recreated, and migrated with its rows.
"""

import gzip
from collections.abc import AsyncIterator, Sequence
from pathlib import Path
from typing import Final

import msgspec

from crdt.errors import DamagedError, StoreError
from relay.database.connecting import OPEN_SCHEMA, SCHEMA, PostgresConnection
from relay.database.migrating import migrations
from relay.database.snapshot import settle_session
from relay.open_circles.result_tables import ensure_month
from relay.open_circles.similarity import ensure_index
from relay.upkeep.backing_up import OF_PROCESSES, read_rows
from relay.upkeep.backup_folder import (
    CONTENTS_FILE,
    BackupContents,
    damaged,
    newer_backup,
    table_file,
)
from relay.upkeep.catalog import (
    LONG_SECONDS,
    PACKAGES,
    RelayTable,
    make_tables,
    read_distributed,
    read_tables,
    read_versions,
)
from relay.upkeep.distributing import count_machines, distribute_tables

_PART_BYTES: Final = 2**18


def check_versions(contents: BackupContents) -> None:
    """Raise a `StoreError` unless this program can make the tables of a backup."""
    if SCHEMA not in contents.versions:
        raise damaged(CONTENTS_FILE)
    for schema, version in contents.versions.items():
        if schema not in PACKAGES or version > max(migrations(PACKAGES[schema])):
            raise newer_backup()


async def has_rows(connection: PostgresConnection) -> bool:
    """Whether a relay has stored anything in the database."""
    for table in await read_tables(connection):
        query = f"SELECT true FROM {table.sql} LIMIT 1"
        if table.name not in OF_PROCESSES and await connection.fetchval(query):
            return True
    return False


async def restore(
    connection: PostgresConnection, folder: Path, contents: BackupContents
) -> None:
    """Restore the tables of a verified backup, and migrate them.

    Requires exclusive access to the database. If Citus has workers, the tables are
    distributed. Raises `StoreError`; nothing is changed then.
    """
    is_spread = await count_machines(connection) > 0
    async with connection.transaction():
        await settle_session(connection)
        tables = await _empty_tables(connection, contents)
        if is_spread:
            await distribute_tables(connection)
        for month in contents.months:
            await ensure_month(connection, month)
        for table in tables:
            await connection.copy_to_table(
                table.name,
                schema_name=table.schema,
                columns=table.columns,
                source=_parts(folder / table_file(table.path)),
                timeout=LONG_SECONDS,
            )
        await _compare(connection, tables, contents)
        for schema in contents.versions:
            await make_tables(connection, schema)
        if is_spread:
            await distribute_tables(connection)  # those of later migrations
        if OPEN_SCHEMA in contents.versions:
            await _make_indexes(connection)


async def _empty_tables(
    connection: PostgresConnection, contents: BackupContents
) -> list[RelayTable]:
    """Prepare empty tables at the backup's schema version; return them with the
    backup's columns.
    """
    for schema, version in (await read_versions(connection)).items():
        if version > contents.versions.get(schema, -1):
            await connection.execute(f"DROP SCHEMA {schema} CASCADE")
    for schema, version in contents.versions.items():
        await make_tables(connection, schema, version)
    there = {each.path: each for each in await read_tables(connection)}
    if unknown := contents.tables.keys() - there.keys():
        raise StoreError(
            f"The backup has the table {min(unknown)}, which the relay did not make."
            " Nothing was changed: make this table first."
        )
    tables = [
        msgspec.structs.replace(there[path], columns=saved.columns)
        for path, saved in contents.tables.items()
    ]
    for table in tables:
        await connection.execute(f"TRUNCATE {table.sql}")
    return tables


async def _parts(path: Path) -> AsyncIterator[bytes]:
    with gzip.open(path) as file:
        while part := file.read(_PART_BYTES):
            yield part


async def _compare(
    connection: PostgresConnection,
    tables: Sequence[RelayTable],
    contents: BackupContents,
) -> None:
    distributed = await read_distributed(connection)
    for table in tables:
        saved, is_remote = contents.tables[table.path], distributed.get(table.path)
        found = await read_rows(connection, table, is_remote=bool(is_remote))
        if found.rows != saved.rows or saved.digest not in {None, found.digest}:
            raise DamagedError(
                f"The table {table.path} differs after the restore: it has"
                f" {found.rows} rows, and the backup lists {saved.rows} with a"
                " different digest. Nothing was changed: use another backup."
            )


async def _make_indexes(connection: PostgresConnection) -> None:
    """Make the indexes of vectors that no migration makes."""
    rows = await connection.fetch(
        "SELECT DISTINCT vector_dims(embedding) FROM contribution"
        " WHERE is_indexed AND embedding IS NOT NULL",
        timeout=LONG_SECONDS,
    )
    for (dimension,) in rows:
        await ensure_index(connection, dimension, LONG_SECONDS)
