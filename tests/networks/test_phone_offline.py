"""The app of a phone in Chromium, while its computer is off."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect, sync_playwright

from tests.networks.lab import Lab
from tests.networks.phones import Phone, PhoneHome, phone_home
from tests.networks.test_phones import photo
from tests.page.mind_maps import edit, outline_of, store, stored, topic
from tests.support.daemons.browser import (
    box_of,
    keep_picture,
    open_address,
    open_panel,
    wait_until_idle,
)
from tests.support.daemons.daemons import node_path, wait_until

pytestmark = pytest.mark.quick_row

FILES = {
    "Trip.md": "---\nstate: open\nplace: lake\n---\nPack the [[Tent]]. #summer\n",
    "Yard/Shed/Roof.md": "Tiles. #house/roof\n",
    "Yard/Axe.md": "Sharp.\n",
    "Yard/Saw.md": "Rusty.\n",
    "family/Tent.md": "Poles and pegs, for the [[Trip]]. #summer\n",
    "Templates/Day.md": "---\nmood: calm\n---\n## Log\n",
    ".obsidian/daily-notes.json": json.dumps(
        {"folder": "Journal", "format": "[Day] YYYY-MM-DD", "template": "Templates/Day"}
    ),
}


@pytest.fixture
def home(lab: Lab) -> Iterator[PhoneHome]:
    with sync_playwright() as playwright, phone_home(lab, playwright) as made:
        yield made


def vault_of(home: PhoneHome) -> Path:
    vault = home.lab.folder / "vault"
    for path, text in FILES.items():
        (vault / path).parent.mkdir(parents=True, exist_ok=True)
        (vault / path).write_text(text)
    home.desk.command("folder", "add", str(vault), "--with-new-thoughts")
    home.desk.command("space", "share", str(vault / "family"), "--as", "Ada", "--yes")
    return vault


def text_in(phone: Phone) -> Locator:
    return phone.page.locator(".cm-content").first


def sidebar_of(phone: Phone) -> Locator:
    if not phone.page.locator(".sidebar.is-open").count():
        phone.page.locator("nav.tabs button").first.click()
    return phone.page.locator(".sidebar")


def browse(phone: Phone) -> None:
    """Nothing of this was opened before."""
    page, sidebar = phone.page, sidebar_of(phone)
    for folder in ("Yard", "Shed", "family", "Tags"):
        sidebar.get_by_role("button", name=folder).first.click()
    expect(sidebar.get_by_role("link", name="Tent")).to_be_visible()
    expect(sidebar.get_by_role("button", name="#house")).to_be_visible()
    keep_picture(page, "offline-tree")
    sidebar.get_by_role("link", name="Roof").click()
    expect(text_in(phone)).to_contain_text("Tiles.")
    phone.read("Pack").get_by_role("link", name="summer").click()
    expect(page.locator(".tree-tagged a")).to_have_text(["Tent", "Trip"])
    keep_picture(page, "offline-tag")
    open_address(page, f"{phone.app}#/graph")
    expect(page.get_by_text("This needs your computer")).to_be_visible()
    phone.read("Pack").get_by_role("link", name="Tent").click()
    expect(page.locator(".space-line strong")).to_have_text("family")
    keep_picture(page, "offline-link")
    text_in(phone).get_by_role("link", name="Trip").click()
    expect(text_in(phone)).to_contain_text("Pack the")


def change_properties(phone: Phone) -> None:
    page = phone.page
    page.get_by_role("button", name="Properties (2)").click()
    page.get_by_role("textbox", name="state").fill("packed")
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Remove place").click()
    page.get_by_role("button", name="Undo").click()
    expect(page.get_by_role("textbox", name="place")).to_have_value("lake")
    expect(page.locator(".unsaved")).to_have_count(0)
    keep_picture(page, "offline-property")


def choose(phone: Phone, words: str, action: str) -> None:
    """Find a note, and choose an action in its menu."""
    phone.read(words)
    phone.page.get_by_role("button", name="Actions", exact=True).click()
    phone.page.get_by_role("menuitem", name=action).click()


def arrange(phone: Phone) -> None:
    """Pin one note, move two, delete two, and undo the deletion of another."""
    page = phone.page
    choose(phone, "Poles", "Pin")
    phone.capture("Nails")
    for words in ("Tiles", "Nails"):
        choose(phone, words, "Move to")
        page.get_by_role("option", name="vault/Yard", exact=True).click()
        expect(page.get_by_role("dialog")).to_have_count(0)
    choose(phone, "Pack", "Delete")
    page.get_by_role("button", name="Undo").click()
    expect(text_in(phone)).to_contain_text("Pack the")
    for words in ("Rusty", "Sharp"):
        choose(phone, words, "Delete")
        expect(page.get_by_role("button", name="Undo")).to_be_visible()


def open_today(phone: Phone) -> None:
    sidebar_of(phone).get_by_role("button", name="Today").click()
    expect(text_in(phone)).to_contain_text("Log")
    wait_until_idle(phone.page)


def test_a_day_without_the_computer(home: PhoneHome) -> None:
    """Folders, tags, links between spaces, Today and every change last.

    The deletion of a note that was edited meanwhile is skipped, and the phone says so.
    """
    desk, vault = home.desk, vault_of(home)
    phone = home.paired_phone()
    desk.command("phone", "allow", "family")
    phone.page.reload()
    phone.take_photo("The weir", photo())
    phone.wait_stored("notes", lambda x: "Poles" in str(x) and "Tiles" in str(x))
    phone.wait_stored("outbox", lambda entries: entries == [])
    desk.stop()
    phone.close()

    phone.open()
    expect(phone.read("weir").get_by_role("img")).to_have_js_property(
        "naturalWidth", 152
    )
    keep_picture(phone.page, "offline-photo")
    browse(phone)
    change_properties(phone)
    arrange(phone)
    open_today(phone)
    phone.page.keyboard.type("Rain on the [[Roo")
    phone.page.get_by_role("option", name="Roof").click()
    phone.page.keyboard.type(" #weather")
    keep_picture(phone.page, "offline-today")
    phone.type("Buy")
    phone.page.keyboard.type("\nrope")
    phone.page.locator("#say-new").click()
    phone.take_photo("The lake", photo(10))
    phone.kill()

    page = phone.open()
    open_today(phone)
    expect(text_in(phone)).to_contain_text("Rain on the")
    page.get_by_role("button", name="Mind map view").click()
    foot, line = (
        box_of(page.locator(".mind-map")),
        box_of(page.locator(".phone-line a")),
    )
    assert foot["y"] + foot["height"] <= line["y"]
    keep_picture(page, "offline-map")
    open_address(page, f"{phone.app}#/tag/weather")
    expect(page.locator(".tree-tagged a")).to_have_count(1)
    sync_after_an_edit(home, phone, vault)
    check_files(vault)


def sync_after_an_edit(home: PhoneHome, phone: Phone, vault: Path) -> None:
    sidebar = sidebar_of(phone)
    sidebar.get_by_role("button", name="Yard").first.click()
    links = sidebar.get_by_role("link", name=re.compile("Tent|Roof|Axe|Saw"))
    expect(links).to_have_text(["Tent", "Roof"])  # the first is pinned
    keep_picture(phone.page, "offline-arranged")
    phone.close()
    (vault / "Yard/Axe.md").write_text("Sharp, and oiled.\n")
    home.desk.start()
    wait_until(lambda: "oiled" in home.text("Yard/Axe"))
    phone.open().get_by_role("link", name="has not applied all").click()
    expect(phone.page.get_by_text("“Axe” was not deleted")).to_be_visible()
    phone.page.get_by_role("button", name="Close").click()
    phone.wait_until_it_says("Everything you wrote here is synced to your computer.")


def check_files(vault: Path) -> None:
    def text(pattern: str) -> str:
        return "|".join(each.read_text() for each in vault.glob(pattern))

    wait_until(
        lambda: "![[" in text("The lake.md") and len([*vault.glob("*.png")]) == 2
    )
    wait_until(lambda: "Rain" in text("Journal/*.md") and text("Buy.md"))
    assert text("Trip.md") == FILES["Trip.md"].replace("open", "packed")
    assert (
        text("Journal/Day *.md")
        == FILES["Templates/Day.md"] + "Rain on the [[Roof]] #weather"
    )
    assert text("Buy.md") == "rope"
    assert {each.stem for each in vault.glob("Yard/*.md")} == {"Axe", "Nails", "Roof"}
    embeds = {f"![[{each.name}]]\n" for each in vault.glob("*.png")}
    assert {text("The weir.md"), text("The lake.md")} == embeds


def test_a_phone_pairs_again_with_an_edit_of_a_moved_note(home: PhoneHome) -> None:
    """It keeps its shared notes, and tells that the note is now in two spaces."""
    desk, vault = home.desk, vault_of(home)
    phone = home.paired_phone()
    desk.command("phone", "allow", "family")
    phone.wait_stored("notes", lambda notes: "Tiles" in str(notes))
    phone.fly()
    phone.read("Tiles").click()
    phone.page.keyboard.type("Slate. ")
    phone.wait_stored("outbox", lambda entries: "Slate." in str(entries))
    (vault / "Yard/Shed/Roof.md").rename(vault / "family/Roof.md")
    wait_until(lambda: desk.api.get("/v1/nodes", trash="true")["items"][1:])
    phone.tab("Settings")
    phone.page.get_by_role("button", name="Pair again").click()
    phone.page.get_by_role("dialog").get_by_role("button", name="Pair again").click()
    phone.go_to(home.lab.home)

    phone.pair()

    assert desk.command("sessions").count("(phone)") == 1
    phone.wait_stored("notes", lambda notes: "Poles" in str(notes))
    phone.tab("Search")
    phone.page.get_by_role("link", name="Review conflicts").click()
    expect(phone.page.get_by_role("main")).to_contain_text("so both spaces have it")
    keep_picture(phone.page, "offline-moved")
    assert "Slate" not in (vault / "family/Roof.md").read_text()


def mark(phone: Phone, screen: str, *names: str, then: str) -> Page:
    """Select notes in a list, and press a button of the selection."""
    page = phone.page
    open_address(page, f"{phone.app}#/{screen}")
    for name in names:
        page.get_by_role("checkbox", name=name).check()
    page.get_by_role("toolbar").get_by_role("button", name=then).click()
    return page


def delete_folder(phone: Phone, name: str, question: str) -> None:
    page = phone.page
    sidebar_of(phone).get_by_role("button", name=name).first.click(button="right")
    page.get_by_role("menuitem", name="Delete").click()
    expect(page.get_by_role("dialog")).to_contain_text(question)
    keep_picture(page, "offline-folder")
    page.get_by_role("dialog").get_by_role("button", name="Delete").click()
    expect(sidebar_of(phone).get_by_role("button", name=name)).to_have_count(0)


def tidy(phone: Phone) -> None:
    """Delete two folders and undo the first; merge two notes, and tag two."""
    delete_folder(phone, "Yard", "4")
    phone.page.get_by_role("button", name="Undo").click()
    sidebar_of(phone).get_by_role("button", name="Yard").first.click()
    delete_folder(phone, "Shed", "2")
    page = mark(phone, "alive/time", "Axe", "Saw", then="Merge")
    page.get_by_role("dialog").get_by_text("Axe").click()
    expect(page.get_by_text("2 notes merged.")).to_be_visible()
    mark(phone, "alive/time", "Axe", "Trip", then="Tag")
    page.get_by_label("Tag name").fill("camp")
    page.keyboard.press("Enter")
    expect(page.get_by_text("2 notes tagged.")).to_be_visible()


def test_notes_are_tidied_without_the_computer(home: PhoneHome) -> None:
    """Tags, a merge, a folder's deletion and restores outlast a restart and arrive."""
    desk, vault = home.desk, vault_of(home)
    (vault / "Yard/Shed/plan.txt").write_text("An attachment")
    note = {"folder": "vault", "name": "Old list", "body": "Salt\n"}
    old = desk.api.request("POST", "/v1/tree/notes", note).document["key"]
    desk.api.request("DELETE", node_path(old))
    wait_until(lambda: desk.api.get("/v1/nodes", type="file")["items"])
    phone = home.paired_phone()
    phone.wait_stored("notes", lambda notes: str(notes).count("'textOf'") == 5)
    desk.stop()

    tidy(phone)
    phone.kill()

    page = phone.open()
    mark(phone, "trash", "Old list", then="Restore")
    expect(page.get_by_role("main")).to_contain_text("Only your computer can erase")
    expect(page.get_by_role("link", name="Old list")).to_have_count(0)
    keep_picture(page, "offline-trash")
    page.get_by_role("link", name="Roof").click()
    expect(page.get_by_text("Tiles.")).to_be_visible()
    page.get_by_role("button", name="Restore").click()
    expect(text_in(phone)).to_contain_text("Tiles.")
    open_address(page, f"{phone.app}#/tag/camp")
    expect(page.locator(".tree-tagged a")).to_have_text(["Axe", "Trip"])
    phone.read("Rusty").click()
    page.keyboard.press("Control+End")
    page.keyboard.type("Oil both.")
    phone.wait_stored("outbox", lambda entries: "Oil both." in str(entries))
    phone.kill()
    desk.start()
    phone.open()

    phone.wait_until_it_says("Everything you wrote here is synced to your computer.")
    assert home.text("Yard/Axe") == "Sharp.\n\nSaw\n\nRusty.\nOil both."
    assert home.text(old) == "Salt\n"
    tagged = desk.api.get("/v1/edges", to="tag:camp")["items"]
    assert {each["from"] for each in tagged} == {"Yard/Axe", "Trip"}
    files = {"Axe.md", "Roof.md"}
    wait_until(lambda: {each.name for each in vault.glob("Yard/**/*.*")} == files)


