"""Carries pieces over TCP, which costs a tenth of the processor time of a data channel.

Specification: docs/protocol/files.md. If no address of the other device can be reached,
pieces go over the link instead.
"""

import asyncio
from collections.abc import AsyncGenerator, Sequence
from contextlib import suppress
from typing import Final

from crdt.errors import PeerError
from fractality_client import platform
from transport.addresses import Address
from transport.dialing.endpoint import PostError, open_stream
from transport.file_sync.piece_tree import PIECE_BYTES
from transport.file_sync.pipe import SIZE_BYTES, PipeSeal, record_size
from transport.link import LinkClosedError, LinkEnd

STREAM_NAME: Final = "files"
IDLE_SECONDS: Final = 60.0
"""Idle time after which a pipe is closed."""
SLOW_SECONDS: Final = 0.25
"""TCP slows down under packet loss, unlike the sync connection. If a piece takes longer
than this, later ones use that connection, although it costs more CPU.
"""
_AVOIDED_SECONDS: Final = 30.0
_MAX_ADDRESSES: Final = 4


class GivingPipe:
    """The sending end of a pipe: a TCP connection for pieces of files."""

    def __init__(self, key: bytes) -> None:
        """Wait for the other device to connect."""
        self._seal = PipeSeal(key)
        self._writer: asyncio.StreamWriter | None = None
        self._is_closed = False
        self._avoided_until = 0.0

    @property
    def is_waiting(self) -> bool:
        """Whether the other device has not connected yet."""
        return self._writer is None and not self._is_closed

    @property
    def is_quick(self) -> bool:
        """Whether to send the next piece by this pipe, not by the sync connection."""
        if self._writer is None or self._writer.is_closing():
            return False
        return asyncio.get_running_loop().time() >= self._avoided_until

    async def use(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        """Send pieces over a connection, until one side closes it."""
        # Data queued in the kernel would delay texts on the sync connection.
        platform.limit_unsent(writer.get_extra_info("socket"), PIECE_BYTES)
        writer.transport.set_write_buffer_limits(high=PIECE_BYTES)
        self._writer = writer
        await reader.read(1)  # the peer sends nothing; wait for EOF

    async def send(self, frame: bytes) -> None:
        """Send a frame; raise `LinkClosedError` if the pipe has ended."""
        if self._writer is None or self._writer.is_closing():
            raise LinkClosedError(LinkEnd.LOST)
        loop = asyncio.get_running_loop()
        began = loop.time()
        try:
            async with asyncio.timeout(IDLE_SECONDS):
                self._writer.write(self._seal.seal(frame))
                await self._writer.drain()
        except OSError:
            self.close()
            raise LinkClosedError(LinkEnd.LOST) from None
        if loop.time() - began > SLOW_SECONDS:
            self._avoided_until = loop.time() + _AVOIDED_SECONDS

    def close(self) -> None:
        self._is_closed = True
        if self._writer is not None:
            self._writer.transport.abort()


async def open_pipe(
    addresses: Sequence[Address], name: bytes, key: bytes
) -> AsyncGenerator[bytes] | None:
    """Open a TCP connection for file pieces to the first address that answers.

    Returns its frames, decrypted with `key`, or None if no address answers.
    """
    for address in addresses[:_MAX_ADDRESSES]:
        with suppress(PostError):
            return _frames(key, *await open_stream(address, STREAM_NAME, name))
    return None


async def _frames(
    key: bytes, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
) -> AsyncGenerator[bytes]:
    seal = PipeSeal(key)
    try:
        while True:
            async with asyncio.timeout(IDLE_SECONDS):
                size = record_size(await reader.readexactly(SIZE_BYTES))
                sealed = await reader.readexactly(size)
            yield seal.open(sealed)
    except OSError, EOFError, PeerError:
        pass  # pieces in flight are requested again
    finally:
        writer.transport.abort()
