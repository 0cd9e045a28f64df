"""A note in a notes folder is a mind map, and the map edits its file."""

import pytest
from playwright.sync_api import expect

from tests.page.mind_maps import (
    choose,
    expect_tree,
    open_map,
    outline_of,
    press,
    store,
    stored,
    topic,
)
from tests.page.test_pasting import MARKDOWN, PLAIN, POWER, held_conversions, paste
from tests.support.daemons.browser import (
    barriers,
    keep_picture,
    open_address,
    signed_in,
)
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import devices, wait_in_step
from tests.support.replicas.replicas import scratch_folder

BAKERY = """\
---
tags: [plan]
---
# Bakery

## Money

Ask the bank first.

* [x] Savings
* [ ] Loan
    * **4.1 %** for *ten* years
    * $K (1 + p)^n$

## Place

* Riverside
    * ![[oven.svg]]
* Market square

## People

* [[Miller]]
* An ==apprentice== → [[#^door]]

## First week

1. Light the oven
2. Bake `rye`
3. Open the door ^door
"""
OVEN = """<svg xmlns="http://www.w3.org/2000/svg" width="96" height="60">
<path d="M2 60V48a46 46 0 0 1 92 0v12z" fill="#b5623c"/>
<path d="M28 60V50a20 20 0 0 1 40 0v10z" fill="#f6b04e"/></svg>"""


@pytest.fixture(scope="module")
def vault(api):
    with scratch_folder() as scratch:
        (folder := scratch / "Notes").mkdir()
        (folder / "oven.svg").write_text(OVEN)
        (folder / "Miller.md").write_text("She has rye.\n")
        wish = {"path": str(folder), "new_thoughts": True}
        assert api.request("POST", "/v1/notes-folders", wish).status == 201
        yield folder


def saved(api, file, text):
    file.write_bytes(text.encode())
    wait_until(lambda: api.request("GET", node_path(file.stem)).status == 200)
    wait_until(lambda: api.get("/v1/notes-folders")["items"][0]["in_step"])
    return file


def expect_file(file, text):
    def read():
        try:
            return file.read_bytes().decode()
        except FileNotFoundError:
            return None

    try:
        wait_until(lambda: read() == text)
    finally:
        assert read() == text, sorted(each.name for each in file.parent.iterdir())


def test_edits_change_only_their_lines_and_undo_restores_the_bytes(browser, api, vault):
    """The file has CR LF and its own bullets. Its picture is that of the docs."""

    def as_saved(text):
        return text.rstrip().replace("\n", "\r\n")

    file = saved(api, vault / "Bakery.md", as_saved(BAKERY))
    with signed_in(browser, api, (1280, 640), color_scheme="light") as page:
        open_address(page, f"http://127.0.0.1:{api.port}/#/thought/Bakery")
        page.get_by_role("button", name="Mind map view").click()
        for shown in ("math", "image", ".is-strong", ".mind-map-link"):
            expect(page.get_by_role("tree").locator(shown)).to_be_visible()
        expect(topic(page, "Savings")).to_be_checked()
        press(page, "Control+0")
        keep_picture(page, "mind-map")
        assert barriers(page) == []

        topic(page, "Loan").locator("[data-task]").click()
        topic(page, "Light the oven").click()
        page.keyboard.type("\nKnead\n")
        topic(page, "Market square").click()
        press(page, "Tab", *"Rent", "Enter")
        text = (
            BAKERY.replace("[ ] Loan", "[x] Loan")
            .replace("2. Bake `rye`\n3.", "2. Knead\n3. Bake `rye`\n4.")
            .replace("square\n", "square\n    * Rent\n")
        )
        expect_file(file, as_saved(text))
        press(page, *["Control+z"] * 3)
        expect_file(file, as_saved(BAKERY))

        page.get_by_role("button", name="Outline").click()
        expect(page.get_by_role("tree").locator("math")).to_be_visible()
        keep_picture(page, "mind-map-note-outline")
        assert barriers(page) == []
        topic(page, "Miller").click()
        press(page, "Alt+Enter")
        expect(page.get_by_role("textbox", name="Text")).to_contain_text("She has rye")
        page.go_back()
        page.get_by_role("button", name="Text view").click()
        page.reload()
        expect(page.get_by_role("textbox", name="Text")).to_contain_text("Ask the bank")
        keep_picture(page, "mind-map-switch")


def test_undo_keeps_what_another_editor_wrote_in_the_branch(browser, api, vault):
    """The topic is still selected, though it has another name."""
    file = saved(api, vault / "Trip.md", "- Travel\n- Train\n- Boots\n")
    with signed_in(browser, api) as page:
        open_map(page, api, "Trip")
        topic(page, "Train").click()
        press(page, "Control+ArrowRight")
        expect_file(file, "- Travel\n\t- Train\n- Boots\n")
        wait_until(lambda: api.get("/v1/notes-folders")["items"][0]["in_step"])
        file.write_text("- Travel\n\t- Ferry\n\t\t- Cabin\n- Boots\n")
        expect(topic(page, "Ferry")).to_have_attribute("aria-selected", "true")
        press(page, "Control+z")
        expect_file(file, "- Travel\n- Ferry\n\t- Cabin\n- Boots\n")