def test_links_and_tasks_change_without_the_computer(home: PhoneHome) -> None:
    """The screens show each change at once, and the computer has it later."""
    api = home.desk.api
    home.write("jobs", "Jobs", "- [ ] Sow\n")
    home.write("due", "Due", "```query\ntask-todo:Sow\n```\n")
    for key in ("Seeds", "Spade"):
        api.put_node(key)
    api.put_edge("jobs", "Spade", type="related")
    phone = home.paired_phone()
    page = phone.page
    phone.wait_stored("notes", lambda notes: str(notes).count("'textOf'") == 4)

    def links() -> Locator:
        open_address(page, f"{phone.app}#/thought/jobs")
        return open_panel(page, "Related").locator(".thought-link .said")

    expect(links()).to_have_text(["Spade"])
    open_address(page, f"{phone.app}#/thought/due")
    expect(task := page.get_by_role("checkbox", name="Sow")).to_be_visible()
    phone.wait_stored("answers", lambda answers: "/v1/tasks" in str(answers))
    home.desk.stop()

    task.check()
    mark(phone, "alive/time", "Seeds", then="Move…")
    page.get_by_role("dialog").get_by_text("Jobs").click()
    expect(page.get_by_text("Note moved.")).to_be_visible()
    expect(shown := links()).to_have_text(["Spade", "Seeds"])
    page.locator(".thought-link").first.get_by_role("button").click()
    expect(shown).to_have_text(["Seeds"])
    keep_picture(page, "offline-links")
    phone.kill()
    home.desk.start()
    phone.open()

    phone.wait_until_it_says("Everything you wrote here is synced to your computer.")
    edges = home.desk.api.get("/v1/edges", **{"from": "jobs"})["items"]
    assert [(each["type"], each["to"]) for each in edges] == [("child", "Seeds")]
    assert home.text("jobs") == "- [x] Sow\n"


