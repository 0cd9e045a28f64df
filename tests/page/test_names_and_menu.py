"""A note has one name, its use counts, and its screen offers only working actions."""

import pytest
from playwright.sync_api import expect

from tests.page.test_navigation import LONG, title
from tests.page.writing import choose_action, open_note
from tests.support.daemons.browser import (
    barriers,
    keep_picture,
    open_address,
    open_settings,
    open_view,
    signed_in,
    wait_until_idle,
)
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.replicas.moved_vaults import save_files

FILES = {
    "old-mill.md": "# The watermill\n\nBy the river.\n",
    "Walk.md": "To [[old-mill]] and [[Nowhere]]. #out\n",
    "Plan.md": "---\nstatus: open\n---\nText\n",
    "Topics.md": "- Money\n",
    "Tasks.md": "Soon:\n\n- [ ] Roof\n",
    "Pond.md": "Ducks",
    "Long.md": LONG,
    "Board.canvas": '{"nodes": [], "edges": []}',
}


@pytest.fixture(scope="module", autouse=True)
def vault(api, tmp_path_factory):
    folder = tmp_path_factory.mktemp("names") / "Home"
    save_files(folder, FILES)
    api.request("POST", "/v1/notes-folders", {"path": str(folder)})
    wait_until(lambda: api.get("/v1/notes-folders")["items"][0]["in_step"])
    return folder


def energy(api, key):
    return api.get(node_path(key))["energy"]["atp"]


def test_a_note_is_called_and_renamed_by_its_file(browser, api, vault):
    """Lists, graph and search agree. The heading stays, and a taken name is refused."""
    with signed_in(browser, api) as page:
        expect(page.locator(".home-recent")).to_contain_text("old-mill")
        open_view(page, "Graph")
        page.get_by_label("Filter notes").fill("river")
        expect(page.locator(".land-name")).to_have_text(["old-mill"])
        page.keyboard.press("Control+o")
        page.get_by_role("textbox", name="Search notes").fill("watermill")
        hit = page.locator(".say-hit", has_text="The watermill")
        hit.get_by_text("old-mill").click()
        expect(page.locator(".cm-content")).to_contain_text("The watermill")
        wait_until_idle(page)

        choose_action(page, "Rename")
        page.keyboard.type("Bakery\n")
        wait_until((vault / "Bakery.md").exists)
        wait_until(lambda: "[[Bakery]]" in (vault / "Walk.md").read_text())
        assert (vault / "Bakery.md").read_text() == FILES["old-mill.md"]
        expect(page).to_have_title("Bakery · Fractality")

        choose_action(page, "Rename")
        page.keyboard.type("Walk\n")
        expect(title(page, "Bakery")).to_be_visible()
        keep_picture(page, "rename-refused")


def test_a_rename_is_undone_after_a_later_edit(browser, api):
    """The edit stays."""
    with signed_in(browser, api) as page:
        open_note(page, api, "Pond")
        choose_action(page, "Rename")
        page.keyboard.type("Lake\n")
        page.get_by_role("button", name="Undo").hover()
        page.locator(".cm-content").press("Control+End")
        page.keyboard.type(" swim")
        wait_until(lambda: b"swim" in api.request("GET", "/v1/nodes/Pond/body").content)

        page.get_by_role("button", name="Undo").click()

        expect(page).to_have_title("Pond · Fractality")
        expect(page.locator(".cm-content")).to_have_text("Ducks swim")


def test_reading_adds_energy_and_changes_nothing(browser, api):
    """The note's time, version and history stay, and so does the last step to undo."""

    def state():
        node = api.get(node_path("Plan")) | {"energy": None}
        return node, api.get(node_path("Plan", "/history")), api.get("/v1/undo")

    before, atp = state(), energy(api, "Plan")
    with signed_in(browser, api) as page:
        open_note(page, api, "Plan")
        wait_until(lambda: energy(api, "Plan") > atp + 0.2)
    assert state() == before


def test_each_kind_of_edit_adds_energy(browser, api):
    """A property, a ticked task and a new topic count as typing does."""
    before = {key: energy(api, key) for key in ("Plan", "Tasks", "Topics")}
    with signed_in(browser, api) as page:
        open_note(page, api, "Tasks").get_by_role("checkbox").click()
        open_note(page, api, "Plan")
        page.get_by_role("button", name="Properties").click()
        page.get_by_label("status", exact=True).fill("done")
        page.keyboard.press("Enter")
        open_note(page, api, "Topics")
        choose_action(page, "Open as mind map")
        page.get_by_role("button", name="Add child").click()
        page.keyboard.type("Loan\n")
        wait_until(lambda: all(energy(api, k) > e + 0.9 for k, e in before.items()))


def test_a_note_opens_where_it_was_left(browser, api):
    """An address with a place of its own leads there instead."""
    with signed_in(browser, api) as page:
        text = open_note(page, api, "Long", "%3FParagraph%2090")
        expect(text.get_by_text("Paragraph 91 ")).to_be_in_viewport()
        open_note(page, api, "Walk")
        open_view(page, "Long")
        expect(text.get_by_text("Paragraph 91 ")).to_be_in_viewport()
        open_note(page, api, "Walk")
        open_note(page, api, "Long", "%3FParagraph%2030")
        expect(text.get_by_text("Paragraph 31 ")).to_be_in_viewport()


def test_the_menu_is_short_and_its_submenus_work_by_keys(browser, api):
    """An attachment has neither an editor nor the actions on a text."""
    with signed_in(browser, api) as page:
        open_note(page, api, "Walk")
        page.locator(".sheet-bar [aria-haspopup=menu]").click()
        items = page.get_by_role("menuitem")
        expect(items).to_have_count(10)  # spaces and circles add one each
        items.filter(has_text="Export").press("ArrowRight")
        expect(items.filter(has_text="Print…")).to_be_focused()
        assert barriers(page) == []
        page.keyboard.press("Escape")
        expect(items.filter(has_text="Export")).to_be_focused()
        page.keyboard.press("Escape")

        open_view(page, "Board.canvas")
        expect(page.get_by_text("Start writing")).to_have_count(0)
        expect(page.locator(".file-viewer")).to_be_attached()
        expect(page.locator(".cm-content")).to_be_hidden()
        page.locator(".sheet-bar [aria-haspopup=menu]").click()
        expect(items).to_have_count(8)


def test_counts_and_filters_name_notes_and_files(browser, api):
    """Tags and placeholders are left out."""
    with signed_in(browser, api) as page:
        page.get_by_role("link", name="By date").click()
        expect(page.get_by_role("option")).to_have_text(["All types", "note", "file"])
        open_settings(page, "Sharing")
        expect(page.get_by_role("main")).to_contain_text("7 notes, 1 file.")


def test_members_do_not_learn_which_notes_one_reads(browser, api):
    """Reading a shared note sends no pulse."""
    space = api.request(
        "POST", "/v1/spaces", {"name": "Club", "member": "Ada"}
    ).document["space"]
    api.request("PUT", f"/v1/nodes/rules?space={space['id']}", {"label": "Rules"})
    with signed_in(browser, api) as page:
        asked = []
        page.on("request", lambda request: asked.append(request.url))
        page.clock.install()
        place = f"?space={space['id']}#/thought/rules"
        open_address(page, f"http://127.0.0.1:{api.port}/{place}")
        expect(title(page, "Rules")).to_be_visible()
        page.clock.fast_forward(5000)
        wait_until_idle(page)
        assert [url for url in asked if url.split("?")[0].endswith("/pulse")] == []
