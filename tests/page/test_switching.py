"""A tab enters a shared folder without a reload, and takes nothing private along."""

import re

import pytest
from playwright.sync_api import expect

from tests.page.test_new_notes import DROP, labels, text_of
from tests.page.test_spaces import check, line, press
from tests.page.writing import body_of, expect_body
from tests.support.daemons.browser import (
    box_of,
    keep_picture,
    open_address,
    open_settings,
    signed_in,
    wait_until_idle,
)
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.households import files_of, household, save, share, wait_calm
from tests.support.daemons.spaces import in_space

# Both plans have the key `Plan`, so a request to the wrong space would succeed.
FILES = {
    "Plan.md": "Mine. The [[Roof]] leaks. #house #hope\n",
    "Diary.md": "Tired.\n",
    "Home/Plan.md": "Ours.\n",
    "Home/Roof.md": "It leaks. #house\n",
    "Home/Gate.md": "Squeaks.\n",
}
PASTE = """(text, names) => {
    const clipboardData = new DataTransfer();
    names.forEach((name) => clipboardData.items.add(new File([name], name)));
    text.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
}"""


@pytest.fixture(scope="module")
def ada():
    with household() as house:
        daemon = house.first("ada")
        save(daemon, {at: text for at, text in FILES.items() if "/" not in at})
        house.keep_vaults(daemon)
        wait_calm(daemon)
        save(daemon, FILES)
        yield daemon


@pytest.fixture(scope="module")
def shared(ada):
    space = share(ada, "Home")
    wait_calm(ada)
    return in_space(ada, space)


@pytest.fixture
def page(browser, ada, shared):
    """Show the private plan. Afterwards, the shared space must have no secret."""
    with signed_in(browser, ada.api) as tab:
        open_address(tab, f"http://127.0.0.1:{ada.api.port}/#/thought/Plan")
        expect(text_of(tab)).to_contain_text("Mine.")
        press(tab, "Home Shared")
        yield tab
    assert body_of(shared, "Plan").strip() == "Ours."
    assert "secret" not in str(labels(shared))


def enter(page, name="Plan"):
    """Open a shared note. Its row may load later than that of its private namesake."""
    folder = page.locator(".tree li:has(> .tree-row .tree-shared)")
    folder.get_by_role("link", name=name).click()


def open_diary(page):
    page.locator(".tree").get_by_role("link", name="Diary").click()


def expect_shared_plan(page):
    expect(text_of(page)).to_contain_text("Ours.")
    expect(line(page)).to_contain_text("Home")
    wait_until_idle(page)


def hold(page, path):
    """Hold back the next request for a path; the list gets its route."""
    held = []
    page.route(re.compile(path), lambda route: held.extend([route]), times=1)
    return held


def test_the_tree_stays_and_events_follow(page, ada):
    """Back and Forward cross too. Only the shared note has a banner."""
    row = page.locator(".tree").get_by_role("link", name="Diary").element_handle()
    enter(page)
    expect_shared_plan(page)
    page.go_back()
    expect(text_of(page)).to_contain_text("Mine.")
    expect(line(page)).to_have_count(0)
    page.go_forward()
    expect_shared_plan(page)

    save(ada, {"Home/Shed.md": "New.\n"})
    expect(page.locator('[data-path="Home/Shed.md"]')).to_be_visible()
    expect(page.locator(".tree [aria-current=page]")).to_have_count(1)
    assert row.evaluate("(row) => row.isConnected")


def test_settings_are_the_persons_after_a_shared_note(page, ada):
    """By the sidebar, the key and an address. Escape returns to the shared note."""
    enter(page)
    expect_shared_plan(page)
    address = re.sub(r"#.*(\?space=\w+)", r"\1#/settings", page.url)
    for open_them in (
        page.get_by_role("link", name="Settings").first.click,
        lambda: page.keyboard.press("Control+,"),
    ):
        open_them()
        expect(page.get_by_label("Sync Obsidian's settings")).to_be_visible()
        page.keyboard.press("Escape")
        expect_shared_plan(page)
    page.goto("about:blank")
    open_address(page, address)
    expect(line(page)).to_have_count(0)

    open_settings(page, "Backup")
    with page.expect_request(re.compile("/v1/backup")) as backup:
        press(page, "Back up now")
    assert "space" not in f"{backup.value.url} {backup.value.headers}"