def add_topic(page: Page, parent: str, label: str) -> None:
    topic(page, parent).click()
    page.get_by_role("button", name="Add child").click()
    page.keyboard.type(label)
    page.keyboard.press("Enter")
    expect(topic(page, label)).to_be_visible()


def test_a_mind_map_of_nodes_is_edited_without_the_computer(home: PhoneHome) -> None:
    """It was never opened before. What was typed below a deleted topic is not lost."""
    api = home.desk.api
    store(api, "plan", "Plan\n  Roof\n  Door\n  Well\n")
    phone = home.paired_phone()
    phone.wait_stored("notes", lambda notes: str(notes).count("'child'") == 3)
    phone.fly()
    edit(api, "plan", {"op": "delete", "key": "plan-Well", "from": "plan"})
    open_address(page := phone.page, f"{phone.app}#/mind-map/plan")

    for parent, label in (("Roof", "Tiles"), ("Well", "Bucket"), ("Roof", "Slip")):
        add_topic(page, parent, label)
    page.get_by_role("button", name="Undo").click()
    expect(topic(page, "Slip")).to_have_count(0)
    topic(page, "Door").click()
    page.keyboard.press("Delete")
    topic(page, "Tiles").click()
    page.keyboard.type("Slate\n")
    phone.wait_stored("outbox", lambda entries: "Slate" in str(entries))
    phone.kill()
    open_address(page := phone.open(), f"{phone.app}#/mind-map/plan")
    expect(topic(page, "Slate")).to_be_visible()
    assert outline_of(page) == "Plan\n  Roof\n    Slate\n  Well\n    Bucket\n"
    keep_picture(page, "offline-node-map")
    phone.go_to(home.lab.home)

    page.get_by_role("link", name="has not applied all").click()
    phone.wait_stored("outbox", lambda entries: len(entries) == 1)
    assert stored(api, "plan") == "Plan\n  Roof\n    Slate\n"
    phone.kill()
    page = phone.open()
    phone.wait_until_it_says("A change to “Plan” conflicts")
    keep_picture(page, "offline-skipped")
    page.get_by_role("button", name="Move to my own notes").click()
    phone.wait_until_it_says("Everything you wrote here is synced to your computer.")
    expect(phone.read("Bucket")).to_contain_text("Bucket")
