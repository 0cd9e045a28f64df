"""What a device has from a relay of its space, and what it tells and believes."""

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

import pytest

from crdt.errors import ConflictError
from crdt.graph.commands import PutNode
from crdt.replica.replica import Replica
from daemon.sync.devices.report import DeviceReport
from tests.support.links.devices import Watched, watched
from tests.support.links.relay_double import RelayDouble
from tests.support.links.relay_visits import RELAY_KEYS, relay_server
from tests.support.replicas.replicas import (
    SPACE_KEYS,
    START_MS,
    identity,
    scratch_folder,
)
from tests.support.waiting import until
from transport.relay.receiving import RelayKeys
from transport.relay.relay_address import RelayAddress
from transport.space_sync.frames import Addresses, Forward, Presence

SPACE = SPACE_KEYS.space
RELAY = RELAY_KEYS.device


@dataclass
class Around:
    """A relay, and devices that know no address of each other."""

    folder: Path
    stack: AsyncExitStack
    relay: RelayDouble = field(default_factory=RelayDouble)
    address: RelayAddress = field(init=False)

    async def device(self, number: int) -> Watched:
        """Run another device."""
        return await self.stack.enter_async_context(watched(self.folder, number))


@pytest.fixture
async def around() -> AsyncIterator[Around]:
    """Run a relay on this machine."""
    with scratch_folder() as folder:
        async with AsyncExitStack() as stack:
            here = Around(folder, stack)
            here.address = await stack.enter_async_context(served(here.relay))
            yield here


@asynccontextmanager
async def served(relay: RelayDouble) -> AsyncIterator[RelayAddress]:
    """Serve a relay until the block ends."""
    async with relay_server(relay, relay.converse) as address:
        yield address


def seen(here: Watched) -> DeviceReport:
    """Return what a device says of the relay."""
    report = here.overview.report(RELAY)
    assert report is not None
    return report


async def write(here: Watched, *keys: str) -> None:
    """Make nodes, in envelopes."""
    await here.owner.write_all([PutNode(key=key, label=key) for key in keys])
    await here.owner.run(Replica.seal)


async def introduce(here: Watched, there: Watched) -> None:
    """Give a device all statements that another one has."""
    statements = await here.owner.run(lambda replica: list(replica.statements))
    change = await there.owner.run(
        partial(Replica.receive_statements, encoded=statements, now_ms=START_MS)
    )
    there.mesh.roster_changed(change)


async def test_a_relay_keeps_what_a_device_writes(around: Around) -> None:
    """Once it has acknowledged everything, the device calls it safe there."""
    here = await around.device(0)
    await write(here, "mill")

    added = await here.overview.add_relay(f"{around.address}#sesame")
    await until(lambda: seen(here).is_safe)

    assert added.device == RELAY
    found = seen(here)
    assert (found.role, found.link, found.cause) == ("relay", "relay", None)
    assert found.name == str(around.address)
    assert here.overview.safe_on([(None, 1)]) == [(2, True)]


async def test_a_relay_is_told_only_what_is_sealed(around: Around) -> None:
    """Nobody's addresses, circles or cursors reach a relay."""
    here = await around.device(0)
    await write(here, "mill")
    await here.overview.add_relay(f"{around.address}#sesame")
    await until(lambda: seen(here).is_safe)

    here.mesh.broadcast(Presence(b"Ada edits"))
    await write(here, "weir")
    await until(lambda: seen(here).is_safe)

    assert all(isinstance(each, Forward) for each in around.relay.spaces[SPACE].heard)


async def test_a_relay_is_not_believed(around: Around) -> None:
    """What it says of the addresses of devices is ignored."""
    here = await around.device(0)
    await write(here, "mill")
    await here.overview.add_relay(f"{around.address}#sesame")
    await until(lambda: seen(here).is_safe)
    (exchange,) = around.relay.spaces[SPACE].exchanges.values()
    phone = identity(1).device

    exchange.tell(Addresses(((phone, "192.0.2.1:7374"),)))
    await write(here, "weir")
    await until(lambda: seen(here).is_safe)

    assert here.mesh.device_addresses.known(phone) == ()


