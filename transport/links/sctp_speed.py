"""Replaces slow parts of aiortc's SCTP: several times faster, same protocol.

aiortc acknowledges every packet. For each acknowledgement it checks all packets under
way, and it sends a lost one many times. Rules of this file:

1. Only the code for reliable, ordered channels is replaced: a link uses no others. The
   peer may use any SCTP implementation.
2. An acknowledgement waits until all packets that have already arrived are read, but
   not for a timer: without acknowledgements the sender stops. The exception is a single
   packet that is not full. No sender waits for room after it, so its acknowledgement
   goes with the next packet in the other direction, if one follows soon.
3. This uses internals of exact versions of the libraries. If others are installed,
   `has_known_versions` is false and the slower classes in `rtc_parts` are used.
"""

import asyncio
import time
from collections import deque
from collections.abc import Sequence
from contextlib import suppress
from typing import Any, Final, override

import aioice.ice
from aioice.ice import StunProtocol
from aiortc.rtcdatachannel import RTCDataChannel
from aiortc.rtcsctptransport import (
    RECEIVE_CHUNK_OVERHEAD,
    SCTP_TSN_MODULO,
    USERDATA_MAX_LENGTH,
    AssociationState,
    Chunk,
    DataChunk,
    OutboundMessage,
    SackChunk,
)
from aiortc.utils import uint32_gt, uint32_gte

from transport.links.lean_libraries import has_known_versions
from transport.links.losses import Losses
from transport.links.rtc_parts import BINARY, Sctp

MAX_DATAGRAMS: Final = 8
"""Datagrams that are read at once before other tasks run."""
MAX_UNACKNOWLEDGED: Final = 8
"""After this many packets an acknowledgement is sent at once."""
BURST_BYTES: Final = 32 * USERDATA_MAX_LENGTH
DELAY_SECONDS: Final = 0.05
"""How long the acknowledgement of a small packet may wait; peers allow 0.25 s."""
SACK_BYTES: Final = 16
MAX_GROWTH_BYTES: Final = 8 * USERDATA_MAX_LENGTH
LATE_SECONDS: Final = 0.2
"""The least margin of the retransmission timeout over the round-trip time."""
MAX_WINDOW_BYTES: Final = 1024 * 1024
"""The receive window that aiortc offers."""
_PATIENCE: Final = 0.25
"""The reordering window, as a fraction of the round-trip time."""


def use_eager_sockets() -> None:
    """Make new connections use `EagerProtocol`."""
    if has_known_versions():
        aioice.ice.StunProtocol = EagerProtocol  # type: ignore[misc]  # there is no option for it


class EagerProtocol(StunProtocol):
    """Reads all waiting datagrams at once, not one for each turn of the event loop."""

    @override
    def datagram_received(self, data: bytes | str, addr: tuple[Any, ...]) -> None:
        """Handle a datagram and all others that wait on the socket."""
        self._take(data, addr)
        waiting = getattr(self.transport, "_sock", None)
        if waiting is None:  # the transport of another event loop, or of a TURN server
            return
        for _ in range(MAX_DATAGRAMS - 1):
            if self.transport.is_closing():
                return
            try:
                data, addr = waiting.recvfrom(65_536)
            except BlockingIOError, InterruptedError:
                return
            except OSError as error:
                self.error_received(error)
                return
            self._take(data, addr)

    def _take(self, data: bytes | str, addr: tuple[Any, ...]) -> None:
        if isinstance(data, bytes) and data and data[0] > 3:  # not STUN (RFC 7983)
            self.receiver._data_received(data, self.local_candidate.component)
        else:
            super().datagram_received(data, addr)


class _WithSack(Chunk):
    """An SCTP chunk bundled behind a cumulative acknowledgement."""

    def __init__(self, chunk: DataChunk, last_tsn: int | None, room: int) -> None:
        self._chunk = chunk
        self._sack = SackChunk()
        self._sack.cumulative_tsn = last_tsn or 0
        self._sack.advertised_rwnd = max(0, room)

    def __bytes__(self) -> bytes:
        return bytes(self._sack) + bytes(self._chunk)


