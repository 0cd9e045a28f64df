"""Two people share a space, each with their own daemon and browser."""

import re
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Final

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.page.mind_maps import topic
from tests.page.writing import body_of, choose_action, expect_body, put_note
from tests.support.daemons.browser import (
    NARROW,
    barriers,
    keep_picture,
    open_address,
    open_panel,
    open_settings,
    signed_in,
)
from tests.support.daemons.daemons import Api, Daemon, node_path, wait_until
from tests.support.daemons.device_groups import devices, peer_port, start
from tests.support.daemons.spaces import in_space, join_space, new_space, wait_equal
from tests.support.replicas.replicas import scratch_folder

PICTURE: Final = b"GIF89a\x01\x00\x01\x00\x00\x00\x00;"


@pytest.fixture
def people() -> Iterator[list[Daemon]]:
    """Run the daemons of two people."""
    with scratch_folder() as folder, ExitStack() as stack:
        yield [stack.enter_context(devices(folder, name))[0] for name in ("ada", "ben")]


def line(page: Page) -> Locator:
    """Return the line that says who can read."""
    return page.get_by_role("complementary", name="Who can read this")


def press(page: Page, name: str) -> None:
    """Press the button with exactly this name."""
    page.get_by_role("button", name=name, exact=True).click()


def visit(page: Page, daemon: Daemon, space: str, place: str) -> None:
    """Go to a place in a shared space."""
    open_address(page, f"http://127.0.0.1:{daemon.api.port}/?space={space}#/{place}")


def check(page: Page, picture: str) -> None:
    """Keep a picture of a screen; it must be accessible and fit the window."""
    keep_picture(page, f"spaces-{picture}")
    assert barriers(page) == []
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")


def open_spaces(page: Page) -> None:
    """Find the screen of spaces as somebody does who has none."""
    open_settings(page, "Sharing")
    expect(page.get_by_role("region", name="Personal")).to_be_visible()
    expect(line(page)).to_have_count(0)


def found(page: Page) -> None:
    """Make the space `family` as Ada."""
    open_spaces(page)
    press(page, "New space")
    page.get_by_label("Name of the space").fill("family")
    page.get_by_label("Your name in the space").fill("Ada")
    check(page, "new")
    press(page, "Create")
    expect(page.get_by_role("region", name="family")).to_be_visible()


def invite_and_join(one: Page, other: Page, address: str) -> None:
    """Invite Ben as a writer; he sees the offer, and agrees."""
    press(one, "Invite a person")
    one.get_by_label("Their name").fill("Ben")
    check(one, "invite")
    press(one, "Create invitation")
    code = one.locator(".space-code").inner_text()
    check(one, "code")

    open_spaces(other)
    press(other, "Paste an invitation")
    other.get_by_label("Invitation or code").fill(code)
    other.get_by_label("Address, if").fill(address)
    check(other, "join")
    press(other, "Show the invitation")
    offer = other.get_by_role("dialog", name="Join “family”?")
    expect(offer.get_by_role("definition")).to_contain_text(["Ada", "Ben", "Writer"])
    check(other, "offer")
    press(other, "Join")

    expect(line(other)).to_contain_text("You and Ada can read this")
    expect(one.get_by_role("listitem", name="Ben")).to_contain_text("Writer")
    check(one, "members")


def type_at_once(one: Page, other: Page, *apis: Api) -> None:
    """Type in turns in the open note; each sees the other's name at a cursor."""
    texts = [each.get_by_role("textbox", name="Text") for each in (one, other)]
    for text, key in zip(texts, ("Control+Home", "Control+End"), strict=True):
        text.click()
        text.press(key)
    for first, second in zip("In July. ", " a tent. ", strict=True):
        one.keyboard.type(first)
        other.keyboard.type(second)
    for api in apis:
        expect_body(api, "holiday", "In July. We go by train.\n\nWe need a tent. ")
    expect(one.locator(".other-name")).to_have_text("Ben")
    expect(other.locator(".other-name")).to_have_text("Ada")
    keep_picture(one, "spaces-typing-dark")
    keep_picture(other, "spaces-typing-light")


def find_personal_note(one: Page) -> None:
    """Search from the shared space, and follow a hit into the personal one."""
    one.keyboard.press("/")
    one.keyboard.type("tent")
    hits = one.locator(".say-hit")
    expect(hits.filter(has_text="family")).to_contain_text("We need")
    expect(hits).to_have_count(3)
    check(one, "search")
    hits.filter(has_text="Packing").click()
    expect(one.get_by_role("heading", level=1)).to_have_text("Packing")
    expect(line(one)).to_have_count(0)


