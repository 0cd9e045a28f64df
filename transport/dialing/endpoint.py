"""The endpoint: a small HTTP server for signalling between peers, and its client.

Specification: docs/protocol/signalling.md. The server listens on every address of the
machine, so everybody may send requests. Before a handler reads one, its time, size and
rate and the number of connections are limited. All invalid requests get the same empty
404. (A general HTTP server would wait for request heads without a limit, and answer
errors with pages.)
"""

import asyncio
import socket
import time
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import AsyncExitStack, suppress
from enum import StrEnum
from ipaddress import IPv6Address, ip_address
from typing import Final

import msgspec

from crdt.errors import FractalityError, MalformedError
from fractality_client import platform
from transport.addresses import Address, Reach
from transport.containment import ContainedTasks, report_fault
from transport.dialing.http_messages import (
    END_OF_HEAD,
    MAX_HEAD_BYTES,
    format_request,
    format_response,
    parse_request,
    parse_response,
)
from transport.dialing.link_local import connect_link_local
from transport.lifetime import RunningPart
from transport.rate_limit import TokenBuckets

MAX_CONNECTIONS: Final = 64
"""At this limit, a new connection replaces the one that has been silent longest."""
MAX_CONNECTIONS_PER_ADDRESS: Final = 8
BURST: Final = 20
"""The burst of requests per address; the sustained rate is `PER_SECOND`."""
PER_SECOND: Final = 2
READ_SECONDS: Final = 5
HANDLE_SECONDS: Final = 20
CONNECT_SECONDS: Final = 3
ANSWER_SECONDS: Final = 15
STREAM_LIMIT_BYTES: Final = 1024 * 1024
"""The size of a stream's read buffer."""

type Handler = Callable[[bytes, str], Awaitable[bytes | None]]
"""Takes a body and the sender's address; returns the answer, None for an empty 404."""
type Stream = Callable[[asyncio.StreamReader, asyncio.StreamWriter], Awaitable[None]]
"""A handler that takes over a connection after an empty response. The connection is
closed when it returns.
"""


class PostFailure(StrEnum):
    """The reason why a request got no answer."""

    UNREACHABLE = "nothing listens at this address, or the network does not lead there"
    DENIED = "the system keeps this program from the local network"
    SILENT = "the program at this address did not answer"


class PostError(FractalityError):
    """A request to a peer's endpoint got no answer."""

    def __init__(self, failure: PostFailure) -> None:
        super().__init__(f"No answer: {failure}.")
        self.failure = failure


class _Connection(msgspec.Struct, eq=False):
    writer: asyncio.StreamWriter
    network: str
    is_silent: bool = True
    """Whether its request is not complete yet."""
    is_stream: bool = False
    """Whether a known device uses it as a stream, exempt from `MAX_CONNECTIONS`."""


