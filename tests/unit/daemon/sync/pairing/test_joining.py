"""The search for an inviter on the local network ends with the attempt to join."""

import os
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest

from daemon.sync.pairing.joining import JoinDeps, JoiningDevice, as_own_device, join
from tests.support.links.inviting import PLACE
from transport.pairing.pairing_code import parse_link


async def test_the_search_is_closed_before_the_attempt_ends():
    """A search that is left to the loop's shutdown prints tracebacks there."""
    searches = []

    async def find_inviters(nameplate):
        searches.append(nameplate)
        try:
            yield PLACE
        finally:
            searches.remove(nameplate)

    finder = SimpleNamespace(find_inviters=find_inviters)
    deps = JoinDeps(post=AsyncMock(side_effect=EOFError), finder=finder)
    laptop = JoiningDevice(as_own_device("laptop"), os.urandom, AsyncMock(), deps)

    with pytest.raises(EOFError):
        await join(laptop, parse_link("7-orbit-ladder"), None)

    assert searches == []
