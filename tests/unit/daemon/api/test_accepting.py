"""Connections have a limit and a deadline until they have shown the token."""

import asyncio
import socket
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import ExitStack, asynccontextmanager
from typing import Final

import pytest

from daemon.api.accepting import MAX_UNPROVED, Acceptor

PATIENCE_SECONDS: Final = 600.0
"""So long that no connection is closed for its silence, however busy the machine is."""
Connect = Callable[[], Awaitable[tuple[asyncio.StreamReader, asyncio.Transport]]]


@asynccontextmanager
async def accepting(acceptor: Acceptor) -> AsyncIterator[Connect]:
    """Run an acceptor; yield what connects and returns both ends of the connection."""
    made: asyncio.Queue[asyncio.Transport] = asyncio.Queue()

    class Quiet(asyncio.Protocol):
        def connection_made(self, transport: asyncio.BaseTransport) -> None:
            assert isinstance(transport, asyncio.Transport)
            made.put_nowait(transport)

    async def connect() -> tuple[asyncio.StreamReader, asyncio.Transport]:
        reader, writer = await asyncio.open_connection(*listening.getsockname())
        clients.append(writer)
        return reader, await made.get()

    clients: list[asyncio.StreamWriter] = []
    with socket.create_server(("127.0.0.1", 0)) as listening:
        listening.settimeout(0)
        running = asyncio.create_task(acceptor.run(listening, Quiet))
        yield connect
        running.cancel()
        await asyncio.wait([running])  # Windows cannot watch a socket that is closed
        for client in clients:
            client.close()


def test_a_silent_connection_is_closed_and_a_proved_one_stays() -> None:
    """Only a connection that shows the token outlives the deadline."""

    async def scenario() -> None:
        acceptor = Acceptor(prove_seconds=1)
        async with accepting(acceptor) as connect:
            _, proved = await connect()
            acceptor.prove(proved)
            silent, _ = await connect()

            assert await silent.read() == b""
            assert not proved.is_closing()
            proved.abort()

    asyncio.run(scenario())


def test_a_stall_of_the_event_loop_closes_no_connection() -> None:
    """What clients sent meanwhile is read before their time is over."""

    async def scenario() -> None:
        acceptor = Acceptor(prove_seconds=2)
        async with accepting(acceptor) as connect:
            _, waiting = await connect()
            time.sleep(2)  # noqa: ASYNC251  # this is the stall
            for _ in range(3):
                await asyncio.sleep(0)
            assert not waiting.is_closing()
            waiting.abort()

    asyncio.run(scenario())


def test_a_new_connection_replaces_the_oldest_silent_one(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Silent connections keep nobody out, and proved ones are not counted."""
    # Both ends are in this loop, and on Windows it can watch only 512 sockets.
    monkeypatch.setattr("daemon.api.accepting.MAX_UNPROVED", 32)

    async def scenario() -> None:
        acceptor = Acceptor(PATIENCE_SECONDS)
        async with accepting(acceptor) as connect:
            _, proved = await connect()
            acceptor.prove(proved)
            silent = [await connect() for _ in range(32)]
            assert not any(each.is_closing() for _, each in silent)

            _, new = await connect()

            assert await silent[0][0].read() == b""
            open_ones = [proved, new, *(each for _, each in silent[1:])]
            assert not any(each.is_closing() for each in open_ones)
            for each in open_ones:
                each.abort()

    asyncio.run(scenario())


@pytest.mark.windows
def test_more_connections_than_a_loop_can_watch_do_not_end_it() -> None:
    """On Windows that is 512, also if all have shown the token."""

    async def scenario() -> None:
        acceptor, taken = Acceptor(PATIENCE_SECONDS), []

        class Proving(asyncio.Protocol):
            def connection_made(self, transport: asyncio.BaseTransport) -> None:
                taken.append(transport)

        with ExitStack() as stack:
            listening = stack.enter_context(socket.create_server(("127.0.0.1", 0)))
            listening.settimeout(0)
            running = asyncio.create_task(acceptor.run(listening, Proving))
            for _ in range(540):
                client = socket.create_connection(listening.getsockname())
                for _ in range(8):
                    await asyncio.sleep(0)
                acceptor.prove(taken[-1] if taken else None)
                stack.enter_context(client)
            assert not running.done()
            assert sum(not each.is_closing() for each in taken) > MAX_UNPROVED
            acceptor.stop()
            await running
            for each in taken:
                each.abort()
            await asyncio.sleep(0)

    asyncio.run(scenario())


def test_connections_that_clients_have_closed_take_no_room() -> None:
    """Many short connections, such as those of a monitor, close no other one."""

    async def scenario() -> None:
        async with accepting(Acceptor(PATIENCE_SECONDS)) as connect:
            _, silent = await connect()
            for _ in range(2 * MAX_UNPROVED):
                _, brief = await connect()
                brief.abort()

            assert not silent.is_closing()
            silent.abort()

    asyncio.run(scenario())


def test_no_connection_is_lost_between_two_servers() -> None:
    """What one has accepted it serves, though it stops; the next one has the others."""

    async def serve_one(listening: socket.socket) -> None:
        acceptor = Acceptor()

        class Greeting(asyncio.Protocol):
            def connection_made(self, transport: asyncio.BaseTransport) -> None:
                assert isinstance(transport, asyncio.Transport)
                acceptor.stop()
                transport.write(b"hello")
                transport.close()

        await acceptor.run(listening, Greeting)

    with socket.create_server(("127.0.0.1", 0)) as listening:
        listening.settimeout(0)
        clients = [socket.create_connection(listening.getsockname()) for _ in range(3)]
        for client in clients:
            asyncio.run(serve_one(listening))
            with client:
                assert client.recv(5) == b"hello"
