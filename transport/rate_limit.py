"""Rate limits: token buckets that fill again with time.

The limits themselves are where they are used: `space_sync.rate_limits` and
`circle_sync.rate_limits` for frames, `dialing.endpoint` for requests of an address.

Rules of this file:

1. A refused request takes no token: the next one succeeds as soon as there is a token.
2. Memory is bounded. The key that was used least recently is forgotten first.
"""

from collections import OrderedDict
from typing import Final

MAX_KEYS: Final = 4096


class TokenBucket:
    """Holds at most `burst` tokens and gains `per_second` new ones each second."""

    __slots__ = ("_burst", "_filled_ms", "_per_second", "_tokens")

    def __init__(self, burst: float, per_second: float, now_ms: int) -> None:
        self._burst = burst
        self._per_second = per_second
        self._tokens = burst
        self._filled_ms = now_ms

    def take(self, now_ms: int) -> bool:
        """Take a token; return whether there was one."""
        gained = max(0, now_ms - self._filled_ms) * self._per_second / 1000
        self._tokens = min(self._burst, self._tokens + gained)
        self._filled_ms = max(now_ms, self._filled_ms)
        if self._tokens < 1:
            return False
        self._tokens -= 1
        return True


class TokenBuckets[Key]:
    """A token bucket for each key, such as an address or an author."""

    def __init__(self, burst: float, per_second: float) -> None:
        self._burst = burst
        self._per_second = per_second
        self._buckets: OrderedDict[Key, TokenBucket] = OrderedDict()

    def take(self, key: Key, now_ms: int) -> bool:
        """Take a token of a key; return whether there was one."""
        bucket = self._buckets.pop(key, None)
        if bucket is None:
            bucket = TokenBucket(self._burst, self._per_second, now_ms)
        self._buckets[key] = bucket
        if len(self._buckets) > MAX_KEYS:
            self._buckets.popitem(last=False)
        return bucket.take(now_ms)
