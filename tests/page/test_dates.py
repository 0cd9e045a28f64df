"""The screens with dates, on the days on which a calendar is easy to get wrong.

One daemon lives through these days in turn, and the browser's clock follows it.
test_time.py checks the names of months below the graph.
"""

from datetime import UTC, datetime, timedelta

import pytest
from playwright.sync_api import expect

from tests.page.writing import choose_action, open_note, put_note
from tests.support.daemons import weeks
from tests.support.daemons.browser import (
    NARROW,
    WIDE,
    keep_picture,
    open_address,
    signed_in,
)
from tests.support.daemons.daemons import Daemon, environment, make_home, node_path
from tests.support.replicas.replicas import scratch_folder

DAYS = [
    # Today, its name in a template, and the name of the day before yesterday.
    ("2048-02-29", "Saturday, 29 February 2048", "Thursday, February 27"),
    ("2048-12-31", "Thursday, 31 December 2048", "Tuesday, December 29"),
    ("2050-01-01", "Saturday, 1 January 2050", "December 30, 2049"),
]


@pytest.fixture(scope="module")
def daemon():
    with scratch_folder() as folder:
        make_home(folder / "home")
        weeks.set_back(folder / "clock", 0)
        variables = environment(**{weeks.BEHIND: str(folder / "clock")})
        running = Daemon(folder / "home", variables=variables, program=weeks.PROGRAM)
        try:
            api = running.start().api
            put_note(api, "template", "{{date:dddd, D MMMM YYYY}}")
            api.request("PUT", "/v1/daily-notes/template", {"key": "template"})
            yield running
        finally:
            if running.process is not None:
                running.kill()


def move_clock(daemon, time):
    """Set the daemon's clock to at most an hour after a time."""
    hours = (datetime.now(UTC) - time) // timedelta(hours=1)
    weeks.set_back(daemon.home.with_name("clock"), hours)


def write_on_three_days(daemon, noon):
    """Write a note on each day up to today; return their keys, today's first."""
    keys = [f"{name}{noon:%Y%m}" for name in ("new", "recent", "old")]
    for days_ago in (2, 1, 0):
        move_clock(daemon, noon - timedelta(days=days_ago))
        put_note(daemon.api, keys[days_ago], "Rain.")
        daemon.api.request("POST", node_path(keys[days_ago], "/pulse"), {"energy": 1})
        if days_ago == 2:
            put_note(daemon.api, keys[0], "Snow.")
            put_note(daemon.api, f"gone{noon:%Y%m}", "Fog.")
            daemon.api.request("DELETE", node_path(f"gone{noon:%Y%m}"))
    return keys


@pytest.mark.parametrize(("today", "long_name", "earlier"), DAYS)
def test_screens_name_the_right_days(browser, daemon, today, long_name, earlier):
    """Lists, timelines, the history and the daily note; none scrolls sideways."""
    noon = datetime.fromisoformat(f"{today}T12:00Z")
    api, keys = daemon.api, write_on_three_days(daemon, noon)
    new, recent, old = (each.capitalize() for each in keys)
    with signed_in(browser, api, NARROW, timezone_id="UTC", locale="en-US") as page:
        page.clock.set_fixed_time(noon + timedelta(hours=6))

        def show(screen):
            open_address(page, f"http://127.0.0.1:{api.port}/#/{screen}")
            keep_picture(page, f"dates-{today}-{screen.replace('/', '-')}")
            assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
            return page.get_by_role("main")

        days = show("alive/time")
        for name, label in (("Today", new), ("Yesterday", recent), (earlier, old)):
            expect(days.get_by_role("region", name=name)).to_contain_text(label)
        rows = show("home").get_by_role("listitem")
        expect(rows.filter(has_text=recent)).to_contain_text("yesterday")
        expect(show("trash")).to_contain_text("2 days ago")
        show("time")
        slider = show("graph").get_by_role("slider")
        for name in ("Yesterday", earlier):
            slider.press("ArrowLeft")
            expect(slider).to_have_attribute("aria-valuetext", name)

        page.set_viewport_size(dict(zip(("width", "height"), WIDE, strict=True)))
        open_note(page, api, keys[0])
        expect(page.locator(".sheet-foot")).to_contain_text("hours ago")
        choose_action(page, "History")
        page.locator(".past li", has_text="2 days ago").first.click()
        expect(page.get_by_role("dialog").get_by_role("heading").first).to_contain_text(
            earlier
        )
        page.keyboard.press("Escape")

        page.get_by_role("button", name="Today").click()
        expect(page.get_by_role("heading", level=1)).to_have_text(today)
        expect(page.get_by_role("textbox", name="Text")).to_have_text(long_name)
