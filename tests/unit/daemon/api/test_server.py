"""The server of the API holds its port from the beginning, and leaves nothing."""

import asyncio
import os
from pathlib import Path

import pytest

from daemon.access.access import access_without_store
from daemon.api.routing import Call, route
from daemon.api.server import LOOPBACK, ApiServer, bound_socket
from daemon.api.service import ServedHome
from daemon.core.metrics import Metrics
from transport.dialing.endpoint import PortInUseError


def test_a_port_is_taken_before_requests_are_answered() -> None:
    """Two daemons that start together do not both get it."""
    with bound_socket(0) as taken, pytest.raises(PortInUseError):
        bound_socket(taken.getsockname()[1])


async def test_a_request_whose_client_left_ends_with_the_server(tmp_path: Path) -> None:
    """Else it would go on to use parts of the daemon that have stopped."""
    begun, ended = asyncio.Event(), asyncio.Event()

    @route("GET /v1/endless", "Never answer", {}, needs_token=False)
    async def endless(_: Call):
        begun.set()
        try:
            await asyncio.Event().wait()
        finally:
            ended.set()

    served = ServedHome(
        home=tmp_path,
        is_home_token=lambda _: False,
        space="",
        access=access_without_store(os.urandom),
        metrics=Metrics(),
        wall_ms=lambda: 0,
    )
    async with ApiServer(served, [endless], bound_socket(0)) as server:
        reader, writer = await asyncio.open_connection(LOOPBACK, server.port)
        writer.write(b"GET /v1/endless HTTP/1.1\r\nHost: localhost\r\n\r\n")
        await begun.wait()
        writer.write_eof()
        assert await reader.read() == b""
        writer.close()
        assert not ended.is_set()

    assert ended.is_set()
