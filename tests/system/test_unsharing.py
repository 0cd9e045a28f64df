"""Only a person shares a folder, and one command makes it personal again."""

import shutil

import pytest

from daemon.formats.folder_marker import MARKER_FILE
from daemon.notes.folders.other_spaces import write_marker
from tests.support.daemons import slow_adding_program
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.households import (
    attention,
    files_of,
    household,
    run,
    save,
    share,
    vault,
    wait_calm,
    wait_listed,
    wait_role,
)
from tests.support.daemons.spaces import in_space, new_space
from tests.support.replicas.remains import in_home
from tests.system.test_sharing import personal_items, two_computers

FAMILY = {"family/List.md": "milk\n", "family/Trip.md": "Rome\n", "family/a.png": "a"}


@pytest.fixture
def house():
    with household() as made:
        yield made


def one_computer(house):
    ada = house.first("ada")
    save(ada, FAMILY)
    house.keep_vaults(ada)
    return ada


def test_no_copy_takes_the_place_of_a_shared_folder(house):
    """Neither beside it nor under its name, also if the daemon was off meanwhile."""
    ada = one_computer(house)
    space, family, copy = share(ada), vault(ada) / "family", vault(ada) / "My copy"
    shutil.copytree(family, copy)
    save(ada, {"My copy/Lawyer.md": "private lawyer\n"})
    save(ada, {"family/List.md": "milk\ncheese\n", "family/New.md": "new\n"})
    assert wait_listed(ada, copy) == "attention.marker_stray"

    ada.api.request("POST", f"/v1/sync?space={space}", {"wait": True})
    (family / MARKER_FILE).unlink()  # a scan can see a deletion half done
    assert wait_listed(ada, family) == "notes_folder.unmarked"
    shutil.rmtree(family)
    wait_until(lambda: wait_listed(ada, family) == "notes_folder.absent")
    ada.stop()
    copy.rename(family)
    start(ada)
    assert wait_listed(ada, family) == "notes_folder.replaced"
    assert not in_home(ada.home, "private lawyer", space=space)

    run(ada, "space", "share", family, "--to", space, "--yes")
    wait_calm(ada)
    assert files_of(ada, "family") == {
        "Lawyer.md": "private lawyer\n",
        "List.md": "milk\ncheese\n",
        "New.md": "new\n",
        "Trip.md": "Rome\n",
        "a.png": "a",
    }
    assert in_home(ada.home, "private lawyer", space=space)


def test_a_vault_that_was_copied_whole_goes_on(house):
    """As after a move to another disk: its files have nothing new."""
    ada = one_computer(house)
    space = share(ada)
    ada.stop()
    old = vault(ada).rename(vault(ada).with_name("old"))
    shutil.copytree(old, vault(ada))

    wait_calm(start(ada))
    save(ada, {"family/Later.md": "shared later\n"})
    wait_calm(ada)

    assert in_home(ada.home, "shared later", space=space)


def test_every_marker_without_a_space_is_listed(house):
    """One is left by a kill, one is damaged, and one came on another person's stick."""
    ada = one_computer(house)
    space, root = new_space(ada), vault(ada)
    ada.stop()
    save(ada, {f"damaged/{MARKER_FILE}": "", f"stick/{MARKER_FILE}": "z" * 26})
    save(ada, {f"ignored/{MARKER_FILE}": "", ".fractalityignore": "/ignored/\n"})
    save(ada, {f"{name}/Note.md": name for name in ("damaged", "stick", "ignored")})
    write_marker(root / "family", space)
    start(ada)

    causes = [wait_listed(ada, root / name) for name in ("damaged", "stick", "family")]
    assert causes == [f"attention.marker_{e}" for e in ("damaged", "foreign", "stray")]
    assert len(attention(ada)) == 3

    run(ada, "space", "unshare", root / "damaged")
    (root / "stick" / MARKER_FILE).unlink()
    run(ada, "space", "share", root / "family", "--to", space, "--yes")
    wait_until(lambda: personal_items(ada) == {"damaged/Note.md", "stick/Note.md"})
    wait_calm(ada)
    assert in_home(ada.home, "Rome", space=space)


