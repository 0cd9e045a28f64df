"""Who a note is does not follow from its first name."""

import random
from collections.abc import Iterator

import pytest

from crdt.graph.commands import MergeNode, PutBody
from crdt.read_model.conflicts import read_conflicts
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import Mirrored, exchange, join, with_folders


@pytest.fixture
def three() -> Iterator[list[Mirrored]]:
    """Run three devices of one person, each with an empty folder."""
    with with_folders(3) as devices:
        yield devices


def rename(one: Mirrored, path: str, to: str) -> None:
    """Give a file another name, and let the device see it."""
    (one.folder / path).rename(one.folder / to)
    one.settle()


@pytest.mark.parametrize("ending", ["md", "png"])
@pytest.mark.parametrize("seed", range(8))
def test_files_that_were_made_apart_and_have_different_names_are_two(
    three: list[Mirrored], ending: str, seed: int
) -> None:
    """Whatever they had at first, whoever kept the name, and however devices meet."""
    dice, first, wanted = random.Random(seed), f"Untitled.{ending}", {}
    is_killed = seed >= 4  # then a link may follow only with the next edit
    makers = dice.sample(three, dice.choice((2, 3)))
    if seed % 2:  # the name was in use before
        makers[0].write(first, "Old.\n")
        exchange(*three)
        (makers[0].folder / first).unlink()
        exchange(*three)
    for number, one in enumerate(makers):
        name = first if number == seed % 4 else f"note {number}.{ending}"
        text = f"---\nby: {number}\n---\nLog\n\nline {number}\n"
        one.write(first, dice.choice(("", "Log\n", text)))
        one.settle()
        rename(one, first, name)
        link = name.removesuffix(".md")
        files = {name: text, f"index {number}.md": f"[[{link}]]\n"}
        for path, content in files.items():
            one.write(path, content)
        one.settle()
        wanted |= files
    for _ in range(6):
        giver, taker = dice.sample(three, 2)
        give(giver.device, taker.device)
        taker.survive(dice.randrange(200) if is_killed else 10_000)
    exchange(*three)
    for one in three:
        assert one.read() == wanted
    for number in range(0 if is_killed else len(makers)):
        (key,) = three[0].linked(f"index {number}") & three[0].labels().keys()
        name = first if number == seed % 4 else f"note {number}.{ending}"
        assert three[0].labels()[key] == name.removesuffix(".md")


def test_a_note_keeps_only_its_own_lines_if_the_other_name_comes_late(
    three: list[Mirrored],
) -> None:
    """Also one that was just written into its thought, and is not in the file yet."""
    laptop, phone, _ = three
    for one, line in ((laptop, "Nine.\n"), (phone, "Leeks.\n")):
        one.write("Untitled.md", f"Log\n\n{line}")
        one.settle()
    give(laptop.device, phone.device)
    phone.settle()
    assert "Nine." in phone.read()["Untitled.md"]
    rename(laptop, "Untitled.md", "Dentist.md")
    laptop.do(PutBody("Untitled", "Log\n\nNine.\nTuesday.\n"))
    give(phone.device, laptop.device)
    exchange(*three)
    wanted = {
        "Dentist.md": "Log\n\nNine.\nTuesday.\n",
        "Untitled.md": "Log\n\nLeeks.\n",
    }
    assert [one.read() for one in three] == [wanted] * 3


@pytest.mark.parametrize("is_read_first", [True, False])
def test_an_edited_copy_conflicts_whenever_it_is_read(two, is_read_first):
    """Two computers move one file into a folder, and one of them edits it."""
    laptop, phone = two
    laptop.write("Dose.md", "Give her 5.0 ml\nLet her rest\n")
    laptop.settle()
    phone.write("Dose.md", "Give her 5.3 ml\nLet her rest\n")
    if is_read_first:
        phone.settle()
    give(laptop.device, phone.device)
    exchange(*two)
    for one in two:
        assert one.read()["Dose.md"].count("rest") == len(one.conflicts()) == 1


def test_notes_that_met_under_one_name_stay_one(three: list[Mirrored]) -> None:
    """Also if they are renamed later. And notes that a person merges are no mixture."""
    laptop, phone, _ = three
    laptop.write("day.md", "Rain.\n")
    phone.write("day.md", "Sun.\n")
    phone.write("night.md", "Stars.\n")
    exchange(*three)
    rename(laptop, "day.md", "Monday.md")
    exchange(*three)
    assert phone.read().keys() == {"Monday.md", "night.md"}
    phone.do(MergeNode("night", "day"))
    exchange(*three)
    assert {"Rain.", "Sun.", "Stars."} <= {*laptop.read()["Monday.md"].split()}


