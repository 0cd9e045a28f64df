"""The same laws hold for attachments that are left in a box and in a folder."""

import asyncio
import os
from contextlib import asynccontextmanager

import pytest

from crdt.keys.space_keys import epoch_key
from daemon.attachments.by_folder import FilesByFolder
from daemon.sync.store_and_forward.sealed_folder import SealedFolder
from tests.support.circles.box_relay import BoxRelay
from tests.support.replicas.replicas import identity
from tests.support.simulation.folder_swarm import CarriedFiles, at_once
from tests.support.waiting import until
from tests.unit.daemon.attachments.test_by_relay import (
    LAPTOP,
    PHONE,
    _quick,  # noqa: F401  # a fixture
    added,
    attach,
    homes,
    visiting,
)
from transport.file_sync import plan
from transport.file_sync.piece_tree import PIECE_BYTES
from transport.folder_sync.sealed_file import FILE_BYTES, folder_keys

LARGE = 20_000
"""No list of files is that large, and no file of these tests smaller."""


class Box:
    """The box of the attachments at a relay in memory."""

    part_bytes = PIECE_BYTES

    def __init__(self):
        self.relay = BoxRelay()

    def sizes(self):
        return [len(each.sealed) for each in self.relay.items]

    def used_by(self, home, number):
        return visiting(home, (LAPTOP, PHONE)[number], self.relay)


class Folder:
    """A shared folder in memory."""

    part_bytes = FILE_BYTES

    def __init__(self):
        self.files = CarriedFiles()

    def sizes(self):
        return [*map(len, self.files.content.values())]

    @asynccontextmanager
    async def used_by(self, home, number):
        me, epoch = identity(number), epoch_key(bytes(32))
        keys = folder_keys(me.person_secret, me.signing_seed)
        exchange = FilesByFolder(
            SealedFolder(self.files, at_once, keys, os.urandom),
            home.attachments,
            lambda: (epoch, lambda _: epoch),
            lambda: home.now_ms,
        )

        async def keep_stepping():
            while True:
                await exchange.step()
                home.now_ms += 60_000
                await asyncio.sleep(0.005)

        task = asyncio.create_task(keep_stepping())
        yield
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)


@pytest.fixture(params=[Box, Folder])
def place(request):
    return request.param()


def left_bytes(place):
    """Return how much of files is at a place."""
    return sum(size for size in place.sizes() if size >= LARGE)


async def asked_for(place, phone, *files):
    """Let the phone learn of files, and say at the place that it lacks them."""
    for number, file in enumerate(files):
        await attach(phone, file, f"file {number}")
    await until(lambda: len(phone.attachments.unreachable()) == len(files))
    async with place.used_by(phone, 1):
        await until(place.sizes)


@pytest.mark.parametrize("size", [LARGE, PIECE_BYTES, 3 * PIECE_BYTES + 1])
async def test_a_file_is_there_until_all_have_it(place, size):
    """It reaches a device that is never on with the giver; then nothing of it stays."""
    content = os.urandom(size)
    async with homes() as (laptop, phone):
        file = await added(laptop, content)
        await asked_for(place, phone, file)
        async with place.used_by(laptop, 0):
            parts = -(-size // place.part_bytes)
            await until(lambda: sum(each >= LARGE for each in place.sizes()) == parts)
        async with place.used_by(phone, 1):
            await until(lambda: file.hash in phone.attachments.local_files.held)
            async with place.used_by(laptop, 0):
                await until(lambda: left_bytes(place) == 0)

        assert b"".join(phone.attachments.local_files.store.read(file.hash)) == content


async def test_a_large_file_waits_for_a_link(place, monkeypatch):
    """It holds up no smaller one, although it is the newer."""
    monkeypatch.setattr(plan, "MAX_LEFT_BYTES", PIECE_BYTES)
    async with homes() as (laptop, phone):
        small = await added(laptop, bytes(LARGE), "small")
        laptop.now_ms += 1
        large = await added(laptop, bytes(PIECE_BYTES + 1), "large")
        await asked_for(place, phone, small, large)
        async with place.used_by(laptop, 0):
            await until(lambda: left_bytes(place))
        assert left_bytes(place) < PIECE_BYTES

        async with place.used_by(phone, 1):
            await until(lambda: small.hash in phone.attachments.local_files.held)
        assert large.hash not in phone.attachments.local_files.held


async def test_devices_give_and_take_at_the_same_time(place):
    """Each gets the file of the other, also one that comes while they are at work."""
    async with (
        homes() as (laptop, phone),
        place.used_by(laptop, 0),
        place.used_by(phone, 1),
    ):
        await attach(phone, await added(laptop, os.urandom(LARGE), "a"), "a")
        await attach(laptop, await added(phone, os.urandom(LARGE), "b"), "b")

        both = laptop.attachments.local_files.held, phone.attachments.local_files.held
        await until(lambda: len(both[0]) == len(both[1]) == 2)
        await until(lambda: left_bytes(place) == 0)
