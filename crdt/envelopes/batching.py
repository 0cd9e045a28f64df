"""Decides when updates are sealed, and batches them into envelopes.

An idle device seals an update at once, as another device may show it live. Under load
several updates share the fixed cost of an envelope (signature and header). An update
that comes shortly after an envelope waits until 5 ms after it. While updates keep
coming, this wait grows each time, up to 50 ms after 0.2 s. So a few updates that come
together, as after a slow flush of the disk, are not held up. 50 updates are sealed at
once.
"""

from collections.abc import Iterable, Iterator
from typing import Final

import msgspec

from crdt.envelopes.payload import (
    MAX_CHANGES,
    MAX_PAYLOAD_BYTES,
    BodyChange,
    Change,
    ImportedEnergy,
    ShardChange,
    applying_us,
)

MAX_UNSEALED: Final = 50
MIN_WAIT_MS: Final = 5
MAX_WAIT_MS: Final = 50
ALONE_WAIT_MS: Final = 1000
"""How long updates wait while there is no other device that could want them."""
MAX_BATCH_US: Final = 50_000
"""Limit of the estimated time to apply a batch; nobody notices so short a wait."""


class BatchSchedule(msgspec.Struct):
    """Computes when the unsealed updates of one space must be sealed.

    1. After `sealed` there are no unsealed updates.
    2. `due_ms` is None exactly if there are no unsealed updates. Otherwise it is at
       most `MAX_WAIT_MS` after the first of them, or `ALONE_WAIT_MS` if nobody waits.

    All times are of one monotonic clock.
    """

    _unsealed: int = 0
    _due_ms: int = 0
    _sealed_ms: int | None = None
    _wait_ms: int = MIN_WAIT_MS
    """The shortest time between an envelope and the next one."""

    @property
    def due_ms(self) -> int | None:
        """The time at which to seal, or None. A time in the past means now."""
        return self._due_ms if self._unsealed else None

    def add(self, updates: int, now_ms: int, *, is_alone: bool = False) -> None:
        """Schedule the sealing of `updates` (at least 1) newly committed updates.

        `is_alone` says that no other device waits for them.
        """
        if not self._unsealed:
            alone_ms = now_ms + ALONE_WAIT_MS
            self._due_ms = alone_ms if is_alone else self._first_due_ms(now_ms)
        self._unsealed += updates
        if self._unsealed >= MAX_UNSEALED:
            self._due_ms = min(self._due_ms, now_ms)

    def sealed(self, now_ms: int) -> None:
        """Note that all updates so far have been sealed."""
        self._unsealed = 0
        self._sealed_ms = now_ms

    def _first_due_ms(self, now_ms: int) -> int:
        if self._sealed_ms is None or now_ms >= self._sealed_ms + self._wait_ms:
            self._wait_ms = MIN_WAIT_MS
            return now_ms
        due_ms = self._sealed_ms + self._wait_ms
        self._wait_ms = min(self._wait_ms + self._wait_ms // 4 + 1, MAX_WAIT_MS)
        return due_ms


def split_into_batches[AnyChange: Change | ImportedEnergy](
    changes: Iterable[AnyChange],
    max_us: int = MAX_BATCH_US,
    max_bytes: int = MAX_PAYLOAD_BYTES,
) -> Iterator[tuple[AnyChange, ...]]:
    """Yield the changes in order, in batches that take at most `max_us`.

    Their updates have at most `max_bytes` together. A change that takes longer or is
    larger has a batch of its own.
    """
    batch: list[AnyChange] = []
    batch_us = batch_bytes = 0
    for change in changes:
        change_us, change_bytes = applying_us(change), _update_bytes(change)
        is_full = (
            batch_us + change_us > max_us or batch_bytes + change_bytes > max_bytes
        )
        if batch and (is_full or len(batch) == MAX_CHANGES):
            yield tuple(batch)
            batch, batch_us, batch_bytes = [], 0, 0
        batch.append(change)
        batch_us += change_us
        batch_bytes += change_bytes
    if batch:
        yield tuple(batch)


def _update_bytes(change: Change | ImportedEnergy) -> int:
    return len(change.update) if isinstance(change, ShardChange | BodyChange) else 0
