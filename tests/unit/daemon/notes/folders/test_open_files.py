"""A file that a program has open for writing stays in its place until it is closed."""

import errno
import fcntl
import os
import subprocess
import sys

import pytest

from daemon.notes.folders import notes_disk
from daemon.notes.folders.disk.errors import HELD, NoteChangedError
from daemon.notes.folders.notes_disk import disk_at
from fractality_client import platform
from tests.support.replicas.mirrored import exchange, give

pytestmark = pytest.mark.skipif(platform.NAME != "linux", reason="needs leases")

TASK = "- [ ] Close the vent\n\n## Readings\n"


@pytest.fixture
def kiln(two):
    laptop, desk = two
    laptop.write("Kiln.md", TASK)
    laptop.write("Tea.md", "Green.\n")
    (laptop.folder / "kiln.csv").write_bytes(b"1,100\n")
    exchange(laptop, desk)
    return two


def arrive(laptop, desk):
    """Sync, although the laptop's folder cannot come to rest."""
    desk.settle()
    give(desk.device, laptop.device)
    for _ in range(5):
        laptop.look()


def test_a_note_waits_for_its_writer_and_then_has_both_changes(kiln):
    """Meanwhile it is reported."""
    laptop, desk = kiln
    with (laptop.folder / "Kiln.md").open("a", buffering=1) as file:
        desk.write("Kiln.md", TASK.replace("[ ]", "[x]"))
        arrive(laptop, desk)
        assert laptop.cycle.left_out == {"Kiln.md": HELD}
        file.write("- 100 degrees\n")
    exchange(laptop, desk)
    wanted = TASK.replace("[ ]", "[x]") + "- 100 degrees\n"
    assert laptop.read()["Kiln.md"] == desk.read()["Kiln.md"] == wanted
    assert not laptop.cycle.left_out


@pytest.mark.parametrize("name", ["Kiln.md", "kiln.csv"])
@pytest.mark.parametrize("is_deleted", [False, True])
def test_later_bytes_outlast_a_replacement_or_deletion(kiln, name, is_deleted):
    """They reach the other device, for an attachment as one of its two versions."""
    laptop, desk = kiln
    with (laptop.folder / name).open("a") as file:
        (desk.folder / name).unlink() if is_deleted else desk.write(name, "Other.\n")
        arrive(laptop, desk)
        file.write("later\n")
    exchange(laptop, desk)
    assert any("later" in each.read_text() for each in desk.folder.iterdir())


def test_a_reader_delays_nothing(kiln):
    """A pager or a viewer may have a note open for days."""
    laptop, desk = kiln
    with (laptop.folder / "Kiln.md").open():
        desk.write("Kiln.md", "Done.\n")
        exchange(laptop, desk)
        assert laptop.read()["Kiln.md"] == "Done.\n"


@pytest.mark.parametrize("is_removed", [False, True])
def test_a_file_that_is_opened_after_the_check_is_put_back(
    tmp_path, monkeypatch, is_removed
):
    """The writer comes just before the rename."""
    (tmp_path / "Kiln.md").write_text(TASK)
    disk, writers = disk_at(tmp_path), []
    mark, temporary = disk.mark("Kiln.md"), disk.prepare("Kiln.md", [b"New."])
    module, name = (os, "rename") if is_removed else (notes_disk, "exchange")
    rename = getattr(module, name)

    def open_and_rename(*paths):
        if not writers:
            writers.append((tmp_path / "Kiln.md").open("a"))
        return rename(*paths)

    monkeypatch.setattr(module, name, open_and_rename)
    change = disk.remove if is_removed else lambda *e: disk.place(temporary, *e)
    with pytest.raises(NoteChangedError):
        change("Kiln.md", mark)
    with writers[0] as file:
        file.write("later")
    assert (tmp_path / "Kiln.md").read_text() == TASK + "later"


def test_writers_are_found_on_a_disk_without_leases(tmp_path, monkeypatch):
    """Readers still do not count."""

    def refuse(*_):
        raise OSError(errno.EINVAL, "no leases")

    monkeypatch.setattr(fcntl, "fcntl", refuse)
    with (tmp_path / "Kiln.md").open("w"):
        assert platform.is_held(tmp_path / "Kiln.md")
    with (tmp_path / "Kiln.md").open():
        assert not platform.is_held(tmp_path / "Kiln.md")


BREAK_LEASE = """
import contextlib, fcntl, os, pathlib, sys
from fractality_client import platform
real = fcntl.fcntl
def open_during_lease(file, command, argument):
    real(file, command, argument)
    if (command, argument) == (fcntl.F_SETLEASE, fcntl.F_RDLCK):
        with contextlib.suppress(BlockingIOError):
            os.open(sys.argv[1], os.O_WRONLY | os.O_NONBLOCK)
fcntl.fcntl = open_during_lease
platform.is_held(pathlib.Path(sys.argv[1]))
"""


def test_a_writer_during_the_lease_does_not_kill_the_process(tmp_path):
    """By default, the kernel would send SIGIO."""
    (tmp_path / "Kiln.md").touch()
    command = [sys.executable, "-c", BREAK_LEASE, str(tmp_path / "Kiln.md")]
    assert subprocess.run(command, check=False).returncode == 0
