"""A person looks at the land: what is alive shines, and leads to its thought."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, expect

from tests.page.thoughts import THOUGHTS
from tests.page.writing import choose_action
from tests.support.daemons.browser import (
    NARROW,
    WIDE,
    box_of,
    close_note,
    keep_picture,
    open_view,
    signed_in,
)
from tests.support.daemons.daemons import (
    Api,
    Daemon,
    environment,
    make_home,
    node_path,
    wait_until,
)
from tests.support.replicas.replicas import scratch_folder


@pytest.mark.parametrize(
    "size", [WIDE, pytest.param(NARROW, marks=pytest.mark.variant)]
)
def test_a_name_on_the_land_leads_to_its_thought(
    browser: Browser, mill: Api, size: tuple[int, int]
) -> None:
    """The land flies to a thought on request, and shows what it is linked to."""
    with signed_in(browser, mill, size, color_scheme="dark") as page:
        open_view(page, "Graph")
        land = page.get_by_role("group", name="Graph")
        name = land.get_by_role("link", name="Who pays for the new")
        expect(name).to_be_visible()
        keep_picture(page, f"land-dark-{size[0]}")

        name.click()

        expect(page.get_by_role("heading", name="Who pays for")).to_be_visible()
        choose_action(page, "Show in graph")
        expect(land.locator("path")).to_have_count(3)
        keep_picture(page, f"land-thought-dark-{size[0]}")


def test_the_land_is_moved_by_keys(browser: Browser, mill: Api) -> None:
    """Arrow keys go from name to name, and Enter opens one."""
    with signed_in(browser, mill, WIDE, color_scheme="light") as page:
        open_view(page, "Graph")
        land = page.get_by_role("group", name="Graph")
        expect(land.get_by_role("link", name="Who pays")).to_be_visible()
        keep_picture(page, "land-light")
        land.get_by_role("link").first.focus()
        names = set[str]()
        for key in ("ArrowUp", "ArrowDown", "ArrowDown", "ArrowLeft", "ArrowRight"):
            page.keyboard.press(key)
            names.add(land.locator("a:focus").inner_text())
        assert len(names) > 1

        page.keyboard.press("Enter")

        expect(page.locator(".sheet h1")).to_be_visible()


def test_from_a_thought_one_comes_back_to_the_land(browser: Browser, mill: Api) -> None:
    """Closing it shows what was seen before; a button shows all of the land."""
    with signed_in(browser, mill, WIDE, color_scheme="light") as page:
        open_view(page, "Graph")
        name = page.get_by_role("group").get_by_role("link", name="Who pays")
        whole = page.get_by_role("button", name="Whole graph")
        expect(name).to_be_visible()
        before = box_of(name)

        name.click()
        expect(page.get_by_role("heading", name="Who pays")).to_be_visible()
        close_note(page)

        wait_until(lambda: box_of(name) == before)
        expect(whole).to_have_count(0)
        page.mouse.move(800, 400)
        page.mouse.wheel(0, -400)
        expect(whole).to_be_visible()
        keep_picture(page, "land-near-light")
        whole.click()
        wait_until(lambda: box_of(name) == before)
        expect(whole).to_have_count(0)
        page.mouse.wheel(0, -400)
        expect(whole).to_be_visible()
        open_view(page, "Graph")
        expect(whole).to_have_count(0)


def test_names_on_the_land_follow_changes(browser: Browser, mill: Api) -> None:
    """A thought that gets another name has it there, too; the others keep theirs."""
    with signed_in(browser, mill, WIDE, color_scheme="dark") as page:
        open_view(page, "Graph")
        land = page.get_by_role("group", name="Graph")
        expect(land.get_by_role("link", name="Father tells")).to_be_visible()

        mill.request("PATCH", node_path("father"), {"label": "Father whistles again"})

        expect(land.get_by_role("link", name="Father whistles")).to_be_visible()
        expect(land.get_by_role("link", name="Who pays")).to_be_visible()


def test_a_layout_shows_its_progress(browser: Browser, mill: Api) -> None:
    """The notes can be used meanwhile, and the bar goes with the next change."""
    names = mill.get("/v1/land/names") | {"is_laying_out": True}
    with signed_in(browser, mill) as page:
        page.route("**/v1/land/names", lambda route: route.fulfill(json=names))
        open_view(page, "Graph")
        progress = page.get_by_role("progressbar", name="Placing notes by meaning")
        expect(progress).to_be_visible()
        expect(page.locator(".land-name").first).to_be_visible()
        keep_picture(page, "land-laying-out")

        page.unroute("**/v1/land/names")
        mill.put_node("weir", "The weir")
        expect(progress).to_be_hidden()


@pytest.fixture
def full() -> Iterator[Api]:
    """Run a daemon that understands what a person has thought in some years."""
    with scratch_folder() as folder:
        make_home(folder / "home")
        variables = environment(FRACTALITY_EMBEDDINGS="true")
        daemon = Daemon(folder / "home", variables=variables).start()
        try:
            for subject, texts in THOUGHTS.items():
                for rank, text in enumerate(texts.splitlines()):
                    key = f"{subject}-{rank}"
                    assert daemon.api.put_node(key, text).status == 201
                    if rank < 8:
                        path = node_path(key, "/pulse")
                        daemon.api.request("POST", path, {"energy": 30 / 2**rank})
            yield daemon.api
        finally:
            daemon.kill()


def test_regions_are_named_after_what_is_said_there(
    browser: Browser, full: Api
) -> None:
    """The picture of a full land, as the README shows it."""
    with signed_in(browser, full, WIDE, color_scheme="dark") as page:
        open_view(page, "Graph")
        land = page.get_by_role("group", name="Graph")
        page.keyboard.press("Alt+b")
        regions = land.locator(".land-region")
        expect(regions.nth(1)).to_be_visible()
        keep_picture(page, "land-full-dark")
