"""Keeps the newest events of the daemon, numbered without gaps, for all watchers.

Each watcher keeps its own position, so a slow one costs nothing. If events are dropped
before it has read them, it learns how many it missed.
"""

import asyncio
from collections import deque
from collections.abc import AsyncIterator, Sequence
from typing import Final

import msgspec

from crdt.graph.events import Event

CAPACITY: Final = 10_000
_RETURN_SECONDS: Final = 60.0
"""How long a disconnected watcher is expected to take to reconnect and resume."""


class EventsLost(msgspec.Struct, frozen=True, omit_defaults=True):
    """Some events were dropped before the watcher read them."""

    count: int
    first: int
    """Number of the first event that is missing."""
    nodes_follow: bool = False
    """Whether each node's latest `node.changed` or `node.deleted` is
    still delivered.
    """


class RestartGap(msgspec.Struct, frozen=True):
    """Marks events from before the daemon started; only node events are stored."""

    has_others: bool
    """Whether the gap includes events that are not stored, such as edge events."""


class Numbered(msgspec.Struct, frozen=True):
    """An event with its sequence number, or a notice of lost events."""

    number: int
    event: Event | EventsLost
    gap: RestartGap | None = None
    """Set if the events are lost only because of a restart."""


class EventLog:
    """A bounded log of events, used only on the event loop."""

    def __init__(self, last: int, last_unstored: int | None = None) -> None:
        """The next event has the number `last` + 1.

        `last_unstored` is `Totals.unstored_event`; None if any event may be unstored.
        """
        self.last = last
        self._last_at_start = last
        self._last_unstored = last if last_unstored is None else last_unstored
        self._held: deque[Event] = deque(maxlen=CAPACITY)
        self._grown = asyncio.Event()
        self._watchers = 0
        self._left_at = -_RETURN_SECONDS
        """When the last watcher left, by the clock of the event loop."""

    @property
    def is_followed(self) -> bool:
        """Whether a watcher is subscribed now."""
        return self._watchers > 0

    def is_awaited(self) -> bool:
        """Whether a watcher is subscribed, or left so recently that it may resume."""
        now = asyncio.get_running_loop().time()
        return self.is_followed or now < self._left_at + _RETURN_SECONDS

    def extend(self, first: int, events: Sequence[Event]) -> None:
        """Add events, the first of which has number `first`."""
        if first != self.last + 1:
            # Events of an earlier commit are missing here, so the log starts anew.
            self._held.clear()
        self._held.extend(events[-CAPACITY:])  # a first sync brings a million
        self.last = first + len(events) - 1
        if self._watchers:
            self._grown.set()
            self._grown = asyncio.Event()

    async def follow(self, after: int) -> AsyncIterator[Numbered]:
        """Yield every event after number `after`, without end."""
        self._watchers += 1
        try:
            async for numbered in self._follow(after):
                yield numbered
        finally:
            self._watchers -= 1
            self._left_at = asyncio.get_running_loop().time()

    async def _follow(self, after: int) -> AsyncIterator[Numbered]:
        place = after if 0 <= after <= self.last else self.last
        if after > self.last:
            yield Numbered(place, EventsLost(0, after))
        while True:
            oldest = self.last - len(self._held) + 1
            if place + 1 < oldest:
                missed = oldest - place - 1
                is_gap = oldest - 1 == self._last_at_start and missed <= CAPACITY
                gap = RestartGap(place < self._last_unstored) if is_gap else None
                yield Numbered(oldest - 1, EventsLost(missed, place + 1), gap)
                place = oldest - 1
            elif place < self.last:
                place += 1
                yield Numbered(place, self._held[place - oldest])
            else:
                await self._grown.wait()
