"""The relay works through PgBouncer in session mode, with its default settings."""

import os
import socket
import subprocess
from collections.abc import Iterator
from urllib.parse import parse_qs, urlsplit

import pytest

from crdt.errors import StoreInUseError
from relay.database.connecting import connect, lock
from relay.database.mailbox import Mailbox
from tests.support.daemons.daemons import wait_until
from tests.support.relay.postgres import run_sql
from tests.support.replicas.replicas import scratch_folder
from tests.support.runs.requirements import require

SETTINGS = """\
[databases]
pooled = host={host} dbname=pooled user={user} password={password}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {port}
unix_socket_dir =
auth_type = any
pool_mode = session
"""


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@pytest.fixture
def pooled_dsn(server_dsn: str) -> Iterator[str]:
    program, server = require("pgbouncer"), urlsplit(server_dsn)
    (host,) = parse_qs(server.query)["host"]
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    with scratch_folder() as folder:
        folder.chmod(0o755)
        settings = folder / "pgbouncer.ini"
        settings.write_text(
            SETTINGS.format(
                host=host, user=server.username, password=server.password, port=port
            )
        )
        settings.chmod(0o644)
        # It refuses to run as root, and must be able to enter the server's folder.
        with subprocess.Popen([program, settings], user=os.stat(host).st_uid) as pooler:
            try:
                wait_until(lambda: is_listening(port))
                yield f"postgresql://relay@127.0.0.1:{port}/pooled"
            finally:
                pooler.kill()


async def test_settings_and_locks_hold_behind_a_pooler(
    server_dsn: str, pooled_dsn: str
) -> None:
    """Commits stay durable even if the database says otherwise."""
    await run_sql(
        server_dsn,
        "CREATE DATABASE pooled",
        "ALTER DATABASE pooled SET synchronous_commit = off",
    )
    async with Mailbox(pooled_dsn):
        other = await connect(pooled_dsn)
        try:
            assert await other.fetchval("SHOW synchronous_commit") == "on"
            path = await other.fetchval("SHOW search_path")
            assert path == "relay, open_circles, public"
            with pytest.raises(StoreInUseError):
                await lock(other)
        finally:
            await other.close()