def test_a_conflict_follows_its_file_out_of_a_space_and_back(house):
    """It can be settled where the file is, and is never listed twice in a space."""
    ada, desk = two_computers(house, {"family/Dose.md": "Give 2.0 ml\n"})
    space, family = share(ada), vault(ada) / "family"
    wait_calm(ada, desk)
    desk.stop()
    save(desk, {"family/Dose.md": "Give 3.0 ml\n"})
    save(ada, {"family/Dose.md": "Give 2.5 ml\n"})
    run(ada, "sync")
    wait_calm(ada, start(desk))

    run(ada, "space", "unshare", family)
    wait_until(lambda: not [*vault(desk).rglob(MARKER_FILE)])
    wait_calm(ada, desk)
    (conflict,) = desk.api.get("/v1/conflicts")["items"]
    assert {conflict["first"], conflict["second"]} == {"Give 2.5 ml\n", "Give 3.0 ml\n"}

    run(ada, "space", "share", family, "--to", space, "--yes")
    wait_calm(ada, desk)
    assert len(in_space(desk, space).get("/v1/conflicts")["items"]) == 1
    assert desk.api.get("/v1/conflicts")["items"] == []


@pytest.mark.parametrize("act", ["share", "restart", "unshare"])
def test_a_stale_save_keeps_a_line_from_before_a_change_of_space(house, act):
    """The editors of both computers have not reloaded a line from the web app."""
    first = "Book the train.\nPack the tent.\nBuy a map.\n"
    computers = two_computers(house, {f"family/{e}.md": f"{e}\n{first}" for e in "AB"})
    ada, desk = computers
    api = in_space(ada, share(ada)) if act == "unshare" else ada.api
    wait_calm(ada, desk)
    for node in api.get("/v1/nodes?type=note")["items"]:
        edits = {"edits": [{"op": "append", "text": "Call the farm."}]}
        api.request("POST", node_path(node["key"], "/edits"), edits)
    wait_until(lambda: all("farm" in e for e in files_of(desk, "family").values()))
    wait_calm(ada, desk)

    if act == "unshare":
        run(ada, "space", "unshare", vault(ada) / "family")
        wait_until(lambda: not [*vault(desk).rglob(MARKER_FILE)])
    else:
        share(ada)
        wait_until(lambda: [*vault(desk).rglob(MARKER_FILE)])
    wait_calm(ada, desk)
    for one, name in zip(computers, "AB", strict=True):
        if act == "restart":
            one.stop()
        save(one, {f"family/{name}.md": f"{name}\nFor May.\n{first}"})
        if act == "restart":
            start(one)

    wait_until(lambda: all("May" in e for e in files_of(desk, "family").values()))
    wait_calm(ada, desk)
    assert all("farm" in each for each in files_of(ada, "family").values())


@pytest.mark.parametrize("is_swap_first", [True, False])
@pytest.mark.parametrize("act", ["share", "unshare"])
def test_a_stale_save_follows_a_swapped_name_across_a_change_of_space(
    house, act, is_swap_first
):
    """The editor has seen neither a line from the web app nor the new names."""
    trip = "Book the train.\nPack the tent.\nBuy a map.\nWater the plants.\n"
    cake = "Melt the butter.\nBeat three eggs.\nBake for an hour.\n"
    ada, desk = two_computers(house, {"family/A.md": trip, "family/B.md": cake})
    api = in_space(ada, share(ada)) if act == "unshare" else ada.api
    wait_calm(ada, desk)
    family = vault(ada) / "family"
    key = min(each["key"] for each in api.get("/v1/nodes?type=note")["items"])
    edits = {"edits": [{"op": "append", "text": "Call the farm."}]}
    api.request("POST", node_path(key, "/edits"), edits)
    wait_until(lambda: "farm" in files_of(desk)["family/A.md"])
    wait_calm(ada, desk)

    def swap():
        for old, new in ("AC", "BA", "CB"):
            (family / f"{old}.md").rename(family / f"{new}.md")
        wait_until(lambda: "farm" in files_of(desk).get("family/B.md", ""))

    def change_space():
        if act == "unshare":
            run(ada, "space", "unshare", family)
        else:
            share(ada)
        wait_until(lambda: any(vault(desk).rglob(MARKER_FILE)) == (act == "share"))

    for step in (swap, change_space) if is_swap_first else (change_space, swap):
        step()
        wait_calm(ada, desk)
    save(desk, {"family/A.md": f"For May.\n{trip}"})

    wait_until(lambda: "May" in str(files_of(ada)))
    wait_calm(ada, desk)
    files = files_of(ada, "family")
    assert files.keys() == {"A.md", "B.md"}
    assert files["A.md"] == cake
    assert files["B.md"].split() == f"For May. {trip} Call the farm.".split()


