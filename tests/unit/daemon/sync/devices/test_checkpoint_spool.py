"""Checkpoints on their way: whole, by number, few, and named when they do not fit."""

from collections.abc import Generator, Iterator
from pathlib import Path
from typing import Final

import pytest

from crdt.envelopes.checkpoint_part import decode_part
from crdt.errors import DiskFullError, StoreError
from crdt.graph.commands import PutNode
from daemon.sync.devices.checkpoint_spool import CheckpointSpool
from fractality_client import platform
from tests.support.replicas.replicas import START_MS, Device, scratch_folder
from transport.space_sync.actions import Checkpoint
from transport.space_sync.frames import PartialCheckpoint


@pytest.fixture
def device() -> Iterator[Device]:
    """Run a device that holds something."""
    with scratch_folder() as folder:
        device = Device(folder / "home")
        with device.running() as replica:
            replica.apply([PutNode(key="a", label="A")], START_MS)
            replica.seal()
            replica.freeze()
            yield device


def spooled(device: Device, spool: CheckpointSpool) -> Checkpoint:
    """Write a new checkpoint of a device."""
    begun = spool.begin(device.replica.begin_checkpoint())
    while spool.go_on(begun.id):
        pass
    whole = spool.resumed(PartialCheckpoint(begun.id, 0))
    assert whole is not None
    return whole


def test_parts_come_back_as_they_were_written(device: Device) -> None:
    """Each part is given by its number, in any order and as often as wanted."""
    with CheckpointSpool(device.home) as spool:
        ready = spooled(device, spool)
        numbers = list(range(ready.total))
        found = {number: spool.part(ready.id, number) for number in numbers[::-1]}

        assert ready.first_part == 0
        assert numbers
        for number in numbers:
            assert found[number].total == ready.total
            place = decode_part(found[number].part).place
            assert (place.checkpoint, place.number) == (ready.id, number)
            assert spool.part(ready.id, number) == found[number]


def test_parts_are_given_before_all_are_written(device: Device) -> None:
    """Whoever takes one learns whether others follow it."""
    with CheckpointSpool(device.home) as spool:
        begun = spool.begin(device.replica.begin_checkpoint())
        last = spooled(device, spool).total - 1
        totals = [spool.part(begun.id, index).total for index in range(last + 1)]

        assert begun == Checkpoint(begun.id, 0, 1)
        assert totals == [*range(2, last + 2), last + 1]
        assert not spool.go_on(begun.id)


def test_what_broke_off_goes_on(device: Device) -> None:
    """A checkpoint that is still kept is continued; any other begins anew."""
    with CheckpointSpool(device.home) as spool:
        ready = spooled(device, spool)
        last = PartialCheckpoint(ready.id, ready.total - 1)

        resumed = spool.resumed(last)
        assert resumed == Checkpoint(ready.id, ready.total - 1, ready.total)
        for odd in (
            None,
            PartialCheckpoint(bytes(16), 0),
            PartialCheckpoint(ready.id, ready.total),
            PartialCheckpoint(ready.id, 2**31),
        ):
            assert spool.resumed(odd) is None


def test_few_are_kept_and_those_in_use_longest(device: Device) -> None:
    """However many are asked for, the disk holds few; what is being given stays."""
    with CheckpointSpool(device.home) as spool:
        given = spooled(device, spool)
        dropped = spooled(device, spool)
        for _ in range(10):
            spool.part(given.id, 0)
            spooled(device, spool)

        assert spool.part(given.id, 0).part
        with pytest.raises(StoreError, match="starts again"):
            spool.part(dropped.id, 0)


def test_nothing_is_left_in_the_folder(device: Device) -> None:
    """Files of checkpoints have no name, and the spool forgets them when it closes."""
    before = set(device.home.iterdir())
    with CheckpointSpool(device.home) as spool:
        ready = spooled(device, spool)
        # Windows shows the name, and deletes the file when its process ends.
        assert platform.NAME == "windows" or set(device.home.iterdir()) == before

    assert set(device.home.iterdir()) == before
    assert spool.resumed(PartialCheckpoint(ready.id, 0)) is None


FULL: Final = OSError(28, "No space left on device")


def failing(*parts: bytes, error: Exception = FULL) -> Generator[bytes]:
    """Yield some parts, then fail."""
    yield from parts
    raise error


def test_a_folder_that_takes_nothing_is_named() -> None:
    """A failing write is told as one of the store, and nothing is kept of it."""
    with scratch_folder() as folder:
        with CheckpointSpool(folder) as spool, pytest.raises(DiskFullError):
            spool.begin(failing())
        gone = CheckpointSpool(Path(folder / "nowhere"))
        with gone as spool, pytest.raises(StoreError, match="nothing is lost"):
            spool.begin(failing())


@pytest.mark.parametrize(
    ("error", "told"), [(FULL, DiskFullError), (ZeroDivisionError(), ZeroDivisionError)]
)
def test_what_breaks_off_never_seems_to_be_whole(
    device: Device, error: Exception, told: type[Exception]
) -> None:
    """It gives the cause, as often as asked, and the next try begins anew."""
    parts = list(device.replica.begin_checkpoint())
    with CheckpointSpool(device.home) as spool:
        begun = spool.begin(failing(*parts[:2], error=error))
        assert spool.part(begun.id, 0).part == parts[0]
        assert not spool.go_on(begun.id)
        for _ in range(2):
            with pytest.raises(told):
                spool.part(begun.id, 1)
        assert spool.resumed(PartialCheckpoint(begun.id, 0)) is None
