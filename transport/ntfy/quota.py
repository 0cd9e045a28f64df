"""Limits the requests that this device sends to one ntfy server.

Specification: docs/protocol/ntfy.md, "Budget". Rule: announcements leave a reserve for
calls and answers, both of the day's messages and of the burst.
"""

from typing import Final

import msgspec

from transport.ntfy.refusals import MAX_RETRY_SECONDS, NtfyFailure, NtfyRefusal

DAILY_MESSAGES: Final = 120
"""Two computers behind one router stay below the 250 that ntfy.sh allows an address."""
ANNOUNCING_MESSAGES: Final = 90
"""After so many messages in a day, there are no more announcements."""
PROMPT_MESSAGES: Final = 45
"""After so many messages in a day, announcements are spread over the rest of it."""
PROMPT_IF_ANSWERED: Final = 70
"""The same, for a topic at which the last announcement led to a link."""
BURST: Final = 50
"""Requests that are sent without a pause; ntfy allows an address 60."""
REQUEST_MS: Final = 5000
"""In this time, ntfy allows one more request."""
_BURST_RESERVE: Final = 10
_DAY_MS: Final = 24 * 3600 * 1000
_HOUR_MS: Final = 3600 * 1000


class NtfyQuota(msgspec.Struct):
    """The requests sent to one server. A day begins at midnight UTC."""

    day: int = 0
    sent: int = 0
    refilled_ms: int = 0
    """When the whole burst is available again."""
    silent_until_ms: int = 0
    """Set by status 429: a server bans addresses that go on."""
    is_daily_limit: bool = False
    """Whether the silence is due to the server's limit of messages in a day."""
    network: str = ""
    """Identifies the network in which the silence holds."""

    def sent_today(self, now_ms: int) -> int:
        return self.sent if self.day == now_ms // _DAY_MS else 0

    def silence_ms(self, now_ms: int) -> int:
        """Return how much longer the server must get no request."""
        left_ms = self.silent_until_ms - now_ms
        # A time from a clock that was far ahead must not silence it for years.
        return left_ms if 0 < left_ms <= MAX_RETRY_SECONDS * 1000 + _HOUR_MS else 0

    def failure(self, now_ms: int) -> NtfyFailure | None:
        """Return why no request may be sent now, if so."""
        if self.silence_ms(now_ms):
            return NtfyFailure.TOO_MANY if self.is_daily_limit else NtfyFailure.BUSY
        return NtfyFailure.SPENT if self.sent_today(now_ms) >= DAILY_MESSAGES else None

    def take(self, count: int, now_ms: int) -> bool:
        """Count the parts of a message; return whether they may be sent."""
        total = self.sent_today(now_ms) + count
        self.day, self.sent = now_ms // _DAY_MS, min(total, DAILY_MESSAGES)
        return total <= DAILY_MESSAGES

    def delay_ms(self, count: int, now_ms: int) -> int:
        """Return how long `count` more requests must wait to stay within the burst."""
        return max(0, self._refill_ms(now_ms) + (count - BURST) * REQUEST_MS)

    def pace(self, count: int, now_ms: int) -> None:
        """Count requests against the burst."""
        self.refilled_ms = now_ms + self._refill_ms(now_ms) + count * REQUEST_MS

    def announcement_delay_ms(
        self, now_ms: int, last_ms: int, topics: int, *, was_answered: bool
    ) -> int:
        """Return how long the next announcement at a topic must wait.

        The last one there was at `last_ms`, and `topics` topics share the budget.
        """
        sent, rest_ms = self.sent_today(now_ms), _DAY_MS - now_ms % _DAY_MS
        if sent >= ANNOUNCING_MESSAGES:
            return rest_ms
        delay_ms = max(self.silence_ms(now_ms), self.delay_ms(_BURST_RESERVE, now_ms))
        if sent < (PROMPT_IF_ANSWERED if was_answered else PROMPT_MESSAGES):
            return delay_ms
        interval_ms = rest_ms * topics // (ANNOUNCING_MESSAGES - sent)
        return max(delay_ms, min(last_ms, now_ms) + interval_ms - now_ms)

    def silence(self, refusal: NtfyRefusal, seconds: float, now_ms: int) -> None:
        """Send nothing for `seconds`.

        After a daily limit that names no end, also until midnight, or for an hour.
        """
        self.is_daily_limit = refusal.failure is NtfyFailure.TOO_MANY
        self.silent_until_ms = now_ms + round(seconds * 1000)
        if self.is_daily_limit and not refusal.retry_seconds:
            self.silent_until_ms += max(_DAY_MS - now_ms % _DAY_MS, _HOUR_MS)

    def enter(self, network: str) -> None:
        """End the silence in another network, since a server limits each address."""
        if network != self.network:
            self.network, self.silent_until_ms = network, 0

    def _refill_ms(self, now_ms: int) -> int:
        left_ms = self.refilled_ms - now_ms
        # Anything longer comes from a clock that was ahead.
        return left_ms if 0 < left_ms <= 2 * BURST * REQUEST_MS else 0
