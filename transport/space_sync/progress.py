"""Measures the progress of a session, compares digests and detects stalls.

Rules of this file:

1. Devices that hold the same envelopes must show the same graph. If they do not, a
   program or a store has a fault, and people have to know.
2. Every stall is reported, because people rely on their devices being in step. After
   `GIVE_UP_MS` without progress the session ends, so that another link is tried.
"""

from collections.abc import Iterable
from typing import Final

import msgspec

from crdt.vectors import VersionVector, are_equal, count_missing, vector_hash
from transport.link import GIVE_UP_MS, STALL_MS
from transport.space_sync.actions import (
    Action,
    Compared,
    Holdings,
    Moving,
    News,
    Progress,
    Report,
    Send,
    StallCause,
    Stalled,
)
from transport.space_sync.frames import Condition, GraphDigest, RefusalCode
from transport.space_sync.receiving import Receiver
from transport.space_sync.roster import RosterExchange
from transport.space_sync.sending import Sender

DIGEST_INTERVAL_MS: Final = 500
PROGRESS_INTERVAL_MS: Final = 200

HELPED_BY_NEW_LINK: Final = frozenset(
    {StallCause.NO_ANSWER, StallCause.UNACKNOWLEDGED, StallCause.WITHHELD}
)
"""Stalls that a new link may end. All others need a person, or time."""


class ProgressReporter:
    """Reports how many envelopes each side lacks.

    It reports at once when nothing is lacking, and otherwise at most every
    `PROGRESS_INTERVAL_MS`.
    """

    def __init__(self) -> None:
        self._reported: Progress | None = None
        self._reported_ms = 0

    def forget(self) -> None:
        """Force the next progress report, which shows that the rosters match again."""
        self._reported = None

    def report(
        self, here: VersionVector, there: VersionVector, now_ms: int
    ) -> list[Action]:
        """Return a report if the numbers changed and it is time for one."""
        progress = Progress(count_missing(there, here), count_missing(here, there))
        if progress == self._reported:
            return []
        is_done = not progress.lacking_here and not progress.lacking_there
        is_soon = now_ms - self._reported_ms < PROGRESS_INTERVAL_MS
        if self._reported is not None and is_soon and not is_done:
            return []
        self._reported, self._reported_ms = progress, now_ms
        return [Report(progress)]


class DigestComparison:
    """Compares the digests of both sides whenever they are of the same vector."""

    def __init__(self) -> None:
        self._here: GraphDigest | None = None
        self._there: GraphDigest | None = None
        self._sent: GraphDigest | None = None
        self._sent_ms: int | None = None
        self._is_alarmed = False
        self._reported: tuple[bytes, bool] | None = None
        self._last_holdings: Holdings | None = None

    @property
    def is_told(self) -> bool:
        """Whether our current digest, if there is one, was sent to the peer."""
        return self._here is None or self._here == self._sent

    def take_alarm(self) -> bool:
        """Return whether the digests were found to differ since the last call."""
        was_alarmed, self._is_alarmed = self._is_alarmed, False
        return was_alarmed

    def receive(self, frame: GraphDigest, holdings: Holdings) -> list[Action]:
        """Compare the digest of the peer with ours."""
        self._there = frame
        self._update_here(holdings)
        return self._compare()

    def pump(
        self, holdings: Holdings, there: VersionVector, now_ms: int
    ) -> list[Action]:
        """Send our digest when both sides hold the same envelopes."""
        if not are_equal(holdings.vector, there):
            return []
        self._update_here(holdings)
        actions = self._compare()
        is_soon = (
            self._sent_ms is not None and now_ms - self._sent_ms < DIGEST_INTERVAL_MS
        )
        if self._here is None or self._here == self._sent or is_soon:
            return actions
        self._sent, self._sent_ms = self._here, now_ms
        return [*actions, Send(self._here)]

    def _update_here(self, holdings: Holdings) -> None:
        if holdings is self._last_holdings:
            return
        self._last_holdings = holdings
        digest = holdings.digest
        self._here = None
        if digest is not None:
            self._here = GraphDigest(vector_hash(holdings.vector), digest)

    def _compare(self) -> list[Action]:
        here, there = self._here, self._there
        if here is None or there is None or here.vector_hash != there.vector_hash:
            return []
        result = (here.vector_hash, here.digest == there.digest)
        if result == self._reported:
            return []
        self._reported = result
        self._is_alarmed |= not result[1]
        return [Report(Compared(is_equal=result[1]))]


