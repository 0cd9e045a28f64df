"""The UDP port at which browsers get a data channel, without any signalling server.

Specification: docs/protocol/phone.md. A browser writes our description itself, so this
is ICE lite (RFC 8445): it answers checks, and makes none. Rules of this file:

1. A packet without a known password gets no answer, and nothing is kept of it.
2. DTLS protects nothing here: everybody knows its certificate. What goes through a
   channel is sealed once more.
"""

import asyncio
import re
import socket
import struct
from collections.abc import Awaitable, Callable, Mapping
from contextlib import AsyncExitStack, suppress
from datetime import UTC, datetime
from typing import Any, Final, override

from aioice import stun
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256

from transport.containment import ContainedTasks
from transport.lifetime import RunningPart
from transport.link import LinkEnd, UnconnectedError
from transport.links.chunks import Channel
from transport.links.description import Description
from transport.links.ice_servers import IceServers
from transport.links.rtc_parts import Certificate, Ice
from transport.links.webrtc import LOW_WATER_BYTES, RtcConnection

MAX_CALLS: Final = 16
"""Concurrent connections per ICE password."""
MAX_SOURCES: Final = 8
"""The maximum number of source addresses per browser."""
MAX_WAITING: Final = 1024
"""Packets, or messages, of one browser that nobody has read yet."""
CONNECT_SECONDS: Final = 10.0
_FINGERPRINT: Final = re.compile("[0-9A-F]{64}")
_LAST_STUN_BYTE: Final = 3
type _Source = tuple[Any, ...]
type Visitor = Callable[["DataChannel"], Awaitable[None]]
"""A handler for a data channel, which is closed when the handler returns."""


def public_certificate() -> Certificate:
    """Return the certificate that all listeners share: the app has its hash."""
    key = ec.derive_private_key(1, ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "WebRTC")])
    begin, end = (
        datetime(year, 1, 1, tzinfo=UTC).replace(tzinfo=None) for year in (2000, 2100)
    )
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, begin, end)
    return Certificate(key, builder.sign(key, SHA256(), ecdsa_deterministic=True))


class DataChannel:
    """The messages to and from one browser."""

    def __init__(self, connection: RtcConnection) -> None:
        self._connection = connection
        self._arrived: asyncio.Queue[bytes | None] = asyncio.Queue()
        self._has_room = asyncio.Event()
        self._is_over = False

    def deliver(self, _: Channel, message: bytes, /) -> None:
        """Queue a message for `receive`."""
        if self._arrived.qsize() >= MAX_WAITING:
            self._connection.abort()
        else:
            self._arrived.put_nowait(message)

    def wake_senders(self) -> None:
        """Signal that the send buffer has space."""
        self._has_room.set()

    def end(self, _: LinkEnd, /) -> None:
        """Note that the connection has ended."""
        self._is_over = True
        self._has_room.set()
        self._arrived.put_nowait(None)

    async def send(self, message: bytes) -> None:
        """Wait for room and send a message, or raise `ConnectionError`."""
        while not self._is_over:
            if self._connection.buffered(Channel.CONTROL) <= 4 * LOW_WATER_BYTES:
                return self._connection.send(Channel.CONTROL, message)
            self._has_room.clear()
            await self._has_room.wait()
        raise ConnectionError

    async def receive(self) -> bytes:
        """Wait for the next message, or raise `ConnectionError`."""
        if self._is_over or (message := await self._arrived.get()) is None:
            raise ConnectionError
        return message

    async def aclose(self) -> None:
        """Close the connection; may be called twice."""
        await self._connection.aclose()


class _Call(Ice):
    """One browser's ICE connection. Replies go to the source of its latest packet."""

    task: asyncio.Task[None]

    def __init__(self, password: str) -> None:
        super().__init__(ice_controlling=True)  # so we are the server of DTLS
        self.password = password
        self.sources: list[_Source] = []
        self.reply: Callable[[bytes], None] = lambda _: None

    def take(self, packet: bytes) -> None:
        if self._queue.qsize() < MAX_WAITING:
            self._data_received(packet, 1)

    @override
    async def connect(self) -> None:
        await asyncio.sleep(0)  # aiortc begins to wait for the end

    @override
    async def recvfrom(self) -> tuple[bytes, int]:
        if self._closing or (packet := await self._queue.get()) is None:
            raise ConnectionError
        return packet

    @override
    async def sendto(self, data: bytes, component: int) -> None:
        self.reply(data)