def test_a_paste_into_the_text_of_a_topic(browser, api, vault):
    """It is converted and undone as in the text view, however late the answer is."""
    file = saved(api, vault / "Tank.md", "## Size\n\nHolds\n\n## Place\n")
    with signed_in(browser, api) as page:
        open_map(page, api, "Tank")
        topic(page, "Size").click()
        press(page, "Control+Enter")
        page.get_by_role("textbox", name="Text", exact=True).click()
        press(page, "Control+End")
        with held_conversions(page):
            paste(page, f" {PLAIN}", POWER)
            expect_file(file, f"## Size\n\nHolds {PLAIN}\n\n## Place\n")
        expect_file(file, f"## Size\n\nHolds {MARKDOWN}\n\n## Place\n")
        press(page, "Control+z")
        expect_file(file, "## Size\n\nHolds\n\n## Place\n")


def test_a_new_map_is_one_file_and_a_topic_becomes_a_note(browser, api, vault):
    """The note gets the topic's text and subtopics."""
    with signed_in(browser, api) as page:
        press(page, "Control+p")
        page.keyboard.type("new mind\n")
        expect(page.get_by_role("tree", name="Central topic")).to_be_focused()
        press(page, *"Orchard", "Tab", *"Pears", "Tab", *"Quince", "Enter")
        press(page, "ArrowLeft", "Control+Enter")
        page.keyboard.type("In May.\n\nOr June.")
        content = "In May.\n\nOr June.\n- Quince\n"
        nested = "- Pears\n  In May.\n\n  Or June.\n\t- Quince\n"
        expect_file(vault / "Orchard.md", nested)

        choose(page, "topic", "Extract to a new note")
        expect_file(vault / "Orchard.md", "- [[Pears]]\n")
        expect_file(vault / "Pears.md", content)
        assert not [*vault.glob("Central*")]


def test_a_map_of_nodes_opens_as_a_map_and_becomes_a_note(browser, api, vault):
    """First it says what is lost."""
    tree = "Shed\n  Roof\n    Slate\n  Door\n"
    store(api, "shed", tree)
    api.request("PATCH", node_path("shed-Door"), {"metadata": {"icons": ["flag"]}})
    with signed_in(browser, api) as page:
        page.locator("nav.tree").get_by_role("link", name="Shed").click()
        expect(topic(page, "Slate")).to_be_visible()
        choose(page, "map", "Convert to a note…")
        expect(page.get_by_role("dialog")).to_contain_text("left out: icons")
        keep_picture(page, "mind-map-convert")
        page.get_by_role("button", name="Convert").click()
        expect_file(vault / "Shed.md", "- Roof\n\t- Slate\n- Door\n")
        expect(page.get_by_role("tree")).to_be_focused()
        assert outline_of(page) == tree
        press(page, "Tab", *"Wall", "Enter")
        expect_file(vault / "Shed.md", "- Roof\n\t- Slate\n- Door\n- Wall\n")


def test_two_devices_edit_one_map_apart(browser, tmp_path):
    """An edit follows its moved branch, and opposed moves are shown as a conflict."""
    plan = "Plan\n  Roof\n  Money\n    Loan\n  Garden\n  Wall\n"
    with devices(tmp_path, "one", "two") as both:
        store(both[0].api, "plan", plan, "note")
        wait_in_step(*both)
        with (
            signed_in(browser, both[0].api) as one,
            signed_in(browser, both[1].api) as two,
        ):
            pairs = [*zip((one, two), (each.api for each in both), strict=True)]
            for page, api in pairs:
                open_map(page, api, "plan")
                page.get_by_role("button", name="Outline").click()
            both[0].api.request("POST", "/v1/sync", {"paused": True})
            for label in ("Money", "Wall"):
                topic(one, label).click()
                press(one, "Control+ArrowRight")
            press(two, "End", "Control+ArrowUp", "Control+ArrowRight", "ArrowUp")
            press(two, *"Credit", "Tab", *"Rate", "Enter")
            wait_until(lambda: "Rate" in stored(both[1].api, "plan"))
            wait_until(lambda: "    Wall" in stored(both[0].api, "plan"))
            both[0].api.request("POST", "/v1/sync", {"paused": False})

            banners = [
                each.get_by_role("region", name="conflict") for each in (one, two)
            ]
            for banner in banners:
                expect(banner).to_be_visible()
            wait_in_step(*both)
            keep_picture(two, "mind-map-conflict")
            side = banners[0].locator(".conflict-side", has_text="Garden - Wall")
            side.get_by_role("button").click()
            money = "    Money\n      Credit\n        Rate\n"
            for page, api in pairs:
                expect_tree(
                    page, api, "plan", f"Plan\n  Roof\n{money}  Garden\n    Wall\n"
                )
            expect(topic(two, "Rate")).to_have_attribute("aria-selected", "true")
