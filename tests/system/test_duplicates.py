"""A note that moves have left in two places is named, compared and settled."""

import shutil

import pytest

from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import peer_port
from tests.support.daemons.households import (
    codes,
    files_of,
    household,
    join_with_folder,
    run,
    save,
    share,
    vault,
    wait_calm,
)
from tests.support.daemons.spaces import in_space, new_space
from tests.system.test_late_changes import NOTE, move, pause
from tests.system.test_restore_resume import resume
from tests.system.test_sharing import two_computers

FILES = {"family/List.md": "eggs\n", "Dose.md": NOTE(2)}


def duplicates(daemon):
    return daemon.api.get("/v1/duplicates")["items"]


def settle(daemon, pair, keep):
    sides = {e: {"space": pair[e]["space"], "key": pair[e]["key"]} for e in pair}
    return daemon.api.request("POST", "/v1/duplicates", sides | {"keep": keep}).status


def edit_while_moved_in(house):
    """Return two computers that have `Dose.md`, and a shared one without its edit."""
    ada, desk = two_computers(house, FILES)
    share(ada)
    wait_calm(ada, desk)
    wait_until(lambda: files_of(desk) == FILES)
    pause(desk, is_paused=True)
    move(ada, "Dose.md", "family/Dose.md")
    save(desk, {"Dose.md": NOTE(3)})
    wait_until(
        lambda: b"3 ml" in desk.api.request("GET", "/v1/nodes/Dose/body").content
    )
    assert "attention.edited_while_moved" not in codes(ada)
    pause(desk, is_paused=False)
    both = FILES | {"Dose.md": NOTE(3), "family/Dose.md": NOTE(2)}
    wait_until(lambda: files_of(ada) == files_of(desk) == both)
    wait_until(lambda: duplicates(ada) and duplicates(desk))
    return ada, desk


def test_keeping_both_ends_the_notice_on_every_computer():
    """A second answer, as from another tab, changes nothing."""
    with household() as house:
        ada, desk = edit_while_moved_in(house)
        (pair,) = duplicates(desk)
        assert [pair] == duplicates(ada)
        assert (pair["first"]["text"], pair["second"]["text"]) == (NOTE(2), NOTE(3))
        assert pair["second"]["space"] is None

        assert settle(desk, pair, "both") == 204

        assert settle(desk, pair, "first") == 409
        wait_until(lambda: not duplicates(ada))
        wait_calm(ada, desk)
        assert "attention.edited_while_moved" not in codes(ada) | codes(desk)
        assert {*files_of(ada)} == {*FILES, "family/Dose.md"}


def test_a_member_sees_that_another_has_moved_the_same_note():
    """Only the tag of Bob's moves tells Ada, who took the note out meanwhile."""
    with household() as house:
        ada, bob = house.first("ada"), house.first("bob")
        save(ada, {"family/Dose.md": NOTE(2), "family/List.md": "eggs\n"})
        house.keep_vaults(ada, bob)
        join_with_folder(ada, share(ada), bob)
        wait_until(lambda: "family/Dose.md" in files_of(bob))
        wait_calm(ada, bob)
        pause(bob, is_paused=True)
        move(ada, "family/Dose.md", "Dose.md")
        for path, to in (("family/Dose.md", "."), ("Dose.md", "family/old")):
            body = {"paths": [str(vault(bob) / path)], "to": str(vault(bob) / to)}
            assert bob.api.request("POST", "/v1/spaces/move", body).status == 200
        pause(bob, is_paused=False)

        wait_until(lambda: "attention.moved_twice" in codes(ada))
        (pair,) = duplicates(ada)
        assert {e["path"] for e in pair.values()} == {"family/old/Dose.md", "Dose.md"}
        assert not duplicates(bob)

        shared = "first" if pair["first"]["space"] else "second"
        assert settle(ada, pair, shared) == 204
        wait_until(lambda: {*files_of(ada)} == {"family/old/Dose.md", "family/List.md"})
        assert not duplicates(ada)


@pytest.mark.parametrize("has_folders", [True, False])
def test_a_move_by_request_gives_a_lineage(has_folders):
    """`space move` and the web app use this route, also for a note without a file."""
    with household() as house:
        if has_folders:
            ada, desk = two_computers(house, FILES)
            space = share(ada)
        else:
            ada = house.first("ada")
            desk, space = house.further(ada, "desk"), new_space(ada)
            ada.api.request("PUT", "/v1/nodes/Dose", {"label": "Dose"})
            ada.api.request("PUT", "/v1/nodes/Dose/body", content=NOTE(2).encode())
        wait_until(
            lambda: in_space(desk, space).request("GET", "/v1/status").status == 200
        )
        wait_calm(ada, desk)
        pause(desk, is_paused=True)
        run(ada, "space", "move", "Dose", "--to", space)
        desk.api.request("PUT", "/v1/nodes/Dose/body", content=NOTE(3).encode())

        pause(desk, is_paused=False)

        wait_until(lambda: duplicates(ada) and duplicates(desk))
        (pair,) = duplicates(desk)
        assert [pair] == duplicates(ada)
        assert (pair["first"]["text"], pair["second"]["text"]) == (NOTE(2), NOTE(3))
        assert "attention.edited_while_moved" in codes(ada) & codes(desk)


def test_every_computer_names_a_note_that_has_outlived_its_erasure():
    """So the person learns of it where they erased it."""
    with household() as house:
        ada, desk = two_computers(house, FILES)
        share(ada)
        wait_calm(ada, desk)
        wait_until(lambda: files_of(desk) == FILES)
        pause(desk, is_paused=True)
        move(ada, "Dose.md", "family/Dose.md")
        run(desk, "erase", vault(desk) / "Dose.md", "--yes")
        assert "attention.erased_while_moved" not in codes(ada)

        pause(desk, is_paused=False)

        wait_until(lambda: "attention.erased_while_moved" in codes(ada) & codes(desk))


def test_a_restore_names_a_note_that_was_moved_in_after_its_backup():
    """The only computer is lost with its vault, and with the record of the move."""
    with household() as house:
        ada, bob = house.first("ada"), house.first("bob")
        save(ada, FILES | {"Diary.md": "Private.\n"})
        house.keep_vaults(ada, bob)
        join_with_folder(ada, share(ada), bob)
        wait_calm(ada, bob)
        run(ada, "backup", backup := house.folder / "backup")
        body = {
            "paths": [str(vault(ada) / "Dose.md")],
            "to": str(vault(ada) / "family"),
        }
        assert ada.api.request("POST", "/v1/spaces/move", body).status == 200
        wait_until(lambda: "family/Dose.md" in files_of(bob))
        wait_calm(ada, bob)
        assert not duplicates(ada)
        ada.stop()
        shutil.rmtree(vault(ada))

        new = house.regained("new", "ada", "restore", backup)
        assert resume(new, {vault(ada): vault(new)}) == {"missing": []}
        run(new, "--space", "family", "peers", "--add", f"127.0.0.1:{peer_port(bob)}")

        wait_until(lambda: "attention.moved_twice" in codes(new))
        (pair,) = duplicates(new)
        assert {e["path"] for e in pair.values()} == {"family/Dose.md", "Dose.md"}
        assert not duplicates(bob)
        assert settle(new, pair, "first" if pair["first"]["space"] else "second") == 204
        wait_until(lambda: "Dose.md" not in files_of(new))
        assert {*files_of(new)} == {"Diary.md", "family/Dose.md", "family/List.md"}