def move_and_erase(one: Page) -> None:
    """Move the open note into the shared space, and erase the original."""
    choose_action(one, "Move to space…")
    expect(one.get_by_role("dialog")).to_contain_text("You and Ben can read this")
    check(one, "move")
    press(one, "Move")
    expect(one.get_by_role("dialog", name="Moved to “family”.")).to_be_visible()
    expect(one.get_by_role("dialog")).to_contain_text("only you can read them")
    check(one, "moved")
    press(one, "Erase the original…")
    one.get_by_role("dialog").get_by_role("button", name="Erase").click()
    expect(one.get_by_role("dialog", name="Erased")).to_be_visible()


def test_two_people_write_together(browser: Browser, people: list[Daemon]) -> None:
    """They found, join, type, search and move by clicks; one key is in both spaces."""
    ada, ben = people
    put_note(ada.api, "holiday", "A tent is the secret present.")
    put_note(ada.api, "packing", "The big tent and two lamps.")
    ada.api.request("POST", node_path("packing", "/files?name=a.gif"), content=PICTURE)
    with (
        signed_in(browser, ada.api, color_scheme="dark") as one,
        signed_in(browser, ben.api, color_scheme="light") as other,
    ):
        found(one)
        invite_and_join(one, other, f"127.0.0.1:{peer_port(ada)}")
        space = ada.api.get("/v1/spaces")["items"][1]["id"]
        of_ada, of_ben = in_space(ada, space), in_space(ben, space)
        put_note(of_ada, "holiday", "We go by train.\n\nWe need")
        wait_equal(of_ada, of_ben)

        one.locator(".tree").get_by_text("family").click()
        expect(line(one)).to_contain_text("You and Ben can read this")
        one.get_by_role("main").get_by_role("link", name="Holiday").click()
        visit(other, ben, space, "thought/holiday")
        expect(other.locator(".sheet-foot")).to_contain_text("Changed by Ada")
        type_at_once(one, other, of_ada, of_ben)
        assert body_of(ada.api, "holiday") == "A tent is the secret present."
        choose_action(one, "History")
        expect(one.locator(".past li", has_text="Ben").first).to_be_visible()
        check(one, "history")

        for page, daemon in ((one, ada), (other, ben)):
            visit(page, daemon, space, "mind-map/holiday")
            expect(page.get_by_role("tree")).to_be_focused()
        other.keyboard.press("Tab")
        other.keyboard.type("Tickets\n")
        expect(topic(one, "Tickets")).to_be_visible()
        check(one, "mind-map")

        find_personal_note(one)

        move_and_erase(one)
        assert ada.api.get("/v1/nodes?trash=true")["items"] == []
        wait_equal(of_ada, of_ben)
        visit(other, ben, space, "thought/packing")
        expect(other.get_by_role("textbox", name="Text")).to_contain_text("two lamps")
        with other.expect_download() as saving:
            other.get_by_role("button", name="Save a.gif").click()
        assert saving.value.path().read_bytes() == PICTURE


def expect_no_edits(reader: Page) -> None:
    """Neither the open note nor its menu offers a change."""
    edits = re.compile(r"^(Rename|Add|Attach|Pulse|Pin|Move|Delete|Erase|Link)")
    expect(open_panel(reader, "Related")).to_contain_text("Energy")
    expect(reader.get_by_role("button", name=edits)).to_have_count(0)
    reader.locator(".sheet-bar [aria-haspopup=menu]").click()
    expect(reader.get_by_role("menuitem", name="View")).to_be_visible()
    expect(reader.get_by_role("menu").get_by_label(edits)).to_have_count(0)
    reader.keyboard.press("Escape")


def remove_ben(admin: Page) -> None:
    """Go from the devices of the space to its members, and remove Ben."""
    expect(admin.get_by_role("listitem", name="Ben, computer")).to_be_visible()
    expect(admin.get_by_role("button", name="Show pairing code")).to_have_count(0)
    check(admin, "devices")
    open_settings(admin, "Sharing")
    expect(admin.get_by_role("region", name="Personal")).to_be_visible()
    press(admin, "Remove")
    check(admin, "remove")
    admin.get_by_role("dialog").get_by_role("button", name="Remove").click()
    expect(admin.get_by_role("dialog")).to_have_count(0)
    admin.get_by_role("main").get_by_role("link", name="family").click()
    expect(line(admin)).to_contain_text("Only you")