@pytest.mark.parametrize("name", ["Soup.md", "Zucchini.md"])
def test_a_renamed_note_that_another_program_carries_is_there_once(
    three: list[Mirrored], name: str
) -> None:
    """The other device never saw its first name."""
    laptop, phone, _ = three
    laptop.write("Untitled.md", "Leeks.\n")
    laptop.settle()
    rename(laptop, "Untitled.md", name)
    phone.write(name, "Leeks.\n")
    exchange(*three)
    assert [one.read() for one in three] == [{name: "Leeks.\n"}] * 3


def test_a_link_means_the_note_that_has_the_name_now(three: list[Mirrored]) -> None:
    """No file is written for that."""
    laptop, phone, _ = three
    files = {"tea.md": "Green.\n", "milk.md": "Oat.\n", "cup.md": "[[tea]] [[oil]]\n"}
    for path, text in files.items():
        laptop.write(path, text)
    exchange(*three)
    rename(laptop, "tea.md", "old.md")
    rename(laptop, "milk.md", "oil.md")
    laptop.write("tea.md", "Black.\n")
    exchange(*three)
    assert phone.read()["cup.md"] == files["cup.md"] == laptop.read()["cup.md"]
    assert {phone.texts()[key] for key in phone.linked("cup")} == {"Black.\n", "Oat.\n"}


def test_a_link_that_followed_renames_goes_with_its_text(
    three: list[Mirrored],
) -> None:
    """Obsidian rewrites it with each rename."""
    laptop, phone, _ = three
    laptop.write("a.md", "A ferry.\n")
    laptop.write("cup.md", "[[a]]\n")
    for name, to in ("ab", "bc", "ca", "ad"):
        exchange(*three)
        (laptop.folder / f"{name}.md").rename(laptop.folder / f"{to}.md")
        laptop.write("cup.md", f"[[{to}]]\n")
        exchange(*three)
        assert phone.read() == {f"{to}.md": "A ferry.\n", "cup.md": f"[[{to}]]\n"}
        assert phone.linked("cup") == {"a"}
    laptop.write("cup.md", "Empty.\n")
    exchange(*three)
    assert (phone.read()["cup.md"], phone.linked("cup")) == ("Empty.\n", set())


@pytest.mark.parametrize("seed", range(6))
def test_an_old_copy_brings_nothing_back_and_reverts_nothing(
    three: list[Mirrored], seed: int
) -> None:
    """A new file in the copy is kept."""
    (laptop, phone, _), dice = three, random.Random(seed)
    laptop.is_sure = phone.is_sure = True
    for number in range(8):
        text = f"---\nstate: draft\n---\nKeep {number}.\n\nDrop {number}.\n"
        laptop.write(f"{number}.{'png' if number > 4 else 'md'}", text)
    laptop.settle()
    laptop.replica.seal()  # changes in one envelope are one version
    copy = laptop.read()
    laptop.write("0.md", "---\nstate: final\n---\nKeep 0.\n\n")
    for number in range(8):
        path = dice.choice(sorted(laptop.read().keys() - {"0.md"}))
        match dice.randrange(3):
            case 0 if len(laptop.read()) > 5:
                (laptop.folder / path).unlink()
            case 1:
                rename(laptop, path, f"n{path}")
            case _:
                laptop.write(path, f"---\nstate: {number}\n---\nNew {number}.\n")
        laptop.settle()
    only_there = {"new.md": "Only here.\n"}
    wanted = laptop.read() | only_there
    for path, text in (copy | only_there).items():
        phone.write(path, text)
    give(laptop.device, phone.device)
    join(phone)
    exchange(laptop, phone)
    assert laptop.read() == wanted == phone.read()


def test_an_edited_copy_has_no_base(three: list[Mirrored]) -> None:
    """Both versions stay, and each difference is a conflict, also in the properties."""
    laptop, phone, _ = three
    text = "---\nstate: {}\n---\nGive {} ml.\n\nShake it.\n{}".format
    laptop.write("dose.md", text("final", "2.0", ""))
    laptop.settle()
    phone.write("dose.md", text("draft", "2.5", "Keep it cold.\n"))
    give(laptop.device, phone.device)

    join(phone)
    exchange(laptop, phone)

    assert "Give 2.0 ml.\nGive 2.5 ml.\n" in laptop.read()["dose.md"]
    found = laptop.replica.read_store(lambda e: [*read_conflicts(e, None, ("", ""))])
    assert {each.sides for each in found} == {
        ("state: final\n", "state: draft\n"),
        ("Give 2.0 ml.\n", "Give 2.5 ml.\n"),
        ("", "Keep it cold.\n"),
    }


