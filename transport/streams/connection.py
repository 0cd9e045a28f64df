"""An encrypted connection inside a WebSocket or a TCP connection.

Specification: docs/protocol/relay-link.md. Until it becomes a link, only one task uses
it, which sends and receives packets in turn.
"""

from typing import Final, Protocol

from crdt.errors import MalformedError
from transport.streams.packets import PacketReader, packed
from transport.streams.tls import TlsEnd

SLICE_BYTES: Final = 64 * 1024
"""At most this much is encrypted for one message of the WebSocket."""
MAX_SOCKET_MESSAGE_BYTES: Final = 2 * SLICE_BYTES
"""A WebSocket refuses larger messages: a slice needs much less."""
MAX_HANDSHAKE_BYTES: Final = 32 * 1024
_LEAST_BYTES: Final = 512
"""The least size charged per received message, so that their number is limited too."""


class MessageSocket(Protocol):
    """A WebSocket or a TCP connection, as far as a connection needs it."""

    async def send(self, message: bytes) -> None:
        """Send a binary message, or raise `ConnectionError`."""

    async def receive(self) -> bytes:
        """Wait for the next binary message, or raise `ConnectionError`."""

    async def aclose(self) -> None:
        """Close the socket; may be called twice."""


class SecureConnection:
    """One end of an encrypted connection, which carries packets."""

    def __init__(self, socket: MessageSocket, *, is_server: bool) -> None:
        self.socket: Final = socket
        self.tls: Final = TlsEnd(is_server=is_server)
        self.packets: Final = PacketReader()

    async def open(self) -> bytes:
        """Run the TLS handshake; return its exporter value (32 bytes).

        Raises `ConnectionError`, or a `PeerError` if the other end breaks the rules.
        """
        self.tls.receive(b"")
        await self._send_waiting()
        allowance = MAX_HANDSHAKE_BYTES
        while not self.tls.is_ready:
            allowance = await self._receive_some(allowance)
        return self.tls.exporter()

    async def send(self, content: bytes) -> None:
        """Send a packet, or raise `ConnectionError`."""
        packet = packed(content)
        for start in range(0, len(packet), SLICE_BYTES):
            part = packet[start : start + SLICE_BYTES]
            await self.socket.send(self.tls.encrypt(part))

    async def receive(self, max_bytes: int) -> bytes:
        """Wait for a packet with at most `max_bytes` of content.

        Raises `ConnectionError`, or a `PeerError` if the other end breaks the rules.
        """
        allowance = MAX_HANDSHAKE_BYTES + 2 * max_bytes
        while (content := self.packets.take(max_bytes)) is None:
            allowance = await self._receive_some(allowance)
        return content

    async def aclose(self) -> None:
        """Close the WebSocket."""
        await self.socket.aclose()

    async def _receive_some(self, allowance: int) -> int:
        """Receive one message; return the rest of the byte budget `allowance`. Raises
        `MalformedError` if it is exceeded.
        """
        if self.tls.is_closed:
            raise ConnectionError
        arrived = await self.socket.receive()
        allowance -= max(len(arrived), _LEAST_BYTES)
        if allowance < 0:
            detail = "Too much arrived on an encrypted connection; it was closed."
            raise MalformedError(detail)
        self.packets.add(self.tls.receive(arrived))
        await self._send_waiting()
        return allowance

    async def _send_waiting(self) -> None:
        if waiting := self.tls.take():
            await self.socket.send(waiting)
