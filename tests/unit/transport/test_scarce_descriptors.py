"""Want of file descriptors raises nothing in the background tasks of the daemon."""

import asyncio

import pytest

from tests.support.runs.limits import limited
from transport.discovery.local_addresses import local_addresses
from transport.links.rtc_parts import Ice

pytestmark = pytest.mark.posix("a limit of open files")


def test_the_addresses_of_this_machine_are_those_of_last_time() -> None:
    """So the daemon does not take the want for a change of the network."""
    before = local_addresses()
    with limited("RLIMIT_NOFILE", 1):
        assert local_addresses() == before


def test_an_attempt_to_connect_finds_no_address_and_fails() -> None:
    """Its gathering ends without an error; connecting raises the usual one."""

    async def scenario() -> None:
        ice = Ice(ice_controlling=True)
        with limited("RLIMIT_NOFILE", 1):
            await ice.gather_candidates()
        assert ice.local_candidates == []
        with pytest.raises(ConnectionError):
            await ice.connect()
        await ice.close()

    asyncio.run(scenario())
