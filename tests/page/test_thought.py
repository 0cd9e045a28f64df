"""A person finds a thought in the list, reads it and gives it energy."""

from typing import Final

from playwright.sync_api import Browser, expect

from tests.support.daemons.browser import (
    NARROW,
    WIDE,
    close_note,
    keep_picture,
    open_address,
    open_panel,
    open_view,
    signed_in,
)
from tests.support.daemons.daemons import Api

HOSTILE: Final = "<img src=x onerror=alert(1)>"


def test_a_thought_is_read_and_pulsed(browser: Browser, mill: Api) -> None:
    """Its text and links are there, and a pulse is seen at once, also in the list."""
    with signed_in(browser, mill, WIDE, color_scheme="dark") as page:
        alive = page.get_by_role("list", name="Recent notes")
        keep_picture(page, "lists-dark")
        alive.get_by_role("link", name="Who pays for the new roof?").click()

        sheet = page.get_by_role("region", name="Who pays for the new roof?")
        expect(sheet).to_contain_text("the beams can stay.")
        open_panel(page, "Related")
        expect(sheet.get_by_role("link", name="A bakery could")).to_contain_text(
            "answers this"
        )
        expect(sheet).to_contain_text("Energy 18")
        keep_picture(page, "thought-dark")

        sheet.get_by_role("button", name="Pulse").click()

        expect(sheet).to_contain_text("Energy 19")
        close_note(page)
        expect(sheet).to_be_hidden()


def test_the_way_through_the_page_is_not_written_down(
    browser: Browser, mill: Api
) -> None:
    """Back and reload lead where one was, but no address contains a key."""
    with signed_in(browser, mill) as page:
        open_view(page, "Who pays for the new roof?")
        page.get_by_role("link", name="The old mill by the river").last.click()
        page.go_back()
        page.reload()

        expect(page.get_by_role("heading", name="Who pays")).to_be_visible()
        assert "roof" not in page.url


def test_a_label_is_text(browser: Browser, mill: Api) -> None:
    """A label that looks like HTML is shown as it was written."""
    mill.put_node("hostile", HOSTILE)
    with signed_in(browser, mill, NARROW, color_scheme="light") as page:
        open_view(page, "Recent notes")
        expect(page.get_by_role("link", name="Who pays")).to_be_visible()
        keep_picture(page, "lists-narrow-light")

        open_address(page, f"http://127.0.0.1:{mill.port}/#/thought/hostile")

        expect(page.get_by_role("heading", name=HOSTILE)).to_be_visible()
        keep_picture(page, "thought-narrow-light")


def test_a_page_of_before_an_update_says_why(browser: Browser, mill: Api) -> None:
    """Its German sentences may be gone from the daemon; then they are English."""
    with signed_in(browser, mill, locale="de-DE") as page:
        page.route("**/files/de-messages-*", lambda route: route.abort())
        with page.expect_event("requestfailed", lambda each: "de-messages" in each.url):
            open_address(page, f"http://127.0.0.1:{mill.port}/#/thought/nowhere")

        gone = page.get_by_role("heading", name="Notiz nicht gefunden")
        expect(gone).to_be_visible()


def test_a_page_of_before_an_update_is_loaded_anew(browser: Browser, mill: Api) -> None:
    """If the editor is gone from the daemon, one reads why, and a button helps."""
    with signed_in(browser, mill) as page:
        page.route("**/files/editor-*", lambda route: route.abort())
        open_address(page, f"http://127.0.0.1:{mill.port}/#/thought/roof")
        text = page.get_by_role("textbox", name="Text")
        told = page.get_by_role("alert")
        expect(told).to_contain_text("could not be loaded")
        expect(text).to_have_count(0)
        page.unroute("**/files/editor-*")

        told.get_by_role("button").click()

        expect(text).to_be_visible()


def test_a_name_in_a_text_leads_to_a_thought_in_a_folder(
    browser: Browser, mill: Api
) -> None:
    """Notes name each other without their folders, as Obsidian does."""
    mill.put_node("places/Weir", "The weir below")
    mill.put_node("walk", "A walk")
    mill.request("PUT", "/v1/nodes/walk/body", {"text": "To the [[Weir]]."})
    edge = {"from": "walk", "to": "places/Weir", "type": "link"}
    assert mill.request("PUT", "/v1/edges", edge).status == 201
    with signed_in(browser, mill) as page:
        open_address(page, f"http://127.0.0.1:{mill.port}/#/thought/walk")

        page.get_by_role("textbox", name="Text").get_by_role("link").click()

        expect(page.get_by_role("heading", name="The weir below")).to_be_visible()
