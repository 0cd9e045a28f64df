"""Two people in two homes follow the guide, from the first start to a lost laptop.

VAULTS=A:B adds copies of two folders to their vaults. INSTALLED names the `fractality`
of a package, which then runs in place of this checkout's.
"""

# ruff: noqa: RUF001

import os
import shutil
import sys
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

from playwright.sync_api import Page, expect

from daemon.notes.folders.note_paths import STATUS_NOTE
from tests.compat.programs import LAST_RELEASE, released
from tests.networks.browsers import anywhere, press, switch_on, welcome_screen
from tests.networks.machines import Device
from tests.networks.ntfy import URL, PublicServers
from tests.packages.clicks import save_recovery_phrase
from tests.page.test_arranging import rows_of
from tests.page.test_reading_posts import show
from tests.page.writing import choose_action
from tests.support.daemons.browser import keep_picture, open_settings, open_view
from tests.support.daemons.daemons import PROGRAM, wait_until
from tests.support.replicas.moved_vaults import save_files

MODEL = Path(sys.prefix, "share/fractality/models/granite")
PATIENCE_SECONDS = 120
NOTES_OF_ADA = {
    "Değirmen/Çatı.md": "Çatı arduvazdan olacak.\n",
    "Kayaçlar/Bazalt.md": "Bazalt, lav yavaş soğuyunca oluşur.\n",
    "Kişisel/Fikir.md": "Bahçeye ayva dikelim.\n",
    "Kişisel/Günlük.md": "Bunu kimse okumasın.\n",
}
NOTES_OF_BEN = {"Щоденник.md": "Це лише моє.\n"}


@dataclass
class Person:
    """A computer with its open web app and its notes folder."""

    device: Device
    page: Page
    vault: Path

    def wait_for(self, path, text):
        """Wait until a file has this text; with None, until it is gone."""

        def read():
            try:
                return (self.vault / path).read_text()
            except FileNotFoundError:
                return None

        wait_until(lambda: read() == text, PATIENCE_SECONDS)


def computer(servers, name, router):
    device = servers.device(name, router)
    device.variables |= {
        "FRACTALITY_EMBEDDINGS": "true",
        "FRACTALITY_MODEL": str(MODEL),
    }
    device.program = (os.environ.get("INSTALLED", str(PROGRAM)),)
    device.is_forked = False
    return device


def make_vault(folder, notes, number):
    if vaults := os.environ.get("VAULTS"):
        shutil.copytree(vaults.split(":")[number], folder)
    save_files(folder, notes)
    return folder


def upgrade(servers, open_app):
    """Return Ada, whose home and notes folder the last release has set up."""
    device = computer(servers, "ada", servers.lab.home)
    vault = make_vault(servers.lab.folder / "Notlar", NOTES_OF_ADA, 0)
    old = released(LAST_RELEASE)
    old.init(device.home)
    with ExitStack() as ending:
        daemon = old.serve(ending, device.home)
        old.run(device.home, "folder", "add", vault)
        wait_until(lambda: daemon.api.get("/v1/notes-folders")["items"][0]["in_step"])
        assert daemon.stop() == 0
    device.start().command("internet", "--ntfy", URL)
    return Person(device, open_app(device), vault)


def begin(servers, open_app):
    """Return Ben, who is new, and his recovery phrase."""
    device = welcome_screen(computer(servers, "laptop", servers.lab.away))
    vault = make_vault(servers.lab.folder / "Нотатки", NOTES_OF_BEN, 1)
    page = open_app(device)
    page.get_by_role("button", name="Open a folder of notes").click()
    expect(page.get_by_label("Path")).not_to_have_value("")
    page.get_by_label("Path").fill(str(vault))
    press(page, "Keep in sync")
    return Person(device, page, vault), save_recovery_phrase(page)