class FastSctp(Sctp):
    """SCTP whose work for each packet does not grow with the packets under way."""

    _unacknowledged = 0
    _acknowledging: asyncio.Task[None] | None = None
    _delayed: asyncio.TimerHandle | None = None
    """The timer for the delayed acknowledgement of a single small packet."""
    _is_last_small = False
    """Whether the last packet was not full."""

    def __init__(self, *arguments: Any) -> None:
        super().__init__(*arguments)
        self._losses = Losses()
        self._lost: deque[DataChunk] = deque()
        """Chunks to send again."""
        self._room = MAX_WINDOW_BYTES
        """The peer's advertised receive window."""
        self._needed_room = 0
        """How much of that the packets under way will take. aiortc charges more than
        their size, and drops those that do not fit.
        """
        self._gaps: dict[int, int] = {}
        """Runs of chunks that arrived after a lost one: first number and length."""

    @override
    async def _send_sack(self) -> None:
        """Acknowledge at once after losses, duplicates or many packets, else soon."""
        self._sack_needed = False
        self._unacknowledged += 1
        if (
            self._sack_ranges
            or self._sack_duplicates
            or self._unacknowledged >= MAX_UNACKNOWLEDGED
        ):
            await self._acknowledge()
        elif self._is_last_small and self._unacknowledged == 1:
            loop = asyncio.get_running_loop()
            self._delayed = loop.call_later(DELAY_SECONDS, self._acknowledge_soon)
        else:
            self._acknowledge_soon()

    def _acknowledge_soon(self) -> None:
        """Acknowledge after the packets that have already arrived are read."""
        if self._acknowledging is None:
            loop = asyncio.get_running_loop()
            self._acknowledging = loop.create_task(self._acknowledge_rest())

    async def _acknowledge_rest(self) -> None:
        self._acknowledging = None
        if self._unacknowledged:
            await self._acknowledge()

    async def _acknowledge(self) -> None:
        self._note_acknowledged()
        await super()._send_sack()

    def _note_acknowledged(self) -> None:
        self._unacknowledged = 0
        if self._delayed is not None:
            self._delayed.cancel()
            self._delayed = None

    @override
    def _data_channel_send(self, channel: RTCDataChannel, data: bytes | str) -> None:
        """Send a short message at once; aiortc would begin a task for it.

        Long ones are sent in many packets, between which others get their turn.
        """
        if isinstance(data, str) or not 0 < len(data) <= USERDATA_MAX_LENGTH:
            super()._data_channel_send(channel, data)
            return
        channel._addBufferedAmount(len(data))
        message = OutboundMessage(channel=channel, protocol=BINARY, user_data=data)
        self._data_channel_enqueue(message)
        with suppress(StopIteration):  # it never waits
            self._data_channel_flush(now=time.monotonic()).send(None)

    @override
    async def _receive_data_chunk(self, chunk: DataChunk) -> None:
        self._is_last_small = len(chunk.user_data) < USERDATA_MAX_LENGTH
        await super()._receive_data_chunk(chunk)

    @override
    async def _send_chunk(
        self, chunk: Chunk, verification_tag: int | None = None
    ) -> None:
        """Send a chunk; a small one carries the pending acknowledgement along."""
        if (
            self._delayed is not None
            and isinstance(chunk, DataChunk)
            and len(chunk.user_data) <= USERDATA_MAX_LENGTH - SACK_BYTES
        ):
            self._note_acknowledged()
            chunk = _WithSack(chunk, self._last_received_tsn, self._advertised_rwnd)
        await super()._send_chunk(chunk, verification_tag)

    @override
    async def _receive_sack_chunk(self, chunk: SackChunk) -> None:
        """Remove acknowledged chunks from the queue, and send more."""
        if uint32_gt(self._last_sacked_tsn, chunk.cumulative_tsn):
            return
        is_used = self._flight_size >= self._cwnd
        self._last_sacked_tsn = self._advanced_peer_ack_tsn = chunk.cumulative_tsn
        self._room = chunk.advertised_rwnd
        first = self._sent_queue[0] if self._sent_queue else None
        done_bytes = self._take_acknowledged() + self._take_gaps(chunk.gaps)
        if self._fast_recovery_exit is not None and uint32_gte(
            chunk.cumulative_tsn, self._fast_recovery_exit
        ):
            self._fast_recovery_exit = None
        elif self._fast_recovery_exit is None and done_bytes and is_used:
            self._grow_window(done_bytes)
        self._find_lost()
        if not self._sent_queue:
            self._t3_cancel()
        elif self._sent_queue[0] is not first:
            self._t3_restart()
        now = time.monotonic()
        if self._data_channel_queue or self._reconfig_queue:
            await self._data_channel_flush(now=now)
        await self._transmit(now=now)

    def _take_acknowledged(self) -> int:
        """Remove chunks that arrived in order; return the newly acknowledged bytes."""
        arrived = []
        while self._sent_queue and uint32_gte(
            self._last_sacked_tsn, self._sent_queue[0].tsn
        ):
            done = self._sent_queue.popleft()
            if not done._acked:
                arrived.append(done)
        return self._note_arrived(arrived)

    def _take_gaps(self, gaps: Sequence[tuple[int, int]]) -> int:
        """Mark chunks that arrived after a lost one; return their size in bytes.

        `gaps` has the first and last offset of each run; the next expected chunk is 1.
        """
        arrived = []
        before, self._gaps = self._gaps, {}
        end = 0
        for first, last in gaps:
            number = (self._last_sacked_tsn + first) % SCTP_TSN_MODULO
            self._gaps[number] = length = last - first + 1
            # Most runs only grow at their end.
            start = max(end, first - 1 + min(before.get(number, 0), length))
            end = max(end, last)
            for place in range(start, min(last, len(self._sent_queue))):
                done = self._sent_queue[place]
                if not done._acked:
                    arrived.append(done)
        return self._note_arrived(arrived)

    def _note_arrived(self, arrived: Sequence[DataChunk]) -> int:
        """Record newly acknowledged chunks; return their size in bytes."""
        for done in arrived:
            done._acked = True
            self._flight_size_decrease(done)
            self._losses.arrived(done._sent_time or 0.0)
        if arrived and arrived[-1]._sent_count == 1:
            now = time.monotonic()
            seconds = now - (arrived[-1]._sent_time or 0.0)
            self._update_rto(seconds)
            self._losses.answered(seconds, now)
        return sum(done._book_size for done in arrived)

    @override
    def _flight_size_increase(self, chunk: DataChunk) -> None:
        if not chunk._in_flight:
            self._needed_room += chunk._book_size + RECEIVE_CHUNK_OVERHEAD
        super()._flight_size_increase(chunk)

    @override
    def _flight_size_decrease(self, chunk: DataChunk) -> None:
        if chunk._in_flight:
            self._needed_room -= chunk._book_size + RECEIVE_CHUNK_OVERHEAD
        super()._flight_size_decrease(chunk)

    def _find_lost(self) -> None:
        """Queue lost chunks for retransmission, and slow down on congestion."""
        for chunk in self._losses.found((self._srtt or 0.0) * _PATIENCE):
            self._flight_size_decrease(chunk)
            self._lost.append(chunk)
            if self._fast_recovery_exit is None and self._losses.is_line_full:
                self._ssthresh = max(self._cwnd // 2, 4 * USERDATA_MAX_LENGTH)
                self._cwnd = self._ssthresh
                self._partial_bytes_acked = 0
                self._fast_recovery_exit = self._sent_queue[-1].tsn

    @override
    def _update_rto(self, R: float) -> None:
        """Update the retransmission timeout, keeping a margin over the RTT."""
        super()._update_rto(R)
        self._rto = max(self._rto, (self._srtt or 0.0) + LATE_SECONDS)

    def _grow_window(self, done_bytes: int) -> None:
        """Grow the congestion window, because a full one arrived.

        It counts bytes (RFC 3465), as one acknowledgement covers many packets.
        """
        if self._cwnd <= self._ssthresh:
            self._cwnd += min(done_bytes, MAX_GROWTH_BYTES)
        elif not self._losses.is_line_full:
            self._cwnd += done_bytes // 8
        else:
            self._partial_bytes_acked += done_bytes
            if self._partial_bytes_acked >= self._cwnd:
                self._partial_bytes_acked -= self._cwnd
                self._cwnd += USERDATA_MAX_LENGTH
        self._cwnd = min(self._cwnd, MAX_WINDOW_BYTES)

    @override
    def _t3_expired(self) -> None:
        """Handle the retransmission timeout: resend all unacknowledged chunks."""
        super()._t3_expired()
        self._lost = deque(each for each in self._sent_queue if not each._acked)

    @override
    async def _transmit(self, *, now: float, window_probe: bool = False) -> None:
        """Send as much as the congestion window allows, retransmissions first."""
        if self._association_state is AssociationState.CLOSED:
            return
        window = min(self._flight_size + BURST_BYTES, self._cwnd)
        while self._flight_size < window:
            if self._lost:
                chunk = self._lost.popleft()
                if chunk._acked or chunk._in_flight:  # it can be here twice
                    continue
            elif self._outbound_queue and self._needed_room <= self._room:
                chunk = self._outbound_queue.popleft()
                self._sent_queue.append(chunk)
            else:
                return
            self._flight_size_increase(chunk)
            chunk._sent_count += 1
            chunk._sent_time = time.monotonic()
            self._losses.sent(chunk, chunk._sent_time)
            await self._send_chunk(chunk)
            if chunk is self._sent_queue[0]:
                self._t3_restart()

    @override
    def _set_association_state(self, state: AssociationState) -> None:
        if state is AssociationState.CLOSED:
            self._note_acknowledged()
            if self._acknowledging is not None:
                self._acknowledging.cancel()
        super()._set_association_state(state)
