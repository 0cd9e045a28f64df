"""Carries the messages of an invitation through the ntfy topic of its secret.

Specification: docs/protocol/ntfy.md, "Invitations". Rule: a joiner uses ntfy only if no
address answers, and does not poll there. It asks when it comes online, and again when
the inviter announces that it has.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from contextlib import AsyncExitStack, suppress
from functools import partial
from typing import Final

from crdt.errors import InvalidError
from crdt.ids import DeviceId
from crdt.keys.identity import Identity
from daemon.sync.connections.internet import Internet
from daemon.sync.connections.ntfy_calls import TopicCalls
from fractality_client.messages import Message
from transport.addresses import Address, parse_address
from transport.containment import ContainedTasks
from transport.dialing.endpoint import PostError, PostFailure
from transport.lifetime import RunningPart
from transport.ntfy.client import MAX_DELAY_SECONDS, NtfyClient, new_id
from transport.ntfy.requests import REQUEST_SECONDS
from transport.ntfy.servers import servers_in
from transport.ntfy.topics import Arrival
from transport.rate_limit import TokenBucket
from transport.relay.meeting import REPLY_SECONDS
from transport.relay.meeting_frames import INVITER, MeetingCall, MeetingReply
from transport.waiting import first_answer, wait_at_most

LINGER_SECONDS: Final = 15.0
"""After an invitation has ended, its last answers may still be asked for."""
_RETRY_SECONDS: Final = 60.0
"""How often a waiting joiner tries the inviter's addresses, which costs no message."""
_CALL_NAME: Final = "join"

type AnswerJoiner = Callable[[bytes], Awaitable[bytes | None]]
"""Returns the answer to a joiner's message; None if it gets none."""


class InvitationTopics(RunningPart):
    """Answers joiners at the topics of open invitations."""

    def __init__(self, internet: Internet, shared: bytes | None = None) -> None:
        """With the secret `shared`, all invitations have one topic and announcement."""
        self._internet = internet
        self._shared = shared
        self._announcer: _InviterTopic | None = None
        self._wanted: Collection[bytes] = ()
        self._used: Collection[bytes] = ()
        self._running: dict[bytes, asyncio.Task[None]] = {}
        self._changed = asyncio.Event()
        self._tasks = ContainedTasks("an invitation at an ntfy server")
        self._is_open = False

    async def _start(self, parts: AsyncExitStack) -> None:
        await parts.enter_async_context(self._tasks)
        parts.callback(self._close)
        self._is_open = True

    def _close(self) -> None:
        self._is_open = False
        for each in self._running.values():
            each.cancel()

    def attend(
        self, wanted: Mapping[bytes, AnswerJoiner], used: Collection[bytes] = ()
    ) -> None:
        """Answer for exactly these secrets. Those that are `used` are not announced."""
        self._wanted, self._used = wanted, used
        self._changed.set()
        self._changed = asyncio.Event()
        if wanted and self._shared is not None:
            wanted = self._wanted = {self._shared: _ignore, **wanted}
        for secret, answer in wanted.items():
            if self._is_open and secret not in self._running:
                listening = self._listen(secret, answer)
                self._running[secret] = self._tasks.create_task(listening)

    async def _listen(self, secret: bytes, answer: AnswerJoiner) -> None:
        def is_awaited() -> bool:
            unused = {*self._wanted} - {*self._used, self._shared}
            return bool(unused) if secret == self._shared else secret in unused

        topic = _InviterTopic(self._internet, secret, self._shared, answer, is_awaited)
        if secret == self._shared:
            self._announcer = topic
        topic.announcer = self._announcer or topic
        async with topic:
            while secret in self._wanted:
                await self._changed.wait()
                if secret not in self._wanted:
                    await asyncio.sleep(LINGER_SECONDS)
            del self._running[secret]


async def _ignore(_: bytes) -> None:
    """Give no answer to a call."""


class _InviterTopic(TopicCalls):
    def __init__(
        self,
        internet: Internet,
        secret: bytes,
        shared: bytes | None,
        answer: AnswerJoiner,
        is_awaited: Callable[[], bool],
    ) -> None:
        super().__init__(internet, secret, INVITER, shared)
        self.announcer = self
        """The topic whose announcements the holders of this invitation hear."""
        self.owes_reply = False
        self._answer = answer
        self._is_awaited = is_awaited

    def opened(self, client: NtfyClient, /) -> None:
        if self.announcer is self or self.announcer.owes_reply:
            self.announcer.announce(client)

    def arrival(self) -> Arrival | None:
        return Arrival() if self.owes_reply or self._is_awaited() else None

    async def send(
        self,
        client: NtfyClient,
        frame: Arrival | MeetingCall | MeetingReply,
        signer: Identity | None = None,
    ) -> bool:
        """Publish a frame. After a lost reply, an announcement makes joiners retry."""
        is_sent = await super().send(client, frame, signer)
        if isinstance(frame, Arrival):
            self.owes_reply &= not is_sent
        elif not is_sent:
            self.announcer.owes_reply = True
            client.hurry_announcement(self.name)
        return is_sent

    async def answer(self, _: DeviceId, call: MeetingCall, /) -> bytes | None:
        # A call that is broken off must not leave a device half admitted.
        return await asyncio.shield(self._answer(call.body))


