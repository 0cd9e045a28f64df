"""Tracks the state of both sides of a session, reports progress and detects stalls.

Specification: docs/protocol/circle-sync.md.
"""

from collections.abc import Mapping
from typing import Final

from crdt.circle_records.items import ItemKind
from transport.circle_sync.actions import (
    CircleAction,
    Progress,
    Report,
    ResultsDiffer,
    Send,
    SetProgress,
    Stalled,
)
from transport.circle_sync.comparing import EQUAL, difference_of
from transport.circle_sync.frames import CircleSetState, StateChanged
from transport.link import GIVE_UP_MS, STALL_MS

STATE_INTERVAL_MS: Final = 500
PROGRESS_INTERVAL_MS: Final = 1000
MAX_ALARMS: Final = 64


class SyncStatus:
    """Our state, the peer's state, and the state that the peer was last told."""

    def __init__(self, here: CircleSetState) -> None:
        self.here = here
        self.there = here
        """Equal to ours until the peer has sent its Hello."""
        self.rules_agree = False
        self._sent = here
        self._sent_ms = 0
        self._reported: Progress | None = None
        self._reported_ms = 0
        self.is_reported = False
        """Whether the present progress was reported."""
        self._alarms: Final[set[tuple[bytes, bytes]]] = set()

    @property
    def is_paused(self) -> bool:
        """Whether either device is paused."""
        return self.here.is_paused or self.there.is_paused

    @property
    def is_equal(self) -> bool:
        """Whether both sides hold the same items, and the peer knows our state."""
        return self.here == self._sent and all(map(self.is_set_equal, ItemKind))

    def is_set_equal(self, kind: ItemKind) -> bool:
        """Whether both sides hold the same items of a set, by the peer's last state."""
        return difference_of(self.here, self.there, kind) == EQUAL

    @property
    def due_ms(self) -> int | None:
        """When our changed state is to be sent, None if the peer knows it."""
        return None if self.here == self._sent else self._sent_ms + STATE_INTERVAL_MS

    def send_state(self, now_ms: int) -> list[CircleAction]:
        """Send our state if it changed and it is time."""
        if self.here == self._sent:
            return []
        is_pause = self.here.is_paused != self._sent.is_paused
        if now_ms < self._sent_ms + STATE_INTERVAL_MS and not is_pause:
            return []
        self._sent, self._sent_ms = self.here, now_ms
        return [Send(StateChanged(self.here))]

    def compare_results(self) -> list[CircleAction]:
        """Report different results from equal sets, once for each pair of results."""
        here, there = self.here.result, self.there.result
        if here is None or there is None or here == there:
            return []
        is_new = (here, there) not in self._alarms and len(self._alarms) < MAX_ALARMS
        if not self.rules_agree or not self.is_equal or not is_new:
            return []
        self._alarms.add((here, there))
        return [ResultsDiffer(here, there)]

    def report(
        self,
        lacking_here: Mapping[ItemKind, int],
        lacking_there: Mapping[ItemKind, int],
        now_ms: int,
    ) -> list[CircleAction]:
        """Report the progress if it changed; mere counts at most once a second."""
        sets = tuple(
            SetProgress(
                is_equal=self.is_set_equal(kind),
                lacking_here=lacking_here[kind],
                lacking_there=lacking_there[kind],
            )
            for kind in ItemKind
        )
        progress = Progress(sets, self.there.is_paused)
        before = self._reported
        is_soon = before is not None and (
            now_ms < self._reported_ms + PROGRESS_INTERVAL_MS
            and progress.equal_sets == before.equal_sets
            and progress.is_paused_there == before.is_paused_there
        )
        self.is_reported = progress == before or not is_soon
        if progress == before or is_soon:
            return []
        self._reported, self._reported_ms = progress, now_ms
        return [Report(progress)]


class StallWatch:
    """Measures how long the peer has owed an answer, and reports stalls."""

    def __init__(self, now_ms: int) -> None:
        self._since_ms = now_ms
        self._is_reported = False

    def note_progress(self, now_ms: int) -> None:
        """Note that the peer answered."""
        self._since_ms = now_ms

    def observe(self, now_ms: int, *, awaits_peer: bool) -> list[CircleAction]:
        """Report the start or end of a stall."""
        if not awaits_peer:
            self._since_ms = now_ms
        is_long = now_ms - self._since_ms >= STALL_MS
        if is_long == self._is_reported:
            return []
        self._is_reported = is_long
        return [Report(Stalled(self._since_ms if is_long else None))]

    def has_given_up(self, now_ms: int) -> bool:
        """Whether the session has made no progress for `GIVE_UP_MS`."""
        return now_ms - self._since_ms >= GIVE_UP_MS
