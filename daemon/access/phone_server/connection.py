"""The daemon's end of a connection with a phone, by data channel or by a relay.

Specification: docs/protocol/phone.md. Rule: until a phone has proved its key, it gets
one message, and only two of its own are read.
"""

import asyncio
from collections.abc import Callable
from typing import Final, Self

import msgspec
from aiohttp import ClientSession

from crdt.errors import PeerError
from daemon.access.phone_server.tunnel import Tunnel
from transport.phones.frames import (
    FrameKind,
    PhoneProof,
    PhoneStanding,
    phone_frame,
    read_content,
    read_phone_frame,
)
from transport.phones.sealing import LinkCipher
from transport.protocol import PROTOCOL
from transport.streams.connection import MessageSocket
from transport.waiting import wait_at_most

PROVE_SECONDS: Final = 10.0
PING_SECONDS: Final = 2.0
SILENT_SECONDS: Final = 20.0
"""Timeout of a silent connection. A phone sends every 5 s while its app is visible."""


class PhoneConnection:
    """An encrypted connection to a phone that knows the shared secret, and has proved
    that it owns `proof.key`.
    """

    proof: PhoneProof

    def __init__(self, socket: MessageSocket, cipher: LinkCipher) -> None:
        self.check: Final = cipher.check
        self.changed: Final = asyncio.Event()
        """Set this when the phone's `PhoneStanding` may have changed."""
        self._socket = socket
        self._cipher = cipher
        self._leaving: asyncio.Queue[bytes] = asyncio.Queue(1)

    @classmethod
    async def accept(cls, socket: MessageSocket, secret: bytes, fresh: bytes) -> Self:
        """Perform the handshake with a phone. Raises `OSError` or a `PeerError`."""
        async with asyncio.timeout(PROVE_SECONDS):
            cipher = LinkCipher(secret, await socket.receive(), fresh)
            await socket.send(cipher.welcome)
            link = cls(socket, cipher)
            link.proof = read_content((await link._receive())[2], PhoneProof)
        cipher.verify(link.proof.key, link.proof.signature)
        return link

    async def serve(
        self, standing: Callable[[], PhoneStanding], api: ClientSession | None
    ) -> None:
        """Send the phone its pairing status and forward its requests to `api`, if
        given, until the connection closes or the phone is unpaired.
        """
        try:
            async with asyncio.TaskGroup() as tasks:
                tasks.create_task(self._send_all())
                tasks.create_task(self._send_standing(standing))
                tunnel = api and Tunnel(api, self._leaving.put, tasks)
                while True:
                    async with asyncio.timeout(SILENT_SECONDS):
                        frame = await self._receive()
                    if tunnel:
                        tunnel.receive(*frame)
        except* OSError, PeerError:
            pass

    async def refuse(self) -> None:
        """Tell the phone this daemon's protocol number, and wait for it to hang up.

        Raises `OSError` or a `PeerError`.
        """
        frame = phone_frame(FrameKind.REFUSED, 0, bytes([PROTOCOL]))
        async with asyncio.timeout(PROVE_SECONDS):
            await self._socket.send(self._cipher.seal(frame))
            await self._socket.receive()

    async def _send_standing(self, standing: Callable[[], PhoneStanding]) -> None:
        told = None
        while told is None or told.state != "ended":
            self.changed.clear()
            if (now := standing()) == told:
                await self._leaving.put(phone_frame(FrameKind.PING))
            else:
                fields = msgspec.to_builtins(now) | {"protocol": PROTOCOL}
                said, told = msgspec.json.encode(fields), now
                await self._leaving.put(phone_frame(FrameKind.STANDING, 0, said))
            await wait_at_most(self.changed, PING_SECONDS)
        raise ConnectionError  # the phone has had time to read "ended"

    async def _send_all(self) -> None:
        while True:
            sealed = self._cipher.seal(await self._leaving.get())
            async with asyncio.timeout(SILENT_SECONDS):
                await self._socket.send(sealed)

    async def _receive(self) -> tuple[int, int, bytes]:
        return read_phone_frame(self._cipher.open(await self._socket.receive()))
