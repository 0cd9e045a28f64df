"""Want of file descriptors ends no daemon, and a client that stalls holds up nobody."""

import os
import resource
import socket
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from typing import Final

import pytest

from tests.support.daemons.daemons import Api, Daemon, serving, wait_until
from tests.support.daemons.impatient_program import PROGRAM
from tests.support.daemons.watching import watching

DESCRIPTORS: Final = 160
NODES: Final = 3000
LOG_LIMIT: Final = 64 * 1024 * 1024
"""A larger log is due for a checkpoint."""


@pytest.fixture
def daemon(folder: Path) -> Iterator[Daemon]:
    """Run a daemon that a test may starve."""
    with serving(folder / "starved", program=PROGRAM) as running:
        yield running


@contextmanager
def descriptor_limit(daemon: Daemon, count: int) -> Iterator[None]:
    """Allow a running daemon only so many file descriptors."""
    before = resource.prlimit(daemon.pid, resource.RLIMIT_NOFILE)
    resource.prlimit(daemon.pid, resource.RLIMIT_NOFILE, (count, before[1]))
    yield
    resource.prlimit(daemon.pid, resource.RLIMIT_NOFILE, before)


def test_silent_connections_keep_nobody_out(daemon: Daemon) -> None:
    """More silent connections than descriptors stop neither clients nor the store."""
    api = daemon.api
    with (
        descriptor_limit(daemon, DESCRIPTORS),
        watching(api) as watcher,
        ExitStack() as silent,
    ):
        for _ in range(2 * DESCRIPTORS):
            connection = socket.create_connection(("127.0.0.1", api.port), 10)
            silent.enter_context(connection)

        assert api.put_node("mine").status == 201
        assert watcher.take_until("mine")
        assert b'"mine"' in api.export()
        assert api.request("GET", "/v1/backup").status == 200
    assert "Too many open files" not in daemon.log


def test_a_connection_waits_while_there_is_no_descriptor(daemon: Daemon) -> None:
    """Open connections are served meanwhile, and the new one afterwards."""
    api = daemon.api
    with closing(api.connect()) as served, closing(api.connect()) as waiting:
        assert api.exchange(served, "GET", "/v1/nodes").status == 200
        with descriptor_limit(daemon, 1):
            waiting.connect()
            assert api.exchange(served, "GET", "/v1/nodes").status == 200
        assert api.exchange(waiting, "GET", "/v1/nodes").status == 200
    assert daemon.log == ""


def test_an_export_that_nobody_reads_ends(daemon: Daemon) -> None:
    """It lets go of the write-ahead log; the log says why; the client can ask again."""
    api = daemon.api
    fill(api)
    request = (
        f"GET /v1/export?format=jsonl HTTP/1.1\r\nHost: 127.0.0.1:{api.port}\r\n"
        f"Authorization: Bearer {api.token}\r\n\r\n"
    )
    with socket.socket() as stalled:
        stalled.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
        stalled.connect(("127.0.0.1", api.port))
        stalled.sendall(request.encode())
        assert stalled.recv(12) == b"HTTP/1.1 200"
        log = daemon.home / "store.db-wal"
        ended = "its client read nothing"
        while log.stat().st_size < LOG_LIMIT and ended not in daemon.log:
            fill(api)

        wait_until(lambda: ended in daemon.log)
        api.put_node("checkpoints the log")
        api.put_node("restarts the log")

        assert log.stat().st_size < LOG_LIMIT
    assert api.export().count(b'"key":"n') == NODES


def fill(api: Api) -> None:
    """Write nodes of 6 MB, more than the buffers of a connection hold."""
    label = os.urandom(1000).hex()
    api.batch(
        {"op": "put_node", "key": f"n{number}", "label": label}
        for number in range(NODES)
    )
