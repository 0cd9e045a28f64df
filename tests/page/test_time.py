"""A person looks back: at the land as it was, and at what rises and falls."""

from collections.abc import Iterator
from itertools import pairwise

import pytest
from playwright.sync_api import Browser, expect

from tests.support.daemons.browser import (
    NARROW,
    WIDE,
    keep_picture,
    open_address,
    open_view,
    signed_in,
)
from tests.support.daemons.daemons import Api
from tests.support.daemons.weeks import weeks
from tests.support.replicas.replicas import scratch_folder

TEXT_EDGES = """(axis) => {
    const { x, width } = axis.getBoundingClientRect();
    const range = new Range();
    return [width, [...axis.children].map((name) => {
        range.selectNodeContents(name);
        const { left, right } = range.getBoundingClientRect();
        return [left - x, right - x];
    })];
}"""
"""The width of an axis, and the left and right edge of each text on it."""


@pytest.fixture(scope="module")
def lived() -> Iterator[Api]:
    """Run the daemon of a person who has thought for twelve weeks."""
    with scratch_folder() as folder, weeks(folder / "home") as daemon:
        yield daemon.api


@pytest.mark.parametrize(
    ("size", "colours"),
    [(WIDE, "dark"), pytest.param(NARROW, "light", marks=pytest.mark.variant)],
)
def test_the_land_is_lit_as_it_was(
    browser: Browser, lived: Api, size: tuple[int, int], colours: str
) -> None:
    """The handle is moved by keys. What is alive now had no light of its own then."""
    with signed_in(browser, lived, size, color_scheme=colours) as page:
        open_view(page, "Graph")
        land = page.get_by_role("group", name="Graph")
        handle = page.get_by_role("slider")
        late = land.get_by_role("link", name="Mill roof")
        expect(late).to_be_visible()
        keep_picture(page, f"time-strip-{colours}-{size[0]}")

        handle.press("Home")
        for _ in range(12):
            handle.press("ArrowRight")

        expect(late).to_be_hidden()
        keep_picture(page, f"time-then-{colours}-{size[0]}")
        open_view(page, "Recent notes")
        page.get_by_role("link", name="Timeline").click()
        then = page.get_by_role("region", name="Active on ")
        expect(then.get_by_role("link").first).to_contain_text("Garden")
        keep_picture(page, f"timeline-then-{colours}-{size[0]}")
        open_view(page, "Graph")
        page.get_by_role("button", name="Back to now").click()
        expect(late).to_be_visible()


@pytest.mark.parametrize(
    ("size", "colours"),
    [pytest.param(WIDE, "light", marks=pytest.mark.variant), (NARROW, "dark")],
)
def test_ridges_and_patterns_are_said_in_words(
    browser: Browser, lived: Api, size: tuple[int, int], colours: str
) -> None:
    """Each region has a ridge with a text; what rises says what was to be expected."""
    with signed_in(browser, lived, size, color_scheme=colours) as page:
        open_address(page, f"{page.url}#/time")

        title = page.get_by_role("heading", name="This week you were most active in")
        expect(title).to_contain_text("Mill")
        ridges = page.get_by_role("list", name="Activity by region of the graph")
        expect(ridges.get_by_role("img")).to_have_count(7)
        expect(ridges.get_by_role("listitem").last).to_contain_text("Mill")
        rising = page.get_by_role("region", name="Rising")
        expect(rising.get_by_text("expected").first).to_be_visible()
        keep_picture(page, f"time-{colours}-{size[0]}")


@pytest.mark.parametrize(
    ("screen", "window"),
    [
        ("graph", 320),
        pytest.param("time", 320, marks=pytest.mark.variant),
        ("time", 1001),
    ],
)
def test_month_names_fit_on_any_day(
    browser: Browser, lived: Api, screen: str, window: int
) -> None:
    """A name starts at its month's first day, or as far right as it fits."""
    with signed_in(browser, lived, (window, 740), timezone_id="UTC") as page:
        open_address(page, f"{page.url}#/{screen}")
        for today, days in {
            "2025-10-01": {"Aug": 22, "Sep": 53, "Oct": 83},
            "2025-12-04": {"Oct": 19, "Nov": 50, "Dec": 80},
            "2025-11-23": {"Sep": 0, "Oct": 30, "Nov": 61},
            "2024-02-29": {"Jan": 24, "Feb": 55},
            "2025-12-31": {"Nov": 23, "Dec": 53},
        }.items():
            page.clock.set_fixed_time(f"{today}T12:00:00Z")
            page.reload()
            axis = page.locator(".time-months")
            expect(axis.locator("span")).to_have_text(list(days))
            keep_picture(page, f"time-months-{screen}-{window}-{today}")

            width, names = axis.evaluate(TEXT_EDGES)

            for day, (left, right) in zip(days.values(), names, strict=True):
                wanted = min(width * day / 84, width - (right - left))
                assert left == pytest.approx(wanted, abs=1), today
            assert all(one[1] < other[0] for one, other in pairwise(names)), today


def test_time_begins_empty(browser: Browser, api: Api) -> None:
    """Without a past there is no strip, and the screen says what will stand there."""
    with signed_in(browser, api, WIDE, color_scheme="light") as page:
        open_view(page, "Graph")
        expect(page.locator(".land-empty")).to_be_visible()
        expect(page.get_by_role("slider")).to_be_hidden()
        open_view(page, "Recent notes")
        page.get_by_role("link", name="Timeline").click()
        expect(page.get_by_role("heading", name="No patterns yet.")).to_be_visible()
        lists = page.get_by_role("navigation", name="Views")
        here = lists.get_by_role("link", name="Recent notes")
        expect(here).to_have_attribute("aria-current", "page")
        keep_picture(page, "time-empty-light")
        lists.get_by_role("link", name="Trash").click()
        expect(here).not_to_have_attribute("aria-current", "page")
