"""Maintains the store while the owner's thread has nothing else to do.

Each step is short or preemptible, so that new work waits little. What matters most if
the machine is switched off comes first: envelopes, compaction, then the saved index.
"""

import logging
from collections.abc import Callable
from typing import Final

from crdt.errors import StoreError
from crdt.replica.replica import Replica
from crdt.store.preemption import PreemptedError
from daemon.core.memory import MemoryWatch

_QUIET_SECONDS: Final = 0.5
"""Quiet time before maintenance begins, so that it does not start between requests."""
_NEXT_STEP_SECONDS: Final = 0.02
_AFTER_FAULT_SECONDS: Final = 2.0
"""Time between tries while the store cannot write, for instance on a full disk."""
_SAME_FAULT_MS: Final = 60_000
"""A fault that recurs within this time is not logged again."""
_PAUSE_MS: Final = 10_000
"""Pause between maintenance runs if little has changed: each run costs commits."""
_REST_MS: Final = 3_000
"""Time without changes before tidying up: editors save every two seconds."""
_OVERDUE_MS: Final = 60_000
"""The longest time for which continual changes can postpone maintenance."""
_RELEASE_MS: Final = 2_000
"""Minimum time between memory releases during maintenance: each stops all threads."""
_FEW_EVENTS: Final = 200
_RECEIPT_MS: Final = 24 * 3600 * 1000
"""How long receipts of requests are kept."""
_EVERY_MS: Final = 3600 * 1000
"""Interval for deleting old request receipts and archiving old histories."""
_REMAINS_MS: Final = 60_000
"""Time between two clearings of deleted excerpts: any member of a circle can cause one,
and it blocks writes."""

logger = logging.getLogger(__name__)


