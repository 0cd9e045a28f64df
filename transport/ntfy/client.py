"""Publishes to one ntfy server, and listens to all topics there on one connection.

Specification: docs/protocol/ntfy.md. Rules of this file:

1. Without a subscription, or beyond the quota, the server gets no request.
2. A new connection is open before the one that it replaces is closed, unless the server
   allows no further one.
3. A subscriber whose message was not sent is told when it can send again.
"""

import asyncio
import os
import random
from collections.abc import AsyncGenerator, Awaitable, Callable, Collection, Sequence
from contextlib import aclosing, suppress
from typing import Final, Protocol

import msgspec

from transport.ntfy.quota import NtfyQuota
from transport.ntfy.refusals import NtfyError, NtfyFailure, NtfyRefusal
from transport.ntfy.requests import CLOSE_SECONDS, NtfyRequests
from transport.ntfy.servers import NtfyServer
from transport.relay.meeting_frames import CALL_BYTES
from transport.waiting import wait_at_most

MAX_DELAY_SECONDS: Final = 60.0
"""A message that would wait longer for the burst is not sent."""
CHECK_SECONDS: Final = 60.0
"""How often a long wait looks at the wall clock, which also runs during sleep."""
_GATHER_SECONDS: Final = 0.1
"""Spaces and circles that start together share one request."""
_STABLE_SECONDS: Final = 60.0
"""A connection that has lasted so long resets the backoff."""


class _Event(msgspec.Struct, frozen=True):
    event: str
    topic: str = ""
    message: str = ""


class NtfySubscriber(Protocol):
    """Listens to one topic."""

    @property
    def name(self) -> str:
        """The name of the topic."""

    def opened(self, client: NtfyClient, /) -> None:
        """Called when a server begins to deliver the topic, also after a break, and
        when it takes messages again after one of this subscriber was not sent.
        """

    def receive(self, client: NtfyClient, text: str, /) -> None:
        """Handle a text that anybody may have published."""


def new_id() -> bytes:
    """Return a random id for a message, a call or a joiner."""
    return os.urandom(CALL_BYTES)


class _Connection(msgspec.Struct, frozen=True):
    topics: frozenset[str]
    reading: asyncio.Task[None]
    opened_at: float