def test_a_space_has_its_own_settings_on_its_card(page):
    """They name the space. From there too, the sidebar leads to the person's."""
    open_settings(page, "Sharing")
    keep_picture(page, "space-card")
    press(page, "Space settings")
    expect(page.get_by_role("button", name="Stop sharing")).to_be_visible()
    keep_picture(page, "space-settings")
    card = page.get_by_role("region", name="Home")
    card.get_by_role("link", name="Away from home").click()
    expect(card).to_contain_text("Transfer folders")

    open_settings(page, "Devices")
    expect(card).to_have_count(0)


def test_waiting_uploads_stay_in_their_space(page, ada):
    """The second file is sent only after the click, and the first is sent again."""
    held = hold(page, r"/files\?")
    text_of(page).evaluate(PASTE, ["secret one.txt", "secret two.txt"])
    enter(page)
    expect(text_of(page)).to_contain_text("Ours.")
    expect(page.locator(".unsaved")).to_be_visible()
    held[0].abort()

    expect(page.locator(".unsaved")).to_have_count(0)
    wait_until(lambda: sum("secret " in each for each in labels(ada.api)) == 2)


def test_an_editor_reconnects_to_its_own_space(page, ada):
    """Its socket breaks after the click, with text that the daemon lacks."""
    sockets = []

    def connect(socket):
        socket.connect_to_server()
        sockets.append(socket)

    page.route_web_socket(re.compile("/v1/bodies/"), connect)
    page.reload()
    press(page, "Home Shared")
    text_of(page).press("Control+End")
    sockets[0].on_message(lambda _: None)
    page.keyboard.type(" A secret wish.")
    enter(page)
    expect_shared_plan(page)
    expect(page.locator(".unsaved")).to_be_visible()
    sockets[0].close(code=1001)

    expect(page.locator(".unsaved")).to_have_count(0)
    expect_shared_plan(page)
    assert "A secret wish." in body_of(ada.api, "Plan")


def test_an_import_stays_in_its_space(page, ada, shared):
    """A shared note opens meanwhile."""
    page.get_by_role("link", name="Trash").click()
    held = hold(page, "/v1/import/paths")
    with page.expect_request(re.compile("/v1/import/paths")):
        page.evaluate(DROP)
    enter(page)
    expect(text_of(page)).to_contain_text("Ours.")
    held[0].continue_()

    expect_shared_plan(page)
    wait_until(lambda: "Dropped" in labels(ada.api) - labels(shared))


def test_undo_brings_no_private_text_into_a_namesake(page, ada):
    """The history of the private note has its deleted text."""
    text_of(page).press("Control+a")
    page.keyboard.press("Backspace")
    expect_body(ada.api, "Plan", "")
    enter(page)
    expect_shared_plan(page)
    text_of(page).press("Control+z")

    expect(text_of(page)).to_have_text("Ours.")
    wait_calm(ada)
    save(ada, FILES)
    wait_until(lambda: "Mine." in body_of(ada.api, "Plan"))


def test_a_dialog_acts_on_its_row_after_back(page):
    """The private plan is renamed while its shared namesake is open."""
    enter(page)
    expect_shared_plan(page)
    open_diary(page)
    page.locator('[data-path="notes/Plan.md"] a').press("F2")
    page.get_by_role("dialog").get_by_label("Name").fill("secret")
    page.go_back()
    expect(page.locator(".cm-content")).to_contain_text("Ours.")
    page.get_by_role("dialog").get_by_role("button", name="Rename").click()

    expect(page.locator('[data-path="notes/secret.md"]')).to_be_visible()
    press(page, "Undo")
    expect(page.locator('[data-path="notes/Plan.md"]')).to_be_visible()


def test_namesakes_of_two_spaces_stand_side_by_side(page, ada):
    """Each pane writes to its own, and only the shared one has the line above it."""
    enter(page)
    expect_shared_plan(page)
    page.locator('[data-path="notes/Plan.md"] a').click(modifiers=["Control", "Alt"])
    expect(text_of(page)).to_contain_text(["Ours.", "Mine."])
    page.reload()
    expect(text_of(page)).to_contain_text(["Ours.", "Mine."])
    text_of(page).last.press("Control+End")
    page.keyboard.type(" Beside.")

    wait_until(lambda: "Beside." in body_of(ada.api, "Plan"))
    readers = box_of(line(page).get_by_role("link"))
    assert readers["x"] + readers["width"] <= box_of(text_of(page).last)["x"]
    keep_picture(page, "two-spaces")


