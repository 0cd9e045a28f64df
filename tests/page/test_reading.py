"""Reading never writes, and the page is honest about what is saved and synced."""

import pytest
from playwright.sync_api import expect

from tests.page.writing import expect_body, open_note, put_note
from tests.support.daemons.browser import (
    NARROW,
    WIDE,
    barriers,
    keep_picture,
    signed_in,
)
from tests.support.daemons.daemons import Daemon, environment, make_home, wait_until
from tests.support.daemons.device_groups import devices, start, wait_in_step
from tests.support.daemons.stand_in_program import PROGRAM, VARIABLES
from tests.support.replicas.replicas import scratch_folder

NOTES = {
    "Trip": "A plan.\n\nIt is about #Travel, the [[Packing list]] and [[Ferry]].\n",
    "Ferry times": "Book early. #travel\n",
    "Sleeper": "To Vienna. #travel/train\n",
    "Who pays for the new roof": "",
}


def graph_of(api):
    """Return what any write changes. The digest also changes with the land's layout."""
    nodes = api.get("/v1/nodes")["items"]
    return {each["key"]: each["version"] for each in nodes}, api.space()["edges"]


@pytest.fixture(scope="module")
def vault():
    """Run a daemon with a model and a notes folder; yield its API and the folder."""
    with scratch_folder() as folder:
        make_home(folder / "home")
        notes = folder / "notes"
        notes.mkdir()
        for name, text in NOTES.items():
            (notes / f"{name}.md").write_text(text)
        variables = environment(**VARIABLES)
        daemon = Daemon(folder / "home", variables=variables, program=PROGRAM).start()
        try:
            api = daemon.api
            api.request("POST", "/v1/notes-folders", {"path": str(notes)})
            wait_until(lambda: api.get("/v1/notes-folders")["items"][0]["in_step"])
            wait_until(lambda: api.get("/v1/status")["embeddings"]["queued"] == 0)
            yield api, notes
        finally:
            daemon.kill()


@pytest.mark.parametrize(
    ("size", "colours", "language"),
    [
        (WIDE, "light", "en"),
        pytest.param(NARROW, "dark", "de", marks=pytest.mark.variant),
    ],
)
def test_a_tag_lists_its_notes(browser, vault, size, colours, language):
    """Nested tags unfold, and nothing is changed."""
    api, _ = vault
    before = graph_of(api)
    with signed_in(browser, api, size, color_scheme=colours, locale=language) as page:
        open_note(page, api, "Trip").get_by_role("link", name="#Travel").click()
        tagged = page.get_by_role("region", name="#travel")
        tagged.get_by_role("button", name="train").click()
        expect(tagged.get_by_role("link", name="Sleeper")).to_be_visible()
        expect(tagged.get_by_role("link", name="Trip")).to_be_visible()
        keep_picture(page, f"tagged-{colours}")
        assert not barriers(page)
        page.reload()
        tagged.get_by_role("link", name="Ferry times").click()
        expect(page.get_by_role("heading", level=1)).to_have_text("Ferry times")
    assert graph_of(api) == before


@pytest.mark.parametrize("waits", [True, False])
def test_enter_opens_a_result_by_meaning(browser, vault, waits):
    """Also if it is pressed before the result is shown."""
    api, _ = vault
    before, title = graph_of(api), "Who pays for the new roof"
    with signed_in(browser, api) as page:
        page.keyboard.press("/")
        page.get_by_role("textbox").fill("Who pays for the new windows")
        if waits:
            expect(page.locator(".say-hit[aria-current=true]")).to_contain_text(title)
            keep_picture(page, "say-meaning")
        page.keyboard.press("Enter")
        expect(page.locator(".sheet h1")).to_have_text(title)
    assert graph_of(api) == before


def test_a_link_to_no_note_changes_only_what_was_asked(browser, vault):
    """A new note leaves the text alone; choosing another one updates just the link."""
    api, notes = vault
    with signed_in(browser, api) as page:
        open_note(page, api, "Trip").get_by_role("link", name="Packing list").click()
        page.get_by_role("button", name="Create note").click()
        expect(page.get_by_role("heading", level=1)).to_have_text("Packing list")
        open_note(page, api, "Trip").get_by_role("link", name="Ferry").click()
        question = page.get_by_role("dialog")
        expect(question).to_contain_text("updates the link")
        keep_picture(page, "link-unresolved")
        question.get_by_role("button", name="Ferry times").click()
        wait_until(lambda: "Ferry times" in (notes / "Trip.md").read_text())
    wanted = NOTES["Trip"].replace("[[Ferry]]", "[[Ferry times|Ferry]]")
    assert (notes / "Trip.md").read_text() == wanted


def test_a_text_that_is_typed_over_is_in_the_history(browser, api):
    """Ctrl+A and one letter lose nothing that was saved."""
    paragraph = "A paragraph that took some thinking."
    put_note(api, "essay", "")
    with signed_in(browser, api) as page:
        open_note(page, api, "essay").focus()
        page.keyboard.type(paragraph)
        expect_body(api, "essay", paragraph)
        page.keyboard.press("Control+a")
        page.keyboard.press("x")
        expect_body(api, "essay", "x")
    last = api.get("/v1/nodes/essay/history")["items"][0]["id"]
    assert paragraph in api.get(f"/v1/nodes/essay/history/{last}").values()


@pytest.mark.parametrize("edit", ["text", "link"])
def test_safety_ends_with_the_first_unsynced_edit(browser, tmp_path, edit):
    """It returns when the other device has the edit."""
    with devices(tmp_path, "laptop", "desk") as (laptop, desk):
        for key in ("essay", "plan"):
            put_note(laptop.api, key, "Start.")
        wait_in_step(laptop, desk)
        assert desk.stop() == 0
        with signed_in(browser, laptop.api) as page:
            bar = page.get_by_role("banner")
            # Reading for two seconds adds energy, which is an unsynced change too.
            page.route("**/pulse", lambda route: route.fulfill(json={}))
            text = open_note(page, laptop.api, "essay")
            # A page asks everything once more after OPENING_MS, which would hide a
            # status that does not follow the edit.
            page.wait_for_timeout(2000)
            expect(bar).to_contain_text("Synced to 2 devices")
            if edit == "text":
                text.press("x")
            else:
                laptop.api.put_edge("essay", "plan")
            expect(bar).to_contain_text("Synced to 1 of 2 devices")
            keep_picture(page, f"unsynced-{edit}")
            start(desk)
            expect(bar).to_contain_text("Synced to 2 devices")