def test_a_save_of_a_note_that_left_before_an_unsharing_replaces_no_other(house):
    """Only the former space knows that the path was another note's."""
    trip, cake = "Book the train.\nPack the tent.\n", "Melt it.\nBeat three eggs.\n"
    ada, desk = two_computers(house, {"family/A.md": trip, "family/B.md": cake})
    share(ada)
    wait_calm(ada, desk)
    for old, new in (("family/A.md", "Trip.md"), ("family/B.md", "family/A.md")):
        (vault(ada) / old).rename(vault(ada) / new)
        wait_calm(ada, desk)
    run(ada, "space", "unshare", vault(ada) / "family")
    wait_until(lambda: not any(vault(desk).rglob(MARKER_FILE)))
    wait_calm(ada, desk)

    save(desk, {"family/A.md": f"For May.\n{trip}"})

    wait_until(lambda: "May" in str(files_of(ada)))
    wait_calm(ada, desk)
    assert files_of(ada)["family/A.md"] == cake


def test_a_repeated_stale_save_keeps_a_line_from_before_a_sharing(house):
    """The personal note's past must not hide that the save was merged before."""
    first = "Book the train.\nPack the tent.\nBuy a map.\n"
    ada, desk = two_computers(house, {"family/A.md": first})
    edits = {"edits": [{"op": "append", "text": "Call the farm."}]}
    ada.api.request("POST", node_path("family/A", "/edits"), edits)
    wait_until(lambda: "farm" in files_of(desk)["family/A.md"])
    share(ada)
    wait_calm(ada, desk)

    for _ in range(2):
        save(ada, {"family/A.md": f"For May.\n{first}"})
        wait_until(lambda: "farm" in files_of(ada)["family/A.md"])
        wait_calm(ada, desk)
    assert "For May." in files_of(desk)["family/A.md"]


def test_unsharing_reaches_a_computer_that_was_off(house):
    """Each file keeps its identity and its last agreed text, also when shared again."""
    lines = "{} ml\n\nof syrup\n\nat {}\n".format
    files = FAMILY | {
        f"family/{e}.md": f"{e}\n" for e in ("Old", "Gone", "Moved", "Done")
    }
    files["family/Dose.md"] = lines("2.0", "night")
    ada, desk = two_computers(house, files)
    space, family = share(ada), vault(ada) / "family"
    wait_calm(ada, desk)
    desk.stop()
    copies = ada.api.get("/v1/nodes", trash="true")["items"]
    run(ada, "erase", *(each["key"] for each in copies), "--yes")
    (family / "Old.md").unlink()
    save(ada, {"family/Trip.md": "Paris\n", "family/a.png": "b"})
    run(ada, "sync")
    unseen = {"family/Desk.md": "desk\n", "family/Dose.md": lines("2.0", "noon")}
    (vault(desk) / "family" / "Done.md").unlink()
    save(desk, unseen | {"family/Moved.md": "Moved\nand edited\n"})

    ada.stop()
    run(start(ada), "space", "unshare", family)
    later = {"family/Gift.md": "private gift\n", "family/List.md": "private wine\n"}
    save(ada, later | {"family/Dose.md": lines("2.5", "night")})
    (family / "Gone.md").unlink()
    (family / "Moved.md").rename(vault(ada) / "Moved.md")
    run(ada, "sync")
    wait_calm(ada, start(desk))

    expected = unseen | later | {"family/Dose.md": lines("2.5", "noon")}
    expected |= {"family/Trip.md": "Paris\n", "family/a.png": "b"}
    expected |= {"Moved.md": "Moved\nand edited\n"}
    for each in (ada, desk):
        assert files_of(each) == expected
        assert personal_items(each) == {*expected}
        assert not in_home(each.home, "private gift", "private wine", space=space)
        assert {entry["kind"] for entry in attention(each)} <= {"erasure"}
        assert not [*vault(each).rglob(MARKER_FILE)]

    run(desk, "space", "share", vault(desk) / "family", "--to", space, "--yes")
    wait_until((family / MARKER_FILE).exists)
    wait_calm(ada, desk)
    assert files_of(ada) == files_of(desk)
    assert expected.items() <= files_of(ada).items()
    assert personal_items(desk) == {"Moved.md"}
    assert in_space(ada, space).get("/v1/conflicts")["items"] == []
    assert len(in_space(ada, space).get("/v1/places")["vaults"]) == 1


