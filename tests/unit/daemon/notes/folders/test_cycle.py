"""Two devices, each with a folder of the same notes."""

import os
import random
import sys
import traceback
from collections.abc import Callable
from pathlib import Path

import apsw
import pytest

from crdt.graph.commands import (
    DeleteNode,
    PatchNode,
    PutBody,
    PutNode,
    RenameNode,
    RestoreNode,
)
from crdt.read_model.origins import read_items
from daemon.notes.folders.scan.settled_files import EMPTIED_MS
from fractality_client import platform
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import Mirrored, MortalDisk, exchange
from tests.support.replicas.replicas import deliver

LINKING = """---
up: "[[{0}]]"
---
A [[{0}]] with [[{0}#hot|x]], but [x]({1}.md) or `[[tea]]` is no [[oil]].
[[{0}]][[{0}]] [[{0}]], [[{0}]]

A paragraph on [[{0}]].
"""
OWN = "---\nsize:   3.10  # why\ntags: [ b, a ]\n---\n# Tea\n\nGreen [[milk]].\n"


@pytest.mark.parametrize(
    "note",
    [OWN, OWN.replace("\n", "\r\n"), "\ufeff" + OWN, "a\r\nb\n", "", "---\n[\n---\nx"],
)
def test_a_note_has_the_same_bytes_everywhere(
    two: tuple[Mirrored, Mirrored], note: str
) -> None:
    """Front matter, line ends and marks arrive as they are, and come back so."""
    laptop, phone = two
    laptop.write("a/tea.md", note)
    exchange(*two)
    assert phone.read() == {"a/tea.md": note} == laptop.read()

    phone.write("a/tea.md", note + "Black.")
    exchange(*two)
    assert laptop.read() == {"a/tea.md": note + "Black."} == phone.read()


def test_names_follow_both_ways(two: tuple[Mirrored, Mirrored]) -> None:
    """A renamed file keeps its node, and a renamed node its file."""
    laptop, phone = two
    laptop.write("tea.md", "one\n")
    exchange(*two)
    (laptop.folder / "tea.md").rename(laptop.folder / "coffee.md")
    exchange(*two)
    assert phone.read() == {"coffee.md": "one\n"} == laptop.read()
    assert phone.texts() == {"tea": "one\n"}

    laptop.write("milk.md", "two\n")
    exchange(*two)
    phone.do(RenameNode("milk", "cream"))
    exchange(*two)
    assert phone.read() == {"coffee.md": "one\n", "cream.md": "two\n"} == laptop.read()


def moving(name: str) -> Callable[[Mirrored], None]:
    """Return what gives the file of the note another name."""

    def move(one: Mirrored) -> None:
        (one.folder / name).parent.mkdir(exist_ok=True)
        (one.folder / "tea.md").rename(one.folder / name)

    return move


def edit(one: Mirrored) -> None:
    """Add a line to the note."""
    one.write("tea.md", "one\n\ntwo\n")


def rename(one: Mirrored) -> None:
    """Give the thought of the note another key."""
    one.do(RenameNode("tea", "milk"))


def rename_and_edit(one: Mirrored) -> None:
    """Do the same, and add the line."""
    one.do(RenameNode("tea", "oil"), PutBody("oil", "one\n\ntwo\n"))


@pytest.mark.parametrize(
    ("here", "there", "names", "text"),
    [
        (rename, edit, {"milk.md"}, "one\n\ntwo\n"),
        (moving("milk.md"), edit, {"milk.md"}, "one\n\ntwo\n"),
        (moving("a/tea.md"), edit, {"a/tea.md"}, "one\n\ntwo\n"),
        pytest.param(
            moving("Tea.md"),
            edit,
            {"Tea.md"},
            "one\n\ntwo\n",
            marks=pytest.mark.skipif(
                sys.platform == "win32", reason="Wine ignores such a rename"
            ),
        ),
        (moving("milk.md"), moving("oil.md"), {"milk.md", "oil.md"}, "one\n"),
        (rename, moving("a/b.md"), {"milk.md", "b.md"}, "one\n"),
        (rename, rename_and_edit, {"milk.md", "oil.md"}, "one\n\ntwo\n"),
        (rename_and_edit, rename, {"milk.md", "oil.md"}, "one\n\ntwo\n"),
    ],
)
def test_a_note_that_is_renamed_while_devices_are_apart_stays_one(
    two: tuple[Mirrored, Mirrored],
    here: Callable[[Mirrored], None],
    there: Callable[[Mirrored], None],
    names: set[str],
    text: str,
) -> None:
    """It gets one of the new names, and what was written on the other device."""
    laptop, phone = two
    laptop.write("tea.md", "one\n")
    laptop.write("x.md", "[[tea]]\n")
    exchange(*two)

    here(laptop)
    there(phone)
    exchange(*two)

    found = laptop.read()
    assert found == phone.read()
    (name,) = found.keys() - {"x.md"}
    assert name in names
    assert found[name] == text


