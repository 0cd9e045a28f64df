"""Dials one device: sends an offer by each possible route until one is answered.

Rules of this file:

1. The routes start one after the other, while the earlier ones continue (Happy
   Eyeballs, RFC 8305). The first answer wins. Signalling checks that it comes from that
   device.
2. If WebRTC then fails, the connection uses TCP, or else a relay. A healthy connection
   is only replaced by a better one.
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from functools import partial
from typing import Final, Protocol

import msgspec

from crdt.errors import PeerError
from crdt.ids import DeviceId
from transport.addresses import Address
from transport.dialing.endpoint import PostError, PostFailure, open_stream, post
from transport.dialing.policy import DialStep
from transport.dialing.reasons import FailedDial, FailureCause
from transport.link import Link, LinkKind
from transport.links.switchboard import DialError, DialFailure, Switchboard
from transport.relay.meeting import Attendance
from transport.relay.meeting_frames import LINK
from transport.streams.linking import dial_stream
from transport.streams.tcp import TcpSocket
from transport.waiting import first_answer

SIGNAL: Final = "signal"
"""The name of the peer port's handler for connection offers."""
ENROL: Final = "enrol"
"""The name of the peer port's handler for introductions (roster exchanges)."""
TCP_SECONDS: Final = 0.5
"""TCP timeout for addresses that did not answer the offer, if a relay could help."""
FORWARD_SECONDS: Final = 2.0
"""How long linked devices have to forward an offer, before it costs an ntfy message."""
type ForwardOffer = Callable[[DeviceId, bytes], Awaitable[bytes | None]]
"""Sends an offer through a device to which both are linked; returns the answer."""


class Introducing(Protocol):
    """Introduces this device to a peer that does not answer, and may not know it."""

    async def question(self, peer: DeviceId) -> bytes | None:
        """Return the introduction request for a peer; None if there is none to send."""

    async def take(self, sealed: bytes) -> None:
        """Handle the peer's answer to an introduction. Raises a `PeerError`."""


_CAUSES: Final = {
    DialFailure.NO_ANSWER: FailureCause.UNANSWERED,
    DialFailure.NO_ROUTE: FailureCause.BLOCKED,
    DialFailure.NOT_PROVED: FailureCause.UNANSWERED,
}


class Reached(msgspec.Struct, frozen=True):
    """A successful dial, with its connection."""

    link: Link
    address: Address | None
    """The address that answered; None if another device forwarded the answer."""


async def _no_meetings(peer: DeviceId) -> Sequence[Attendance]:
    return ()


class Dialler(msgspec.Struct, frozen=True):
    """Dials the devices of one space or circle."""

    switchboard: Switchboard
    forwarding: ForwardOffer
    introducing: Introducing
    meetings: Callable[[DeviceId], Awaitable[Sequence[Attendance]]] = _no_meetings
    """Returns the relay rendezvous at which a device is present."""
    sound_link: Callable[[DeviceId], LinkKind | None] = lambda peer: None
    """Returns the kind of the connection to a device, if it is responsive."""
    ntfy: ForwardOffer | None = None
    """Sends an offer through an ntfy server, if that is allowed now."""
    may_forward: Callable[[], bool] = lambda: True
    """Returns whether any device with a working link could forward an offer."""

    async def call(
        self, peer: DeviceId, steps: Sequence[DialStep]
    ) -> Reached | FailedDial | None:
        """Dial a peer; return the outcome, or None if the peer's own dial wins.

        If it is cancelled, it leaves nothing behind.
        """
        routes = _Routes(self, peer, steps)
        try:
            link = await self.switchboard.dial(peer, routes.send_offer, routes.stream)
            return Reached(link, routes.answered_at)
        except DialError as error:
            if error.failure is DialFailure.SUPERSEDED:
                return None
            if error.failure is DialFailure.NO_ANSWER and not routes.is_heard:
                return FailedDial(routes.unreached)
            if error.failure is DialFailure.NO_ROUTE and routes.answered_at is None:
                return FailedDial(FailureCause.NOT_PASSED)
            return FailedDial(_CAUSES[error.failure])
        except PeerError:
            return FailedDial(FailureCause.REFUSED)


