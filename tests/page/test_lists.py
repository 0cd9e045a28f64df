"""A person looks through their thoughts, and changes several at once."""

import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.daemons.browser import (
    NARROW,
    WIDE,
    keep_picture,
    open_view,
    signed_in,
)
from tests.support.daemons.daemons import Api, node_path, serving
from tests.support.replicas.replicas import scratch_folder


@pytest.fixture
def empty() -> Iterator[Api]:
    """Run a daemon in whose graph nothing is yet."""
    with scratch_folder() as folder, serving(folder / "home") as daemon:
        yield daemon.api


def open_list(page: Page, name: str) -> None:
    """Go to a list as a person does."""
    open_view(page, "Recent notes")
    lists = page.get_by_role("navigation", name="Lists")
    lists.get_by_role("link", name=name).click()


def test_several_are_tagged_by_keyboard(browser: Browser, mill: Api) -> None:
    """Keys mark thoughts; one tag goes to all of them, and one undo takes it back."""
    with signed_in(browser, mill, WIDE, color_scheme="dark") as page:
        open_list(page, "By date")
        expect(page.get_by_role("heading", name="Today")).to_be_visible()
        page.get_by_role("checkbox").first.focus()
        for key in ("Space", "ArrowDown", "ArrowDown", "x"):
            page.keyboard.press(key)
        expect(page.get_by_role("status").get_by_text("2 selected")).to_be_visible()
        keep_picture(page, "lists-marked-dark")

        page.get_by_role("button", name="Tag…").press("Enter")
        page.keyboard.type("#Later")
        page.keyboard.press("Enter")

        said = page.get_by_role("status").filter(has_text="2 notes tagged.")
        expect(said).to_be_visible()
        assert len(mill.get("/v1/edges", to="tag:later")["items"]) == 2
        expect(page.get_by_role("checkbox").nth(3)).to_be_focused()
        said.get_by_role("button", name="Undo").click()
        expect(page.get_by_role("status").get_by_text("Undone.")).to_be_visible()
        assert mill.get("/v1/edges", to="tag:later")["items"] == []


def test_thoughts_are_moved_and_merged(browser: Browser, mill: Api) -> None:
    """Below another thought there is one parent only; of duplicates one stays."""
    mill.put_node("loft", "The loft")
    mill.put_node("attic", "The attic")
    mill.put_edge("father", "attic", type="child")
    with signed_in(browser, mill, WIDE, color_scheme="light") as page:
        open_list(page, "By date")
        for name in ("The loft", "The attic"):
            page.get_by_role("checkbox", name=name).check()
        page.get_by_role("button", name="Move…").click()
        move = page.get_by_role("dialog", name="Move 2 notes")
        move.get_by_label("Under another note").fill("old mill")
        keep_picture(page, "lists-move-light")
        move.get_by_role("button", name="The old mill by the river").click()
        expect(move).to_be_hidden()
        parents = mill.get("/v1/edges", to="attic", type="child")["items"]
        assert [each["from"] for each in parents] == ["mill"]

        for name in ("The loft", "The attic"):
            page.get_by_role("checkbox", name=name).check()
        page.get_by_role("button", name="Merge…").click()
        page.get_by_role("dialog").get_by_role("button", name="The attic").click()

        expect(
            page.get_by_role("main").get_by_role("link", name="The loft")
        ).to_be_hidden()
        expect(
            page.get_by_role("main").get_by_role("link", name="The attic")
        ).to_be_visible()
        assert mill.request("GET", node_path("loft")).status == 404


def test_what_was_deleted_comes_back(browser: Browser, mill: Api) -> None:
    """The trash has it, and gives it back."""
    with signed_in(browser, mill, NARROW, color_scheme="light") as page:
        open_list(page, "By energy")
        mark = page.get_by_role("checkbox", name="Take the slow train to the sea")
        mark.check()
        keep_picture(page, "lists-marked-narrow-light")
        page.get_by_role("button", name="Delete").click()
        expect(mark).to_be_hidden()

        open_view(page, "Trash")
        mark.check()
        keep_picture(page, "lists-trash-narrow-light")
        page.get_by_role("button", name="Restore").click()

        expect(page.get_by_text("Note restored.")).to_be_visible()
        expect(mark).to_be_hidden()
        assert mill.request("GET", node_path("train")).status == 200


def test_a_list_is_limited_to_what_it_has(browser: Browser, empty: Api) -> None:
    """One chooses between types that occur in it; with one type there is no choice."""
    for key, kind in (("roof", "thought"), ("oven", "plan"), ("old", "idea")):
        empty.put_node(key, key.title(), type=kind)
    empty.request("DELETE", node_path("old"))
    with signed_in(browser, empty, WIDE, color_scheme="light") as page:
        open_list(page, "By date")
        choice = page.get_by_role("combobox", name="All types")
        expect(choice.get_by_role("option")).to_have_text(
            ["All types", "plan", "quick note"]
        )
        choice.select_option("plan")
        expect(page.get_by_role("main").get_by_role("link", name="Roof")).to_be_hidden()
        expect(
            page.get_by_role("main").get_by_role("link", name="Oven")
        ).to_be_visible()

        open_view(page, "Trash")

        expect(page.get_by_role("checkbox", name="Select: Old")).to_be_visible()
        expect(choice).to_have_count(0)


def test_the_hidden_graph_rests(browser: Browser, empty: Api) -> None:
    """Behind another screen it asks nothing; on the way back it shows the newest."""
    with signed_in(browser, empty, WIDE) as page:
        open_view(page, "Graph")
        expect(page.locator(".land-empty")).to_be_visible()
        open_list(page, "By date")
        expect(page.get_by_role("heading", name="No notes yet")).to_be_visible()
        asked = list[str]()
        page.on("request", lambda request: asked.append(request.url))

        empty.put_node("roof", "Close the roof")

        expect(
            page.get_by_role("main").get_by_role("link", name="Close the roof")
        ).to_be_visible()
        assert [url for url in asked if "/v1/activity" in url] == []
        page.get_by_role("link", name="Graph").first.click()
        graph = page.get_by_role("group", name="Graph")
        expect(graph.get_by_role("link", name="Close the roof")).to_be_visible()


def test_a_long_list_goes_on(browser: Browser, empty: Api) -> None:
    """Nothing is there at first; of many thoughts, more come as one scrolls."""
    with signed_in(browser, empty, WIDE, color_scheme="dark") as page:
        open_list(page, "By date")
        expect(page.get_by_role("heading", name="No notes yet")).to_be_visible()
        keep_picture(page, "lists-empty-dark")
        labels = [f"Thought {number}" for number in range(450)]
        empty.batch({"op": "put_node", "key": each, "label": each} for each in labels)
        rows = page.get_by_role("main").get_by_role("checkbox")
        expect(
            page.get_by_role("main").get_by_role("link", name="Thought 449")
        ).to_be_visible()
        assert rows.count() < 450

        while rows.count() < 450:
            rows.last.scroll_into_view_if_needed()

        expect(
            page.get_by_role("main").get_by_role(
                "link", name=re.compile(r"Thought 0\b")
            )
        ).to_have_count(1)
