"""The page in Chromium, as a person uses it."""

import os
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final

from playwright.sync_api import (
    Browser,
    ConsoleMessage,
    Locator,
    Page,
    expect,
    sync_playwright,
)

from tests.support.daemons.daemons import Api, wait_until
from tests.support.runs.requirements import require

WIDE: Final = (1280, 800)
NARROW: Final = (390, 844)
_PATIENCE_MS: Final = 60_000
"""On a busy machine the page waits for its turn. Only a failure lasts so long."""
_AXE: Final = Path(__file__).parents[3] / "page/node_modules/axe-core/axe.min.js"
IS_IDLE: Final = "document.documentElement.hasAttribute('data-idle')"
EVENTS_WERE_LOST: Final = (
    'new BroadcastChannel("fractality-all-events").postMessage({type: "lost"})'
)
_BOXES: Final = """(elements) => elements
    .filter((each) => each.getClientRects().length > 0)
    .map((each) => each.getBoundingClientRect())
    .map(({ x, y, width, height }) => ({ x, y, width, height }))"""
FLAGS: Final = (
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-gpu",
    "--disable-quic",
    "--disable-sync",
    "--no-first-run",
)


def chromium_program() -> str:
    """Return this machine's Chromium, and give its pages time to answer."""
    program = require("chromium-headless-shell")
    expect.set_options(timeout=_PATIENCE_MS)
    return program


@contextmanager
def chromium(*flags: str) -> Iterator[Browser]:
    """Run this machine's Chromium until the block ends.

    The one without windows opens a page in half the time.
    """
    program = chromium_program()
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=program, args=(*FLAGS, *flags)
        )
        try:
            yield browser
        finally:
            browser.close()


@contextmanager
def signed_in(
    browser: Browser, api: Api, size: tuple[int, int] = WIDE, **options: Any
) -> Iterator[Page]:
    """Open the page with a session; fail if it reports an error or breaks its policy.

    `options` are those of `Browser.new_context`, such as `color_scheme`. Nothing moves:
    each flight over the land would be painted picture by picture.
    """
    width, height = size
    with browser.new_context(
        viewport={"width": width, "height": height}, reduced_motion="reduce", **options
    ) as context:
        page = context.new_page()
        faults: list[str] = []
        page.on("pageerror", lambda error: faults.append(repr(error)))
        page.on("console", lambda said: note_fault(said, faults))
        page.goto(one_time_address(api))
        expect(page.get_by_role("banner")).to_be_visible()
        wait_until_idle(page)
        yield page
        assert not faults, faults


def wait_until_idle(page: Page) -> None:
    """Wait until the app has loaded and drawn everything (page/src/api/idle.ts).

    That never happens while a test holds a request back.
    """
    page.wait_for_function(f"() => {IS_IDLE}", timeout=_PATIENCE_MS)


def open_address(page: Page, address: str) -> None:
    """Go to an address of the app, and wait until its screen is drawn."""
    page.goto(address)
    wait_until_idle(page)


def open_view(page: Page, name: str | re.Pattern[str]) -> None:
    """Follow a link of the sidebar, which a narrow window has to open first."""
    tab = page.locator(".tabs [aria-expanded=false]")
    expect(page.get_by_role("banner")).to_be_visible()
    wait_until_idle(page)
    if tab.is_visible():
        tab.click()
    page.get_by_role("banner").get_by_role("link", name=name, exact=True).click()
    wait_until_idle(page)


def open_settings(page: Page, section: str) -> None:
    """Go to a section of the settings."""
    open_view(page, "Settings")
    page.locator(".settings > .parts").get_by_role("link", name=section).click()
    wait_until_idle(page)


def open_panel(page: Page, tab: str) -> Locator:
    """Show a tab of the open note's side panel, and return its content."""
    wait_until_idle(page)
    switch = page.locator(".panel-switch")
    if switch.get_attribute("aria-expanded") == "false":
        switch.click()
    page.get_by_role("tab", name=tab).click()
    wait_until_idle(page)
    return page.get_by_role("tabpanel")


def close_note(page: Page) -> None:
    """Close the open note by its button."""
    page.locator(".sheet-bar").get_by_role("button", name="Close").click()


def box_of(element: Locator) -> dict[str, float]:
    """Return x, y, width and height of an element in the window, once it is drawn.

    `Locator.bounding_box` finds and measures in two steps, and returns None if a redraw
    replaces the element in between. `evaluate_all` does both in one.
    """
    boxes = []

    def is_drawn() -> bool:
        boxes[:] = element.evaluate_all(_BOXES)
        return bool(boxes)

    wait_until(is_drawn, _PATIENCE_MS / 1000)
    assert len(boxes) == 1, f"{element} matches {len(boxes)} elements"
    return boxes[0]


def note_fault(said: ConsoleMessage, faults: list[str]) -> None:
    """Note an error, but not that a request was refused: the page tells of that."""
    is_refusal = said.text.startswith(
        ("Failed to load resource", "WebSocket connection")
    )
    if said.type == "error" and not is_refusal:
        faults.append(said.text)


def one_time_address(api: Api) -> str:
    """Return an address that signs one browser in, as `fractality open` opens it."""
    answer = api.request("POST", "/v1/sessions")
    assert answer.status == 201, answer
    return f"http://127.0.0.1:{api.port}/#open={answer.document['code']}"


def barriers(page: Page) -> list[str]:
    """Return what axe finds on the page as it is now: each rule, and where."""
    if not page.evaluate("'axe' in window"):
        page.evaluate(_AXE.read_text(encoding="utf-8") + ";undefined")
    found = page.evaluate("axe.run({resultTypes: ['violations'], preload: false})")
    return [
        f"{rule['id']}: {node['target']}"
        for rule in found["violations"]
        for node in rule["nodes"]
    ]


def keep_picture(page: Page, name: str) -> None:
    """Keep a picture in the folder that the variable PICTURES names, if it is set."""
    folder = os.environ.get("PICTURES")
    if folder is not None:
        page.evaluate("document.fonts.ready.then(() => undefined)")
        page.screenshot(path=Path(folder) / f"{name}.png", animations="disabled")
