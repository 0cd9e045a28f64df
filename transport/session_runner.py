"""Runs a session on a connection: the I/O around a state machine that has none.

The sync sessions of both spaces and circles use it.

Rules of this file:

1. The session makes all protocol decisions, the callbacks access the store, and the
   link sends. This file only moves data between them.
2. Control frames are sent in the order in which the session made them, and so are bulk
   frames. Store writes run in order, and so do reads, concurrently with the writes.
3. Back-pressure: if more than `MAX_WAITING_BYTES` of control frames are queued, the
   peer has stopped reading, and the session ends. Bulk frames are bounded by the
   session's flow control.
4. When a session ends, its last frames have `FAREWELL_SECONDS` to be sent. Then the
   link is closed.
5. A session cannot monopolise the event loop: after each call of `expire`, other tasks
   get `REST_SECONDS`, even if the session is due again.
"""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable, Iterable
from contextlib import suppress
from typing import Final, Protocol

import msgspec

from crdt.errors import DiskFullError, MalformedError, PeerError
from transport.link import Link, LinkClosedError, LinkEnd
from transport.protocol import OtherProtocolError
from transport.waiting import wait_at_most

MAX_WAITING_BYTES: Final = 2 * 1024 * 1024
FAREWELL_SECONDS: Final = 2.0
REST_SECONDS: Final = 0.005
LOOK_SECONDS: Final = 0.5
"""The longest time between two checks in `wait_quiet`."""

type Work[Action] = Callable[[], Awaitable[Iterable[Action]]]
"""Reads or writes the store; returns the session's actions in response."""


class RunnableSession[FrameIn, ActionOut, CauseIn](Protocol):
    """One side of a session, as a state machine without I/O."""

    @property
    def due_ms(self) -> int | None:
        """The latest time to call `expire`, None if the session has ended."""

    def receive(self, frame: FrameIn, now_ms: int) -> Iterable[ActionOut]:
        """Handle a frame of the peer."""

    def expire(self, now_ms: int) -> Iterable[ActionOut]:
        """Handle all timeouts up to now."""

    def end(self, cause: CauseIn) -> Iterable[ActionOut]:
        """End the session from this side, and tell the peer."""


class Faults[Cause](msgspec.Struct, frozen=True):
    """The causes, in the session's own type, with which the runner can end it."""

    peer_older: Cause
    peer_newer: Cause
    malformed: Cause
    flooded: Cause
    disk_full: Cause


