"""A file was saved between a backup and its restore, and then a change arrives."""

import os

import pytest

from tests.support.replicas.mirrored import exchange

NOTE = "---\nunit: {}\n---\nGive {}.\n\nCall the vet.\n".format
OLD = NOTE("ml", 2)
HOUR_MS = 3_600_000
by_part = pytest.mark.parametrize(
    "new", [NOTE("ml", 3), NOTE("drops", 2)], ids=["text", "property"]
)


def restore_after(devices, *saves):
    """Back up the first device, save in the given order, and resume its folder."""
    laptop = devices[0]
    laptop.write("tea.md", OLD)
    exchange(*devices)
    backup_ms = now_ms = max(each.device.now_ms for each in devices)
    for device, text in saves:
        device.device.now_ms = now_ms = now_ms + HOUR_MS
        device.write("tea.md", text)
        os.utime(device.folder / "tea.md", ns=(now_ms * 10**6,) * 2)
        device.settle()
    for each in devices:
        each.device.now_ms = now_ms + HOUR_MS
    laptop.settings = {"backup_ms": backup_ms, "added_ms": laptop.device.now_ms}
    laptop.begin()
    exchange(*devices)


@by_part
def test_a_file_may_have_undone_an_earlier_change(two, new):
    """The change stays, and the conflict brings the file's text back."""
    laptop, desk = two

    restore_after(two, (desk, new), (laptop, OLD))

    assert laptop.read() == {"tea.md": new}
    desk.keep("second")
    exchange(*two)
    assert laptop.read() == {"tea.md": OLD}
    assert not laptop.conflicts()


@by_part
def test_a_change_after_the_save_is_no_conflict(two, new):
    """The other computer went on while this one was lost."""
    laptop, desk = two

    restore_after(two, (laptop, OLD), (desk, new))

    assert laptop.read() == {"tea.md": new}
    assert not laptop.conflicts()
