"""A file that has moved to the folder of another space is not a deleted one."""

from dataclasses import dataclass

from crdt.store.sources.departures import read_pending
from daemon.notes.folders.moved_files import Neighbour
from tests.support.replicas.mirrored import with_folders


@dataclass
class OpeningSpace:
    """Another space, whose folder is unknown until it is open."""

    folder: Neighbour
    is_open: bool = False
    forward_save = None

    def are_settled(self):
        return self.is_open

    def neighbours(self):
        return [self.folder] if self.is_open else []


def test_a_missing_file_waits_for_a_space_that_is_opening(tmp_path):
    """The vault starts to sync before the shared spaces open, and stops after them."""
    family = Neighbour(str(tmp_path), "id", "family", set, set, set, lambda _: False)
    with with_folders(1) as (laptop,):
        laptop.write("Plan.md", "It costs 400 euros.\n")
        laptop.write("Diary.md", "Dear diary.\n")
        laptop.settle()
        (tmp_path / "Plan.md").write_text(laptop.read()["Plan.md"])
        (laptop.folder / "Plan.md").unlink()
        laptop.others = OpeningSpace(family)
        laptop.begin()

        assert all(laptop.look() for _ in range(10))
        assert "Plan" in laptop.texts()

        laptop.others.is_open = True
        laptop.settle()
        moved = laptop.replica.read_store(read_pending)
        assert {key: e.destination.source for key, e in moved.items()} == {
            "Plan": "family"
        }