@pytest.mark.parametrize("text", ["one\n\ntwo\n", ""])
def test_a_note_whose_thought_got_both_names_stays_one(
    two: tuple[Mirrored, Mirrored], text: str
) -> None:
    """Also if both come before an edit of the file is seen."""
    laptop, phone = two
    laptop.write("tea.md", "one\n")
    exchange(*two)

    moving("milk.md")(phone)
    phone.settle()
    phone.do(RenameNode("tea", "oil"))
    phone.settle()
    laptop.write("tea.md", text)
    give(phone.device, laptop.device)
    exchange(*two)

    assert laptop.read() == {"milk.md": text} == phone.read()


def test_a_note_gets_the_name_of_one_that_is_renamed_and_edited(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """Both stay the notes that they were, so an edit elsewhere doubles nothing."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    laptop.write("milk.md", "White.\n")
    exchange(*two)

    (laptop.folder / "tea.md").rename(laptop.folder / "old.md")
    laptop.write("old.md", "Green.\nBlack.\n")
    (laptop.folder / "milk.md").rename(laptop.folder / "tea.md")
    phone.write("milk.md", "White.\nWarm.\n")
    exchange(*two)

    notes = {"old.md": "Green.\nBlack.\n", "tea.md": "White.\nWarm.\n"}
    assert laptop.read() == notes == phone.read()


@pytest.mark.parametrize("acts", range(14))
def test_a_file_that_is_renamed_while_it_is_written_stays_one(
    two: tuple[Mirrored, Mirrored], acts: int
) -> None:
    """The daemon does not put another one in its place."""
    laptop, _ = two
    laptop.write("tea.md", "one\n")
    exchange(*two)

    laptop.do(PutBody("tea", "one\n\ntwo\n"))
    callers = []

    def rename() -> None:
        callers.extend(each.name for each in traceback.extract_stack())
        moving("milk.md")(laptop)

    laptop.disturbed(acts, rename)
    exchange(*two)

    # Windows cannot swap names: after the last look, a rename leaves both versions.
    both = {"milk.md": "one\n", "tea.md": "one\n\ntwo\n"}
    is_late = platform.NAME == "windows" and {"place", "mark"} <= set(callers)
    assert laptop.read() == (both if is_late else {"milk.md": "one\n\ntwo\n"})


@pytest.mark.parametrize(
    ("note", "label", "after"),
    [
        ({"a/tea.md": "# Tea\n\nTea.\n"}, "Milk", {"a/tea.md": "# Milk\n\nTea.\n"}),
        ({"a/tea.md": "Tea\n===\n"}, "Milk", {"a/tea.md": "Milk\n===\n"}),
        (
            {"a/tea.md": "---\ntitle: Tea\n---\n# Hot\n"},
            "Milk",
            {"a/tea.md": "---\ntitle: Milk\n---\n# Hot\n"},
        ),
        ({"a/tea.md": "Green.\n"}, "Hot milk", {"a/Hot milk.md": "Green.\n"}),
        (
            {"a/tea.md": "Green.\n"},
            "What?",
            {"a/tea.md": "---\ntitle: What?\n---\nGreen.\n"},
        ),
    ],
)
def test_a_new_label_stands_where_the_old_one_did(
    two: tuple[Mirrored, Mirrored],
    note: dict[str, str],
    label: str,
    after: dict[str, str],
) -> None:
    """In the properties, the heading, or the name of the file, whatever gave it."""
    laptop, phone = two
    for path, text in note.items():
        laptop.write(path, text)
    exchange(*two)
    phone.do(PatchNode("a/tea", label=label))
    exchange(*two)
    assert phone.read() == after == laptop.read()

    (path,) = after
    laptop.write(path, after[path] + "More.\n")
    exchange(*two)
    assert phone.read() == {path: after[path] + "More.\n"}
    assert laptop.labels() == {"a/tea": label} == phone.labels()


@pytest.mark.parametrize(
    ("before", "top"),
    [("# Report\n", ""), ("Words.\n", "# Report\n"), ("# Old\n", "# Report\n")],
)
def test_a_label_that_arrives_before_its_text_changes_nothing(
    two: tuple[Mirrored, Mirrored], before: str, top: str
) -> None:
    """A long text takes several envelopes, and the first has its label."""
    laptop, phone = two
    laptop.write("Draft.md", before)
    exchange(*two)
    words = random.Random(1).randbytes(700_000).hex(" ", 4)
    laptop.write("Draft.md", text := f"{top}\n{words}\n\n{before * (not top)}")
    laptop.settle()
    laptop.replica.seal()
    own = len(phone.device.envelopes())

    for envelope in laptop.device.envelopes():
        deliver(envelope, phone.device)
        phone.settle()
        assert [*phone.read()] == ["Draft.md"]
    exchange(*two)

    assert len(phone.device.envelopes()) == own
    assert laptop.read() == {"Draft.md": text} == phone.read()


@pytest.mark.parametrize("cutter", [0, 1])
@pytest.mark.parametrize(
    ("base", "saved"),
    [
        ("# Paint\n\nBuy it on Monday.\n\n## Costs\n", "## Costs\n"),
        ("# Paint\n\nBuy it on Monday.\n\n## Costs\n", "# Costs\n"),
    ],
)
def test_a_heading_that_a_merge_keeps_gives_the_label(
    two: tuple[Mirrored, Mirrored], cutter: int, base: str, saved: str
) -> None:
    """The label of the side that cut it changes neither text nor file name."""
    two[0].write("Fence.md", base)
    exchange(*two)
    edited = base.replace("Monday", "Friday")
    for device, text in (two[1 - cutter], edited), (two[cutter], saved):
        device.write("Fence.md", text)
        device.settle()
    exchange(*two)

    assert two[0].read() == two[1].read()
    lines = two[0].read()["Fence.md"].splitlines()
    assert {*lines} <= {*edited.splitlines(), *saved.splitlines()}


def test_a_heading_that_is_edited_here_gives_the_label(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """As it does if it is edited in the file."""
    laptop, phone = two
    laptop.write("tea.md", "# Tea\n")
    exchange(*two)
    phone.do(PutBody("tea", "# Milk\n"))
    exchange(*two)
    assert laptop.read() == {"tea.md": "# Milk\n"} == phone.read()
    assert laptop.labels() == {"tea": "Milk"}


def test_a_tag_stays_while_any_device_uses_it(two: tuple[Mirrored, Mirrored]) -> None:
    """Also if another one removed its last use before it knew; else it goes."""
    laptop, phone = two
    laptop.write("a.md", "#hot\n")
    laptop.write("b.md", "---\nsize: 1\n---\n")
    exchange(*two)
    laptop.write("a.md", "cold\n")
    tagged = "---\nsize: 1\ntags: [hot]\n---\n"
    phone.write("b.md", tagged)
    exchange(*two)
    assert laptop.read() == {"a.md": "cold\n", "b.md": tagged} == phone.read()
    assert laptop.labels()["tag:hot"] == "#hot" == phone.labels()["tag:hot"]

    (phone.folder / "b.md").unlink()
    exchange(*two)
    assert laptop.labels() == {"a": "a"} == phone.labels()
    laptop.do(RestoreNode("b"))
    exchange(*two)
    assert phone.read()["b.md"] == tagged
    assert "tag:hot" in phone.labels()


@pytest.mark.parametrize(
    "renaming",
    [PatchNode("a/tea", label="Hot milk"), RenameNode("a/tea", "a/Hot milk")],
)
def test_links_follow_a_file_that_gets_another_name(
    two: tuple[Mirrored, Mirrored], renaming: PatchNode | RenameNode
) -> None:
    """In texts and properties, but not in code."""
    linking = (
        '---\nup: "[[{0}]]"\n---\n'
        "[[{0}]] [[a/{0}#hot|x]] [x]({1}.md) `[[tea]]` [[b/tea]]"
    )
    laptop, phone = two
    laptop.write("a/tea.md", "Green.\n")
    laptop.write("b/tea.md", "Black.\n")
    laptop.write("a/cup.md", linking.format("tea", "tea"))
    exchange(*two)
    phone.do(renaming)
    exchange(*two)
    assert laptop.read() == phone.read()
    assert laptop.read() == {
        "a/Hot milk.md": "Green.\n",
        "b/tea.md": "Black.\n",
        "a/cup.md": linking.format("Hot milk", "Hot%20milk"),
    }


def test_links_to_other_notes_stay_as_they_are(two: tuple[Mirrored, Mirrored]) -> None:
    """Also one that is still missing and has all letters of the new name."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    laptop.write("cup.md", "[[tea]] [[tea 2026]]")
    exchange(*two)
    phone.do(RenameNode("tea", "tea 2"))
    exchange(*two)
    assert laptop.read() == phone.read()
    assert laptop.read()["cup.md"] == "[[tea 2]] [[tea 2026]]"


def labelling(name: str) -> Callable[[Mirrored], None]:
    """Return what gives the note another label, and so its file another name."""
    return lambda one: one.do(PatchNode("tea", label=name))


def rekeying(name: str) -> Callable[[Mirrored], None]:
    """Return what gives the thought of the note another key."""
    return lambda one: one.do(RenameNode("tea", name))


def relinking(name: str) -> Callable[[Mirrored], None]:
    """Return what gives the file and the links to it another name, as Obsidian does."""

    def move(one: Mirrored) -> None:
        moving(f"{name}.md")(one)
        one.write("cup.md", LINKING.format(name, name.replace(" ", "%20")))

    return move


def only_moving(name: str) -> Callable[[Mirrored], None]:
    """Return what gives the file another name, and leaves the links to it."""
    return moving(f"{name}.md")


@pytest.mark.parametrize("here", [labelling, rekeying, relinking, only_moving])
@pytest.mark.parametrize("there", [labelling, rekeying, relinking])
def test_links_follow_a_note_that_gets_two_names_at_once(
    two: tuple[Mirrored, Mirrored],
    here: Callable[[str], Callable[[Mirrored], None]],
    there: Callable[[str], Callable[[Mirrored], None]],
) -> None:
    """Whichever wins: no link has a mixture of both, or the name that lost."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    laptop.write("cup.md", LINKING.format("tea", "tea"))
    exchange(*two)
    here("Hot milk")(laptop)
    there("Iced oat")(phone)
    exchange(*two)
    found = laptop.read()
    assert found == phone.read()
    (name,) = (path[:-3] for path in found.keys() - {"cup.md"})
    assert name in {"Hot milk", "Iced oat"}
    assert found["cup.md"] == LINKING.format(name, name.replace(" ", "%20"))


@pytest.mark.parametrize("there", [only_moving("Iced oat"), lambda _: None])
def test_links_in_texts_stay_if_only_files_are_moved(
    two: tuple[Mirrored, Mirrored], there: Callable[[Mirrored], None]
) -> None:
    """Who moves a file changes no other note, but the graph knows what they mean."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    laptop.write("cup.md", "A [[tea]].\n")
    exchange(*two)
    only_moving("Hot milk")(laptop)
    there(phone)
    exchange(*two)
    phone.write("cup.md", "A [[tea]] or two.\n")
    exchange(*two)
    assert laptop.read() == phone.read()
    assert laptop.read()["cup.md"] == "A [[tea]] or two.\n"
    assert laptop.labels().keys() == {"cup", "tea"} == phone.labels().keys()
    assert laptop.linked("cup") == {"tea"} == phone.linked("cup")


def test_deletions_follow_both_ways(two: tuple[Mirrored, Mirrored]) -> None:
    """What is restored comes back; who edits wins against who deletes."""
    laptop, phone = two
    for name in ("tea", "milk", "water"):
        laptop.write(f"{name}.md", f"{name}\n")
    exchange(*two)

    (laptop.folder / "tea.md").unlink()
    phone.do(DeleteNode("milk"))
    exchange(*two)
    assert phone.read() == {"water.md": "water\n"} == laptop.read()

    phone.do(RestoreNode("tea"))
    laptop.do(DeleteNode("water"))
    phone.write("water.md", "water\nand ice\n")
    exchange(*two)
    expected = {"tea.md": "tea\n", "water.md": "water\nand ice\n"}
    assert phone.read() == expected == laptop.read()


def test_a_file_is_read_when_it_is_complete(two: tuple[Mirrored, Mirrored]) -> None:
    """A note that is just empty, or that grows, waits; so the graph is never torn."""
    laptop, _ = two
    laptop.write("tea.md", "one\n")
    laptop.settle()
    laptop.write("tea.md", "")
    laptop.cycle.files_changed(["tea.md"])
    laptop.cycle.step()
    laptop.device.monotonic_ms += EMPTIED_MS // 2
    laptop.cycle.step()
    assert laptop.texts() == {"tea": "one\n"}

    laptop.write("tea.md", "one\ntwo\n")
    laptop.settle()
    assert laptop.texts() == {"tea": "one\ntwo\n"}


@pytest.mark.posix("symbolic links")
def test_links_and_hidden_files_are_left_alone(two: tuple[Mirrored, Mirrored]) -> None:
    """Nothing is read or written through a symbolic link, whoever names it."""
    laptop, phone = two
    outside = laptop.folder.parent / "outside"
    outside.mkdir()
    (outside / "secret.md").write_text("secret\n")
    os.symlink(outside, laptop.folder / "linked")
    os.symlink(outside / "secret.md", laptop.folder / "secret.md")
    laptop.write(".obsidian/plan.md", "hidden\n")
    phone.write("linked/secret.md", "from outside\n")
    exchange(*two)

    assert (outside / "secret.md").read_text() == "secret\n"
    assert list(laptop.texts().values()) == ["from outside\n"]


@pytest.mark.parametrize("block", [Path.mkdir, lambda path: path.symlink_to("x")])
@pytest.mark.posix("symbolic links")
def test_a_note_gets_another_name_if_something_else_has_its_own(
    two: tuple[Mirrored, Mirrored], block: Callable[[Path], None]
) -> None:
    """On this device only; and the daemon does not try again and again."""
    laptop, phone = two
    block(laptop.folder / "tea.md")
    phone.write("tea.md", "Green.\n")
    exchange(*two)
    laptop.begin()
    exchange(*two)

    assert [*laptop.read().values()] == ["Green.\n"]
    assert phone.read() == {"tea.md": "Green.\n"}

    (laptop.folder / "tea.md").rename(laptop.folder / "other")
    exchange(*two)
    assert laptop.read() == {"tea.md": "Green.\n"}


def test_a_file_in_place_of_a_folder_stops_no_other_note(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """Only the notes of that folder are missing, and the person is told."""
    laptop, phone = two
    laptop.write("a", "no folder")
    phone.write("a/tea.md", "Green.\n")
    phone.write("milk.md", "Oat.\n")
    exchange(*two)

    assert laptop.read() == {"a": "no folder", "milk.md": "Oat.\n"}
    assert len(laptop.cycle.left_out) == 1

    (laptop.folder / "a").unlink()
    exchange(*two)
    assert laptop.read() == {"a/tea.md": "Green.\n", "milk.md": "Oat.\n"}
    assert laptop.cycle.left_out == {}


@pytest.mark.parametrize(
    ("path", "is_told"),
    [
        ("tea.md", True),
        ("tea.md", False),
        ("tea.sync-conflict-20261223-120000-ABCDEFG.md", False),
    ],
)
def test_a_file_that_is_gone_is_not_named_any_more(
    two: tuple[Mirrored, Mirrored], path: str, *, is_told: bool
) -> None:
    """Whatever was wrong with it, and also if the system tells of its end."""
    laptop, _ = two
    (laptop.folder / path).write_bytes(b"\xff")
    laptop.settle()
    assert list(laptop.cycle.left_out) == [path]

    (laptop.folder / path).unlink()
    if is_told:
        laptop.cycle.files_changed([path])
        laptop.cycle.step()
    else:
        laptop.settle()
    assert laptop.cycle.left_out == {}


def test_thoughts_get_notes_if_wanted(two: tuple[Mirrored, Mirrored]) -> None:
    """Without that a thought that came from no file stays in the encrypted store."""
    laptop, phone = two
    laptop.do(PutNode("tea", "Tea"), PutBody("tea", "Green.\n"))
    exchange(*two)
    assert laptop.read() == phone.read() == {}

    laptop.has_new_thoughts = True
    laptop.begin()
    exchange(*two)
    assert laptop.read().keys() == {"tea.md"} == phone.read().keys()
    assert "Green.\n" in phone.read()["tea.md"]


@pytest.mark.posix("a disk that allows all names")
def test_a_name_that_a_disk_refuses_gets_another_one(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """On this device only; edits there reach the note."""
    laptop, phone = two
    phone.refused = ":"
    phone.begin()
    laptop.write("at 12:30.md", "Tea\n")
    exchange(*two)
    ((path, text),) = phone.read().items()
    assert (":" in path, text) == (False, "Tea\n")
    assert "does not allow the name 'at 12:30.md'" in phone.cycle.remarks[path]

    phone.write(path, "Tea and milk\n")
    exchange(*two)
    assert laptop.read() == {"at 12:30.md": "Tea and milk\n"}


@pytest.mark.parametrize("is_in_graph", [False, True])
@pytest.mark.parametrize("are_deleted", [False, True])
def test_many_notes_gone_at_once_wait_for_an_answer(
    two: tuple[Mirrored, Mirrored], *, is_in_graph: bool, are_deleted: bool
) -> None:
    """On either side; then all are gone on both, or all are back."""
    laptop, _ = two
    for number in range(12):
        laptop.write(f"{number}.md", f"Note {number}\n")
    laptop.settle()
    before = laptop.read()
    if is_in_graph:
        laptop.do(*(DeleteNode(key) for key in laptop.texts()))
    else:
        for path in laptop.folder.iterdir():
            path.unlink()
    laptop.settle()
    assert laptop.cycle.gone is not None
    assert (len(laptop.texts()), len(laptop.read())) == (
        (0, 12) if is_in_graph else (12, 0)
    )

    laptop.cycle.answer(are_deleted=are_deleted)
    laptop.settle()
    assert laptop.read() == ({} if are_deleted else before)
    assert len(laptop.texts()) == (0 if are_deleted else 12)


def test_many_changed_notes_cost_one_reading_of_all_names(
    two: tuple[Mirrored, Mirrored], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Otherwise the work for a folder grows with the square of its notes."""
    laptop, _ = two
    for number in range(8):
        laptop.write(f"{number}.md", "old\n")
    laptop.settle()
    laptop.write("0.md", "a first change\n")
    laptop.settle()

    readings: list[str] = []

    def counted(store: apsw.Connection, source: str) -> list:
        readings.append(source)
        return read_items(store, source)

    monkeypatch.setattr("daemon.notes.imports.changed_notes.read_items", counted)
    for number in range(16):
        laptop.write(f"{number}.md", f"new [[{number + 1}]]\n")
    laptop.settle()
    assert len(readings) <= 1


@pytest.mark.posix("a disk with fine times")
def test_files_that_the_daemon_wrote_are_not_read_again(
    two: tuple[Mirrored, Mirrored], monkeypatch: pytest.MonkeyPatch
) -> None:
    """The system reports them like all others, many thousands for a new folder."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    exchange(*two)

    read: list[str] = []
    monkeypatch.setattr(MortalDisk, "read", lambda _disk, path, _: read.append(path))
    phone.cycle.files_changed(["tea.md"])
    assert phone.cycle.step() is None
    assert read == []


def test_a_note_that_is_deleted_after_a_rename_and_a_kill_stays_away(two) -> None:
    """Another device's rename is no edit that would win over the deletion."""
    laptop, phone = two
    laptop.write("tea.md", "one\n")
    exchange(*two)
    (laptop.folder / "tea.md").rename(laptop.folder / "coffee.md")
    exchange(*two)

    (phone.folder / "coffee.md").unlink()
    phone.begin()
    exchange(*two)

    assert phone.read() == {} == laptop.read()
