"""Limits the messages that this device sends to one ntfy server in a day."""

from typing import Final

import msgspec

DAILY_MESSAGES: Final = 120
"""Two computers behind one router stay below the 250 that ntfy.sh allows an address."""
_DAY_MS: Final = 24 * 3600 * 1000
_LEAST_SILENCE_MS: Final = 3600 * 1000


class NtfyQuota(msgspec.Struct):
    """The messages sent to one server on a day, which begins at midnight UTC."""

    day: int = 0
    sent: int = 0
    silent_until_ms: int = 0
    """Set by status 429: a server bans addresses that go on."""

    def sent_today(self, now_ms: int) -> int:
        return self.sent if self.day == now_ms // _DAY_MS else 0

    def is_silenced(self, now_ms: int) -> bool:
        # A time from a clock that was far ahead must not silence it for years.
        return 0 < self.silent_until_ms - now_ms <= _DAY_MS + _LEAST_SILENCE_MS

    def take(self, count: int, now_ms: int) -> bool:
        """Count the parts of a message; return whether they may be sent."""
        total = self.sent_today(now_ms) + count
        self.day, self.sent = now_ms // _DAY_MS, min(total, DAILY_MESSAGES)
        return total <= DAILY_MESSAGES

    def silence(self, now_ms: int) -> None:
        """Send nothing until the next day, and for an hour at least."""
        midnight_ms = (now_ms // _DAY_MS + 1) * _DAY_MS
        self.silent_until_ms = max(midnight_ms, now_ms + _LEAST_SILENCE_MS)
