"""ICE finds out whether the peer is still there."""

import asyncio
from typing import Any

import aioice.stun
import pytest

from transport.links import rtc_parts
from transport.links.rtc_parts import Ice


class SlowIce(Ice):
    """Is asked on a slow line, once it is connected."""

    seconds = 0.0

    def _request_received(self, *question: Any) -> None:
        answer = super()._request_received
        if self.seconds:
            asyncio.get_running_loop().call_later(self.seconds, answer, *question)
        else:
            answer(*question)


async def connected(here: Ice, there: Ice) -> None:
    """Connect two ends."""
    for each in (here, there):
        await each.gather_candidates()
    for each, other in ((here, there), (there, here)):
        each.remote_username, each.remote_password = (
            other.local_username,
            other.local_password,
        )
        for candidate in (*other.local_candidates, None):
            await each.add_remote_candidate(candidate)
    await asyncio.gather(here.connect(), there.connect())


async def test_who_answers_stays_and_who_is_gone_is_noticed(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """A connection lasts as long as both ends are there, though neither sends."""
    monkeypatch.setattr(rtc_parts, "CONSENT_SECONDS", 0.01)
    monkeypatch.setattr(rtc_parts, "ANSWER_SECONDS", 0.2)
    here, there = Ice(ice_controlling=True), Ice(ice_controlling=False)

    async with asyncio.timeout(60):
        await connected(here, there)
        with pytest.raises(TimeoutError):
            async with asyncio.timeout(0.3):
                await here.recv()

        await there.close()
        with pytest.raises(ConnectionError):
            await here.recv()


async def test_who_answers_late_stays(monkeypatch: pytest.MonkeyPatch) -> None:
    """On a slow or busy line an answer comes after the question was repeated."""
    monkeypatch.setattr(rtc_parts, "CONSENT_SECONDS", 0.01)
    monkeypatch.setattr(aioice.stun, "RETRY_RTO", 0.02)
    here, there = Ice(ice_controlling=True), SlowIce(ice_controlling=False)

    async with asyncio.timeout(60):
        await connected(here, there)
        there.seconds = 0.05
        with pytest.raises(TimeoutError):
            async with asyncio.timeout(0.6):
                await here.recv()

        await asyncio.gather(here.close(), there.close())