def test_a_leftover_comes_back_only_without_new_files(house):
    """The desk leaves the space, and follows again."""
    ada, desk = two_computers(house, FAMILY)
    space, family = share(ada), vault(desk) / "family"
    wait_calm(ada, desk)
    assert "space unshare" in run(desk, "space", "leave", space, "--yes")
    assert wait_listed(desk, family) == "attention.marker_stray"
    save(desk, {"family/Mine.md": "private note\n"})

    run(desk, "space", "follow", space)
    wait_role(desk, space, "admin")
    wait_until(lambda: [e["subject"] for e in attention(desk)] == [str(family)])
    assert not in_home(desk.home, "private note", space=space)

    (family / "Mine.md").unlink()
    run(desk, "folder", "pause", vault(desk))  # else it looks again in 30 seconds
    run(desk, "folder", "resume", vault(desk))
    wait_calm(ada, desk)
    assert files_of(desk) == FAMILY


def test_a_personal_folder_takes_the_former_name_at_once(house):
    """Both happen while the daemon is off, and the desk is on."""
    ada, desk = two_computers(house, FAMILY)
    share(ada)
    wait_calm(ada, desk)
    ada.stop()
    (vault(ada) / "family").rename(vault(ada) / "Home")
    save(ada, {"family/Mother.md": "mine\n"})

    wait_calm(start(ada), desk)

    renamed = {at.replace("family", "Home"): text for at, text in FAMILY.items()}
    assert files_of(ada) == files_of(desk) == renamed | {"family/Mother.md": "mine\n"}


def back_up_and_lose_home(house, desk):
    run(desk, "backup", house.folder / "backup")
    desk.kill()
    desk.home.rename(house.folder / "lost")


def restore_and_resume(house, desk, space):
    words = "restore", house.folder / "backup", "--key-file"
    run(desk, *words, typed=house.words["ada"])
    start(desk)
    run(desk, "sync", "--resume")
    run(desk, "sync", "--resume", "--space", space)
    run(desk, "folder", "resume", vault(desk))


@pytest.mark.parametrize("is_copy", [False, True])
def test_a_restored_folder_follows_a_rename_by_another_computer(house, is_copy):
    """A note that only the lost home knew syncs. A copy of the folder is a leftover."""
    ada, desk = two_computers(house, FAMILY)
    space = share(ada)
    wait_calm(ada, desk)
    back_up_and_lose_home(house, desk)
    save(desk, {"family/New.md": "new\n"})
    if is_copy:
        aside = (vault(desk) / "family").rename(house.folder / "aside")
        shutil.copytree(aside, vault(desk) / "family")
    (vault(ada) / "family").rename(vault(ada) / "Home")
    wait_until(lambda: "Home" in str(in_space(ada, space).get("/v1/notes-folders")))

    restore_and_resume(house, desk, space)

    wait_until(lambda: files_of(desk, "Home").keys() >= {"List.md"})
    if is_copy:
        assert wait_listed(desk, vault(desk) / "family") == "attention.marker_stray"
    else:
        wait_until(lambda: "New.md" in files_of(ada, "Home"))
        assert not (vault(desk) / "family").exists()


@pytest.mark.parametrize("new", [{}, {"family/New.md": "new\n"}], ids=["same", "new"])
def test_a_restored_folder_is_found_under_a_new_name(house, new):
    """It is not written again. Its patterns hold, and a new note needs consent."""
    ada, desk = two_computers(house, FAMILY)
    space = share(ada)
    wait_calm(ada, desk)
    back_up_and_lose_home(house, desk)
    save(desk, new | {".fractalityignore": "/family/Pin.md\n", "family/Pin.md": "1\n"})
    home = (vault(desk) / "family").rename(vault(desk) / "Home")
    desk.program = slow_adding_program.PROGRAM

    restore_and_resume(house, desk, space)
    if new:
        wait_until(lambda: wait_listed(desk, home) == "notes_folder.was_ignored")
        run(desk, "folder", "resume", home, "--sync-ignored", "--space", space)

    files = {at.replace("family", "Home"): text for at, text in (FAMILY | new).items()}
    wait_until(lambda: files_of(ada) == files)
    wait_until(lambda: files_of(desk) == files | {"Home/Pin.md": "1\n"})
    assert "Pin" not in str(in_space(desk, space).get("/v1/nodes"))


def test_a_restored_folder_can_be_resumed_while_the_daemon_resumes_it(house):
    """The command succeeds, and the folder syncs once."""
    ada, desk = two_computers(house, FAMILY)
    space, family = share(ada), vault(desk) / "family"
    wait_calm(ada, desk)
    back_up_and_lose_home(house, desk)
    desk.program = slow_adding_program.PROGRAM
    restore_and_resume(house, desk, space)
    wait_until(lambda: slow_adding_program.BEGUN in desk.log)

    run(desk, "folder", "resume", family, "--space", space)

    (folder,) = in_space(desk, space).get("/v1/notes-folders")["items"]
    assert (folder["path"], folder["paused"]) == (str(family), False)
