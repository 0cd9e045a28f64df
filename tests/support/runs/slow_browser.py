"""A pytest plugin: `--slow-browser` throttles Chromium's CPU and delays its scripts.

Chromium does both itself. A route of Playwright would hold a script for as long as the
test waits for something else than the browser.
"""

from functools import wraps
from typing import Final

import pytest

CPU_SLOWDOWN: Final = 4
SCRIPT_DELAY_MS: Final = 200


def pytest_addoption(parser):
    parser.addoption("--slow-browser", action="store_true", help="see `make stress`")


def pytest_configure(config):
    if not config.getoption("slow_browser"):
        return
    from playwright.sync_api import Browser, BrowserContext  # slow to load

    patch = pytest.MonkeyPatch()
    config.add_cleanup(patch.undo)
    for owner in (Browser, BrowserContext):
        patch.setattr(owner, "new_page", _slowed(owner.new_page))


def _slowed(new_page):
    @wraps(new_page)
    def new_slow_page(*args, **options):
        page = new_page(*args, **options)
        browser = page.context.browser
        if browser is not None and browser.browser_type.name == "chromium":
            _slow_down(page)
        return page

    return new_slow_page


def _slow_down(page):
    session = page.context.new_cdp_session(page)
    session.send("Emulation.setCPUThrottlingRate", {"rate": CPU_SLOWDOWN})
    session.send("Network.enable")
    scripts = {
        "urlPattern": "*://*:*/*.js",
        "latency": SCRIPT_DELAY_MS,
        "downloadThroughput": -1,
        "uploadThroughput": -1,
    }
    session.send(
        "Network.emulateNetworkConditionsByRule",
        {"offline": False, "matchedNetworkConditions": [scripts]},
    )
