"""Members of a shared space comment on a note, each with their own daemon."""

import re
from collections.abc import Iterator
from contextlib import ExitStack
from datetime import UTC, datetime
from typing import Final

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.page.writing import body_of, choose_action, expect_body, put_note
from tests.support.daemons.browser import (
    NARROW,
    barriers,
    box_of,
    keep_picture,
    open_address,
    signed_in,
)
from tests.support.daemons.daemons import Daemon, node_path, wait_until
from tests.support.daemons.device_groups import devices, start
from tests.support.daemons.spaces import in_space, join_space, new_space, wait_equal
from tests.support.replicas.replicas import scratch_folder

PLAN: Final = "Thresholds are 0.5 for all runs.\n{}\nWe meet on Monday.\n"
ASKED: Final = (
    "\n> [!comment] “Thresholds”\n> - **Ana** (2027-01-08): Is this right, @Ben?\n"
)
BY_ANA: Final = "> - **Ana** (2027-01-08): The paper says 0.2.\n"
BY_BEN: Final = "> - **Ben** (2027-01-09): Yes.\n"


@pytest.fixture
def people() -> Iterator[list[Daemon]]:
    """Run the daemons of two people."""
    with scratch_folder() as folder, ExitStack() as stack:
        yield [stack.enter_context(devices(folder, name))[0] for name in ("ana", "ben")]


def open_plan(page: Page, daemon: Daemon, space: str) -> Locator:
    """Open the shared note on 8 January 2027, and return its editor."""
    page.clock.set_system_time(datetime(2027, 1, 8, 10, tzinfo=UTC))
    port = daemon.api.port
    open_address(page, f"http://127.0.0.1:{port}/?space={space}#/thought/plan")
    return page.locator(".cm-content")


def run_command(page: Page, name: str) -> None:
    """Run a command of the palette by keyboard."""
    page.keyboard.press("Control+p")
    expect(page.get_by_role("dialog").get_by_role("combobox")).to_be_focused()
    page.keyboard.type(name)
    expect(page.get_by_role("option").first).to_contain_text(name)
    page.keyboard.press("Enter")
    expect(page.locator(".cm-content")).to_be_focused()


def ask_ben(page: Page) -> None:
    """Comment on the first word, and complete his name."""
    for key in ("Control+Home", *["Shift+ArrowRight"] * 10, "Control+Shift+M"):
        page.keyboard.press(key)
    page.keyboard.type("Is this right, @")
    expect(page.get_by_role("option")).to_have_text(["@Ben"])
    keep_picture(page, "comments-mention")
    page.get_by_role("option").click()
    page.keyboard.type("?")


def check_cursor(text: Locator) -> None:
    """A member's cursor at the end of a comment is above its buttons."""
    caret = box_of(text.locator(".other-caret"))
    keep_picture(text.page, "comments-cursor")
    assert caret["y"] < box_of(text.locator(".comment-buttons"))["y"] - 10


def test_replies_that_were_written_apart_merge(
    browser: Browser, people: list[Daemon]
) -> None:
    """Ana asks and replies in the web app, while Ben answers in the plain text."""
    ana, ben = people
    space = new_space(ana, "lab", "Ana")
    of_ana, of_ben = in_space(ana, space), join_space(ana, space, ben, "Ben")
    put_note(of_ana, "plan", PLAN.format(""))
    with signed_in(browser, ana.api) as page:
        open_plan(page, ana, space).click()
        ask_ben(page)
        expect_body(of_ben, "plan", PLAN.format(ASKED))
        with signed_in(browser, ben.api) as other:
            check_cursor(open_plan(other, ben, space))

        ben.stop()
        page.get_by_role("button", name="Reply").click()
        page.keyboard.type("The paper says 0.2.")
        expect_body(of_ana, "plan", PLAN.format(ASKED + BY_ANA))
    ana.stop()
    of_ben = in_space(start(ben), space)
    answered = PLAN.format(ASKED + BY_BEN).encode()
    of_ben.request("PUT", node_path("plan", "/body"), content=answered)
    of_ana = in_space(start(ana), space)
    merged = {PLAN.format(ASKED + each) for each in (BY_ANA + BY_BEN, BY_BEN + BY_ANA)}
    wait_until(lambda: {body_of(of_ana, "plan"), body_of(of_ben, "plan")} <= merged)
    wait_equal(of_ana, of_ben)
    assert of_ana.get("/v1/conflicts")["items"] == []

    with signed_in(browser, ben.api) as page:
        text = open_plan(page, ben, space)
        expect(text).to_contain_text("The paper says")
        assert barriers(page) == []
        keep_picture(page, "comments-wide")
        with page.expect_download() as saving:
            choose_action(page, "Save as HTML")
        saved = saving.value.path().read_text("utf-8")
        assert "Monday" in saved
        assert "2027-01" not in saved

        text.get_by_text("The paper says").click()
        run_command(page, "Resolve comment")
        expect_body(of_ana, "plan", PLAN.format(""))
        page.keyboard.press("Control+z")
        wait_until(lambda: body_of(of_ana, "plan") in merged)


def test_a_writer_comments_by_touch_and_a_reader_cannot(
    browser: Browser, people: list[Daemon]
) -> None:
    """The buttons fit a narrow screen in German, and a name with markup stays text."""
    ana, ben = people
    space = new_space(ana, "lab", "*Ana* <b>")
    of_ana = in_space(ana, space)
    of_ben = join_space(ana, space, ben, "Ben", "reader")
    put_note(of_ana, "plan", "- Runs\n- Dates")
    commented = (
        "- Runs\n\n  > [!comment]\n"
        "  > - **\\*Ana\\* \\<b>** (2027-01-08): Wie viele brauchen wir bis Montag?\n"
        "- Dates"
    )
    touch = {"has_touch": True, "is_mobile": True, "locale": "de"}
    with (
        signed_in(browser, ana.api, NARROW, color_scheme="dark", **touch) as page,
        signed_in(browser, ben.api) as reader,
    ):
        text = open_plan(page, ana, space)
        text.get_by_text("Runs").tap()
        button = page.get_by_role("toolbar").get_by_label("Kommentieren")
        box = box_of(button)
        assert box["x"] + box["width"] <= NARROW[0]
        button.tap()
        page.keyboard.type("Wie viele brauchen wir bis Montag?")
        expect_body(of_ben, "plan", commented)
        assert barriers(page) == []
        keep_picture(page, "comments-narrow")

        read = open_plan(reader, ben, space)
        expect(read.locator("strong")).to_have_text("*Ana* <b>")
        keep_picture(reader, "comments-reader")
        expect(read.get_by_role("button", name=re.compile("Re"))).to_have_count(0)
        reader.locator(".sheet-bar [aria-haspopup=menu]").click()
        expect(reader.get_by_role("menuitem", name="View")).to_be_visible()
        expect(reader.get_by_role("menuitem", name="Comments")).to_have_count(0)

        page.get_by_role("button", name="Erledigen").tap()
        expect_body(of_ben, "plan", "- Runs\n- Dates")
