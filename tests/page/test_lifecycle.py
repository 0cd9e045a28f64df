"""A person starts, unlocks and quits Fractality, and mends a folder, by clicks."""

from playwright.sync_api import expect

from crdt.store.sealed_store_key import open_sealed_key
from daemon.core.home.setup import new_words, open_key
from daemon.system.system_service.manager import wait_until
from daemon.system.system_service.supervisor import supervisor_pid
from tests.support.daemons.browser import (
    NARROW,
    barriers,
    keep_picture,
    open_settings,
    signed_in,
)
from tests.support.daemons.daemons import make_home, serving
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
        page.get_by_role("button", name="Start empty").click()
        expect(page.get_by_role("alert")).to_contain_text("the same passphrase")
        keep_picture(page, "welcome")
        page.get_by_label("Type it again").fill(PASSPHRASE)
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


def test_an_open_tab_sets_a_first_passphrase_and_unlocks(browser, tmp_path):
    """It needs no new sign-in after the restart, also not if it is reloaded."""
    with desktop_in(tmp_path) as desktop, browser.new_context() as context:
        make_home(desktop.home)
        page = context.new_page()
        desktop.click()
        page.goto(desktop.opened()[-1])
        desktop.variables["FRACTALITY_PORT"] = str(desktop.api.port)
        open_settings(page, "General")
        page.get_by_role("button", name="Set a passphrase").click()
        page.get_by_label("New passphrase").fill(PASSPHRASE)
        page.get_by_label("Type it again").fill(PASSPHRASE)
        page.keyboard.press("Enter")
        expect(page.get_by_role("button", name="Change passphrase")).to_be_visible()
        assert not (desktop.home / "store.key").exists()

        for is_reloaded in (False, True):
            page.get_by_role("button", name="Quit").click()
            page.get_by_role("dialog").get_by_role("button", name="Quit").click()
            assert wait_until(lambda: not supervisor_pid(desktop.home), 60)
            desktop.click()
            if is_reloaded:
                page.reload()
            locked = page.get_by_role("dialog", name="Fractality is locked")
            locked.get_by_label("Passphrase").fill(PASSPHRASE)
            keep_picture(page, "locked-tab")
            page.keyboard.press("Enter")
            expect(locked).to_have_count(0)
            expect(page.get_by_role("button", name="Change passphrase")).to_be_visible()


def test_the_phrase_replaces_a_forgotten_passphrase(browser, tmp_path):
    """A home of an earlier release can do that after one start. Settings change it."""
    with desktop_in(tmp_path) as desktop, browser.new_context() as context:
        words, page = desktop.make_locked_home(), context.new_page()
        (desktop.home / "store-key.sealed").unlink()
        desktop.click()
        api = desktop.browser()
        api.request("POST", "/v1/setup/unlock", {"passphrase": PASSPHRASE})
        assert api.put_node("mill").status == 201
        desktop.run("quit")
        desktop.click()
        page.goto(desktop.opened()[-1])

        page.get_by_role("button", name="I forgot it").click()
        page.get_by_label("New passphrase").fill("the second one")
        page.get_by_label("Type it again").fill("the second one")
        page.locator("textarea").fill(new_words())
        page.get_by_role("button", name="Unlock").click()
        expect(page.get_by_role("alert")).to_contain_text("not the recovery phrase")
        assert barriers(page) == []
        keep_picture(page, "unlock-by-phrase")
        page.locator("textarea").fill(words)
        page.get_by_role("button", name="Unlock").click()
        expect(page.get_by_role("banner")).to_be_visible()

        open_settings(page, "General")
        page.get_by_role("button", name="Change passphrase").click()
        form = page.get_by_role("dialog")
        form.get_by_label("Current passphrase").fill(PASSPHRASE)
        form.get_by_label("New passphrase").fill("the third one")
        form.get_by_label("Type it again").fill("the third one")
        form.get_by_role("button", name="Change passphrase").click()
        expect(form.get_by_text("This passphrase is wrong.")).to_be_visible()
        keep_picture(page, "change-passphrase")
        form.get_by_label("Current passphrase").fill("the second one")
        form.get_by_role("button", name="Change passphrase").click()
        expect(page.get_by_text("The passphrase is changed.").last).to_be_visible()
        assert desktop.api.get("/v1/nodes/mill")["label"] == "mill"
        key = open_key(desktop.home, lambda: "the third one").key
        assert key == open_sealed_key(desktop.home, words)


def test_a_picture_that_members_lack_is_shared_by_a_button(browser, tmp_path):
    """Its dialog lists only what is not shared yet, all of it, and a failure."""
    vault = tmp_path / "vault"
    pictures = ["map.png", *(f"photo {number}.png" for number in range(6))]
    plan = "".join(f"![[{each}]]\n" for each in pictures)
    files = {"Club/Plan.md": plan, "Club/attachments": "in the way of the copies"}
    save_files(vault, files | {each: each for each in pictures})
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
            paths = dialog.locator(".space-paths")
            expect(paths.get_by_role("listitem")).to_have_text(pictures)
            assert paths.evaluate("list => list.scrollHeight <= list.clientHeight")
            dialog.get_by_role("button", name="Share files").click()
            expect(dialog.get_by_role("status")).to_contain_text("could be copied")
            keep_picture(page, "remedy-failed")
            (vault / "Club/attachments").unlink()
            dialog.get_by_role("button", name="Share files").click()
            assert wait_until(lambda: any((vault / "Club").rglob("map.png")), 30)