def test_an_edited_copy_follows_a_rename(three: list[Mirrored]) -> None:
    """Another text under a former name is a new note."""
    laptop, phone, _ = three
    for name in ("dose", "Untitled"):
        laptop.write(f"{name}.md", f"Shake the {name}.\n")
        laptop.settle()
        rename(laptop, f"{name}.md", f"{name} 2.md")
        laptop.settle()
    edited = "Shake the dose.\nKeep it cold.\n"
    phone.write("dose.md", edited)
    phone.write("Untitled.md", "Buy milk.\n")
    wanted = laptop.read() | {"dose 2.md": edited, "Untitled.md": "Buy milk.\n"}
    give(laptop.device, phone.device)

    join(phone)
    exchange(laptop, phone)

    assert laptop.read() == wanted == phone.read()
    assert [each.sides for each in laptop.conflicts()] == [("", "Keep it cold.\n")]


def test_a_restore_forgets_a_written_file_that_is_gone(three: list[Mirrored]) -> None:
    """Its entry has no mark yet, and would keep the note from its renamed file."""
    laptop, phone, _ = three
    laptop.write("dose.md", "Stir it.\n")
    exchange(laptop, phone)
    laptop.write("dose.md", "Shake it.\n")
    for names in (("dose.md", "drops.md"), ("drops.md", "syrup.md")):
        laptop.settle()
        rename(laptop, *names)
    laptop.settle()
    (phone.folder / "dose.md").unlink()
    phone.write("drops.md", "Shake it.\nKeep it cold.\n")
    give(laptop.device, phone.device)

    join(phone)
    exchange(laptop, phone)

    assert laptop.read() == {"syrup.md": "Shake it.\nKeep it cold.\n"} == phone.read()


def test_a_device_without_history_knows_an_old_copy(
    three: list[Mirrored], monkeypatch: pytest.MonkeyPatch
) -> None:
    """A device that is just paired gets only how all is now."""
    monkeypatch.setattr(
        "daemon.notes.folders.graph.first_meetings._past", lambda *_: []
    )
    laptop, phone, _ = three
    for number in range(3):
        for name in ("edited", "renamed", "deleted"):
            laptop.write(f"{name}.md", f"---\nv: {number}\n---\n{name} {number}\n")
        laptop.settle()
        for path, text in laptop.read().items() if number == 1 else ():
            phone.write(path, text)
    rename(laptop, "renamed.md", "other.md")
    (laptop.folder / "deleted.md").unlink()
    laptop.settle()
    wanted = laptop.read()
    give(laptop.device, phone.device)
    join(phone)
    exchange(laptop, phone)
    assert laptop.read() == wanted == phone.read()


def test_a_link_that_left_a_text_is_not_written_back(three: list[Mirrored]) -> None:
    """Not if the note was there when its folder joined, nor if it was deleted once."""
    laptop, phone, _ = three
    for one in (laptop, phone):
        for path in ("tea.md", "cup.md", "pot.md"):
            one.write(path, f"{path} [[tea]]\n")
        give(laptop.device, phone.device)
        one.settle()
    (laptop.folder / "pot.md").unlink()
    exchange(*three)
    wanted = {"cup.md": "Empty.\n", "pot.md": "New.\n"}
    for path, text in wanted.items():
        phone.write(path, text)
    exchange(*three)
    assert laptop.read() == wanted | {"tea.md": "tea.md [[tea]]\n"}


@pytest.mark.parametrize(
    ("text", "is_edit"), [("c\n", False), ("d\n", False), ("a\n", True), ("e\n", True)]
)
def test_only_an_edit_that_a_deleted_note_lacks_brings_it_back(two, text, is_edit):
    """After a restore, a file can be newer than its baseline without any local edit."""
    laptop, phone = two
    for version in "abcd":
        laptop.write("Dose.md", f"{version}\n")
        laptop.settle()
        give(laptop.device, phone.device)
        if version in "ab":
            phone.settle()
    (laptop.folder / "Dose.md").unlink()
    laptop.settle()
    give(laptop.device, phone.device)
    phone.write("Dose.md", text)
    exchange(*two)
    assert [*laptop.read()] == [*phone.read()] == ["Dose.md"] * is_edit


def test_different_notes_that_got_one_name_apart_are_numbered(three):
    """A number that is in use is passed over."""
    for number, device in enumerate(three):
        device.write(f"{number}.md", f"Note {number}.\n")
    three[0].write("Barn 1.md", "Older.\n")
    exchange(*three)
    for number, device in enumerate(three):
        rename(device, f"{number}.md", "Barn.md")
        device.settle()

    exchange(*three)

    files = three[0].read()
    assert files.keys() == {"Barn.md", "Barn 1.md", "Barn 2.md", "Barn 3.md"}
    assert files.pop("Barn 1.md") == "Older.\n"
    assert sorted(files.values()) == [f"Note {number}.\n" for number in range(3)]
    assert three[1].read() == three[2].read() == three[0].read()
