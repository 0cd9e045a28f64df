"""Meetings at a relay, over real WebSockets: who sees whom, and what is relayed."""

import asyncio
import json
from contextlib import AsyncExitStack
from pathlib import Path
from types import SimpleNamespace

import msgspec
import pytest

from crdt.keys.crypto import SigningKey
from relay.meetings import passing
from relay.meetings.meetings import RelayMeetings
from relay.meetings.passing import PassedLinks, PassLimits
from relay.server.access_control import KNOCKS, AccessControl
from relay.server.web import RelayWeb
from tests.support.links.known_devices import HIGHER, LOWER, STRANGER
from tests.support.links.relay_visits import RELAY_KEYS, SPACE, socket_pair
from transport.dialing.reasons import RelayFailure
from transport.lifetime import run_with
from transport.link import LinkClosedError
from transport.relay import greeting, meeting_frames
from transport.relay.allowances import SpaceDevice, allowances_of
from transport.relay.failures import RelayError
from transport.relay.meeting import Attendance, Attendee
from transport.relay.meeting_frames import INVITER, DevicesArrived, read_meeting_frame
from transport.relay.relay_address import parse_relay_address
from transport.relay.visiting import meet_devices, meet_inviter, meet_members
from transport.relay.websocket import WebSocket

ALLOWANCE = allowances_of(RELAY_KEYS.signing_seed, SPACE)[0]
BOX, OTHER_BOX = SigningKey(b"b" * 32), SigningKey(b"o" * 32)
VECTORS = Path(__file__).parents[3] / "vectors/meeting.json"


class Relay:
    """A relay without a database; its one space has two devices."""

    def __init__(self, parts: AsyncExitStack) -> None:
        self.parts, self.members = parts, {LOWER.device, HIGHER.device}
        self.passing = PassedLinks(PassLimits(links=1))
        self.streams = asyncio.Queue()

    async def start(self) -> None:
        spaces = SimpleNamespace(is_member=self.is_member)
        meetings = RelayMeetings(self.passing, self.is_member, int)
        access_control = AccessControl(
            RELAY_KEYS, "", 0, spaces, None, None, int, meetings
        )
        web = RelayWeb(access_control, spaces, is_behind_proxy=False)
        port = await self.parts.enter_async_context(web.serving("127.0.0.1", 0))
        self.address = parse_relay_address(f"127.0.0.1:{port}")

    async def is_member(self, space, device) -> bool:
        return space == SPACE and device in self.members

    async def attend(self, entering) -> Attendance:
        """Enter; answer each call with its body backwards, and take each stream."""
        is_told = asyncio.Event()

        async def answer(_name: str, body: bytes) -> bytes:
            return body[::-1]

        async def take(socket, _kind) -> None:
            self.parts.push_async_callback(socket.aclose)
            self.streams.put_nowait(socket)

        attendee = Attendee(answer, lambda _: take, lambda _: is_told.set())
        attendance = Attendance(await entering, attendee)
        await run_with(self.parts, attendance.run())
        await is_told.wait()
        return attendance

    def device(self, identity, nameplate=0):
        own = SpaceDevice(SPACE, identity)
        key = RELAY_KEYS.public_key
        return self.attend(meet_devices(self.address, key, own, nameplate))

    def member(self, identity, box=BOX, allowance=ALLOWANCE):
        return self.attend(meet_members(self.address, allowance, box, identity))

    def guest(self, nameplate):
        return self.attend(meet_inviter(self.address, nameplate))


async def running(test) -> None:
    async with asyncio.timeout(30), AsyncExitStack() as parts:
        relay = Relay(parts)
        await relay.start()
        await test(relay)


def with_relay(test):
    """Give a test a relay, in the test's own task."""

    async def run() -> None:
        await running(test)

    run.__doc__ = test.__doc__
    return run


async def failure_of(entering) -> RelayFailure:
    with pytest.raises(RelayError) as refused:
        await entering
    return refused.value.failure


@with_relay
async def test_only_those_of_one_meeting_see_and_call_each_other(relay) -> None:
    """A space, a circle and its next epoch are apart; strangers enter none."""
    await relay.device(LOWER)
    await relay.member(STRANGER)
    own, member = await relay.device(HIGHER), await relay.member(HIGHER)
    later = await relay.member(LOWER, OTHER_BOX)

    assert (own.present, member.present) == ({LOWER.device}, {STRANGER.device})
    assert later.present == set()
    assert await own.call(LOWER.device, "signal", b"abc") == b"cba"
    assert await member.call(STRANGER.device, "signal", b"abc") == b"cba"
    assert await member.call(LOWER.device, "signal", b"abc") is None
    for entering in relay.device(STRANGER), relay.member(LOWER, allowance=bytes(32)):
        assert await failure_of(entering) is RelayFailure.UNKNOWN_HERE


