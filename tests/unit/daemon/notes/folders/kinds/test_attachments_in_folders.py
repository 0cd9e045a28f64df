"""Two devices, each with a folder of the same pictures."""

import hashlib
import os
import random
from pathlib import Path

import pytest

from crdt.graph.commands import DeleteNode, PatchNode, PutBody, PutEdge, PutNode
from crdt.index.adjacency import PRESENT
from crdt.read_model.graph_view import visible_node
from daemon.attachments.described import file_metadata
from daemon.notes.folders.note_paths import is_kept_attachment
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import Mirrored, exchange, with_folders
from transport.file_sync.fetching import WantedFile
from transport.file_sync.frames import FileHash

SEEDS = 30


def test_a_text_that_shows_a_picture_leads_to_it(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """It does not matter which of them came first; the note stays as it is."""
    laptop, phone = two
    laptop.write("tea.md", "![[tea.png]]\n")
    exchange(*two)
    laptop.write("pictures/tea.png", "tea")
    exchange(*two)
    phone.write("cup.md", "![[tea.png]]\n")
    exchange(*two)

    expected = {
        "cup.md": "![[tea.png]]\n",
        "pictures/tea.png": "tea",
        "tea.md": "![[tea.png]]\n",
    }
    assert laptop.read() == phone.read() == expected
    for each in two:
        index = each.replica.index
        edges, kinds = index.edges, index.edge_types
        found = {
            (index.keys.key(edges.sources[each]), kinds[edges.types[each]])
            for each in edges.incoming(index.keys.number("pictures/tea.png"))
            if edges.states[each] == PRESENT
        }
        assert found == {("tea", "attachment"), ("cup", "attachment")}


def test_a_file_that_is_attached_to_a_note_gets_into_the_folder(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """On both devices, under a free name, by which the note links to it."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    laptop.write("cup.png", "a cup")
    exchange(*two)
    described = phone.files.add([b"another cup"], "image/png")
    phone.do(
        PutNode("cup-x7k2q", "cup.png", "file", described),
        PutEdge("tea", "cup-x7k2q", "attachment"),
    )
    exchange(*two)
    assert laptop.read() == phone.read()
    assert laptop.read() == {
        "tea.md": '---\nattachment: "[[cup 2.png]]"\n---\nGreen.\n',
        "cup.png": "a cup",
        "cup 2.png": "another cup",
    }


def test_two_versions_are_both_kept(two: tuple[Mirrored, Mirrored]) -> None:
    """Both devices replaced a picture while they were apart."""
    laptop, phone = two
    laptop.write("tea.png", "green")
    exchange(*two)
    laptop.write("tea.png", "black")
    phone.write("tea.png", "white tea")
    exchange(*two)

    assert laptop.read() == phone.read()
    assert sorted(laptop.read().values()) == ["black", "white tea"]
    assert "tea.png" in laptop.read()

    laptop.write("tea.png", "red")
    exchange(*two)
    assert len(phone.read()) == 2
    assert phone.read()["tea.png"] == "red"


def test_many_pictures_that_are_gone_are_no_deletion(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """The person is asked first; without an answer nothing happens."""
    laptop, phone = two
    for number in range(12):
        laptop.write(f"{number}.png", f"{number}")
    exchange(*two)
    before = phone.read()
    assert len(before) == 12

    for are_deleted, left in ((False, before), (True, {})):
        for path in laptop.folder.iterdir():
            path.unlink()
        exchange(*two)
        assert laptop.cycle.gone is not None
        assert len(laptop.cycle.gone.paths) == 12
        assert phone.read() == before
        laptop.cycle.answer(are_deleted=are_deleted)
        exchange(*two)
        phone.cycle.answer(are_deleted=True)
        exchange(*two)
        assert laptop.read() == phone.read() == left


@pytest.mark.posix("symbolic links")
def test_a_picture_appears_only_whole(
    two: tuple[Mirrored, Mirrored], tmp_path: Path
) -> None:
    """Nothing is written through a link, or over what somebody else put there."""
    laptop, phone = two
    laptop.write("tea.png", "green")
    laptop.write("own/cup.png", "cup")
    laptop.write("pot.png", "pot")
    (phone.folder / "own").symlink_to(tmp_path)
    (phone.folder / "pot.png").mkdir()
    laptop.files.is_connected = False
    exchange(*two)
    assert phone.read() == {}

    wrong = file_metadata(WantedFile(FileHash(bytes(32)), 3, bytes(32)), "")
    laptop.files.files[bytes(32).hex()] = b"cut"
    wrong["file"]["before"] = [hashlib.sha256(b"pot").hexdigest()[:16]]
    laptop.do(PatchNode("pot.png", metadata=wrong))
    give(laptop.device, phone.device)
    laptop.files.is_connected = True
    exchange(*two)
    assert sorted(laptop.read().values()) == ["cup", "green", "pot"]
    assert sorted(phone.read().values()) == ["green"]
    assert list(tmp_path.iterdir()) == []
    assert sorted(phone.cycle.left_out) == ["own", "own/cup.png", "pot 1.png"]


def test_a_picture_stays_if_its_thought_is_no_file_any_more(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """But it goes with its thought."""
    laptop, phone = two
    for name in ("tea.png", "cup.png", "pot.png"):
        laptop.write(name, name)
    exchange(*two)
    phone.do(PatchNode("tea.png", type="drawing"), DeleteNode("cup.png"))
    exchange(*two)
    assert {*laptop.read()} == {*phone.read()} == {"tea.png", "pot.png"}


@pytest.mark.parametrize("seed", range(SEEDS))
def test_kills_lose_no_picture(two: tuple[Mirrored, Mirrored], seed: int) -> None:
    """Each device may end at any moment, while files change on both."""
    dice = random.Random(seed)
    for each in two:
        each.is_sure = True
    last: dict[str, str] = {}
    for number in range(12):
        each = dice.choice(two)
        name = f"{dice.randrange(4)}.png"
        path = each.folder / name
        match dice.randrange(4):
            case 0 if path.exists() and len(each.read()) > 2:
                last.pop(path.read_text(), None)
                path.unlink()
            case 1 if path.exists():
                path.rename(each.folder / f"new {number}.png")
            case _:
                if path.exists():
                    last.pop(path.read_text(), None)
                each.write(name, f"picture {number}")
                last[f"picture {number}"] = name
        each.survive(dice.randrange(30))
        if dice.randrange(3) == 0:
            exchange(*two)
    exchange(*two)

    here, there = (each.read() for each in two)
    assert here == there
    assert all(name.endswith(".png") for name in here)
    assert {*last} <= {*here.values()}


@pytest.mark.parametrize("acts", range(6))
def test_a_note_stays_as_it_is_when_its_picture_comes_while_it_is_written(
    two: tuple[Mirrored, Mirrored], acts: int
) -> None:
    """Its text says already that it has this picture."""
    laptop, phone = two
    laptop.write("tea.md", "![[tea.png]]\n")
    exchange(*two)
    laptop.write("pictures/tea.png", "tea")
    laptop.settle()
    phone.do(PutBody("tea", "![[tea.png]]\nGreen.\n"))
    phone.disturbed(acts, lambda: give(laptop.device, phone.device))
    exchange(*two)
    assert phone.read()["tea.md"] == "![[tea.png]]\nGreen.\n" == laptop.read()["tea.md"]


def test_a_picture_that_no_other_device_had_is_not_deleted_there(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """It has the name of the deleted one, and its thought was the same for a moment."""
    laptop, phone = two
    for each in (phone, laptop):
        each.write("tea.png", each.folder.name)
        each.settle()
    give(laptop.device, phone.device)
    (laptop.folder / "tea.png").unlink()
    laptop.is_sure = True
    laptop.settle()
    exchange(*two)
    assert [*laptop.read().values()] == [phone.folder.name] == [*phone.read().values()]


def test_a_picture_appears_when_its_name_is_free(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """It has a number as long as something is in its way, like a note."""
    laptop, phone = two
    for name in ("cup.png", "tea.png"):
        (phone.folder / name).mkdir()
        laptop.write(name, name)
    exchange(*two)
    assert phone.read() == {"cup 1.png": "cup.png", "tea 1.png": "tea.png"}

    (phone.folder / "cup.png").rmdir()
    laptop.do(DeleteNode("tea.png"))
    exchange(*two)
    assert phone.read() == {"cup.png": "cup.png"}
    assert phone.cycle.left_out == {}


def test_notes_and_unfinished_files_are_no_attachments() -> None:
    """Also hidden ones, those that lead out of the folder, and unreadable names."""
    assert all(map(is_kept_attachment, ["tea.png", "a b/Übung.PDF", "README"]))
    others = ["tea.md", ".a/b.png", "../b.png", "/b.png", "b.png.part", "~$b.docx"]
    assert not any(map(is_kept_attachment, [*others, "b\udcff.png", "a//b.png"]))


@pytest.mark.parametrize("is_deleted", [False, True])
def test_one_writer_makes_no_conflict(two, is_deleted):
    """The other device misses more versions than `before` holds."""
    laptop, phone = two
    laptop.write("chart.png", "first")
    exchange(*two)
    if is_deleted:
        (laptop.folder / "chart.png").unlink()
        laptop.settle()
    for number in range(20):
        laptop.write("chart.png", f"{number}")
        laptop.settle()
    exchange(*two)
    assert laptop.read() == phone.read() == {"chart.png": "19"}


@pytest.mark.parametrize("source", [0, 1])
def test_a_deleted_conflict_copy_is_not_made_again(source):
    """A third device had one of the versions, and comes back later."""
    with with_folders(3) as (*both, late):
        both[0].write("a.png", "first")
        exchange(*both, late)
        for each in both:
            each.write("a.png", each.folder.name)
            each.settle()
        exchange(both[source], late)
        exchange(*both)
        (copy,) = both[0].folder.glob("*other version*")
        copy.unlink()
        exchange(*both)
        exchange(*both, late)
        assert [[*each.read()] for each in (*both, late)] == [["a.png"]] * 3


@pytest.mark.parametrize("who", [0, 1])
def test_a_return_to_earlier_bytes_is_an_edit(two, who):
    """Both versions are kept, and either can be chosen."""
    for text in ("first", "second"):
        two[0].write("a.png", text)
        exchange(*two)
    two[who].write("a.png", "first")
    two[1 - who].write("a.png", "third")
    exchange(*two)
    assert two[0].read() == two[1].read()
    copy, kept = two[0].read().values()
    assert {copy, kept} == {"first", "third"}
    two[0].keep("second")
    exchange(*two)
    assert [each.read() for each in two] == [{"a.png": copy}] * 2


def test_a_mixed_description_is_repaired(two):
    """0.6.0 could combine the hash of one version with the size of another."""
    laptop, phone = two
    laptop.write("a.png", "tea")
    laptop.settle()
    file = visible_node(laptop.replica, "a.png").metadata["file"]
    laptop.do(PatchNode("a.png", metadata={"file": file | {"size": 222}}))
    exchange(*two)
    assert visible_node(phone.replica, "a.png").metadata["file"]["size"] == 3
    assert phone.read() == {"a.png": "tea"}


def test_no_note_waits_for_the_worker(two):
    """It never gets to this file."""
    laptop = two[0]
    laptop.jobs = [bool] * 100
    laptop.write("film.mp4", "long")
    laptop.write("tea.md", "Green.\n")
    for _ in range(3):
        laptop.look()
    assert (laptop.texts(), laptop.cycle.waiting()) == (
        {"tea": "Green.\n"},
        {"film.mp4"},
    )


@pytest.mark.parametrize("name", ["tea.md", "tea.png"])
def test_a_replaced_file_keeps_its_extended_attributes(two, name):
    """File managers keep their tags there."""
    laptop, phone = two
    laptop.write(name, "green")
    exchange(*two)
    try:
        os.setxattr(phone.folder / name, "user.xdg.tags", b"red")
    except AttributeError, OSError:
        pytest.skip("this system or disk has no extended attributes")
    laptop.write(name, "black")
    exchange(*two)
    assert phone.read() == {name: "black"}
    assert os.getxattr(phone.folder / name, "user.xdg.tags") == b"red"
