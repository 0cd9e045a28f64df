"""New databases for tests on any engine: PostgreSQL, TimescaleDB, or Citus."""

import asyncio
import atexit
import json
import secrets
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Final
from urllib.parse import urlsplit

from relay.server.upkeep_jobs import distribute
from tests.support.relay.postgres import run_sql

ENGINE_VARIABLE: Final = "FRACTALITY_TEST_DSN"
"""A database, as a superuser. Those of the tests get its extensions and workers."""
_templates: dict[tuple[str, bool], str] = {}


@asynccontextmanager
async def new_database(
    server: str, *, is_distributed: bool = True
) -> AsyncIterator[str]:
    """Yield the address of an empty database beside that at `server`.

    With Citus it is on all workers, too, and has distributed tables if that is wanted.
    """
    name = f"test_{secrets.token_hex(8)}"
    engine = await run_sql(
        server,
        "SELECT extname FROM pg_extension WHERE extname IN ('citus', 'timescaledb')",
    )
    machines, template = [server], "template1"
    if engine == "citus":
        machines += [_at(server, each) for each in await workers_of(server)]
        template = await _citus_template(machines, is_distributed=is_distributed)
    try:
        for machine in machines:
            await run_sql(machine, f"CREATE DATABASE {name} TEMPLATE {template}")
        if engine == "timescaledb":
            await run_sql(_named(server, name), "CREATE EXTENSION timescaledb")
        yield _named(server, name)
    finally:
        await _drop(machines, name)


async def _citus_template(machines: list[str], *, is_distributed: bool) -> str:
    """Return a database to copy on each machine: that is faster than to distribute."""
    key = machines[0], is_distributed
    if key not in _templates:
        name = f"template_{secrets.token_hex(8)}"
        atexit.register(lambda: asyncio.run(_drop(machines, name)))
        for machine in machines:
            await run_sql(machine, f"CREATE DATABASE {name}")
            await run_sql(_named(machine, name), "CREATE EXTENSION citus")
        dsn = _named(machines[0], name)
        for host, port in await workers_of(machines[0]):
            await run_sql(dsn, f"SELECT citus_add_node('{host}', {port})")
        if is_distributed:
            await distribute(dsn, has_open_circles=True)
        for machine in machines:  # nobody may use a template, not even Citus itself
            await run_sql(
                machine,
                f"ALTER DATABASE {name} ALLOW_CONNECTIONS false",
                "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity"
                f" WHERE datname = '{name}'",
            )
        _templates[key] = name
    return _templates[key]


async def _drop(machines: list[str], name: str) -> None:
    # In turn: else Citus's daemon on one machine can wait for the lock of another drop.
    for machine in machines:
        await run_sql(machine, f"DROP DATABASE IF EXISTS {name} WITH (FORCE)")


async def workers_of(dsn: str) -> list[tuple[str, int]]:
    """Return the host and port of each worker of Citus."""
    found = await run_sql(
        dsn,
        "SELECT json_agg(json_build_array(nodename, nodeport)) FROM pg_dist_node"
        " WHERE groupid > 0",
    )
    return [(host, port) for host, port in json.loads(found or "[]")]


def _named(dsn: str, name: str) -> str:
    return urlsplit(dsn)._replace(path=f"/{name}").geturl()


def _at(dsn: str, machine: tuple[str, int]) -> str:
    parts = urlsplit(dsn)
    user, at, _ = parts.netloc.rpartition("@")
    return parts._replace(netloc=f"{user}{at}{machine[0]}:{machine[1]}").geturl()
