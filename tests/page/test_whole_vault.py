"""Settings and the sidebar cover all spaces, whichever note was read before."""

import re

import pytest
from playwright.sync_api import expect

from tests.page.test_new_notes import labels
from tests.page.test_spaces import check, line, press, visit
from tests.page.writing import put_note
from tests.support.daemons.browser import (
    open_settings,
    open_view,
    signed_in,
    wait_until_idle,
)
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.households import (
    files_of,
    household,
    save,
    share,
    start,
    vault,
    wait_calm,
)
from tests.support.daemons.spaces import in_space, join_space

FILES = {"Diary.md": "Tired.\n", "Home/Roof.md": "It costs 400.\n", "Home/Gate.md": ""}
BY_TIMER = re.compile("/v1/attention|/pulse")
READS = re.compile(r"GET (?!backup(\?|$)|export)|POST nodes/read")
CONTROLS = ".settings :is(button, [type=checkbox], [type=radio]):visible"


@pytest.fixture(scope="module")
def house():
    with household() as made:
        yield made


@pytest.fixture(scope="module")
def ada(house):
    daemon = house.first("ada")
    save(daemon, FILES)
    house.keep_vaults(daemon)
    return daemon


@pytest.fixture(scope="module")
def space(ada):
    return share(ada, "Home")


@pytest.fixture(scope="module")
def desk(house, ada, space):
    """Ada's second computer. It has the vault, and is off between the tests."""
    daemon = house.further(ada, "desk")
    wait_calm(ada, daemon)
    house.keep_vaults(daemon)
    wait_until(lambda: files_of(daemon) == files_of(ada))
    wait_calm(ada, daemon)
    daemon.stop()
    wait_until(lambda: any(e["cause"] for e in ada.api.get("/v1/devices")["items"]))
    return daemon


@pytest.fixture
def page(browser, ada, space):
    with signed_in(browser, ada.api) as tab:
        yield tab


class Walk:
    """Takes actions, and records their requests. Writes are refused, so all stays."""

    def __init__(self, page):
        self.page, self.requests = page, set()
        page.route("**/v1/**", self.record)
        page.route("**/v1/events*", lambda route: route.fulfill(status=409))
        page.on("filechooser", self.choose_file)
        page.reload()
        press(page, "Home Shared")

    def record(self, route):
        request = route.request
        said = f"{request.method} {request.url.partition('/v1/')[2]}"
        is_read = READS.match(said) or "tickets" in said
        if not BY_TIMER.search(request.url):
            self.requests.add(said if is_read else f"{said} {request.post_data}")
        if is_read:
            route.continue_()
        else:
            route.fulfill(status=409, json={"detail": "Not now."})

    def choose_file(self, chooser):
        if not chooser.element.evaluate("(input) => input.webkitdirectory"):
            chooser.set_files({"name": "a.md", "mimeType": "", "buffer": b"a"})

    def after(self, note, act):
        self.page.locator(".tree").get_by_role("link", name=note).click()
        expect(line(self.page)).to_have_count(int(note == "Roof"))
        wait_until_idle(self.page)
        self.requests = set()
        act()
        return {*self.requests}

    def take(self, control):
        """Press a control, and agree to the dialogs that it opens."""
        control.dispatch_event("click")
        wait_until_idle(self.page)
        dialog = self.page.locator("dialog[open]").last
        if dialog.get_by_role("listbox").count():
            dialog.get_by_role("option").first.click()
            wait_until_idle(self.page)
        for field in dialog.get_by_role("textbox").all():
            field.fill("typed")
        if dialog.count():
            dialog.locator(".dialog-ways button").last.dispatch_event("click")
            wait_until_idle(self.page)
        while dialog.count() or self.page.locator(".say").count():
            self.page.keyboard.press("Escape")
            wait_until_idle(self.page)

    def through(self, section):
        """Take all actions of a section but the remedies, which come and go."""
        open_settings(self.page, section)
        address = self.page.url
        controls = self.page.locator(f"{CONTROLS}:not(.attention *)")
        for at in range(controls.count()):
            for field in self.page.locator(".add-field input").all():
                field.fill("typed")
            if controls.nth(at).inner_text() == "Choose files":
                with self.page.expect_request("**/import/paths*"):
                    controls.nth(at).click()
            else:
                self.take(controls.nth(at))
            if self.page.url != address:
                open_settings(self.page, section)

    def actions(self):
        page = self.page
        open_view(page, "Settings")
        for section in page.locator(".settings > .parts a").all_inner_texts():
            yield section, lambda section=section: self.through(section)
        links = ":is(.home, .tree-all, nav > a, .sidebar-actions > *)"
        others = ":not([target], [aria-haspopup], :has(button))"
        for control in page.get_by_role("banner").locator(links + others).all():
            yield control.inner_text(), lambda control=control: self.take(control)
        for at in range(3):
            entry = page.get_by_role("menuitem").nth(at)
            yield "New", lambda entry=entry: (press(page, "New"), self.take(entry))


