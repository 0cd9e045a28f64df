"""Recomputes consensus while there are subscribers, and notifies them of changes.

Rules of this file:

1. After a start, this device first restores the results recorded in its last run.
2. When a circle changes, its consensus is computed only if there is an event
   subscriber, or one of its topics is saved in the graph.
3. Changes are collected for `GATHER_SECONDS` before consensus is computed, and for
   longer after a long computation: members who publish all the time cannot keep the
   processor busy.
4. A failure in one circle is logged, and does not affect the others.
"""

import asyncio
import logging
from collections.abc import Callable, Iterable
from functools import partial
from typing import Final

from crdt.circle_records.items import ItemKind, SetSum
from crdt.errors import FractalityError
from crdt.graph.events import Event
from crdt.ids import CircleId
from crdt.replica.replica import Replica
from daemon.circles.members.circle import Circle
from daemon.circles.publishing.bridge import Bridge
from daemon.circles.publishing.kept_nodes import FADED, ConsensusSummary
from daemon.core.writer.owner import Owner

logger = logging.getLogger(__name__)

CHANGED: Final = "consensus.changed"
"""The type of the events that report a changed consensus node."""
CIRCLE_CHANGED: Final = "circle.changed"
"""The type of the event that reports new records of members, posts or votes."""
MATCHES_CHANGED: Final = "matches.changed"
MOST_EVENTS: Final = 100
"""If more nodes than this change at once, there is one event without a key."""
GATHER_SECONDS: Final = 1.0
_REST: Final = 4
"""The pause between computations, as a multiple of the last one's duration."""

type Changes = Iterable[ConsensusSummary | bytes]


class LiveResults:
    """Computes the consensus of circles that changed, while it runs."""

    def __init__(self, owner: Owner, is_watched: Callable[[], bool]) -> None:
        self._owner = owner
        self._is_watched = is_watched
        self._changed: dict[CircleId, Circle] = {}
        self._replies: dict[CircleId, SetSum] = {}
        self._events: asyncio.Queue[list[Event]] = asyncio.Queue()
        self._is_due = asyncio.Event()

    def changed(self, circle: Circle) -> None:
        """Queue a changed circle for `run`, which may recompute its consensus."""
        self._changed[circle.id] = circle
        self._is_due.set()
        # Replies are no part of the consensus, and so do not wait for it.
        replies = circle.records.sets.sum(ItemKind.REPLY)
        if replies != self._replies.get(circle.id, SetSum()):
            self._replies[circle.id] = replies
            self._tell_changed(circle)

    def tell(self, circle: CircleId, changes: Changes) -> None:
        """Queue events about changed consensus nodes for watchers; return at once."""
        events = consensus_events(circle, changes)
        if events:
            self._events.put_nowait(events)

    def tell_matches(self, circle: CircleId) -> None:
        """Queue the event that the matches in a circle may have changed."""
        if self._is_watched():
            self._events.put_nowait([Event(MATCHES_CHANGED, "", circle=circle.hex())])

    async def run(self, bridge: Bridge) -> None:
        """Compute changed consensus and tell watchers, until cancelled."""
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._keep_telling())
            took = 0.0
            while True:
                await self._is_due.wait()
                await asyncio.sleep(max(GATHER_SECONDS, _REST * took))
                self._is_due.clear()
                changed, self._changed = self._changed, {}
                started = asyncio.get_running_loop().time()
                for circle in changed.values():
                    await self._refresh(bridge, circle)
                took = asyncio.get_running_loop().time() - started

    async def _refresh(self, bridge: Bridge, circle: Circle) -> None:
        try:
            await bridge.restore(circle)
            if self._is_watched() or await bridge.keeps(circle.id):
                await bridge.refresh(circle)
        except FractalityError as error:
            logger.warning("could not compute a consensus: %s", type(error).__name__)
        self._tell_changed(circle)

    def _tell_changed(self, circle: Circle) -> None:
        if self._is_watched():
            event = Event(CIRCLE_CHANGED, "", circle=circle.id.hex())
            self._events.put_nowait([event])

    async def _keep_telling(self) -> None:
        while True:
            events = await self._events.get()
            try:
                await self._owner.run(partial(Replica.note_events, events=events))
            except FractalityError as error:
                logger.warning(
                    "could not notify event subscribers: %s", type(error).__name__
                )


def consensus_events(circle: CircleId, changes: Changes) -> list[Event]:
    """Return the events that report changes to watchers."""
    named = circle.hex()
    events = [
        Event(CHANGED, each.hex(), circle=named, state=FADED)
        if isinstance(each, bytes)
        else Event(
            CHANGED,
            each.key.hex(),
            circle=named,
            state=each.status,
            resonance=each.score / 10_000,
        )
        for each in changes
    ]
    if len(events) > MOST_EVENTS:
        return [Event(CHANGED, "", circle=named)]
    return events
