"""A note gets into a shared folder only if the person chooses that folder."""

import re
from datetime import UTC, datetime

import pytest
from playwright.sync_api import expect

from tests.page.test_spaces import check, line, press, visit
from tests.page.writing import choose_action, put_note
from tests.support.daemons.browser import signed_in, wait_until_idle
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.households import (
    files_of,
    household,
    join_with_folder,
    run,
    save,
    share,
    vault,
    wait_calm,
    wait_role,
)
from tests.support.daemons.spaces import in_space, new_space

FILES = {
    # New notes go beside the open one, which must not be a shared one.
    ".obsidian/app.json": '{"newFileLocation": "current"}',
    ".obsidian/daily-notes.json": '{"template": "Templates/Daily"}',
    "Templates/Daily.md": "Dear diary\n",
    "Templates/Job.md": "Ask for a price.\n",
    "Home/Roof.md": "Old tiles.\n\nSee [[Gutter]].\n",
    "Home/Gate.md": "",
}
DROP = """() => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(["Mine."], "Dropped.md"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
}"""


@pytest.fixture(scope="module")
def house():
    with household() as made:
        yield made


@pytest.fixture(scope="module")
def ada(house):
    daemon = house.first("ada")
    save(daemon, FILES)
    run(daemon, "folder", "add", vault(daemon), "--with-new-thoughts")
    return daemon


@pytest.fixture(scope="module")
def space(ada):
    shared = share(ada, "Home")
    wait_calm(ada)
    return shared


@pytest.fixture(scope="module")
def tab(browser, ada, space):
    with signed_in(browser, ada.api) as opened:
        opened.clock.set_fixed_time(datetime(2031, 3, 5, 12, tzinfo=UTC))
        yield opened


@pytest.fixture
def page(tab, ada, space):
    """Show a note of the shared folder."""
    visit(tab, ada, space, "thought/Roof")
    expect(text_of(tab)).to_contain_text("Old tiles.")
    return tab


def text_of(page):
    return page.get_by_role("textbox", name="Text", exact=True)


def labels(api):
    return {each["label"] for each in api.get("/v1/nodes")["items"]}


def expect_personal(page):
    expect(page).not_to_have_url(re.compile("space="))
    wait_until_idle(page)
    expect(line(page)).to_have_count(0)


def write(page, daemon, file, words):
    """Type into the note that has just opened, and wait for the words in its file."""
    expect(text_of(page)).to_be_focused()
    page.keyboard.type(words)
    wait_until(lambda: words in files_of(daemon).get(file, ""))


def run_command(page, name):
    page.keyboard.press("Control+p")
    page.get_by_role("option", name=name).click()


def test_today_is_the_daily_note_of_the_vault(page, ada, space):
    """The diary stays private while a shared note is open."""
    press(page, "Today")

    expect_personal(page)
    expect(text_of(page)).to_contain_text("Dear diary")
    page.keyboard.type("Tired.")
    wait_until(lambda: "Tired." in str(files_of(ada)))
    assert "Tired." not in str(files_of(ada, "Home"))
    assert "2031-03-05" not in labels(in_space(ada, space))


def test_a_new_note_goes_to_the_vault(page, ada, space):
    """Text that is typed at once reaches the new note, and not the shared one."""
    text_of(page).click()
    page.keyboard.press("Alt+n")
    page.get_by_role("dialog").get_by_label("Name").fill("Doubts")
    expect(page.get_by_role("dialog")).to_contain_text("Only you can read it.")
    check(page, "new-note")
    page.keyboard.press("Enter")
    expect(page.get_by_role("dialog")).to_have_count(0)
    page.keyboard.type("Early")

    wait_until(lambda: "Early" in files_of(ada).get("Doubts.md", ""))
    assert "Early" not in str(files_of(ada, "Home"))
    assert "Doubts" in labels(ada.api) - labels(in_space(ada, space))


def test_the_search_creates_a_note_in_the_vault(page, ada):
    """The search names no folder, so its note is private."""
    page.keyboard.press("Control+o")
    page.get_by_role("textbox", name="Search notes").fill("Presents")
    press(page, "Create note")

    expect_personal(page)
    write(page, ada, "Presents.md", "A kite.")


def test_a_new_mind_map_goes_to_the_vault(page, ada, space):
    """The members get no note."""
    before = labels(in_space(ada, space))
    run_command(page, "New mind map")

    expect_personal(page)
    expect(page.get_by_role("tree")).to_be_focused()
    assert labels(in_space(ada, space)) == before


