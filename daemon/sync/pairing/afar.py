"""Pairs through a relay: the inviter waits there, and the new device calls it.

Specification: docs/protocol/pairing.md, "Through a relay". Rule: all callers through
relays count as one address, so they share two of a code's five attempts.
"""

import asyncio
from collections.abc import Awaitable, Callable, Hashable, Mapping, Sequence
from contextlib import AsyncExitStack
from functools import partial
from importlib import import_module
from typing import Final

import msgspec

from crdt.keys.crypto import derive, open_repeatable, seal_repeatably
from daemon.sync.connections.meetings import Meetings
from daemon.sync.pairing.invitation_topics import LINGER_SECONDS, InviterRoutes
from transport.addresses import Address, parse_address
from transport.dialing.endpoint import PostError, PostFailure, post
from transport.dialing.reasons import RelayFailure
from transport.lifetime import RunningPart, run_with
from transport.relay.meeting import Attendance, Attendee, EnteredMeeting
from transport.relay.meeting_frames import INVITER
from transport.relay.relay_address import RelayAddress, parse_relay_address

HANDLER_NAME: Final = "pair"
"""The name of the endpoint's handler for pairing messages."""
INVITED: Final = "invited"
"""The name of its handler for the sealed messages of invitations that last for days."""

type OfferAtRelay = Callable[[int], Awaitable[EnteredMeeting]]
"""Waits for joiners at a relay under a pairing code's number. Raises `RelayError`."""


class InviterAtRelay(msgspec.Struct, frozen=True):
    """An inviter's possible location: a relay, and the number in its pairing code."""

    relay: RelayAddress
    nameplate: int


type InviterPlace = Address | InviterAtRelay | InviterRoutes
type TypedPlace = Address | RelayAddress


def parse_place(text: str, field: str) -> TypedPlace:
    """Return the address of an inviter or its relay, or raise `InvalidError`."""
    return (
        parse_relay_address(text, field) if "/" in text else parse_address(text, field)
    )


async def post_to_inviter(place: InviterPlace, name: str, body: bytes) -> bytes:
    """Return the answer of an inviter. Raises `PostError`, or `RelayError`."""
    if isinstance(place, Address):
        return await post(place, name, body)
    if isinstance(place, InviterRoutes):
        return await place.ask(body)
    await asyncio.to_thread(import_module, "transport.relay.visiting")
    from transport.relay.visiting import meet_inviter

    meeting = Attendance(await meet_inviter(place.relay, place.nameplate), Attendee())
    async with AsyncExitStack() as parts:
        parts.push_async_callback(meeting.entered.link.aclose)
        await run_with(parts, meeting.run())
        answer = await meeting.call(INVITER, name, body)
    if answer is None:
        raise PostError(PostFailure.SILENT)
    return answer


def seal_request(secret: bytes, message: bytes) -> bytes:
    """Seal a joiner's message by its invitation, which the inviter thus recognises."""
    return seal_repeatably(derive(secret, "invitation request"), message, b"")


def open_request(secret: bytes, sealed: bytes) -> bytes:
    """Return the message that `seal_request` sealed, or raise `ForgedError`."""
    return open_repeatable(derive(secret, "invitation request"), sealed, b"")


class WaitingAtRelays(RunningPart):
    """Waits for a new device at the person's relays, while an invitation is open."""

    def __init__(self, relays: Callable[[], Mapping[Hashable, OfferAtRelay]]) -> None:
        self._relays = relays
        self._meetings = Meetings(Attendee(self._answer))
        self._inviter: Callable[[bytes, str], Awaitable[bytes | None]] | None = None
        self._ending: asyncio.TimerHandle | None = None

    async def _start(self, parts: AsyncExitStack) -> None:
        await parts.enter_async_context(self._meetings)
        parts.callback(self._keep_waiting)

    async def offer(
        self, nameplate: int, inviter: Callable[[bytes, str], Awaitable[bytes | None]]
    ) -> Sequence[RelayAddress] | None:
        """Have `inviter` answer joiners at relays, under a pairing code's number.

        Returns the relays that were reached, or None if another inviter has that
        number.
        """
        self._keep_waiting()
        self._inviter = inviter
        relays = self._relays().items()
        self._meetings.attend(
            {(relay, nameplate): partial(offer, nameplate) for relay, offer in relays}
        )
        await self._meetings.wait_tried()
        if RelayFailure.FULL in self._meetings.failures:
            return None
        return [each.entered.address for each in self._meetings.entered]

    def withdraw(self) -> None:
        """Stop waiting soon: the invitation has ended."""
        if self._ending is None:
            loop = asyncio.get_running_loop()
            self._ending = loop.call_later(LINGER_SECONDS, self._meetings.attend, {})

    def _keep_waiting(self) -> None:
        if self._ending is not None:
            self._ending.cancel()
            self._ending = None

    async def _answer(self, name: str, body: bytes) -> bytes | None:
        if name != HANDLER_NAME or self._inviter is None:
            return None
        # A call that is broken off must not leave a device half admitted.
        return await asyncio.shield(self._inviter(body, ""))
