"""A person sees what each device holds, adds one, removes one, and lets programs in."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from playwright.sync_api import Browser, Page, expect

from tests.page.conftest import THOUGHTS
from tests.support.daemons.browser import (
    NARROW,
    WIDE,
    keep_picture,
    open_address,
    open_settings,
    open_view,
    signed_in,
)
from tests.support.daemons.daemons import Api, Daemon, make_home, node_path, wait_until
from tests.support.daemons.device_groups import (
    devices,
    peer_port,
    standing,
    start,
    wait_in_step,
)
from tests.support.relay.serving import served_relay

LATE: Final = (
    "Ask Anna about the scaffold",
    "A ladder for the loft",
    "Paint the shutters green",
)


def fill(api: Api) -> None:
    """Put the thoughts about an old mill into a graph."""
    for key, (energy, label) in THOUGHTS.items():
        api.put_node(key, label)
        api.request("POST", node_path(key, "/pulse"), {"energy": energy})


@contextmanager
def on_devices(
    browser: Browser,
    api: Api,
    size: tuple[int, int] = WIDE,
    colours: str = "light",
    language: str = "en-GB",
) -> Iterator[Page]:
    """Open the devices screen."""
    with signed_in(browser, api, size, color_scheme=colours, locale=language) as page:
        open_address(page, f"http://127.0.0.1:{api.port}/#/devices")
        expect(page.locator(".device").first).to_be_visible()
        yield page


def join(page: Page, code: str, address: str) -> None:
    """Make an empty or removed device join the one that shows a code."""
    keep_picture(page, "devices-alone-narrow-dark")
    page.get_by_role("button", name="Enter a code instead").click()
    form = page.get_by_role("dialog", name="Connect to another device")
    form.get_by_label("Pairing code").fill(code)
    form.get_by_label("Address, if").fill(address)
    form.get_by_label("Device name").fill("phone")
    keep_picture(page, "devices-join-narrow-dark")
    form.get_by_role("button", name="Connect").click()


def test_two_devices_are_paired_by_clicks(browser: Browser, tmp_path: Path) -> None:
    """The code of one is typed into the other; then both keep all, and one can go."""
    with devices(tmp_path, "laptop") as (laptop,):
        fill(laptop.api)
        make_home(tmp_path / "phone")
        phone = start(Daemon(tmp_path / "phone"))
        try:
            with (
                on_devices(browser, laptop.api) as here,
                on_devices(browser, phone.api, NARROW, "dark") as there,
            ):
                news = here.locator(".headline")
                expect(news).to_contain_text("Everything is only on this device.")
                here.get_by_role("button", name="Show pairing code").click()
                invitation = here.get_by_role("listitem", name="Add a computer")
                expect(invitation).to_contain_text("for 10 more minutes")
                expect(invitation.get_by_role("img")).to_have_count(0)  # for no phone
                keep_picture(here, "devices-code-light")
                code = invitation.get_by_role("heading").inner_text()

                join(there, code, f"127.0.0.1:{peer_port(laptop)}")

                for page in (here, there):
                    expect(page.locator(".headline")).to_have_text(
                        "Everything is synced to two devices."
                    )
                    bar = page.get_by_role("banner")
                    expect(bar).to_contain_text("Synced to 2 devices")
                wait_in_step(laptop, phone)
                open_view(there, "Recent notes")
                expect(there.get_by_role("link", name="Who pays")).to_be_visible()
                open_settings(there, "Devices")
                expect(there.locator(".device").first).to_be_visible()
                keep_picture(there, "devices-joined-narrow-dark")

                card = here.get_by_role("listitem", name="phone")
                card.get_by_role("button", name="Remove").click()
                question = here.get_by_role("dialog", name="Remove phone permanently?")
                expect(question).to_contain_text("Nothing on it is erased")
                keep_picture(here, "devices-remove-light")
                question.get_by_role("button", name="Remove").click()

                expect(card).to_have_count(0)
                expect(news).to_contain_text("Everything is only on this device.")
                assert standing(laptop, phone)["is_removed"]
        finally:
            phone.kill()


def test_a_removal_offers_to_leave_the_circles(browser, tmp_path):
    """The dialog names them."""
    with (
        devices(tmp_path, "laptop", "phone") as (laptop, _),
        on_devices(browser, laptop.api) as page,
    ):
        circle = laptop.api.request("POST", "/v1/circles", {"name": "Study"}).document
        page.get_by_role("listitem", name="phone").get_by_text("Remove").click()
        question = page.get_by_role("dialog")
        expect(question).to_contain_text("These circles refuse it: Study")
        question.get_by_label("Leave these circles too").check()
        keep_picture(page, "devices-remove-circles")

        question.get_by_role("button", name="Remove").click()

        expect(question).to_have_count(0)
        route = f"/v1/circles/{circle['id']}"
        wait_until(lambda: laptop.api.get(route)["state"] == "left")


def test_a_removed_device_joins_anew_by_clicks(
    browser: Browser, tmp_path: Path
) -> None:
    """Its page offers that, and then both keep what was written on it."""
    with devices(tmp_path, "laptop", "phone") as (laptop, phone):
        laptop.api.request("DELETE", f"/v1/devices/{standing(laptop, phone)['id']}")
        phone.api.put_node("alone", "Written after the removal")
        with (
            on_devices(browser, laptop.api) as here,
            on_devices(browser, phone.api) as there,
        ):
            here.get_by_role("button", name="Show pairing code").click()
            invitation = here.get_by_role("listitem", name="Add a computer")
            expect(invitation).to_contain_text("more minutes")
            code = invitation.get_by_role("heading").inner_text()

            join(there, code, f"127.0.0.1:{peer_port(laptop)}")

            wait_until(
                lambda: laptop.api.request("GET", node_path("alone")).status == 200
            )


def test_what_a_device_lacks_is_named(browser: Browser, tmp_path: Path) -> None:
    """A device that is off lacks thoughts with names, and gets them when it is back."""
    with devices(tmp_path, "laptop", "phone", "studio-pc") as (laptop, phone, studio):
        fill(laptop.api)
        wait_in_step(laptop, phone, studio)
        with on_devices(browser, laptop.api, colours="dark") as page:
            studio.stop()
            for label in LATE:
                laptop.api.put_node(label, label)
            wait_until(lambda: standing(laptop, phone)["safe"])

            card = page.get_by_role("listitem", name="studio-pc")
            for label in LATE:
                expect(card.get_by_role("link", name=label)).to_be_visible()
            news = page.locator(".headline")
            expect(news).to_contain_text(
                "Everything is synced to two devices. studio-pc"
            )
            keep_picture(page, "devices-lacking-dark")
            with on_devices(browser, laptop.api, NARROW, language="de-DE") as other:
                german = other.locator(".headline")
                expect(german).to_contain_text(
                    "Alles ist auf zwei Geräten synchronisiert."
                )
                keep_picture(other, "devices-lacking-narrow-light-german")
            card.get_by_role("button", name="Sync now").click()
            expect(page.get_by_role("status")).to_contain_text("studio-pc: ")

            start(studio)

            expect(news).to_have_text("Everything is synced to three devices.")
            page.get_by_role("button", name="Show pairing code").click()
            invitation = page.get_by_role("listitem", name="Add a computer")
            invitation.get_by_text("more minutes").scroll_into_view_if_needed()
            keep_picture(page, "devices-code-dark")


def test_a_mass_deletion_waits_for_an_answer(browser: Browser, tmp_path: Path) -> None:
    """What one device deletes at once stays on the other, which asks about it."""
    names = [f"Note {number}" for number in range(30)]
    with devices(tmp_path, "laptop", "phone") as (laptop, phone):
        fill(laptop.api)
        laptop.api.batch({"op": "put_node", "key": n, "label": n} for n in names)
        wait_in_step(laptop, phone)
        phone.api.request("POST", "/v1/sync", {"paused": True})
        phone.api.batch({"op": "delete_node", "key": name} for name in names)
        phone.api.request("POST", "/v1/sync", {"paused": False})

        with on_devices(browser, laptop.api) as page:
            question = page.get_by_role("alert")
            expect(question).to_contain_text("phone deleted 30 of 42 notes at once.")
            keep_picture(page, "devices-deletion-light")
            question.get_by_role("button", name="No, keep them everywhere").click()
            expect(question).to_have_count(0)

        wait_in_step(laptop, phone)
        assert phone.api.get(node_path(names[0]))["label"] == names[0]


def test_a_program_gets_access_and_loses_it(browser: Browser, mill: Api) -> None:
    """Its token is shown once and works; what it did is shown; then it is nobody."""
    with on_devices(browser, mill, colours="dark") as page:
        keep_picture(page, "devices-alone-dark")
        open_settings(page, "Advanced")
        page.get_by_role("button", name="Give access…").click()
        form = page.get_by_role("dialog", name="Give a program access")
        form.get_by_label("Name").fill("diary")
        form.get_by_label("Only notes of these types").fill("diary, thought")
        keep_picture(page, "devices-program-dark")
        form.get_by_role("button", name="Give access").click()
        shown = page.get_by_role("dialog", name="Token for diary")
        program = Api(mill.port, shown.locator("code").inner_text())
        settings = json.loads(shown.locator("pre").inner_text())
        assert settings["mcpServers"]["fractality"]["args"][2:] == ["mcp", "diary"]
        keep_picture(page, "devices-token-dark")
        shown.get_by_role("button", name="Done").click()
        assert program.get(node_path("roof"))["key"] == "roof"

        entry = page.get_by_role("listitem", name="diary")
        expect(entry).to_contain_text("Can read: only the types diary, thought")
        entry.get_by_role("button", name="Access log").click()
        uses = page.get_by_role("dialog", name="Access log of diary")
        expect(uses.get_by_role("link", name="roof")).to_be_visible()
        page.keyboard.press("Escape")
        entry.get_by_role("button", name="Revoke").click()
        page.get_by_role("dialog").get_by_role("button", name="Revoke").click()

        expect(entry).to_have_count(0)
        assert program.request("GET", node_path("roof")).status == 401


def test_a_relay_is_added_and_removed_by_clicks(
    browser: Browser, tmp_path: Path
) -> None:
    """A wrong address is refused in words; then all is in two places, until it goes."""
    with served_relay() as relay, devices(tmp_path, "laptop") as (laptop,):
        fill(laptop.api)
        with on_devices(browser, laptop.api) as page:
            open_settings(page, "Away from home")
            part = page.get_by_role("region", name="Relays")
            field = part.get_by_label("Relay address")
            field.fill(relay.address + "x")
            part.get_by_role("button", name="Add").click()
            notice = page.get_by_role("status")
            expect(notice).to_contain_text("did not accept the access code")
            field.fill(relay.address)
            part.get_by_role("button", name="Add").click()

            entry = part.get_by_role("listitem")
            expect(entry).to_contain_text("Up to date")
            expect(field).to_have_value("")
            news = page.locator(".headline")
            open_settings(page, "Devices")
            expect(news).to_have_text("Everything is on this device and the relay.")
            open_settings(page, "Away from home")
            entry.scroll_into_view_if_needed()
            keep_picture(page, "devices-relay-light")

            entry.get_by_role("button", name="Remove").click()
            question = page.get_by_role("dialog")
            expect(question).to_contain_text("permanently")
            keep_picture(page, "devices-relay-remove-light")
            question.get_by_role("button", name="Remove").click()
            expect(entry).to_have_count(0)
            open_settings(page, "Devices")
            expect(news).to_contain_text("Everything is only on this device.")


def test_folder_backup_and_name(browser: Browser, mill: Api, tmp_path: Path) -> None:
    """A folder is used and left, a backup arrives, the device gets another name."""
    folder = tmp_path / "drop"
    folder.mkdir()
    with on_devices(browser, mill) as page:
        open_settings(page, "Away from home")
        page.get_by_label("Path of a transfer folder").fill(str(folder))
        page.get_by_role("button", name="Use", exact=True).click()
        entry = page.get_by_role("listitem", name=str(folder))
        expect(entry).to_contain_text("Has all changes from this device")
        entry.get_by_role("button", name="Stop using").click()
        expect(entry).to_have_count(0)

        open_settings(page, "Backup")
        part = page.get_by_role("region", name="Backup")
        expect(part).to_contain_text("No backup yet.")
        with page.expect_download() as download:
            part.get_by_role("button", name="Back up now").click()
        assert download.value.path().stat().st_size > 1000
        expect(part).to_contain_text("Last backup:")

        open_settings(page, "Devices")
        page.get_by_role("button", name="Rename").click()
        question = page.get_by_role("dialog")
        question.get_by_label("Name").fill("Old desk")
        question.get_by_role("button", name="Save").click()

        expect(page.get_by_role("heading", name="Old desk")).to_be_visible()
        expect(page.get_by_role("button", name="Rename")).to_be_focused()
        keep_picture(page, "devices-alone-light")


def test_a_device_that_is_off_is_in_step_by_the_relay(
    browser: Browser, tmp_path: Path
) -> None:
    """The page says how it is linked, and later what it has confirmed at the relay."""
    with served_relay() as relay, devices(tmp_path, "laptop", "phone") as both:
        laptop, phone = both
        laptop.api.request("POST", "/v1/relays", {"address": relay.address})
        wait_until(lambda: phone.api.get("/v1/relays")["items"])
        with on_devices(browser, laptop.api) as page:
            card = page.get_by_role("listitem", name="phone")
            expect(card).to_contain_text("Connected directly")
        assert phone.stop() == 0
        fill(laptop.api)
        with on_devices(browser, laptop.api) as page:
            expect(page.get_by_role("banner")).to_contain_text(
                "On this device and the relay"
            )
            keep_picture(page, "devices-at-relay-light")
        assert laptop.stop() == 0
        start(phone)
        wait_until(lambda: phone.api.space()["nodes"] == len(THOUGHTS))
        wait_until(lambda: phone.api.space()["state"] == "synced")
        assert phone.stop() == 0

        with on_devices(browser, start(laptop).api) as page:
            card = page.get_by_role("listitem", name="phone")
            expect(card).to_contain_text("Up to date, through 127.0.0.1")
            expect(page.get_by_role("banner")).to_contain_text("Synced to 2 devices")
            keep_picture(page, "devices-in-step-by-relay-light")
        with on_devices(browser, laptop.api, NARROW, "dark", "de-DE") as page:
            card = page.get_by_role("listitem", name="phone")
            expect(card).to_contain_text("Aktuell, über 127.0.0.1")
            card.scroll_into_view_if_needed()
            keep_picture(page, "devices-in-step-by-relay-narrow-dark")