def test_a_shared_note_takes_a_template_of_the_vault(page, ada):
    """The space has no templates of its own."""
    page.locator(".tree").get_by_role("link", name="Gate").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Gate")
    wait_until_idle(page)
    choose_action(page, "Insert template")
    page.get_by_role("option", name="Job").click()

    wait_until(lambda: "Ask for a price." in files_of(ada)["Home/Gate.md"])


def test_a_chosen_folder_gets_the_note(page, ada):
    """So does the folder of a shared note that links to it. Both dialogs say so."""
    readers = "All members of “Home” can read it."
    page.get_by_role("link", name="Gutter").first.click()
    expect(page.get_by_role("dialog")).to_contain_text(readers)
    press(page, "Cancel")
    page.locator(".tree").get_by_role("link", name="Gate").click(button="right")
    page.get_by_role("menuitem", name="New note here…").click()
    expect(page.get_by_role("dialog")).to_contain_text(readers)
    page.get_by_role("dialog").get_by_label("Name").fill("Fence")
    check(page, "new-note-here")
    press(page, "Create")

    expect(page.get_by_role("heading", level=1)).to_have_text("Fence")
    write(page, ada, "Home/Fence.md", "Oak.")


def test_a_name_with_a_shared_folder_says_who_reads_it(page, ada):
    """The button changes too, and the note goes into that folder."""
    page.keyboard.press("Alt+n")
    page.get_by_role("dialog").get_by_label("Name").fill("Home/Soup")
    expect(page.get_by_role("dialog")).to_contain_text("All members of “Home”")
    press(page, "Create shared note")

    expect(page.get_by_role("heading", level=1)).to_have_text("Soup")
    write(page, ada, "Home/Soup.md", "Leek.")


def test_the_folder_picker_offers_the_whole_vault(page, ada):
    """A new folder below a shared one is shared."""
    run_command(page, "New note in a folder")
    expect(page.get_by_role("option", name="notes/Home Shared")).to_be_visible()
    page.get_by_role("combobox").fill("Home/Cellar")
    page.keyboard.press("Enter")
    expect(page.get_by_role("dialog")).to_contain_text("All members of “Home”")
    page.keyboard.type("Wine\n")

    wait_until(lambda: "Home/Cellar/Wine.md" in files_of(ada))


def test_a_dropped_file_is_shared_only_after_a_question(page, ada, space):
    """Only the import on the space's card asks. Elsewhere, a drop is for the vault."""
    visit(page, ada, space, "home")
    page.evaluate(DROP)
    wait_until(lambda: "Dropped" in labels(ada.api))

    visit(page, ada, space, f"settings/sharing/{space}/import")
    for answer in ("Cancel", "Share the files"):
        page.evaluate(DROP)
        expect(page.get_by_role("dialog")).to_contain_text("Share 1 file with “Home”?")
        wait_until_idle(page)
        assert "Dropped" not in labels(in_space(ada, space))
        press(page, answer)
    wait_until(lambda: "Dropped" in labels(in_space(ada, space)))


def test_a_space_outside_the_vault_takes_new_notes_only_by_choice(tab, ada):
    """Having read one of its notes is no choice."""
    club = new_space(ada, "club")
    put_note(in_space(ada, club), "rules", "Be kind.")
    visit(tab, ada, club, "thought/rules")
    tab.keyboard.press("Alt+n")
    expect(tab.get_by_role("dialog")).to_contain_text("Only you")
    tab.keyboard.type("Fees")
    tab.get_by_role("combobox", name="Space").select_option(label="club")
    expect(tab.get_by_role("dialog")).to_contain_text("All members of “club”")
    press(tab, "Create")
    expect(tab.get_by_role("heading", level=1)).to_have_text("Fees")

    tab.keyboard.press("Alt+t")
    expect_personal(tab)
    assert labels(in_space(ada, club)) == {"Rules", "Fees"}

    visit(tab, ada, club, "thought/rules")
    run_command(tab, "Open today's shared note in “club”")
    expect(tab.get_by_role("heading", level=1)).to_have_text("2031-03-05")
    assert "2031-03-05" in labels(in_space(ada, club))


def test_a_reader_of_a_shared_folder_makes_own_notes(browser, house, ada, space):
    """The role in the space does not limit the vault."""
    bob = house.first("bob")
    house.keep_vaults(bob)
    join_with_folder(ada, space, bob, "Home", "reader")
    wait_role(bob, space, "reader")
    with signed_in(browser, bob.api) as page:
        visit(page, bob, space, "home")
        press(page, "New")
        page.get_by_role("menuitem", name="New note").click()
        page.get_by_role("dialog").get_by_label("Name").fill("Mine")
        press(page, "Create")

        expect_personal(page)
        expect(text_of(page)).to_be_focused()
        assert "Mine" in labels(bob.api)
