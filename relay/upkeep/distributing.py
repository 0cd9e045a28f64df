"""Distributes the tables of a relay over the machines of Citus.

Rule: tables with the same column lie together, so one machine has all of a space, a
circle, a cell or a collective node. A slice of the queue lies with its circles.
"""

import logging

import msgspec

from crdt.errors import StoreError
from relay.database.connecting import OPEN_SCHEMA, SCHEMA, PostgresConnection
from relay.database.snapshot import settle_session
from relay.upkeep.catalog import (
    LONG_SECONDS,
    RelayTable,
    has_citus,
    make_tables,
    read_distributed,
    read_tables,
    read_versions,
)

logger = logging.getLogger(__name__)


class Distribution(msgspec.Struct, frozen=True):
    """The result of distributing the tables over Citus."""

    tables: int
    new: int
    """How many tables were newly distributed."""
    machines: int


async def distribute(
    connection: PostgresConnection, *, has_open_circles: bool
) -> Distribution:
    """Create missing tables, and distribute all tables in one transaction.

    Requires exclusive access to the database. Raises `StoreError`.
    """
    if not await has_citus(connection):
        raise StoreError(
            "This database does not have Citus. Nothing was changed: let its"
            " administrator run  CREATE EXTENSION citus  in it, on every machine."
        )
    machines = await count_machines(connection)
    if not machines:
        raise StoreError(
            "Citus has no workers in this database. Nothing was changed: let its"
            " administrator add each one by  SELECT citus_add_node('HOST', 5432)"
        )
    async with connection.transaction():
        await settle_session(connection)
        await make_tables(connection, SCHEMA)
        if has_open_circles or OPEN_SCHEMA in await read_versions(connection):
            await make_tables(connection, OPEN_SCHEMA)
        new = await distribute_tables(connection)
    spread = [each for each in await read_tables(connection) if each.distributed_by]
    return Distribution(len(spread), new, machines)


async def warn_of_undistributed(connection: PostgresConnection) -> None:
    """Log the tables that an upgrade has added to a distributed database."""
    done = await read_distributed(connection)
    tables = await read_tables(connection) if done else []
    if left := [x.name for x in tables if x.distributed_by and x.path not in done]:
        logger.warning(
            "These tables are on the coordinator of Citus alone: %s. Stop the relay,"
            " and run 'fractality relay distribute'.",
            ", ".join(left),
        )


async def count_machines(connection: PostgresConnection) -> int:
    """Return how many machines take shards; 0 without Citus."""
    if not await has_citus(connection):
        return 0
    count: int = await connection.fetchval(
        "SELECT count(*) FROM pg_dist_node"
        " WHERE isactive AND shouldhaveshards AND noderole = 'primary'"
    )
    return count


async def distribute_tables(connection: PostgresConnection) -> int:
    """Distribute the remaining tables, inside a transaction; return their number."""
    done = await read_distributed(connection)
    tables = [each for each in await read_tables(connection) if each.distributed_by]
    beside = {_group(each): each.sql for each in tables if each.path in done}
    new = [each for each in tables if each.path not in done]
    for table in new:
        await connection.execute(
            "SELECT create_distributed_table($1::text::regclass, $2,"
            " colocate_with => $3)",
            table.sql,
            table.distributed_by,
            beside.get(_group(table), "none"),
            timeout=LONG_SECONDS,
        )
        beside.setdefault(_group(table), table.sql)
        # Citus has copied the rows, and would keep them on the first machine, too.
        await connection.execute(
            "SELECT truncate_local_data_after_distributing_table($1::text::regclass)",
            table.sql,
        )
    return len(new)


def _group(table: RelayTable) -> str | None:
    """Return the name of a table's colocation group."""
    return "circle_id" if table.distributed_by == "slice" else table.distributed_by
