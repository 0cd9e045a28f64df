"""Files that serve only one device stay there, unless they were synced before."""

import shutil

import pytest

from daemon.notes import foreign_files
from daemon.notes.folders import note_paths
from daemon.notes.folders.note_paths import STATUS_NOTE
from tests.support.replicas.mirrored import exchange


def test_the_status_note_stays_on_its_device(two):
    """Only at the top of the folder is it no note."""
    laptop, phone = two
    laptop.write(STATUS_NOTE, "own\n")
    laptop.write(f"a/{STATUS_NOTE}", "a note\n")
    exchange(*two)

    assert phone.read() == {f"a/{STATUS_NOTE}": "a note\n"}
    assert laptop.cycle.left_out == {}


def test_a_synced_note_with_the_name_of_the_status_note_stays_synced(two, monkeypatch):
    """An earlier release took it for a note."""
    laptop, phone = two
    with monkeypatch.context() as earlier:
        earlier.setattr(note_paths, "STATUS_NOTE", "")
        laptop.write(STATUS_NOTE, "one\n")
        exchange(*two)
    laptop.write(STATUS_NOTE, "one\ntwo\n")
    exchange(*two)

    assert phone.read() == {STATUS_NOTE: "one\ntwo\n"}


@pytest.mark.parametrize(
    "name", ["Thumbs.db", "ehthumbs.db", "Desktop.ini", "#tea.md#", "@eaDir/a.jpg"]
)
def test_each_device_keeps_its_own_helper_file(two, name):
    """Nothing crosses, conflicts or is reported."""
    for number, each in enumerate(two):
        each.write(f"a/{name}", str(number))
    exchange(*two)

    assert [each.read() for each in two] == [{f"a/{name}": "0"}, {f"a/{name}": "1"}]
    assert [(each.cycle.left_out, each.conflicts()) for each in two] == [({}, [])] * 2


@pytest.mark.parametrize(("name", "stays"), [("desktop.ini", False), ("#a.md#", True)])
def test_a_helper_file_brings_no_folder_back(two, name, stays):
    """Unsaved text is not deleted for that."""
    laptop, phone = two
    laptop.write("a/a.md", "text\n")
    exchange(*two)
    phone.write(f"a/{name}", "own")
    shutil.rmtree(laptop.folder / "a")
    exchange(*two)

    assert laptop.folders() == set()
    assert phone.read() == ({f"a/{name}": "own"} if stays else {})
    assert phone.folders() == ({"a"} if stays else set())


@pytest.fixture
def upgraded(two, monkeypatch):
    """Both devices have a helper file that an earlier release synced."""
    with monkeypatch.context() as earlier:
        earlier.setattr(foreign_files, "_FOLDER_VIEWS", frozenset())
        two[0].write("a/Thumbs.db", "previews")
        two[0].write("a/a.png", "bytes")
        exchange(*two)
    for each in two:
        each.cycle.save()
        each.begin()
    return two


def test_a_synced_helper_file_is_not_deleted(upgraded):
    """Neither by the upgrade, nor with the last other file of its folder."""
    (upgraded[0].folder / "a/a.png").unlink()
    exchange(*upgraded)

    assert [each.read() for each in upgraded] == [{"a/Thumbs.db": "previews"}] * 2
    assert [each.cycle.left_out for each in upgraded] == [{}, {}]


def test_a_synced_helper_file_moves_and_goes_with_its_folder(upgraded):
    """So it leaves no folder behind."""
    laptop, phone = upgraded
    (laptop.folder / "a").rename(laptop.folder / "b")
    exchange(*upgraded)
    assert phone.read() == {"b/Thumbs.db": "previews", "b/a.png": "bytes"}
    assert phone.folders() == {"b"}

    laptop.is_sure = phone.is_sure = True
    shutil.rmtree(laptop.folder / "b")
    exchange(*upgraded)
    assert phone.folders() == set()


def test_a_helper_file_of_an_earlier_release_is_left_alone(two, monkeypatch):
    """The upgraded device neither gets it, nor replaces or deletes it."""
    old, new = two
    new.write("a/Thumbs.db", "new")
    old.write("a/Thumbs.db", "old")
    old.write("a/a.png", "bytes")
    with monkeypatch.context() as earlier:
        earlier.setattr(foreign_files, "_FOLDER_VIEWS", frozenset())
        old.settle()
    exchange(*two)
    assert new.read() == {"a/Thumbs.db": "new", "a/a.png": "bytes"}

    shutil.rmtree(new.folder / "a")
    exchange(*two)
    assert (old.read(), new.read()) == ({"a/Thumbs.db": "old"}, {})
