"""A TCP connection between two devices, as the socket of an encrypted connection."""

import asyncio
import socket
from contextlib import suppress
from typing import Final

from fractality_client import platform

_READ_BYTES: Final = 64 * 1024
_CLOSE_SECONDS: Final = 1


class TcpSocket:
    """Sends and receives bytes; how they are divided has no meaning."""

    def __init__(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        self._reader = reader
        self._writer = writer
        self.is_closed: Final = asyncio.Event()
        connection = writer.get_extra_info("socket")
        with suppress(OSError):  # it has ended already, which `receive` tells
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            # An edit would wait behind all that the kernel holds.
            platform.limit_unsent(connection, _READ_BYTES)

    async def send(self, message: bytes) -> None:
        """Send bytes, or raise `ConnectionError`."""
        if self._writer.is_closing():
            raise ConnectionError
        try:
            self._writer.write(message)
            await self._writer.drain()
        except OSError:
            raise ConnectionError from None

    async def receive(self) -> bytes:
        """Wait for some bytes, or raise `ConnectionError`."""
        with suppress(OSError):
            if arrived := await self._reader.read(_READ_BYTES):
                return arrived
        raise ConnectionError

    async def aclose(self) -> None:
        """Close the connection; may be called twice."""
        self._writer.close()
        try:
            with suppress(OSError):
                async with asyncio.timeout(_CLOSE_SECONDS):
                    await asyncio.shield(self._writer.wait_closed())
        finally:
            self._writer.transport.abort()
            self.is_closed.set()
