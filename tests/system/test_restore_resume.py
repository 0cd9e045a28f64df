"""One request resumes all that a restore has paused."""

import shutil
from functools import partial

import pytest

from daemon.formats.folder_marker import MARKER_FILE
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import peer_port, start
from tests.support.daemons.households import (
    attention,
    files_of,
    household,
    join_with_folder,
    run,
    save,
    share,
    vault,
    wait_calm,
)
from tests.support.daemons.spaces import in_space

FILES = {"Diary.md": "Private.\n", "family/Roof.md": "400.\n", "family/plan.txt": "A."}


@pytest.fixture
def house():
    with household() as made:
        yield made


@pytest.fixture
def lost(house):
    """A computer with a vault and a shared folder in it."""
    ada = house.first("ada")
    save(ada, FILES)
    house.keep_vaults(ada)
    wait_calm(ada)
    share(ada)
    wait_calm(ada)
    return ada


def restored(house, lost):
    run(lost, "backup", "--with-attachments", house.folder / "backup")
    lost.stop()
    return house.regained("new", lost.home.name, "restore", house.folder / "backup")


def resume(daemon, places=()):
    named = {str(old): new and str(new) for old, new in dict(places).items()}
    return daemon.api.request("POST", "/v1/restore/resume", {"places": named}).document


def apis(daemon):
    return [in_space(daemon, e["id"]) for e in daemon.api.get("/v1/spaces")["items"]]


def of_spaces(daemon, route, field):
    return [sorted(e[field] for e in api.get(route)["items"]) for api in apis(daemon)]


def paused(daemon):
    return [each for each in attention(daemon) if each["after_restore"]]


def check_whole(daemon, place):
    """All notes are there once, in their spaces and in the vault of `place`."""
    assert paused(daemon) == []
    paths = of_spaces(daemon, "/v1/notes-folders", "path")
    assert paths == [[str(vault(place))], [str(vault(place) / "family")]]
    wait_until(lambda: files_of(place) == FILES)
    wait_until(
        lambda: of_spaces(daemon, "/v1/notes-folders", "in_step") == [[True]] * 2
    )
    assert of_spaces(daemon, "/v1/nodes", "label") == [["Diary"], ["Roof", "plan.txt"]]


def test_missing_folders_are_asked_for_before_anything_resumes(house, lost):
    """Each is listed once, and a shared folder follows its vault."""
    stick, cloud, daily = (house.folder / e for e in ("stick", "cloud", "daily"))
    for each in (stick, cloud, daily):
        each.mkdir()
    run(lost, "relay", "add", stick, "--all-spaces")
    for flags in ((), ("--space", "family")):
        run(lost, "relay", "add", cloud, *flags)
    run(lost, "backup", "--schedule", daily)
    new = restored(house, lost)
    for each in (stick, cloud, daily, vault(lost)):
        shutil.rmtree(each)
    wait_until(lambda: len(paused(new)) == 5)

    assert [(each["kind"], each["path"]) for each in resume(new)["missing"]] == [
        ("notes_folder", str(vault(lost))),
        ("shared_folder", str(stick)),
        ("shared_folder", str(cloud)),
        ("backup_schedule", str(daily)),
    ]
    other = house.folder / "other" / "stick"
    places = {vault(lost): vault(new), stick: other, cloud: None}
    assert len(resume(new, places)["missing"]) == 1
    assert resume(new, places | {daily: "relative"})["status"] == 422
    assert len(paused(new)) == 5
    for _ in range(2):
        assert resume(new, places | {daily: daily}) == {"missing": []}
    check_whole(new, new)
    assert of_spaces(new, "/v1/folders", "path") == [[str(other)]] * 2
    assert new.api.get("/v1/backup/schedule")["folder"] == str(daily)


@pytest.mark.parametrize("fate", ["kept", "deleted", "emptied", "moved", "copied"])
def test_no_place_of_a_vault_loses_or_doubles_a_note(house, lost, fate):
    """Missing files are written anew, and copies are recognised."""
    new = restored(house, lost)
    place = new if fate in ("moved", "copied") else lost
    if fate == "deleted":
        shutil.rmtree(vault(lost).parent)
    elif fate == "emptied":
        for name in FILES:
            (vault(lost) / name).unlink()
    elif fate != "kept":
        vault(new).rmdir()
        (shutil.move if fate == "moved" else shutil.copytree)(vault(lost), vault(new))

    assert resume(new, {vault(lost): vault(place)}) == {"missing": []}
    check_whole(new, place)


