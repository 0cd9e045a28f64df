"""A person without a home begins by clicks, and ends with a sea and one field."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from playwright.sync_api import Browser, Page, expect

from tests.support.daemons.browser import (
    NARROW,
    WIDE,
    keep_picture,
    one_time_address,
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
        page.goto(one_time_address(api))
        yield page
        assert faults == []


def test_a_new_person_begins_by_clicks(browser: Browser, tmp_path: Path) -> None:
    """The words are shown once and three are asked back; then one can say something."""
    with (
        beginning(tmp_path / "home") as daemon,
        first_page(browser, daemon.api) as page,
    ):
        expect(page.get_by_role("button", name="Start empty")).to_be_visible()
        keep_picture(page, "first-run-dark")
        page.get_by_role("button", name="Start empty").click()
        expect(page.get_by_role("listitem")).to_have_count(24)
        words = page.get_by_role("listitem").all_inner_texts()
        keep_picture(page, "first-run-words-dark")
        page.get_by_role("button", name="I have written them down").click()
        expect(page.get_by_role("listitem")).to_have_count(0)

        for field in page.get_by_label("Word ").all():
            field.fill("wrong")
        page.get_by_role("button", name="Confirm").click()
        expect(page.get_by_role("alert")).to_contain_text("check what you wrote")
        for field in page.get_by_label("Word ").all():
            number = field.evaluate("field => field.labels[0].innerText")
            field.fill(words[int(number.split()[1]) - 1])
        keep_picture(page, "first-run-answers-dark")
        page.get_by_role("button", name="Confirm").click()

        page.get_by_role("textbox", name="Search notes").fill("Close the roof")
        page.get_by_role("button", name="Create note").click()
        expect(page.get_by_role("heading", name="Close the roof")).to_be_visible()
        assert daemon.api.get("/v1/nodes")["items"][0]["label"] == "Close the roof"


def test_a_device_joins_by_clicks(browser: Browser, tmp_path: Path) -> None:
    """The code of the other device is enough, and a wrong one is explained."""
    with (
        serving(tmp_path / "laptop", *QUIET) as laptop,
        beginning(tmp_path / "home") as daemon,
        first_page(browser, daemon.api, NARROW, "light") as page,
    ):
        laptop.api.put_node("roof", "Close the roof")
        expect(page.get_by_role("button", name="my other computer")).to_be_visible()
        keep_picture(page, "first-run-narrow-light")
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

        page.get_by_role("link", name="Activity", exact=True).click()
        wait_until(lambda: b"Close the roof" in daemon.api.export())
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