def test_every_action_is_the_same_after_a_private_and_a_shared_note(page, desk):
    """Both times, it sends the same requests."""
    walk, sent = Walk(page), set()
    for name, act in walk.actions():
        if name == "Graph":
            walk.after("Diary", act)  # it is loaded only once
        private = walk.after("Diary", act)
        assert walk.after("Roof", act) == private, name
        sent |= {re.match(r"\w+ [\w-]+", each)[0] for each in private}

    assert sent >= {
        *("GET backup", "GET export", "DELETE devices", "PUT places", "POST folders"),
        *("POST notes-folders", "POST import", "POST relays", "POST programs"),
        *("POST thoughts", "POST tree", "POST daily-notes", "POST quit"),
    }


def test_the_sidebar_tells_of_a_shared_folder(page, ada, desk):
    """First that it is not synced, then that it has a conflict."""
    save(ada, {"Home/Roof.md": "It costs 450.\n"})
    page.get_by_role("link", name="Not synced yet: Home").click()
    expect(page.locator(".headline")).to_contain_text("Your private notes are synced")
    check(page, "unsynced")

    save(desk, {"Home/Roof.md": "It costs 600.\n"})
    start(desk)
    page.get_by_role("link", name="Review conflicts").click()
    page.locator(".conflicts-card").get_by_role("link", name="Roof").click()
    expect(page.locator(".conflict")).to_contain_text("600")
    desk.stop()


def test_a_transfer_folder_carries_all_spaces(page, house, ada, space):
    """One of an earlier release names those that it leaves out."""
    old, new = house.folder / "old", house.folder / "new"
    old.mkdir(), new.mkdir()
    ada.api.request("POST", "/v1/folders", {"path": str(old)})
    open_settings(page, "Away from home")
    page.get_by_label("Path of a transfer folder").fill(str(new))
    page.keyboard.press("Enter")
    expect(page.get_by_role("listitem", name=str(new))).to_contain_text("Has all")
    expect(page.locator(".entry .left-out")).to_contain_text(["Home"])
    check(page, "transfer-folders")
    press(page, "Include shared spaces")

    expect(page.locator(".entry .left-out")).to_have_count(0)
    assert len(in_space(ada, space).get("/v1/folders")["items"]) == 2


def test_a_relay_reaches_members_only_after_a_question(page, ada, space):
    """The question does not show its access code."""
    sent = []
    visit(page, ada, space, f"settings/sharing/{space}/away")
    page.route("**/v1/relays?*", lambda route: sent.extend([route.request.url]))
    page.get_by_label("Relay address").fill("127.0.0.1:1#secret")
    page.keyboard.press("Enter")
    dialog = page.get_by_role("dialog", name="members of “Home”")
    expect(dialog).not_to_contain_text("secret")
    check(page, "relay-question")
    assert sent == []

    with page.expect_request(f"**/v1/relays?space={space}"):
        dialog.get_by_role("button", name="Add").click()


def test_a_shared_row_is_deleted_and_restored_beside_a_private_note(page, ada):
    """The tree and the trash have all spaces."""
    page.locator(".tree").get_by_role("link", name="Diary").click()
    press(page, "Home Shared")
    page.locator(".tree").get_by_role("link", name="Gate").press("Delete")
    wait_until(lambda: "Home/Gate.md" not in files_of(ada))
    open_view(page, "Trash")
    expect(page.get_by_role("button", name="(Home)")).to_be_visible()
    page.locator(".alive-row", has_text="Gate").get_by_role("checkbox").check()
    check(page, "trash")
    press(page, "Restore")

    wait_until(lambda: "Home/Gate.md" in files_of(ada))


def test_the_graph_has_a_choice_of_its_space(page, ada, space):
    """The sidebar leads to the personal one."""
    put_note(in_space(ada, space), "tiles", "Red.")
    visit(page, ada, space, "thought/tiles")
    open_view(page, "Graph")
    expect(page.locator(".land-name")).to_have_text(["Diary"])
    page.get_by_role("combobox", name="Space").select_option(label="Home")
    expect(page.locator(".land-name", has_text="Diary")).to_have_count(0)
    expect(page.locator(".land-name").first).to_be_visible()
    check(page, "graph")
    page.locator(".land-name").first.click()

    expect(page.locator(".cm-content")).to_be_visible()
    expect(line(page)).to_contain_text("Home")


def test_a_joined_folder_is_put_into_the_vault(browser, house, ada, space):
    """The proposed place has two private files, so the member is asked."""
    bob = house.first("bob")
    save(bob, {"Home/Rent.md": "Late.\n", "Home/Debts.md": "Many.\n"})
    house.keep_vaults(bob)
    shared = join_space(ada, space, bob, "Bob")
    with signed_in(browser, bob.api) as page:
        press(page, "Put it on this computer…")
        field = page.get_by_role("dialog").get_by_role("textbox")
        expect(field).to_have_value(str(vault(bob) / "Home"))
        check(page, "put-here")
        press(page, "Sync this folder")
        question = page.get_by_role("dialog", name="Share 2 files with “Home”?")
        expect(question).to_contain_text("You and Ada can read this")
        check(page, "put-here-question")
        question.get_by_role("button", name="Cancel").click()

        press(page, "Put it on this computer…")
        field.fill(str(vault(bob) / "Ada's"))
        press(page, "Sync this folder")
        expect(page.get_by_role("button", name="Ada's Shared")).to_be_visible()
        wait_until(lambda: "Ada's/Roof.md" in files_of(bob))
    assert not {"Rent", "Debts"} & labels(shared)
