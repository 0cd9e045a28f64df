"""A person says a thought: it is kept here, and leaves only when they agree."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Route, expect

from tests.support.daemons.browser import WIDE, keep_picture, open_panel, signed_in
from tests.support.daemons.circle import PROGRAM, VARIABLES
from tests.support.daemons.daemons import (
    Api,
    Daemon,
    environment,
    make_home,
    wait_until,
)
from tests.support.replicas.replicas import scratch_folder


def test_a_thought_is_found_or_kept(browser: Browser, mill: Api) -> None:
    """One field does both: what was said before appears while one types."""
    with signed_in(browser, mill, WIDE, color_scheme="dark") as page:
        page.keyboard.press("/")
        page.keyboard.type("Who pays for the roof")

        before = page.get_by_role("region", name="Results")
        expect(before.get_by_role("link", name="Who pays for the new")).to_be_visible()
        keep_picture(page, "say-dark")

        page.keyboard.type(" of the bakery?")
        page.keyboard.press("Control+Enter")

        title = page.get_by_role("heading", name="Who pays for the roof of the bakery?")
        expect(title).to_be_visible()


def test_a_thought_is_kept_once(browser: Browser, mill: Api) -> None:
    """Somebody may press Enter again before the daemon has answered."""
    with signed_in(browser, mill) as page:
        held: list[Route] = []
        page.route("**/v1/thoughts", held.append)
        page.keyboard.press("/")
        page.keyboard.type("Oil the hinges")
        expect(page.get_by_role("textbox")).to_have_value("Oil the hinges")
        with page.expect_request("**/v1/thoughts"):
            page.keyboard.press("Enter")
        page.keyboard.press("Enter")
        held[0].continue_()

        expect(page.get_by_role("heading", name="Oil the hinges")).to_be_visible()
        assert len(held) == 1


def test_what_a_thought_names_is_shown_and_linked(browser: Browser, mill: Api) -> None:
    """By `#` and `[[`, as on the command line; a name that leads nowhere is told."""
    with signed_in(browser, mill, WIDE, color_scheme="light") as page:
        page.keyboard.press("/")
        page.keyboard.type("Ask [[Anna]] for [[the old mill by the river]] #Roof")

        said = page.get_by_role("region", name="Search notes")
        told = said.get_by_role("status")
        for name in ("Will link to", "The old mill by the river", "#roof"):
            expect(told).to_contain_text(name)
        expect(told).to_contain_text("No link to “Anna” yet")
        keep_picture(page, "say-named-light")
        page.keyboard.press("Enter")

        linked = open_panel(page, "Related").get_by_role("region", name="Linked notes")
        expect(linked.get_by_role("link", name="The old mill")).to_be_visible()
        expect(linked.get_by_role("link", name="#roof")).to_be_visible()


def test_the_first_line_is_the_title(browser: Browser, mill: Api) -> None:
    """The other lines are the text, and are linked with what they name."""
    with signed_in(browser, mill, WIDE, color_scheme="light") as page:
        page.keyboard.press("/")
        page.keyboard.type("Bank meeting")
        for line in ("- ask about the rate #money", "- bring the deed"):
            page.keyboard.press("Shift+Enter")
            page.keyboard.type(line)
        page.keyboard.press("Control+Enter")

        expect(page.locator(".sheet h1")).to_have_text("Bank meeting")
        expect(page.locator(".cm-line")).to_contain_text(["the rate", "the deed"])
        linked = open_panel(page, "Related").get_by_role("region", name="Linked notes")
        expect(linked.get_by_role("link", name="#money")).to_be_visible()
        keep_picture(page, "say-lines-light")


@pytest.fixture
def thinking() -> Iterator[Api]:
    """Run a daemon that has a model, as circles need it."""
    with scratch_folder() as folder:
        make_home(folder / "home")
        variables = environment(**VARIABLES)
        daemon = Daemon(folder / "home", variables=variables, program=PROGRAM)
        try:
            yield daemon.start().api
        finally:
            daemon.kill()


def test_a_circle_is_told_only_after_the_question(
    browser: Browser, thinking: Api
) -> None:
    """Exactly the text that was shown leaves, and only by the second button."""
    circle = thinking.request("POST", "/v1/circles", {"name": "The old mill"})
    path = f"/v1/circles/{circle.document['id']}/contributions"

    def told() -> list[str]:
        return [
            each["text"] for each in thinking.request("GET", path).document["items"]
        ]

    with signed_in(browser, thinking, WIDE, color_scheme="light") as page:
        for answer, text in (("Keep private", "A secret"), ("Publish post", "A wish")):
            page.keyboard.press("/")
            page.get_by_role("textbox").fill(text)
            page.get_by_role("button", name="Create and post to The old mill…").click()
            question = page.get_by_role("dialog", name="Post to The old mill?")
            expect(question.get_by_role("blockquote")).to_have_text(text)
            keep_picture(page, "tell-light")
            question.get_by_role("button", name=answer).click()
            expect(page.get_by_role("heading", name=text)).to_be_visible()
            page.keyboard.press("Escape")

    wait_until(lambda: told() == ["A wish"])


def test_the_enter_that_ends_a_composition_keeps_nothing(
    browser: Browser, mill: Api
) -> None:
    """Safari reports it after the composition, with the key code 229."""
    is_ignored = """(field, keyCode) => field.dispatchEvent(new KeyboardEvent("keydown",
        { key: "Enter", keyCode, bubbles: true, cancelable: true }))"""
    with signed_in(browser, mill) as page:
        page.keyboard.press("/")
        field = page.get_by_role("textbox", name="Search notes")
        field.fill("roof")
        expect(page.locator(".say-hit").first).to_be_visible()

        assert field.evaluate(is_ignored, 229)
        assert not field.evaluate(is_ignored, 13)
