"""Turns changes of other devices into events for watchers, at a limited rate.

These events are numbered with all others, so they cost a commit. Rules of this file:
1. Connects and disconnects are reported at once, all else after half a second. One
   commit writes all pending events, and repeated changes of a device become one.
2. Each write makes other devices fall behind briefly. So progress is reported only
   while a client watches, and a state only if it lasts.
"""

import asyncio
from collections.abc import Callable
from functools import partial
from typing import Final

from crdt.errors import StoreError
from crdt.graph.events import Event
from crdt.ids import DeviceId, format_id
from crdt.replica.replica import Replica
from daemon.core.writer.owner import Owner
from daemon.sync.devices.overview import Overview

_EACH_SECONDS: Final = 0.5
MAX_WAITING: Final = 256
type _Waiting = tuple[str, DeviceId, int]
"""Event type, device, and a number that keeps each `peer.` event apart from the others.
"""


class Notices:
    """Collects changes of devices, and writes them as events."""

    def __init__(self, is_watched: Callable[[], bool] = lambda: True) -> None:
        """`is_watched` says whether anybody subscribes to the events."""
        self._is_watched = is_watched
        self._waiting: dict[_Waiting, None] = {}
        self._count = 0
        self._told: dict[str, Event] = {}
        """The last `sync.state` event of each device."""
        self._some = asyncio.Event()

    def tell(self, kind: str, peer: DeviceId) -> None:
        """Queue an event about a peer; drop `sync.*` events if no client subscribes."""
        if kind.startswith("sync.") and not self._is_watched():
            self._told.pop(format_id(peer), None)  # its state may have changed
            return
        if len(self._waiting) < MAX_WAITING:
            # Each `peer.` event counts; of the others only the last one does.
            self._count += kind.startswith("peer.")
            number = self._count if kind.startswith("peer.") else 0
            # An event shows the state at the time of writing, so it moves to the end.
            self._waiting.pop((kind, peer, number), None)
            self._waiting[kind, peer, number] = None
            self._some.set()

    async def run(self, owner: Owner, overview: Overview) -> None:
        """Write the events that wait, until this is cancelled."""
        while True:
            await self._some.wait()
            is_urgent = any(kind.startswith("peer.") for kind, *_ in self._waiting)
            if not is_urgent:
                await asyncio.sleep(_EACH_SECONDS)
            self._some.clear()
            waiting, self._waiting = list(self._waiting), {}
            events = [
                event
                for kind, peer, _ in waiting
                if (event := self._event(kind, peer, overview)) is not None
            ]
            if events:
                states = {e.key: e for e in events if e.type == "sync.state"}
                self._told |= states
                try:
                    await owner.run(partial(Replica.note_events, events=events))
                except StoreError:
                    for key in states:
                        self._told.pop(key, None)
                    self._wait_again(waiting)
            if is_urgent:
                await asyncio.sleep(_EACH_SECONDS)

    def _wait_again(self, waiting: list[_Waiting]) -> None:
        """Put events that could not be stored back, before newer ones."""
        whole = [*waiting, *self._waiting]
        self._waiting = dict.fromkeys(whole[:MAX_WAITING])
        self._some.set()

    def _event(self, kind: str, peer: DeviceId, overview: Overview) -> Event | None:
        """Return the event to write, None if it would say nothing new."""
        key = format_id(peer)
        if kind.startswith("peer."):
            return Event(kind, key)
        report = overview.report(peer)
        if report is None:
            return None
        if kind == "sync.progress":
            done, total = overview.progress(peer)
            if not total:
                return None
            return Event(kind, key, done=done, total=total)
        cause = None if report.cause is None else str(report.cause)
        event = Event(kind, key, state=overview.state().value, cause=cause)
        if self._told.get(key) == event:
            return None
        return event
