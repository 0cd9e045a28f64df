"""The web app works behind the manual's proxies, and says what a wrong one breaks."""

from contextlib import contextmanager

import pytest
from playwright.sync_api import expect

from tests.page.writing import expect_body, put_note
from tests.support.daemons.browser import (
    NARROW,
    barriers,
    chromium,
    keep_picture,
    open_address,
    wait_until_idle,
)
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import make_home, serving
from tests.support.daemons.proxies import NAME, caddy, nginx
from tests.support.replicas.replicas import scratch_folder

PUBLIC = f"https://{NAME}"
NO_HOST = {"proxy_set_header Host $host;": ""}


@pytest.fixture(scope="module")
def nas():
    """Run a daemon that has the setting, and a note whose key has a slash."""
    with scratch_folder() as folder:
        make_home(folder / "home")
        (folder / "home/config.toml").write_text(f'public_url = "{PUBLIC}"\n')
        with serving(folder / "home") as daemon:
            put_note(daemon.api, "mill/roof", "Slate")
            yield daemon


@pytest.fixture(autouse=True)
def no_desktop(monkeypatch):
    """`fractality open` must start no browser of this machine."""
    monkeypatch.setattr("daemon.system.browser.open_address", lambda *_: False)


@contextmanager
def browsing(port, **options):
    """Yield a page for which every name leads to the proxy."""
    rules = f"--host-resolver-rules=MAP * 127.0.0.1:{port}"
    with (
        chromium(rules, "--no-proxy-server") as browser,
        browser.new_context(ignore_https_errors=True, **options) as context,
    ):
        yield context.new_page()


def sign_in(page, daemon):
    address = CommandLine(daemon.home).json("open")["address"]
    assert address.startswith(f"{PUBLIC}/#open=")
    page.goto(address)
    expect(page.get_by_role("banner")).to_be_visible()
    wait_until_idle(page)


@pytest.mark.parametrize(
    ("proxy", "changes"),
    [(nginx, {}), pytest.param(nginx, NO_HOST, marks=pytest.mark.variant), (caddy, {})],
    ids=["nginx", "nginx-without-host", "caddy"],
)
def test_sign_in_events_and_the_editor_work(nas, tmp_path, proxy, changes):
    """The counters, which need no token, stay behind the proxy."""
    put_note(nas.api, "mill/roof", "Slate")
    with proxy(tmp_path, nas.api.port, changes) as port, browsing(port) as page:
        sign_in(page, nas)
        open_address(page, f"{PUBLIC}/#/thought/mill%2Froof")
        text = page.get_by_role("textbox", name="Text", exact=True)
        text.click()
        page.keyboard.press("Control+End")
        page.keyboard.type(" and tin")
        expect_body(nas.api, "mill/roof", "Slate and tin")

        # The app reads everything once after it opens; the second needs an event.
        for label in ("A new roof", "A better roof"):
            nas.api.put_node("mill/roof", label)
            expect(page.get_by_role("heading", level=1)).to_have_text(label)
        assert page.evaluate("fetch('/metrics').then((r) => r.status)") == 404


@pytest.mark.parametrize(
    ("address", "mistakes", "cause"),
    [
        pytest.param(
            "https://other.example.org",
            {},
            "reached as other.example.org",
            marks=pytest.mark.variant,
        ),
        ("https://other.example.org", NO_HOST, "reached as https://other.example.org"),
        (f"http://{NAME}", {"443 ssl": "443"}, "uses plain HTTP"),
        (PUBLIC, {":7373;": ":7373/;"}, "decodes the paths"),
    ],
    ids=["name", "name-without-host", "http", "slash"],
)
def test_a_wrong_proxy_is_named_at_once(nas, tmp_path, address, mistakes, cause):
    """The browser need not be signed in."""
    with nginx(tmp_path, nas.api.port, mistakes) as port, browsing(port) as page:
        page.goto(address)
        expect(page.locator("body")).to_contain_text(cause)
        keep_picture(page, "proxy-" + "".join(filter(str.isalpha, cause)))


def test_a_missing_setting_is_named(api, tmp_path):
    """The message has the line to add. It is in German, and fits a narrow window."""
    size = dict(zip(("width", "height"), NARROW, strict=True))
    with (
        nginx(tmp_path, api.port, NO_HOST) as port,
        browsing(port, locale="de-DE", viewport=size) as page,
    ):
        page.goto(PUBLIC)
        expect(page.get_by_role("alert")).to_contain_text(
            f'Trag public_url = "{PUBLIC}"'
        )
        keep_picture(page, "proxy-no-setting-narrow")
        assert barriers(page) == []


def test_a_proxy_without_websockets_is_named(nas, tmp_path):
    """Lists work there, but no editor opens."""
    mistakes = {"proxy_set_header Upgrade $http_upgrade;": ""}
    with nginx(tmp_path, nas.api.port, mistakes) as port, browsing(port) as page:
        sign_in(page, nas)
        page.goto(f"{PUBLIC}/#/thought/mill%2Froof")
        expect(page.locator(".notice")).to_contain_text("WebSockets are blocked")
        keep_picture(page, "proxy-no-websocket")


def test_a_proxy_that_buffers_events_is_named(nas, tmp_path):
    """It has to ignore the header by which the daemon turns buffering off."""
    mistakes = {"proxy_buffering off": "proxy_ignore_headers X-Accel-Buffering"}
    with nginx(tmp_path, nas.api.port, mistakes) as port, browsing(port) as page:
        sign_in(page, nas)
        expect(page.locator(".notice")).to_contain_text("buffers events")
