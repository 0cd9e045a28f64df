"""Finds packets that were lost, and judges whether a full line is the reason.

SCTP takes each loss for a sign that it sends too much, and sends half as much. On a
wireless line that loses one packet in a hundred, it would then carry a few hundred
kilobytes a second, whatever the line could do. But before a full line loses packets, it
lets them wait, so they take longer. BBR and TCP Veno (Fu and Liew, 2003) use the same
sign.
"""

from collections import deque
from collections.abc import Iterator
from typing import Final

from aiortc.rtcsctptransport import DataChunk

MAX_LOST_SHARE: Final = 0.04
"""If more is lost, the line counts as full, because some networks let nothing wait."""
_REMEMBERED_PACKETS: Final = 256
_SLOWER: Final = 1.25
_JITTER_SECONDS: Final = 0.01
"""Packets of an empty line may take so much longer, for other programs run, too."""
_COMPARED: Final = 8
_PERIOD_SECONDS: Final = 30.0
"""The quickest way there and back is forgotten after one to two such times: a device
can change to a slower network."""


class Losses:
    """Knows when each packet was sent, and how long the way there and back takes."""

    def __init__(self) -> None:
        self._sent: deque[tuple[float, int, DataChunk]] = deque()
        """The time of each sending, its number, and the packet."""
        self._arrived_sent = 0.0
        """When that was sent which was sent last of all that arrived."""
        self._lost_share = 0.0
        self._recent: deque[float] = deque(maxlen=_COMPARED)
        self._least = [float("inf"), float("inf")]
        """In this period, and in the one before."""
        self._period_ends = 0.0

    def sent(self, packet: DataChunk, now: float) -> None:
        """Note that a packet was sent, perhaps once more."""
        self._sent.append((now, packet._sent_count, packet))

    def arrived(self, sent: float) -> None:
        """Note that a packet arrived that was sent at a time."""
        self._lost_share -= self._lost_share / _REMEMBERED_PACKETS
        self._arrived_sent = max(self._arrived_sent, sent)

    def answered(self, seconds: float, now: float) -> None:
        """Note how long a packet and its acknowledgement took together."""
        if now >= self._period_ends:
            self._least = [float("inf"), self._least[0]]
            self._period_ends = now + _PERIOD_SECONDS
        self._least[0] = min(self._least[0], seconds)
        self._recent.append(seconds)

    def found(self, patience: float) -> Iterator[DataChunk]:
        """Yield each packet that was lost: a much later one arrived (RFC 8985).

        `patience` is how many seconds a packet may be overtaken by.
        """
        while self._sent:
            time, number, packet = self._sent[0]
            is_done = packet._acked or packet._sent_count != number
            if not is_done:
                if time + patience >= self._arrived_sent:
                    return
                self._lost_share += (1 - self._lost_share) / _REMEMBERED_PACKETS
                yield packet
            self._sent.popleft()

    @property
    def is_line_full(self) -> bool:
        """Whether to send less after a loss; also if nothing is known."""
        if not self._recent or self._lost_share > MAX_LOST_SHARE:
            return True
        return min(self._recent) > min(self._least) * _SLOWER + _JITTER_SECONDS
