"""Links over a stream: they come where WebRTC does not, and only with the device."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial

import pytest

from daemon.sync.connections.answering import link_stream
from daemon.sync.connections.calling import SIGNAL, Dialler, Reached
from tests.support.links.known_devices import HIGHER, LOWER, ROSTER, STRANGER
from tests.support.links.relay_visits import socket_pair
from transport.addresses import Address
from transport.dialing.endpoint import Endpoint
from transport.dialing.policy import DialStep
from transport.dialing.reasons import FailedDial, FailureCause
from transport.links import switchboard
from transport.links.ice_servers import IceServers
from transport.links.rtc_parts import Ice
from transport.links.switchboard import Switchboard
from transport.streams.connection import SecureConnection
from transport.streams.linking import accept_stream, dial_stream


@asynccontextmanager
async def devices() -> AsyncIterator[tuple[Switchboard, Switchboard]]:
    async with (
        asyncio.timeout(30),
        Switchboard(LOWER, ROSTER.get) as lower,
        Switchboard(HIGHER, ROSTER.get) as higher,
    ):
        yield lower, higher


@pytest.fixture
def no_udp(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let ICE lose all its packets."""
    monkeypatch.setattr(Ice, "_request_received", lambda *_: None)
    monkeypatch.setattr(switchboard, "ROUTE_SECONDS", 0.05)


async def dialled(lower, higher, *, has_streams=True, present=None):
    streams = {"link": partial(link_stream, [higher])} if has_streams else {}
    async with Endpoint(0, {SIGNAL: higher.answer}, streams=streams) as endpoint:
        steps = [DialStep(Address("127.0.0.1", endpoint.port), 0)]
        dialler = Dialler(lower, None, None, sound_link=lambda _: present)
        outcome = await dialler.call(HIGHER.device, steps)
        if not isinstance(outcome, Reached):
            return outcome
        accepted, frame = await higher.accept(), bytes(range(256)) * 4000
        await outcome.link.send(frame, is_bulk=True)
        assert await accepted.receive() == frame
        await asyncio.gather(outcome.link.aclose(), accepted.aclose())
        return outcome.link.kind, accepted.kind


@pytest.mark.usefixtures("no_udp")
@pytest.mark.parametrize("present", [None, "relay"])
async def test_without_udp_the_port_that_answered_is_enough(present) -> None:
    """Both ends get the same link over TCP, also in place of one through a relay."""
    async with devices() as both:
        assert await dialled(*both, present=present) == ("tcp", "tcp")


@pytest.mark.usefixtures("no_udp")
@pytest.mark.parametrize("case", [{"has_streams": False}, {"present": "tcp"}])
async def test_no_stream_with_an_old_device_or_beside_one(case, monkeypatch) -> None:
    """Then WebRTC has all its time, and the dial fails as it would without streams."""
    async with devices() as both:
        await asyncio.gather(*(each.prepare() for each in both))
        monkeypatch.setattr(switchboard, "CONNECT_SECONDS", 2)
        assert await dialled(*both, **case) == FailedDial(FailureCause.BLOCKED)


async def test_only_a_new_offer_of_a_member_gets_a_stream() -> None:
    """A stranger gets none, nor a copy, nor anybody if links must go by TURN."""
    offers = []

    async def note(offer: bytes) -> None:
        offers.append(offer)

    only_turn = Switchboard(HIGHER, ROSTER.get, servers=IceServers(is_relay_only=True))
    async with devices() as (lower, higher):
        for each in lower, Switchboard(STRANGER, ROSTER.get):
            assert await dial_stream(each, HIGHER.device, note, "tcp") is None
        own, foreign = offers

        assert accept_stream(higher, foreign) is None
        assert accept_stream(only_turn, own) is None
        assert accept_stream(higher, own) is not None
        assert accept_stream(higher, own) is None


async def test_who_passes_a_stream_on_cannot_stand_between() -> None:
    """It ends the encryption on both sides and hands the proofs over: both refuse."""
    (own, to_lower), (to_higher, theirs) = socket_pair(), socket_pair()

    async def stand_between() -> None:
        left = SecureConnection(to_lower, is_server=True)
        right = SecureConnection(to_higher, is_server=False)
        await asyncio.gather(left.open(), right.open())
        proofs = await left.receive(64), await right.receive(64)
        await right.send(proofs[0])
        await left.send(proofs[1])

    async with devices() as (lower, higher), asyncio.TaskGroup() as tasks:
        taking = []

        async def open_stream(offer: bytes):
            take = accept_stream(higher, offer)
            taking.append(tasks.create_task(take(theirs, "relay")))
            tasks.create_task(stand_between())
            return own

        assert await dial_stream(lower, HIGHER.device, open_stream, "relay") is None
        assert not await taking[0]
        assert higher.waiting == 0
