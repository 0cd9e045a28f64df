"""Finds the tables of a relay in PostgreSQL's catalog, so that none is forgotten."""

from typing import Final

import msgspec

from relay.database.connecting import (
    OPEN_SCHEMA,
    SCHEMA,
    SEARCH_PATH,
    PostgresConnection,
    require_vector,
)
from relay.database.migrating import migrate

PACKAGES: Final = {SCHEMA: "relay.database", OPEN_SCHEMA: "relay.open_circles"}
"""For each schema the package that has its migrations."""
COLUMNS: Final = (
    "space_id",
    "circle_id",
    "slice",
    "cell_id",
    "branch_id",
    "node_id",
    "word_id",
)
"""Citus distributes a table by its first key column, if that is listed here."""
FIRST_MACHINE: Final = frozenset({"process", "lease", "takedown"})
"""Small tables that are queried whole, and so stay on the Citus coordinator."""
LONG_SECONDS: Final = 30 * 86_400.0
"""The timeout of an SQL statement on a whole table; others have a minute."""

_TABLES: Final = """
SELECT nspname, relname, relkind = 'p',
    ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = pg_class.oid
        AND attnum > 0 AND NOT attisdropped AND attgenerated = '' ORDER BY attnum),
    (SELECT attname FROM pg_index JOIN pg_attribute ON attrelid = indrelid
        AND attnum = indkey[0] WHERE indrelid = pg_class.oid AND indisprimary)
FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
WHERE nspname = ANY($1::name[]) AND relkind IN ('r', 'p') AND NOT relispartition
    AND relname <> 'migration' AND relname !~ '_[0-9]+$'
ORDER BY nspname DESC, relname
"""
"""Lists the relay's tables. Names of shards and partitions end with a number."""


class RelayTable(msgspec.Struct, frozen=True):
    """A table of the relay, with all its partitions, chunks or shards."""

    schema: str
    name: str
    is_partitioned: bool
    columns: list[str]
    first_of_key: str | None

    @property
    def path(self) -> str:
        """The schema-qualified name, for messages and file names."""
        return f"{self.schema}.{self.name}"

    @property
    def sql(self) -> str:
        """The table's name as an SQL identifier."""
        return f"{self.schema}.{quoted(self.name)}"

    @property
    def distributed_by(self) -> str | None:
        """The column by which it is distributed; None if it stays on one machine."""
        is_spread = self.first_of_key in COLUMNS and self.name not in FIRST_MACHINE
        return self.first_of_key if is_spread else None


def quoted(name: str) -> str:
    """Quote a table or column name for SQL."""
    return '"' + name.replace('"', '""') + '"'


async def read_tables(connection: PostgresConnection) -> list[RelayTable]:
    """Return the relay's tables, except those that record migrations."""
    return [RelayTable(*row) for row in await connection.fetch(_TABLES, [*PACKAGES])]


async def read_versions(connection: PostgresConnection) -> dict[str, int]:
    """Return the last migration of each schema that the database has."""
    found = {}
    for schema in PACKAGES:
        done = f"{schema}.migration"
        if await connection.fetchval("SELECT to_regclass($1) IS NOT NULL", done):
            found[schema] = await connection.fetchval(
                f"SELECT coalesce(max(version), 0) FROM {done}"
            )
    return found


async def make_tables(
    connection: PostgresConnection, schema: str, until: int | None = None
) -> None:
    """Make or migrate the tables of a schema, inside a transaction."""
    if schema == OPEN_SCHEMA:
        await require_vector(connection)
    await migrate(connection, schema, PACKAGES[schema], until)
    await connection.execute(f"SET LOCAL search_path TO {SEARCH_PATH}")


async def has_citus(connection: PostgresConnection) -> bool:
    """Whether the database has the extension Citus."""
    query = "SELECT count(*) FROM pg_extension WHERE extname = 'citus'"
    return bool(await connection.fetchval(query))


async def read_distributed(connection: PostgresConnection) -> dict[str, bool]:
    """Return for each distributed table, by path, if workers have all its shards."""
    if not await has_citus(connection):
        return {}
    rows = await connection.fetch(
        "SELECT relnamespace::regnamespace || '.' || relname, bool_and(groupid <> 0)"
        " FROM pg_dist_shard JOIN pg_dist_placement USING (shardid)"
        " JOIN pg_class ON pg_class.oid = logicalrelid"
        " WHERE shardminvalue IS NOT NULL GROUP BY 1"
    )
    return {row[0]: row[1] for row in rows}