class _InviterWatch(TopicCalls):
    """Hears the announcements at a topic that several invitations share."""

    listens_at_once = False

    def __init__(self, internet: Internet, shared: bytes, heard: asyncio.Event) -> None:
        super().__init__(internet, shared, DeviceId(new_id()))
        self._heard = heard
        # Holders of other invitations can forge them, and each costs a request.
        self._rate = TokenBucket(12, 1 / 1800, internet.wall_ms())

    def arrived(self, _: NtfyClient, sender: DeviceId, _arrival: Arrival, /) -> None:
        if sender == INVITER and self._rate.take(self._internet.wall_ms()):
            self._heard.set()


class InviterRoutes(TopicCalls):
    """A joiner's routes to an inviter: the invitation's addresses and ntfy servers."""

    listens_at_once = False

    def __init__(
        self,
        internet: Internet,
        secret: bytes,
        addresses: Sequence[str],
        post: Callable[[Address, bytes], Awaitable[bytes]],
        *,
        waits: bool,
        shared: bytes | None = None,
    ) -> None:
        """If it `waits`, the first message is repeated until the inviter answers.

        `shared` is that of the inviter's `InvitationTopics`.
        """
        super().__init__(internet, secret, DeviceId(new_id()), shared)
        if waits:
            self.reply_seconds = MAX_DELAY_SECONDS + REPLY_SECONDS
        self._addresses = addresses
        self._post = post
        self._waits = waits
        self._has_news = asyncio.Event()
        self._route: AnswerJoiner | None = None
        self._is_listening = False
        self._watch = (
            _InviterWatch(internet, shared, self._has_news) if shared else None
        )

    async def _start(self, parts: AsyncExitStack) -> None:
        await super()._start(parts)
        if self._watch is not None:
            await parts.enter_async_context(self._watch)

    def listen(self) -> None:
        if not self._is_listening:
            self._is_listening = True
            super().listen()
            if self._watch is not None:
                self._watch.listen()

    def opened(self, _: NtfyClient, /) -> None:
        self._has_news.set()

    def arrived(self, _: NtfyClient, sender: DeviceId, _arrival: Arrival, /) -> None:
        if sender == INVITER:
            self._has_news.set()

    async def ask(self, message: bytes) -> bytes:
        """Return the inviter's answer, or raise `PostError`.

        The route that answers first carries all further messages.
        """
        if self._route is None:
            answer = await self._ask_addresses(message) or await self._ask_ntfy(message)
            while answer is None and (self._waits or self._has_news.is_set()):
                await wait_at_most(self._has_news, _RETRY_SECONDS)
                answer = await self._ask_addresses(message)
                if answer is None and self._has_news.is_set():
                    answer = await self._ask_ntfy(message)
        else:
            answer = await self._route(message)
        if answer is None:
            self._route = None
            raise PostError(PostFailure.SILENT)
        return answer

    async def _try(self, route: AnswerJoiner, message: bytes) -> bytes | None:
        answer = await route(message)
        if answer is not None:
            self._route = route
        return answer

    async def _ask_addresses(self, message: bytes) -> bytes | None:
        routes = (partial(self._ask_at, each) for each in self._addresses)
        return await first_answer(self._try(each, message) for each in routes)

    async def _ask_ntfy(self, message: bytes) -> bytes | None:
        self.listen()
        named = clients_for(self._internet, self._addresses)
        if named and not self.clients:
            await wait_at_most(self._has_news, REQUEST_SECONDS)
        self._has_news.clear()
        for client in named:
            if answer := await self._try(partial(self._ask_through, client), message):
                return answer
        return None

    async def _ask_through(self, client: NtfyClient, message: bytes) -> bytes | None:
        """Call the inviter. A busy one replies late, or announces itself anew."""

        async def ask() -> bytes:
            return await self.call(client, INVITER, _CALL_NAME, message) or b""

        async def give_up() -> bytes:
            await asyncio.sleep(REPLY_SECONDS)
            await self._has_news.wait()
            return b""

        return await first_answer((ask(), give_up())) or None

    async def _ask_at(self, address: str, message: bytes) -> bytes | None:
        with suppress(InvalidError, PostError):
            return await self._post(parse_address(address), message)
        return None


def clients_for(internet: Internet, addresses: Sequence[str]) -> list[NtfyClient]:
    """Return the ntfy servers of an invitation that this device may use."""
    named = servers_in(addresses)
    return [each for each in internet.clients if each.server.url in named]


def works_from_anywhere(addresses: Sequence[str]) -> bool:
    """Whether an invitation names an ntfy server, a relay or an outer address."""
    for text in addresses:
        with suppress(InvalidError):
            if "#" in text or parse_address(text).is_outer:
                return True
    return bool(servers_in(addresses))


def why_unanswered(internet: Internet, addresses: Sequence[str]) -> str:
    """Return the error text for an inviter that answered at none of its `addresses`."""
    named, clients = servers_in(addresses), clients_for(internet, addresses)
    if not named:
        return Message(
            "invitation.only_nearby",
            "The inviting device does not answer. Nothing was joined. This invitation"
            " works only in its network, while it is on. From another network, ask for"
            " a new one, made with “Connect over the internet” turned on.",
        )
    if not clients:
        return Message(
            "invitation.needs_internet",
            "The inviting device was not found in this network. Nothing was joined."
            " Turn on “Connect over the internet” with the server {server}, and try"
            " again. In a command, add --internet.",
            server=named[0],
        )
    if all(each.failure for each in clients):
        return Message(
            "invitation.server_failed",
            "The inviting device cannot be asked: {reason} ({server}). Nothing was"
            " joined.",
            reason=clients[0].failure,
            server=clients[0].server.url,
        )
    return Message(
        "invitation.inviter_off",
        "The inviting device does not answer. Nothing was joined. It is off, or the"
        " invitation has expired or was revoked.",
    )
