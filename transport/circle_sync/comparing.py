"""Decides when two devices compare their sets, and runs one comparison at a time.

Specification: docs/protocol/circle-sync.md. Rules of this file:

1. The device with the lower id begins a comparison. Then the devices take turns, until
   one has no more ranges to compare.
2. A set is compared when it differs and has not changed for a second. If the last
   comparison was useless, the delay doubles (exponential backoff).
3. Sets are compared in order. One that is backing off does not delay those after it.
"""

from collections.abc import Mapping
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.circle_records.items import ItemKind
from transport.circle_sync.actions import CircleAction, CircleEnd, LoadNames, Send
from transport.circle_sync.frames import ID_BYTES, CircleSetState, Compare, NameRange
from transport.circle_sync.reconciliation import (
    SHORT_ID_BYTES,
    answer_ranges,
    opening_ranges,
)
from transport.circle_sync.sorted_names import SortedNames

QUIET_MS: Final = 1000
RESTLESS_MS: Final = 30_000
"""A set that has differed this long is compared even if it keeps changing."""
MAX_BACK_OFF_MS: Final = 600_000
MAX_ROUNDS: Final = 4096
LEAST_ROUNDS: Final = 64
NAMES_OF_ROUND: Final = 200
MAX_WITHHELD: Final = 8
_NEVER_MS: Final = -(10**9)

type Difference = tuple[int, int]
"""By how much two record sets differ in count and in sum of ids. Adding an item to both
sets does not change it.
"""


def difference_of(
    here: CircleSetState, there: CircleSetState, kind: ItemKind
) -> Difference:
    """Return the difference between two sets, (0, 0) if they are equal."""
    mine, theirs = here.sets[kind], there.sets[kind]
    total = int.from_bytes(mine.total) - int.from_bytes(theirs.total)
    return mine.count - theirs.count, total % 2 ** (8 * ID_BYTES)


EQUAL: Final[Difference] = (0, 0)


class _SetHistory(msgspec.Struct, frozen=True):
    """The past comparisons and changes of one set."""

    ended_ms: int = _NEVER_MS
    """When the last comparison ended."""
    differing_ms: int | None = None
    active_ms: int = _NEVER_MS
    """When the set last changed, here or at the peer."""
    last_difference: tuple[Difference, int] | None = None
    """The difference and the number of refused items when the last comparison began."""
    attempts: int = 0
    """The number of useless comparisons in a row."""

    def was_useless(self, differs_by: Difference, refusals: int) -> bool:
        """Whether the last comparison changed nothing, or led to refused items."""
        if self.last_difference is None:
            return False
        return (
            self.last_difference[0] == differs_by or self.last_difference[1] != refusals
        )


class _RunningComparison(msgspec.Struct):
    kind: ItemKind
    names: SortedNames | None = None
    peer_ranges: tuple[NameRange, ...] | None = None
    """The last ranges of the peer, None if this device begins."""
    rounds: int = 0
    awaits_peer: bool = False
    """Whether it is the peer's turn."""
    id_bytes: int = SHORT_ID_BYTES


