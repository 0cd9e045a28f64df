"""The dial state of one peer: its next attempt, by exponential backoff, and why."""

from typing import Final

import msgspec

from transport.addresses import Address
from transport.dialing.reasons import (
    ClockSkew,
    DialFailed,
    Dialling,
    DialPending,
    DialRefused,
    FailedDial,
    FailureCause,
    Linked,
    NeverSeen,
    NoAddress,
    NoRoute,
    Reason,
    SuspectLink,
)
from transport.link import LinkKind

FIRST_WAIT_MS: Final = 500
MAX_WAIT_MS: Final = 30_000
"""The longest wait between two dials."""
FIRST_BETTER_MS: Final = 20_000
MAX_BETTER_MS: Final = 300_000
"""The longest wait between attempts to replace a working link by a better transport."""
MIN_GAP_MS: Final = 500
"""The shortest time between the starts of two dials to one device."""
NEWS_GAP_MS: Final = 2_000
"""The least gap between dials after a possibly false hint, such as a new address."""


class Attempt(msgspec.Struct, frozen=True):
    """A dial that is running."""

    number: int
    addresses: int
    """The number of addresses that it tries."""
    started_ms: int
    is_for_better: bool = False
    """Whether a working link existed when the dial began."""


class EndedDial(msgspec.Struct, frozen=True):
    """The result of the last dial that failed."""

    failure: FailedDial
    tried: int
    at_ms: int


class PeerState(msgspec.Struct):
    """The state of one device to which there should be a link."""

    due_ms: int
    """When to dial next, unless the link is the best one or a dial is running."""
    addresses: tuple[Address, ...] = ()
    attempt: Attempt | None = None
    started_ms: int | None = None
    """When the last dial began."""
    failures: int = 0
    """Failed dials in a row, for the backoff."""
    last: EndedDial | None = None
    linked_ms: int | None = None
    """When the current link began, None without a link."""
    seen_ms: int | None = None
    """When a link last began or ended."""
    is_suspect: bool = False
    """Whether the device does not answer on its link."""
    has_news: bool = False
    """Whether a reason to redial, such as a new address, came during the
    running dial.
    """
    was_held: bool = False
    """Whether an offer by the device itself has postponed the next dial."""

    kind: LinkKind = "webrtc"
    """The kind of the current link."""
    is_at_relay: bool = False
    """Whether both devices are at a relay's rendezvous, which can forward offers."""

    @property
    def longest_wait_ms(self) -> int:
        """The longest time until the next dial."""
        return MAX_BETTER_MS if self.is_sound else MAX_WAIT_MS

    @property
    def is_sound(self) -> bool:
        """Whether there is a link and the device answers on it."""
        return self.linked_ms is not None and not self.is_suspect

    def schedule(self, at_ms: int) -> None:
        """Dial at this time, or later if the last dial began too recently."""
        self.due_ms = self._after_gap(at_ms, MIN_GAP_MS)

    def note_news(self, at_ms: int) -> None:
        """Move the next dial up to `at_ms`, but `NEWS_GAP_MS` after the last at the
        earliest, unless the peer's own offer has postponed it.
        """
        self.has_news = self.attempt is not None
        if not self.was_held:
            self.due_ms = min(self.due_ms, self._after_gap(at_ms, NEWS_GAP_MS))

    def start(self, attempt: Attempt) -> None:
        """Note that a dial begins."""
        self.attempt, self.started_ms = attempt, attempt.started_ms
        self.was_held = self.has_news = False

    def fail(self, failure: FailedDial, tried: int, now_ms: int, jitter: float) -> None:
        """Record a dial that failed at `tried` addresses; double the wait, up to a
        limit.

        `jitter`, from 0 to below 1, shortens the wait by up to a half, so that two
        devices do not dial each other at the same moment every time.
        """
        if not self.is_sound:
            self.last = EndedDial(failure, tried, now_ms)
        self.failures += 1
        first_ms = FIRST_BETTER_MS if self.is_sound else FIRST_WAIT_MS
        doublings = min(self.failures - 1, MAX_WAIT_MS.bit_length())
        wait_ms = min(first_ms << doublings, self.longest_wait_ms)
        at_ms = now_ms + round(wait_ms * (1 - jitter / 2))
        self.due_ms = self._after_gap(at_ms, MIN_GAP_MS)
        if self.has_news:
            self.note_news(now_ms)

    def _after_gap(self, at_ms: int, gap_ms: int) -> int:
        return (
            at_ms if self.started_ms is None else max(at_ms, self.started_ms + gap_ms)
        )


def reason_of(state: PeerState, now_ms: int) -> Reason:
    """Return why there is or is no link to a device.

    After a failed dial the reason stays the same during the next dial, so that it does
    not flicker for the reader.
    """
    if state.linked_ms is not None:
        for_ms = now_ms - state.linked_ms
        return SuspectLink(for_ms) if state.is_suspect else Linked(for_ms, state.kind)
    if state.last is not None:
        return _reason_of_failure(state, state.last, now_ms)
    if state.attempt is not None:
        return Dialling(state.attempt.addresses, now_ms - state.attempt.started_ms)
    return DialPending()


def _reason_of_failure(state: PeerState, last: EndedDial, now_ms: int) -> Reason:
    ago_ms = now_ms - last.at_ms
    next_in_ms = 0 if state.attempt is not None else max(0, state.due_ms - now_ms)
    match last.failure.cause:
        case FailureCause.NO_ADDRESS:
            seen_ms = state.seen_ms
            return NeverSeen() if seen_ms is None else NoAddress(now_ms - seen_ms)
        case FailureCause.UNREACHABLE:
            return NoRoute(last.tried, ago_ms, next_in_ms)
        case FailureCause.CLOCK:
            return ClockSkew(last.failure.skew_ms)
        case FailureCause.REFUSED:
            return DialRefused(ago_ms)
        case cause:
            return DialFailed(cause, ago_ms, next_in_ms)
