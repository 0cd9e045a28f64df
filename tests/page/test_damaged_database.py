"""A person with one computer, who never made a backup, survives a damaged database."""

from playwright.sync_api import FilePayload, expect

from daemon.core.home.home import PHRASE_NAME, automatic_folder
from tests.page.test_files import attach, is_drawn, picture
from tests.page.test_first_run import first_page
from tests.support.daemons.backups import back_up_on_day
from tests.support.daemons.browser import (
    barriers,
    keep_picture,
    open_view,
)
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.first_runs import beginning, confirm_phrase


def words_of(daemon):
    return daemon.api.request("POST", "/v1/recovery-phrase/show").document["words"]


def test_everything_comes_back_in_the_browser(browser, tmp_path):
    """The recovery phrase was put off, so nobody can type it. It comes back, too."""
    home = tmp_path / "home"
    with beginning(home) as daemon:
        with first_page(browser, daemon.api) as page:
            page.get_by_role("button", name="Start empty").click()
            page.get_by_role("button", name="New note").first.click()
            page.get_by_role("textbox", name="Name").fill("Novel")
            page.get_by_role("button", name="Create").click()
            page.get_by_role("textbox", name="Text").click()
            page.keyboard.type("Chapter one.")
            file = FilePayload(name="sea.png", mimeType="image/png", buffer=picture())
            attach(page, file)
            expect(page.get_by_role("img", name="sea.png").first).to_be_visible()
            wait_until(lambda: daemon.api.get("/v1/search?q=chapter")["items"])
        phrase = words_of(daemon)
        try:
            back_up_on_day(daemon, 1)
            wait_until(lambda: any(automatic_folder(home).glob("*-files/*")))
        finally:
            daemon.stop()
    (home / "store.db").write_bytes(b"")

    with beginning(home) as daemon, first_page(browser, daemon.api) as page:
        expect(page.get_by_role("heading")).to_contain_text("Your database is damaged")
        assert barriers(page) == []
        keep_picture(page, "damaged")
        page.get_by_role("button", name="Restore").click()
        expect(page.get_by_role("button", name="Save your recovery")).to_be_visible()
        keep_picture(page, "damaged-restored")
        open_view(page, "Novel")

        expect(page.get_by_role("textbox", name="Text")).to_contain_text("Chapter one.")
        assert is_drawn(page.get_by_role("img", name="sea.png").first)
        assert words_of(daemon) == phrase
        assert not daemon.api.get("/v1/status")["paused"]
        confirm_phrase(daemon)
        assert not (home / PHRASE_NAME).exists()
        page.reload()
        page.get_by_role("link", name="Back up to another disk").click()
        expect(page.get_by_text(str(automatic_folder(home)))).to_be_visible()
        keep_picture(page, "backup-settings")
