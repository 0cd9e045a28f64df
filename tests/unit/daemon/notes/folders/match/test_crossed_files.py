"""A file that has moved to the folder of another space is not a deleted one."""

import os
from dataclasses import dataclass

import pytest
from msgspec.structs import replace

from crdt.store.sources.departures import read_pending
from daemon.notes.folders.scan.vault_scan import KeptSave, Neighbour
from tests.support.replicas.mirrored import with_folders


@dataclass
class OpeningSpace:
    """Another space, whose folder is unknown until it is open."""

    folder: Neighbour
    is_open: bool = False

    def are_settled(self):
        return self.is_open

    def neighbours(self):
        return [self.folder] if self.is_open else []

    def readers(self):
        return {}

    def forward_save(self, _node, versions, _saved):
        assert not versions, "it would be merged with a wrong base"
        return KeptSave.EDIT


def neighbour_at(path):
    return Neighbour(str(path), "id", "family", set)


def test_a_missing_file_waits_for_a_space_that_is_opening(tmp_path):
    """The vault starts to sync before the shared spaces open, and stops after them."""
    with with_folders(1) as (laptop,):
        laptop.write("Plan.md", "It costs 400 euros.\n")
        laptop.write("Diary.md", "Dear diary.\n")
        laptop.settle()
        (tmp_path / "Plan.md").write_text(laptop.read()["Plan.md"])
        (laptop.folder / "Plan.md").unlink()
        laptop.others = OpeningSpace(neighbour_at(tmp_path))
        laptop.begin()

        assert all(laptop.look() for _ in range(10))
        assert "Plan" in laptop.texts()

        laptop.others.is_open = True
        laptop.settle()
        moved = laptop.replica.read_store(read_pending)
        assert {key: e.destination.source for key, e in moved.items()} == {
            "Plan": "family"
        }


@pytest.mark.parametrize("is_saved_later", [False, True])
def test_a_file_whose_base_the_history_lacks_deletes_no_line_unseen(
    tmp_path, is_saved_later
):
    """A restored computer gets only the last version of a note that has moved."""
    first = "Book the train.\nPack the tent.\nBuy a map.\nAsk for the key.\n"
    with with_folders(1) as (laptop,):
        laptop.others = OpeningSpace(neighbour_at(tmp_path), is_open=True)
        laptop.begin()
        laptop.write("Diary.md", "Dear diary.\n")
        for text in (first, f"{first}Call the farm.\n"):
            laptop.write("Plan.md", text)
            laptop.settle()
        laptop.replica.write_store(lambda store: store.execute("DELETE FROM node_past"))
        (tmp_path / "Plan.md").write_text(laptop.read()["Plan.md"])
        (laptop.folder / "Plan.md").unlink()
        laptop.settle()

        laptop.write("Plan.md", f"For May.\n{first}")
        now_ms = laptop.device.now_ms
        os.utime(laptop.folder / "Plan.md", ns=(now_ms * 10**6,) * 2)
        laptop.settings = {"added_ms": now_ms}
        if is_saved_later:  # than the restore
            laptop.settings = {"backup_ms": 1, "added_ms": now_ms - 1000}
        laptop.begin()
        laptop.settle()

        laptop.keep("first")
        laptop.settle()
        assert laptop.read()["Plan.md"] == f"For May.\n{first}Call the farm.\n"


@pytest.mark.parametrize("is_at_once", [False, True])
def test_another_note_at_the_path_of_a_moved_one_gets_another_key(is_at_once):
    """A late edit of the moved note still comes to the former key."""
    plan, other = "Book the train.\nPack the tent.\n", "Nothing planned yet.\n"
    with with_folders(1) as (laptop,):
        family = laptop.folder.with_name("family")
        family.mkdir()
        laptop.others = OpeningSpace(neighbour_at(family), is_open=True)
        laptop.begin()
        laptop.write("Plan.md", plan)
        laptop.write("Diary.md", "Dear diary.\n")
        laptop.settle()

        (laptop.folder / "Plan.md").rename(family / "Plan.md")
        if not is_at_once:
            laptop.settle()
        laptop.write("Plan.md", other)
        laptop.settle()

        assert [*laptop.replica.read_store(read_pending)] == ["Plan"]
        assert laptop.texts() == {"Diary": "Dear diary.\n", "notes/Plan": other}


@pytest.mark.parametrize("is_at_start", [False, True])
def test_a_rewritten_file_that_the_other_space_has_read_is_found_at_a_start(
    is_at_start,
):
    """Otherwise it is a copy, and its original is deleted."""
    plan = "Book the train.\nPack the tent.\n"
    with with_folders(1) as (laptop,):
        family = laptop.folder.with_name("family")
        family.mkdir()
        folder = replace(neighbour_at(family), synced=lambda: {"Plan.md"})
        laptop.others = OpeningSpace(folder, is_open=True)
        laptop.begin()
        laptop.write("Plan.md", plan)
        laptop.write("Diary.md", "Dear diary.\n")
        laptop.settle()
        laptop.pass_days(1)
        saved_ns = (laptop.folder / "Plan.md").stat().st_mtime_ns + 10**9
        (family / "Plan.md").write_text(f"{plan}Buy a map.\n")
        os.utime(family / "Plan.md", ns=(saved_ns, saved_ns))

        (laptop.folder / "Plan.md").unlink()
        if is_at_start:
            laptop.begin()
        laptop.settle()

        assert [*laptop.replica.read_store(read_pending)] == ["Plan"] * is_at_start