class SetComparison:
    """Schedules and runs the comparisons of one session."""

    def __init__(self, *, begins: bool) -> None:
        self._begins: Final = begins
        self._history: Final = {kind: _SetHistory() for kind in ItemKind}
        self._withheld: Final = dict.fromkeys(ItemKind, 0)
        self._received: Final = dict.fromkeys(ItemKind, -1)
        self.lacking: Final = dict.fromkeys(ItemKind, 0)
        """Per set, how many items of the last comparison this device lacks."""
        self._number = 0
        self._running: _RunningComparison | None = None

    @property
    def awaits_peer(self) -> bool:
        """Whether it is the peer's turn in a comparison."""
        return self._running is not None and self._running.awaits_peer

    def note_change(self, kind: ItemKind, now_ms: int) -> None:
        """Note that a set changed, here or at the peer."""
        self._history[kind] = replace(self._history[kind], active_ms=now_ms)

    def note_received(self, kind: ItemKind, new: int, now_ms: int) -> None:
        """Note that items of the peer were stored, `new` of them for the first time."""
        self.lacking[kind] = max(0, self.lacking[kind] - new)
        self.note_change(kind, now_ms)

    def retry_soon(self, *, after: ItemKind | None = None) -> None:
        """End the comparison backoff of all sets, or of the kinds that follow `after`:
        refused items may be accepted now.
        """
        for kind in ItemKind:
            if after is None or kind > after:
                self._history[kind] = replace(
                    self._history[kind], last_difference=None, attempts=0
                )

    def _due_ms(
        self,
        kind: ItemKind,
        differs_by: Difference,
        refusals: int,
        now_ms: int,
    ) -> tuple[int, bool]:
        """Return when to compare a set that differs, and whether later sets wait."""
        history = self._history[kind]
        is_useless = history.was_useless(differs_by, refusals)
        back_off_ms = QUIET_MS << min(history.attempts + 1, 20) if is_useless else 0
        since_ms = now_ms if history.differing_ms is None else history.differing_ms
        quiet_ms = min(history.active_ms + QUIET_MS, since_ms + RESTLESS_MS)
        due_ms = max(history.ended_ms + min(back_off_ms, MAX_BACK_OFF_MS), quiet_ms)
        return due_ms, not is_useless

    def begin_due(
        self,
        here: CircleSetState,
        there: CircleSetState,
        busy: Mapping[ItemKind, bool],
        refusals: Mapping[ItemKind, int],
        now_ms: int,
    ) -> tuple[list[CircleAction], int | None]:
        """Return the actions that begin a due set comparison, or else the next due
        time. `busy` marks sets with items in transit, and `refusals` counts refused
        items.
        """
        next_ms: int | None = None
        for kind in ItemKind:
            differs_by = difference_of(here, there, kind)
            self._note_difference(kind, differs_by, now_ms)
            if differs_by == EQUAL or not self._begins or self._running is not None:
                continue
            if busy[kind]:
                break
            due_ms, delays_others = self._due_ms(
                kind, differs_by, refusals[kind], now_ms
            )
            if due_ms <= now_ms:
                return self._begin(kind, differs_by, refusals[kind]), None
            next_ms = due_ms if next_ms is None else min(next_ms, due_ms)
            if delays_others:
                break
        return [], next_ms

    def _note_difference(
        self, kind: ItemKind, differs_by: Difference, now_ms: int
    ) -> None:
        history = self._history[kind]
        if differs_by == EQUAL:
            self._withheld[kind] = self.lacking[kind] = 0
            self._history[kind] = replace(
                history, differing_ms=None, last_difference=None, attempts=0
            )
        elif history.differing_ms is None:
            self._history[kind] = replace(history, differing_ms=now_ms)

    def _begin(
        self, kind: ItemKind, differs_by: Difference, refusals: int
    ) -> list[CircleAction]:
        history = self._history[kind]
        is_useless = history.was_useless(differs_by, refusals)
        attempts = history.attempts + 1 if is_useless else 0
        self._history[kind] = replace(
            history, last_difference=(differs_by, refusals), attempts=attempts
        )
        self._number += 1
        self._running = _RunningComparison(kind)
        # Use full ids: an attacker can craft two ids with the same suffix.
        if is_useless:
            self._running.id_bytes = ID_BYTES
        return [LoadNames(kind)]

    def receive(self, frame: Compare) -> list[CircleAction] | CircleEnd:
        """Record the peer's turn of a comparison, for `take_turn` to answer. A frame
        out of turn ends the session.
        """
        running = self._running
        if running is None:
            if self._begins or frame.number <= self._number or not frame.ranges:
                return CircleEnd.OUT_OF_PLACE
            self._number = frame.number
            self._running = _RunningComparison(frame.kind, peer_ranges=frame.ranges)
            return [LoadNames(frame.kind)]
        is_answer = frame.number == self._number and frame.kind is running.kind
        if not is_answer or not running.awaits_peer:
            return CircleEnd.OUT_OF_PLACE
        running.awaits_peer, running.peer_ranges = False, frame.ranges
        return []

    def names_loaded(
        self, names: SortedNames, received: Mapping[ItemKind, int]
    ) -> CircleEnd | None:
        """Give the running comparison its local item `names`. `received` counts the
        peer's payloads per set.

        Returns the cause that ends the session if the peer has listed items again and
        again without sending any.
        """
        if self._running is None:
            return None
        self._running.names, kind = names, self._running.kind
        has_received = received[kind] != self._received[kind]
        self._withheld[kind] += 1 if self.lacking[kind] and not has_received else 0
        self._withheld[kind] *= not has_received
        self._received[kind] = received[kind]
        self.lacking[kind] = 0
        return CircleEnd.WITHHELD if self._withheld[kind] >= MAX_WITHHELD else None

    def take_turn(
        self, there: CircleSetState, now_ms: int, *, may_compare: bool
    ) -> tuple[list[CircleAction], ItemKind, list[bytes]] | CircleEnd | None:
        """Take this device's turn in a comparison; return the actions, the set's kind,
        and the keys of items to send. Without `may_compare`, end the comparison.

        Returns None if it is not this device's turn. Raises `MalformedError` if the
        peer's ranges are malformed.
        """
        running = self._running
        if running is None or running.names is None or running.awaits_peer:
            return None
        names, kind = running.names, running.kind
        running.rounds += 1
        count = len(names) + there.sets[kind].count
        limit = LEAST_ROUNDS + count // NAMES_OF_ROUND
        if running.rounds > min(limit, MAX_ROUNDS):
            return CircleEnd.ENDLESS
        if running.peer_ranges == ():
            self._finish(now_ms)
            return [], kind, []
        ranges, to_give = list[NameRange](), list[bytes]()
        if not may_compare and running.peer_ranges is None:
            self._finish(now_ms)
            return None
        if running.peer_ranges is None:
            ranges = opening_ranges(names, running.id_bytes)
            self.lacking[kind] = 0 if names.keys else 1
        elif may_compare:
            step = answer_ranges(names, running.peer_ranges, running.id_bytes)
            ranges, to_give = step.ranges, step.to_give
            self.lacking[kind] += step.lacking
        frame = Compare(kind, self._number, tuple(ranges))
        if ranges:
            running.awaits_peer = True
        else:
            self._finish(now_ms)
        return [Send(frame)], kind, to_give

    def _finish(self, now_ms: int) -> None:
        if self._running is not None:
            kind = self._running.kind
            self._history[kind] = replace(
                self._history[kind], ended_ms=now_ms, active_ms=now_ms
            )
            self._running = None
