"""The sides of a conflict are named truly, or not at all."""

import os
from types import SimpleNamespace

import pytest

from crdt.ids import format_id
from crdt.merging.results import SideAuthor
from crdt.read_model.conflicts import read_conflicts
from crdt.read_model.copy_authors import THIS_DEVICE
from daemon.api.graph.conflicts import ConflictAuthor, _author
from tests.support.replicas.mirrored import exchange, with_folders

KNOWN = b"k" * 16
VIEW = SimpleNamespace(
    identity=SimpleNamespace(device=KNOWN),
    member={KNOWN: SimpleNamespace(device=KNOWN)}.get,
    name=lambda _: "Ada, laptop",
    member_name=lambda _: "Ada",
)


@pytest.mark.parametrize("device", [format_id(KNOWN), THIS_DEVICE])
def test_a_device_of_the_space_is_named_with_its_member(device):
    """Its time is given in UTC."""
    wanted = format_id(KNOWN), "Ada, laptop", "Ada", "1970-01-01T00:00:01.000Z"
    assert _author(SideAuthor(device, 1000), VIEW) == ConflictAuthor(*wanted)


@pytest.mark.parametrize("device", ["", "nonsense", "ä" * 26, format_id(b"u" * 16)])
@pytest.mark.parametrize("time_ms", [0, -1, 2**62])
def test_what_is_unknown_or_invalid_in_a_record_is_null(device, time_ms):
    """Another device may have written anything."""
    found = _author(SideAuthor(device, time_ms), VIEW)
    assert found == ConflictAuthor(None, None, None, None)


def test_the_sides_of_a_disputed_property_have_their_devices():
    """On the device whose value won, and on the other one."""
    with with_folders(2) as devices:
        for device, year in ((devices[0], 0), *zip(devices, (1, 2), strict=True)):
            device.write("n.md", f"---\nyear: {year}\n---\nText.\n")
            device.settle()
            if not year:
                exchange(*devices)
        exchange(*devices)
        for own, device in enumerate(devices, 1):
            (found,) = device.replica.read_store(
                lambda e: [*read_conflicts(e, None, ("", ""))]
            )
            for side, author in zip(found.sides, found.authors, strict=True):
                assert author.device
                assert (author.device == THIS_DEVICE) == (side == f"year: {own}\n")


def only_conflict(device):
    (found,) = device.replica.read_store(lambda e: [*read_conflicts(e, None, ("", ""))])
    return found


@pytest.mark.parametrize("is_read", [True, False])
@pytest.mark.parametrize("order", [1, -1])
def test_the_sides_of_a_picture_have_their_devices(order, is_read):
    """Also if one of the files is read only after the other has arrived."""
    with with_folders(2) as devices:
        devices[0].write("a.png", "first")
        exchange(*devices)
        for device in devices:
            device.write("a.png", device.folder.name)
        for device in devices[::order][: 1 + is_read]:
            device.settle()
        exchange(*devices[::order])

        for device in devices:
            authors = [each.device for each in only_conflict(device).authors]
            assert all(authors)
            is_first = device.read()["a.png"] == device.folder.name
            assert [e == THIS_DEVICE for e in authors] == [is_first, not is_first]


@pytest.mark.parametrize("is_read", [True, False])
def test_a_side_has_the_time_of_its_file(is_read):
    """The daemon was off when the file was saved."""
    with with_folders(2) as devices:
        devices[0].write("n.md", "Give 1 ml.\n")
        exchange(*devices)
        saved_ms = devices[0].device.now_ms // 1000 * 1000 + 3_600_000
        for hours, device in enumerate(devices):
            device.device.now_ms += 86_400_000
            device.write("n.md", f"Give {hours + 2} ml.\n")
            os.utime(device.folder / "n.md", (saved_ms / 1000 + hours * 3600,) * 2)
        for device in devices[: 1 + is_read]:
            device.settle()
        exchange(*devices)

        for found in map(only_conflict, devices):
            times = [each.time_ms for each in found.authors]
            assert dict(zip(found.sides, times, strict=True)) == {
                "Give 2 ml.\n": saved_ms,
                "Give 3 ml.\n": saved_ms + 3_600_000,
            }