async def test_devices_meet_through_a_relay(around: Around) -> None:
    """Two devices without an address of each other get changes, and then a link."""
    here, there = await around.device(0), await around.device(1)
    await write(here, "mill")
    await here.overview.add_relay(f"{around.address}#sesame")
    await until(lambda: seen(here).is_safe)

    await introduce(here, there)

    def is_there() -> bool:
        link = there.mesh.connections.link(here.mesh.view.identity.device)
        return link is not None and link.kind == "webrtc"

    await until(is_there)
    await until(lambda: there.owner.replica.totals.nodes == 1)


async def test_a_relay_that_lost_its_data_gets_it_again(around: Around) -> None:
    """What it has now counts, not what it had; and everything is sent again."""
    here = await around.device(0)
    await write(here, "mill", "weir")
    await here.overview.add_relay(f"{around.address}#sesame")
    await until(lambda: seen(here).is_safe)
    kept = around.relay.spaces[SPACE]
    (exchange,) = kept.exchanges.values()
    own = here.mesh.view.identity.device
    lost = kept.envelopes.pop(own)
    kept.is_writing.clear()

    exchange.stop()
    await until(lambda: not seen(here).is_safe)
    kept.is_writing.set()
    await until(lambda: seen(here).is_safe)

    assert kept.envelopes[own] == lost


async def test_a_relay_that_invents_is_called_so(around: Around) -> None:
    """An envelope that this device never signed is refused, and proves no copy."""
    here = await around.device(0)
    await write(here, "mill")
    await here.overview.add_relay(f"{around.address}#sesame")
    await until(lambda: seen(here).is_safe)
    kept = around.relay.spaces[SPACE]
    (exchange,) = kept.exchanges.values()

    (chain,) = kept.envelopes.values()
    chain.append(chain[-1][:-1] + bytes([chain[-1][-1] ^ 1]))
    exchange.stop()

    await until(lambda: "invalid change" in (seen(here).cause or ""))
    assert not here.mesh.view.this_device.forked


async def test_a_relay_that_is_off_is_called_so(around: Around) -> None:
    """A device says in plain words why a relay is not reached, and what to do."""
    here = await around.device(0)
    async with served(around.relay) as address:
        await here.overview.add_relay(f"{address}#sesame")
        await until(lambda: seen(here).link)
    here.mesh.connections.sync_now()
    await until(lambda: "nothing answers" in (seen(here).cause or ""))

    assert "Check that the relay runs" in (seen(here).fix or "")


async def test_a_relay_that_moved_is_added_again(around: Around) -> None:
    """It is the same relay, and the roster has its new address."""
    here = await around.device(0)
    await write(here, "mill")
    async with served(around.relay) as address:
        await here.overview.add_relay(f"{address}#sesame")
        await until(lambda: seen(here).link)

    await here.overview.add_relay(f"{around.address}#sesame")

    assert [each.name for each in here.overview.relays()] == [str(around.address)]
    await until(lambda: seen(here).link and seen(here).is_safe)


async def test_a_relay_that_was_set_up_anew_takes_the_place(around: Around) -> None:
    """A relay with new keys at the same address replaces the one before."""
    here = await around.device(0)
    await here.overview.add_relay(f"{around.address}#sesame")
    around.relay.keys = RelayKeys(b"\x77" * 32, b"\x78" * 32)
    around.relay.spaces.clear()

    new = await here.overview.add_relay(f"{around.address}#sesame")

    assert seen(here).is_removed
    assert [each.device for each in here.overview.relays()] == [new.device]
    around.relay.keys = RELAY_KEYS
    with pytest.raises(ConflictError, match="removed from the space before"):
        await here.overview.add_relay(f"{around.address}#sesame")


async def test_a_refusal_says_what_to_do(around: Around) -> None:
    """Without the access code nothing changes, and the person reads why."""
    here = await around.device(0)

    with pytest.raises(ConflictError, match=r"accept the access code.*operator"):
        await here.overview.add_relay(str(around.address))

    assert here.overview.relays() == []
