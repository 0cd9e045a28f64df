"""Somebody joins a circle by a relay, while the inviter cannot be reached."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path

import pytest

from daemon.circles.members.joining import NobodyAnswersError
from tests.support.circles.box_relay import RELAY, BoxRelay
from tests.support.circles.homes import PORTS, Home, Net, founded, ticket
from tests.support.waiting import until


@asynccontextmanager
async def apart(
    folder: Path, relay: BoxRelay, *names: str
) -> AsyncIterator[list[Home]]:
    """Run devices that reach a relay, but not each other. It is that of the first."""
    async with AsyncExitStack() as stack:
        found: list[Home] = []
        for name in names:
            home = Home(folder / name, Net(), name, reach=relay.reach)
            if not found:
                home.allowed = {RELAY.address: (RELAY.allowance,)}
            found.append(await stack.enter_async_context(home.running()))
        yield found


async def test_a_request_waits_until_the_inviter_looks(tmp_path: Path) -> None:
    """The joiner may go off meanwhile; when it is back, it is in the circle."""
    relay = BoxRelay()
    async with apart(tmp_path, relay, "ada") as (ada,):
        circle = await founded(ada)
        text = await ticket(circle)
        async with apart(tmp_path, relay, "ben") as (ben,):
            ben.allowed = {}
            with pytest.raises(NobodyAnswersError):
                await ben.circles.join(text, "ben")
            waiting = await ben.circles.waiting.add(text, "ben")

            assert waiting is not None
            assert (waiting.name, waiting.refusal) == ("mill", None)
            assert ben.circles.waiting.all == [waiting]
            assert await ben.circles.waiting.add(text, "ben") == waiting
            assert ben.circles.all() == []

        circle.check_relays()
        await until(lambda: len(circle.records.members) == 2)

        async with apart(tmp_path, relay, "ben") as (ben,):
            await until(lambda: bool(ben.circles.all()))
            (there,) = ben.circles.all()
            assert there.records.members == circle.records.members
            assert there.overview().member(there.records.author) is not None
            await until(lambda: ben.circles.waiting.all == [])
    assert PORTS["ben"] not in ada.net.homes


async def test_a_refusal_comes_by_the_relay_too(tmp_path: Path) -> None:
    """Who brings a used ticket is told so, and nothing else waits."""
    relay = BoxRelay()
    async with apart(tmp_path, relay, "ada", "ben", "cleo") as (ada, ben, cleo):
        circle = await founded(ada)
        text = await ticket(circle)
        assert await ben.circles.waiting.add(text, "ben") is not None
        circle.check_relays()
        await until(lambda: bool(ben.circles.all()))

        assert await cleo.circles.waiting.add(text, "cleo") is not None
        circle.check_relays()

        await until(lambda: cleo.circles.waiting.all[0].refusal is not None)
        assert "used up" in str(cleo.circles.waiting.all[0].refusal)
        assert cleo.circles.all() == []


async def test_without_a_relay_nothing_waits(tmp_path: Path) -> None:
    """The person is told at once that nobody answers, and can try again."""
    relay = BoxRelay()
    async with apart(tmp_path, relay, "ada", "ben") as (ada, ben):
        ada.allowed = {}
        text = await ticket(await founded(ada))

        async with asyncio.timeout(5):  # far less than relays would have
            assert await ben.circles.waiting.add(text, "ben") is None
        assert ben.circles.waiting.all == []


async def test_a_relay_that_is_off_keeps_no_request(tmp_path: Path) -> None:
    """The person is told so, and nothing is asked again when the relay is back."""
    relay = BoxRelay()
    async with apart(tmp_path, relay, "ada") as (ada,):
        text = await ticket(await founded(ada))
        relay.is_off = True
        ben = Home(tmp_path / "ben", Net(), "ben", reach=relay.reach, leave_seconds=0)
        async with ben.running():
            assert await ben.circles.waiting.add(text, "ben") is None
            assert ben.circles.waiting.all == []
        relay.is_off = False
        async with ben.running():
            assert ben.circles.waiting.all == []
