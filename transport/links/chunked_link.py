"""A link with flow control, over any wire of reliable, ordered 16 KiB messages.

Specification: docs/protocol/link.md. It has no task of its own: the wire calls
`deliver`, a timer checks liveness, and only `send` and `receive` wait.
"""

import asyncio
from collections import deque
from collections.abc import Callable
from typing import Final, Protocol, assert_never

from crdt.errors import MalformedError
from crdt.ids import DeviceId
from transport.link import LinkClosedError, LinkEnd, LinkKind, check_frame
from transport.links.chunks import (
    CHUNK_BYTES,
    AbandonFrame,
    Bind,
    Channel,
    Chunk,
    Credit,
    LinkMessage,
    Ping,
    Pong,
    ReceiveWindow,
    SendWindow,
    decode_message,
    encode_message,
    split_frame,
)
from transport.links.liveness import Liveness, LivenessAction

HIGH_WATER_BYTES: Final = {Channel.CONTROL: 256 * 1024, Channel.BULK: 64 * 1024}
"""A sender waits while this much is buffered: buffered bulk also delays control."""


class LinkWire(Protocol):
    """A connection that carries the messages of a link, and is closed with it."""

    def send(self, channel: Channel, message: bytes) -> None:
        """Buffer a message; do nothing if the connection has ended."""

    def buffered(self, channel: Channel) -> int:
        """Return how many bytes of a channel wait to be sent."""

    def abort(self) -> None:
        """Start closing, without waiting."""

    async def aclose(self) -> None:
        """Close and wait for the end; also closes if cancelled."""


