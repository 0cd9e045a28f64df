"""Encrypted WebRTC connections (ICE, DTLS and SCTP), made with aiortc and aioice.

This uses the layers below aiortc's RTCPeerConnection, so session descriptions (SDP) are
neither written nor parsed. Rules of this file:

1. `aclose` always closes all sockets and ends all tasks.
2. A message handler never raises and never waits. If it raised, aiortc would end the
   connection; if it waited, messages would lose their order.
3. The memory that a peer can make us use is bounded, here and in `rtc_parts`.
"""

import asyncio
import time
from collections.abc import Callable
from contextlib import suppress
from ipaddress import ip_address
from ssl import SSLContext
from typing import Any, Final, Protocol

from aioice import TransportPolicy
from aiortc.rtcdatachannel import RTCDataChannel, RTCDataChannelParameters
from aiortc.rtcdtlstransport import RTCDtlsFingerprint, RTCDtlsParameters
from aiortc.rtcicetransport import (
    RTCIceCandidate,
    RTCIceParameters,
    RTCIceTransport,
)
from aiortc.rtcsctptransport import RTCSctpCapabilities

from transport.containment import ContainedTasks
from transport.link import LinkEnd, UnconnectedError
from transport.links.chunks import MAX_MESSAGE_BYTES, Channel
from transport.links.description import (
    MAX_CANDIDATES,
    Candidate,
    CandidateKind,
    Description,
)
from transport.links.ice_servers import IceServers
from transport.links.lean_libraries import has_known_versions
from transport.links.rtc_parts import (
    SCTP_PORT,
    Certificate,
    Dtls,
    Gatherer,
    Ice,
    Sctp,
)
from transport.links.sctp_speed import FastSctp

MAX_HELD_MESSAGES: Final = 64
"""Messages that are kept before the peer has proved its identity."""
LOW_WATER_BYTES: Final = 16 * 1024
_KINDS: Final = {
    "host": CandidateKind.HOST,
    "srflx": CandidateKind.SERVER_REFLEXIVE,
    "relay": CandidateKind.RELAY,
}
_KIND_NAMES: Final = {kind: name for name, kind in _KINDS.items()}


def new_certificate() -> Certificate:
    """Return a new certificate, for one run of the program."""
    return Certificate.generateCertificate()


class MessageReceiver(Protocol):
    """Receives the messages and events of a connection, as `ChunkedLink` does."""

    def deliver(self, channel: Channel, message: bytes, /) -> None:
        """Take a message, without raising or waiting."""

    def wake_senders(self) -> None:
        """Note that there is room to send."""

    def end(self, end: LinkEnd, /) -> None:
        """Note that the connection has ended."""


