"""A browser signs in by an address that works once."""

from playwright.sync_api import Browser, expect

from tests.support.daemons.browser import keep_picture, one_time_address, signed_in
from tests.support.daemons.daemons import Api


def test_a_browser_stays_signed_in(browser: Browser, api: Api) -> None:
    """The code leaves the address at once; after that the plain address suffices."""
    with signed_in(browser, api) as page:
        field = page.get_by_role("link", name="Search")
        expect(field).to_be_visible()
        assert page.url == f"http://127.0.0.1:{api.port}/"

        page.reload()

        expect(field).to_be_visible()


def test_an_old_address_does_no_harm(browser: Browser, api: Api) -> None:
    """A browser that suggests the address again stays signed in."""
    with browser.new_context() as context:
        page, address = context.new_page(), one_time_address(api)
        page.goto(address)
        field = page.get_by_role("link", name="Search")
        expect(field).to_be_visible()

        page.goto("about:blank")
        page.goto(address)

        expect(field).to_be_visible()


def test_another_browser_is_told_what_to_do(browser: Browser, api: Api) -> None:
    """Without a session it sees nothing of the graph, but the command that opens it."""
    with browser.new_context(color_scheme="dark") as context:
        page = context.new_page()
        page.goto(f"http://127.0.0.1:{api.port}/")

        expect(page.get_by_text("fractality open")).to_be_visible()
        keep_picture(page, "sign-in-dark")
