"""Forwards offers and answers through a device to which both sides are linked."""

import asyncio
from collections.abc import Awaitable, Callable, Collection
from contextlib import suppress
from typing import Final

from crdt.errors import MalformedError
from crdt.ids import DeviceId
from daemon.core.clocks import Clocks
from transport.links.forwarding import (
    ID_BYTES,
    AnswerHere,
    DeliverAnswer,
    ForwardAction,
    Forwarder,
    SendToPeer,
    decode_message,
    encode_message,
)

ANSWER_SECONDS: Final = 8.0
"""How long to wait for a forwarded answer."""


class SignalForwarder:
    """Sends offers through other devices, and forwards those of others."""

    def __init__(
        self,
        me: DeviceId,
        members: Callable[[], Collection[DeviceId]],
        clocks: Clocks,
        *,
        send: Callable[[bytes, DeviceId], object],
        answer: Callable[[bytes], Awaitable[bytes | None]],
        run_in_background: Callable[[Awaitable[None]], object],
        linked: Callable[[], frozenset[DeviceId]],
    ) -> None:
        """`send` sends the content of a frame to a connected device.

        `answer` answers an offer to this device, and `linked` returns the devices with
        a session.
        """
        self._members = members
        self._clocks = clocks
        self._send = send
        self._answer = answer
        self._run_in_background = run_in_background
        self._linked = linked
        self._forwarder = Forwarder(me)
        self._waiting: dict[bytes, asyncio.Future[bytes]] = {}

    async def forward_offer(self, peer: DeviceId, offer: bytes) -> bytes | None:
        """Send an offer to a device through others; return its answer, None if none."""
        identity = self._clocks.randomness(ID_BYTES)
        waiting: asyncio.Future[bytes] = asyncio.get_running_loop().create_future()
        self._waiting[identity] = waiting
        try:
            linked, now_ms = self._linked(), self._clocks.steady_ms()
            self._perform(
                self._forwarder.send_offer(identity, peer, offer, linked, now_ms)
            )
            with suppress(TimeoutError):
                async with asyncio.timeout(ANSWER_SECONDS):
                    return await waiting
            return None
        finally:
            del self._waiting[identity]

    def receive(self, peer: DeviceId, content: bytes) -> None:
        """Receive an offer or answer from a linked device; forward it if need be."""
        with suppress(MalformedError):
            message = decode_message(content)
            actions = self._forwarder.receive(
                peer,
                message,
                self._linked(),
                self._members(),
                self._clocks.steady_ms(),
            )
            self._perform(actions)

    def _perform(self, actions: list[ForwardAction]) -> None:
        for action in actions:
            match action:
                case SendToPeer(to, message):
                    self._send(encode_message(message), to)
                case AnswerHere(identity, payload):
                    self._run_in_background(self._find_answer(identity, payload))
                case DeliverAnswer(identity, payload):
                    waiting = self._waiting.get(identity)
                    if waiting is not None and not waiting.done():
                        waiting.set_result(payload)

    async def _find_answer(self, identity: bytes, payload: bytes) -> None:
        answer = await self._answer(payload)
        if answer is not None:
            self._perform(self._forwarder.send_answer(identity, answer))
