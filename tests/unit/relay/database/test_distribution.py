"""The tables and queries of the relay fit a database on several machines (Citus).

Each law here is one that Citus refuses to break, or answers wrongly otherwise. That a
statement asks few machines is proven for every test of the relay, by the fixture `dsn`.
"""

import re
from itertools import chain
from typing import Final

import pytest

from relay.database.connecting import connect
from relay.database.migrating import migrations
from relay.upkeep.catalog import FIRST_MACHINE, PACKAGES, read_tables
from tests.support.circles.contributions import vector
from tests.support.relay.collective import world
from tests.support.relay.open_circles import town
from tests.support.relay.partitions import Sent, partition, too_wide
from tests.support.relay.postgres import run_sql

pytestmark = pytest.mark.usefixtures("server_dsn")
OURS: Final = "{}::regnamespace::text IN ('relay', 'open_circles')"
COUNTED: Final = (
    "SELECT (SELECT count(*) FROM consensus_node WHERE consensus_node.circle_id = {})"
    " FROM open_circle WHERE circle_id = $1"
)


@pytest.mark.parametrize(
    ("query", "argument", "is_narrow"),
    [
        (COUNTED.format("$1"), bytes(32), True),
        (COUNTED.format("open_circle.circle_id"), bytes(32), False),
        ("DELETE FROM cell_voice WHERE cell_id = ANY($1::integer[])", [1, 2, 3], True),
        ("DELETE FROM cell_voice WHERE reference = ANY($1::bytea[])", [b"a"], False),
        ("UPDATE box SET visited_day = 0 WHERE box_id = $1", bytes(32), False),
        ("UPDATE box SET space_id = $1 WHERE space_id = $1", bytes(16), False),
    ],
)
async def test_a_wide_statement_is_found(
    partitioned_dsn: str, query: str, argument: object, *, is_narrow: bool
) -> None:
    """A plan shows if a statement asks more machines than it names ids."""
    faults = await too_wide(partitioned_dsn, [Sent("f", query, [argument])], set())

    assert faults == ([] if is_narrow else [f"f: {query}"])


async def test_the_relay_works_on_partitions(dsn: str) -> None:
    """Circles and the collective map are computed on tables that are cut by hash."""
    await partition(dsn)
    async with town(dsn) as there:
        await there.say(1)
        await there.circles.compute(there.id)
    async with world(dsn) as map_:
        for circle in "abc":
            await map_.hold(circle, {"mill": vector(1)})
        await map_.settle()

        assert await map_.labels() == ["mill"]
    assert await run_sql(dsn, "SELECT count(*) FROM open_circles.consensus_node") == 4


def test_a_migration_has_single_statements() -> None:
    """A driver sends one statement at a time, and so do the migrations."""
    for room in PACKAGES.values():
        for statement in chain(*migrations(room).values()):
            bare = re.sub(r"--.*|\$\$.*?\$\$", "", statement, flags=re.DOTALL)
            assert ";" not in bare.strip().rstrip(";")


async def test_tables_can_be_distributed(dsn: str) -> None:
    """Keys begin with their column; there are no foreign keys, sequences, triggers."""
    async with town(dsn):
        connection = await connect(dsn)
        tables = await read_tables(connection)
        await connection.close()

    assert {each.name for each in tables if not each.distributed_by} <= FIRST_MACHINE
    assert len(tables) > 25
    for forbidden in (
        f"pg_constraint WHERE contype = 'f' AND {OURS.format('connamespace')}",
        f"pg_class WHERE relkind = 'S' AND {OURS.format('relnamespace')}",
        "pg_trigger WHERE tgrelid::regclass::text ~ '^(relay|open_circles)[.]'",
        (
            "pg_index WHERE indisunique AND NOT indisprimary"
            " AND indrelid::regclass::text ~ '^(relay|open_circles)[.]'"
        ),
    ):
        assert await run_sql(dsn, f"SELECT count(*) FROM {forbidden}") == 0
