"""PostgreSQL for tests of the relay, beside the mailbox."""

import asyncio
import atexit
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from functools import cache
from pathlib import Path
from typing import Any

import asyncpg

from relay.database.embedded_server import EmbeddedServer
from relay.database.server_programs import (
    choose,
    program_places,
    programs_in,
    server_account,
)
from tests.support.replicas.replicas import scratch_folder
from tests.support.runs.requirements import unavailable


def require_postgresql() -> None:
    """Skip the test if this machine has no PostgreSQL that suits a relay."""
    if not _has_postgresql():
        unavailable("needs PostgreSQL 16 or newer with pgvector: make postgresql")


@cache
def _has_postgresql() -> bool:
    best = choose(programs_in(program_places(), server_account()))
    return best is not None and best.has_vector


def prepare_database(relay_folder: Path) -> None:
    """Give a new relay an empty database: a copy takes less time than a new one."""
    require_postgresql()
    relay_folder.mkdir()
    # With all accounts: the database may belong to another one than the relay.
    subprocess.run(["cp", "-a", _empty_database(), relay_folder], check=True)


@cache
def _empty_database() -> Path:
    stack = ExitStack()
    atexit.register(stack.close)
    folder = stack.enter_context(scratch_folder())
    folder.chmod(0o755)  # the database may run under another account

    async def make() -> None:
        async with EmbeddedServer(folder / "database"):
            pass

    with ThreadPoolExecutor(1) as thread:  # for tests that run in a loop themselves
        thread.submit(lambda: asyncio.run(make())).result()
    return folder / "database"


async def run_sql(dsn: str, *statements: str) -> Any:
    """Run statements in a connection of their own; return the last one's value."""
    connection = await asyncpg.connect(dsn)
    try:
        for statement in statements:
            value = await connection.fetchval(statement)
    finally:
        await connection.close()
    return value
