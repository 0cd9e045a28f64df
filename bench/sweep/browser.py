"""Operates the web app, and lets it time each input until the result is drawn."""

from typing import Final
from urllib.parse import quote, urljoin

from playwright.sync_api import Locator, Page

from bench.sweep.scene import SweepScene
from bench.sweep.timing import BrowserWait
from tests.support.daemons.browser import (
    IS_IDLE,
    chromium,
    open_address,
    open_panel,
    signed_in,
)

NOTE_TEXT: Final = ".thought-text"
_STOPWATCH: Final = f"""
  window.begun = 0;
  for (const type of ["keydown", "click"]) {{
    addEventListener(type, (event) => (window.begun = event.timeStamp), true);
  }}
  window.drawn = async (selector) => {{
    const patience = performance.now() + 30000;
    while (performance.now() < patience) {{
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
      if ({IS_IDLE} && document.querySelector(selector)) {{
        return performance.now() - window.begun;
      }}
    }}
    throw new Error(`not drawn: ${{selector}}`);
  }};
"""
_GO: Final = "(hash) => { window.begun = performance.now(); location.hash = hash; }"


class SweptApp:
    """A tab with the web app. An input is timed until the selector `shows` matches
    and the app is idle.
    """

    page: Page

    def __init__(self, scene: SweepScene) -> None:
        self._scene = scene

    def open(self) -> None:
        """Start a browser that ends with the part, and sign it in."""
        enter = self._scene.started.enter_context
        self.page = enter(signed_in(enter(chromium()), self._scene.device.api))
        self.page.add_init_script(_STOPWATCH)
        self.reload()

    def close(self) -> None:
        """Close the tab, so that later steps do not count its work."""
        self.page.close()

    def reload(self) -> BrowserWait:
        self.page.reload()
        return self._drawn(".home-recent a")

    def go(self, *place: str, shows: str = "body") -> BrowserWait:
        self.page.evaluate(_GO, "#/" + "/".join(quote(e, safe="") for e in place))
        return self._drawn(shows)

    def go_home(self) -> None:
        """Close any dialog, and show the recent notes."""
        self.press("Escape")
        self.go("home")

    def open_note(self, key: str) -> BrowserWait:
        return self.go("thought", key, shows=NOTE_TEXT)

    def open_shared_note(self, space: str, key: str) -> None:
        """Open a note of a shared space, and move the cursor to its end."""
        address = urljoin(self.page.url, f"/?space={space}#/thought/{quote(key, '')}")
        open_address(self.page, address)
        self.page.locator(".cm-content").first.focus()
        self.press("Control+End")

    def open_outline(self, key: str) -> None:
        """Open a note with its side panel, at a tab that asks the daemon nothing."""
        self.go_home()
        self.open_note(key)
        open_panel(self.page, "Outline")

    def press(self, key: str, shows: str = "body") -> BrowserWait:
        self.page.keyboard.press(key)
        return self._drawn(shows)

    def click(self, target: Locator, shows: str = "body") -> BrowserWait:
        target.click()
        return self._drawn(shows)

    def click_button(self, name: str, shows: str = "body") -> BrowserWait:
        return self.click(self.page.get_by_role("button", name=name).first, shows)

    def click_tab(self, name: str) -> BrowserWait:
        return self.click(self.page.get_by_role("tab", name=name))

    def _drawn(self, selector: str) -> BrowserWait:
        return BrowserWait(self.page.evaluate("(each) => drawn(each)", selector))
