"""Detects packet loss, and decides whether congestion caused it.

SCTP treats each loss as congestion and halves its rate. A wireless link with 1 % loss
would then carry a few hundred kilobytes a second, whatever its capacity. But a
congested link queues packets before it drops them, which raises the round-trip time.
BBR and TCP Veno (Fu and Liew, 2003) use the same signal.
"""

from collections import deque
from collections.abc import Iterator
from typing import Final

from aiortc.rtcsctptransport import DataChunk

MAX_LOST_SHARE: Final = 0.04
"""A higher loss rate always counts as congestion: some networks have no queues."""
_REMEMBERED_PACKETS: Final = 256
_SLOWER: Final = 1.25
_JITTER_SECONDS: Final = 0.01
"""Extra delay that is not taken for congestion, since other programs run, too."""
_COMPARED: Final = 8
_PERIOD_SECONDS: Final = 30.0
"""The minimum round-trip time expires after one to two such periods: a device can
change to a slower network.
"""


class Losses:
    """Tracks send times and round-trip times, to detect loss and congestion."""

    def __init__(self) -> None:
        self._sent: deque[tuple[float, int, DataChunk]] = deque()
        """For each transmission: (time, the packet's send count then, packet)."""
        self._arrived_sent = 0.0
        """The latest send time among the packets that have arrived."""
        self._lost_share = 0.0
        self._recent: deque[float] = deque(maxlen=_COMPARED)
        self._least = [float("inf"), float("inf")]
        """The minimum round-trip times of this period and the previous one."""
        self._period_ends = 0.0

    def sent(self, packet: DataChunk, now: float) -> None:
        """Note that a packet was sent, perhaps once more."""
        self._sent.append((now, packet._sent_count, packet))

    def arrived(self, sent: float) -> None:
        """Record the arrival of a packet that was sent at the time `sent`."""
        self._lost_share -= self._lost_share / _REMEMBERED_PACKETS
        self._arrived_sent = max(self._arrived_sent, sent)

    def answered(self, seconds: float, now: float) -> None:
        """Record a round-trip time."""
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
        """Whether a loss indicates congestion; also true without measurements."""
        if not self._recent or self._lost_share > MAX_LOST_SHARE:
            return True
        return min(self._recent) > min(self._least) * _SLOWER + _JITTER_SECONDS
