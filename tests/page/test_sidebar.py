"""Everyday actions: new, delete, trash, versions, tags, theme and palette."""

import pytest
from playwright.sync_api import expect

from tests.page.test_arranging import rows_of
from tests.page.test_way import run, title
from tests.page.writing import expect_body, open_note, put_note
from tests.support.daemons.browser import (
    barriers,
    keep_picture,
    open_address,
    open_panel,
    open_settings,
    open_view,
    signed_in,
)
from tests.support.daemons.daemons import wait_until
from tests.support.replicas.moved_vaults import read_files, save_files

FILES = {
    "Bread.md": "Rye and **salt**, $x^2$. ![[Soup]] #food\n",
    "Soup.md": "With [[Bread]]. #food\n",
    "Old/Draft.md": "Words of the **draft**.\n",
    "Old/Deep/plan.txt": "A plan.",
    "Older/Kept.md": "It stays.\n",
}


@pytest.fixture(scope="module")
def vault(api, tmp_path_factory):
    folder = tmp_path_factory.mktemp("sidebar") / "Home"
    save_files(folder, FILES)
    api.request("POST", "/v1/notes-folders", {"path": str(folder)})
    wait_until(lambda: api.get("/v1/notes-folders")["items"][0]["in_step"])
    return folder


def test_a_folder_is_deleted_and_comes_back(browser, api, vault):
    """The question counts all files, and one undo brings back all bytes."""
    with signed_in(browser, api) as page:
        row = rows_of(page)
        open_note(page, api, "Soup")
        row("Old").click(button="right")
        page.get_by_role("menuitem", name="Delete").click()
        question = page.get_by_role("dialog", name="Delete “Old”?")
        expect(question).to_contain_text("2 files will move to the trash")
        question.get_by_role("button", name="Delete").click()
        page.get_by_role("button", name="Undo").hover()  # which keeps the notice
        left = {"Bread.md", "Soup.md", "Older/Kept.md"}
        wait_until(lambda: {*(read_files(vault) or ())} == left)
        expect(row("Old")).to_have_count(0)
        expect(title(page)).to_have_text("Soup")

        page.get_by_role("button", name="Undo").click()
        wait_until(lambda: read_files(vault) == FILES)


def test_a_note_is_read_in_the_trash_and_restored(browser, api, vault):
    """The Delete key puts it there."""
    with signed_in(browser, api, color_scheme="dark") as page:
        open_note(page, api, "Bread")
        rows_of(page)("Bread").press("Delete")
        expect(title(page)).to_have_text("Recent notes")
        wait_until(lambda: not (vault / "Bread.md").exists())
        open_view(page, "Trash")
        page.locator(".alive").get_by_role("link", name="Bread").click()
        expect(page.locator(".trash-preview strong")).to_have_text("salt")
        expect(page.locator(".trash-preview math")).to_be_visible()
        assert barriers(page) == []
        keep_picture(page, "trash-preview")

        page.get_by_role("button", name="Restore").click()
        expect(page.get_by_role("textbox", name="Text")).to_contain_text("Rye")
        wait_until(lambda: read_files(vault) == FILES)


def test_a_note_without_a_file_is_in_the_tree(browser, api):
    """A new tab opens it again, or the recent notes once it is deleted."""
    with signed_in(browser, api) as page:
        page.keyboard.press("Alt+n")
        page.keyboard.type("Gate\n")
        expect(title(page)).to_have_text("Gate")
        page.keyboard.type("Of oak.")
        expect(page.get_by_role("textbox", name="Text")).to_have_text("Of oak.")
        tab = page.context.new_page()
        open_address(tab, f"http://127.0.0.1:{api.port}/")
        expect(title(tab)).to_have_text("Gate")
        tab.close()

        rows_of(page)("Gate").click(button="right")
        page.get_by_role("menuitem", name="Delete").click()
        expect(rows_of(page)("Gate")).to_have_count(0)
        tab = page.context.new_page()
        open_address(tab, f"http://127.0.0.1:{api.port}/")
        expect(tab.locator(".home-actions")).to_be_visible()