def test_a_refused_text_becomes_a_private_note(page, ada):
    """Its card outlives the switch."""
    page.route(
        re.compile("/relabel|/tree/move"), lambda route: route.fulfill(status=409)
    )
    press(page, "Rename")
    page.keyboard.type("secret title")
    enter(page)
    expect_shared_plan(page)
    page.locator(".unsaved").get_by_role("button", name="new note").click()

    expect(page.get_by_role("heading", level=1)).to_have_text("secret title")
    assert "secret title" in labels(ada.api)


def test_search_recent_notes_and_tags_cover_the_vault(page):
    """A shared note with the name comes before a private one that mentions it."""
    page.keyboard.press("Control+o")
    page.keyboard.type("Roof")
    expect(page.locator(".say-hit .said")).to_have_text(["Roof", "Plan"])
    check(page, "vault-search")
    page.keyboard.press("Enter")
    expect(text_of(page)).to_contain_text("It leaks.")
    page.keyboard.press("Control+o")
    page.keyboard.press("Enter")
    expect(text_of(page)).to_contain_text("Mine.")

    press(page, "Tags")
    page.locator(".tree-tags").get_by_role("button", name="house 2").click()
    expect(page.locator(".tree-tags a")).to_have_text(["Plan", "Roof"])
    page.keyboard.press("Control+Shift+f")
    page.locator(".kept-search input").fill("leaks")
    for name, text in (("Home Shared", "It leaks."), ("Plan", "Mine.")):
        page.locator(".kept-search").get_by_role("link", name=name).click()
        expect(text_of(page)).to_contain_text(text)


def test_lists_have_shared_notes_but_select_only_one_space(page):
    """Selecting the private plan does not select its shared namesake."""
    page.get_by_role("link", name="Fractality").click()
    expect(page.locator(".home-recent a", has_text="Roof")).to_contain_text("Shared")
    page.locator(".tree-all").click()
    plans = page.locator(".alive-row", has_text="Plan")
    expect(plans).to_have_count(2)
    for mark in plans.locator("input").all():
        mark.check()
        expect(plans.locator("input:checked")).to_have_count(1)
    plans.get_by_role("link", name="Shared").click()
    expect_shared_plan(page)


def test_the_folder_filter_takes_paths_of_the_vault(page):
    """The shared space itself knows no folder `Home`."""
    page.evaluate("location.hash = '#/say/all/leaks'")
    expect(page.locator(".say-hit")).to_have_count(2)
    page.locator("[list=say-folders]").fill("Home")
    expect(page.locator(".say-hit .said")).to_have_text(["Roof"])


def test_private_suggestions_come_last_and_warn(page, ada):
    """So Enter alone puts no private name into a shared note."""
    enter(page, "Gate")
    expect(text_of(page)).to_contain_text("Squeaks.")
    text_of(page).press("Control+End")
    options = page.get_by_role("option")
    page.keyboard.type("#ho")
    expect(options).to_have_text(["#house", "#ho", "#hope"])
    page.keyboard.type(" [[Dia")
    expect(options).to_contain_text(["Create note: Dia", "Members cannot follow"])
    options.last.click()

    wait_until(lambda: "[[Diary]]" in files_of(ada)["Home/Gate.md"])


def test_a_placeholder_leads_to_its_note_once_the_search_is_closed(page, ada):
    """A new private link to a shared note gets a placeholder."""
    save(ada, {"Home/Well.md": "Deep.\n", "Later.md": "[[Well]]\n"})
    wait_calm(ada)
    wait_until(lambda: ada.api.request("GET", "/v1/nodes/Well").status == 200)
    wait_until_idle(page)
    held = hold(page, "/Well/meant")
    with page.expect_request(re.compile("/Well/meant")):
        page.evaluate("location.hash = '#/thought/Well'")
    page.keyboard.press("Control+o")
    held[0].continue_()
    wait_until_idle(page)

    expect(page.get_by_role("textbox", name="Search notes")).to_be_visible()
    page.keyboard.press("Escape")
    expect(text_of(page)).to_contain_text("Deep.")
