"""The page never calls safe what the daemon has not stored."""

from collections.abc import Iterator
from typing import Final

import pytest
from playwright.sync_api import Browser, Locator, Page, WebSocketRoute, expect

from tests.page.writing import body_of, expect_body, open_note, put_note
from tests.support.daemons.browser import (
    NARROW,
    barriers,
    close_note,
    keep_picture,
    signed_in,
)
from tests.support.daemons.daemons import Daemon, make_home, node_path, wait_until
from tests.support.replicas.replicas import scratch_folder

HOLDS_BACK: Final = """() => {
  const event = new Event("beforeunload", { cancelable: true });
  dispatchEvent(event);
  return event.defaultPrevented;
}"""
STORAGE: Final = """async () =>
  JSON.stringify([localStorage, sessionStorage, await indexedDB.databases()])"""
PASTE_FILE: Final = """(text) => {
  const clipboardData = new DataTransfer();
  clipboardData.items.add(new File(["beams"], "list.txt", { type: "text/plain" }));
  const kind = { clipboardData, bubbles: true, cancelable: true };
  text.dispatchEvent(new ClipboardEvent("paste", kind));
}"""


@pytest.fixture(scope="module")
def daemon() -> Iterator[Daemon]:
    """Run a daemon that the tests end and start again."""
    with scratch_folder() as folder:
        make_home(folder / "home")
        running = Daemon(folder / "home").start()
        try:
            yield running
        finally:
            if running.process is not None:
                running.kill()


def card_of(page: Page) -> Locator:
    """Return what tells of things that are not saved."""
    return page.get_by_role("complementary", name="Not saved")


def test_a_daemon_that_hangs_is_noticed(browser: Browser, daemon: Daemon) -> None:
    """Its socket is open, but nothing comes back: neither letters nor deletions."""
    put_note(daemon.api, "roof", "Grey tiles")
    with signed_in(browser, daemon.api, NARROW, color_scheme="dark") as page:
        open_note(page, daemon.api, "roof", "!")
        card, foot = card_of(page), page.locator(".sheet footer")
        with daemon.standing_still():
            page.keyboard.press("Backspace")
            expect(card).to_contain_text("only unsaved changes are deletions")
            page.keyboard.type(" or slate")

            expect(foot).to_have_text("Some of your changes are not saved.")
            assert page.evaluate(HOLDS_BACK)
            lost = card.get_by_role("textbox", name="Not saved in “Roof”")
            expect(lost).to_have_value(" or slate")
            assert "slate" not in page.evaluate(STORAGE)
            assert barriers(page) == []
            keep_picture(page, "unsaved-narrow-dark")

        expect(card).to_be_hidden()
        assert body_of(daemon.api, "roof") == "Grey tile or slate"
        expect(foot).to_contain_text("Only on this device")
        assert not page.evaluate(HOLDS_BACK)


def test_all_is_saved_when_the_daemon_is_back(browser: Browser, daemon: Daemon) -> None:
    """Words, a file, a property and a title wait, also after the thought was left."""
    put_note(daemon.api, "mill", "Old walls", metadata={"status": "open"})
    allowed = ["clipboard-read", "clipboard-write"]
    with signed_in(browser, daemon.api, permissions=allowed) as page:
        text = open_note(page, daemon.api, "mill", "!")
        port = str(daemon.api.port)
        daemon.kill()
        expect(page.locator(".sheet footer")).to_contain_text("are not saved until")

        page.keyboard.press("Backspace")
        page.keyboard.type(", new roof")
        page.get_by_role("button", name="Properties").press("Enter")
        page.get_by_role("textbox", name="status").fill("done")
        page.get_by_role("button", name="Rename").press("Enter")
        page.keyboard.type("Our mill\n")
        card = card_of(page)
        card.get_by_text("3 changes").click()
        card.get_by_role("button", name="Copy").first.click()
        expect(card.get_by_role("button", name="Copied")).to_be_visible()
        assert page.evaluate("navigator.clipboard.readText()") == ", new roof"
        text.evaluate(PASTE_FILE)
        expect(card.get_by_role("button", name="Download")).to_be_visible()
        keep_picture(page, "unsaved-light")
        close_note(page)
        expect(page.locator(".sheet")).to_be_hidden()

        api = daemon.start("--port", port).api

        expect(card).to_be_hidden()
        node = api.get(node_path("mill"))
        assert (node["label"], node["metadata"]) == ("Our mill", {"status": "done"})
        (file,) = api.get(node_path("mill", "/files"))["items"]
        assert body_of(api, "mill") == f"Old wall, new roof![[{file['name']}]]\n"


def test_words_for_a_deleted_thought_stay(browser: Browser, daemon: Daemon) -> None:
    """It was deleted while the tab could not reach the daemon."""
    put_note(daemon.api, "weir", "It leaks.")
    with signed_in(browser, daemon.api) as page:
        open_note(page, daemon.api, "weir", "!")
        port = str(daemon.api.port)
        daemon.kill()
        page.keyboard.type("Ask Ben for planks")
        daemon.start().api.request("DELETE", node_path("weir"))
        daemon.stop()
        api = daemon.start("--port", port).api

        card = card_of(page)
        expect(card).to_contain_text("The note was deleted or moved out.")
        card.get_by_role("button", name="Save as a new note").click()

        expect(page.get_by_role("heading", level=1)).to_have_text("Ask Ben for planks")
        expect(card).to_be_hidden()
        wait_until(lambda: api.get("/v1/search", q="planks")["items"])


def test_words_for_a_renewed_text_stay(browser: Browser, daemon: Daemon) -> None:
    """The daemon ends the connection before it has them; the text is opened anew."""
    put_note(daemon.api, "wheel", "It turns.")
    sockets: list[tuple[WebSocketRoute, WebSocketRoute]] = []
    with signed_in(browser, daemon.api) as page:
        page.route_web_socket(
            "**/v1/bodies/*", lambda own: sockets.append((own, own.connect_to_server()))
        )
        page.reload()
        text = open_note(page, daemon.api, "wheel", "!")
        ((socket, _),) = sockets
        socket.on_message(lambda _: None)
        page.keyboard.type(" Slowly.")
        socket.close(code=4410)

        card = card_of(page)
        expect(card).to_contain_text("text was rebuilt")
        expect(card.get_by_role("textbox")).to_have_value(" Slowly.")
        expect(text).to_have_text("It turns.")
        card.get_by_role("button", name="Discard").click()


def test_what_is_refused_is_shown(browser: Browser, daemon: Daemon) -> None:
    """A title that is too long is not thrown away, and the text goes on."""
    put_note(daemon.api, "oven", "Bricks")
    with signed_in(browser, daemon.api) as page:
        text = open_note(page, daemon.api, "oven")
        page.get_by_role("button", name="Rename").press("Enter")
        page.keyboard.insert_text("clay " * 1000)
        page.keyboard.press("Enter")

        card = card_of(page)
        expect(card.get_by_role("textbox")).to_have_value(("clay " * 1000).strip())
        card.get_by_role("button", name="Discard").click()
        expect(card).to_be_hidden()
        text.press("End")
        page.keyboard.type("!")
        expect_body(daemon.api, "oven", "Bricks!")
