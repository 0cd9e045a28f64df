"""A folder is shared, and trouble is found, without a terminal."""

from playwright.sync_api import expect

from tests.page.test_spaces import check, press, visit
from tests.support.daemons.browser import signed_in
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.households import (
    files_of,
    household,
    join_with_folder,
    save,
    share,
    vault,
    wait_calm,
    wait_role,
)
from tests.system.test_duplicates import edit_while_moved_in
from tests.system.test_sharing import personal_items


def test_a_folder_is_shared_and_a_note_is_dragged_there(browser):
    """Then a role is changed, and the personal tab shows a problem of the space."""
    with household() as house:
        ada, bob = house.first("ada"), house.first("bob")
        save(
            ada,
            {
                "family/Roof.md": "![[roof.png]] ![[Diary]]\n",
                "roof.png": "r",
                "Diary.md": "d",
                "Idea.md": "i",
            },
        )
        house.keep_vaults(ada, bob)
        wait_calm(ada)
        with signed_in(browser, ada.api) as page:
            page.locator('[data-path="notes/family"]').click(button="right")
            page.get_by_role("menuitem", name="Share…").click()
            expect(page.locator(".space-paths")).to_have_text(
                ["family/Roof.md", "roof.png", "Diary.md"]
            )
            page.get_by_label("Copy the attachments").check()
            page.get_by_label("Your name in the space").fill("Ada")
            check(page, "share")
            press(page, "Share")
            expect(page.get_by_role("region", name="family")).to_be_visible()
            space = ada.api.get("/v1/spaces")["items"][1]["id"]
            join_with_folder(ada, space, bob)
            # The rows shift when the personal folder goes, and a drop would miss.
            expect(page.locator('[data-path="notes/family"]')).to_have_count(0)

            page.locator('[data-path="notes/Idea.md"]').drag_to(
                page.get_by_role("button", name="family Shared")
            )
            expect(page.locator(".space-paths")).to_have_text("Idea.md")
            expect(page.get_by_role("dialog")).not_to_contain_text("trash")
            press(page, "Move")
            expect(page.get_by_role("dialog")).to_have_count(0)
            wait_calm(ada, bob)
            assert {*files_of(bob, "family")} == {
                "Roof.md",
                "Idea.md",
                "attachments/roof.png",
            }

            check(page, "roles")
            press(page, "Change role")
            page.get_by_role("radio", name="Admin").check()
            page.get_by_role("dialog").get_by_role("button", name="Change role").click()
            wait_role(bob, space, "admin")

            (vault(ada) / "family").rename(house.folder / "elsewhere")
            page.get_by_role("link", name="Needs attention").click()
            expect(page.get_by_role("region", name="Needs attention")).to_contain_text(
                "not there now"
            )
            check(page, "attention")


def test_dragging_a_note_out_says_that_members_keep_the_original(browser):
    """The dialog says so before the move."""
    with household() as house:
        ada = house.first("ada")
        save(ada, {"family/Roof.md": "roof\n", "own/Diary.md": "d\n"})
        house.keep_vaults(ada)
        share(ada)
        wait_calm(ada)
        with signed_in(browser, ada.api) as page:
            expect(page.locator('[data-path="notes/own"]')).to_be_visible()
            expect(page.locator('[data-path="notes/family"]')).to_have_count(0)
            page.get_by_role("button", name="family Shared").click()
            page.get_by_role("banner").get_by_role("link", name="Roof").drag_to(
                page.locator('[data-path="notes/own"]')
            )

            expect(page.get_by_role("dialog")).to_contain_text(
                "trash of “family”. Its members can still read it"
            )


def test_a_note_that_is_dragged_out_while_a_member_types_stops_being_shared(browser):
    """His keystrokes follow it, and he is told who has moved it."""
    with household() as house:
        ada, bob = house.first("ada"), house.first("bob")
        save(ada, {"family/Roof.md": "roof\n", "own/Diary.md": "d\n"})
        house.keep_vaults(ada, bob)
        join_with_folder(ada, share(ada), bob)
        wait_calm(ada, bob)
        with signed_in(browser, ada.api) as page, signed_in(browser, bob.api) as other:
            expect(
                other.get_by_text("Private notes only on this device")
            ).to_be_visible()
            other.get_by_role("main").get_by_role("link", name="Roof").click()
            text = other.get_by_role("textbox", name="Text")
            text.click()
            other.keyboard.press("Control+End")
            page.get_by_role("button", name="family Shared").click()
            page.get_by_role("banner").get_by_role("link", name="Roof").drag_to(
                page.locator('[data-path="notes/own"]')
            )
            other.keyboard.type("The tiles are loose", delay=60)
            press(page, "Move")
            other.keyboard.type(" above the kitchen and above the hall.", delay=60)

            wait_until(lambda: files_of(ada, "family") == files_of(bob, "family") == {})
            assert files_of(ada, "own")["Roof.md"].startswith("roof\nThe tiles are")
            expect(other.get_by_role("main")).to_contain_text("Ada moved it out")
            check(other, "moved-out")


def test_a_folder_is_unshared_after_a_question(browser):
    """Its files become personal notes. Nothing is claimed of devices that are off."""
    with household() as house:
        ada = house.first("ada")
        save(ada, {"family/Roof.md": "roof\n"})
        house.keep_vaults(ada)
        space = share(ada)
        with signed_in(browser, ada.api) as page:
            visit(page, ada, space, f"settings/sharing/{space}/folders")
            press(page, "Stop sharing")
            dialog = page.get_by_role("dialog")
            expect(dialog).to_contain_text("you stay a member")
            check(page, "unshare")
            assert not personal_items(ada)

            dialog.get_by_role("button", name="Stop sharing").click()

            expect(page.get_by_text("shares it until it syncs")).to_be_visible()
            wait_until(lambda: personal_items(ada) == {"family/Roof.md"})
            expect(page.get_by_role("button", name="Stop sharing")).to_have_count(0)


def test_a_note_that_exists_twice_is_compared_and_settled(browser):
    """*Review conflicts* leads to it, and its words that differ are marked."""
    with household() as house:
        ada, _ = edit_while_moved_in(house)
        with signed_in(browser, ada.api) as page:
            page.get_by_role("link", name="Review conflicts").click()
            card = page.get_by_role("region", name="A note exists twice")
            expect(card.locator("mark")).to_have_text(["2", "3"])
            check(page, "duplicate")

            card.get_by_role("button", name="Keep only this").first.click()

            expect(card).to_have_count(0)
            expect(page.get_by_text("Dose.md is in the trash.")).to_be_visible()
            wait_until(lambda: {*files_of(ada)} == {"family/Dose.md", "family/List.md"})