class RtcConnection:
    """One attempt to connect to a peer; if it succeeds, the wire of a link."""

    def __init__(
        self,
        certificate: Certificate,
        servers: IceServers,
        tasks: ContainedTasks,
        *,
        is_offerer: bool,
        turn_transport: str | None = None,
        turn_context: SSLContext | None = None,
        needs_stun: bool = False,
        ice: Ice | None = None,
    ) -> None:
        ice = ice or Ice(
            ice_controlling=is_offerer,
            **_server_arguments(servers, turn_transport, turn_context),
        )
        ice.needs_stun = needs_stun
        self._tasks = tasks
        self._gatherer = Gatherer(ice)
        self._ice = RTCIceTransport(self._gatherer)
        self._dtls = Dtls(self._ice, [certificate])
        sctp = FastSctp if has_known_versions() else Sctp
        self._sctp = sctp(self._dtls, self._deliver, self._misbehave)
        self._channels = {channel: self._open(channel) for channel in Channel}
        self._gathering: asyncio.Task[None] | None = None
        self._closing: asyncio.Task[None] | None = None
        self._link: MessageReceiver | None = None
        self._held: list[tuple[Channel, bytes]] = []
        self._end: LinkEnd | None = None
        self._changed = asyncio.Event()
        self._dtls.on("statechange", self._check_state)

    async def gather(self) -> None:
        """Find the addresses at which this device may be reached (ICE candidates)."""
        # If this were cancelled, aioice would leave its sockets open.
        self._gathering = self._tasks.create_task(self._gatherer.gather())
        await asyncio.shield(self._gathering)

    @property
    def is_by_turn(self) -> bool:
        """Whether this end has an address on a TURN server."""
        candidates = self._gatherer.getLocalCandidates()
        return any(candidate.type == "relay" for candidate in candidates)

    @property
    def has_route(self) -> bool:
        """Whether packets have come through in both directions."""
        return self._ice.state == "completed"

    def description(self) -> Description:
        """Return the description that the peer needs to connect."""
        parameters = self._gatherer.getLocalParameters()
        fingerprints = self._dtls.getLocalParameters().fingerprints
        (sha256,) = (each for each in fingerprints if each.algorithm == "sha-256")
        found = [_to_wire(each) for each in self._gatherer.getLocalCandidates()]
        found.sort(key=lambda candidate: candidate.kind, reverse=True)
        return Description(
            username=str(parameters.usernameFragment),
            password=str(parameters.password),
            fingerprint=bytes.fromhex(sha256.value.replace(":", "")),
            candidates=tuple(found[:MAX_CANDIDATES]),
        )

    async def connect(self, remote: Description) -> None:
        """Connect to the peer with this description, or raise `UnconnectedError`."""
        try:
            await self._connect(remote)
        except Exception as error:
            raise UnconnectedError from error

    async def _connect(self, remote: Description) -> None:
        for candidate in remote.candidates:
            await self._ice.addRemoteCandidate(_from_wire(candidate))
        await self._ice.addRemoteCandidate(None)
        await self._ice.start(RTCIceParameters(remote.username, remote.password))
        if self._ice.state != "completed" or self._end is not None:
            raise UnconnectedError
        fingerprint = RTCDtlsFingerprint("sha-256", remote.fingerprint.hex(":"))
        await self._dtls.start(RTCDtlsParameters([fingerprint]))
        if self._dtls.state != "connected" or self._end is not None:
            raise UnconnectedError
        await self._sctp.start(RTCSctpCapabilities(MAX_MESSAGE_BYTES), SCTP_PORT)
        await self._wait_until(lambda: self._sctp.state == "connected")

    def exporter(self) -> bytes:
        """Return 32 bytes that only the two ends of this connection can derive."""
        return self._dtls.exporter()

    async def first_control_message(self) -> bytes:
        """Wait for the message with which the peer proves its identity."""
        await self._wait_until(lambda: self._first_control_index() is not None)
        return self._held.pop(self._first_control_index() or 0)[1]

    def attach(self, link: MessageReceiver) -> None:
        """Deliver all messages to `link`, including those that have arrived before."""
        held, self._held = self._held, []
        self._link = link
        for channel, message in held:
            link.deliver(channel, message)
        if self._end is not None:
            link.end(self._end)

    def send(self, channel: Channel, message: bytes) -> None:
        """Buffer a message; do nothing if the connection has ended."""
        if self._channels[channel].readyState == "open":
            self._channels[channel].send(message)

    def buffered(self, channel: Channel) -> int:
        """Return how many bytes of a channel wait to be sent."""
        return self._channels[channel].bufferedAmount

    def abort(self) -> None:
        """Start closing, without waiting."""
        if self._closing is None:
            self._closing = self._tasks.create_task(self._close())

    async def aclose(self) -> None:
        """Close the connection and wait for the end; may be called twice."""
        self.abort()
        if self._closing is not None:
            await asyncio.shield(self._closing)

    async def _close(self) -> None:
        if self._gathering is not None:
            await asyncio.wait([self._gathering])
        reader_task = self._dtls.reader_task
        self._set_end(LinkEnd.CLOSED_HERE)
        for stop in (self._sctp.stop, self._dtls.stop, self._ice.stop):
            with suppress(Exception):  # if one fails, the others still close
                await stop()
        if reader_task is not None:
            await asyncio.wait([reader_task])

    def _open(self, channel: Channel) -> RTCDataChannel:
        parameters = RTCDataChannelParameters(
            label=channel.name.lower(), negotiated=True, id=channel
        )
        opened = RTCDataChannel(self._sctp, parameters)
        opened.bufferedAmountLowThreshold = LOW_WATER_BYTES
        opened.on("open", self._check_state)
        opened.on("close", self._check_state)
        opened.on("bufferedamountlow", self._wake_senders)
        return opened

    def _deliver(self, channel: Channel, message: bytes) -> None:
        if self._link is not None:
            self._link.deliver(channel, message)
        elif len(self._held) < MAX_HELD_MESSAGES:
            self._held.append((channel, message))
            self._changed.set()
        else:
            self._misbehave()

    def _wake_senders(self) -> None:
        if self._link is not None:
            self._link.wake_senders()

    def _misbehave(self) -> None:
        self._set_end(LinkEnd.MISBEHAVED)
        self.abort()

    def _check_state(self) -> None:
        """Check whether the connection has ended, and why."""
        self._changed.set()
        if self._sctp.state == "closed":
            self._set_end(LinkEnd.CLOSED_BY_PEER)
        elif self._dtls.state in {"closed", "failed"}:
            by_peer = self._dtls.is_closed_by_peer
            self._set_end(LinkEnd.CLOSED_BY_PEER if by_peer else LinkEnd.LOST)

    def _set_end(self, end: LinkEnd) -> None:
        if self._end is None:
            self._end = end
            self._changed.set()
            if self._link is not None:
                self._link.end(end)

    async def _wait_until(self, condition: Callable[[], bool]) -> None:
        while not condition():
            if self._end is not None:
                raise UnconnectedError
            self._changed.clear()
            await self._changed.wait()

    def _first_control_index(self) -> int | None:
        for place, (channel, _) in enumerate(self._held):
            if channel is Channel.CONTROL:
                return place
        return None


def _server_arguments(
    servers: IceServers,
    turn_transport: str | None,
    turn_context: SSLContext | None = None,
) -> dict[str, Any]:
    """Return aioice's STUN and TURN arguments; no TURN if `turn_transport` is None."""
    arguments: dict[str, Any] = {}
    if servers.stun is not None:
        arguments["stun_server"] = (servers.stun.host, servers.stun.port)
    if servers.is_relay_only:
        arguments["transport_policy"] = TransportPolicy.RELAY
    turn = servers.turn
    if turn is not None and turn_transport is not None:
        username, password = turn.credentials(int(time.time()))
        arguments |= {
            "turn_server": (turn.host, turn.port),
            "turn_ssl": turn_context,
            "turn_transport": "udp" if turn_transport == "udp" else "tcp",
            "turn_username": username,
            "turn_password": password,
        }
    return arguments


def _to_wire(candidate: RTCIceCandidate) -> Candidate:
    return Candidate(
        kind=_KINDS[candidate.type],
        address=ip_address(candidate.ip).packed,
        port=candidate.port,
        priority=candidate.priority,
        foundation=candidate.foundation,
    )


def _from_wire(candidate: Candidate) -> RTCIceCandidate:
    return RTCIceCandidate(
        component=1,
        foundation=candidate.foundation,
        ip=str(ip_address(candidate.address)),
        port=candidate.port,
        priority=candidate.priority,
        protocol="udp",
        type=_KIND_NAMES[candidate.kind],
    )
