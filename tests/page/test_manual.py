"""Help opens the manual, and its search works from the daemon and from a disk."""

from playwright.sync_api import expect

from daemon.system.manual.site import site_files
from tests.support.daemons.browser import barriers, keep_picture, signed_in


def search_and_follow(manual):
    manual.get_by_role("searchbox").fill("<b> (nothing")
    expect(manual.get_by_role("heading", name="No results")).to_be_visible()
    manual.get_by_role("searchbox").fill("Recovery phrase")
    first = manual.get_by_role("region", name="Search results").locator("li").first
    expect(first.locator("mark").first).to_be_visible()
    keep_picture(manual, "manual-search")
    first.get_by_role("link").click()
    expect(manual.locator("article :target")).to_be_in_viewport()
    expect(manual.locator("article")).to_contain_text("recovery phrase")


def test_help_opens_the_manual(browser, api, tmp_path):
    """In a tab of its own, so that the open note stays."""
    with signed_in(browser, api) as page:
        keep_picture(page, "manual-sidebar")
        with page.context.expect_page() as opened:
            page.get_by_role("link", name="Help").click()
        manual = opened.value
        search_and_follow(manual)
        keep_picture(manual, "manual-page")
        assert barriers(manual) == []

        for name, content in site_files().items():
            (tmp_path / name).parent.mkdir(exist_ok=True)
            (tmp_path / name).write_bytes(content)
        manual.set_viewport_size({"width": 390, "height": 800})
        manual.goto((tmp_path / "index.html").as_uri())
        search_and_follow(manual)
        assert manual.evaluate("document.documentElement.scrollWidth") <= 390
        keep_picture(manual, "manual-narrow")
