"""The app of a phone in Chromium, with a shared space."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import expect, sync_playwright

from tests.networks.lab import Lab
from tests.networks.phones import PhoneHome, chromium_on, phone_home
from tests.support.daemons.browser import (
    FLAGS,
    barriers,
    keep_picture,
    open_address,
    signed_in,
)
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.spaces import new_space

pytestmark = pytest.mark.quick_row


@pytest.fixture
def home(lab: Lab) -> Iterator[PhoneHome]:
    with sync_playwright() as playwright, phone_home(lab, playwright) as made:
        yield made


def capture_for(phone, space: str, text: str) -> None:
    phone.type(text)
    phone.page.get_by_role("combobox", name="Space").select_option(label=space)
    phone.capture(text)


def allow_in_page(home: PhoneHome) -> None:
    desk = home.desk
    program = chromium_on(desk.machine, home.lab.folder)
    with (
        home.playwright.chromium.launch(executable_path=program, args=FLAGS) as browser,
        signed_in(browser, desk.api) as page,
    ):
        open_address(page, f"http://127.0.0.1:{desk.api.port}/#/devices")
        page.get_by_label("Can use family").check()
        wait_until(
            lambda: any(x["spaces"] for x in desk.api.get("/v1/sessions")["items"])
        )
        page.get_by_label("Can use family").scroll_into_view_if_needed()
        keep_picture(page, "phone-allowed")


def labels_in(home: PhoneHome, space: str) -> list[str]:
    found = home.desk.api.get("/v1/nodes", order="created", type="thought", space=space)
    return [each["label"] for each in reversed(found["items"])]


def test_a_phone_keeps_its_spaces_apart(home: PhoneHome) -> None:
    """Offline too. What a space refuses stays until the person moves it."""
    desk, space = home.desk, new_space(home.desk, "family")
    home.write("list", "List", "my own rye")
    query = {"space": space}
    desk.api.request("PUT", node_path("list"), {"label": "List"}, query=query)
    path = node_path("list", "/body")
    desk.api.request("PUT", path, content=b"our shared rye", query=query)
    phone = home.paired_phone()
    phone.wait_stored("notes", lambda notes: "my own rye" in str(notes))
    allow_in_page(home)
    phone.page.reload()
    phone.wait_stored("notes", lambda notes: "our shared rye" in str(notes))

    phone.fly()
    phone.page.reload()
    expect(phone.read("shared rye")).to_have_text("our shared rye")
    keep_picture(phone.page, "phone-in-space")
    capture_for(phone, "family", "For all")
    phone.capture("For me")
    expect(phone.read("own rye")).to_have_text("my own rye")
    capture_for(phone, "family", "For all again")
    phone.go_to(home.lab.home)
    phone.wait_until_it_says("Everything you wrote here is synced to your computer.")
    assert labels_in(home, space) == ["List", "For all", "For all again"]
    assert home.labels() == ["List", "For me"]
    write_after_denial(home, phone)
    assert "Too late" not in labels_in(home, space)


def test_a_phone_captures_nothing_into_a_shared_folder(home: PhoneHome) -> None:
    """A note and a photo go to the vault, also offline, and can be opened there."""
    desk, vault = home.desk, home.lab.folder / "vault"
    (vault / "family").mkdir(parents=True)
    (vault / "family" / "Roof.md").write_text("Tiles.\n")
    desk.command("folder", "add", str(vault))
    desk.command("space", "share", str(vault / "family"), "--as", "Ada", "--yes")
    space = desk.api.get("/v1/spaces")["items"][1]["id"]
    shared = labels_in(home, space)
    phone = home.paired_phone()
    desk.command("phone", "allow", "family")
    phone.page.reload()
    phone.wait_stored("notes", lambda notes: "Tiles" in str(notes))
    expect(phone.read("Tiles")).to_contain_text("Tiles.")
    expect(phone.page.locator(".space-line strong")).to_have_text("family")

    phone.fly()
    picture = {"name": "a.gif", "mimeType": "image/gif", "buffer": b"GIF89a"}
    phone.take_photo("My photo", picture)
    phone.capture("My doubts")
    phone.open_kept()
    expect(phone.page.locator(".space-line")).to_have_count(0)
    expect(phone.page.get_by_role("heading", level=1)).to_have_text("My doubts")
    phone.go_to(home.lab.home)

    wait_until(lambda: home.labels() == ["My photo", "My doubts"])
    assert labels_in(home, space) == shared


def write_after_denial(home: PhoneHome, phone) -> None:
    desk = home.desk
    phone.fly()
    capture_for(phone, "family", "Too late\nwith a text")
    capture_for(phone, "Personal", "Still mine")
    desk.command("phone", "deny", "family")
    phone.go_to(home.lab.home)
    phone.wait_until_it_says("This phone no longer has that space.")
    wait_until(lambda: home.labels()[2:] == ["Still mine"])
    phone.wait_stored("notes", lambda notes: "shared rye" not in str(notes))
    keep_picture(phone.page, "phone-refused")
    assert barriers(phone.page) == []

    phone.page.get_by_role("button", name="Move to my own notes").click()
    phone.wait_stored("outbox", lambda entries: entries == [])
    (moved,) = (
        x for x in desk.api.get("/v1/nodes")["items"] if x["label"] == "Too late"
    )
    assert home.text(moved["key"]) == "with a text"
