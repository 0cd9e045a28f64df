"""Each part of the web app is imported once, and says so if it cannot be loaded."""

import re
from collections import Counter
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from tests.page.mind_maps import paste
from tests.page.writing import body_of, expect_body, open_note, put_note
from tests.support.daemons.browser import WIDE, keep_picture, signed_in, wait_until_idle
from tests.support.daemons.daemons import Api, node_path

SOURCE = Path(__file__).parents[2] / "page" / "src"


def test_each_module_has_one_dynamic_import() -> None:
    """Safari can end the second of two early. The build refuses top-level awaits."""
    imported = Counter(
        (path.parent / name).resolve()
        for path in SOURCE.rglob("*.ts*")
        if not path.name.endswith((".d.ts", ".test.ts"))
        for name in re.findall(r'\bimport\("(\.[^"]+)"\)', path.read_text("utf-8"))
    )

    assert SOURCE / "editor" / "editor.ts" in imported
    assert [path for path, count in imported.items() if count > 1] == []


@pytest.mark.parametrize(
    ("part", "address", "key", "shown"),
    [
        ("entry", "", None, ".home-recent a"),
        ("main", "", None, ".home-recent a"),
        ("en-texts", "", None, ".home-recent a"),
        ("ground_worker", "#/graph", None, ".land-name"),
        ("settings", "#/devices", None, ".devices"),
        ("formulas", "#/thought/formula", None, "math"),
        ("today", "", "Alt+t", ".cm-content"),
    ],
)
def test_a_missing_part_offers_a_reload(
    browser: Browser, mill: Api, *, part: str, address: str, key: str | None, shown: str
) -> None:
    """After the reload, it is there."""
    mill.put_node("formula", "A formula")
    mill.request("PUT", node_path("formula", "/body"), content=b"It is\n\n$a^2$ here.")
    with signed_in(browser, mill) as first:
        page, files = first.context.new_page(), f"**/files/{part}-*.js"
        page.route(files, lambda route: route.abort())

        def use() -> None:
            if key is not None:
                expect(page.locator(".home-recent a").first).to_be_visible()
                page.keyboard.press(key)

        page.goto(f"http://127.0.0.1:{mill.port}/{address}")
        use()
        expect(page.get_by_text(re.compile("not (be )?loaded"))).to_be_visible()
        keep_picture(page, f"not-loaded-{part}")
        page.unroute(files)

        with page.expect_event("load"):
            page.get_by_text("Reload", exact=True).click()
        use()

        expect(page.locator(shown).first).to_be_visible()
        expect(page.get_by_text("Reload", exact=True)).to_have_count(0)


def hold_scripts(page):
    held = []
    page.route("**/files/*.js", lambda route: held.extend([route]))
    return held


def release(page, held):
    page.route("**/files/*.js", lambda route: route.continue_())
    for route in held:
        route.continue_()


def test_a_new_line_right_after_the_shortcut_keeps_nothing(
    browser: Browser, mill: Api
) -> None:
    """The search needs no further script, and Shift+Enter is not Enter."""
    with signed_in(browser, mill) as page:
        held = hold_scripts(page)
        page.keyboard.press("/")
        page.keyboard.type("Bank ")
        page.keyboard.insert_text("meeting")
        page.keyboard.press("Shift+Enter")
        release(page, held)

        field = page.get_by_role("textbox", name="Search notes")
        expect(field).to_have_value("Bank meeting\n")


@pytest.mark.parametrize(
    ("word", "enter", "shown", "text"),
    [
        ("Quince", "Enter", ".sheet h1", "Quince jelly"),
        ("Medlar", "Control+Enter", ".sheet h1", "Medlar"),
        ("Rowan", "Alt+Enter", ".kept-search a", re.compile("Rowan jelly")),
    ],
)
def test_enter_right_after_the_shortcut_keeps_its_modifier(
    browser, api, *, word, enter, shown, text
):
    """It opens the hit, creates a note or keeps the search."""
    api.put_node(word, f"{word} jelly")
    with signed_in(browser, api, WIDE) as page:
        held = hold_scripts(page)
        page.keyboard.press("/")
        page.keyboard.type(word)
        page.keyboard.press(enter)
        release(page, held)

        expect(page.locator(shown)).to_have_text(text)


