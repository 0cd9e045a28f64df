"""Makes links over WebRTC: dials peers, and answers peers that dial this device.

Specification: docs/protocol/signalling.md. The caller transports offers and answers, by
HTTP or through other peers. Rules of this file:

1. Two devices never make two links at the same time: if their offers cross, the offer
   of the device with the lower id wins.
2. The WebRTC libraries are imported for the first offer, to a peer or from one, or when
   the caller expects one. A device without peers does not need them.
3. If WebRTC is late, the dialling device may make a link over a stream. Then both ends
   give WebRTC up, so that they use the same link.
"""

import asyncio
import os
import time
from collections.abc import Awaitable, Callable, Coroutine
from contextlib import suppress
from enum import StrEnum
from threading import Lock
from types import TracebackType
from typing import TYPE_CHECKING, Final, Self
from weakref import WeakSet

import msgspec
from msgspec.structs import replace

from crdt.errors import ForgedError, FractalityError, PeerError
from crdt.ids import DeviceId
from crdt.keys.identity import Identity
from fractality_client import platform
from fractality_client.platform.tls import client_context
from transport.containment import ContainedTasks
from transport.link import Link, UnconnectedError
from transport.links.admission import OfferAdmission, our_offer_wins
from transport.links.chunked_link import ChunkedLink
from transport.links.chunks import Bind, Channel, decode_message, encode_message
from transport.links.description import CandidateKind, Description
from transport.links.ice_servers import IceServers, StunServer, TurnServer
from transport.links.lean_libraries import lean_libraries
from transport.links.signalling import (
    SESSION_BYTES,
    BindRole,
    LinkTranscript,
    MemberLookup,
    Offer,
    Sealed,
    SignallingMember,
    StrangerError,
    open_answer,
    open_offer,
    seal_answer,
    seal_offer,
)

if TYPE_CHECKING:
    from transport.links.rtc_parts import Certificate
    from transport.links.webrtc import RtcConnection

CONNECT_SECONDS: Final = 15
"""Time limit from the offer to the link."""
BIND_SECONDS: Final = 5
ROUTE_SECONDS: Final = 1.5
"""If no WebRTC packet gets through within this time, a stream is tried."""
HANDSHAKE_SECONDS: Final = 5.0
"""If packets get through but there is no link within this time, a stream is tried."""
CROSSING_SECONDS: Final = 2
"""If offers cross and ours wins, a peer's offer waits this long for our dial."""
MAX_ANSWERING: Final = 16
MAX_WAITING_LINKS: Final = 64

type SendOffer = Callable[[bytes], Awaitable[bytes | None]]
"""Sends a sealed offer to the peer; returns its sealed answer, None without one."""
type DialStream = Callable[[], Awaitable[Link | None]]
"""Makes a link to the peer without WebRTC; returns None if it cannot."""


class DialFailure(StrEnum):
    """The reason why a dial failed."""

    NO_ANSWER = "the device did not answer"
    SUPERSEDED = "the device dialled at the same time; its link is used"
    NO_ROUTE = "the device answered, but no connection through the network was found"
    NOT_PROVED = "the program that answered could not prove to be the device"


class DialError(FractalityError):
    """A dial failed; all its resources are released."""

    def __init__(self, failure: DialFailure) -> None:
        super().__init__(f"No link: {failure}.")
        self.failure = failure


class _Dial:
    """The state of one of our dials, for the case that the peer's offer crosses it."""

    def __init__(self) -> None:
        self.is_answered = False
        self.is_superseded = False
        self.outcome_known = asyncio.Event()
        self.has_ended = asyncio.Event()
        """Set when all resources of the dial are released."""
        self.answer_timeout: asyncio.Timeout | None = None

    def note_outcome(self) -> None:
        self.answer_timeout = None
        self.outcome_known.set()

    def supersede(self) -> None:
        """Stop waiting for an answer, because the peer's own offer is used."""
        self.is_superseded = True
        if self.answer_timeout is not None:
            self.answer_timeout.reschedule(asyncio.get_running_loop().time())


