"""A PostgreSQL server for all tests of the relay, and a new database for each test."""

import asyncio
import inspect
import os
import threading
from collections.abc import AsyncIterator, Iterator
from concurrent.futures import Future
from functools import partial
from pathlib import Path
from unittest.mock import patch
from urllib.parse import urlsplit

import asyncpg
import pytest

from relay.database.embedded_server import EmbeddedServer
from tests.support.relay.engines import ENGINE_VARIABLE, new_database
from tests.support.relay.partitions import Sent, partition, recording, too_wide
from tests.support.relay.postgres import require_postgresql, run_sql
from tests.support.replicas.replicas import scratch_folder


@pytest.fixture(scope="session")
def server_folder() -> Iterator[Path]:
    """Return a folder that PostgreSQL may enter, although root runs the tests."""
    with scratch_folder() as folder:
        folder.chmod(0o755)
        yield folder / "database"


@pytest.fixture(scope="session")
def server_dsn(server_folder: Path) -> Iterator[str]:
    """Run a server in a thread, so that it is started again when a test kills it."""
    require_postgresql()
    started: Future[str] = Future()
    loop = asyncio.new_event_loop()
    is_over = asyncio.Event()

    async def run() -> None:
        async with EmbeddedServer(server_folder) as dsn:
            started.set_result(dsn)
            await is_over.wait()

    def run_in_thread() -> None:
        with asyncio.Runner(loop_factory=lambda: loop) as runner:
            try:
                runner.run(run())
            except BaseException as error:
                started.set_exception(error)
                raise

    thread = threading.Thread(target=run_in_thread)
    thread.start()
    dsn = started.result()
    # No test cuts the power: a killed process leaves its writes to the kernel.
    asyncio.run(run_sql(dsn, "ALTER SYSTEM SET fsync = off", "SELECT pg_reload_conf()"))
    yield dsn
    loop.call_soon_threadsafe(is_over.set)
    thread.join()


@pytest.fixture(scope="session")
def partitioned_dsn(server_dsn: str) -> str:
    """Return the address of a database whose tables have partitions by hash."""
    asyncio.run(run_sql(server_dsn, "CREATE DATABASE partitioned"))
    dsn = urlsplit(server_dsn)._replace(path="/partitioned").geturl()
    asyncio.run(partition(dsn))
    return dsn


@pytest.fixture(scope="session")
def proven() -> set[str]:
    """Return the statements whose plans were found to ask few machines."""
    return set()


@pytest.fixture
def engine_dsn(request: pytest.FixtureRequest) -> str:
    """Return the address of the server for a test: that of the environment, if any.

    A test that uses the embedded server by one of its fixtures always gets that.
    """
    named = request.node.get_closest_marker("usefixtures")
    asked = {
        *inspect.signature(request.function).parameters,
        *(named.args if named else ()),
    }
    given = (
        None if asked & {"server_dsn", "server_folder"} else os.getenv(ENGINE_VARIABLE)
    )
    return given or request.getfixturevalue("server_dsn")


@pytest.fixture
async def dsn(
    engine_dsn: str, partitioned_dsn: str, proven: set[str]
) -> AsyncIterator[str]:
    """Return the address of an empty database.

    Afterwards, each statement that the relay has sent must prove to ask few machines.
    """
    sent: list[Sent] = []
    connect = partial(asyncpg.connect, connection_class=recording(sent))
    async with new_database(engine_dsn) as dsn:
        with patch("asyncpg.connect", connect):
            yield dsn
    assert await too_wide(partitioned_dsn, sent, proven) == []
