"""Reports presence to the devices at a rendezvous (meeting), and forwards their calls.

Specification: docs/protocol/meeting.md.

1. A device that stops reading delays no other: a few frames queue, then it is dropped.
2. Nothing is sent to, or relayed from, a device that was removed from its space.
3. A device that asks to pair is untrusted. It sees only the inviter, for a limited
   time.
"""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Final

from msgspec.structs import replace

from crdt.errors import PeerError
from crdt.ids import DeviceId, SpaceId
from relay.meetings.passing import PassedLinks
from transport.link import LinkClosedError
from transport.rate_limit import TokenBucket
from transport.relay.greeting import RefusalCause
from transport.relay.meeting_frames import (
    INVITER,
    LINK,
    MAX_PRESENT,
    DeviceLeft,
    DevicesArrived,
    MeetingCall,
    MeetingFrame,
    MeetingReply,
    encode_meeting_frame,
    read_meeting_frame,
)
from transport.relay.receiving import MeetingSeat, MeetingVisit

FRAMES: Final = 100
"""The burst limit per device; further frames are slowed to `FRAMES_PER_SECOND`."""
FRAMES_PER_SECOND: Final = 10
MAX_WAITING_FRAMES: Final = 256
MAX_GUESTS: Final = 8
"""Devices that may try to join by one invitation at the same time."""
GUEST_SECONDS: Final = 30.0
INVITATION_SECONDS: Final = 1200.0
"""How long an inviter may stay at a rendezvous: ten minutes, plus time to finish."""

type IsMember = Callable[[SpaceId, DeviceId], Awaitable[bool]]


class _Attendant:
    """A device at a rendezvous, and its queue of outgoing frames."""

    def __init__(self, visit: MeetingVisit) -> None:
        self.seat, self.link = visit.seat, visit.link
        self.waiting: asyncio.Queue[MeetingFrame] = asyncio.Queue(MAX_WAITING_FRAMES)
        self.is_out = asyncio.Event()

    def tell(self, frame: MeetingFrame) -> None:
        try:
            self.waiting.put_nowait(frame)
        except asyncio.QueueFull:
            self.is_out.set()

    def sees(self, other: _Attendant) -> bool:
        return other is not self and not (self.seat.is_guest and other.seat.is_guest)


class RelayMeetings:
    """The rendezvous (meetings) of this relay."""

    def __init__(
        self, passing: PassedLinks, is_member: IsMember, steady_ms: Callable[[], int]
    ) -> None:
        self.passing: Final = passing
        self._is_member = is_member
        self._steady_ms = steady_ms
        self._meetings: dict[bytes, dict[DeviceId, _Attendant]] = {}

    @property
    def links(self) -> int:
        """How many devices are in meetings."""
        return sum(map(len, self._meetings.values()))

    def refusal(self, seat: MeetingSeat) -> RefusalCause | None:
        """Return why a device cannot join a rendezvous; None if it can."""
        present = self._meetings.get(seat.meeting, {})
        inviter = present.get(INVITER)
        if seat.is_guest:
            if inviter is None:
                return RefusalCause.UNKNOWN
            return RefusalCause.BUSY if len(present) > MAX_GUESTS else None
        is_taken = inviter is not None and inviter.seat.member != seat.member
        return RefusalCause.FULL if is_taken or len(present) >= MAX_PRESENT else None

    async def converse(self, visit: MeetingVisit) -> None:
        """Serve a device at a rendezvous until it leaves, replacing its older link."""
        one, seat = _Attendant(visit), visit.seat
        if self.refusal(seat) is not None:  # another one was faster
            await one.link.aclose()
            return
        self._arrive(one)
        seconds = INVITATION_SECONDS if seat.device == INVITER else None
        work = self._send_all(one), self._receive_all(one), one.is_out.wait()
        tasks = [asyncio.create_task(each) for each in work]
        try:
            await asyncio.wait(
                tasks,
                timeout=GUEST_SECONDS if seat.is_guest else seconds,
                return_when=asyncio.FIRST_COMPLETED,
            )
        finally:
            self._leave(one)
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, one.link.aclose(), return_exceptions=True)

    def _arrive(self, one: _Attendant) -> None:
        seat = one.seat
        if seat.device == INVITER:  # a device has one invitation at a time
            for present in self._meetings.values():
                if INVITER in present and present[INVITER].seat.member == seat.member:
                    present[INVITER].is_out.set()
        present = self._meetings.setdefault(seat.meeting, {})
        if (older := present.get(seat.device)) is not None:
            older.is_out.set()
        present[seat.device] = one
        others = [each for each in present.values() if each.sees(one)]
        one.tell(DevicesArrived(tuple(each.seat.device for each in others)))
        for each in others:
            each.tell(DevicesArrived((seat.device,)))

    def _leave(self, one: _Attendant) -> None:
        seat = one.seat
        present = self._meetings.get(seat.meeting, {})
        if present.get(seat.device) is not one:
            return
        del present[seat.device]
        for each in filter(one.sees, present.values()):
            each.tell(DeviceLeft(seat.device))
        if not present:
            del self._meetings[seat.meeting]

    async def _may_stay(self, one: _Attendant) -> bool:
        member = one.seat.member
        return member is None or await self._is_member(*member)

    async def _send_all(self, one: _Attendant) -> None:
        with suppress(LinkClosedError):
            while (frame := await one.waiting.get()) and await self._may_stay(one):
                await one.link.send(encode_meeting_frame(frame))

    async def _receive_all(self, one: _Attendant) -> None:
        bucket = TokenBucket(FRAMES, FRAMES_PER_SECOND, self._steady_ms())
        with suppress(LinkClosedError, PeerError):
            while (encoded := await one.link.receive()) and await self._may_stay(one):
                if not bucket.take(self._steady_ms()):
                    await asyncio.sleep(1 / FRAMES_PER_SECOND)
                frame = read_meeting_frame(encoded)
                if isinstance(frame, MeetingCall | MeetingReply):
                    self._pass_on(one, frame)

    def _pass_on(self, one: _Attendant, frame: MeetingCall | MeetingReply) -> None:
        """Forward a frame to its recipient; refuse a call that cannot be relayed."""
        other = self._meetings.get(one.seat.meeting, {}).get(DeviceId(frame.peer))
        if other is not None and other.sees(one) and self._allows(one.seat, frame):
            other.tell(replace(frame, peer=one.seat.device))
        elif isinstance(frame, MeetingCall):
            one.tell(MeetingReply(frame.peer, frame.id, None))

    def _allows(self, seat: MeetingSeat, frame: MeetingCall | MeetingReply) -> bool:
        if not isinstance(frame, MeetingCall) or frame.name != LINK:
            return True
        return bool(seat.account) and self.passing.expect(frame.id, seat.account)