class Endpoint(RunningPart):
    """Serves peers on all addresses of this machine, as a context manager."""

    def __init__(
        self,
        port: int | Sequence[socket.socket],
        handlers: Mapping[str, Handler],
        *,
        streams: Mapping[str, Callable[[bytes], Stream | None]] | None = None,
    ) -> None:
        """`port` is a port as for `bind_port`, or what that returned.

        `handlers` are by request name. `streams` take the body of a request; if they
        return a `Stream`, it gets the connection. If a handler fails, the sender gets
        an empty 404.
        """
        self._asked = port
        self._handlers = handlers
        self._streams = streams or {}
        self._rates: TokenBuckets[str] = TokenBuckets(BURST, PER_SECOND)
        self._serving: dict[asyncio.Task[None], _Connection] = {}
        """The open connections, oldest first."""
        self._tasks = ContainedTasks("a connection to the peer port")

    async def _start(self, parts: AsyncExitStack) -> None:
        """Bind the port, or raise `PortInUseError`."""
        asked = self._asked
        sockets = bind_port(asked) if isinstance(asked, int) else asked
        self.port = int(sockets[0].getsockname()[1])
        await parts.enter_async_context(self._tasks)
        parts.callback(self._abort_connections)
        for listening in sockets:
            server = await asyncio.start_server(
                self._accept, sock=listening, limit=MAX_HEAD_BYTES
            )
            parts.callback(server.close)

    def _abort_connections(self) -> None:
        for task in self._serving:
            task.cancel()

    def _accept(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        address = str((writer.get_extra_info("peername") or ("",))[0])
        connection = _Connection(writer, network_of(address))
        others = [each for each in self._serving.values() if not each.is_stream]
        of_one = sum(each.network == connection.network for each in others)
        if of_one >= MAX_CONNECTIONS_PER_ADDRESS or not self._make_room():
            writer.transport.abort()
            return
        task = self._tasks.create_task(self._serve(reader, connection, address))
        self._serving[task] = connection
        task.add_done_callback(lambda done: self._serving.pop(done, None))

    def _make_room(self) -> bool:
        """Close the longest silent connection if there are too many.

        Returns False if there are too many and none is silent.
        """
        taken = sum(not each.is_stream for each in self._serving.values())
        if taken < MAX_CONNECTIONS:
            return True
        for task, connection in self._serving.items():
            if connection.is_silent:
                del self._serving[task]
                task.cancel()
                # A task that is cancelled before it begins closes nothing itself.
                connection.writer.transport.abort()
                return True
        return False

    async def _serve(
        self, reader: asyncio.StreamReader, connection: _Connection, address: str
    ) -> None:
        writer = connection.writer
        try:
            async with asyncio.timeout(READ_SECONDS):
                request = parse_request(await reader.readuntil(END_OF_HEAD))
                body = await reader.readexactly(request.length)
            connection.is_silent = False
            is_stream = request.name in self._streams and self._is_in_rate(address)
            stream = self._streams[request.name](body) if is_stream else None
            if stream is not None:
                connection.is_stream = True
                writer.write(format_response(b""))
                await stream(reader, writer)
                return
            answer = await self._ask(request.name, body, address)
            await _finish(writer, format_response(answer))
        except MalformedError, asyncio.LimitOverrunError:
            await _finish(writer, format_response(None))
        except OSError, asyncio.IncompleteReadError:
            pass
        finally:
            writer.transport.abort()

    def _is_in_rate(self, address: str) -> bool:
        return self._rates.take(network_of(address), int(time.monotonic() * 1000))

    async def _ask(self, name: str, body: bytes, address: str) -> bytes | None:
        handler = self._handlers.get(name)
        if handler is None or not self._is_in_rate(address):
            return None
        try:
            async with asyncio.timeout(HANDLE_SECONDS):
                return await handler(body, address)
        except TimeoutError, FractalityError:
            return None
        except Exception as error:  # noqa: BLE001 - a stranger's bytes end no service
            report_fault("a request to the peer port", error)
            return None


def network_of(address: str) -> str:
    """Return the key for rate limits: the IPv4 address, or the /64 prefix of IPv6."""
    try:
        parsed = ip_address(address.partition("%")[0])
    except ValueError:
        return ""
    if isinstance(parsed, IPv6Address):
        if parsed.ipv4_mapped is not None:
            return str(parsed.ipv4_mapped)
        return parsed.packed[:8].hex()
    return str(parsed)


async def open_stream(
    address: Address, name: str, body: bytes
) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
    """Ask the endpoint at `address` for a stream; return the open connection.

    Raises `PostError`.
    """
    reader, writer = await _connect(address, STREAM_LIMIT_BYTES)
    try:
        async with asyncio.timeout(ANSWER_SECONDS):
            writer.write(format_request(str(address), name, body))
            if parse_response(await reader.readuntil(END_OF_HEAD)) == 0:
                return reader, writer
    except OSError, MalformedError, asyncio.LimitOverrunError, EOFError:
        pass
    except BaseException:
        writer.transport.abort()
        raise
    writer.transport.abort()
    raise PostError(PostFailure.SILENT)


async def post(address: Address, name: str, body: bytes) -> bytes:
    """Send a request to the endpoint at `address` and return its answer.

    Raises `PostError`. HTTP without TLS is enough here: bodies are sealed.
    """
    reader, writer = await _connect(address, MAX_HEAD_BYTES)
    try:
        async with asyncio.timeout(ANSWER_SECONDS):
            writer.write(format_request(str(address), name, body))
            length = parse_response(await reader.readuntil(END_OF_HEAD))
            if length is not None:
                return await reader.readexactly(length)
    except OSError, MalformedError, asyncio.LimitOverrunError, EOFError:
        pass
    finally:
        writer.transport.abort()
    raise PostError(PostFailure.SILENT)


async def _connect(
    address: Address, limit: int
) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
    """Return a connection that buffers `limit` bytes, or raise `PostError`."""
    try:
        async with asyncio.timeout(CONNECT_SECONDS):
            if isinstance(address.ip, IPv6Address) and address.ip.is_link_local:
                return await connect_link_local(address, limit)
            return await asyncio.open_connection(
                address.host, address.port, limit=limit, happy_eyeballs_delay=0.25
            )
    except OSError as error:  # also a timeout
        if platform.is_denied_locally(error) and address.reach is Reach.NEARBY:
            raise PostError(PostFailure.DENIED) from None
    except UnicodeError:  # an invalid host name
        pass
    raise PostError(PostFailure.UNREACHABLE)


async def _finish(writer: asyncio.StreamWriter, response: bytes) -> None:
    """Send a response and wait until it has left."""
    with suppress(OSError):
        async with asyncio.timeout(READ_SECONDS):
            writer.write(response)
            writer.close()
            await writer.wait_closed()


class PortInUseError(FractalityError):
    """The port for peers is taken by another program."""


def bind_port(port: int) -> list[socket.socket]:
    """Return sockets for IPv4 and IPv6, where available, that listen on one port.

    Peers that connect wait until they are served. Port 0 stands for any free port.
    Raises `PortInUseError`.
    """
    sockets: list[socket.socket] = []
    for family, address in ((socket.AF_INET, "0.0.0.0"), (socket.AF_INET6, "::")):  # noqa: S104 - peers connect from other machines
        try:
            listening = socket.socket(family, socket.SOCK_STREAM)
        except OSError:
            continue  # the machine lacks this kind of network
        try:
            platform.claim_port(listening)
            if family == socket.AF_INET6:
                listening.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 1)
            listening.bind((address, port))
            # Until somebody listens, Linux lets several programs bind the same port.
            listening.listen()
        except OSError as error:
            listening.close()
            if error.errno in platform.PORT_TAKEN:
                for other in sockets:
                    other.close()
                raise PortInUseError(_port_in_use(port)) from error
            continue
        sockets.append(listening)
        port = port or int(listening.getsockname()[1])
    if not sockets:
        message = "This machine has no network to listen on, not even loopback."
        raise PortInUseError(message)
    return sockets


def _port_in_use(port: int) -> str:
    return (
        f"Port {port}, on which peers reach this device, is taken by another program."
        " Set 'peer_port' in config.toml to another one, or to 0 for any free one."
    )
