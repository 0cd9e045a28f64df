"""Shows how many machines a statement would ask, without having any.

Tables are made again with partitions by the hash of the column by which they would be
distributed. PostgreSQL leaves out partitions by the same conditions by which Citus
leaves out shards, and `EXPLAIN` tells which remain.
"""

import inspect
import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import Any, Final, NamedTuple

import asyncpg

import relay
from relay.database.connecting import PostgresConnection, connect
from relay.upkeep.catalog import PACKAGES, make_tables, read_tables

PARTITIONS: Final = 8
OVER_ALL_MACHINES: Final = {
    "spaces.spaces_of": "when a person recovers from the 24 words",
    "boxes._delete_expired": "when boxes that nobody visits are deleted",
    "working._survey": "once a second by each worker, for the first jobs",
    "work.measure_queue": "when the metrics are read",
    "flat_cells.upgrade": "once, after migration 0005",
    "flat_cells.adopt_cells": "once for each model",
    "takedown_search.voices_with_text": "for an operator's takedown, by an index",
    "takedown_search.circles_with_public_ids": "for a takedown, by an index",
    "takedown_search.circles_of_sponsor": "for a takedown, by an index",
    "takedown_search._taken_down_by": "for a takedown, by an index",
    "archiving.oldest_month": "when the history is archived",
    "archiving.export_month": "when the history is archived",
    "archiving.drop_month": "when the history is archived",
}
"""The functions whose statements have to ask every machine, and when they do."""
_RELAY: Final = Path(relay.__file__).parent
_WHOLE_TABLES: Final = re.compile(r"upkeep/|database/migrating")
_STATEMENT: Final = re.compile(r"\s*(?:WITH|SELECT|INSERT|UPDATE|DELETE)\b")
_REFUSED: Final = re.compile(
    r"\bSET (?:[^()]*, )?(?:space|circle|cell|node)_id =|DO UPDATE.*now\(\)|RECURSIVE"
    r"|\bSET \w+ = \(\$\d+::\w+\[\]\)\["  # an element of an array: Citus 14 crashes
)
"""What Citus refuses and no plan shows, such as a row that moves to another machine."""
_PARTITION: Final = re.compile(r"\bon \w+?_by_(\w+_id|slice)_(\d+)\b")


class Sent(NamedTuple):
    """A statement that the relay has sent."""

    function: str
    query: str
    arguments: Sequence[Any]


def recording(sent: list[Sent]) -> type[asyncpg.Connection]:
    """Return a class of connections that notes what the relay's own code sends."""

    def noted(name: str) -> Callable[..., Any]:
        def call(self: Any, query: str, *arguments: Any, **options: Any) -> Any:
            code = inspect.currentframe().f_back.f_code
            path = Path(code.co_filename)
            is_ours = path.is_relative_to(_RELAY) and _STATEMENT.match(query)
            if is_ours and not _WHOLE_TABLES.search(path.as_posix()):
                rows = arguments[0] if name.endswith("many") else [arguments]
                function = f"{path.stem}.{code.co_name}"
                sent.extend(Sent(function, query, row) for row in rows[:1])
            return getattr(asyncpg.Connection, name)(self, query, *arguments, **options)

        return call

    names = ("execute", "executemany", "fetch", "fetchmany", "fetchrow", "fetchval")
    methods = {name: noted(name) for name in (*names, "copy_from_query", "cursor")}
    return type("Recording", (asyncpg.Connection,), methods)


async def partition(dsn: str) -> None:
    """Make the relay's tables in an empty database, with partitions by hash."""
    connection = await connect(dsn)
    async with connection.transaction():
        for schema in PACKAGES:
            await make_tables(connection, schema)
        for table in await read_tables(connection):
            if column := table.distributed_by:
                await _partition(connection, table.path, column)
    await connection.close()


async def _partition(connection: PostgresConnection, table: str, column: str) -> None:
    key = await connection.fetchval(
        "SELECT pg_get_constraintdef(oid) FROM pg_constraint"
        " WHERE conrelid = $1::text::regclass AND contype = 'p'",
        table,
    )
    parts = "".join(
        f"CREATE TABLE {table}_by_{column}_{each} PARTITION OF {table}"
        f" FOR VALUES WITH (MODULUS {PARTITIONS}, REMAINDER {each});"
        for each in range(PARTITIONS)
    )
    await connection.execute(
        f"CREATE TABLE {table}_new (LIKE {table} INCLUDING DEFAULTS, {key})"
        f" PARTITION BY HASH ({column}); DROP TABLE {table};"
        f" ALTER TABLE {table}_new RENAME TO {table.partition('.')[2]}; {parts}"
    )


async def too_wide(dsn: str, sent: Iterable[Sent], proven: set[str]) -> list[str]:
    """Return the statements that touch more partitions than the ids that they name.

    `dsn` has partitions. `proven` has the statements that need no look, and grows.
    """
    faults = []
    connection = None
    for each in sent:
        if each.query in proven or each.function in OVER_ALL_MACHINES:
            continue
        connection = connection or await connect(dsn)
        plan = await connection.fetch(f"EXPLAIN {each.query}", *each.arguments)
        touched = defaultdict[str, set[str]](set)
        for column, number in _PARTITION.findall("\n".join(row[0] for row in plan)):
            touched[column].add(number)
        named = {column: _named(each, column) for column in touched}
        is_wide = any(len(touched[column]) > count for column, count in named.items())
        if is_wide or (touched and _REFUSED.search(each.query)):
            faults.append(f"{each.function}: {each.query}")
        # With no id, or with an id for each partition, a plan proves nothing.
        if all(count < PARTITIONS for count in named.values()) and all(
            value != [] for value in each.arguments
        ):
            proven.add(each.query)
    if connection is not None:
        await connection.close()
    return sorted(set(faults))


def _named(sent: Sent, column: str) -> int:
    """Return how many ids of a column a statement names."""
    listed = re.search(rf"\b{column} = ANY\(\$(\d+)", sent.query)
    return len(set(sent.arguments[int(listed[1]) - 1])) if listed else 1
