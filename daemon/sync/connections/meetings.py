"""Keeps this device in its meetings at relays: those of its space, or of one circle.

There devices learn who else is on, send each other offers, and get a link that the
relay passes on. Rule: a meeting only adds ways. Nothing waits long for a relay.
"""

import asyncio
from collections.abc import Awaitable, Callable, Hashable, Mapping
from contextlib import AsyncExitStack, suppress
from typing import Final, TypeAlias

from crdt.ids import DeviceId
from daemon.sync.store_and_forward.visits import Visits
from transport.dialing.reasons import RelayFailure
from transport.lifetime import RunningPart
from transport.links.ice_servers import StunServer
from transport.relay.failures import RelayError
from transport.relay.meeting import Attendance, Attendee, EnteredMeeting

ENTERING_SECONDS: Final = 2.0
"""A dial waits so long for a meeting that is just being entered."""
PAUSES: Final = (1.0, 30.0)
"""The first and the longest pause before a relay is tried again, in seconds."""
OLD_RELAY_SECONDS: Final = 1800.0
"""A relay that knows no meetings is asked again after this time."""

EnterMeeting: TypeAlias = Callable[[], Awaitable[EnteredMeeting]]
"""Enters a meeting, or raises `RelayError`."""


class _Place:
    """One meeting, and the task that enters it again and again."""

    task: asyncio.Task[None]

    def __init__(self, enter: EnterMeeting) -> None:
        self.enter = enter
        self.visits = Visits("rendezvous at a relay", pauses=PAUSES)
        self.meeting: Attendance | None = None
        self.is_tried = asyncio.Event()
        """Set once it is known who is there, or that it cannot be entered."""
        self.failure: RelayFailure | None = None
        """Why it was not entered, if it was not."""


class Meetings(RunningPart):
    """Attends the wanted meetings while its context is open."""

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
        """Attend these meetings and no others. One with a known key goes on."""
        for key in self._places.keys() - wanted.keys():
            self._places.pop(key).task.cancel()
            self._stun.pop(key, None)
        for key, enter in wanted.items():
            if self._is_open and key not in self._places:
                self._begin(key, enter)

    def network_changed(self) -> None:
        """Enter all anew: the connections of before may lead nowhere."""
        for key, place in list(self._places.items()):
            place.task.cancel()
            self._begin(key, place.enter)

    def hurry(self) -> None:
        """Try at once the relays that were not reached."""
        for place in self._places.values():
            place.visits.hurry()

    def stun(self) -> StunServer | None:
        """Return a relay that answers STUN; one that is reached, if there is one."""
        known = [key for key in self._places if key in self._stun]
        known.sort(key=lambda key: self._places[key].meeting is None)
        return self._stun[known[0]] if known else None

    @property
    def entered(self) -> list[Attendance]:
        """The meetings in which this device is now."""
        found = (each.meeting for each in self._places.values())
        return [each for each in found if each is not None]

    @property
    def failures(self) -> list[RelayFailure]:
        """Why meetings were not entered; `MALFORMED` if the relay knows none."""
        return [each.failure for each in self._places.values() if each.failure]

    @property
    def present(self) -> frozenset[DeviceId]:
        """The devices that are in a meeting with this one."""
        return frozenset().union(*(each.present for each in self.entered))

    def shared_with(self, peer: DeviceId) -> list[Attendance]:
        """Return the meetings in which a device is, too."""
        return [each for each in self.entered if peer in each.present]

    async def find(self, peer: DeviceId) -> list[Attendance]:
        """Do the same, but wait a little for meetings that are just being entered."""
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
        """Attend until the link ends; return after how many seconds to come again."""
        try:
            entered = await place.enter()
        except RelayError as error:
            place.is_tried.set()
            place.failure = error.failure
            if error.failure is RelayFailure.MALFORMED:
                return OLD_RELAY_SECONDS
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
