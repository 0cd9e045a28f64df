"""Adapts classes of aiortc and aioice: bounds their memory and their waiting times.

These subclasses use private names of the libraries. So pyproject.toml requires exact
versions.
"""

import asyncio
import logging
import random
from collections.abc import Callable
from contextlib import suppress
from functools import cached_property
from typing import Final, cast, override

import aioice.ice
from aioice import TransportPolicy
from aiortc import rtcsctptransport
from aiortc.rtcdtlstransport import (
    RTCCertificate,
    RTCDtlsTransport,
    SRTPProtectionProfile,
)
from aiortc.rtcicetransport import RTCIceGatherer
from aiortc.rtcsctptransport import RTCSctpTransport
from OpenSSL import SSL

from transport.link import UnconnectedError
from transport.links.chunks import MAX_MESSAGE_BYTES, Channel
from transport.waiting import first_answer

GATHER_SECONDS: Final = 1
GATHER_WITH_TURN_SECONDS: Final = 2
SLOW_STUN_SECONDS: Final = 3
"""The limit for the first STUN answer, DNS included, if the link depends on one."""
SCTP_PORT: Final = 5000
BINARY: Final = 53
"""The payload protocol identifier of binary messages (RFC 8831)."""
_EXPORTER_LABEL: Final = b"EXPORTER-fractality/1-bind"
MAX_READ_PACKETS: Final = 8
"""Packets that are decrypted before other tasks run. While another thread computes,
each may take some milliseconds: it gives up Python's interpreter several times."""
_CHANNELS: Final = frozenset(Channel)
_APPLICATION_DATA: Final = b"\x17"
"""The type of DTLS records with data (RFC 6347)."""
_DTLS_1_2: Final = 0xFEFD
CONSENT_SECONDS: Final = 4.0
"""The average interval between ICE consent checks."""
ANSWER_SECONDS: Final = 4.0
"""The timeout of a consent check: a busy link may take more than a second."""
REPEATED_QUESTIONS: Final = 3
"""Retries of an unanswered consent check, after 0.5, 1.5 and 3.5 s."""
_PADDING: Final = " " * 20


def configure_libraries() -> None:
    """Set options that aiortc and aioice read from module variables.

    They send a lost packet again after 0.25 s instead of 1.
    """
    aioice.ice.PAC_TIMEOUT = 0  # a description has all candidates, so none is awaited
    rtcsctptransport.SCTP_RTO_MIN = 0.25  # type: ignore[assignment]  # a float works, too
    rtcsctptransport.SCTP_RTO_INITIAL = 1.0
    for library in ("aioice", "aiortc"):
        # Their less severe messages contain addresses of peers.
        logging.getLogger(library).setLevel(logging.WARNING)


class _Padding:
    """Wraps an aioice socket to pad STUN requests to the size of their responses."""

    def __init__(self, protocol: aioice.ice.StunProtocol) -> None:
        self._protocol = protocol
        self.local_candidate = protocol.local_candidate

    async def request(
        self, request: aioice.stun.Message, address: tuple[str, int]
    ) -> tuple[aioice.stun.Message, tuple[str, int]]:
        request.attributes["SOFTWARE"] = _PADDING
        return await self._protocol.request(request, address)


