"""Sends and answers the calls of a rendezvous at an ntfy topic.

Specification: docs/protocol/ntfy.md. Rule: a call that is refused gets no reply, so it
costs this device no message.
"""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack, ExitStack, suppress
from typing import Final

import msgspec

from crdt.errors import FractalityError, PeerError
from crdt.ids import DeviceId
from crdt.keys.identity import Identity
from daemon.sync.connections.internet import Internet
from transport.containment import contained
from transport.lifetime import RunningPart, run_with
from transport.ntfy.client import CHECK_SECONDS, NtfyClient, new_id
from transport.ntfy.topics import (
    Arrival,
    NtfyTopic,
    ReplayWindow,
    SignedMessage,
    TopicMessage,
)
from transport.relay.meeting import REPLY_SECONDS
from transport.relay.meeting_frames import MeetingCall, MeetingReply
from transport.waiting import wait_at_most

_MAX_WAITING: Final = 64
_MAX_ANSWERING: Final = 16


class TopicCalls(RunningPart):
    """One device at one topic, while its context is open.

    Whoever knows the topic's secret is accepted. Subclasses override the hooks.
    """

    reply_seconds = REPLY_SECONDS
    listens_at_once = True
    """Otherwise the topic costs no request until `listen` is called."""

    def __init__(
        self,
        internet: Internet,
        secret: bytes,
        me: DeviceId,
        shared: bytes | None = None,
    ) -> None:
        """`secret` and `shared` are those of `NtfyTopic`."""
        self.was_answered = False
        """Whether the last announcement has led to a link."""
        self._internet = internet
        self._topic = NtfyTopic(secret, shared)
        self.name: Final = self._topic.name
        self._me = me
        self._replays = ReplayWindow()
        self._inbox = asyncio.Queue[tuple[NtfyClient, SignedMessage]](_MAX_WAITING)
        self._calls: dict[tuple[bytes, bytes], asyncio.Future[bytes | None]] = {}
        self._jobs: set[asyncio.Task[None]] = set()
        self._unannounced: set[NtfyClient] = set()
        self._should_announce = asyncio.Event()
        self._subscription = ExitStack()

    async def _start(self, parts: AsyncExitStack) -> None:
        parts.push_async_callback(self._end_jobs)
        await run_with(parts, self._keep_reading(), self._keep_announcing())
        parts.enter_context(self._subscription)
        if self.listens_at_once:
            self.listen()

    def listen(self) -> None:
        """Subscribe to the topic until the context closes. Call this only once."""
        self._subscription.enter_context(self._internet.subscribed(self))

    @property
    def clients(self) -> list[NtfyClient]:
        """The servers that deliver this topic now."""
        return [each for each in self._internet.clients if self in each.served]

    def opened(self, client: NtfyClient, /) -> None:
        """Hook: a server begins to deliver this topic."""

    def arrival(self) -> Arrival | None:
        """Hook: return this device's announcement; None if nobody needs one."""

    def arrived(
        self, client: NtfyClient, sender: DeviceId, arrival: Arrival, /
    ) -> None:
        """Hook: another device has come online."""

    async def answer(self, sender: DeviceId, call: MeetingCall, /) -> bytes | None:
        """Hook: return the reply to a call, None to ignore it."""

    def signed(self, message: TopicMessage, _: Identity | None, /) -> SignedMessage:
        """Hook: encode a message of this device, or of another identity that it has."""
        return SignedMessage(msgspec.msgpack.encode(message), b"")

    async def check(self, message: TopicMessage, signed: SignedMessage, /) -> None:
        """Hook: raise a `PeerError` unless a message is from its sender."""

    def accepted(self, message: TopicMessage, /) -> None:
        """Hook: a message is authentic and new."""

    def receive(self, client: NtfyClient, text: str, /) -> None:
        """Queue the message that a published text completes; drop anything else."""
        with suppress(PeerError, asyncio.QueueFull):
            if (signed := self._topic.open(text)) is not None:
                self._inbox.put_nowait((client, signed))

    def announce(self, *clients: NtfyClient) -> None:
        """Send `arrival` to these servers, as soon as their budgets allow."""
        self._unannounced.update(clients)
        self._should_announce.set()

    async def send(
        self,
        client: NtfyClient,
        frame: Arrival | MeetingCall | MeetingReply,
        signer: Identity | None = None,
    ) -> bool:
        """Publish a frame, by default as this device; return whether it was taken."""
        sender = self._me if signer is None else signer.device
        message = TopicMessage(new_id(), sender, self._internet.wall_ms(), frame)
        texts = self._topic.seal(message.id, self.signed(message, signer))
        return self in client.served and await client.publish(self, texts)

    async def call(
        self,
        client: NtfyClient,
        peer: DeviceId,
        name: str,
        body: bytes,
        signer: Identity | None = None,
    ) -> bytes | None:
        """Send the request `name` to a device; return its reply, None without one."""
        call = MeetingCall(peer, new_id(), name, body)
        reply = self._calls[peer, call.id] = asyncio.Future[bytes | None]()
        try:
            if not await self.send(client, call, signer):
                return None
            return await asyncio.wait_for(reply, self.reply_seconds)
        except TimeoutError:
            return None
        finally:
            del self._calls[peer, call.id]

    def in_background(self, job: Callable[[], Awaitable[object]]) -> None:
        """Run a job until the context closes, unless too many are running."""

        async def run() -> None:
            with contained("a call through ntfy"), suppress(FractalityError):
                await job()

        if len(self._jobs) < _MAX_ANSWERING:
            task = asyncio.create_task(run())
            self._jobs.add(task)
            task.add_done_callback(self._jobs.discard)

    async def _end_jobs(self) -> None:
        for each in self._jobs:
            each.cancel()
        await asyncio.gather(*self._jobs, return_exceptions=True)

    async def _keep_announcing(self) -> None:
        while True:
            self._should_announce.clear()
            delays = [await self._announce_at(each) for each in [*self._unannounced]]
            seconds = min(filter(None, delays), default=None)
            await wait_at_most(self._should_announce, seconds)

    async def _announce_at(self, client: NtfyClient) -> float:
        """Announce this device and return 0, or return the seconds until a next try."""
        arrival = self.arrival() if self in client.served else None
        if arrival is not None and (
            seconds := client.reserve_announcement(
                self.name, was_answered=self.was_answered
            )
        ):
            return min(seconds, CHECK_SECONDS)
        self._unannounced.discard(client)
        if arrival is not None:
            self.was_answered = False
            await self.send(client, arrival)
        return 0

    async def _keep_reading(self) -> None:
        while True:
            client, signed = await self._inbox.get()
            with contained("a message through ntfy"), suppress(FractalityError):
                message = signed.decoded()
                if self._is_for_me(message):
                    await self.check(message, signed)
                    if self._replays.admits(message, self._internet.wall_ms()):
                        self._handle(client, message)

    def _is_for_me(self, message: TopicMessage) -> bool:
        match message.frame:
            case MeetingReply(id=call):
                return (message.sender, call) in self._calls
            case MeetingCall(peer=peer) if peer != self._me:
                return False
        return message.sender != self._me

    def _handle(self, client: NtfyClient, message: TopicMessage) -> None:
        sender, frame = DeviceId(message.sender), message.frame
        self.accepted(message)
        match frame:
            case Arrival():
                self.arrived(client, sender, frame)
            case MeetingCall():
                self.in_background(lambda: self._reply(client, sender, frame))
            case MeetingReply():
                reply = self._calls.get((sender, frame.id))
                if reply is not None and not reply.done():
                    reply.set_result(frame.body)

    async def _reply(
        self, client: NtfyClient, sender: DeviceId, call: MeetingCall
    ) -> None:
        if (body := await self.answer(sender, call)) is not None:
            await self.send(client, MeetingReply(sender, call.id, body))
