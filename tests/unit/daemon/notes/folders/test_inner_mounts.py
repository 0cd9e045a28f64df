"""A subfolder whose disk is missing is no deletion."""

import pytest

from crdt.store.sources.notes_folders import read_notes_folders
from daemon.notes.folders.disk.errors import MISSING_DISK
from fractality_client import platform
from tests.support.replicas.mirrored import exchange

FILES = {"a/Scans/one.png": "1", "a/Scans/deep/two.md": "2\n", "other.md": "text\n"}


class Disk:
    """Stands in for a disk that is mounted in the folder of a device."""

    def __init__(self, one):
        self.one, self.path, self.is_mounted = one, "a/Scans", True
        self.away = one.folder.with_name("unplugged")

    def mounts_among(self, root, folders):
        is_here = self.is_mounted and root == str(self.one.folder)
        return {self.path}.intersection(folders) if is_here else set()

    def unplug(self, *, leaves_folder=True):
        (self.one.folder / self.path).rename(self.away)
        if leaves_folder:
            (self.one.folder / self.path).mkdir()
        self.is_mounted = False

    def plug_in(self):
        place = self.one.folder / self.path
        if place.exists():
            place.rename(self.away.with_name("covered"))
        self.away.rename(place)
        self.is_mounted = True


def restart(one):
    one.cycle.save()
    stored = one.replica.read_store(read_notes_folders)[1]
    one.settings = {"inner_mounts": stored.inner_mounts}
    one.begin()


@pytest.fixture
def disk(two, monkeypatch):
    found = Disk(two[0])
    monkeypatch.setattr(platform, "mounts_among", found.mounts_among)
    for path, text in FILES.items():
        two[0].write(path, text)
    (two[0].folder / "a/Scans/empty").mkdir()
    exchange(*two)
    return found


@pytest.mark.parametrize("leaves_folder", [False, True])
@pytest.mark.parametrize("restarts", [False, True])
def test_changes_wait_for_the_disk(two, disk, leaves_folder, restarts):
    """Nothing is deleted, nothing is written in its place, and other files go on."""
    laptop, phone = two
    disk.unplug(leaves_folder=leaves_folder)
    if restarts:
        restart(laptop)
    exchange(*two)
    assert phone.read() == FILES
    assert laptop.cycle.left_out == {"a/Scans/": MISSING_DISK}

    phone.write("a/Scans/new.md", "new\n")
    phone.write("a/Scans/one.png", "edited")
    phone.write("beside.md", "beside\n")
    (phone.folder / "a/Scans/made").mkdir()
    (phone.folder / "a/Scans/deep/two.md").unlink()
    (phone.folder / "other.md").rename(phone.folder / "a/Scans/other.md")
    wanted = phone.read(), phone.folders()
    exchange(*two)
    assert laptop.read().keys() == {"other.md", "beside.md"}
    assert laptop.folders() == ({"a", "a/Scans"} if leaves_folder else {"a"})

    disk.plug_in()
    exchange(*two)
    assert [(each.read(), each.folders()) for each in two] == [wanted] * 2
    assert laptop.cycle.left_out == {}


def test_a_file_in_the_bare_mount_point_is_not_read(two, disk):
    """The disk would cover it, and that would look like a deletion."""
    disk.unplug()
    two[0].write("a/Scans/stray.md", "stray\n")
    two[0].write("a/Scans/one.png", "another")
    two[0].cycle.files_reported(["a/Scans/stray.md", "a/Scans/one.png"])
    exchange(*two)

    assert two[1].read() == FILES


@pytest.mark.parametrize("are_deleted", [False, True])
def test_a_disk_can_be_gone_for_good(two, disk, are_deleted):
    """Its files come back from the graph, unless the person says otherwise."""
    laptop, phone = two
    folders = phone.folders()
    disk.unplug()
    exchange(*two)
    laptop.cycle.forget_disk("a/Scans", are_deleted=are_deleted)
    exchange(*two)
    restart(laptop)
    exchange(*two)

    wanted = {"other.md": "text\n"} if are_deleted else FILES
    assert [each.read() for each in two] == [wanted] * 2
    assert are_deleted or laptop.folders() == folders
    assert laptop.cycle.left_out == {}


def test_a_disk_moves_with_the_folder_around_it(two, disk):
    """It is not missed at its former path."""
    (two[0].folder / "a").rename(two[0].folder / "b")
    disk.path = "b/Scans"
    exchange(*two)

    assert two[1].read() == {e.replace("a/", "b/"): text for e, text in FILES.items()}
    assert two[0].cycle.left_out == {}


@pytest.mark.skipif(platform.NAME != "linux", reason="mountinfo")
def test_a_bind_mount_counts_but_not_that_of_a_sandbox(tmp_path, monkeypatch):
    """A folder that is bound onto itself stays when the mount goes."""
    root, table = tmp_path.resolve(), tmp_path / "mountinfo"
    mounts = {"my\\040disk": "/", "bound": "/data/scans", "own": f"{root}/own"}
    lines = (f"1 2 8:1 {of} {root}/{at} rw - ext4 x rw\n" for at, of in mounts.items())
    table.write_text("".join(lines))
    monkeypatch.setattr("fractality_client.platform.linux._MOUNT_INFO", table)

    found = platform.mounts_among(str(root), ["my disk", "bound", "own", "plain"])
    assert found == {"my disk", "bound"}
