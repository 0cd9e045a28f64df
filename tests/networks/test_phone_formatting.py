"""The app of a phone shows diagrams, PDFs and canvases, and converts pasted HTML."""

import re

import pytest
from playwright.sync_api import expect, sync_playwright

from tests.networks.lab import Lab
from tests.networks.phones import phone_home
from tests.page.formatted import expect_viewers, import_vault
from tests.page.test_pasting import AS_PLAIN, MARKDOWN, PLAIN, POWER, paste
from tests.support.daemons.browser import keep_picture
from tests.support.daemons.daemons import wait_until

pytestmark = pytest.mark.quick_row
CACHED = """async () => {
  await navigator.serviceWorker.ready;
  const cache = await caches.open((await caches.keys())[0]);
  return (await cache.keys()).map((each) => each.url).join(" ");
}"""


def test_viewers_are_fetched_when_a_note_needs_them(lab: Lab) -> None:
    """The app is at a relay, which forbids all other frames."""
    with sync_playwright() as playwright, phone_home(lab, playwright) as home:
        import_vault(home.desk.api)
        phone = home.phone()
        phone.app = f"{home.relay_behind_caddy()}/app/"
        page = phone.open()
        phone.pair()
        assert not re.search(r"pdf_|mermaid_", page.evaluate(CACHED))

        expect_viewers(page)

        keep_picture(page, "phone-viewers")
        wait_until(lambda: page.evaluate(CACHED).count("/pdf_") == 2)
        assert phone.faults == []


def test_a_paste_is_plain_only_while_offline(lab: Lab) -> None:
    """With a connection, the computer converts it."""
    with sync_playwright() as playwright, phone_home(lab, playwright) as home:
        home.write("tank", "Tank", "Holds ")
        phone = home.paired_phone()
        page = phone.page
        page.evaluate("location.hash = '#/thought/tank'")
        page.locator(".cm-content").click()
        page.keyboard.press("Control+End")
        paste(page, PLAIN, POWER)
        wait_until(lambda: home.text("tank") == f"Holds {MARKDOWN}")

        phone.close()
        phone.fly()
        page = phone.open()
        page.evaluate("location.hash = '#/thought/tank'")
        page.locator(".cm-content").click()
        page.keyboard.press("Control+End")
        paste(page, " or 2", "<b> or 2</b>")
        expect(page.get_by_text(AS_PLAIN)).to_be_visible()
        phone.go_to(home.lab.home)
        wait_until(lambda: home.text("tank") == f"Holds {MARKDOWN} or 2", 60)