class Switchboard:
    """Makes all WebRTC links of one device; closes them at the end."""

    def __init__(
        self,
        me: Identity,
        member: MemberLookup,
        *,
        servers: IceServers | None = None,
        stun: Callable[[], StunServer | None] = lambda: None,
        turn: Callable[[], TurnServer | None] = lambda: None,
        needs_stun: Callable[[], bool] = lambda: False,
        refused: Callable[[PeerError], None] = lambda error: None,
        answering: Callable[[DeviceId], None] = lambda peer: None,
        wall_ms: Callable[[], int] = lambda: time.time_ns() // 1_000_000,
    ) -> None:
        """`member` looks up devices in the roster.

        `stun` and `turn` return the servers to use if `servers` name none.
        `needs_stun` returns whether a slow STUN server is worth waiting for. `refused`
        receives the error of each offer or answer that was ignored. `answering` is
        called when this device begins to answer an offer of a peer. `wall_ms` returns
        the time of day, in ms since 1970, for the offers.
        """
        self.me: Final = me
        self._member = member
        self._servers = servers or IceServers()
        self._stun = stun
        self._turn = turn
        self._needs_stun = needs_stun
        self.is_stun_silent = False
        """Whether the last STUN request got no answer."""
        self._refused = refused
        self._on_answer = answering
        self._wall_ms = wall_ms
        self._webrtc: asyncio.Future[_WebRtc] | None = None
        """The WebRTC libraries; None until they are needed."""
        self._working_transport: str | None = None
        self._admission = OfferAdmission()
        self._dials: dict[DeviceId, _Dial] = {}
        self._answering: dict[DeviceId, RtcConnection] = {}
        self._accepted: asyncio.Queue[Link] = asyncio.Queue(MAX_WAITING_LINKS)
        self._connections: WeakSet[RtcConnection] = WeakSet()
        self._tasks = ContainedTasks("a WebRTC connection")
        self._is_closed = False

    async def __aenter__(self) -> Self:
        await self._tasks.__aenter__()
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """Close every connection, and with it every link."""
        self._is_closed = True
        try:
            for connection in list(self._connections):
                await connection.aclose()
            if self._webrtc is not None:
                await asyncio.wait([self._webrtc])
        finally:
            # Hide the body's error from the task group, which would wrap it.
            await self._tasks.__aexit__(None, None, None)

    def prepare(self) -> asyncio.Future[_WebRtc]:
        """Import the WebRTC libraries in a thread, so that no offer waits for that."""
        has_failed = (
            self._webrtc is not None
            and self._webrtc.done()
            and self._webrtc.exception() is not None
        )
        if self._webrtc is None or has_failed:
            loop = asyncio.get_running_loop()
            self._webrtc = loop.run_in_executor(None, load_webrtc)
        return self._webrtc

    @property
    def waiting(self) -> int:
        """The number of links that wait for `accept`."""
        return self._accepted.qsize()

    def member(self, peer: DeviceId) -> SignallingMember:
        """Return a present member, or raise `StrangerError`."""
        member = self._member(peer)
        if member is None or member.is_removed:
            detail = "The device is not a member of this roster, or was removed."
            raise StrangerError(detail)
        return member

    def offer(
        self, peer: DeviceId, description: Description
    ) -> tuple[SignallingMember, Sealed]:
        """Return a peer's roster entry and a sealed offer to it. Raises
        `StrangerError`.
        """
        member = self.member(peer)
        return member, seal_offer(
            self.me,
            member,
            description,
            session=os.urandom(SESSION_BYTES),
            nonce=os.urandom(SESSION_BYTES),
            now_ms=self._wall_ms(),
        )

    def admit(self, sealed: bytes) -> Offer | None:
        """Return an offer that passes all checks and is new, else None."""
        try:
            offer = open_offer(self.me, self._member, sealed, self._wall_ms())
            self._admission.admit(offer, int(steady_ms()))
        except PeerError as error:
            self._refused(error)
            return None
        return offer

    @property
    def takes_streams(self) -> bool:
        """Whether links over TCP or a relay are allowed besides WebRTC."""
        return not (self._servers.is_relay_only or self._is_closed)

    async def hand_in(self, link: Link) -> bool:
        """Queue a stream link for `accept`, or close it and return False."""
        if not self.takes_streams or self._accepted.full():
            await link.aclose()
            return False
        if (given_up := self._answering.pop(link.peer, None)) is not None:
            given_up.abort()
        self._accepted.put_nowait(link)
        return True

    async def dial(
        self, peer: DeviceId, send_offer: SendOffer, stream: DialStream | None = None
    ) -> Link:
        """Return a new link to `peer`; `send_offer` transports the offer.

        If cancelled, it releases everything, and the next dial waits for that. Raises
        `DialError`, `StrangerError` if the device is not in the roster, and the errors
        of `send_offer`.
        """
        while (earlier := self._dials.get(peer)) is not None:
            await earlier.has_ended.wait()
        self.member(peer)
        if peer in self._answering:
            raise DialError(DialFailure.SUPERSEDED)
        dial = self._dials[peer] = _Dial()
        try:
            async with asyncio.timeout(CONNECT_SECONDS):
                return await self._dial(dial, peer, send_offer, stream)
        except TimeoutError, UnconnectedError:
            answered = dial.is_answered
            failure = DialFailure.NO_ROUTE if answered else DialFailure.NO_ANSWER
            raise DialError(failure) from None
        except PeerError as error:
            self._refused(error)
            raise DialError(DialFailure.NOT_PROVED) from None
        finally:
            dial.note_outcome()
            del self._dials[peer]
            dial.has_ended.set()

    async def answer(self, sealed: bytes, source: str = "") -> bytes | None:
        """Return the answer to a sealed offer, or None if the offer is ignored.

        `accept` returns the link when it is ready. `source` is not used; the endpoint
        passes it to each handler.
        """
        offer = self.admit(sealed)
        if offer is None:
            return None
        peer = offer.sender.device
        if (
            not await self._peer_offer_wins(peer)
            or len(self._answering) >= MAX_ANSWERING
        ):
            return None
        self._on_answer(peer)
        try:
            connection = await self._gather(is_offerer=False)
        except UnconnectedError:
            return None
        # The peer sent a new offer, so it has given up the one before.
        earlier, self._answering[peer] = self._answering.get(peer), connection
        if earlier is not None:
            earlier.abort()
        answer = seal_answer(
            self.me, offer, connection.description(), nonce=os.urandom(SESSION_BYTES)
        )
        completing = self._complete(connection, offer, answer.hash)
        self._tasks.create_task(completing, connection.abort)
        return answer.encoded

    async def accept(self) -> Link:
        """Wait for the next link that a peer has made to this device."""
        return await self._accepted.get()

    async def _dial(
        self,
        dial: _Dial,
        peer: DeviceId,
        send_offer: SendOffer,
        stream: DialStream | None,
    ) -> Link:
        connection = await self._gather(is_offerer=True)
        try:
            member, offer = self.offer(peer, connection.description())
            sealed = await self._exchange_offer(dial, send_offer, offer.encoded)
            answer = open_answer(self.me, member, offer.hash, sealed)
            dial.is_answered = True
            dial.note_outcome()

            async def connect() -> Link:
                await connection.connect(answer.description)
                proof = LinkTranscript(offer.hash, answer.hash, connection.exporter())
                return await self._bind(connection, member, proof, BindRole.OFFERER)

            if stream is None or not self.takes_streams:
                return await connect()
            return await _either(connection, connect(), stream)
        except BaseException:
            connection.abort()
            raise

    async def _exchange_offer(
        self, dial: _Dial, send_offer: SendOffer, offer: bytes
    ) -> bytes:
        try:
            async with asyncio.timeout(None) as dial.answer_timeout:
                if dial.is_superseded:
                    raise DialError(DialFailure.SUPERSEDED)
                sealed = await send_offer(offer)
        except TimeoutError:
            if dial.is_superseded:
                raise DialError(DialFailure.SUPERSEDED) from None
            raise
        finally:
            dial.answer_timeout = None
        if sealed is None:
            raise DialError(DialFailure.NO_ANSWER)
        return sealed

    async def _peer_offer_wins(self, peer: DeviceId) -> bool:
        """Resolve crossing offers; return whether to answer the peer's.

        If so, our own dial to the peer is given up.
        """
        dial = self._dials.get(peer)
        if dial is None:
            return True
        if our_offer_wins(self.me.device, peer):
            with suppress(TimeoutError):
                async with asyncio.timeout(CROSSING_SECONDS):
                    await dial.outcome_known.wait()
        if dial.is_answered:
            return False
        dial.supersede()
        return True

    async def _complete(
        self, connection: RtcConnection, offer: Offer, answer_hash: bytes
    ) -> None:
        """Make the link of an offer that we have answered, or release everything."""
        peer = offer.sender.device
        try:
            async with asyncio.timeout(CONNECT_SECONDS):
                await connection.connect(offer.description)
                transcript = LinkTranscript(
                    offer.hash, answer_hash, connection.exporter()
                )
                link = await self._bind(
                    connection, offer.sender, transcript, BindRole.ANSWERER
                )
            self._accepted.put_nowait(link)
        except TimeoutError, UnconnectedError, asyncio.QueueFull:
            connection.abort()
        except PeerError as error:
            connection.abort()
            self._refused(error)
        finally:
            if self._answering.get(peer) is connection:
                del self._answering[peer]

    async def _gather(self, *, is_offerer: bool) -> RtcConnection:
        """Return a connection that knows its own addresses.

        With a TURN server, this tries its transports in turn until one works. That one
        is tried first from then on.
        """
        webrtc = await asyncio.shield(self.prepare())
        self._check_open()
        turn = self._servers.turn or self._turn()
        servers = replace(
            self._servers, stun=self._servers.stun or self._stun(), turn=turn
        )
        transports = sorted(
            turn.transports if turn else (), key=lambda e: e != self._working_transport
        )
        while True:
            transport = transports.pop(0) if transports else None
            context = None
            if transport == "tls":
                try:
                    context = await asyncio.to_thread(client_context)
                except OSError:  # no file descriptor is free
                    raise UnconnectedError from None
                self._check_open()
            connection = webrtc.connection(
                webrtc.certificate,
                servers,
                self._tasks,
                is_offerer=is_offerer,
                turn_transport=transport,
                turn_context=context,
                needs_stun=self._needs_stun(),
            )
            self._connections.add(connection)
            try:
                await connection.gather()
                self._check_open()
            except BaseException:
                connection.abort()
                raise
            if servers.stun is not None:
                found = connection.description().candidates
                self.is_stun_silent = all(e.kind is CandidateKind.HOST for e in found)
            if transport is not None and connection.is_by_turn:
                self._working_transport = transport
                return connection
            if not transports:
                return connection
            connection.abort()

    def _check_open(self) -> None:
        """Raise `UnconnectedError` once all connections are being closed.

        A forwarded offer can come as late as that.
        """
        if self._is_closed:
            raise UnconnectedError

    async def _bind(
        self,
        connection: RtcConnection,
        peer: SignallingMember,
        transcript: LinkTranscript,
        role: BindRole,
    ) -> Link:
        """Prove our identity, check the peer's, and return the link."""
        async with asyncio.timeout(BIND_SECONDS):
            ours = Bind(transcript.sign(self.me, role))
            connection.send(Channel.CONTROL, encode_message(ours))
            first = await connection.first_control_message()
        theirs = decode_message(Channel.CONTROL, first)
        if not isinstance(theirs, Bind):
            detail = (
                "A device sent data before it proved its identity; it was disconnected."
            )
            raise ForgedError(detail)
        transcript.verify(peer, BindRole(1 - role), theirs.signature)
        self.member(peer.device)  # it may have been removed meanwhile
        link = ChunkedLink(peer.device, "webrtc", connection, steady_ms)
        connection.attach(link)
        return link


