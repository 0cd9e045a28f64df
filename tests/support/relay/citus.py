"""A real Citus cluster that the environment names, and where its rows are."""

import asyncio
import os
import shlex
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from typing import Any, Final

import pytest

from tests.support.relay.engines import ENGINE_VARIABLE, new_database
from tests.support.relay.postgres import run_sql

WORKER_VARIABLE: Final = "FRACTALITY_TEST_WORKER"
"""A command that controls one worker, if `stop` or `start` is appended."""
_WORKERS: Final = "SELECT count(*) FROM pg_dist_node WHERE groupid > 0"
_UNDISTRIBUTED: Final = """
SELECT array_agg(DISTINCT relname::text) FROM pg_class
WHERE relnamespace::regnamespace::text IN ('relay', 'open_circles')
    AND relkind IN ('r', 'p')
    AND oid NOT IN (SELECT logicalrelid FROM pg_dist_partition WHERE partmethod = 'h')
"""


@dataclass(frozen=True)
class CitusDatabase:
    """A database on a coordinator and its workers."""

    dsn: str

    def sql(self, statement: str) -> Any:
        """Return the value of a statement about the relay's tables."""
        path = "SET search_path TO relay, open_circles, public"
        return asyncio.run(run_sql(self.dsn, path, statement))

    def undistributed(self) -> set[str]:
        """Return the relay's tables that only the coordinator has."""
        return set(self.sql(_UNDISTRIBUTED))

    def machine_of(self, table: str, key: bytes) -> int:
        """Return the number of the worker that has the rows of a key."""
        return self.sql(
            "SELECT groupid FROM pg_dist_placement WHERE shardid ="
            f" get_shard_id_for_distribution_column('{table}', '\\x{key.hex()}'::bytea)"
        )

    def answering(self) -> set[int]:
        """Return the numbers of the workers that answer."""
        return set(
            self.sql(
                "SELECT array_agg(groupid) FROM pg_dist_node WHERE groupid > 0"
                " AND citus_check_connection_to_node(nodename, nodeport)"
            )
        )


@contextmanager
def citus_database() -> Iterator[CitusDatabase]:
    """Yield an empty database, or skip the test if no cluster is given."""
    server = os.getenv(ENGINE_VARIABLE)
    has_citus = "SELECT to_regclass('pg_dist_node') IS NOT NULL"
    if not server or not asyncio.run(run_sql(server, has_citus)):
        pytest.skip(f"needs Citus in {ENGINE_VARIABLE}: docs/quality/relay-capacity.md")
    assert asyncio.run(run_sql(server, _WORKERS)) >= 2
    made = new_database(server, is_distributed=False)
    with asyncio.Runner() as runner, ExitStack() as ending:
        dsn = runner.run(made.__aenter__())
        ending.callback(lambda: runner.run(made.__aexit__(None, None, None)))
        yield CitusDatabase(dsn)


def worker_command() -> list[str]:
    """Return the command that controls a worker, or skip the test without one."""
    if not (command := os.getenv(WORKER_VARIABLE)):
        pytest.skip(f"needs {WORKER_VARIABLE}: docs/quality/relay-capacity.md")
    return shlex.split(command)


@contextmanager
def stopped_worker() -> Iterator[None]:
    """Keep one worker stopped until the block ends."""
    subprocess.run([*worker_command(), "stop"], check=True)
    try:
        yield
    finally:
        subprocess.run([*worker_command(), "start"], check=True)