class NtfyClient:
    """The connection to one ntfy server; it listens while `run` runs."""

    def __init__(
        self,
        server: NtfyServer,
        subscribers: Collection[NtfySubscriber],
        quota: NtfyQuota,
        *,
        wall_ms: Callable[[], int],
        save_quota: Callable[[], Awaitable[None]],
    ) -> None:
        """Call `check_now` when the collection `subscribers` has changed."""
        self.server: Final = server
        self.quota: Final = quota
        self.served = frozenset[NtfySubscriber]()
        """The subscribers whose topics the server delivers now."""
        self._requests = NtfyRequests(server)
        self._subscribers = subscribers
        self._wall_ms = wall_ms
        self._save_quota = save_quota
        self._clock = asyncio.get_running_loop().time
        self._connection: _Connection | None = None
        self._has_websockets = True
        self._refusal: NtfyRefusal | None = None
        self._failures = 0
        self._connect_at = 0.0
        self._unsent: set[NtfySubscriber] = set()
        self._announced_ms: dict[str, int] = {}
        self._is_due = asyncio.Event()

    @property
    def failure(self) -> NtfyFailure | None:
        """Why the server cannot be used now; None if nothing speaks against it."""
        refused = None if self._refusal is None else self._refusal.failure
        return self.quota.failure(self._wall_ms()) or refused

    def check_now(self) -> None:
        """Subscribe to new topics; at once, unless the server has refused a request."""
        if self._refusal is None or not self._refusal.is_binding:
            self._connect_at = 0.0
        self._is_due.set()

    def network_changed(self) -> None:
        """Connect anew, since the old connection may be dead."""
        self._disconnect()
        self._has_websockets = True
        if self._refusal is None or not self._refusal.retry_seconds:
            self._connect_at = 0.0
        self._is_due.set()

    async def run(self) -> None:
        """Keep listening to the subscribed topics, until this is cancelled."""
        async with asyncio.TaskGroup() as tasks:
            while True:
                await asyncio.sleep(_GATHER_SECONDS)
                self._is_due.clear()
                await wait_at_most(self._is_due, await self._follow_subscribers(tasks))

    def reserve_announcement(self, topic: str, *, was_answered: bool) -> float:
        """Return the seconds that an announcement must wait; if 0, publish it now."""
        now_ms, last_ms = self._wall_ms(), self._announced_ms.get(topic, 0)
        topics = self._announced_ms.keys() & {each.name for each in self._subscribers}
        delay_ms = self.quota.announcement_delay_ms(
            now_ms, last_ms, len(topics), was_answered=was_answered
        )
        if not delay_ms:
            self._announced_ms[topic] = now_ms
        return delay_ms / 1000

    def hurry_announcement(self, topic: str) -> None:
        """Let a topic's next announcement keep no distance from its last one."""
        self._announced_ms.pop(topic, None)

    async def publish(self, sender: NtfySubscriber, texts: Sequence[bytes]) -> bool:
        """Send the parts of a message; return whether the server took them all."""
        is_sent = await self._post(sender.name, texts)
        if not is_sent:
            self._unsent.add(sender)
            self._is_due.set()
        return is_sent

    async def _post(self, topic: str, texts: Sequence[bytes]) -> bool:
        now_ms, quota = self._wall_ms(), self.quota
        seconds = quota.delay_ms(len(texts), now_ms) / 1000
        if quota.failure(now_ms) or seconds > MAX_DELAY_SECONDS:
            return False
        is_allowed = quota.take(len(texts), now_ms)
        quota.pace(len(texts) if is_allowed else 0, now_ms)
        await self._save_quota()
        if not is_allowed:
            return False
        await asyncio.sleep(seconds)
        try:
            for text in texts:
                if self._connection is None or quota.silence_ms(self._wall_ms()):
                    return False  # another request has failed meanwhile
                await self._requests.post(topic, text)
        except NtfyError as error:
            if error.refusal.status != 429:
                self._disconnect()
            await self._back_off(error.refusal, is_post=True)
            return False
        if self._refusal is None:
            self._failures = 0
        return True

    async def _follow_subscribers(self, tasks: asyncio.TaskGroup) -> float | None:
        """Take one step to serve all subscribers; return the seconds until the next."""
        if (old := self._connection) is not None and old.reading.done():
            self._disconnect()
            if self._clock() - old.opened_at > _STABLE_SECONDS:
                self._failures = 0
            self._postpone(NtfyRefusal())
        if not self._subscribers:
            self._disconnect()
            self._refusal = self._refusal if self._clock() < self._connect_at else None
            return None
        now_ms = self._wall_ms()
        quiet = (
            max(self.quota.silence_ms(now_ms), self.quota.delay_ms(1, now_ms)) / 1000
        )
        if self.quota.failure(now_ms) is NtfyFailure.SPENT:
            quiet = CHECK_SECONDS
        self._serve(can_send=not quiet)
        if self.served.issuperset(self._subscribers):
            self._refusal = None
            return min(quiet, CHECK_SECONDS) if self._unsent else None
        if (seconds := max(quiet, self._connect_at - self._clock())) > 0:
            return min(seconds, CHECK_SECONDS)
        try:
            await self._subscribe(tasks)
        except NtfyError as error:
            if error.refusal.failure is NtfyFailure.CROWDED and self._connection:
                self._disconnect()
                await asyncio.sleep(CLOSE_SECONDS)
            else:
                await self._back_off(error.refusal, is_post=False)
        return 0

    def _serve(self, *, can_send: bool) -> None:
        """Tell the subscribers whose topics are now served, or who may send again."""
        topics = () if self._connection is None else self._connection.topics
        served = frozenset(each for each in self._subscribers if each.name in topics)
        told, self.served = served - self.served, served
        if can_send:
            told, self._unsent = told | (served & self._unsent), set()
        for each in told:
            each.opened(self)

    def _disconnect(self) -> None:
        old, self._connection, self.served = self._connection, None, frozenset()
        if old is not None:
            old.reading.cancel()

    async def _back_off(self, refusal: NtfyRefusal, *, is_post: bool) -> None:
        """Pause after a failed request: all requests, or only new connections."""
        now_ms = self._wall_ms()
        is_limit = refusal.status == 429 and refusal.failure is not NtfyFailure.CROWDED
        if not (is_limit and (is_post or refusal.code or refusal.retry_seconds)):
            if self._clock() >= self._connect_at or refusal.is_binding:
                self._refusal = refusal
                self._postpone(refusal)
        elif not self.quota.silence_ms(now_ms):  # requests in parallel count once
            self._refusal = None
            self.quota.silence(refusal, self._next_pause(refusal), now_ms)
            await self._save_quota()

    def _postpone(self, refusal: NtfyRefusal) -> None:
        connect_at = self._clock() + self._next_pause(refusal)
        self._connect_at = max(self._connect_at, connect_at)

    def _next_pause(self, refusal: NtfyRefusal) -> float:
        self._failures += 1
        return refusal.pause(self._failures - 1, random.random())  # noqa: S311  # jitter

    async def _subscribe(self, tasks: asyncio.TaskGroup) -> None:
        """Listen to all topics, by a WebSocket or else a stream. Raises `NtfyError`."""
        topics = frozenset(each.name for each in self._subscribers)
        listed = ",".join(sorted(topics))
        if self._has_websockets:
            try:
                return await self._open(self._requests.websocket(listed), topics, tasks)
            except NtfyError as error:
                if error.refusal.retry_seconds or error.refusal.is_untrusted:
                    raise
                # A proxy may pass no WebSocket. And only a stream's refusal has a code.
                self._has_websockets = not error.refusal.is_binding
        try:
            return await self._open(self._requests.stream(listed), topics, tasks)
        except NtfyError as error:
            self._has_websockets |= not error.refusal.status  # a proxy may buffer it
            raise

    async def _open(
        self,
        events: AsyncGenerator[str | bytes],
        topics: frozenset[str],
        tasks: asyncio.TaskGroup,
    ) -> None:
        """Replace the connection, once the first event has come. Raises `NtfyError`."""
        self.quota.pace(1, self._wall_ms())
        if await anext(events, None) is None:
            raise NtfyError(NtfyRefusal())
        old, reading = self._connection, tasks.create_task(self._read(events))
        reading.add_done_callback(lambda _: self._is_due.set())
        self._connection = _Connection(topics, reading, self._clock())
        self._refusal = None
        if old is not None:
            old.reading.cancel()
        self._serve(can_send=False)

    async def _read(self, events: AsyncGenerator[str | bytes]) -> None:
        with suppress(NtfyError):
            async with aclosing(events):
                async for each in events:
                    self._deliver(each)
                    await asyncio.sleep(0)  # a flood must not block the event loop

    def _deliver(self, data: str | bytes) -> None:
        with suppress(msgspec.DecodeError, UnicodeDecodeError):
            event = _EVENTS.decode(data)
            for each in [*self._subscribers]:
                if event.event == "message" and event.topic == each.name:
                    each.receive(self, event.message)


_EVENTS: Final = msgspec.json.Decoder(_Event)
