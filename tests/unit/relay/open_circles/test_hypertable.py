"""The history of nodes in a database with TimescaleDB, of which there is a stand-in.

No package registry that the project uses has the real extension;
docs/quality/relay-capacity.md says how to run the tests with it. The stand-in has the
functions of its documentation (version 2.13 and newer), notes how they are called, and
makes nothing.
"""

from datetime import UTC, datetime
from pathlib import Path
from typing import Final

import pytest

from tests.support.relay.open_circles import NOW_MS, town
from tests.support.relay.postgres import run_sql

pytestmark = pytest.mark.usefixtures("server_dsn")  # another engine is not empty

STAND_IN: Final = """
INSERT INTO pg_extension
    (oid, extname, extowner, extnamespace, extrelocatable, extversion)
    SELECT 4242424, 'timescaledb', 10, oid, false, '2.13.0'
    FROM pg_namespace WHERE nspname = 'public';

CREATE SCHEMA _timescaledb_internal;

CREATE TYPE _timescaledb_internal.dimension_info AS (named name, width text);

CREATE FUNCTION by_range(
    column_name name, partition_interval anyelement = NULL::bigint,
    partition_func regproc = NULL
) RETURNS _timescaledb_internal.dimension_info LANGUAGE sql AS $$
    SELECT ROW(column_name, partition_interval::text)
        ::_timescaledb_internal.dimension_info
$$;

CREATE TABLE noted (said text);

CREATE FUNCTION create_hypertable(
    relation regclass, dimension _timescaledb_internal.dimension_info,
    create_default_indexes boolean = true, if_not_exists boolean = false,
    migrate_data boolean = false
) RETURNS TABLE (hypertable_id integer, created boolean) LANGUAGE sql AS $$
    INSERT INTO public.noted VALUES (concat_ws(' ', $1, $2, $3, $4, $5))
        RETURNING 1, true
$$;

CREATE FUNCTION drop_chunks(relation regclass, older_than timestamptz)
RETURNS text LANGUAGE sql AS $$
    INSERT INTO public.noted VALUES ('drop ' || ($2 AT TIME ZONE 'UTC')) RETURNING said
$$"""


async def test_the_history_becomes_a_hypertable(dsn: str, tmp_path: Path) -> None:
    """One documented call makes it, and then it needs no partition for each month.

    The same queries write it. Archiving drops its chunks, so no empty ones stay.
    """
    await run_sql(dsn, *STAND_IN.split(";\n\n"))
    async with town(dsn) as there:
        await there.say(1)
        await there.circles.compute(there.id)
        written = await run_sql(dsn, "SELECT count(*) FROM open_circles.activity")
        later = datetime.fromtimestamp(NOW_MS / 1000 + 200 * 86_400, UTC)
        await there.circles.tables.archive(later, tmp_path)

    noted = await run_sql(dsn, "SELECT string_agg(said, '; ') FROM noted")
    assert noted.split(".")[-1] == (
        'activity (changed_at,"7 days") f f f; drop 2026-02-01 00:00:00'
    )
    assert written == 1
    assert await run_sql(dsn, "SELECT count(*) FROM open_circles.activity") == 0