def test_a_wrong_place_is_refused_and_can_be_corrected(house, lost):
    """It would double the notes, share a new file, or share a folder again."""
    new = restored(house, lost)
    shutil.copytree(vault(lost), vault(new), dirs_exist_ok=True)
    places, family = {vault(lost): vault(new)}, vault(new) / "family"
    save(new, {"family/Salary.md": "Ask for more.\n"})

    assert (
        resume(new, {vault(lost): vault(new).parent})["code"] == "restore.other_notes"
    )
    assert resume(new, places)["code"] == "restore.unshared_files"
    (family / "Salary.md").unlink()
    (family / MARKER_FILE).unlink()
    assert resume(new, places)["code"] == "restore.unshared_files"
    family.rename(house.folder / "aside")
    assert resume(new, places) == {"missing": []}
    check_whole(new, new)


def test_a_member_gets_the_files_while_the_admin_is_away(house, lost):
    """The new device is not admitted yet."""
    bob, space = house.first("bob"), apis(lost)[1].space_id
    save(bob, {"Diary.md": FILES["Diary.md"]})
    house.keep_vaults(bob)
    join_with_folder(lost, space, bob)
    wait_calm(lost, bob)
    lost.stop()
    run(bob, "circle", "found", "choir")
    new = restored(house, bob)
    wait_until(lambda: "circle" in {each["kind"] for each in paused(new)})
    wait_until(lambda: all(each["after_restore"] for each in attention(new)))

    assert resume(new, {vault(bob): vault(new)}) == {"missing": []}
    check_whole(new, new)


def test_a_vault_that_is_given_up_keeps_its_notes(house, lost):
    """Its shared folder is given up with it."""
    new = restored(house, lost)

    assert resume(new, {vault(lost): None}) == {"missing": []}
    assert of_spaces(new, "/v1/notes-folders", "path") == [[], []]
    assert of_spaces(new, "/v1/nodes", "label") == [["Diary"], ["Roof", "plan.txt"]]


def test_what_the_person_had_paused_stays_paused(house, lost):
    """That holds for a notes folder and for the sync of a space."""
    run(lost, "folder", "pause", vault(lost))
    run(lost, "sync", "--pause", "--space", "family")
    new = restored(house, lost)

    assert resume(new) == {"missing": []}
    assert of_spaces(new, "/v1/notes-folders", "paused") == [[True], [False]]
    assert [len(each.get("/v1/status")["paused"]) for each in apis(new)] == [0, 1]
    run(new, "folder", "resume", vault(lost))
    check_whole(new, lost)


def test_a_restored_device_enrols_only_when_it_is_resumed(house):
    """Until then, the other computer does not count it."""
    lost = house.first("ada")
    desk = house.further(lost, "desk")
    wait_calm(lost, desk)
    new = restored(house, lost)
    listed = partial(desk.api.get, "/v1/devices")

    run(new, "peers", "--add", f"127.0.0.1:{peer_port(desk)}")

    assert not any(each["online"] for each in new.api.space()["devices"])
    assert len(listed()["items"]) == 2
    resume(new)
    wait_until(lambda: len(listed()["items"]) == 3)


def test_a_restore_does_not_repeat_a_deletion_that_was_undone(house):
    """Of two missing files, only the one that the person deleted there counts."""
    lost = house.first("ada")
    desk = house.further(lost, "desk")
    kept = {"Diary.md": "Private.\n", "Roof.md": "400.\n"}
    save(lost, kept | {"Old.md": "Over.\n"})
    house.keep_vaults(lost, desk)
    wait_calm(lost, desk)
    wait_until(lambda: lost.api.get(node_path("Old"))["sync"]["safe_on"] == 2)
    lost.stop()  # now its store says that it has synced with another device
    run(start(lost), "backup", house.folder / "backup")
    assert desk.api.request("DELETE", node_path("Roof")).status == 204
    wait_until(lambda: "Roof.md" not in files_of(lost))
    lost.stop()
    (vault(lost) / "Old.md").unlink()
    assert desk.api.request("POST", node_path("Roof", "/restore")).status == 200

    new = house.regained("new", "ada", "restore", house.folder / "backup")
    run(new, "peers", "--add", f"127.0.0.1:{peer_port(desk)}")
    assert resume(new) == {"missing": []}

    wait_until(lambda: files_of(lost) == files_of(desk) == kept)
