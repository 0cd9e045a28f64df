"""A folder goes only if somebody has removed it."""

import os

import pytest

from crdt.graph.commands import DeleteNode, PutUnlisted
from crdt.graph.empty_folders import encode_empty_folder
from crdt.graph.records import SHARED_STATE_KEY
from tests.support.replicas.mirrored import exchange


def folders(two):
    exchange(*two)
    assert two[0].folders() == two[1].folders()
    return two[1].folders()


def test_empty_folders_are_made_renamed_and_removed(two):
    """From either side, and also while a daemon is stopped."""
    laptop, phone = two
    (laptop.folder / "a/b").mkdir(parents=True)
    assert folders(two) == {"a", "a/b"}
    (phone.folder / "a").rename(phone.folder / "c")
    phone.begin()
    assert folders(two) == {"c", "c/b"}
    (laptop.folder / "c/b").rmdir()
    assert folders(two) == {"c"}
    phone.write("c/.DS_Store", "")
    (laptop.folder / "c").rmdir()
    laptop.write("c", "a file")
    assert (folders(two), phone.read()) == (set(), {"c": "a file"})


@pytest.mark.parametrize("how", ["moved", "deleted", "trashed"])
def test_a_folder_outlives_its_last_file(two, how):
    """It is not removed and made again, which would lose its hidden files."""
    laptop, phone = two
    laptop.write("Inbox/tea.md", "Green.\n")
    exchange(*two)
    phone.write("Inbox/.DS_Store", "")
    if how == "moved":
        (laptop.folder / "Inbox/tea.md").rename(laptop.folder / "tea.md")
    elif how == "deleted":
        (laptop.folder / "Inbox/tea.md").unlink()
    else:
        laptop.do(DeleteNode("Inbox/tea"))
    assert folders(two) == {"Inbox"}
    assert os.listdir(phone.folder / "Inbox") == [".DS_Store"]


def test_a_new_file_keeps_a_folder_that_another_device_removed(two):
    """As an edit wins against a deletion."""
    (two[0].folder / "a").mkdir()
    exchange(*two)
    (two[0].folder / "a").rmdir()
    two[1].write("a/tea.md", "")
    assert (folders(two), two[0].read()) == ({"a"}, {"a/tea.md": ""})


def test_no_hidden_ignored_or_outer_folder_is_made(two):
    """Another device may list anything."""
    laptop = two[0]
    laptop.write(".fractalityignore", "drafts/\n")
    for path in ("../out", ".git/hooks", "drafts", "fine"):
        fields = encode_empty_folder(f"notes/{path}", exists=True)
        laptop.do(PutUnlisted(key=SHARED_STATE_KEY, metadata=fields))
    laptop.settle()
    assert laptop.folders() == {"fine"}
    assert not laptop.folder.with_name("out").exists()


def test_folders_beyond_the_limit_are_named(two, monkeypatch):
    """They stay where they are."""
    monkeypatch.setattr("daemon.notes.folders.apply.empty_folders.MAX_EMPTY_FOLDERS", 1)
    for name in "ab":
        (two[0].folder / name).mkdir()
    exchange(*two)
    assert (two[1].folders(), [*two[0].cycle.remarks]) == ({"a"}, ["b/"])
