"""Tasks are listed and ticked in the search and in query blocks, across the vault."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from tests.page.test_printing import saved
from tests.page.writing import open_note, put_note
from tests.support.daemons.browser import NARROW, barriers, keep_picture, signed_in
from tests.support.daemons.daemons import Api, Daemon, node_path, wait_until
from tests.support.daemons.households import household
from tests.support.daemons.spaces import in_space, join_space, new_space

PLAN = """- [ ] @lead order <b>gel</b> <img src=x>
- [ ] @lead book the scanner 📅 2027-03-01
"""
BOARD = 'Ours:\n\n```query\ntask-todo:"@lead"\n```\n\n```query\nscanner\n```\n\nEnd.'
ORDER = ["call the roofer", "review the draft", "book the scanner", "order gel"]


@pytest.fixture(scope="module")
def ada() -> Iterator[Daemon]:
    """Ada is a reader in Bob's space, which has a task."""
    with household() as house:
        ada, bob = house.first("ada"), house.first("bob")
        space = new_space(bob, "Lab", "Bob")
        put_note(
            in_space(bob, space), "draft", "- [ ] @lead review the draft 2027-02-01"
        )
        joined = join_space(bob, space, ada, "Ada", "reader")
        wait_until(lambda: joined.get("/v1/tasks")["items"])
        yield ada


@pytest.fixture
def notes(ada: Daemon) -> Api:
    """Reset Ada's own notes."""
    put_note(ada.api, "plan", PLAN)
    put_note(ada.api, "roof", "- [ ] @lead call the roofer [due:: 2027-01-12]")
    put_note(ada.api, "board", BOARD)
    return ada.api


def body_of(api: Api, key: str) -> str:
    """Return the text of a note."""
    return api.request("GET", node_path(key, "/body")).content.decode()


def test_tasks_are_ticked_by_keyboard(browser: Browser, notes: Api) -> None:
    """The arrows pass a task that Ada may only read; a ticked task keeps its row."""
    with signed_in(browser, notes) as page:
        page.keyboard.press("/")
        expect(page.locator(".say textarea")).to_be_focused()
        page.keyboard.type('task-todo:"@lead"')
        rows = page.locator(".found-task")
        expect(rows).to_contain_text(ORDER)
        expect(rows.nth(1).get_by_role("checkbox")).to_be_disabled()
        expect(rows.locator("img, b")).to_have_count(0)

        with page.expect_response(lambda each: "/v1/tasks" in each.url):
            for key in ("Enter", "ArrowDown", "ArrowDown", "Space"):
                page.keyboard.press(key)

        wait_until(
            lambda: body_of(notes, "plan") == PLAN.replace(" ] @lead b", "x] @lead b")
        )
        expect(rows.nth(2).get_by_role("checkbox")).to_be_checked()
        keep_picture(page, "tasks-search")
        assert barriers(page) == []
        page.keyboard.press("Space")
        wait_until(lambda: body_of(notes, "plan") == PLAN)
        page.get_by_role("button", name="Keep results in the sidebar").click()
        expect(page.locator(".kept-search .found-task")).to_contain_text(ORDER)
        rows.get_by_role("link", name="book the scanner").click()
        expect(page.locator(".sheet h1")).to_have_text("Plan")
        keep_picture(page, "tasks-sidebar")


def test_a_reader_cannot_tick(ada: Daemon) -> None:
    """The daemon refuses it, too."""
    lab = in_space(ada, ada.api.get("/v1/spaces")["items"][1]["id"])
    (task,) = lab.get("/v1/tasks")["items"]
    tick = {"id": task["id"], "done": True}

    answer = lab.request("POST", node_path(task["node"]["key"], "/tasks"), tick)

    assert answer.status == 403
    assert lab.get("/v1/tasks")["items"] == [task]


def test_a_query_block_keeps_up(browser: Browser, notes: Api) -> None:
    """At a phone's width. Ticking leaves the note with the block alone."""
    with signed_in(browser, notes, NARROW) as page:
        blocks = open_note(page, notes, "board").locator(".query-block")
        tasks, hits = blocks.first, blocks.last
        expect(tasks.locator("li")).to_contain_text(ORDER)
        expect(hits.locator("li")).to_contain_text(["Plan"])
        expect(hits).to_contain_text("1 result")
        page.get_by_text("Ours:").click()
        for key in ("Escape", "Tab", "Space"):
            page.keyboard.press(key)
        wait_until(lambda: body_of(notes, "roof").startswith("- [x]"))
        keep_picture(page, "tasks-block-narrow")
        assert barriers(page) == []
        assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")

        put_note(notes, "plan", "- [ ] @lead buy milk")

        expect(tasks.locator("li")).to_contain_text([*ORDER[:2], "buy milk"])
        expect(hits).to_contain_text("No results found.")
        tasks.get_by_role("checkbox", name="buy milk").press("Space")
        wait_until(lambda: body_of(notes, "plan") == "- [x] @lead buy milk")
        assert body_of(notes, "board") == BOARD
        tasks.get_by_role("link", name="buy milk").click()
        expect(page.locator(".sheet h1")).to_have_text("Plan")


def test_outsiders_get_the_query_alone(
    browser: Browser, notes: Api, tmp_path: Path
) -> None:
    """Neither the HTML file nor the printout has a task of another note."""
    with signed_in(browser, notes) as page:
        expect(open_note(page, notes, "board")).to_contain_text("roofer")
        keep_picture(page, "tasks-block")
        html = saved(page, "Save as HTML", tmp_path).read_text("utf-8")
        page.emulate_media(media="print")

        expect(page.get_by_text("roofer")).to_be_hidden()
        assert "task-todo" in html
        assert "roofer" not in html
