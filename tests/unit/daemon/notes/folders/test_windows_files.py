"""Names that Windows misreads, and files that a program holds there."""

import os
import re
import sys
from collections.abc import Iterator

import pytest
from msgspec.structs import replace

from crdt.graph.commands import PatchNode, SetOrigin
from crdt.graph.origin import origin_of
from crdt.read_model.graph_view import visible_node
from daemon.notes.folders.disk.errors import HELD
from daemon.notes.folders.note_paths import portable_path
from fractality_client import platform
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import Mirrored, exchange, with_folders

AWKWARD = [
    "a\\..\\..\\outside",
    "at 12:30",
    "Why?",
    "NUL",
    "con.tar",
    "aux/inner",
    "dot./inner",
    "GIT~1/hooks",
    "x" * 39 + " y/inner?",
]


@pytest.fixture
def two() -> Iterator[list[Mirrored]]:
    with with_folders(2) as devices:
        yield devices


@pytest.mark.windows
@pytest.mark.parametrize("name", AWKWARD)
@pytest.mark.parametrize("ending", [".md", ".png", ". "])
def test_a_portable_path_is_one_that_windows_allows(name: str, ending: str) -> None:
    """Whatever it was made of."""
    assert not platform.allows_path(name + ending)
    assert platform.allows_path(portable_path(name + ending))


@pytest.mark.parametrize("ending", [".md", ".png"])
def test_names_that_a_disk_makes_equal_are_numbered(
    two: list[Mirrored], monkeypatch: pytest.MonkeyPatch, ending: str
) -> None:
    """A note that really has one of these names gets it, whenever it comes."""
    laptop, desk = two
    monkeypatch.setattr(platform, "allows_path", lambda e: {*e}.isdisjoint("?*"))
    for name in ("Why?", "Why*", "Why_"):
        laptop.write(f"{ord(name[-1])}{ending}", f"{name}\n")
        laptop.settle()
        key = f"{ord(name[-1])}{ending}".removesuffix(".md")
        origin = replace(
            origin_of(visible_node(laptop.replica, key)), item=name + ending
        )
        laptop.do(SetOrigin(key=key, origin=origin), PatchNode(key, label=name))
        exchange(*two)
    files = desk.read()
    assert files.pop(f"Why_{ending}") == "Why_\n"
    assert sorted(files.values()) == ["Why*\n", "Why?\n"]
    assert all(re.fullmatch(rf"Why_ \d\{ending}", path) for path in files)
    assert desk.cycle.remarks.keys() == (files.keys() if ending == ".md" else set())


@pytest.mark.parametrize("ending", [".md", ".png"])
def test_an_awkward_name_is_another_one_on_that_device_alone(
    two: list[Mirrored], monkeypatch: pytest.MonkeyPatch, ending: str
) -> None:
    """The file lies inside the folder, follows its thought, and keeps its real name."""
    laptop, desk = two
    for number in range(len(AWKWARD)):
        laptop.write(f"{number}{ending}", f"text {number}\n")
    laptop.settle()
    names = {f"{each}{ending}" for each in AWKWARD}
    if sys.platform != "win32":
        monkeypatch.setattr(platform, "allows_path", lambda path: path not in names)
    for number, name in enumerate(AWKWARD):  # as if on a system that allows them
        key = f"{number}{ending}".removesuffix(".md")
        origin = origin_of(visible_node(laptop.replica, key))
        laptop.do(
            SetOrigin(key=key, origin=replace(origin, item=name + ending)),
            PatchNode(key, label=name.rpartition("/")[2]),
        )
    exchange(*two)

    local = [portable_path(each + ending) for each in AWKWARD]
    assert desk.read() == {path: f"text {at}\n" for at, path in enumerate(local)}
    assert not list(desk.folder.parent.glob("outside*"))
    assert (desk.cycle.left_out, desk.cycle.left_out) == ({}, {})

    for path in local[:2]:  # their marks change at different times
        os.utime(desk.folder / path, (10**9, 10**9))
        desk.look()
    desk.settle()

    desk.write(local[0], "edited\n")
    (desk.folder / local[1]).unlink()
    desk.begin()
    exchange(*two)
    assert laptop.read() == desk.read()
    assert desk.read()[local[0]] == "edited\n"
    assert len(desk.read()) == len(AWKWARD) - 1


@pytest.mark.windows
@pytest.mark.parametrize("path", ["tea.md", "cup.png"])
@pytest.mark.parametrize("is_deleted", [False, True])
def test_a_file_that_an_editor_holds_is_waited_for(
    two: list[Mirrored], path: str, *, is_deleted: bool
) -> None:
    """It is named meanwhile, and follows without news from the system."""
    laptop, desk = two
    for each in path, "other.md", "other.png":
        laptop.write(each, f"old {each}\n")
    exchange(*two)
    mirror = desk.cycle
    with (desk.folder / path).open("rb"):
        if is_deleted:
            (laptop.folder / path).unlink()
        else:
            laptop.write(path, "new!\n")
        laptop.settle()
        give(laptop.device, desk.device)
        for _ in range(5):
            desk.look()
        assert mirror.left_out == {path: HELD}
        assert mirror.step() is not None
    for _ in range(5):
        desk.device.monotonic_ms += 10_000
        mirror.step()

    assert desk.read().get(path) == (None if is_deleted else "new!\n")
    assert mirror.left_out == {}


@pytest.mark.skipif(sys.platform == "win32", reason="Wine ignores such a rename")
@pytest.mark.parametrize("name", ["tea.md", "cup.png"])
def test_a_name_may_change_its_case_alone(two: list[Mirrored], name: str) -> None:
    """Also where the disk finds the file by both; news of the old name are void."""
    laptop, desk = two
    laptop.write(name, "text\n")
    exchange(*two)
    (laptop.folder / name).rename(laptop.folder / name.capitalize())
    exchange(*two)
    for each in two:
        each.cycle.files_changed([name])
        each.cycle.files_changed([name])
    exchange(*two)

    assert laptop.read() == desk.read() == {name.capitalize(): "text\n"}
    assert (desk.cycle.left_out, desk.cycle.left_out) == ({}, {})
