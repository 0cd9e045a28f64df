"""Publishes to one ntfy server, and listens to all topics there on one WebSocket.

Rules of this file:

1. Without a subscription, or beyond the quota, the server is not contacted.
2. A new WebSocket is open before the one that it replaces is closed.
"""

import asyncio
import os
from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Sequence
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from importlib import import_module
from typing import TYPE_CHECKING, Final, Protocol

import msgspec

from crdt.errors import FractalityError
from fractality_client.messages import Message, MessageEnum
from fractality_client.platform.tls import client_context
from transport.ntfy.quota import DAILY_MESSAGES, NtfyQuota
from transport.ntfy.servers import NtfyServer
from transport.relay.failures import RelayError
from transport.relay.meeting_frames import CALL_BYTES
from transport.waiting import wait_at_most

if TYPE_CHECKING:
    import ssl

    from aiohttp.client import ClientSession, ClientWebSocketResponse

REQUEST_SECONDS: Final = 8.0
HEARTBEAT_SECONDS: Final = 30.0
PAUSES: Final = (1.0, 60.0)
"""The first and the longest pause before the server is tried again, in seconds."""
_GATHER_SECONDS: Final = 0.1
"""Spaces and circles that start together share one request."""
_MAX_EVENT_BYTES: Final = 16 * 1024
_HEADERS: Final = {"Cache": "no", "Firebase": "no"}
"""Otherwise the server stores each message, and passes it on to Google."""
_SLOW_IMPORTS: Final = (
    "aiohttp.client",
    "urllib.request",
    "transport.relay.tunnel",
    "transport.relay.websocket",
)


class NtfyFailure(MessageEnum):
    """The reason why an ntfy server cannot be used."""

    UNREACHABLE = Message("ntfy.unreachable", "the ntfy server does not answer")
    FORBIDDEN = Message("ntfy.forbidden", "the ntfy server needs a valid access token")
    TOO_MANY = Message(
        "ntfy.rate_limited",
        "the ntfy server takes no more messages from this network today (429)",
    )
    SPENT = Message(
        "ntfy.budget_used", "this device has used up today's budget of ntfy messages"
    )


class _RequestError(FractalityError):
    def __init__(self, status: int = 0) -> None:
        self.status = status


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
        """Called when a server begins to deliver the topic, also after a break."""

    def receive(self, client: NtfyClient, text: str, /) -> None:
        """Handle a text that anybody may have published."""


