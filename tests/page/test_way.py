"""One finds one's way: the tree, pins, addresses, today's note and the palette."""

import re
from datetime import UTC, datetime

import pytest
from playwright.sync_api import Browser, Page, expect

from crdt.ids import key_hash
from tests.page.writing import body_of, choose_action, open_note, put_note
from tests.support.daemons.browser import (
    NARROW,
    barriers,
    close_note,
    keep_picture,
    open_address,
    open_panel,
    open_view,
    signed_in,
)
from tests.support.daemons.daemons import Api, node_path, wait_until
from tests.system.test_api_tree import imported, zipped

NOTES = {
    "Mill/The roof.md": "#house [[Tiles]] ![[plan.png]] ![[gone.png]]",
    "Mill/Cellar/Wine.md": "Red. #house/cellar",
    "Mill/plan.png": "not a picture",
    "Bread.md": "Rye.",
    "Form.md": "---\nday: '{{date}}'\n---\nWritten in {{date:YYYY}}\n",
}


@pytest.fixture(scope="module")
def vault(api: Api) -> Api:
    assert imported(api, zipped(NOTES)).lines[-1]["done"]
    return api


def title(page: Page):
    return page.get_by_role("heading", level=1)


def run(page: Page, command: str) -> None:
    """Type at once, as somebody does who knows the palette."""
    page.keyboard.press("Control+p")
    page.keyboard.type(command)
    expect(
        page.get_by_role("listbox", name="Commands").get_by_role("option")
    ).to_have_count(1)
    page.keyboard.press("Enter")


def test_notes_come_first(browser: Browser, vault: Api) -> None:
    """Placeholders, files and tags lead neither the list nor the names on the land."""
    for key in ("Tiles", "Mill/plan.png", "tag:house"):
        assert (
            vault.request("POST", node_path(key, "/pulse"), {"energy": 9}).status == 200
        )
    with signed_in(browser, vault) as page:
        alive = page.get_by_role("list", name="Recent notes")
        expect(alive.get_by_role("link")).to_have_count(4)
        expect(alive).not_to_contain_text(re.compile("Tiles|png|#house"))
        open_view(page, "Graph")
        expect(page.locator(".land-name").first).to_have_text(
            re.compile("roof|Wine|Bread|Form")
        )


def test_the_tree_by_keys(browser: Browser, vault: Api) -> None:
    """It stays beside the note, also after the page is loaded again."""
    with signed_in(browser, vault) as page:
        page.keyboard.press("Alt+b")
        expect(page.locator(".tree")).to_be_hidden()
        page.keyboard.press("Alt+b")
        folders = page.get_by_role("region", name="Files")
        expect(page.get_by_role("link", name="All notes")).to_be_focused()
        folders.get_by_role("button", name="vault").focus()
        for name in ("Mill", "Cellar", "Wine"):
            page.keyboard.press("ArrowRight")
            expect(folders.get_by_text(name)).to_be_visible()
            page.keyboard.press("ArrowDown")
        page.keyboard.press("Enter")
        expect(title(page)).to_have_text("Wine")

        page.reload()
        expect(folders.locator("[aria-current]")).to_have_text("Wine")
        tags = page.get_by_role("navigation", name="Notes").get_by_role(
            "region", name="Tags"
        )
        tags.get_by_role("button", name="Tags").click()
        tags.get_by_role("button", name="#house").click()
        expect(tags.get_by_role("link")).to_have_text(["The roof"])
        assert barriers(page) == []
        keep_picture(page, "tree")


def test_a_narrow_tree_makes_room(browser: Browser, vault: Api) -> None:
    """There it covers the window."""
    with signed_in(browser, vault, NARROW, color_scheme="dark") as page:
        page.get_by_role("button", name="Notes", exact=True).click()
        tree = page.get_by_role("navigation", name="Notes")
        keep_picture(page, "tree-narrow")
        tree.get_by_role("region", name="Files").get_by_role(
            "link", name="Bread"
        ).click()

        expect(title(page)).to_have_text("Bread")
        expect(tree).to_be_hidden()


def test_a_thought_has_an_address_and_a_title(browser: Browser, vault: Api) -> None:
    """A new tab finds it by the address, which has no word of it."""
    with signed_in(browser, vault) as page:
        link = page.get_by_role("list", name="Recent notes").get_by_role(
            "link", name="The roof"
        )
        address = f"#/t/{key_hash('Mill/The roof'):016x}"
        expect(link).to_have_attribute("href", address)
        link.click()
        expect(page).to_have_title("The roof · Fractality")
        assert page.url == f"http://127.0.0.1:{vault.port}/{address}"

        other = page.context.new_page()
        other.goto(page.url)
        expect(title(other)).to_have_text("The roof")
        open_address(other, f"http://127.0.0.1:{vault.port}/#/t/{'0' * 16}")
        expect(
            other.get_by_role("main").get_by_role("link", name="Trash")
        ).to_be_visible()
        other.go_back()
        expect(title(other)).to_have_text("The roof")

        run(page, "hide titles")
        expect(page).to_have_title("Fractality")


