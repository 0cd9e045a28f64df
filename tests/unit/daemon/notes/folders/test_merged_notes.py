"""The text of a note when its file and its thought change at once, or cannot agree."""

import pytest

from crdt.graph.commands import PutBody
from crdt.ids import MAX_BODY_BYTES
from daemon.sync.store_and_forward.disk import FolderFault, FolderFaultError
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import Mirrored, exchange

HALF = MAX_BODY_BYTES * 2 // 3


def test_edits_on_both_sides_merge(two: tuple[Mirrored, Mirrored]) -> None:
    """Each device has the changes of both, in the graph and in the file."""
    laptop, phone = two
    laptop.write("tea.md", "one\n\ntwo\n\nthree\n")
    exchange(*two)

    laptop.write("tea.md", "one 1\n\ntwo\n\nthree\n")
    phone.do(PutBody("tea", "one\n\ntwo\n\nthree 3\n"))
    exchange(*two)

    assert laptop.read() == {"tea.md": "one 1\n\ntwo\n\nthree 3\n"} == phone.read()


def test_a_new_note_has_no_text_of_a_deleted_one(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """It only has the same name, and is the same thought again."""
    laptop, phone = two
    for name in ("milk", "tea", "water"):
        laptop.write(f"{name}.md", "Green.\n")
    laptop.settle()
    laptop.write("tea.md", "Green.\nWhite.\n")
    exchange(*two)

    for text in ("Black.\n", "Green.\n"):
        (laptop.folder / "tea.md").unlink()
        exchange(*two)
        assert "tea.md" not in phone.read()
        laptop.write("tea.md", text)
        exchange(*two)
        assert laptop.read()["tea.md"] == text == phone.read()["tea.md"]


def test_a_change_that_comes_by_both_ways_is_there_once(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """Another program may carry the same files; its second versions are left alone."""
    laptop, phone = two
    laptop.write("tea.md", "one\ntwo\n")
    exchange(*two)
    for each in two:
        each.write("tea.md", "one\nand a half\ntwo\n")
    exchange(*two)
    phone.write("tea.sync-conflict-20261223-120000-ABCDEFG.md", "mine\n")
    exchange(*two)

    assert laptop.read() == {"tea.md": "one\nand a half\ntwo\n"}
    assert list(phone.cycle.left_out) == [
        "tea.sync-conflict-20261223-120000-ABCDEFG.md"
    ]


@pytest.mark.parametrize("others", [0, 120])
def test_a_file_keeps_what_its_thought_cannot_hold(
    two: tuple[Mirrored, Mirrored], others: int
) -> None:
    """It is left out, in a new folder with many notes, too. So is a merge too long."""
    laptop, phone = two
    phone.write("milk.md", "y." * (HALF // 2))
    phone.settle()
    give(phone.device, laptop.device)
    texts = {
        **{f"{number}.md": f"{number}\n" for number in range(others)},
        "milk.md": "x." * (HALF // 2),
        "tea.md": "x" * HALF + "y" * HALF,
    }
    for path, text in texts.items():
        laptop.write(path, text)
    exchange(laptop, phone)
    assert laptop.cycle.left_out.keys() == {"milk.md", "tea.md"}

    laptop.do(PutBody("milk", "z." * (HALF // 2)))
    exchange(laptop, phone)
    assert laptop.read() == texts
    assert phone.read()["milk.md"] == "z." * (HALF // 2)


def test_a_fault_in_the_midst_of_writing_doubles_nothing(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """What was agreed before it is not stored over what was planned then."""
    laptop, _ = two
    laptop.write("tea.md", "Green.\n")
    laptop.settle()

    def fail() -> None:
        if laptop.read()["tea.md"] == "Green.\n":
            laptop.intruder = 0, fail
        else:
            raise FolderFaultError(FolderFault.FAILING)

    laptop.do(PutBody("tea", "Green.\nBlack.\n"))
    laptop.intruder = 0, fail
    with pytest.raises(FolderFaultError):
        laptop.settle()
    laptop.cycle.save()  # as at the end of the daemon
    laptop.do(PutBody("tea", "Green.\nBlack.\nWhite.\n"))
    laptop.begin()
    laptop.settle()
    assert laptop.read() == {"tea.md": "Green.\nBlack.\nWhite.\n"}


def test_a_note_may_grow_too_long(two: tuple[Mirrored, Mirrored]) -> None:
    """Its thought keeps the last text that it could hold, and follows again later."""
    laptop, _ = two
    laptop.write("tea.md", "Green.\n")
    laptop.settle()
    laptop.write("tea.md", "Green.\n" + "x" * MAX_BODY_BYTES)
    laptop.settle()
    laptop.do(PutBody("tea", "Green.\nBlack.\n"))
    laptop.settle()
    assert laptop.read() == {"tea.md": "Green.\n" + "x" * MAX_BODY_BYTES}

    laptop.write("tea.md", "Green.\nWhite.\n")
    laptop.settle()
    assert laptop.read() == {"tea.md": "Green.\nBlack.\nWhite.\n"}
    assert laptop.cycle.left_out == {}