class _Routes:
    """One attempt to reach a peer: directly, through relays, or through
    other devices.
    """

    def __init__(
        self, dialler: Dialler, peer: DeviceId, steps: Sequence[DialStep]
    ) -> None:
        self._dialler = dialler
        self._peer = peer
        self._steps = steps
        self.answered_at: Address | None = None
        """The address that answered."""
        self.is_heard = False
        """Whether the offer reached any program, even one that did not answer."""
        self.unreached = FailureCause.UNREACHABLE
        """The failure cause to report if the offer reached no program."""
        self._silent: list[Address] = []
        """Addresses that accepted the offer and did not answer it."""

    async def send_offer(self, offer: bytes) -> bytes | None:
        """Return the first answer to an offer, None if no route led to one."""
        answer = await first_answer(self._ask(each, offer) for each in self._steps)
        if answer is None:
            await self._introduce()
        return answer

    async def stream(self) -> Link | None:
        """Connect over TCP or through a relay, if that beats the current connection."""
        dial = partial(dial_stream, self._dialler.switchboard, self._peer)
        present = self._dialler.sound_link(self._peer)
        if present not in {None, "relay"}:
            return None
        meetings = [] if present else await self._dialler.meetings(self._peer)
        passing = [each for each in meetings if each.entered.passes_links]
        seconds = TCP_SECONDS if passing and self.answered_at is None else None
        link = await dial(partial(self._open_tcp, seconds), "tcp")
        for meeting in passing:
            link = link or await dial(partial(meeting.open_stream, self._peer), "relay")
        return link

    async def _ask(self, step: DialStep, offer: bytes) -> bytes | None:
        await asyncio.sleep(step.after_ms / 1000)
        if step.address is not None:
            return await self._post(step.address, offer)
        meetings = await self._dialler.meetings(self._peer)
        if not meetings:
            forwarded = self._forward(offer)
            return await first_answer((forwarded, self._send_by_ntfy(offer)))
        self.is_heard = True
        calls = (each.call(self._peer, SIGNAL, offer) for each in meetings)
        return await first_answer(calls)

    async def _forward(self, offer: bytes) -> bytes | None:
        if not self._dialler.may_forward():
            return None
        return await self._dialler.forwarding(self._peer, offer)

    async def _send_by_ntfy(self, offer: bytes) -> bytes | None:
        if self._dialler.ntfy is None:
            return None
        await asyncio.sleep(FORWARD_SECONDS if self._dialler.may_forward() else 0)
        return await self._dialler.ntfy(self._peer, offer)

    async def _post(self, address: Address, offer: bytes) -> bytes | None:
        try:
            answer = await post(address, SIGNAL, offer)
        except PostError as error:
            if error.failure is PostFailure.SILENT:
                self.is_heard = True
                self._silent.append(address)
            elif error.failure is PostFailure.DENIED:
                self.unreached = FailureCause.DENIED
            return None
        self.answered_at = address
        return answer

    async def _open_tcp(self, seconds: float | None, offer: bytes) -> TcpSocket | None:
        """Send `offer` to the peer's addresses over TCP; return the first socket to
        open within `seconds`, else None. A device accepts an offer only once.
        """

        async def open_at(address: Address) -> TcpSocket | None:
            with suppress(PostError):
                socket = TcpSocket(*await open_stream(address, LINK, offer))
                self.answered_at = address
                return socket
            return None

        known = [each.address for each in self._steps if each.address is not None]
        addresses = known if self.answered_at is None else [self.answered_at]
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                return await first_answer(map(open_at, addresses))
        return None

    async def _introduce(self) -> None:
        """Introduce this device at the addresses that did not answer."""
        introducing = self._dialler.introducing
        question = await introducing.question(self._peer)
        if question is None:
            return
        for address in self._silent:
            with suppress(PostError, PeerError):
                answer = await post(address, ENROL, question)
                await introducing.take(answer)
                return
