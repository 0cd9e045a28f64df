"""A person starts, unlocks and quits Fractality, and mends a folder, by clicks."""

from playwright.sync_api import expect

from daemon.system.system_service.manager import wait_until
from daemon.system.system_service.supervisor import supervisor_pid
from tests.support.daemons.browser import (
    NARROW,
    barriers,
    keep_picture,
    open_settings,
    signed_in,
)
from tests.support.daemons.daemons import serving
from tests.support.daemons.desktops import PASSPHRASE, desktop_in
from tests.support.daemons.spaces import new_space
from tests.support.replicas.moved_vaults import save_files


def test_from_the_welcome_screen_to_quitting_and_unlocking(browser, tmp_path):
    """The start at login works without systemd, and says what a passphrase means."""
    with desktop_in(tmp_path) as desktop, browser.new_context() as context:
        page = context.new_page()
        desktop.click()
        page.goto(desktop.opened()[-1])
        page.get_by_label("Start when I log in").check()
        assert wait_until(desktop.autostart.exists, 30)
        page.get_by_text("Device name and passphrase").click()
        page.get_by_label("Passphrase").fill(PASSPHRASE)
        keep_picture(page, "welcome")
        page.get_by_role("button", name="Start empty").click()
        open_settings(page, "General")
        expect(page.get_by_label("Start when I log in")).to_be_checked()
        expect(page.get_by_text("it starts locked")).to_be_visible()
        assert barriers(page) == []
        page.get_by_role("button", name="Quit").click()
        page.get_by_role("dialog").get_by_role("button", name="Quit").click()
        expect(page.get_by_text("Fractality is not running.")).to_be_visible()
        keep_picture(page, "quit")
        assert wait_until(lambda: not supervisor_pid(desktop.home), 60)

        desktop.click()
        size = dict(zip(("width", "height"), NARROW, strict=True))
        with browser.new_context(
            locale="de", color_scheme="dark", viewport=size
        ) as other:
            page = other.new_page()
            page.goto(desktop.opened()[-1])
            page.get_by_label("Passphrase").fill("wrong")
            page.keyboard.press("Enter")
            expect(page.get_by_role("alert")).to_have_text(
                "Diese Passphrase ist falsch."
            )
            assert barriers(page) == []
            keep_picture(page, "unlock")
            page.keyboard.type(PASSPHRASE + "\n")
            expect(page.get_by_role("banner")).to_be_visible()
            page.evaluate("location.hash = '/settings/general'")
            expect(page.get_by_label("Starten, wenn")).to_be_checked()
            keep_picture(page, "general")
            page.get_by_label("Starten, wenn").uncheck()
            assert wait_until(lambda: not desktop.autostart.exists(), 30)


def test_a_picture_that_members_lack_is_shared_by_a_button(browser, tmp_path):
    """The list of what needs attention offers more than the command."""
    vault = tmp_path / "vault"
    save_files(vault, {"Club/Plan.md": "![[map.png]]\n", "map.png": "a picture"})
    with serving(tmp_path / "home") as daemon:
        api = daemon.api
        api.request("POST", "/v1/notes-folders", {"path": str(vault)})
        api.request("POST", "/v1/sync", {"wait": True})
        shared = {"path": str(vault / "Club"), "to": new_space(daemon)}
        assert api.request("POST", "/v1/spaces/share", shared).status < 300
        with signed_in(browser, api) as page:
            open_settings(page, "Devices")
            page.get_by_role("button", name="Share files").click()
            dialog = page.get_by_role("dialog")
            dialog.get_by_role("checkbox").check()
            keep_picture(page, "remedy")
            dialog.get_by_role("button", name="Share files").click()
            assert wait_until(lambda: any((vault / "Club").rglob("map.png")), 30)