class Ice(aioice.ice.Connection):
    """ICE with a time limit for gathering; uses loopback if there is no network."""

    take_packet: Callable[[bytes], bool] | None = None
    """Handles a packet now and returns True, or leaves it to the task that reads."""
    needs_stun = True
    """Whether a slow STUN server is worth waiting for."""

    @cached_property
    def _is_stun_answered(self) -> asyncio.Event:
        return asyncio.Event()

    @override
    def _data_received(self, data: bytes, component: int) -> None:
        """Pass a packet to `take_packet` if none is queued; else queue it. Drop empty
        ones.

        Anybody can send an empty one, on which aiortc would end the connection.
        """
        if not data:
            return
        if self.take_packet is not None and self._queue.empty():
            try:
                if self.take_packet(data):
                    return
            except Exception:  # noqa: BLE001  # as in the task, it ends the connection
                self._queue.put_nowait(None)
                return
        super()._data_received(data, component)

    @override
    async def gather_candidates(
        self, on_candidate: Callable[[aioice.Candidate | None], None] | None = None
    ) -> None:
        """Gather candidates; there are none if no file descriptor is free."""
        with suppress(OSError):
            await super().gather_candidates(on_candidate)

    @override
    async def _gather_host_candidates(
        self, component: int, addresses: list[str]
    ) -> None:
        if not addresses and self._transport_policy is TransportPolicy.ALL:
            addresses = ["127.0.0.1"]
        await super()._gather_host_candidates(component, addresses)

    @override
    async def _gather_relayed_candidate(
        self, component: int, turn_server: tuple[str, int]
    ) -> None:
        async with asyncio.timeout(GATHER_WITH_TURN_SECONDS):
            await super()._gather_relayed_candidate(component, turn_server)

    @override
    async def _gather_server_reflexive_candidate(
        self, protocol: aioice.ice.StunProtocol, stun_server: tuple[str, int]
    ) -> None:
        """Get our public address by STUN. The request is padded, since a relay sends
        strangers no more bytes than it got.
        """
        gather = super()._gather_server_reflexive_candidate

        async def ask() -> bool:
            await gather(
                cast("aioice.ice.StunProtocol", _Padding(protocol)), stun_server
            )
            self._is_stun_answered.set()
            return True

        async def give_up() -> bool:
            """Wait no longer for an interface without a route, if another has one."""
            await asyncio.sleep(GATHER_SECONDS)
            return await self._is_stun_answered.wait()

        async with asyncio.timeout(self._stun_seconds):
            await first_answer((ask(), give_up()))

    @property
    def _stun_seconds(self) -> int:
        if self.turn_server is not None:
            return GATHER_WITH_TURN_SECONDS
        return SLOW_STUN_SECONDS if self.needs_stun else GATHER_SECONDS

    @override
    async def connect(self) -> None:
        """Connect to the peer; raises `ConnectionError` on failure or after closing."""
        await super().connect()
        consent = self._query_consent_task
        if self._closing and consent is not None:
            # aioice starts its consent checks even then, and would never stop them.
            consent.cancel()
            await asyncio.wait([consent])
            raise ConnectionError

    @override
    async def _query_consent(self) -> None:
        """Ask the peer whether it is there (RFC 7675), and close if it is not.

        aioice takes 32 s to notice that, and takes a late answer for none.
        """
        is_there = True
        while is_there:
            # The RFC wants a random part, so that not all links ask at once.
            await asyncio.sleep(CONSENT_SECONDS * random.uniform(0.8, 1.2))  # noqa: S311  # no secret
            is_there = await self._has_consent()
        self._query_consent_task = None
        await self.close()

    async def _has_consent(self) -> bool:
        assert self.remote_password is not None  # noqa: S101  # for the type checker
        key = self.remote_password.encode()
        try:
            async with asyncio.timeout(ANSWER_SECONDS):
                for pair in self._nominated.values():
                    await pair.protocol.request(
                        self._build_request(pair, nominate=False),
                        pair.remote_addr,
                        integrity_key=key,
                        retransmissions=REPEATED_QUESTIONS,
                    )
        except aioice.stun.TransactionError, TimeoutError:
            return False
        return True


class Gatherer(RTCIceGatherer):
    """A gatherer of aiortc that uses our `Ice`."""

    def __init__(self, connection: Ice) -> None:
        super().__init__([])
        self._connection = connection


class Certificate(RTCCertificate):
    """A certificate whose connections speak DTLS 1.2.

    OpenSSL 4.1 would offer DTLS 1.3, whose records `Dtls` does not read directly.
    """

    @override
    def _create_ssl_context(
        self, srtp_profiles: list[SRTPProtectionProfile]
    ) -> SSL.Context:
        context = super()._create_ssl_context(srtp_profiles)
        context.set_max_proto_version(_DTLS_1_2)
        return context


