"""A vault that is moved, or removed and added again, goes on from its ledger."""

import shutil

import pytest

from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import peer_port, start
from tests.support.daemons.households import (
    files_of,
    household,
    run,
    save,
    share,
    vault,
    wait_calm,
    wait_listed,
)

FILES = {
    "Rent.md": "Rent is 700.\n",
    "Idea.md": "An old idea.\n",
    "Draft.md": "Dear bank,\n",
    "Tea.md": "Green.\n",
    "family/Roof.md": "400.\n",
}


@pytest.fixture
def two():
    with household() as house:
        ada = house.first("ada")
        desk = house.further(ada, "desk")
        save(ada, FILES)
        run(ada, "folder", "add", vault(ada), "--with-new-thoughts")
        wait_calm(ada, desk)
        house.keep_vaults(desk)
        wait_until(lambda: files_of(desk) == FILES)
        yield ada, desk


def work_in(folder):
    """Edit, delete and rename; return the files that result."""
    (folder / "Rent.md").write_text("Rent is 750.\n")
    (folder / "family/Roof.md").write_text("450.\n")
    (folder / "Idea.md").unlink()
    (folder / "Draft.md").rename(folder / "Letter.md")
    edited = {"Rent.md": "Rent is 750.\n", "family/Roof.md": "450.\n"}
    return edited | {"Letter.md": FILES["Draft.md"], "Tea.md": FILES["Tea.md"]}


def folders(daemon):
    return daemon.api.get("/v1/notes-folders")["items"]


def test_a_moved_vault_goes_on_with_its_options_and_its_shared_folder(two):
    """The person works in it before naming its new path."""
    ada, desk = two
    share(ada)
    wait_calm(ada, desk)
    wait_until(lambda: files_of(desk) == FILES)
    with ada.standing_still():
        moved = vault(ada).rename(vault(ada).with_name("Renamed"))
    assert wait_listed(ada, vault(ada)) == "notes_folder.absent"
    wanted = work_in(moved)

    run(ada, "folder", "add", moved)

    wait_until(lambda: files_of(desk) == wanted)
    wait_calm(ada, desk)
    assert [(e["path"], e["new_thoughts"]) for e in folders(ada)] == [
        (str(moved), True)
    ]
    assert not ada.api.get("/v1/conflicts")["items"]


@pytest.mark.parametrize("flags", [(), ("--deleted",)])
def test_adding_a_removed_folder_again_deletes_only_on_request(two, flags):
    """Edits and renames count as usual, and nothing is a conflict."""
    ada, desk = two
    run(ada, "folder", "remove", vault(ada))
    assert not folders(ada)
    wanted = work_in(vault(ada)) | ({} if flags else {"Idea.md": FILES["Idea.md"]})

    run(ada, "folder", "add", vault(ada), *flags)

    wait_until(lambda: files_of(desk) == files_of(ada) == wanted)
    assert not ada.api.get("/v1/conflicts")["items"]


@pytest.mark.parametrize("is_read", [False, True])
def test_a_vault_goes_on_after_a_restore_and_on_another_disk(tmp_path, is_read):
    """The desk is off at first, so the folder asks. Only an old text is a conflict.

    Only a file that is untouched proves that the folder is no copy.
    """
    untouched = {"Keys.md": "Under the mat.\n"}
    with household() as house:
        ada = house.first("ada")
        desk = house.further(ada, "desk")
        save(ada, FILES | untouched)
        house.keep_vaults(ada, desk)
        wait_calm(ada, desk)
        run(ada, "backup", house.folder / "backup")
        save(desk, {"Tea.md": "Black.\n", "Rent.md": "Rent is 720.\n"})
        wait_until(lambda: files_of(ada) == files_of(desk))
        wait_calm(ada, desk)
        desk.stop()
        if not is_read:
            ada.kill()
        wanted = work_in(vault(ada)) | untouched
        save(ada, {"Tea.md": FILES["Tea.md"]})
        if is_read:
            wait_until(lambda: "Letter" in str(ada.api.get("/v1/nodes")))
            ada.kill()

        new = house.regained("new", "ada", "restore", house.folder / "backup")
        run(new, "folder", "resume", vault(ada))
        wait_until(lambda: wait_listed(new, vault(ada)) == "notes_folder.behind")
        run(new, "sync", "--resume")
        run(new, "peers", "--add", f"127.0.0.1:{peer_port(start(desk))}")
        wait_until(lambda: files_of(desk) == files_of(ada) == wanted)

        with new.standing_still():
            moved = shutil.copytree(vault(ada), tmp_path / "notes")
            shutil.rmtree(vault(ada))
        (moved / "Rent.md").write_text("Rent is 800.\n")
        (moved / "Tea.md").unlink()
        run(new, "folder", "add", moved)

        wait_until(lambda: files_of(desk) == wanted | {"Rent.md": "Rent is 800.\n"})
        wait_until((moved / "Tea.md").exists)
        assert [each["path"] for each in folders(new)] == [str(moved)]
        conflicts = new.api.get("/v1/conflicts")["items"]
        assert [(e["path"], e["kind"]) for e in conflicts] == [("Tea.md", "stale_save")]


def test_two_vaults_of_one_name_get_different_sources():
    """Each is added while the other computer is off."""
    work = {"Clients.md": "Two.\n", "Tea.md": "For the office.\n", "Bill.md": "9.\n"}
    with household() as house:
        ada = house.first("ada")
        desk = house.further(ada, "desk")
        for one, other, files in ((ada, desk, FILES), (desk, ada, work)):
            other.stop()
            save(one, files)
            run(start(one) if one is desk else one, "folder", "add", vault(one))
            wait_until(lambda one=one: folders(one)[0]["in_step"])
        start(ada)
        wait_until(lambda: folders(desk)[0]["source"] != folders(ada)[0]["source"])
        wait_calm(ada, desk)
        assert (files_of(ada), files_of(desk)) == (FILES, work)


@pytest.mark.parametrize("way", ["copied", "partly moved"])
def test_another_folder_with_some_of_the_files_deletes_nothing(two, way):
    """Not even at the same path, where it may get the same inodes."""
    ada, desk = two
    run(ada, "folder", "remove", vault(ada))
    former = vault(ada).rename(vault(ada).with_name("former"))
    if way == "copied":
        copy = shutil.copytree(former, former.with_name("copy"))
        shutil.rmtree(former)
        shutil.copytree(copy, vault(ada), ignore=lambda *_: ["Idea.md"])
    else:
        vault(ada).mkdir()
        (former / "family").rename(vault(ada) / "family")

    run(ada, "folder", "add", vault(ada), "--source", "notes")

    wait_until(lambda: files_of(ada) == FILES)
    wait_calm(ada, desk)
    assert files_of(desk) == FILES
