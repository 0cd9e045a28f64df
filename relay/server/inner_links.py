"""Connections between two processes of one relay.

No data is sent or trusted before the other end has proved that it has the relay's
secret keys. The proofs are bound to this encrypted connection.
"""

import asyncio
import hmac
from contextlib import suppress
from typing import Final

from crdt.errors import ForgedError, PeerError
from crdt.keys.crypto import KEY_BYTES, derive
from transport.relay.failures import RelayError
from transport.relay.receiving import RelayKeys
from transport.relay.websocket import WebSocket
from transport.streams.connection import (
    MAX_SOCKET_MESSAGE_BYTES,
    MessageSocket,
    SecureConnection,
)

INNER_PATH: Final = "/v1/process/"
OPEN_SECONDS: Final = 3.0
_CALLER: Final = "calling process"
_CALLED: Final = "called process"


class PacketSocket:
    """The packets of an encrypted connection, as the messages of a socket."""

    def __init__(self, connection: SecureConnection) -> None:
        self.connection: Final = connection

    async def send(self, message: bytes) -> None:
        """Send a packet, or raise `ConnectionError`."""
        await self.connection.send(message)

    async def receive(self) -> bytes:
        """Wait for a packet, or raise `ConnectionError`."""
        try:
            return await self.connection.receive(MAX_SOCKET_MESSAGE_BYTES)
        except PeerError:
            raise ConnectionError from None

    async def aclose(self) -> None:
        """Close the connection; may be called twice."""
        await self.connection.aclose()


def inner_token(keys: RelayKeys) -> str:
    """Return the secret URL suffix without which no inter-process handshake runs."""
    return derive(keys.hpke_seed, "door of processes").hex()


async def call_process(keys: RelayKeys, address: str) -> PacketSocket:
    """Return a connection to another process, or raise `OSError`."""
    try:
        async with asyncio.timeout(OPEN_SECONDS):
            url = f"ws://{address}{INNER_PATH}{inner_token(keys)}"
            socket = await WebSocket.connect_directly(url)
    except RelayError:
        raise ConnectionError from None
    return await _proved(keys, socket, _CALLER, _CALLED)


async def receive_process(keys: RelayKeys, socket: MessageSocket) -> PacketSocket:
    """Authenticate another process's connection, or close it and raise `OSError`."""
    return await _proved(keys, socket, _CALLED, _CALLER)


async def _proved(
    keys: RelayKeys, socket: MessageSocket, own: str, other: str
) -> PacketSocket:
    connection = SecureConnection(socket, is_server=own == _CALLED)
    try:
        async with asyncio.timeout(OPEN_SECONDS):
            exporter = await connection.open()
            await connection.send(derive(keys.hpke_seed, own, context=exporter))
            _check(
                await connection.receive(KEY_BYTES),
                derive(keys.hpke_seed, other, context=exporter),
            )
    except BaseException as error:
        await socket.aclose()
        if isinstance(error, PeerError):
            raise ConnectionError from None
        raise
    return PacketSocket(connection)


def _check(proof: bytes, expected: bytes) -> None:
    if not hmac.compare_digest(proof, expected):
        raise ForgedError("That is no process of this relay.")


async def join_sockets(one: MessageSocket, other: MessageSocket) -> None:
    """Forward messages between two sockets in both directions, until either closes."""
    tasks = [asyncio.create_task(_copy(*each)) for each in ((one, other), (other, one))]
    try:
        await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


async def _copy(source: MessageSocket, target: MessageSocket) -> None:
    """Forward messages one at a time, so that none pile up."""
    with suppress(ConnectionError):
        try:
            while True:
                await target.send(await source.receive())
        except ConnectionError:
            # A link distinguishes a clean close from a lost connection.
            if isinstance(source, PacketSocket) and isinstance(target, PacketSocket):
                there = target.connection
                if source.connection.tls.is_closed:
                    await there.socket.send(there.tls.close())
