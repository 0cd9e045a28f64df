"""Keeps this device at the relay rendezvous ("meetings") of a space or circle.

There devices learn which peers are online, exchange offers, and get relayed
connections. Rule: a rendezvous only adds routes. Nothing waits long for a relay.
"""

import asyncio
from collections.abc import Awaitable, Callable, Hashable, Mapping
from contextlib import AsyncExitStack, suppress
from typing import Final

from crdt.ids import DeviceId
from daemon.sync.store_and_forward.visits import Visits
from transport.dialing.reasons import RelayFailure
from transport.lifetime import RunningPart
from transport.links.ice_servers import StunServer
from transport.relay.failures import RelayError
from transport.relay.meeting import Attendance, Attendee, EnteredMeeting

ENTERING_SECONDS: Final = 2.0
"""How long a dial waits for a rendezvous that is still being joined."""
PAUSES: Final = (1.0, 30.0)
"""The first and the longest pause before a relay is tried again, in seconds."""

type EnterMeeting = Callable[[], Awaitable[EnteredMeeting]]
"""Joins a rendezvous, or raises `RelayError`."""


class _Place:
    """One rendezvous, and the task that keeps rejoining it."""

    task: asyncio.Task[None]

    def __init__(self, enter: EnterMeeting) -> None:
        self.enter = enter
        self.visits = Visits("rendezvous at a relay", pauses=PAUSES)
        self.meeting: Attendance | None = None
        self.is_tried = asyncio.Event()
        """Set once the devices present are known, or joining has failed."""
        self.failure: RelayFailure | None = None
        """Why joining the rendezvous failed, if it did."""


class Meetings(RunningPart):
    """Keeps this device at the wanted relay rendezvous while its context is open."""

    def __init__(self, attendee: Attendee) -> None:
        self._attendee = attendee
        self._places: dict[Hashable, _Place] = {}
        self._stun: dict[Hashable, StunServer] = {}
        self._tasks = asyncio.TaskGroup()
        self._is_open = False

    async def _start(self, parts: AsyncExitStack) -> None:
        await parts.enter_async_context(self._tasks)
        self._is_open = True
        parts.callback(self._close)

    def _close(self) -> None:
        self.attend({})
        self._is_open = False

    def attend(self, wanted: Mapping[Hashable, EnterMeeting]) -> None:
        """Attend exactly these rendezvous; one with a known key is not restarted."""
        for key in self._places.keys() - wanted.keys():
            self._places.pop(key).task.cancel()
            self._stun.pop(key, None)
        for key, enter in wanted.items():
            if self._is_open and key not in self._places:
                self._begin(key, enter)

    def network_changed(self) -> None:
        """Rejoin every rendezvous, since the old connections may be dead."""
        for key, place in list(self._places.items()):
            place.task.cancel()
            self._begin(key, place.enter)

    def hurry(self) -> None:
        """Try at once the relays that were not reached."""
        for place in self._places.values():
            place.visits.hurry()

    def stun(self) -> StunServer | None:
        """Return a relay's STUN server, preferring a connected relay."""
        known = [key for key in self._places if key in self._stun]
        known.sort(key=lambda key: self._places[key].meeting is None)
        return self._stun[known[0]] if known else None

    @property
    def entered(self) -> list[Attendance]:
        """The rendezvous at which this device is present."""
        found = (each.meeting for each in self._places.values())
        return [each for each in found if each is not None]

    @property
    def failures(self) -> list[RelayFailure]:
        """The failures to join a rendezvous; `MALFORMED` if a relay has no support."""
        return [each.failure for each in self._places.values() if each.failure]

    @property
    def present(self) -> frozenset[DeviceId]:
        """The devices that are at a rendezvous with this one."""
        return frozenset().union(*(each.present for each in self.entered))

    def shared_with(self, peer: DeviceId) -> list[Attendance]:
        """Return this device's rendezvous at which `peer` is also present."""
        return [each for each in self.entered if peer in each.present]

    async def find(self, peer: DeviceId) -> list[Attendance]:
        """Return the rendezvous shared with `peer`; wait briefly for any
        being joined.
        """
        if not self.shared_with(peer):
            await self.wait_tried()
        return self.shared_with(peer)

    async def wait_tried(self) -> None:
        """Return when each relay has answered or failed, or after a short time."""
        with suppress(TimeoutError):
            async with asyncio.timeout(ENTERING_SECONDS):
                for place in list(self._places.values()):
                    await place.is_tried.wait()

    def _begin(self, key: Hashable, enter: EnterMeeting) -> None:
        place = self._places[key] = _Place(enter)
        keeping = place.visits.keep(lambda: self._visit(key, place))
        place.task = self._tasks.create_task(keeping)

    async def _visit(self, key: Hashable, place: _Place) -> float:
        """Attend a rendezvous until disconnected; return the seconds until a retry."""
        try:
            entered = await place.enter()
        except RelayError as error:
            place.is_tried.set()
            place.failure = error.failure
            raise
        place.failure = None
        self._stun.pop(key, None)
        if entered.stun_port:
            self._stun[key] = StunServer(entered.address.host.host, entered.stun_port)

        def changed(arrived: frozenset[DeviceId]) -> None:
            place.is_tried.set()
            self._attendee.changed(arrived)

        attendee = self._attendee
        place.meeting = Attendance(
            entered, Attendee(attendee.answer, attendee.accept_stream, changed)
        )
        try:
            await place.meeting.run()
        finally:
            place.meeting = None
            changed(frozenset())
        return PAUSES[0]