class Upkeep:
    """Decides which maintenance the store needs next; used by the owner's thread."""

    def __init__(
        self,
        replica: Replica,
        wall_ms: Callable[[], int],
        monotonic_ms: Callable[[], int],
        is_busy: Callable[[], bool] = lambda: False,
        drop_caches: Callable[[], None] = lambda: None,
    ) -> None:
        """Start with a store that was just opened.

        While the thread `is_busy`, the store is not tidied up: more work comes at once.
        `drop_caches` frees the caches outside of the store.
        """
        self._replica = replica
        self._wall_ms = wall_ms
        self._monotonic_ms = monotonic_ms
        self._is_busy = is_busy
        self._drop_caches = drop_caches
        self._receipts_due_ms = monotonic_ms() + _EVERY_MS
        self._archive_due_ms = monotonic_ms()
        self._remains_due_ms = monotonic_ms()
        self._wait: float | None = _QUIET_SECONDS
        self._memory = MemoryWatch()
        self._release_due_ms = monotonic_ms()
        self._tidied_ms: int | None = None
        """When tidying up last ended, None before."""
        self._tidied_events = 0
        """The number of the last event when maintenance last ended."""
        self._seen_events = replica.totals.events
        self._rested_ms = monotonic_ms()
        """The monotonic time until which recent changes postpone maintenance."""
        self._overdue_ms: int | None = None
        self._faults_ms: dict[type[Exception], int] = {}
        """When each kind of fault occurred last."""

    def wait_seconds(self) -> float | None:
        """Return how long to wait for work before the next step; None for no limit."""
        due_ms = self._replica.seal_due_ms
        if due_ms is None or self._wait == _AFTER_FAULT_SECONDS:
            return self._wait
        return max(0, due_ms - self._monotonic_ms()) / 1000

    def note_work(self) -> None:
        """Postpone maintenance after a write whose caller has been answered."""
        events, now_ms = self._replica.totals.events, self._monotonic_ms()
        if events != self._seen_events:
            self._seen_events = events
            if self._overdue_ms is None:
                self._overdue_ms = now_ms + _OVERDUE_MS
            self._rested_ms = min(now_ms + _REST_MS, self._overdue_ms)
        self._wait = _QUIET_SECONDS

    def note_fault(self, kind: type[Exception]) -> bool:
        """Note that the store could not write; return whether that is to be logged."""
        self._wait = _AFTER_FAULT_SECONDS
        last_ms, now_ms = self._faults_ms.get(kind), self._monotonic_ms()
        self._faults_ms[kind] = now_ms
        return last_ms is None or now_ms - last_ms > _SAME_FAULT_MS

    def step(self, is_awaited: Callable[[], bool] = lambda: False) -> None:
        """Do the most urgent maintenance; store errors propagate.

        A scan is abandoned as soon as `is_awaited` reports waiting work.
        """
        replica = self._replica
        if self._wait == _AFTER_FAULT_SECONDS:
            replica.maintenance.make_room()
        if replica.seal_due_ms is None:
            try:
                with replica.maintenance.yielding(is_awaited):
                    self._tidy(replica)
            except PreemptedError:
                self._tidied_ms = self._monotonic_ms()  # not again at once
                self._tidied_events = replica.totals.events
                self._wait = _QUIET_SECONDS
            return
        replica.seal()
        self._wait = _QUIET_SECONDS

    def _tidy(self, replica: Replica) -> None:
        if self._is_busy():
            self._wait = _QUIET_SECONDS
            return
        store = replica.maintenance
        if self._monotonic_ms() >= self._release_due_ms:
            self._memory.release(store.drop_cache)
            self._release_due_ms = self._monotonic_ms() + _RELEASE_MS
        pause_ms = max(self._pause_ms(), self._rested_ms - self._monotonic_ms())
        if pause_ms > 0:
            self._wait = pause_ms / 1000
            return
        now_ms = self._wall_ms()
        if (
            store.index_queued()
            or store.index_texts()
            or store.weigh_energy(now_ms)
            or store.freeze()
            or store.compact()
            or replica.prune(now_ms)
            or store.pack_past(now_ms)
            or store.merge_texts()
            or store.save_index_part()
            or store.add_spellings()
            or self._drop_remains(replica)
            or store.shrink()
        ):
            self._wait = _NEXT_STEP_SECONDS
            return
        replica.save_acknowledgements()
        if self._monotonic_ms() >= self._receipts_due_ms:
            store.forget_receipts(self._wall_ms() - _RECEIPT_MS)
            self._receipts_due_ms = self._monotonic_ms() + _EVERY_MS
        if self._archive(replica):
            self._wait = _NEXT_STEP_SECONDS
            return
        # The steps since the last release have filled the caches again.
        self._memory.release(self._drop, is_due=not self._has_few_events())
        self._tidied_ms = self._monotonic_ms()
        self._overdue_ms = None
        self._tidied_events = replica.totals.events
        self._wait = None
        if store.has_excerpt_remains():
            self._wait = max(0, self._remains_due_ms - self._monotonic_ms()) / 1000

    def _drop(self) -> None:
        self._replica.maintenance.drop_cache()
        self._drop_caches()

    def _has_few_events(self) -> bool:
        return self._replica.totals.events - self._tidied_events < _FEW_EVENTS

    def _drop_remains(self, replica: Replica) -> bool:
        """Clear the space freed by deleted excerpts, if due; return if more remains.

        A failure is logged and tried again later; other maintenance goes on.
        """
        store = replica.maintenance
        if self._monotonic_ms() < self._remains_due_ms:
            return False
        if not store.has_excerpt_remains():
            return False
        try:
            if store.drop_excerpt_remains():
                return True
        except StoreError as error:
            logger.warning("could not clear deleted excerpts: %s", error)
        self._remains_due_ms = self._monotonic_ms() + _REMAINS_MS
        return False

    def _pause_ms(self) -> int:
        """Return the remaining pause between maintenance runs; 0 after many changes."""
        if self._tidied_ms is None or not self._has_few_events():
            return 0
        return self._tidied_ms + _PAUSE_MS - self._monotonic_ms()

    def _archive(self, replica: Replica) -> bool:
        """Archive or thin out a batch of old history, if due; return if more remains.

        A failure is logged and tried again later; other maintenance goes on.
        """
        if self._monotonic_ms() < self._archive_due_ms:
            return False
        is_more = False
        try:
            store, now_ms = replica.maintenance, self._wall_ms()
            is_more = store.archive(now_ms) or store.thin_past(now_ms)
        except StoreError as error:
            logger.warning("could not archive old history: %s", error)
        if not is_more:
            self._archive_due_ms = self._monotonic_ms() + _EVERY_MS
        return is_more