def share_a_folder(ada, ben):
    rows_of(ada.page)("Değirmen").click(button="right")
    ada.page.get_by_role("menuitem", name="Share…").click()
    ada.page.get_by_label("Your name in the space").fill("Ada")
    press(ada.page, "Share")
    press(ada.page, "Invite a person")
    ada.page.get_by_label("Their name").fill("Ben")
    press(ada.page, "Create invitation")
    invitation = anywhere(ada.page)

    open_settings(ben.page, "Sharing")
    press(ben.page, "Paste an invitation")
    ben.page.get_by_label("Invitation or code").fill(invitation)
    switch_on(ben.page)
    keep_picture(ben.page, "two-people-invited")
    press(ben.page, "Join")
    ben.page.get_by_role("button", name="Put it on this computer").click()
    expect(ben.page.get_by_label("Path")).to_have_value(str(ben.vault / "Değirmen"))
    press(ben.page, "Sync this folder")

    ben.wait_for("Değirmen/Çatı.md", NOTES_OF_ADA["Değirmen/Çatı.md"])
    keep_picture(ben.page, "two-people-joined")


def move_notes(ada, ben):
    """Ada moves one note in, in the app. Ben moves another out, as Obsidian does."""
    rows_of(ada.page)("Kişisel").click()
    rows_of(ada.page)("Fikir").click()
    choose_action(ada.page, "Move to space…")
    expect(ada.page.get_by_role("dialog")).to_contain_text("You and Ben can read this")
    press(ada.page, "Move")
    expect(ada.page.get_by_role("dialog", name="Moved to")).to_be_visible()
    keep_picture(ada.page, "two-people-moved")
    ada.page.keyboard.press("Escape")
    ben.wait_for("Değirmen/Fikir.md", NOTES_OF_ADA["Kişisel/Fikir.md"])
    ada.wait_for("Kişisel/Fikir.md", None)

    (ben.vault / "Değirmen/Çatı.md").rename(ben.vault / "Çatı.md")
    ada.wait_for("Değirmen/Çatı.md", None)


def form_a_circle(ada, ben):
    open_view(ada.page, "Circles")
    ada.page.get_by_label("Circle name").fill("Jeoloji")
    keep_picture(ada.page, "two-people-circle")
    press(ada.page, "Create")
    ada.page.get_by_role("link", name="Members").click()
    press(ada.page, "Create invitation")
    expect(ada.page.get_by_text("It works from any network")).to_be_visible()
    invitation = ada.page.get_by_role("textbox", name="Invitation").input_value()

    open_view(ben.page, "Circles")
    ben.page.get_by_role("textbox", name="Invitation").fill(invitation)
    press(ben.page, "Join")


def reply_and_correct(ada, ben):
    rows_of(ada.page)("Kayaçlar").click(button="right")
    ada.page.get_by_role("menuitem", name="Post to a circle…").click()
    ada.page.get_by_role("radio", name="Whole note").check()
    expect(ada.page.get_by_role("dialog")).to_contain_text("yavaş")
    press(ada.page, "Publish 1 post")

    ben.page.get_by_role("main").get_by_role("link", name="Bazalt").first.click()
    ben.page.get_by_label("Your reply").fill("Ні, швидко: інакше це габро.")
    press(ben.page, "Reply")

    rows_of(ada.page)("Kayaçlar").click()
    rows_of(ada.page)("Bazalt").click()
    expect(ada.page.get_by_role("region", name="Replies in")).to_contain_text("габро")
    keep_picture(ada.page, "two-people-reply")
    save_files(
        ada.vault, {"Kayaçlar/Bazalt.md": "Bazalt, lav hızla soğuyunca oluşur.\n"}
    )
    ada.page.get_by_role("button", name="Changed since posted").click()
    ada.page.get_by_role("button", name="Update").click()
    expect(ada.page.locator("ins")).to_contain_text("hızla")
    ada.page.get_by_role("button", name="Update").click()

    expect(ben.page.get_by_role("main")).to_contain_text("lav hızla")
    keep_picture(ben.page, "two-people-corrected")


