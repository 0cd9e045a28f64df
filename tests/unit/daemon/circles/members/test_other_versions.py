"""A circle's status names who needs an update, and is not in sync until then."""

import asyncio
from contextlib import suppress

import pytest

from crdt.circle_records.items import ItemKind
from tests.support.circles.box_relay import RELAY, BoxRelay
from tests.support.circles.homes import Home, Net, founded, homes, ticket
from tests.support.links.links import memory_pair
from tests.support.waiting import until
from tests.unit.daemon.circles.members.test_participation import hear, joined, linked
from transport.dialing.reasons import RelayFailure
from transport.link import LinkClosedError
from transport.protocol import PROTOCOL
from transport.relay.failures import RelayError


async def greet(here, there, protocol):
    """Let `there` begin a session with a frame of another protocol."""
    await until(lambda: there.participation.card is not None)
    await here.records.keep(
        ItemKind.CARD, [e.content for e in there.records.sets.cards]
    )
    devices = (each.records.identity.device.device for each in (here, there))
    near, far = memory_pair(*devices)
    session = asyncio.create_task(here.participation.sessions.run_session(near))
    await far.send(bytes([protocol, 0x90]))
    with suppress(LinkClosedError):
        for _ in ("Hello", "Bye"):
            await far.receive()
    await far.aclose()
    await session


@pytest.mark.parametrize(
    ("protocol", "cause", "fix"),
    [
        (PROTOCOL - 1, "a device of ben runs an older version", "Ask them to update"),
        (PROTOCOL + 1, "runs a newer version", "Update Fractality on this device"),
    ],
)
async def test_a_refused_device_is_named_until_it_syncs(tmp_path, protocol, cause, fix):
    """Also while another member is in sync."""
    async with homes(tmp_path, "ada", "ben", "cleo") as (ada, ben, cleo):
        here, at_ben = await joined(ada, ben)
        at_cleo = await cleo.circles.join(await ticket(here), "cleo")
        await hear(at_ben, here)
        await greet(here, at_ben, protocol)

        async with linked(here, at_cleo):
            await until(
                lambda: any(e.is_equal for e in here.participation.sessions.health)
            )
            view = here.overview()
            assert not view.is_in_step
            assert cause in view.cause
            assert fix in view.fix

            async with linked(here, at_ben):
                await until(lambda: here.overview().is_in_step)


async def test_the_device_of_a_removed_member_is_not_named(tmp_path):
    """It will never sync again."""
    async with homes(tmp_path, "ada", "ben") as (ada, ben):
        here, there = await joined(ada, ben)
        await greet(here, there, PROTOCOL - 1)

        await here.remove(there.records.author)

        assert "version" not in here.overview().cause


@pytest.mark.parametrize(
    ("failure", "fix"),
    [(RelayFailure.OLDER, "on the relay"), (RelayFailure.NEWER, "on this device")],
)
async def test_a_refusing_mailbox_is_named_until_it_syncs(tmp_path, failure, fix):
    """The visit that succeeds stays open, and ends the warning at once."""
    relay, is_updated = BoxRelay(), asyncio.Event()

    async def reach(*arguments, **options):
        if not is_updated.is_set():
            raise RelayError(failure)
        return await relay.reach(*arguments, **options)

    ada = Home(tmp_path / "ada", Net(), "ada", reach=reach)
    ada.allowed = {RELAY.address: (RELAY.allowance,)}
    async with ada.running():
        circle = await founded(ada)
        await until(lambda: fix in circle.overview().fix)
        assert not circle.overview().is_in_step

        is_updated.set()
        circle.check_relays()
        await until(lambda: circle.overview().is_in_step)
