"""One dial: which way led to the device, and what it means if none did."""

import asyncio
import socket
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from crdt.ids import DeviceId
from daemon.sync.connections.calling import SIGNAL, Dialler, Reached
from tests.support.links.known_devices import HIGHER, LOWER, ROSTER
from transport.addresses import Address
from transport.dialing.endpoint import Endpoint
from transport.dialing.policy import DialStep
from transport.dialing.reasons import FailedDial, FailureCause
from transport.link import Link
from transport.links.switchboard import Switchboard


class NoIntroduction:
    """Has nothing to show to a device that keeps silent."""

    async def question(self, peer: DeviceId) -> bytes | None:
        assert peer == HIGHER.device
        return None

    async def take(self, sealed: bytes) -> None:
        raise AssertionError(sealed)


async def nobody_carries(peer: DeviceId, offer: bytes) -> bytes | None:
    assert peer == HIGHER.device
    assert offer
    return None


@asynccontextmanager
async def devices() -> AsyncIterator[tuple[Switchboard, Switchboard, Address]]:
    """Run two devices; give both, and the address of the higher one."""
    async with (
        Switchboard(LOWER, ROSTER.get) as lower,
        Switchboard(HIGHER, ROSTER.get) as higher,
        Endpoint(0, {SIGNAL: higher.answer}) as endpoint,
    ):
        yield lower, higher, Address("127.0.0.1", endpoint.port)


def nobody_there() -> Address:
    """Return an address where nothing listens."""
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        return Address("127.0.0.1", taken.getsockname()[1])


async def close(*links: Link) -> None:
    for link in links:
        await link.aclose()


async def test_the_address_that_answered_is_told() -> None:
    """Of several ways the one that led to the device is remembered."""
    async with devices() as (lower, higher, address):
        steps = (DialStep(nobody_there(), 0), DialStep(address, 50))
        outcome, accepted = await asyncio.gather(
            Dialler(lower, nobody_carries, NoIntroduction()).call(HIGHER.device, steps),
            higher.accept(),
        )

        assert isinstance(outcome, Reached)
        assert outcome.address == address
        await close(outcome.link, accepted)


async def test_a_carried_answer_tells_no_address() -> None:
    """By a common peer the device is reached, and nothing is learnt of where it is."""
    async with devices() as (lower, higher, _):

        async def carry(peer: DeviceId, offer: bytes) -> bytes | None:
            assert peer == HIGHER.device
            return await higher.answer(offer)

        outcome, accepted = await asyncio.gather(
            Dialler(lower, carry, NoIntroduction()).call(
                HIGHER.device, (DialStep(None, 0),)
            ),
            higher.accept(),
        )

        assert isinstance(outcome, Reached)
        assert outcome.address is None
        await close(outcome.link, accepted)


async def test_nobody_anywhere_is_unreachable() -> None:
    """If nothing listens at any address, that is the cause."""
    async with devices() as (lower, _, _):
        steps = (DialStep(nobody_there(), 0), DialStep(None, 0))
        outcome = await Dialler(lower, nobody_carries, NoIntroduction()).call(
            HIGHER.device, steps
        )

        assert outcome == FailedDial(FailureCause.UNREACHABLE)


async def test_somebody_else_does_not_answer() -> None:
    """If something listens that is not the device, that is the cause."""
    async with devices() as (lower, _, _):

        async def silence(body: bytes, source: str) -> bytes | None:
            assert body
            assert source
            return None

        async with Endpoint(0, {SIGNAL: silence}) as stranger:
            steps = (DialStep(Address("127.0.0.1", stranger.port), 0),)
            outcome = await Dialler(lower, nobody_carries, NoIntroduction()).call(
                HIGHER.device, steps
            )

        assert outcome == FailedDial(FailureCause.UNANSWERED)
