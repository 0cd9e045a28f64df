"""Late changes follow a note to another space, and people are told where they went."""

from tests.support.daemons.daemons import wait_until
from tests.support.daemons.households import (
    attention,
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
from tests.support.replicas.remains import in_home
from tests.system.test_sharing import two_computers

NOTE = "Give {} ml.\n\nBuy milk.\n\nCall the vet.\n".format


def move(daemon, path, to):
    (vault(daemon) / path).rename(vault(daemon) / to)
    run(daemon, "sync")


def pause(daemon, *, is_paused):
    daemon.api.request("POST", "/v1/sync", {"paused": is_paused, "all_spaces": True})


def test_a_member_is_told_that_an_edit_followed_a_note_out():
    """A note that he then restores is his to keep, with all that he writes in it."""
    with household() as house:
        ada, bob = house.first("ada"), house.first("bob")
        save(ada, {"family/Cough.md": NOTE("2.0"), "family/List.md": "eggs\n"})
        house.keep_vaults(ada, bob)
        space = share(ada)
        join_with_folder(ada, space, bob)
        wait_until(lambda: "family/Cough.md" in files_of(bob))
        pause(bob, is_paused=True)
        move(ada, "family/Cough.md", "Ownquokka.md")
        save(ada, {"Ownquokka.md": NOTE("2.0") + "A secretword.\n"})
        save(bob, {"family/Cough.md": NOTE("2.5")})

        pause(bob, is_paused=False)

        wait_until(lambda: "attention.edit_moved_out" in codes(bob))
        wait_calm(ada, bob)
        shared = {"family/List.md": "eggs\n"}
        assert files_of(ada) == shared | {
            "Ownquokka.md": NOTE("2.5") + "A secretword.\n"
        }
        assert files_of(bob) == shared
        assert not in_home(bob.home, "secretword", "Ownquokka", space=space)

        run(bob, "restore-node", "Cough", "--space", space)
        wait_until(lambda: "family/Cough.md" in files_of(bob))
        save(bob, {"family/Cough.md": NOTE("3.0")})
        wait_until(lambda: files_of(ada).get("family/Cough.md") == NOTE("3.0"))
        wait_calm(ada, bob)
        assert files_of(ada)["Ownquokka.md"].startswith("Give 2.5 ml.")
        assert files_of(bob)["family/Cough.md"] == NOTE("3.0")
        assert "attention.edit_moved_out" not in codes(bob)


def test_a_new_note_under_the_same_name_does_not_replace_a_moved_one():
    """The member has not heard of the move, so his note looks like an edit."""
    plan = (
        "Book the night train to Vienna.\nPack the big tent and both sleeping bags.\n"
    )
    fresh = "Nothing planned yet.\n"
    with household() as house:
        ada, bob = house.first("ada"), house.first("bob")
        save(ada, {"family/Plan.md": plan, "family/List.md": "eggs\n"})
        house.keep_vaults(ada, bob)
        join_with_folder(ada, share(ada), bob)
        wait_until(lambda: "family/Plan.md" in files_of(bob))
        pause(bob, is_paused=True)
        move(ada, "family/Plan.md", "Plan.md")
        save(bob, {"family/Plan.md": fresh})

        pause(bob, is_paused=False)

        wait_until(lambda: codes(ada))
        wait_until(lambda: files_of(ada).get("family/Plan.md") == fresh)
        assert files_of(ada)["Plan.md"] == plan
        assert files_of(bob)["family/Plan.md"] == fresh


def test_private_lines_do_not_follow_a_note_in_or_back():
    """Neither those of a computer that was apart, nor those of an open editor."""
    with household() as house:
        gift = "A bike.\n\nOr a kite.\n"
        ada, desk = two_computers(house, {"family/Gift.md": gift, "Dose.md": NOTE(2)})
        space = share(ada)
        wait_calm(ada, desk)
        pause(desk, is_paused=True)
        move(ada, "Dose.md", "family/Plan.md")
        move(ada, "family/Gift.md", "Gift.md")
        save(desk, {"Dose.md": NOTE(2) + "My passcode is 7.\n"})
        pause(desk, is_paused=False)
        wait_until(lambda: {"Gift.md", "family/Plan.md"} <= files_of(desk).keys())
        wait_calm(ada, desk)

        save(desk, {"family/Gift.md": gift + "A surprise.\n"})

        wait_until(lambda: files_of(ada)["Gift.md"] == gift + "A surprise.\n")
        wait_calm(ada, desk)
        assert {*files_of(desk)} == {"Dose.md", "Gift.md", "family/Plan.md"}
        assert not in_home(ada.home, "passcode", "surprise", space=space)
        causes = {each["subject"]: each["cause"] for each in attention(desk)}
        assert causes["Dose.md"].endswith("Plan.md")
        assert causes["Gift.md"].endswith("went to Gift.md")

        move(desk, "Dose.md", "Private dose.md")
        wait_until(lambda: "attention.edited_while_moved" not in codes(ada))
        move(desk, "Gift.md", "family/Gift.md")
        wait_until(lambda: "surprise" in files_of(ada).get("family/Gift.md", ""))