def test_what_one_edits_comes_alive(browser: Browser, vault: Api) -> None:
    """Once for a sitting. Energy is explained beside it."""

    def atp() -> float:
        return vault.get(node_path("Bread"))["energy"]["atp"]

    before = atp()
    with signed_in(browser, vault) as page:
        open_address(page, f"http://127.0.0.1:{vault.port}/#/thought/Bread")
        open_panel(page, "Related")
        expect(page.get_by_text("Energy shows how active")).to_be_visible()
        page.get_by_role("textbox", name="Text").click()
        page.keyboard.type(" Salt.")
        wait_until(
            lambda: (
                b"Salt." in vault.request("GET", node_path("Bread", "/body")).content
            )
        )
        choose_action(page, "Pin this note")
        close_note(page)

        expect(
            page.get_by_role("region", name="Pinned").get_by_role("link")
        ).to_have_text(["Bread"])
    assert round(atp() - before, 2) in (1, 1.25)  # it may have counted as read, too


def test_todays_note_comes_from_the_template(browser: Browser, vault: Api) -> None:
    """The palette chooses the template, and a key opens the note."""
    with signed_in(browser, vault, timezone_id="UTC") as page:
        open_address(page, f"http://127.0.0.1:{vault.port}/#/thought/Form")
        expect(title(page)).to_have_text("Form")
        run(page, "as the template")
        expect(page.get_by_text("New daily notes begin")).to_be_visible()
        page.clock.set_fixed_time(datetime(2031, 3, 5, 12, tzinfo=UTC))

        page.keyboard.press("Alt+t")
        page.keyboard.type("At once.")

        expect(title(page)).to_have_text("2031-03-05")
        expect(page.get_by_role("textbox", name="Text")).to_contain_text(
            "Written in 2031At once."
        )
    assert vault.get(node_path("2031-03-05"))["metadata"] == {"day": "2031-03-05"}


def test_todays_note_is_written_in_again(browser: Browser, vault: Api) -> None:
    """The key leads to its end, also while it is open."""
    with signed_in(browser, vault) as page:
        text = page.get_by_role("textbox", name="Text")
        for words in ("Rain.", "Sun."):
            page.keyboard.press("Alt+t")
            page.keyboard.type(words)
            expect(text).to_contain_text(words)
            expect(text).to_be_focused()


def test_what_is_dictated_waits_for_todays_note(browser: Browser, vault: Api) -> None:
    """While that is slow to open, nothing goes into the note that had the focus."""
    held = []

    def hold(route) -> None:
        held.append(route)

    put_note(vault, "former", "Old")
    with signed_in(browser, vault) as page:
        text = open_note(page, vault, "former", "!")
        expect(text).to_be_focused()
        page.route("**/v1/daily-notes", hold)
        with page.expect_request("**/v1/daily-notes"):
            page.keyboard.press("Alt+t")
        page.keyboard.insert_text("Dictated, ")
        page.keyboard.type("typed.")
        held[0].continue_()

        expect(text).to_contain_text("Dictated, typed.")
    assert body_of(vault, "former") == "Old"


def test_commands_and_keys_are_listed(browser: Browser, vault: Api) -> None:
    """Both can be read by everybody."""
    with signed_in(browser, vault, color_scheme="dark") as page:
        page.keyboard.press("?")
        expect(page.get_by_role("dialog", name="Keyboard shortcuts")).to_contain_text(
            "Bold"
        )
        assert barriers(page) == []
        keep_picture(page, "keys")
        page.get_by_role("button", name="Close").click()

        page.keyboard.press("Control+p")
        expect(page.get_by_role("option", selected=True)).to_contain_text(
            "Search notes"
        )
        assert barriers(page) == []
        keep_picture(page, "palette")
        page.keyboard.type("go to")
        page.keyboard.press("ArrowUp")
        page.keyboard.press("Enter")
        expect(page).to_have_title("Trash · Fractality")


def test_shortcuts_work_on_a_russian_keyboard(browser: Browser, vault: Api) -> None:
    """The place of a key counts if its letter is not Latin, also in the editor."""
    put_note(vault, "layout", "Text.")
    with signed_in(browser, vault) as page:
        session, alt, control = page.context.new_cdp_session(page), 1, 2

        def press(modifiers, letter, code):
            event = {"modifiers": modifiers, "key": letter, "code": code}
            for kind in ("rawKeyDown", "keyUp"):
                session.send("Input.dispatchKeyEvent", {"type": kind, **event})

        open_note(page, vault, "layout").focus()
        press(control, "\N{CYRILLIC SMALL LETTER A}", "KeyF")
        expect(page.locator("input[name=search]")).to_be_focused()
        press(alt, "и", "KeyB")
        expect(page.get_by_role("region", name="Files")).to_be_hidden()
        press(control, "з", "KeyP")
        expect(page.get_by_role("listbox", name="Commands")).to_be_visible()