def test_a_reader_is_removed_and_leaves(browser: Browser, people: list[Daemon]) -> None:
    """A reader is offered no edits. A space that is gone is not replaced by another."""
    ada, ben = people
    space = new_space(ada)
    of_ada = in_space(ada, space)
    put_note(of_ada, "holiday", "- [ ] Book the train")
    wait_equal(of_ada, join_space(ada, space, ben, "Ben", "reader"))
    with (
        signed_in(browser, ada.api, color_scheme="light") as admin,
        signed_in(browser, ben.api, NARROW, color_scheme="dark") as reader,
    ):
        visit(reader, ben, space, "say")
        reader.get_by_role("textbox", name="Search notes").fill("train")
        expect(reader.locator(".say-hit", has_text="Holiday")).to_be_visible()
        expect(reader.get_by_role("combobox", name="Space")).to_have_count(0)
        reader.keyboard.press("Enter")
        text = reader.get_by_role("textbox", name="Text")
        expect(text).not_to_be_editable()
        expect(text.get_by_role("checkbox")).to_be_disabled()
        expect(line(reader)).to_contain_text("Read only")
        put_note(of_ada, "holiday", "- [ ] Book the night train")
        expect(text).to_contain_text("night train")
        check(reader, "reader")
        expect_no_edits(reader)

        visit(admin, ada, space, f"settings/sharing/{space}/devices")
        remove_ben(admin)
        expect(line(reader)).to_contain_text("You were removed")

        tab = reader.context.new_page()
        open_address(tab, reader.url)
        expect(line(tab)).to_be_visible()
        line(reader).click()
        expect(reader.get_by_role("region", name="Personal")).to_be_visible()
        expect(reader.get_by_role("button", name="Invite")).to_have_count(0)
        press(reader, "Leave")
        check(reader, "leave")
        press(reader, "Leave and delete")
        expect(reader.get_by_role("region", name="family")).to_have_count(0)
        expect(reader.get_by_role("dialog")).to_have_count(0)
        reader.keyboard.press("Escape")
        expect(reader).to_have_url(f"http://127.0.0.1:{ben.api.port}/")
        expect(tab.get_by_role("heading")).to_have_text(
            "This space is not on this device"
        )
        check(tab, "unknown")


def test_a_damaged_space_says_what_to_do(
    browser: Browser, people: list[Daemon]
) -> None:
    """It gives no advice for the personal space, and is left after a warning."""
    ada = people[0]
    space = new_space(ada)
    ada.stop()
    store = ada.home / "spaces" / space / "store.db"
    store.write_bytes(bytes(store.stat().st_size))
    start(ada)
    with signed_in(browser, ada.api, NARROW) as page:
        visit(page, ada, space, "thought/plan")
        expect(page.get_by_role("heading")).to_have_text("This space cannot be opened")
        expect(page.get_by_role("alert")).to_contain_text("leave it, then ask an admin")
        check(page, "damaged")
        page.get_by_role("link", name="Show my spaces").click()
        expect(page.get_by_role("region", name="Closed space")).to_contain_text(
            "is damaged"
        )
        check(page, "damaged-listed")
        press(page, "Leave")
        expect(page.get_by_role("button", name="Leave and delete")).to_be_disabled()
        check(page, "damaged-leave")
        page.get_by_role("dialog").get_by_role("alert").get_by_role("button").click()
        expect(page.get_by_role("region", name="Closed space")).to_have_count(0)


@pytest.mark.parametrize("synced", ["vault", "other"])
def test_existing_files_are_shared_only_after_a_question(
    browser: Browser, people: list[Daemon], tmp_path: Path, synced: str
) -> None:
    """The folder lies inside a personal notes folder, or outside all."""
    ada, folder = people[0], tmp_path / "vault" / "house"
    folder.mkdir(parents=True)
    (folder / "roof.md").write_text("Tiles.\n")
    ada.api.request("POST", "/v1/notes-folders", {"path": str(tmp_path / synced)})
    space = new_space(ada)
    shared = in_space(ada, space)
    with signed_in(browser, ada.api) as page:
        visit(page, ada, space, f"settings/sharing/{space}/folders")
        for answer in ("Cancel", "Share the files"):
            assert shared.get("/v1/notes-folders")["items"] == []
            page.locator(".notes-browse > button").click()
            page.get_by_role("dialog").get_by_role("textbox").fill(str(folder))
            press(page, "Keep in sync")
            expect(page.get_by_role("dialog")).to_have_text(
                [re.compile("Share 1 file with “family”.*Only you can read")]
            )
            check(page, "share-files")
            press(page, answer)
        wait_until(
            lambda: [x["label"] for x in shared.get("/v1/nodes")["items"]] == ["roof"]
        )
