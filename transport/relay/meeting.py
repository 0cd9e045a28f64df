"""A device's side of a rendezvous (meeting) at a relay: presence and calls.

Specification: docs/protocol/meeting.md. Calls are untrusted: they carry the same
requests as the device's public endpoint, and pass the same checks.
"""

import asyncio
import os
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import TYPE_CHECKING, Final

import msgspec

from crdt.errors import PeerError
from crdt.ids import DeviceId
from transport.link import Link, LinkClosedError
from transport.rate_limit import TokenBucket
from transport.relay.failures import RelayError
from transport.relay.meeting_frames import (
    CALL_BYTES,
    LINK,
    MAX_PRESENT,
    DeviceLeft,
    DevicesArrived,
    MeetingCall,
    MeetingFrame,
    MeetingReply,
    encode_meeting_frame,
    read_meeting_frame,
)
from transport.relay.relay_address import RelayAddress
from transport.streams.linking import TakeStream

if TYPE_CHECKING:
    from transport.streams.connection import MessageSocket

REPLY_SECONDS: Final = 8.0
ANSWERED_CALLS: Final = 40
"""The burst of incoming calls; beyond it and `ANSWERED_PER_SECOND` they are dropped."""
ANSWERED_PER_SECOND: Final = 4

type AnswerCall = Callable[[str, bytes], Awaitable[bytes | None]]
"""Takes the name and the body of a call; returns the answer, None to refuse."""


class EnteredMeeting(msgspec.Struct, frozen=True):
    """A connection to a rendezvous, and the services that its relay offers."""

    link: Link
    address: RelayAddress
    stun_port: int
    """0 if the relay answers no STUN."""
    passes_links: bool


async def _refuse(name: str, body: bytes) -> None:
    """Answer no call."""


class Attendee(msgspec.Struct, frozen=True):
    """A device's callbacks for the events of a rendezvous."""

    answer: AnswerCall = _refuse
    accept_stream: Callable[[bytes], TakeStream | None] = lambda offer: None
    changed: Callable[[frozenset[DeviceId]], None] = lambda arrived: None
    """Called with the newly arrived devices whenever devices arrive or leave."""


class Attendance:
    """A device's end of a rendezvous; calls work only while `run` is running."""

    def __init__(self, entered: EnteredMeeting, attendee: Attendee) -> None:
        self.entered: Final = entered
        self.present: Final[set[DeviceId]] = set()
        self._attendee = attendee
        self._waiting: dict[bytes, asyncio.Future[bytes | None]] = {}
        self._calls = TokenBucket(ANSWERED_CALLS, ANSWERED_PER_SECOND, _now_ms())
        self._answering: set[asyncio.Task[None]] = set()

    async def run(self) -> None:
        """Take part until the link ends; then close it."""
        link = self.entered.link
        try:
            with suppress(LinkClosedError, PeerError):
                while True:
                    self._receive(read_meeting_frame(await link.receive()))
        finally:
            self.present.clear()
            for waiting in self._waiting.values():
                if not waiting.done():
                    waiting.set_result(None)
            for task in self._answering:
                task.cancel()
            await asyncio.gather(
                link.aclose(), *self._answering, return_exceptions=True
            )

    async def call(self, peer: DeviceId, name: str, body: bytes) -> bytes | None:
        """Send the request `name` to `peer` via the relay; return its answer,
        or None.
        """
        return await self._call(MeetingCall(peer, os.urandom(CALL_BYTES), name, body))

    async def open_stream(self, peer: DeviceId, offer: bytes) -> MessageSocket | None:
        """Return a stream to a device that the relay passes on, None without one."""
        call = MeetingCall(peer, os.urandom(CALL_BYTES), LINK, offer)
        return None if await self._call(call) is None else await self._pass(call.id)

    async def _call(self, call: MeetingCall) -> bytes | None:
        self._waiting[call.id] = asyncio.get_running_loop().create_future()
        try:
            async with asyncio.timeout(REPLY_SECONDS):
                await self._send(call)
                return await self._waiting[call.id]
        except TimeoutError, LinkClosedError:
            return None
        finally:
            del self._waiting[call.id]

    def _receive(self, frame: MeetingFrame) -> None:
        match frame:
            case DevicesArrived(devices) if len(self.present) <= MAX_PRESENT:
                arrived = frozenset(map(DeviceId, devices))
                self.present.update(arrived)
                self._attendee.changed(arrived)
            case DeviceLeft(device):
                self.present.discard(DeviceId(device))
                self._attendee.changed(frozenset())
            case MeetingReply(id=number, body=body):
                waiting = self._waiting.get(number)
                if waiting is not None and not waiting.done():
                    waiting.set_result(body)
            case MeetingCall() if self._calls.take(_now_ms()):
                task = asyncio.create_task(self._answer(frame))
                self._answering.add(task)
                task.add_done_callback(self._answering.discard)
            case _:
                pass

    async def _answer(self, call: MeetingCall) -> None:
        take = self._attendee.accept_stream(call.body) if call.name == LINK else None
        answer = b"" if take else await self._attendee.answer(call.name, call.body)
        with suppress(LinkClosedError):
            await self._send(MeetingReply(call.peer, call.id, answer))
            if take is not None and (socket := await self._pass(call.id)) is not None:
                await take(socket, "relay")

    async def _pass(self, number: bytes) -> MessageSocket | None:
        """Open the relayed stream with the token `number`; None on failure."""
        from transport.relay.websocket import WebSocket  # loaded by entering

        try:
            socket = await WebSocket.connect(self.entered.address.pass_url)
        except RelayError:
            return None
        with suppress(ConnectionError):  # the stream's user sees the error
            await socket.send(number)
        return socket

    async def _send(self, frame: MeetingFrame) -> None:
        await self.entered.link.send(encode_meeting_frame(frame))


def _now_ms() -> int:
    return int(asyncio.get_running_loop().time() * 1000)