class Conditions(msgspec.Struct):
    """The readiness of this device and of the peer to accept envelopes."""

    here: Condition
    there: Condition

    @property
    def may_send(self) -> bool:
        """Whether this device may send envelopes and the peer accepts them."""
        return self.there is Condition.READY and self.here is not Condition.PAUSED


def stall_cause(
    roster: RosterExchange,
    receiver: Receiver,
    sender: Sender,
    here: VersionVector,
    conditions: Conditions,
) -> StallCause | None:
    """Return what the session waits for, None if nothing is pending."""
    if not roster.is_done:
        return StallCause.BUSY_HERE if roster.is_busy else StallCause.NO_ANSWER
    if receiver.is_busy or sender.is_loading:
        return StallCause.BUSY_HERE
    if sender.in_flight_bytes:
        return StallCause.UNACKNOWLEDGED
    if are_equal(here, sender.held_by_peer):
        return None
    blocked = _blocked_by(conditions.here, conditions.there)
    if blocked is not None:
        return blocked
    if sender.is_offering:
        return StallCause.CHECKPOINT_AWAITED
    if sender.lacking:
        return _refused_there(sender.blocked.values())
    return _refused_here(receiver.refused.values())


def _blocked_by(here: Condition, there: Condition) -> StallCause | None:
    """Return the condition that keeps the devices from exchanging envelopes."""
    if here is Condition.PAUSED:
        return StallCause.PAUSED_HERE
    if there is Condition.PAUSED:
        return StallCause.PAUSED_THERE
    if there is Condition.DISK_FULL:
        return StallCause.DISK_FULL_THERE
    return StallCause.DISK_FULL_HERE if here is Condition.DISK_FULL else None


def _refused_there(refusals: Iterable[RefusalCode]) -> StallCause:
    """Return why the peer lacks envelopes although none are in flight."""
    kinds = set(refusals)
    if RefusalCode.NO_KEY in kinds:
        return StallCause.KEY_MISSING_THERE
    return StallCause.REFUSED_THERE if kinds else StallCause.BUSY_HERE


def _refused_here(refusals: Iterable[RefusalCode]) -> StallCause:
    """Return why this device lacks envelopes that the peer holds."""
    kinds = set(refusals)
    if RefusalCode.NO_KEY in kinds:
        return StallCause.KEY_MISSING_HERE
    return StallCause.REFUSED_HERE if kinds else StallCause.WITHHELD


class StallWatch:
    """Measures the time since the last progress, and reports stalls."""

    def __init__(self, now_ms: int) -> None:
        self._still_since_ms = now_ms
        self._reported: StallCause | None = None

    def note_progress(self, now_ms: int) -> None:
        """Note progress: something became durable, here or at the peer."""
        self._still_since_ms = now_ms

    def observe(self, pending: StallCause | None, now_ms: int) -> News | None:
        """Report if a stall began or ended; `pending` is None if nothing is pending."""
        if pending is None:
            self._still_since_ms = now_ms
        if now_ms - self._still_since_ms < STALL_MS:
            pending = None
        if pending == self._reported:
            return None
        self._reported = pending
        return Stalled(pending) if pending is not None else Moving()

    def has_given_up(self, now_ms: int) -> bool:
        """Whether the stall has lasted long enough to try another link."""
        return now_ms - self._still_since_ms >= GIVE_UP_MS
