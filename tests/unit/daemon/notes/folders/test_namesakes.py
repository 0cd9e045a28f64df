"""Vaults that disconnected devices add under one name, and links in a vault."""

import pytest

from daemon.notes.folders.disk.errors import NOT_FOLLOWED
from tests.support.replicas.mirrored import exchange, join

PRIVATE = {"Diary.md": "Dear diary.\n", "Todo.md": "Call.\n", "Tea.md": "Green.\n"}
WORK = {"Clients.md": "Two.\n", "Todo.md": "Invoice.\n", "Budget.md": "900.\n"}


def found(one, files, added_ms):
    for path, text in files.items():
        one.write(path, text)
    one.settings = {"is_founding": True, "added_ms": added_ms}
    join(one)
    one.settings = {}


@pytest.mark.parametrize("many", [0, 120])
def test_unlike_vaults_stay_apart(two, many):
    """Each keeps its own note of a common name, and goes on syncing."""
    laptop, desk = two
    private = PRIVATE | {f"day {n}.md": f"Day {n}.\n" for n in range(many)}
    work = WORK | {f"bill {n}.md": f"Bill {n}.\n" for n in range(many)}
    found(laptop, private, 1)
    found(desk, work, 2)
    exchange(laptop, desk)
    assert (laptop.read(), desk.read()) == (private, work)
    assert laptop.source == "notes" != desk.source
    assert not laptop.conflicts()
    desk.write("Budget.md", "950.\n")
    exchange(laptop, desk)
    wanted = [*private.values(), *(work | {"Budget.md": "950.\n"}).values()]
    assert sorted(laptop.texts().values()) == sorted(wanted)
    assert laptop.read() == private


def test_copies_of_one_vault_join(two):
    """One of them has grown since it was added."""
    laptop, desk = two
    found(laptop, {"Tea.md": "Green.\n"}, 1)
    for path, text in PRIVATE.items():
        laptop.write(path, text)
    found(desk, PRIVATE | {"New.md": "New.\n"}, 2)
    exchange(laptop, desk)
    assert laptop.read() == desk.read() == PRIVATE | {"New.md": "New.\n"}


@pytest.mark.posix("symbolic links")
def test_a_linked_folder_is_named_until_it_is_ignored(two):
    """It does not keep a deleted note from being deleted."""
    laptop, desk = two
    laptop.write("Tea.md", "Green.\n")
    laptop.write("Diary.md", "Dear diary.\n")
    (laptop.folder / "University").symlink_to(laptop.folder.parent)
    exchange(laptop, desk)
    assert laptop.cycle.left_out == {"University": NOT_FOLLOWED}
    (laptop.folder / "Tea.md").unlink()
    exchange(laptop, desk)
    assert [*desk.read()] == ["Diary.md"]
    laptop.write(".fractalityignore", "University/\n")
    laptop.settle()
    assert not laptop.cycle.left_out