def new_id() -> bytes:
    """Return a random id for a message, a call or a joiner."""
    return os.urandom(CALL_BYTES)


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
        self._subscribers = subscribers
        self._wall_ms = wall_ms
        self._save_quota = save_quota
        self._failure: NtfyFailure | None = None
        self._context: ssl.SSLContext | None = None
        self._is_due = asyncio.Event()
        self._reading: asyncio.Task[None] | None = None

    @property
    def failure(self) -> NtfyFailure | None:
        """Why the server cannot be used now; None if nothing speaks against it."""
        return self._beyond_quota() or self._failure

    def check_now(self) -> None:
        """Subscribe to new topics, without waiting for a backoff."""
        self._is_due.set()

    def network_changed(self) -> None:
        """Connect anew, since the old connection may be dead."""
        self._disconnect()
        self._is_due.set()

    async def run(self) -> None:
        """Keep listening to the subscribed topics, until this is cancelled."""
        clock, pause = asyncio.get_running_loop().time, PAUSES[0]
        async with asyncio.TaskGroup() as tasks:
            while True:
                await asyncio.sleep(_GATHER_SECONDS)
                self._is_due.clear()
                if self._reading is not None and self._reading.done():
                    self._disconnect()
                wanted, began = frozenset(self._subscribers), clock()
                if not wanted or self._beyond_quota():
                    self._disconnect()
                    await wait_at_most(self._is_due, PAUSES[1] if wanted else None)
                    continue
                if wanted <= self.served or await self._subscribe(wanted, tasks):
                    await self._is_due.wait()
                    if self._reading is None or not self._reading.done():
                        continue
                    self._disconnect()
                    self._is_due.clear()
                if clock() - began > PAUSES[1]:
                    pause = PAUSES[0]
                await wait_at_most(self._is_due, pause)
                pause = min(2 * pause, PAUSES[1])

    async def publish(self, topic: str, texts: Sequence[bytes]) -> bool:
        """Send the parts of a message; return whether the server took them all."""

        async def post(text: bytes, session: ClientSession) -> None:
            async with session.post(
                f"{self.server.url}/{topic}",
                data=text,
                headers=_HEADERS,
                ssl=self._context or True,
                allow_redirects=False,
            ) as answer:
                if answer.status != 200:
                    raise _RequestError(answer.status)

        if self._beyond_quota():
            return False
        is_allowed = self.quota.take(len(texts), self._wall_ms())
        await self._save_quota()
        try:
            for text in texts if is_allowed else ():
                async with self._requested(lambda each: post(text, each)):  # noqa: B023  # called at once
                    pass
        except _RequestError as error:
            await self._note(error)
            if self._reading is not None and self._failure is NtfyFailure.UNREACHABLE:
                self._reading.cancel()  # subscribers announce themselves again
            return False
        if self._beyond_quota():
            self._is_due.set()
        return is_allowed

    def _beyond_quota(self) -> NtfyFailure | None:
        now_ms = self._wall_ms()
        if self.quota.is_silenced(now_ms):
            return NtfyFailure.TOO_MANY
        is_spent = self.quota.sent_today(now_ms) >= DAILY_MESSAGES
        return NtfyFailure.SPENT if is_spent else None

    def _disconnect(self) -> None:
        reading, self._reading, self.served = self._reading, None, frozenset()
        if reading is not None:
            reading.cancel()

    async def _subscribe(
        self, wanted: frozenset[NtfySubscriber], tasks: asyncio.TaskGroup
    ) -> bool:
        is_open: asyncio.Future[bool] = asyncio.get_running_loop().create_future()
        reading = tasks.create_task(self._read(wanted, is_open))
        if not await is_open:
            return False
        new = wanted - self.served
        self._disconnect()
        self._reading, self.served, self._failure = reading, wanted, None
        reading.add_done_callback(lambda _: self._is_due.set())
        for each in new.intersection(self._subscribers):
            each.opened(self)
        return True

    async def _read(
        self, wanted: Collection[NtfySubscriber], is_open: asyncio.Future[bool]
    ) -> None:
        topics = ",".join(sorted({each.name for each in wanted}))

        async def connect(session: ClientSession) -> ClientWebSocketResponse:
            socket = await session.ws_connect(
                f"{self.server.url}/{topics}/ws",
                ssl=self._context or True,
                heartbeat=HEARTBEAT_SECONDS,
                max_msg_size=_MAX_EVENT_BYTES,
            )
            if not isinstance((await socket.receive()).data, str):  # the event "open"
                raise _RequestError
            return socket

        try:
            await self._prepare()
            async with self._requested(connect) as socket:
                is_open.set_result(True)
                async for each in socket:
                    self._deliver(each.data)
                    await asyncio.sleep(0)  # a flood must not block the event loop
        except _RequestError as error:
            await self._note(error)
            if not is_open.done():
                is_open.set_result(False)

    async def _prepare(self) -> None:
        """Load the libraries and certificates, off the loop. Raises `_RequestError`."""
        try:
            for name in _SLOW_IMPORTS:
                await asyncio.to_thread(import_module, name)
            if self.server.url.startswith("https:"):
                self._context = await asyncio.to_thread(client_context)
        except OSError:  # no file descriptor is free
            raise _RequestError from None

    def _deliver(self, data: object) -> None:
        with suppress(msgspec.DecodeError):
            event = _EVENTS.decode(data if isinstance(data, str) else "")
            for each in [*self._subscribers]:
                if event.event == "message" and event.topic == each.name:
                    each.receive(self, event.message)

    async def _note(self, error: _RequestError) -> None:
        is_forbidden = error.status in {401, 403}
        self._failure = (
            NtfyFailure.FORBIDDEN if is_forbidden else NtfyFailure.UNREACHABLE
        )
        if error.status == 429:
            self.quota.silence(self._wall_ms())
            await self._save_quota()

    @asynccontextmanager
    async def _requested[Result](
        self, request: Callable[[ClientSession], Awaitable[Result]]
    ) -> AsyncIterator[Result]:
        """Yield the result of a request while its session is open.

        The system's proxy is tried first. Raises `_RequestError`.
        """
        from aiohttp.client import ClientError, ClientSession, ClientTimeout

        from transport.relay.tunnel import TunnelConnector
        from transport.relay.websocket import chosen_proxy

        host, token = self.server.host, self.server.token
        headers = {"Authorization": f"Bearer {token}"} if token else {}

        async def by(tunnel: TunnelConnector | None) -> Result:
            session = ClientSession(
                connector=tunnel, headers=headers, timeout=ClientTimeout(total=None)
            )
            await sessions.enter_async_context(session)
            async with asyncio.timeout(REQUEST_SECONDS):
                return await request(session)

        async with AsyncExitStack() as sessions:
            try:
                try:
                    proxy = await asyncio.to_thread(chosen_proxy, host)
                    result = await by(
                        None
                        if proxy is None
                        else TunnelConnector(proxy, host, self._context)
                    )
                except RelayError:  # the proxy may be that of another network
                    result = await by(None)
                yield result
            except (ClientError, OSError) as error:  # a TimeoutError is an OSError
                raise _RequestError(getattr(error, "status", 0)) from None


_EVENTS: Final = msgspec.json.Decoder(_Event)