class ChunkedLink:
    """One end of a link; its wire calls `deliver`, `wake_senders` and `end`."""

    def __init__(
        self,
        peer: DeviceId,
        kind: LinkKind,
        wire: LinkWire,
        now_ms: Callable[[], float],
    ) -> None:
        self.peer: Final = peer
        self.kind: Final = kind
        self.bytes_out = 0
        self.bytes_in = 0
        self.on_suspicion: Callable[[], None] = lambda: None
        self._wire = wire
        self._now_ms = now_ms
        self._ended: LinkEnd | None = None
        self._send_locks = {channel: asyncio.Lock() for channel in Channel}
        self._send_windows = {channel: SendWindow() for channel in Channel}
        self._receive_windows = {channel: ReceiveWindow(channel) for channel in Channel}
        self._frames: dict[Channel, deque[bytes]] = {
            channel: deque() for channel in Channel
        }
        self._arrived = asyncio.Event()
        self._has_room = asyncio.Event()
        self._liveness = Liveness(now_ms())
        self._timer: asyncio.TimerHandle | None = None
        self._set_timer()

    @property
    def rtt_ms(self) -> float | None:
        """The last measured round-trip time."""
        return self._liveness.rtt_ms

    @property
    def is_suspect(self) -> bool:
        """Whether the peer has missed several pings."""
        return self._liveness.is_suspect

    async def send(self, frame: bytes, *, is_bulk: bool = False) -> None:
        """Send a frame in chunks, each as soon as there is room for it."""
        check_frame(frame)
        channel = Channel.BULK if is_bulk else Channel.CONTROL
        async with self._send_locks[channel]:
            is_begun = False
            try:
                for chunk in split_frame(frame):
                    await self._wait_for_room(channel, len(chunk.payload))
                    self._send_windows[channel].send(len(chunk.payload))
                    self._send_message(channel, chunk)
                    is_begun = True
            except asyncio.CancelledError:
                if is_begun and self._ended is None:
                    self._send_message(channel, AbandonFrame())
                raise
            self.bytes_out += len(frame)

    def send_at_once(self, frame: bytes, *, is_bulk: bool = False) -> bool:
        """Send a frame of one chunk if there is room and no other one on its way."""
        channel, size = Channel.BULK if is_bulk else Channel.CONTROL, len(frame)
        if (
            size > CHUNK_BYTES
            or self._ended is not None
            or self._send_locks[channel].locked()
            or not self._may_send(channel, size)
        ):
            return False
        self._send_windows[channel].send(size)
        self._send_message(channel, Chunk(frame, is_last=True))
        self.bytes_out += size
        return True

    async def receive(self) -> bytes:
        """Wait for the next frame; control frames are returned first."""
        while not any(self._frames.values()):
            if self._ended is not None:
                raise LinkClosedError(self._ended)
            self._arrived.clear()
            await self._arrived.wait()
        channel = Channel.CONTROL if self._frames[Channel.CONTROL] else Channel.BULK
        frame = self._frames[channel].popleft()
        self.bytes_in += len(frame)
        self._send_credit(self._receive_windows[channel].take(len(frame)))
        return frame

    async def aclose(self) -> None:
        """End the link and wait until its wire is closed."""
        self.end(LinkEnd.CLOSED_HERE)
        for frames in self._frames.values():
            frames.clear()
        await self._wire.aclose()

    def deliver(self, channel: Channel, encoded: bytes) -> None:
        """Handle a message of the peer."""
        if self._ended is not None:
            return
        try:
            self._handle(channel, decode_message(channel, encoded))
        except MalformedError:
            self.end(LinkEnd.MISBEHAVED)

    def wake_senders(self) -> None:
        """Let waiting senders check again: the wire's buffer has room."""
        self._has_room.set()

    def end(self, end: LinkEnd) -> None:
        """Note that the link has ended; only the first reason is kept."""
        if self._ended is not None:
            return
        self._ended = end
        if self._timer is not None:
            self._timer.cancel()
        self._arrived.set()
        self._has_room.set()
        self._wire.abort()

    def _handle(self, channel: Channel, message: LinkMessage) -> None:
        now_ms, was_suspect = self._now_ms(), self.is_suspect
        match message:
            case Chunk():
                frame = self._receive_windows[channel].receive(message)
                if frame is not None:
                    self._frames[channel].append(frame)
                    self._arrived.set()
                elif self._liveness.owes_sign(now_ms):
                    self._wire.send(Channel.CONTROL, encode_message(Pong(0)))
            case AbandonFrame():
                self._send_credit(self._receive_windows[channel].abandon())
            case Credit(of_channel, taken):
                self._send_windows[of_channel].credit(taken)
                self._has_room.set()
            case Ping(number):
                self._wire.send(Channel.CONTROL, encode_message(Pong(number)))
            case Pong(number):
                self._liveness.note_pong(number, now_ms)
            case Bind():
                detail = (
                    "A device sent a second proof of its identity; the link was closed."
                )
                raise MalformedError(detail)
            case _:
                assert_never(message)
        self._liveness.note_received(now_ms)
        if was_suspect:
            self.on_suspicion()

    async def _wait_for_room(self, channel: Channel, size: int) -> None:
        while True:
            if self._ended is not None:
                raise LinkClosedError(self._ended)
            if self._may_send(channel, size):
                return
            self._has_room.clear()
            await self._has_room.wait()

    def _may_send(self, channel: Channel, size: int) -> bool:
        has_room = self._send_windows[channel].has_room(size)
        return has_room and self._wire.buffered(channel) < HIGH_WATER_BYTES[channel]

    def _send_credit(self, credit: Credit | None) -> None:
        if credit is not None and self._ended is None:
            self._send_message(Channel.CONTROL, credit)

    def _send_message(self, channel: Channel, message: LinkMessage) -> None:
        self._wire.send(channel, encode_message(message))
        self._liveness.note_sent(self._now_ms())
        self._set_timer()

    def _set_timer(self) -> None:
        """Set the timer for the next deadline, unless it fires before that anyway."""
        loop = asyncio.get_running_loop()
        wait = max(0.0, self._liveness.deadline_ms - self._now_ms()) / 1000
        if self._timer is not None:
            if not self._timer.cancelled() and self._timer.when() <= loop.time() + wait:
                return
            self._timer.cancel()
        self._timer = loop.call_later(wait, self._check_liveness)

    def _check_liveness(self) -> None:
        self._timer, was_suspect = None, self.is_suspect
        match self._liveness.expire(self._now_ms()):
            case LivenessAction.DROP:
                self.end(LinkEnd.SILENT)
                return
            case LivenessAction.PING:
                ping = Ping(self._liveness.number)
                self._wire.send(Channel.CONTROL, encode_message(ping))
            case LivenessAction.WAIT:
                pass
            case action:
                assert_never(action)
        self._set_timer()
        if self.is_suspect != was_suspect:
            self.on_suspicion()
