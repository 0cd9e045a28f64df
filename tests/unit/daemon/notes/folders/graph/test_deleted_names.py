"""New files with the names of deleted and erased ones."""

import os

import pytest

from crdt.store.erasures import ErasureKind
from daemon.notes.folders.disk.errors import ERASED
from tests.support.replicas.mirrored import exchange, join


def make_as_obsidian(one, name, others=0):
    for number in range(others):
        one.write(f"{name}/{number}.md", f"{name} {number}\n")
    one.write("Untitled.md", "")
    one.settle()
    (one.folder / "Untitled.md").rename(one.folder / f"{name}.md")
    one.settle()
    one.write(f"{name}.md", f"{name}\n")
    one.settle()


def at_top(one):
    return {path: text for path, text in one.read().items() if "/" not in path}


@pytest.mark.parametrize("others", [0, 101])
def test_a_new_note_is_no_deleted_one_with_another_path(two, others):
    """An absent device still edits that one."""
    laptop, phone = two
    make_as_obsidian(laptop, "Rent")
    exchange(*two)
    (laptop.folder / "Rent.md").unlink()
    laptop.settle()
    laptop.begin()
    make_as_obsidian(laptop, "Soup", others)
    phone.write("Rent.md", "Rent\nPaid.\n")
    exchange(*two)
    assert (
        at_top(laptop)
        == at_top(phone)
        == {"Rent.md": "Rent\nPaid.\n", "Soup.md": "Soup\n"}
    )


def test_notes_stay_two_however_many_came_with_them(two):
    """They had only their first name in common."""
    for one, name in zip(two, ("Rent", "Soup"), strict=True):
        make_as_obsidian(one, name, 101)
    exchange(*two)
    assert (
        at_top(two[0]) == at_top(two[1]) == {"Rent.md": "Rent\n", "Soup.md": "Soup\n"}
    )


@pytest.mark.parametrize("name", ["a.md", "a.png"])
@pytest.mark.parametrize("is_emptied", [False, True])
def test_a_name_can_be_used_again_long_after_its_deletion(two, name, is_emptied):
    """The trash keeps a node beyond its 30 days while a device is absent."""
    laptop, phone = two
    laptop.write(name, "old\n")
    exchange(*two)
    (laptop.folder / name).unlink()
    laptop.settle()
    laptop.pass_days(100)
    if is_emptied:
        laptop.replica.erasures.empty_trash(laptop.device.now_ms, laptop.device.now_ms)
    laptop.write(name, "new\n")
    os.utime(laptop.folder / name, (laptop.device.now_ms // 1000,) * 2)
    exchange(*two)
    assert laptop.read() == phone.read() == {name: "new\n"}


@pytest.mark.parametrize(("name", "key"), [("a.md", "a"), ("a.png", "a.png")])
@pytest.mark.parametrize("is_joining", [False, True])
@pytest.mark.parametrize("are_deleted", [False, True])
def test_an_old_copy_of_an_erased_file_waits(two, name, key, is_joining, are_deleted):
    """Also after a restart, while other files sync."""
    one = two[0]
    one.write(name, "secret\n")
    one.settle()
    one.replica.erasures.erase([key], ErasureKind.NODE, one.device.now_ms)
    one.replica.erasures.step(one.device.now_ms)
    one.settle()
    one.write("other.md", "")
    one.write(name, "secret\n")
    seconds = one.device.now_ms // 1000 - (0 if is_joining else 60)
    os.utime(one.folder / name, (seconds, seconds))
    if is_joining:
        one.settings = {"added_ms": one.device.now_ms + 2_000}
        join(one)
    one.begin()
    one.settle()
    one.cycle.answer(are_deleted=are_deleted)  # that is about mass deletions only
    one.settle()
    assert (one.cycle.left_out, [*one.labels()]) == ({name: ERASED}, ["other"])

    one.cycle.answer_erased(are_deleted=are_deleted)
    one.settle()
    assert (one.read().get(name), one.cycle.left_out) == (
        None if are_deleted else "secret\n",
        {},
    )
    assert (key in one.labels()) != are_deleted


def test_a_note_that_is_deleted_during_a_stop_takes_its_tags_along(two):
    """Another device had read it, and this one has not loaded any name yet."""
    laptop, phone = two
    laptop.write("tea.md", "#green [[Nowhere]]\n")
    laptop.write("cup.md", "")
    exchange(*two)
    (phone.folder / "tea.md").unlink()
    del phone.replica.test_linker
    phone.begin()
    exchange(*two)
    assert [*laptop.labels()] == ["cup"]
