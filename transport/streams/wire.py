"""Carries the messages of a link over an encrypted connection, in both directions.

Specification: docs/protocol/relay-link.md. Rules of this file:

1. Only one task sends, so that encrypted bytes leave in the order in which they were
   made. Messages of the control channel go first.
2. Whatever ends the tasks also ends the link.
"""

import asyncio
from collections import deque
from contextlib import suppress
from typing import Final

from crdt.errors import PeerError
from crdt.ids import DeviceId
from transport.link import Link, LinkEnd, LinkKind
from transport.links.chunked_link import ChunkedLink
from transport.links.chunks import MAX_MESSAGE_BYTES, Channel
from transport.links.switchboard import steady_ms
from transport.streams.connection import SLICE_BYTES, SecureConnection
from transport.streams.packets import packed

MAX_WAITING_BYTES: Final = 1024 * 1024
"""The limit on queued control messages; beyond it, the peer is not reading."""
FAREWELL_SECONDS: Final = 1
"""The last messages have this time to leave."""
_CHANNELS: Final = {bytes([channel]): channel for channel in Channel}


def open_link(
    connection: SecureConnection, peer: DeviceId, kind: LinkKind = "relay"
) -> Link:
    """Return the link to `peer`, which has proved to be at the other end.

    From now on, the connection belongs to the link, and is closed with it.
    """
    wire = _Wire(connection)
    link = ChunkedLink(peer, kind, wire, steady_ms)
    wire.start(link)
    return link


class _Wire:
    """Carries a `ChunkedLink`'s messages over a TLS connection."""

    _link: ChunkedLink
    _tasks: tuple[asyncio.Task[None], asyncio.Task[None]]

    def __init__(self, connection: SecureConnection) -> None:
        self._connection = connection
        self._waiting: dict[Channel, deque[bytes]] = {
            channel: deque() for channel in Channel
        }
        self._waiting_bytes = dict.fromkeys(Channel, 0)
        self._has_waiting = asyncio.Event()
        self._is_closing = False
        self._closing: asyncio.Task[None] | None = None

    def start(self, link: ChunkedLink) -> None:
        """Start the tasks that send messages and deliver incoming ones to `link`."""
        self._link = link
        self._tasks = (
            asyncio.create_task(self._send_all()),
            asyncio.create_task(self._receive_all()),
        )

    def send(self, channel: Channel, message: bytes) -> None:
        """Buffer a message; do nothing if the connection has ended."""
        if self._is_closing:
            return
        packet = packed(bytes([channel]) + message)
        self._waiting[channel].append(packet)
        self._waiting_bytes[channel] += len(packet)
        self._has_waiting.set()
        if self._waiting_bytes[Channel.CONTROL] > MAX_WAITING_BYTES:
            self._link.end(LinkEnd.MISBEHAVED)

    def buffered(self, channel: Channel) -> int:
        """Return how many bytes of a channel wait to be sent."""
        return self._waiting_bytes[channel]

    def abort(self) -> None:
        """Start closing, without waiting."""
        if self._closing is None:
            self._is_closing = True
            self._has_waiting.set()
            self._closing = asyncio.create_task(self._close())

    async def aclose(self) -> None:
        """Close the connection and wait for the end; may be called twice."""
        self.abort()
        if self._closing is not None:
            await asyncio.shield(self._closing)

    async def _close(self) -> None:
        sending, receiving = self._tasks
        receiving.cancel()
        await asyncio.wait([sending], timeout=FAREWELL_SECONDS)
        sending.cancel()
        try:
            await asyncio.wait([sending, receiving])
        finally:
            await self._connection.aclose()

    async def _send_all(self) -> None:
        """Send queued messages until the link ends; then announce the close."""
        connection = self._connection
        with suppress(ConnectionError):
            while slice_ := await self._next_slice():
                await connection.socket.send(connection.tls.encrypt(slice_))
                self._link.wake_senders()
            await connection.socket.send(connection.tls.close())
        self._link.end(LinkEnd.LOST)

    async def _next_slice(self) -> bytes:
        """Wait for messages to send; return nothing if the link has ended."""
        while not any(self._waiting.values()):
            if self._is_closing:
                return b""
            self._has_waiting.clear()
            await self._has_waiting.wait()
        taken: list[bytes] = []
        size = 0
        for channel, waiting in self._waiting.items():
            while waiting and size + len(waiting[0]) <= SLICE_BYTES:
                packet = waiting.popleft()
                taken.append(packet)
                size += len(packet)
                self._waiting_bytes[channel] -= len(packet)
        return b"".join(taken)

    async def _receive_all(self) -> None:
        """Deliver incoming messages until the connection or the link ends."""
        connection, end = self._connection, LinkEnd.LOST
        try:
            while True:
                self._deliver_packets()
                if connection.tls.is_closed:
                    end = LinkEnd.CLOSED_BY_PEER
                    return
                arrived = await connection.socket.receive()
                connection.packets.add(connection.tls.receive(arrived))
        except ConnectionError:
            pass
        except PeerError:
            end = LinkEnd.MISBEHAVED
        finally:
            self._link.end(end)

    def _deliver_packets(self) -> None:
        packets = self._connection.packets
        while (content := packets.take(1 + MAX_MESSAGE_BYTES)) is not None:
            channel = _CHANNELS.get(content[:1])
            if channel is None:
                self._link.end(LinkEnd.MISBEHAVED)
                return
            self._link.deliver(channel, content[1:])
