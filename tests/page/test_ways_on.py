"""A screen that cannot do what was asked says so, and offers a way on."""

from playwright.sync_api import expect

from tests.support.daemons.browser import keep_picture, open_settings, signed_in
from tests.support.daemons.daemons import node_path, serving, wait_until
from tests.support.daemons.desktops import desktop_in
from tests.support.daemons.first_runs import confirm_phrase
from tests.support.daemons.households import household
from tests.support.daemons.spaces import in_space, invite, new_space
from tests.support.replicas.app_exports import enex, enex_note


def test_a_search_without_results_makes_no_note(browser, tmp_path):
    """Enter still creates a note from plain words."""
    with serving(tmp_path / "home") as daemon, signed_in(browser, daemon.api) as page:
        page.keyboard.press("/")
        field = page.get_by_role("textbox", name="Search notes")
        field.fill("tag:nosuch")
        expect(page.get_by_text("No results found.")).to_be_visible()
        field.press("Enter")
        keep_picture(page, "no-results")
        field.fill("Barn")
        field.press("Enter")

        expect(field).to_have_count(0)
        assert [e["label"] for e in daemon.api.get("/v1/nodes")["items"]] == ["Barn"]


def test_an_import_is_shown_and_undone_after_a_later_change(browser, tmp_path):
    """The later change stays. The import is no folder for new notes."""
    (tmp_path / "Work.enex").write_bytes(enex(enex_note("Budget")))
    with serving(tmp_path / "home") as daemon, signed_in(browser, daemon.api) as page:
        open_settings(page, "Import and export")
        page.locator("input[type=file]").first.set_input_files(tmp_path / "Work.enex")
        row = page.get_by_role("navigation", name="Notes").get_by_text("Budget")
        page.get_by_role("button", name="Show the notes").click()
        expect(row).to_be_visible()
        keep_picture(page, "imported")
        open_settings(page, "Folders")
        expect(page.get_by_text("Default: no file, until")).to_be_visible()
        expect(page.get_by_text("Put it on this computer")).to_be_visible()
        daemon.api.put_node("later")

        open_settings(page, "Import and export")
        page.get_by_role("button", name="Undo").click()

        expect(row).to_have_count(0)
        assert daemon.api.request("GET", node_path("Budget")).status == 404
        assert daemon.api.request("GET", node_path("later")).status == 200


def test_a_template_needs_no_folder(tmp_path):
    """Its name begins with that of the usual folder."""
    with serving(tmp_path / "home") as daemon:
        for text in ("Templates/Meeting", "Templates are useful"):
            note = {"text": text, "body": "# {{title}}", "place": {}}
            daemon.api.request("POST", "/v1/thoughts", note)

        (template,) = daemon.api.get("/v1/templates")["items"]

        assert template["name"] == "Meeting"


def test_a_short_code_joins_a_space_from_the_welcome_screen(browser, tmp_path):
    """Without a vault, a note is then dragged into the space."""
    with (
        household() as house,
        desktop_in(tmp_path) as desktop,
        browser.new_context() as context,
    ):
        ada = house.first("ada")
        space = new_space(ada)
        code = invite(ada, space, "Bob")
        page = context.new_page()
        desktop.click()
        page.goto(desktop.opened()[-1])
        page.get_by_role("button", name="Paste an invitation").click()
        page.get_by_label("Pairing code or invitation").fill(code["code"])
        page.get_by_label("Address, if").fill(code["endpoint"])
        page.get_by_role("button", name="Connect").click()
        dialog = page.get_by_role("dialog")
        expect(dialog).to_be_visible()
        confirm_phrase(desktop)
        dialog.get_by_role("button", name="Show the invitation").click()
        dialog.get_by_role("button", name="Join").click()
        expect(dialog).to_have_count(0)
        desktop.api.put_node("Ferry")

        tree = page.get_by_role("navigation", name="Notes")
        tree.get_by_text("Ferry").drag_to(tree.get_by_role("link", name="family"))
        keep_picture(page, "drag-without-a-vault")
        dialog.get_by_role("button", name="Move").click()

        wait_until(lambda: b"Ferry" in in_space(ada, space).export())