class _Socket(asyncio.DatagramProtocol):
    transport: Any

    def __init__(self, take: Callable[[_Socket, bytes, _Source], None]) -> None:
        self._take = take

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self.transport = transport

    def datagram_received(self, data: bytes, addr: _Source) -> None:
        if data:
            self._take(self, data, addr)


class IceLiteListener(RunningPart):
    """Answers browsers while its context is open. Entering may raise `OSError`."""

    def __init__(
        self,
        port: int,
        visitors: Callable[[], Mapping[str, Visitor]],
        may_knock: Callable[[str], bool],
    ) -> None:
        """`visitors` returns handlers by password; `may_knock` is the rate limit."""
        self._port = port
        self._visitors = visitors
        self._may_knock = may_knock
        self._certificate = public_certificate()
        self._tasks = ContainedTasks("a phone's connection")
        self._calls: dict[str, _Call] = {}
        """Connections by the browser's certificate hash, sent as our ICE user name."""
        self._sources: dict[_Source, _Call] = {}

    async def _start(self, parts: AsyncExitStack) -> None:
        visitors, self._visitors = self._visitors, dict  # none until tasks can run
        parts.callback((await self._listen(socket.AF_INET)).close)
        with suppress(OSError):  # the machine may lack IPv6
            parts.callback((await self._listen(socket.AF_INET6)).close)
        await parts.enter_async_context(self._tasks)
        parts.callback(self._end_calls)
        self._visitors = visitors

    async def _listen(self, family: socket.AddressFamily) -> asyncio.DatagramTransport:
        bound = socket.socket(family, socket.SOCK_DGRAM)
        try:
            if family == socket.AF_INET6:
                bound.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 1)
            bound.bind(("", self._port))
        except OSError:
            bound.close()
            raise
        transport, _ = await asyncio.get_running_loop().create_datagram_endpoint(
            lambda: _Socket(self._take), sock=bound
        )
        return transport

    def _end_calls(self) -> None:
        self._visitors = dict
        for call in self._calls.values():
            call.task.cancel()

    def _take(self, at: _Socket, packet: bytes, source: _Source) -> None:
        call = self._sources.get(source)
        if packet[0] > _LAST_STUN_BYTE:  # RFC 7983
            if call is not None:
                call.reply = lambda data: at.transport.sendto(data, source)
                call.take(packet)
        elif call is not None or self._may_knock(source[0]):
            with suppress(ValueError, KeyError, struct.error):
                if answer := self._answer(stun.parse_message(packet), source):
                    at.transport.sendto(answer, source)

    def _answer(self, check: stun.Message, source: _Source) -> bytes | None:
        """Answer an ICE check with a known password; the first opens a connection."""
        name = check.attributes["USERNAME"].partition(":")[0]
        is_check = check.message_class is stun.Class.REQUEST
        if not (is_check and _FINGERPRINT.fullmatch(name)):
            return None
        call = self._calls.get(name) or self._begin(name, check)
        if call is None or not check.check_message_integrity(call.password.encode()):
            return None
        if source not in call.sources:
            if len(call.sources) >= MAX_SOURCES:
                return None
            call.sources.append(source)
            self._sources[source] = call
        answer = stun.Message(
            stun.Method.BINDING, stun.Class.RESPONSE, check.transaction_id
        )
        answer.attributes["XOR-MAPPED-ADDRESS"] = source[:2]
        answer.add_message_integrity(call.password.encode())
        return bytes(answer)

    def _begin(self, name: str, check: stun.Message) -> _Call | None:
        for password, visitor in self._visitors().items():
            others = sum(each.password == password for each in self._calls.values())
            if others < MAX_CALLS and check.check_message_integrity(password.encode()):
                call = self._calls[name] = _Call(password)
                call.task = self._tasks.create_task(self._serve(name, call, visitor))
                return call
        return None

    async def _serve(self, name: str, call: _Call, visitor: Visitor) -> None:
        connection = RtcConnection(
            self._certificate, IceServers(), self._tasks, is_offerer=True, ice=call
        )
        try:
            with suppress(UnconnectedError, TimeoutError):
                async with asyncio.timeout(CONNECT_SECONDS):
                    await connection.connect(
                        Description("", "", bytes.fromhex(name), ())
                    )
                channel = DataChannel(connection)
                connection.attach(channel)
                await visitor(channel)
        finally:
            await connection.aclose()
            del self._calls[name]
            for source in call.sources:
                if self._sources.get(source) is call:
                    del self._sources[source]
