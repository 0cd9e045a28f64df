"""With whom a device of a large circle wants links, and for how long."""

import hashlib
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from types import SimpleNamespace

from crdt.ids import AuthorKey, DeviceId
from daemon.circles.members.connecting import GUEST_MS, MAX_GUESTS, Connecting
from daemon.circles.members.directory import KnownDevice
from daemon.circles.members.neighbours import TRIED, neighbours
from daemon.sync.connections.internet import Internet
from tests.support.circles.clocks import clocks_of
from tests.support.circles.people import Circle
from transport.link import Link
from transport.links.ice_servers import IceServers

CIRCLE = Circle.of("ada", "ben")


def known(count: int, author: AuthorKey) -> dict[DeviceId, KnownDevice]:
    """Return so many devices of one author, at addresses where nobody is."""
    found = {}
    for number in range(count):
        name = hashlib.sha256(author + bytes([number])).digest()
        device = DeviceId(name[:16])
        found[device] = KnownDevice(device, author, name, name, ())
    return found


class Shy:
    """Shows nobody who it is."""

    def own_card(self) -> bytes:
        return b""

    async def question(self, peer: DeviceId) -> bytes | None:
        return None

    async def take(self, sealed: bytes) -> None:
        raise AssertionError(sealed)


@dataclass
class Device:
    """A device of ada in a circle, on a clock of the test's own."""

    now_ms: int = 1_000_000
    connecting: Connecting = field(init=False)

    @property
    def wanted(self) -> frozenset[DeviceId]:
        """The devices to which there should be a link."""
        return self.connecting.connections.wanted

    def knocks(self, device: DeviceId) -> None:
        """Let an offer of a device be answered."""
        self.connecting._expect_link(device)  # noqa: SLF001  # the switchboard's to call

    def looks(self) -> None:
        """Let the device look for late guests."""
        self.connecting._choose_links()  # noqa: SLF001  # a timer's to call


@asynccontextmanager
async def running() -> AsyncIterator[Device]:
    """Run the links of a device; whatever it dials, nobody answers."""
    device, who = Device(), CIRCLE.who("ada")

    async def converse(link: Link) -> None:
        raise AssertionError(link)

    clocks = clocks_of(lambda: device.now_ms)
    device.connecting = Connecting(
        who,
        SimpleNamespace(run_session=converse, forward=None),
        clocks,
        IceServers(),
        Shy(),
        internet=Internet(),
        outer_addresses=tuple,
    )
    async with device.connecting:
        yield device


async def test_of_many_some_are_wanted() -> None:
    """Neighbours, a few others while nobody is linked, and all sisters."""
    sisters, others = known(3, CIRCLE.key("ada")), known(60, CIRCLE.key("ben"))
    async with running() as device:
        device.connecting.update_devices({**others, **sisters})

        me = CIRCLE.who("ada").device.device
        near = neighbours(me, others.keys())
        assert sisters.keys() | near <= device.wanted
        assert len(device.wanted) <= len(sisters) + len(near) + TRIED


async def test_guests_stay_a_while_and_are_few() -> None:
    """Who dials is let in, until it is clear that no link came of it."""
    others = known(60, CIRCLE.key("ben"))
    async with running() as device:
        device.connecting.update_devices(others)
        before = device.wanted
        strangers = sorted(others.keys() - before)

        for each in strangers:
            device.knocks(each)

        guests = device.wanted - before
        assert guests == frozenset(strangers[:MAX_GUESTS])
        device.now_ms += GUEST_MS
        device.looks()
        assert device.wanted == before


async def test_a_late_guest_makes_room_for_the_next() -> None:
    """Nobody has to look for late ones before."""
    others = known(60, CIRCLE.key("ben"))
    async with running() as device:
        device.connecting.update_devices(others)
        *early, late = sorted(others.keys() - device.wanted)[: MAX_GUESTS + 1]
        for each in early:
            device.knocks(each)

        device.now_ms += GUEST_MS
        device.knocks(late)

        assert late in device.wanted
        assert device.wanted.isdisjoint(early)


async def test_who_is_gone_is_not_wanted() -> None:
    """Neither as a neighbour nor as a guest."""
    others = known(60, CIRCLE.key("ben"))
    async with running() as device:
        device.connecting.update_devices(others)
        device.knocks(min(others.keys() - device.wanted))

        device.connecting.update_devices({})

        assert device.wanted == frozenset()


async def test_after_the_end_nothing_is_dialled_or_answered() -> None:
    """And nothing fails."""
    others = known(3, CIRCLE.key("ben"))
    async with running() as device:
        pass

    device.connecting.update_devices(others)
    device.connecting.network_changed()
    device.connecting.sync_now()

    assert device.wanted == frozenset()
    assert await device.connecting.answer(b"an offer", "192.0.2.1") is None