@pytest.mark.parametrize(
    ("shortcut", "field", "title", "enter"),
    [
        ("Alt+n", "Name", "Fence", "Enter"),
        ("/", "Search notes", "Ladder", "Control+Enter"),
    ],
)
def test_letters_typed_while_a_note_is_created_begin_its_text(
    browser, api, *, shortcut, field, title, enter
):
    """Until the daemon answers, the field for the title still has the focus."""
    with signed_in(browser, api, WIDE) as page:
        held = []
        page.route("**/v1/thoughts", lambda route: held.append(route))  # noqa: PLW0108
        page.keyboard.press(shortcut)
        page.get_by_role("textbox", name=field).fill(title)
        with page.expect_request("**/v1/thoughts"):
            page.keyboard.press(enter)
        page.keyboard.type("Of ")
        held[0].continue_()
        page.keyboard.type("larch.")

        expect(page.locator(".sheet h1")).to_have_text(title)
        expect(page.get_by_role("textbox", name="Text")).to_have_text("Of larch.")


def test_keys_typed_for_the_palette_do_not_edit_the_note(browser, api):
    """The palette needs no further script."""
    put_note(api, "pond", "Still water.")
    with signed_in(browser, api) as page:
        open_note(page, api, "pond").click()
        held = hold_scripts(page)
        page.keyboard.press("Control+p")
        for key in (*"trax", "Backspace", "Delete", *"sh", "Enter"):
            page.keyboard.press(key)
        release(page, held)

        expect(page).to_have_title("Trash · Fractality")
        wait_until_idle(page)
        assert body_of(api, "pond") == "Still water."


def test_edits_for_the_palette_do_not_reach_the_note(browser, api):
    """Text without keys reaches the palette, and the selection comes back after it."""
    put_note(api, "well", "Deep water.")
    clipboard = ["clipboard-read", "clipboard-write"]
    with signed_in(browser, api, permissions=clipboard) as page:
        open_note(page, api, "well").click()
        page.keyboard.press("Control+a")
        held = hold_scripts(page)
        page.keyboard.press("Control+p")
        page.keyboard.press("Control+x")
        page.keyboard.insert_text("é")  # as an emoji picker does, without a key
        paste(page, "open\r\ntrash")
        release(page, held)

        expect(page.get_by_role("dialog").locator("input")).to_have_value("éopen trash")
        wait_until_idle(page)
        assert body_of(api, "well") == "Deep water."
        page.keyboard.press("Escape")
        expect(page.locator(".cm-content")).to_be_focused()
        page.keyboard.type("Dry.")
        expect_body(api, "well", "Dry.")


def test_a_note_that_is_found_late_does_not_close_the_search(browser, api):
    """The search opens between the daemon's answer and the next frame."""
    put_note(api, "pond", "Frogs.")
    with signed_in(browser, api) as page:
        open_note(page, api, "pond")
        held = []
        page.route("**/v1/nodes/read", lambda route: held.extend([route]), times=1)
        page.clock.install()
        with page.expect_request("**/v1/nodes/read"):
            page.goto(f"http://127.0.0.1:{api.port}/")  # resumes the last note
        page.clock.pause_at(datetime.now(UTC) + timedelta(minutes=5))
        with page.expect_request_finished(lambda each: each == held[0].request):
            held[0].continue_()
        page.keyboard.press("/")
        page.clock.resume()
        wait_until_idle(page)

        expect(page.get_by_role("textbox", name="Search notes")).to_be_visible()
        page.keyboard.press("Escape")
        expect(page.get_by_role("heading", level=1)).to_have_text("Pond")