def lose_the_laptop(ben, backup):
    open_settings(ben.page, "Backup")
    with ben.page.expect_download() as download:
        ben.page.get_by_text("Back up now").click()
    download.value.save_as(backup)
    ben.page.close()
    ben.device.kill()
    ben.vault.rename(ben.vault.with_name("lost"))


def restore(servers, open_app, backup, phrase, vault):
    """Return Ben on a new computer, from which he has removed the laptop."""
    device = welcome_screen(computer(servers, "new", servers.lab.away))
    page = open_app(device)
    page.get_by_role("button", name="Restore a backup").click()
    page.get_by_label("Backup file").set_input_files(backup)
    page.get_by_label("Your recovery phrase").fill(phrase)
    press(page, "Restore")
    press(page, "Resume")
    page.get_by_role("dialog").get_by_role("textbox").fill(str(vault))
    page.get_by_role("dialog").get_by_role("button", name="Resume").click()
    expect(page.get_by_role("dialog")).to_have_count(0)

    open_settings(page, "Devices")
    press(page, "Remove")
    expect(page.get_by_role("dialog")).to_contain_text("circles refuse it: Jeoloji")
    keep_picture(page, "two-people-remove")
    page.get_by_role("dialog").get_by_role("button", name="Remove").click()
    expect(page.get_by_role("dialog")).to_have_count(0)
    device.command("internet", "--ntfy", URL)  # a backup has no settings
    open_settings(page, "Away from home")
    switch_on(page)
    return Person(device, page, vault)


def devices_of_ben(ada):
    members = ada.device.api.get("/v1/spaces")["items"][1]["members"]
    return {e["id"] for each in members if not each["is_me"] for e in each["devices"]}


def reply_again(ada, ben, post):
    show(ben.page, post)
    ben.page.get_by_label("Your reply").fill("Дякую!")
    press(ben.page, "Reply")
    expect(ada.page.get_by_role("region", name="Replies in")).to_contain_text("Дякую")


def files_in(folder):
    found = (e for e in folder.rglob("*") if e.is_file() and e.name != STATUS_NOTE)
    files = {each.relative_to(folder).as_posix(): each for each in found}
    return {path: e.read_bytes() for path, e in files.items() if "/." not in f"/{path}"}


def test_two_people_share_discuss_and_survive_a_lost_laptop(lab, open_app):
    """Each step is taken in the browser, or in the vault as an editor does."""
    servers, backup = PublicServers(lab), lab.folder / "backup"
    ada = upgrade(servers, open_app)
    ben, phrase = begin(servers, open_app)
    share_a_folder(ada, ben)
    move_notes(ada, ben)
    form_a_circle(ada, ben)
    reply_and_correct(ada, ben)
    post, (laptop,) = ben.page.url.partition("#/")[2], devices_of_ben(ada)

    lose_the_laptop(ben, backup)
    save_files(ada.vault, {"Değirmen/Kapı.md": "Kapı meşeden.\n"})
    ben = restore(servers, open_app, backup, phrase, ben.vault)

    ben.wait_for("Değirmen/Kapı.md", "Kapı meşeden.\n")
    save_files(ben.vault, {"Değirmen/Вікно.md": "Вікно на південь.\n"})
    ada.wait_for("Değirmen/Вікно.md", "Вікно на південь.\n")
    before, now = files_in(lab.folder / "lost"), files_in(ben.vault)
    assert now.keys() - before.keys() == {"Değirmen/Kapı.md", "Değirmen/Вікно.md"}
    assert before.items() <= now.items()
    assert files_in(ada.vault / "Değirmen") == files_in(ben.vault / "Değirmen")
    assert not [path for path in now if "Günlük" in path]
    wait_until(lambda: laptop not in devices_of_ben(ada), PATIENCE_SECONDS)
    reply_again(ada, ben, post)
    keep_picture(ben.page, "two-people-restored")
