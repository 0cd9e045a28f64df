"""Accepts connections to the API, and limits those that have not shown the token yet.

Every program on this machine can connect. So that silent connections keep nobody out:

1. A connection has ten seconds for its first request with the token. After that request
   it has no limit here.
2. There are at most 256 connections without it. A new one replaces the oldest of them.
   Clients of one program that start together need some room: they connect before they
   send.
3. A quarter of the file descriptors is in reserve for the store, links and logs.
"""

import asyncio
import socket
from collections.abc import Callable
from typing import Final

from fractality_client import platform

MAX_UNPROVED: Final = 256
PROVE_SECONDS: Final = 10.0
_RESERVED_PART: Final = 4
"""1 / this of the file descriptors is reserved."""
_RETRY_SECONDS: Final = 0.1


class Acceptor:
    """Accepts connections, and knows which of them have not shown the token yet."""

    def __init__(self, prove_seconds: float = PROVE_SECONDS) -> None:
        """Each connection has `prove_seconds` to send a valid token."""
        self._prove_seconds = prove_seconds
        self._unproved: dict[asyncio.BaseTransport, asyncio.TimerHandle] = {}
        """The timer that closes each connection, the oldest connection first."""
        self._is_stopped = False
        self._turn: asyncio.Future[None] | None = None
        """Done when there is a connection to accept, or nothing more to do."""

    async def run(
        self, listening: socket.socket, protocol: Callable[[], asyncio.BaseProtocol]
    ) -> None:
        """Accept connections, each with a new `protocol`, until `stop` is called."""
        loop = asyncio.get_running_loop()
        while not self._is_stopped:
            try:
                accepted = await self._accepted(listening)
                if accepted is None:
                    return
                connection = await self._make_room(accepted)
                if connection is None:
                    continue
                transport, _ = await loop.connect_accepted_socket(protocol, connection)
            except OSError:
                # No descriptor or memory is free, or the client has gone. Other
                # connections wait in the kernel.
                await asyncio.sleep(_RETRY_SECONDS)
                continue
            # The loop reads the first bytes only after this.
            self._unproved[transport] = loop.call_later(
                self._prove_seconds / 2, self._begin_second_half, transport
            )

    def stop(self) -> None:
        """Stop accepting, and leave new connections to the socket's next listener.

        To cancel `run` instead could lose a connection that was just accepted: its
        client would wait for ever.
        """
        self._is_stopped = True
        self._end_turn()

    def prove(self, transport: asyncio.BaseTransport | None) -> None:
        """Note that a connection has shown the token, so that it stays open."""
        if transport in self._unproved:
            self._unproved.pop(transport).cancel()

    async def _accepted(self, listening: socket.socket) -> socket.socket | None:
        """Return the next connection; None after `stop`."""
        loop = asyncio.get_running_loop()
        while not self._is_stopped:
            try:
                accepted, _ = listening.accept()
            except BlockingIOError:
                self._turn = loop.create_future()
                loop.add_reader(listening, self._end_turn)
                try:
                    await self._turn
                finally:
                    loop.remove_reader(listening)
            else:
                accepted.settimeout(0)
                return accepted
        return None

    def _end_turn(self) -> None:
        if self._turn is not None and not self._turn.done():
            self._turn.set_result(None)

    async def _make_room(self, accepted: socket.socket) -> socket.socket | None:
        """Return a new connection with a descriptor outside the reserve.

        If needed, the oldest connection without the token is closed for it. Returns
        None, and closes the new one, if all others have shown the token.
        """
        if len(self._unproved) < MAX_UNPROVED and not platform.is_reserved(
            accepted, _RESERVED_PART
        ):
            return accepted
        for transport in list(self._unproved):
            if transport.is_closing():  # by its client
                self._close(transport)
        if len(self._unproved) >= MAX_UNPROVED or platform.is_reserved(
            accepted, _RESERVED_PART
        ):
            for oldest in list(self._unproved)[:1]:
                self._close(oldest)
        await asyncio.sleep(0)  # The event loop closes the oldest one now.
        with accepted:
            moved = accepted.dup()  # It gets the lowest free number.
        if platform.is_reserved(moved, _RESERVED_PART):
            moved.close()
            return None
        return moved

    def _begin_second_half(self, transport: asyncio.BaseTransport) -> None:
        """Start the timer for the second half of a connection's time to authenticate.

        With two timers, a stalled event loop can read pending data before the timeout.
        """
        self._unproved[transport] = asyncio.get_running_loop().call_later(
            self._prove_seconds / 2, self._close, transport
        )

    def _close(self, transport: asyncio.BaseTransport) -> None:
        self._unproved.pop(transport).cancel()
        if isinstance(transport, asyncio.Transport):
            transport.abort()
