"""Rate limits for the frames of a peer, and for the items that it may request.

Specification: docs/protocol/circle-sync.md. Flow control bounds the payloads.
"""

from typing import Final

from transport.circle_sync.frames import CircleFrame, CircleSetState, Compare, Give
from transport.rate_limit import TokenBucket

BURST: Final = 4000
PER_SECOND: Final = 1000
COMPARISONS_BURST: Final = 40
COMPARISONS_PER_SECOND: Final = 4
LEAST_PORTION: Final = 10_000
PORTIONS: Final = 4
PORTION_SECONDS: Final = 300


class CircleRateLimit:
    """The token buckets of one session, and a count of the requested items."""

    def __init__(self, here: CircleSetState, now_ms: int) -> None:
        self._frames = TokenBucket(BURST, PER_SECOND, now_ms)
        self._comparisons = TokenBucket(
            COMPARISONS_BURST, COMPARISONS_PER_SECOND, now_ms
        )
        self._started_ms = now_ms
        self._number = 0
        self._requested = 0
        self._count = sum(each.count for each in here.sets)

    def admits(self, frame: CircleFrame, now_ms: int) -> bool:
        """Return whether the peer may send this frame now. If not, it floods.

        Only the first turn of a comparison takes a token: `MAX_ROUNDS` limits the rest.
        """
        if isinstance(frame, Give):
            return True
        if isinstance(frame, Compare):
            is_next, self._number = frame.number != self._number, frame.number
            return not is_next or self._comparisons.take(now_ms)
        return self._frames.take(now_ms)

    def admits_items(self, count: int, here: CircleSetState, now_ms: int) -> bool:
        """Count `count` more requested items; return whether the peer is within its
        limit.

        Each `PORTION_SECONDS` it may request as many items as a circle has.
        """
        self._count = max(self._count, sum(each.count for each in here.sets))
        self._requested += count
        portion = max(LEAST_PORTION, self._count)
        seconds = (now_ms - self._started_ms) / 1000
        allowed = portion * (PORTIONS + seconds / PORTION_SECONDS)
        return self._requested <= allowed
