"""Files get new names, and others get their old ones."""

import pytest

from crdt.graph.commands import MergeNode, RestoreNode, TrashMoved
from crdt.graph.origin import moved_to
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from crdt.read_model.origins import item_key
from crdt.replica.erasing.erasures import ScrubState
from crdt.store.erasures import ErasureKind
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.scan.settled_files import SETTLED_MS
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import Mirrored, exchange
from tests.support.replicas.remains import in_device


def rename(one: Mirrored, path: str, to: str) -> None:
    """Give a file another name."""
    (one.folder / path).rename(one.folder / to)


def wait_shortly(one: Mirrored) -> None:
    """Let files settle, but not be gone for so long that they count as deleted."""
    for _ in range(3):
        one.cycle.step()
        one.device.monotonic_ms += SETTLED_MS


def test_notes_that_pass_on_their_names_stay_the_notes_that_they_were(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """The first change that has settled does not count without the others."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    laptop.write("milk.md", "White.\n")
    exchange(*two)

    rename(laptop, "tea.md", "old.md")
    rename(laptop, "milk.md", "tea.md")
    laptop.cycle.look_again()
    wait_shortly(laptop)
    phone.write("milk.md", "White.\nWarm.\n")
    exchange(*two)

    notes = {"old.md": "Green.\n", "tea.md": "White.\nWarm.\n"}
    assert laptop.read() == notes == phone.read()


def test_a_new_note_at_a_renamed_one_s_path_waits_for_the_rename(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """The system may report the new name only after the old one has been read."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    exchange(*two)

    rename(laptop, "tea.md", "old.md")
    (laptop.folder / "tea.md").write_text("Black.\n")
    laptop.cycle.files_reported(["tea.md"])
    wait_shortly(laptop)
    phone.write("tea.md", "Green.\nWarm.\n")
    exchange(*two)

    notes = {"old.md": "Green.\nWarm.\n", "tea.md": "Black.\n"}
    assert laptop.read() == notes == phone.read()


def test_a_renamed_file_in_the_way_of_another_note_stays_the_note_that_it_was(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """The daemon may meet it there before the system has told of its new name."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    exchange(*two)
    phone.write("milk.md", "White.\n")
    phone.settle()
    give(phone.device, laptop.device)

    rename(laptop, "tea.md", "milk.md")
    laptop.cycle.nodes_changed([NodeKey("milk")])
    wait_shortly(laptop)
    phone.write("tea.md", "Green.\nBlack.\n")
    exchange(*two)

    texts = ["Green.\nBlack.\n", "White.\n"]
    assert sorted(laptop.read().values()) == texts == sorted(phone.read().values())


@pytest.mark.parametrize("more", ["", "Cold.\n"])
def test_a_new_file_with_the_former_name_of_a_note_is_another_note(
    two: tuple[Mirrored, Mirrored], more: str
) -> None:
    """What is written elsewhere into the renamed one stays there."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\nBlack.\n")
    exchange(*two)

    rename(laptop, "tea.md", "old.md")
    laptop.cycle.look_again()
    laptop.cycle.step()
    laptop.device.monotonic_ms += SETTLED_MS
    laptop.write("tea.md", "White.\n")
    laptop.write("old.md", f"{more}Green.\nBlack.\n")
    laptop.cycle.look_again()
    wait_shortly(laptop)
    phone.write("tea.md", "Green.\nBlack.\nRed.\n")
    exchange(*two)

    notes = {"old.md": f"{more}Green.\nBlack.\nRed.\n", "tea.md": "White.\n"}
    assert laptop.read() == notes == phone.read()


def test_a_renamed_and_edited_note_may_have_the_name_that_another_one_had(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """Both stay the notes that they were, so an edit elsewhere doubles nothing."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    laptop.write("milk.md", "White.\n")
    exchange(*two)

    rename(laptop, "tea.md", "old.md")
    (laptop.folder / "milk.md").unlink()
    laptop.write("tea.md", "White.\nWarm.\n")
    phone.write("milk.md", "White.\nCold.\n")
    exchange(*two)

    found = {path: sorted(text.split()) for path, text in laptop.read().items()}
    assert found == {"old.md": ["Green."], "tea.md": ["Cold.", "Warm.", "White."]}


def test_a_note_whose_old_text_is_kept_beside_it_has_its_name(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """Some editors rename the old file, and write a new one."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    exchange(*two)
    rename(laptop, "tea.md", "tea.old.md")
    laptop.write("tea.md", "Green.\nBlack.\n")
    exchange(*two)
    assert phone.texts()[NodeKey("tea")] == "Green.\nBlack.\n"


def test_a_new_file_with_the_name_that_a_note_got_elsewhere_is_another_note(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """Also if that note is edited here under its old name. It gets a free number."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    exchange(*two)
    rename(phone, "tea.md", "milk.md")
    phone.settle()
    give(phone.device, laptop.device)

    laptop.write("tea.md", "Green.\nBlack.\n")
    laptop.write("milk.md", "White.\n")
    laptop.write("milk 1.md", "Sour.\n")
    exchange(*two)

    notes = {"milk.md": "Green.\nBlack.\n", "milk 1.md": "Sour.\n"}
    assert laptop.read() == notes | {"milk 2.md": "White.\n"} == phone.read()


def test_a_save_over_the_heir_of_a_name_is_numbered(two) -> None:
    """The editor still shows the deleted note. Its next save goes to the same file."""
    laptop, phone = two
    first = "Book the train.\nPack the tent.\nBuy a map.\n"
    laptop.write("Plan.md", first)
    laptop.write("Draft.md", "Paint the shed.\n")
    exchange(*two)
    (phone.folder / "Plan.md").unlink()
    exchange(*two)
    rename(phone, "Draft.md", "Plan.md")
    exchange(*two)

    for text in (f"{first}Call.\n", f"{first}Call.\nGo.\n"):
        laptop.write("Plan.md", text)
        exchange(*two)
        notes = {"Plan.md": "Paint the shed.\n", "Plan 1.md": text}
        assert laptop.read() == notes == phone.read()


def test_an_edited_note_that_was_merged_elsewhere_is_numbered_meanwhile(two) -> None:
    """Its heir has its path. The device that merged it then moves the edit there."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    laptop.write("milk.md", "White.\n")
    exchange(*two)
    phone.do(MergeNode("tea", "milk"))
    phone.settle()
    rename(phone, "milk.md", "tea.md")
    phone.settle()
    give(phone.device, laptop.device)

    laptop.write("tea.md", "Green.\nBlack.\n")
    laptop.settle()
    assert {*laptop.read()} == {"tea.md", "tea 1.md"}

    exchange(*two)
    assert laptop.read() == phone.read()
    assert ["Black." in each for each in laptop.read().values()] == [True]


def test_many_notes_are_renamed_and_edited_at_once(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """Each stays the thought that it was, as when a script tidies a folder."""
    laptop, _ = two
    for number in range(120):
        laptop.write(f"{number}.md", f"Day\nwalk {number}\ntea {number}\n")
    laptop.settle()
    before = laptop.texts()
    for path, text in laptop.read().items():
        (laptop.folder / path).unlink()
        laptop.write(f"day {path}", f"{text}More.\n")
    laptop.settle()
    assert laptop.texts() == {key: f"{text}More.\n" for key, text in before.items()}


def test_a_new_name_that_is_seen_first_waits_for_the_old_one(two) -> None:
    """News of the system can be late. The note must not be there twice then."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    exchange(*two)
    phone.settle()
    (phone.folder / "tea.md").rename(phone.folder / "milk.md")
    phone.cycle.files_changed(["milk.md"])
    for _ in range(3):
        phone.cycle.step()
        phone.device.monotonic_ms += 100
    laptop.write("tea.md", "Green.\n\nHot.\n")
    exchange(*two)

    assert laptop.read() == phone.read() == {"milk.md": "Green.\n\nHot.\n"}


@pytest.mark.parametrize("count", [2, 3])
def test_an_edit_follows_its_note_when_names_are_swapped(two, count) -> None:
    """One scan sees all renames, and no path is new or gone."""
    laptop, phone = two
    for number in range(count):
        laptop.write(f"{number}.md", f"Card {number}.\n")
    exchange(*two)

    rename(laptop, "0.md", f"{count}.md")
    for number in range(count):
        rename(laptop, f"{number + 1}.md", f"{number}.md")
    phone.write("0.md", "Card 0.\nLearnt.\n")
    exchange(*two)

    notes = {f"{number - 1}.md": f"Card {number}.\n" for number in range(1, count)}
    notes[f"{count - 1}.md"] = "Card 0.\nLearnt.\n"
    assert laptop.read() == notes == phone.read()


@pytest.mark.parametrize("more", ["", "Cold.\n"])
def test_names_are_swapped_before_an_edit_was_read(two, more) -> None:
    """One of the two files has changed, or both."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\nBlack.\n")
    laptop.write("milk.md", "White.\n")
    exchange(*two)

    (laptop.folder / "tea.md").write_bytes(b"Hot.\nGreen.\nBlack.\n")
    (laptop.folder / "milk.md").write_bytes(f"White.\n{more}".encode())
    for old, new in (("tea", "cup"), ("milk", "tea"), ("cup", "milk")):
        rename(laptop, f"{old}.md", f"{new}.md")
    phone.write("tea.md", "Green.\nBlack.\nRed.\n")
    exchange(*two)

    notes = {"milk.md": "Hot.\nGreen.\nBlack.\nRed.\n", "tea.md": f"White.\n{more}"}
    assert laptop.read() == notes == phone.read()


def test_names_that_another_device_swapped_are_swapped_back(two) -> None:
    """Neither file is taken for a late save under its former name."""
    notes = {"tea.md": "Green.\n", "milk.md": "White.\n"}
    for each in notes.items():
        two[0].write(*each)
    exchange(*two)

    for one in two:
        for old, new in (("tea", "cup"), ("milk", "tea"), ("cup", "milk")):
            rename(one, f"{old}.md", f"{new}.md")
        exchange(*two)

    assert two[0].read() == notes == two[1].read()


def test_a_file_that_gets_its_name_back_is_no_late_save(two) -> None:
    """The other file is rewritten meanwhile, so its text does not show the swap."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    laptop.write("milk.md", "White.\n")
    for one in two:
        exchange(*two)
        for old, new in (("tea", "cup"), ("milk", "tea"), ("cup", "milk")):
            rename(one, f"{old}.md", f"{new}.md")
    phone.write("milk.md", "From oats.\n")
    exchange(*two)

    assert laptop.read() == {"tea.md": "Green.\n", "milk.md": "From oats.\n"}


def test_a_save_under_a_former_name_deletes_no_line_unseen_after_a_restore(two) -> None:
    """A restored computer may have only the last version of a note."""
    laptop, first = two[0], "Book the train.\nPack the tent.\nBuy a map.\n"
    for text in (first, f"{first}Call the farm.\n"):
        laptop.write("Plan.md", text)
        exchange(*two)
    laptop.replica.write_store(lambda store: store.execute("DELETE FROM node_past"))
    laptop.settings = {"backup_ms": 1, "added_ms": laptop.device.now_ms}
    laptop.begin()
    rename(two[1], "Plan.md", "Trip.md")
    exchange(*two)

    laptop.write("Plan.md", f"For May.\n{first}")
    laptop.settle()
    assert laptop.read() == {"Trip.md": f"For May.\n{first}"}
    assert any("farm" in str(each) for each in laptop.conflicts())


TEMPLATES = {
    "headings": ("---\ntype: plant\n---\n## Name\n{}\n## Care\n## Uses\n", 0),
    "lines that other notes have": ("{}\n- [ ] water\n- [ ] cut\n- [ ] feed\n", 2),
}


@pytest.mark.parametrize("is_deleted", [False, True])
@pytest.mark.parametrize("kind", TEMPLATES)
def test_a_template_is_no_evidence_of_a_rename(two, kind, is_deleted) -> None:
    """A note is deleted, or filed away, and another is made from its template."""
    (laptop, phone), (template, others) = two, TEMPLATES[kind]
    for name in ("Mint", "Sage", "Dill")[: 1 + others]:
        laptop.write(f"{name}.md", template.format(name))
    exchange(*two)

    if is_deleted:
        (laptop.folder / "Mint.md").unlink()
    else:
        rename(laptop, "Mint.md", "Old.md")
    new = "Foxglove.md" if is_deleted else "Mint.md"
    laptop.write(new, template.format("Foxglove"))
    phone.write("Mint.md", edited := template.format("Mint") + "Good as a tea.\n")
    exchange(*two)

    assert laptop.read() == phone.read()
    assert laptop.read()[new] == template.format("Foxglove")
    assert edited in laptop.read().values()


@pytest.fixture
def barn(two):
    for name in ("Hay.md", "Ticks.md", "ticks.png"):
        two[0].write(f"Barn/{name}", f"About {name}\n")
    exchange(*two)
    return two


@pytest.mark.parametrize("is_read_first", [False, True])
@pytest.mark.parametrize("name", ["Ticks.md", "ticks.png"])
def test_renaming_a_folder_brings_no_deleted_file_back(barn, name, is_read_first):
    """Whether the daemon first reads the deletion, or first hears of the renames."""
    laptop, phone = barn
    for old, new in (("Barn", "Shed"), ("Shed", "Stable")):
        rename(phone, old, new)
        phone.settle()
    (laptop.folder / "Barn" / name).unlink()
    if is_read_first:
        laptop.settle()
    give(phone.device, laptop.device)
    exchange(*barn)

    left = {"Stable/Hay.md", "Stable/Ticks.md", "Stable/ticks.png"} - {f"Stable/{name}"}
    assert laptop.read().keys() == left == phone.read().keys()


@pytest.mark.parametrize("edit", ["", "More.\n"])
def test_a_new_link_target_brings_no_deleted_note_back(barn, edit):
    """The other device gives the note an edge. An edit still wins."""
    laptop, phone = barn
    laptop.write("Plan.md", "See [[Loft]].\n")
    exchange(*barn)
    (laptop.folder / "Plan.md").unlink()
    laptop.settle()
    phone.write("Up/Loft.md", "Dry.\n")
    if edit:
        phone.write("Plan.md", f"See [[Loft]].\n{edit}")
    phone.settle()
    assert phone.replica.index.sources("Up/Loft")

    exchange(*barn)

    assert [("Plan.md" in each.read()) for each in barn] == [bool(edit)] * 2


def erase(one: Mirrored, item: str) -> None:
    """Erase a file's node, and scrub the store."""
    key = one.replica.read_store(lambda store: item_key(store, "notes", item))
    one.replica.erasures.erase([key], ErasureKind.NODE, one.device.now_ms)
    scrub(one)


def scrub(one: Mirrored) -> None:
    while one.replica.erasures.step(one.device.now_ms) is ScrubState.WORKING:
        pass


@pytest.mark.parametrize("name", ["Ticks.md", "ticks.png"])
def test_renaming_a_folder_brings_no_erased_file_back(barn, name):
    """The other device scrubs it too, without a question."""
    laptop, phone = barn
    laptop.write(
        "Barn/Ticks.md", "---\ntype: xylophone\n---\nIn [[Hay]]: ![[ticks.png]]\n"
    )
    exchange(*barn)
    for old, new in (("Barn", "Shed"), ("Shed", "Stable")):
        rename(phone, old, new)
        phone.settle()
    erase(laptop, f"Barn/{name}")
    exchange(*barn)

    left = {"Stable/Hay.md", "Stable/Ticks.md", "Stable/ticks.png"} - {f"Stable/{name}"}
    assert laptop.read().keys() == left == phone.read().keys()
    (pending,) = phone.replica.erasures.pending(phone.device.now_ms)
    assert pending.waits_for is None
    scrub(laptop)
    assert name != "Ticks.md" or not in_device(laptop.device, "xylophone")


@pytest.mark.parametrize(
    ("front", "line"), [("", "More.\n"), ("---\n# More.\n---\n", "")]
)
def test_an_edit_in_a_renamed_folder_outlives_an_erasure(barn, front, line):
    """Only what was edited returns."""
    laptop, phone = barn
    phone.write("Barn/Ticks.md", f"{front}About Ticks.md\n{line}")
    phone.settle()
    rename(phone, "Barn", "Stable")
    phone.settle()
    erase(laptop, "Barn/Ticks.md")
    exchange(*barn)

    assert laptop.read() == phone.read()
    assert laptop.read()["Stable/Ticks.md"] == front + line


@pytest.mark.parametrize("act", ["edit", "move", "rename", "restore"])
def test_any_other_act_beside_the_folders_rename_keeps_the_note(barn, act):
    """It wins over the concurrent deletion, or follows it."""
    laptop, phone = barn
    (laptop.folder / "Barn/Ticks.md").unlink()
    laptop.settle()
    if act == "restore":
        exchange(*barn)
        phone.do(RestoreNode("Barn/Ticks"))
    elif act == "edit":
        phone.write("Barn/Ticks.md", "About Ticks.md\nMore.\n")
    else:
        (phone.folder / "Barn/Keep").mkdir()
        to = "Barn/Keep/Ticks.md" if act == "move" else "Barn/Mites.md"
        rename(phone, "Barn/Ticks.md", to)
    phone.settle()
    rename(phone, "Barn", "Stable")
    exchange(*barn)

    assert laptop.read() == phone.read()
    assert "About Ticks.md" in str(laptop.read())


@pytest.mark.parametrize("order", [1, -1])
def test_a_rename_that_arrives_after_the_plan_is_not_overwritten(
    barn, order, monkeypatch
):
    """It may be the folder's rename, or the note's."""
    acts = (("Barn", "Stable"), ("Barn/Ticks.md", "Barn/Mites.md"))[::order]
    one, other = barn
    rename(other, *acts[0])
    other.settle()
    rename(one, *acts[1])
    rename_nodes = FolderGraph.rename

    def after_arrival(*arguments):
        give(other.device, one.device)
        rename_nodes(*arguments)

    monkeypatch.setattr(FolderGraph, "rename", after_arrival)
    exchange(*barn)

    paths = {"Stable/Hay.md", "Stable/Mites.md", "Stable/ticks.png"}
    assert one.read().keys() == paths == other.read().keys()


@pytest.mark.parametrize("is_read_first", [False, True])
@pytest.mark.parametrize("order", [1, -1])
def test_the_renames_of_two_nested_folders_both_hold(two, order, is_read_first):
    """Whichever device's path wins, and whichever change a daemon learns first."""
    one, other = two[::order]
    one.write("Farm/Barn/Hay.md", "Dry.\n")
    exchange(*two)
    rename(other, "Farm", "Ranch")
    other.settle()
    rename(one, "Farm/Barn", "Farm/Stable")
    if is_read_first:
        one.settle()
    give(other.device, one.device)
    exchange(*two)

    assert one.read().keys() == {"Ranch/Stable/Hay.md"} == other.read().keys()


@pytest.mark.parametrize("is_read_first", [False, True])
@pytest.mark.parametrize("order", [1, -1])
def test_a_rename_survives_the_rename_of_its_folder(barn, order, is_read_first):
    """Whichever device's path wins, and whichever change a daemon learns first."""
    one, other = barn[::order]
    rename(other, "Barn", "Stable")
    other.settle()
    rename(one, "Barn/Ticks.md", "Barn/Mites.md")
    if is_read_first:
        one.settle()
    give(other.device, one.device)
    exchange(*barn)

    paths = {"Stable/Hay.md", "Stable/Mites.md", "Stable/ticks.png"}
    assert one.read().keys() == paths == other.read().keys()


@pytest.mark.parametrize("path", ["tea.md", "tea.png"])
def test_no_file_gets_the_key_of_one_that_has_left(
    two: tuple[Mirrored, Mirrored], path: str
) -> None:
    """Not even the same file, when it comes back: late changes still go to that key."""
    laptop, _ = two
    laptop.write(path, "Green.\n")
    laptop.settle()
    left = laptop.cycle.baseline.paths[path]
    laptop.do(TrashMoved(left, "family"))
    laptop.settle()

    laptop.write(path, "Green.\n")
    laptop.settle()

    assert laptop.cycle.baseline.paths[path] != left
    assert moved_to(any_node(laptop.replica, left)) == "family"


def test_an_unread_edit_stays_with_its_note_when_another_takes_the_path(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """The note returns beside the new one, and the two texts do not mix."""
    laptop, phone = two
    laptop.write("tea.md", "Green.\n")
    exchange(*two)
    laptop.do(TrashMoved(NodeKey("tea"), "family"))
    laptop.settle()
    laptop.write("tea.md", "Black.\n")
    laptop.settle()

    phone.write("tea.md", "Green.\nWarm.\n")
    give(laptop.device, phone.device)
    exchange(*two)

    notes = {"tea.md": "Black.\n", "tea 1.md": "Green.\nWarm.\n"}
    assert laptop.read() == notes == phone.read()


def test_an_old_text_of_a_note_that_came_back_is_an_edit_of_it(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """As after `git stash`. It is no save of the node that the note had before."""
    laptop, _ = two
    old, new = ("".join(f"{e} {n}.\n" for n in range(4)) for e in ("Green", "Black"))
    for text in (old, new):
        laptop.write("tea.md", text)
        laptop.settle()
    laptop.do(TrashMoved(NodeKey("tea"), "family"))
    laptop.settle()
    laptop.write("tea.md", new)
    laptop.settle()

    laptop.write("tea.md", old)
    laptop.settle()

    assert laptop.read() == {"tea.md": old}