class SessionRunner[Frame, Action, Cause]:
    """Runs one session over one link, until either ends."""

    def __init__(
        self,
        session: RunnableSession[Frame, Action, Cause],
        link: Link,
        clock_ms: Callable[[], int],
        *,
        decode: Callable[[bytes], Frame],
        perform: Callable[[Action], None],
        faults: Faults[Cause],
    ) -> None:
        """`clock_ms` is a monotonic clock, and `perform` executes one action."""
        self._session = session
        self._link = link
        self._clock_ms = clock_ms
        self._decode = decode
        self._perform_one = perform
        self._faults = faults
        self._control = _SendQueue()
        self._bulk = _SendQueue()
        self._writings: asyncio.Queue[tuple[Work[Action], Cause]] = asyncio.Queue()
        self._readings: asyncio.Queue[Work[Action]] = asyncio.Queue()
        self._is_due = asyncio.Event()
        self._timer: asyncio.TimerHandle | None = None
        """The timer for the session's next deadline."""
        self._timer_ms: int | None = None
        """The time for which the timer is set."""
        self._has_ended = asyncio.Event()
        self._has_acted = asyncio.Event()
        self._cause: Cause | None = None

    async def run(self, start: Callable[[], Iterable[Action]]) -> Cause:
        """Run the session until it ends, close the link, and return the cause.

        Raises `LinkClosedError` if the link ended first.
        """
        lost = LinkClosedError(LinkEnd.LOST)
        loops = (
            self._send(self._control, is_bulk=False),
            self._send(self._bulk, is_bulk=True),
            self._receive(),
            self._write(),
            self._read(),
            self._expire_when_due(),
        )
        try:
            async with asyncio.TaskGroup() as tasks:
                running = [tasks.create_task(each) for each in loops]
                self.perform(start())
                await self._has_ended.wait()
                await self._send_last_frames()
                for task in running:
                    task.cancel()
        except* LinkClosedError as group:
            lost = _first(group)
        finally:
            self._has_ended.set()
            if self._timer is not None:
                self._timer.cancel()
            await self._link.aclose()
        if self._cause is None:
            raise lost
        return self._cause

    @property
    def waiting_bytes(self) -> int:
        """Bytes of control frames that wait for room on the link."""
        return self._control.waiting_bytes

    def perform(self, actions: Iterable[Action]) -> None:
        """Execute the session's actions, and update its timer."""
        for action in actions:
            self._perform_one(action)
        self._set_timer()
        self._has_acted.set()
        if self.waiting_bytes > MAX_WAITING_BYTES:
            self._control.clear()
            self.stop(self._faults.flooded)

    def stop(self, cause: Cause) -> None:
        """End the session; `run` returns after the peer was told."""
        self.perform(self._session.end(cause))

    def put(self, frame: bytes, *, is_bulk: bool = False) -> None:
        """Send a frame, or queue it until the link has room."""
        queue = self._bulk if is_bulk else self._control
        if not (queue.is_empty and self._link.send_at_once(frame, is_bulk=is_bulk)):
            queue.put(frame)

    async def put_at_once(self, frame: bytes) -> None:
        """Send a bulk frame, and return when the link has taken it.

        Raises `LinkClosedError`.
        """
        await self._link.send(frame, is_bulk=True)

    async def wait_quiet(self, has_time: Callable[[], bool]) -> None:
        """Wait until no frame is queued and `has_time` returns true.

        Raises `LinkClosedError` if the session ends first.
        """
        while not (self._bulk.is_empty and self._control.is_empty and has_time()):
            if self._has_ended.is_set():
                raise LinkClosedError(LinkEnd.CLOSED_HERE)
            self._has_acted.clear()
            await wait_at_most(self._has_acted, LOOK_SECONDS)

    def write(self, work: Work[Action], broken: Cause) -> None:
        """Queue work that writes to the store; it runs in the order of the calls.

        The session ends with the cause `broken` if the work raises a `PeerError`.
        """
        self._writings.put_nowait((work, broken))

    def read(self, work: Work[Action]) -> None:
        """Queue work that only reads the store; it runs in the order of the calls."""
        self._readings.put_nowait(work)

    def ended(self, cause: Cause) -> None:
        """Mark the session as ended; `run` returns once the last frames are sent."""
        self._cause = cause
        self._has_ended.set()

    async def _receive(self) -> None:
        while True:
            encoded = await self._link.receive()
            try:
                frame = self._decode(encoded)
            except OtherProtocolError as error:
                faults = self._faults
                self.stop(faults.peer_older if error.is_older else faults.peer_newer)
            except MalformedError:
                self.stop(self._faults.malformed)
            else:
                self.perform(self._session.receive(frame, self._clock_ms()))

    async def _write(self) -> None:
        while True:
            work, broken = await self._writings.get()
            try:
                self.perform(await work())
            except DiskFullError:
                self.stop(self._faults.disk_full)
            except PeerError:
                self.stop(broken)

    async def _read(self) -> None:
        while True:
            work = await self._readings.get()
            self.perform(await work())

    async def _expire_when_due(self) -> None:
        while True:
            await self._is_due.wait()
            self._is_due.clear()
            due_ms, now_ms = self._session.due_ms, self._clock_ms()
            if due_ms is not None and due_ms <= now_ms:
                self.perform(self._session.expire(now_ms))
                await asyncio.sleep(REST_SECONDS)
            self._timer_ms = None
            self._set_timer()

    def _set_timer(self) -> None:
        """Reschedule the timer if the session's deadline has changed."""
        due_ms = self._session.due_ms
        if due_ms == self._timer_ms:
            return
        if self._timer is not None:
            self._timer.cancel()
        self._timer_ms = due_ms
        if due_ms is not None:
            seconds = max(0, due_ms - self._clock_ms()) / 1000
            loop = asyncio.get_running_loop()
            self._timer = loop.call_later(seconds, self._is_due.set)

    async def _send(self, queue: _SendQueue, *, is_bulk: bool) -> None:
        while True:
            await self._link.send(await queue.take(), is_bulk=is_bulk)
            queue.sent()
            if queue.is_empty:
                self._has_acted.set()

    async def _send_last_frames(self) -> None:
        """Wait for the last control frames to be sent, but only for a short time."""
        with suppress(TimeoutError):
            async with asyncio.timeout(FAREWELL_SECONDS):
                await self._control.wait_empty()


class _SendQueue:
    """Frames that wait for room on one channel of a link."""

    def __init__(self) -> None:
        self.waiting_bytes = 0
        self._frames: deque[bytes] = deque()
        self._taken_bytes = 0
        self._has_frames = asyncio.Event()
        self._is_empty = asyncio.Event()
        self._is_empty.set()

    def put(self, frame: bytes) -> None:
        """Add a frame at the end."""
        self._frames.append(frame)
        self.waiting_bytes += len(frame)
        self._has_frames.set()
        self._is_empty.clear()

    async def take(self) -> bytes:
        """Wait for the next frame; it counts as waiting until `sent` is called."""
        await self._has_frames.wait()
        frame = self._frames.popleft()
        self._taken_bytes = len(frame)
        if not self._frames:
            self._has_frames.clear()
        return frame

    def sent(self) -> None:
        """Record that the frame taken last has been sent."""
        self.waiting_bytes -= self._taken_bytes
        self._taken_bytes = 0
        if not self._frames:
            self._is_empty.set()

    def clear(self) -> None:
        """Drop all frames that wait."""
        self._frames.clear()
        self._has_frames.clear()
        self.waiting_bytes = self._taken_bytes

    @property
    def is_empty(self) -> bool:
        """Whether all frames have been sent."""
        return self._is_empty.is_set()

    async def wait_empty(self) -> None:
        """Wait until all frames have been sent."""
        await self._is_empty.wait()


def _first(group: BaseExceptionGroup[LinkClosedError]) -> LinkClosedError:
    """Return the first error of a group; all are about the same link."""
    error = group.exceptions[0]
    return error if isinstance(error, LinkClosedError) else _first(error)
