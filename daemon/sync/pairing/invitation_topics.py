"""Carries the messages of an invitation through the ntfy topic of its secret.

Specification: docs/protocol/ntfy.md, "Invitations". Rule: a joiner does not poll. It
asks when it comes online, and again when the inviter announces that it has.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from contextlib import AsyncExitStack, suppress
from functools import partial
from typing import Final

from crdt.errors import InvalidError
from crdt.ids import DeviceId
from daemon.sync.connections.internet import Internet
from daemon.sync.connections.ntfy_calls import TopicCalls
from fractality_client.messages import Message
from transport.addresses import Address, parse_address
from transport.containment import ContainedTasks
from transport.dialing.endpoint import PostError, PostFailure
from transport.lifetime import RunningPart
from transport.ntfy.client import REQUEST_SECONDS, NtfyClient, new_id
from transport.ntfy.servers import servers_in
from transport.ntfy.topics import Arrival
from transport.relay.meeting_frames import INVITER, MeetingCall
from transport.waiting import first_answer, wait_at_most

LINGER_SECONDS: Final = 15.0
"""After an invitation has ended, its last answers may still be asked for."""
_HEAD_START_SECONDS: Final = 0.5
"""An inviter in the same network answers sooner, and no message is spent."""
_CALL_NAME: Final = "join"

type AnswerJoiner = Callable[[bytes], Awaitable[bytes | None]]
"""Returns the answer to a joiner's message; None if it gets none."""


class InvitationTopics(RunningPart):
    """Answers joiners at the topics of open invitations."""

    def __init__(self, internet: Internet) -> None:
        self._internet = internet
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
        for secret, answer in wanted.items():
            if self._is_open and secret not in self._running:
                listening = self._listen(secret, answer)
                self._running[secret] = self._tasks.create_task(listening)

    async def _listen(self, secret: bytes, answer: AnswerJoiner) -> None:
        def is_open() -> bool:
            return secret in self._wanted and secret not in self._used

        async with _InviterTopic(self._internet, secret, answer, is_open):
            while secret in self._wanted:
                await self._changed.wait()
                if secret not in self._wanted:
                    await asyncio.sleep(LINGER_SECONDS)
            del self._running[secret]


class _InviterTopic(TopicCalls):
    def __init__(
        self,
        internet: Internet,
        secret: bytes,
        answer: AnswerJoiner,
        is_open: Callable[[], bool],
    ) -> None:
        super().__init__(internet, secret, INVITER)
        self._answer = answer
        self._is_open = is_open

    def opened(self, client: NtfyClient, /) -> None:
        if self._is_open():
            self.in_background(partial(self.send, client, Arrival()))

    async def answer(self, _: DeviceId, call: MeetingCall, /) -> bytes | None:
        # A call that is broken off must not leave a device half admitted.
        return await asyncio.shield(self._answer(call.body))


class InviterRoutes(TopicCalls):
    """A joiner's routes to an inviter: the invitation's addresses and ntfy servers."""

    def __init__(
        self,
        internet: Internet,
        secret: bytes,
        addresses: Sequence[str],
        post: Callable[[Address, bytes], Awaitable[bytes]],
        *,
        waits: bool,
    ) -> None:
        """If it `waits`, the first message is repeated until the inviter answers."""
        super().__init__(internet, secret, DeviceId(new_id()))
        self._addresses = addresses
        self._post = post
        self._waits = waits
        self._has_news = asyncio.Event()
        self._route: AnswerJoiner | None = None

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
            answer = await self._find_route(message)
            while answer is None and (self._waits or self._has_news.is_set()):
                await self._has_news.wait()
                answer = await self._find_route(message)
        else:
            answer = await self._route(message)
        if answer is None:
            raise PostError(PostFailure.SILENT)
        return answer

    async def _find_route(self, message: bytes) -> bytes | None:
        async def by(route: AnswerJoiner) -> bytes | None:
            answer = await route(message)
            if answer is not None:
                self._route = route
            return answer

        async def by_ntfy() -> bytes | None:
            await asyncio.sleep(_HEAD_START_SECONDS)
            named = clients_for(self._internet, self._addresses)
            if named and not self.clients:
                await wait_at_most(self._has_news, REQUEST_SECONDS)
            self._has_news.clear()
            for client in named:
                if answer := await by(partial(self.call, client, INVITER, _CALL_NAME)):
                    return answer
            return None

        direct = (by(partial(self._ask_at, each)) for each in self._addresses)
        return await first_answer((*direct, by_ntfy()))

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