def test_a_version_shows_all_that_it_changed(browser, api):
    """What is restored is the version that was shown."""
    middle = "\n\nA line that stays." * 40
    versions = [f"Costs {n} euros.{middle}\n\nEnd {n}" for n in (500, 600, 450)]
    for text in versions:
        put_note(api, "budget", text)
    with signed_in(browser, api) as page:
        open_note(page, api, "budget")
        open_panel(page, "History").get_by_role("button").nth(1).click()
        dialog = page.get_by_role("dialog")
        expect(dialog.locator("del")).to_have_text(["500", "500"])
        expect(dialog.locator("ins")).to_have_text(["600", "600"])
        assert barriers(page) == []
        dialog.get_by_role("button", name="Restore this version").click()
        expect_body(api, "budget", versions[1])


def test_the_search_returns_to_the_caret(browser, api):
    """Escape closes the search, and never the note."""
    put_note(api, "caret", "ac")
    with signed_in(browser, api) as page:
        text = open_note(page, api, "caret", "!")
        text.press("ArrowLeft")
        page.keyboard.press("Control+o")
        page.get_by_role("textbox", name="Search notes").press("Escape")
        expect(text).to_be_focused()
        page.keyboard.press("Escape")
        page.keyboard.type("b")
        expect_body(api, "caret", "abc")


@pytest.mark.parametrize(
    ("system", "chosen"),
    [("dark", "light"), pytest.param("light", "dark", marks=pytest.mark.variant)],
)
def test_a_chosen_theme_equals_that_of_the_system(browser, api, system, chosen):
    """It outlasts a reload."""
    colours = """[...document.documentElement.computedStyleMap()]
        .filter(([name]) => name.startsWith("--")).map(String).sort()"""
    with signed_in(browser, api, color_scheme=chosen) as page:
        wanted = page.evaluate(colours)
        page.emulate_media(color_scheme=system)
        assert page.evaluate(colours) != wanted
        run(page, f"theme {chosen}")
        expect(page.locator("html")).to_have_css("color-scheme", chosen)
        page.reload()
        expect(page.get_by_role("banner")).to_be_visible()
        assert page.evaluate(colours) == wanted


@pytest.mark.usefixtures("vault")
def test_the_palette_has_every_action(browser, api):
    """Those of the note's menu, its panel, the sidebar and the settings."""
    with signed_in(browser, api) as page:
        open_settings(page, "Folders")
        names = page.locator(
            ".parts a, .sidebar-foot a, .sidebar-actions span"
        ).all_inner_texts()
        open_note(page, api, "Soup")
        page.locator(".sheet-bar [aria-haspopup=menu]").click()
        actions = page.locator("[role=menuitem]:not([aria-expanded]), [role=tab]")
        names += actions.all_inner_texts()
        for submenu in ("View", "Add", "Export", "Erase"):
            page.get_by_role("menuitem", name=submenu, exact=True).click()
            expect(page.get_by_role("menuitem", expanded=True)).to_be_visible()
            names += actions.all_inner_texts()
            page.keyboard.press("ArrowLeft")
        page.keyboard.press("Escape")
        page.keyboard.press("Control+p")

        assert {"Rename", "Delete", "Trash", "Backup", "Backlinks"} <= {*names}
        for name in names:
            expect(page.get_by_role("listbox")).to_contain_text(name, ignore_case=True)


def test_old_addresses_keep_working(browser, api):
    """Each leads to the screen that replaced it."""
    with signed_in(browser, api) as page:
        for old, shown in {
            "land": ".land",
            "devices": ".devices",
            "notes": ".notes-browse",
            "spaces": ".spaces",
            "alive": ".parts [aria-current]:text('By energy')",
            "alive/today": ".parts [aria-current]:text('By date')",
            "time": ".parts [aria-current]:text('Timeline')",
            "alive/trash": "[aria-current][title=Trash]",
        }.items():
            open_address(page, f"http://127.0.0.1:{api.port}/#/{old}")
            expect(page.locator(shown)).to_be_visible()