class Dtls(RTCDtlsTransport):
    """DTLS with access to the keying material, and with faster reading."""

    _is_handshake_over = False

    def exporter(self) -> bytes:
        """Return 32 bytes that only the two ends of this connection can derive."""
        if self._ssl is None:
            raise UnconnectedError
        return self._ssl.export_keying_material(_EXPORTER_LABEL, 32)

    @property
    def is_closed_by_peer(self) -> bool:
        """Whether the peer has closed the connection."""
        return self._ssl is not None and bool(
            self._ssl.get_shutdown() & SSL.RECEIVED_SHUTDOWN
        )

    @override
    async def _recv_next(self) -> None:
        """Read packets; after the handshake, skip the work that only it needs."""
        if not self._is_handshake_over:
            await super()._recv_next()
            self._is_handshake_over = (
                self.state == "connected"
                and self._ssl is not None
                and self._ssl.DTLSv1_get_timeout() is None
            )
            ice = self.transport._connection  # noqa: SLF001 - it is ours
            if self._is_handshake_over and isinstance(ice, Ice):
                ice.take_packet = self._take_packet
            return
        for _ in range(MAX_READ_PACKETS):
            await self._read(await self.transport._recv())  # noqa: SLF001 - as aiortc does

    def _take_packet(self, data: bytes) -> bool:
        """Process a packet now if it is DTLS application data; return whether
        it was.
        """
        if data[:1] != _APPLICATION_DATA or self.state != "connected":
            return False
        with suppress(StopIteration):  # it never waits
            self._read(data).send(None)
        return True

    async def _read(self, data: bytes) -> None:
        if self._ssl is None or not 19 < data[0] < 64:  # not DTLS (RFC 7983)
            return
        self._ssl.bio_write(data)
        try:
            plain = self._ssl.recv(1500)
        except SSL.ZeroReturnError:
            raise ConnectionError from None
        except SSL.Error:
            await self._write_ssl()  # it may have to repeat its last handshake packet
            return
        if self._data_receiver is not None:
            await self._data_receiver._handle_data(plain)  # noqa: SLF001 - the same

    @override
    async def _send_data(self, data: bytes) -> None:
        """Send data; raises `ConnectionError` also while the connection closes."""
        try:
            await super()._send_data(data)
        except SSL.Error:  # aiortc says later that it is closed
            raise ConnectionError from None

    @property
    def reader_task(self) -> asyncio.Future[None] | None:
        """The task that reads packets, if there is one."""
        return self._task


class Sctp(RTCSctpTransport):
    """SCTP that accepts only binary messages on the two channels of a link."""

    def __init__(
        self,
        dtls: RTCDtlsTransport,
        deliver: Callable[[Channel, bytes], None],
        misbehaved: Callable[[], None],
    ) -> None:
        super().__init__(dtls, SCTP_PORT)
        self._deliver = deliver
        self._misbehaved = misbehaved
        self._ignores_input = False

    @override
    async def _send_chunk(
        self, chunk: rtcsctptransport.Chunk, verification_tag: int | None = None
    ) -> None:
        # Treat a packet that cannot be sent as lost. The reader notices that the
        # connection has ended. In aiortc the error would end tasks that nobody awaits.
        with suppress(ConnectionError):
            await super()._send_chunk(chunk, verification_tag)

    @override
    async def _receive_data_chunk(self, chunk: rtcsctptransport.DataChunk) -> None:
        if self._ignores_input:
            return
        if chunk.stream_id not in _CHANNELS or not chunk.user_data:
            self._refuse()
            return
        await super()._receive_data_chunk(chunk)
        if self._advertised_rwnd <= 0 and not self._sack_ranges:
            self._refuse()  # nothing is missing, so one message fills the window

    @override
    async def _receive_ordered_messages(
        self, inbound_stream: rtcsctptransport.InboundStream
    ) -> None:
        """Deliver messages without a pause, which `Dtls._take_packet` cannot make."""
        for message in inbound_stream.pop_messages():
            await self._receive_message(message)

    @override
    async def _receive(self, stream_id: int, pp_id: int, data: bytes) -> None:
        if self._ignores_input:
            return
        if pp_id != BINARY or len(data) > MAX_MESSAGE_BYTES:
            self._refuse()
            return
        self._deliver(Channel(stream_id), data)

    def _refuse(self) -> None:
        self._ignores_input = True
        self._misbehaved()
