"""The heartbeat of a link: when to ping a peer, and when to drop a silent link.

Specification: docs/protocol/link.md. Times are milliseconds of a monotonic clock that
also runs while the machine sleeps.
"""

from enum import Enum
from typing import Final

IDLE_MS: Final = 5_000
"""Ping after this time without a message of the peer."""
REPLY_MS: Final = 1_000
"""The ping interval while a sent message awaits the peer's reply."""
MISSES_UNTIL_SUSPECT: Final = 2
DROP_MS: Final = 15_000
"""Drop the link after this time without a message. ICE may end it sooner."""
LATE_MS: Final = 5_000
"""If `expire` is called this long after its deadline, the machine was asleep."""
GRACE_MS: Final = 3_000
"""The time that a peer has to answer after our sleep."""


class LivenessAction(Enum):
    """The action that is due now."""

    WAIT = "wait"
    PING = "ping"
    DROP = "drop"


class Liveness:
    """The liveness of one link's peer, as a state machine.

    Call the `note_...` methods for messages, and `expire` at each `deadline_ms`.
    """

    __slots__ = (
        "_awaits_pong",
        "_awaits_reply",
        "_heard_ms",
        "_pinged_ms",
        "_signed_ms",
        "_spoke_ms",
        "_unanswered",
        "number",
        "rtt_ms",
    )

    def __init__(self, now_ms: float) -> None:
        self._heard_ms = now_ms
        self._spoke_ms = now_ms - IDLE_MS
        self._pinged_ms = self._signed_ms = now_ms
        self._awaits_reply = False
        self._awaits_pong = False
        self._unanswered = 0
        self.number = 0
        """The number of the last ping."""
        self.rtt_ms: float | None = None

    @property
    def is_suspect(self) -> bool:
        """Whether the peer has not answered several pings in a row."""
        return self._unanswered > MISSES_UNTIL_SUSPECT

    @property
    def deadline_ms(self) -> float:
        """The time to call `expire`; each call of another method may change it."""
        interval = REPLY_MS if self._awaits_reply else IDLE_MS
        return min(self._spoke_ms + interval, self._heard_ms + DROP_MS)

    def note_sent(self, now_ms: float) -> None:
        """Note that something was sent to the peer: expect a reply soon."""
        if not self._awaits_reply:
            self._awaits_reply = True
            self._spoke_ms = now_ms

    def note_received(self, now_ms: float) -> None:
        """Note that a message of the peer arrived."""
        self._heard_ms = self._spoke_ms = now_ms
        self._awaits_reply = False
        self._unanswered = 0

    def owes_sign(self, now_ms: float) -> bool:
        """Whether to send the peer a keepalive while its long frame arrives slowly.

        Its pings wait behind that frame, if both share a stream.
        """
        if now_ms - self._signed_ms < REPLY_MS:
            return False
        self._signed_ms = now_ms
        return True

    def note_pong(self, number: int, now_ms: float) -> None:
        """Note that a pong arrived, and measure the round-trip time."""
        if number == self.number and self._awaits_pong:
            self._awaits_pong = False
            self.rtt_ms = now_ms - self._pinged_ms
        self.note_received(now_ms)

    def expire(self, now_ms: float) -> LivenessAction:
        """Return the action that is due at this time."""
        late_ms = now_ms - self.deadline_ms
        if late_ms < 0:
            return LivenessAction.WAIT
        if late_ms >= LATE_MS:
            # We were asleep, not the peer: give it a short time to answer.
            self._heard_ms = now_ms - DROP_MS + GRACE_MS
            self._unanswered = 0
        elif now_ms >= self._heard_ms + DROP_MS:
            return LivenessAction.DROP
        self.number = (self.number + 1) % 2**32
        self._pinged_ms = self._spoke_ms = now_ms
        self._unanswered += 1
        self._awaits_reply = self._awaits_pong = True
        return LivenessAction.PING