async def _either(
    connection: RtcConnection,
    connecting: Coroutine[None, None, Link],
    stream: DialStream,
) -> Link:
    """Await the WebRTC link `connecting`; dial `stream` if WebRTC is slow or fails."""
    direct = asyncio.create_task(connecting)
    direct.add_done_callback(lambda done: done.cancelled() or done.exception())
    try:
        await asyncio.wait([direct], timeout=ROUTE_SECONDS)
        if connection.has_route:
            await asyncio.wait([direct], timeout=HANDSHAKE_SECONDS - ROUTE_SECONDS)
        is_needed = not direct.done() or isinstance(
            direct.exception(), UnconnectedError
        )
        if is_needed and (link := await stream()) is not None:
            connection.abort()
            return link
        return await direct
    finally:
        direct.cancel()


class _WebRtc(msgspec.Struct, frozen=True):
    """The lazily imported parts that make connections."""

    connection: type[RtcConnection]
    certificate: Certificate
    """All connections of a switchboard use the same one."""


_loading: Final = Lock()
"""Serialises the WebRTC import, which each space and circle may start in a thread."""


def load_webrtc() -> _WebRtc:
    """Import the WebRTC libraries. Call this in a thread: it takes 0.1 s and 8 MB."""
    with _loading, lean_libraries():
        from transport.links.rtc_parts import configure_libraries
        from transport.links.sctp_speed import use_eager_sockets
        from transport.links.webrtc import RtcConnection, new_certificate

    configure_libraries()
    use_eager_sockets()
    return _WebRtc(RtcConnection, new_certificate())


def steady_ms() -> float:
    """Return milliseconds of a monotonic clock that also runs during sleep."""
    return platform.steady_ns() / 1_000_000
