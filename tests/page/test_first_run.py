"""A person without a home begins by clicks, and may put off the recovery phrase."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from playwright.sync_api import Browser, Page, expect

from tests.support.daemons.browser import (
    NARROW,
    WIDE,
    barriers,
    keep_picture,
    one_time_address,
    open_address,
    open_settings,
    open_view,
)
from tests.support.daemons.daemons import (
    Api,
    Daemon,
    make_home,
    serving,
    wait_until,
)
from tests.support.daemons.device_groups import QUIET, peer_port
from tests.support.daemons.first_runs import beginning
from tests.support.replicas.moved_vaults import read_files, save_files


@contextmanager
def first_page(
    browser: Browser, api: Api, size: tuple[int, int] = WIDE, colours: str = "dark"
) -> Iterator[Page]:
    """Open the page of a home that has no device."""
    width, height = size
    with browser.new_context(
        viewport={"width": width, "height": height},
        color_scheme="dark" if colours == "dark" else "light",
    ) as context:
        page, faults = context.new_page(), list[str]()
        page.on("pageerror", lambda error: faults.append(str(error)))
        open_address(page, one_time_address(api))
        yield page
        assert faults == []


def test_a_note_of_a_vault_is_read_after_three_clicks(browser, tmp_path):
    """Apart from naming the folder. No file of it changes."""
    files = {"Roof.md": "Of slate.\n", "Garden/Quince.md": "Graft it.\n"}
    save_files(tmp_path / "vault", files)
    with (
        beginning(tmp_path / "home") as daemon,
        first_page(browser, daemon.api, colours="light") as page,
    ):
        expect(page.locator(".ways button")).to_have_count(4)
        assert barriers(page) == []
        keep_picture(page, "first-start")
        page.get_by_role("button", name="Open a folder of notes").click()
        dialog = page.get_by_role("dialog")
        expect(dialog.get_by_label("Path")).not_to_have_value("")
        dialog.get_by_label("Path").fill(str(tmp_path / "vault"))
        dialog.get_by_role("button", name="Keep in sync").click()
        open_view(page, "Roof")

        expect(page.get_by_role("textbox", name="Text")).to_have_text("Of slate.")
        assert read_files(tmp_path / "vault") == files


def test_the_phrase_is_put_off_until_the_first_pairing(browser, tmp_path):
    """Three of its words are asked back; then the pairing goes on by itself."""
    with (
        beginning(tmp_path / "home") as daemon,
        first_page(browser, daemon.api) as page,
    ):
        page.get_by_role("button", name="Start empty").click()
        reminder = page.get_by_role("button", name="Save your recovery phrase")
        expect(reminder).to_be_visible()
        open_settings(page, "Devices")
        page.get_by_role("button", name="Show pairing code").click()
        page.get_by_role("button", name="Later").click()
        expect(page.get_by_role("status")).to_contain_text("recovery phrase first")

        page.get_by_role("button", name="Show pairing code").click()
        dialog = page.get_by_role("dialog")
        expect(dialog.get_by_role("listitem")).to_have_count(24)
        words = dialog.get_by_role("listitem").all_inner_texts()
        assert barriers(page) == []
        page.get_by_role("button", name="I have written them down").click()
        expect(dialog.get_by_role("listitem")).to_have_count(0)
        for field in page.get_by_label("Word ").all():
            field.fill("xyz")
        page.get_by_role("button", name="Confirm").click()
        expect(dialog).to_contain_text("check what you wrote")
        for field in page.get_by_label("Word ").all():
            number = field.evaluate("field => field.labels[0].innerText")
            field.fill(words[int(number.split()[1]) - 1])
        page.get_by_role("button", name="Confirm").click()

        expect(page.get_by_text("more minutes")).to_be_visible()
        expect(reminder).to_have_count(0)


def test_a_device_joins_by_clicks(browser: Browser, tmp_path: Path) -> None:
    """A wrong code is explained. Then the other device's folder is offered."""
    with (
        serving(tmp_path / "laptop", *QUIET) as laptop,
        beginning(tmp_path / "home") as daemon,
        first_page(browser, daemon.api, NARROW, "light") as page,
    ):
        files = {"Close the roof.md": "With slate.\n"}
        save_files(tmp_path / "Mill", files)
        laptop.api.request(
            "POST", "/v1/notes-folders", {"path": str(tmp_path / "Mill")}
        )
        expect(page.get_by_role("button", name="my other computer")).to_be_visible()
        keep_picture(page, "first-run-narrow-light")
        page.get_by_text("Device name and passphrase").click()
        page.get_by_label("Device name", exact=True).fill("Attic")
        page.get_by_role("button", name="my other computer").click()
        code = page.get_by_label("Pairing code")
        code.fill("7-orbit")
        page.get_by_role("button", name="Connect").click()
        expect(page.get_by_role("alert")).to_be_visible()
        expect(page.get_by_role("button", name="Connect")).to_be_focused()
        keep_picture(page, "first-run-join-narrow-light")

        code.fill(laptop.api.request("POST", "/v1/pairing").document["code"])
        page.get_by_label("Address, if").fill(place(laptop))
        page.get_by_role("button", name="Connect").click()

        page.get_by_role("button", name="Put it on this computer").click()
        folder = page.get_by_role("textbox", name="Path")
        expect(folder).to_have_value(re.compile("./Mill$"))
        folder.fill(str(tmp_path / "copy"))
        keep_picture(page, "folder-offer")
        page.get_by_role("button", name="Sync this folder").click()
        wait_until(lambda: read_files(tmp_path / "copy") == files)
        assert daemon.api.get("/v1/status")["device"]["name"] == "Attic"
        expect(page.get_by_text("Put it on this computer")).to_have_count(0)
        expect(page.get_by_role("link", name="Close the roof").first).to_be_visible()


def test_a_backup_comes_back_by_clicks(browser: Browser, tmp_path: Path) -> None:
    """The browser sends the file; the words may be typed with their numbers."""
    words = make_home(tmp_path / "laptop").words
    with serving(tmp_path / "laptop", *QUIET) as laptop:
        laptop.api.put_node("roof", "Close the roof")
        backup = laptop.api.request("GET", "/v1/backup").content
    typed = "\n".join(f"{n}. {word}" for n, word in enumerate(words.split(), start=1))
    with (
        beginning(tmp_path / "home") as daemon,
        first_page(browser, daemon.api, colours="light") as page,
    ):
        page.get_by_role("button", name="Restore a backup").click()
        page.get_by_label("Backup file").set_input_files(
            {"name": "backup", "mimeType": "application/x", "buffer": backup}
        )
        button = page.get_by_role("button", name="Restore")
        page.get_by_label("Your recovery phrase").fill(typed.replace("24. ", "24. x "))
        expect(button).to_be_disabled()
        page.get_by_label("Your recovery phrase").fill(typed)
        keep_picture(page, "first-run-backup-light")
        button.click()

        expect(page.get_by_role("link", name="Close the roof").first).to_be_visible()


def place(daemon: Daemon) -> str:
    """Return where other devices reach a daemon."""
    return f"127.0.0.1:{peer_port(daemon)}"