@with_relay
async def test_a_removed_device_does_not_learn_who_comes(relay) -> None:
    """It was in the meeting before; its link ends instead."""
    own = SpaceDevice(SPACE, LOWER)
    link = (await meet_devices(relay.address, RELAY_KEYS.public_key, own)).link
    relay.parts.push_async_callback(link.aclose)
    assert read_meeting_frame(await link.receive()) == DevicesArrived(())
    relay.members.remove(LOWER.device)
    await relay.device(HIGHER)

    with pytest.raises(LinkClosedError):
        await link.receive()


@with_relay
async def test_a_stream_is_relayed_within_the_limit(relay) -> None:
    """One more is refused, and a pass that nobody announced opens nothing."""
    await relay.device(LOWER)
    higher = await relay.device(HIGHER)
    here = await higher.open_stream(LOWER.device, b"offer")
    relay.parts.push_async_callback(here.aclose)
    there = await relay.streams.get()
    await here.send(b"hello")
    await there.send(b"and you")

    assert (await there.receive(), await here.receive()) == (b"hello", b"and you")
    assert await higher.open_stream(LOWER.device, b"offer") is None
    stranger = await WebSocket.connect(relay.address.pass_url)
    relay.parts.push_async_callback(stranger.aclose)
    await stranger.send(bytes(16))
    with pytest.raises(ConnectionError):
        await stranger.receive()


@with_relay
async def test_who_wants_to_pair_reaches_the_inviter_and_nothing_else(relay) -> None:
    """It sees no other guest and gets no stream; numbers cannot be tried freely."""
    await relay.device(LOWER, nameplate=7)
    await relay.guest(7)
    guest = await relay.guest(7)

    assert guest.present == {INVITER}
    assert await guest.call(INVITER, "pair", b"abc") == b"cba"
    assert await guest.open_stream(INVITER, b"offer") is None
    assert await failure_of(relay.device(HIGHER, nameplate=7)) is RelayFailure.FULL
    for _ in range(KNOCKS - 2):
        assert await failure_of(relay.guest(8)) is RelayFailure.UNKNOWN_HERE
    assert await failure_of(relay.guest(7)) is RelayFailure.BUSY


async def test_streams_keep_to_the_rate_and_give_their_place_back(monkeypatch) -> None:
    """After the bytes of one second, each message waits for its share of time."""
    waits = []

    async def sleep(seconds: float) -> None:
        waits.append(seconds)

    monkeypatch.setattr(passing.asyncio, "sleep", sleep)
    links = PassedLinks(PassLimits(links=1, bytes_per_second=1))
    assert links.expect(b"pass", b"account")
    (here, first), (there, second) = socket_pair(), socket_pair()
    async with asyncio.timeout(30), asyncio.TaskGroup() as tasks:
        for own, at_relay in (here, first), (there, second):
            tasks.create_task(links.receive(at_relay))
            await own.send(b"pass")
        for _ in range(3):
            await here.send(bytes(1000))
            await there.receive()
        await here.aclose()

    assert waits == pytest.approx([999, 1999, 2999], abs=30)
    assert links.expect(b"next", b"account")


def messages() -> dict[str, bytes]:
    proof = greeting.SpaceProof(SPACE, b"k" * 32, b"s" * 64)
    peer, number = b"p" * 16, b"i" * 16
    visits = (
        greeting.MeetDevices(proof),
        greeting.MeetMembers(b"b" * 32, b"t" * 64, b"a" * 32, proof),
        greeting.OfferPairing(proof, 7),
        greeting.SeekPairing(7),
        greeting.MeetingEntered(7375, passes_links=True),
    )
    frames = (
        meeting_frames.MeetingCall(peer, number, "signal", b"offer"),
        meeting_frames.MeetingReply(peer, number, None),
        DevicesArrived((peer,)),
        meeting_frames.DeviceLeft(peer),
    )
    return {type(each).__name__: msgspec.msgpack.encode(each) for each in visits} | {
        type(each).__name__: meeting_frames.encode_meeting_frame(each)
        for each in frames
    }


def test_the_format_is_golden() -> None:
    """Each message has the bytes that were laid down."""
    golden = json.loads(VECTORS.read_text())

    assert {name: each.hex() for name, each in messages().items()} == golden
