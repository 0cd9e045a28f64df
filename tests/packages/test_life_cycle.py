"""Ada installs on Debian and on Windows, works in the browser, upgrades and removes.

The tests are the steps of one story, and run in order. The variable VAULT may name a
real vault, whose files are added to hers.
"""

import asyncio
import json
import os
import re
import shutil
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from types import SimpleNamespace
from urllib.parse import urlencode

import pytest
from mcp import ClientSession, StdioServerParameters, stdio_client
from playwright.sync_api import expect, sync_playwright

from installers.__main__ import build
from installers.formats import PackOptions
from installers.project import VERSION
from tests.packages.clicks import click_through, press, save_recovery_phrase
from tests.packages.computers import (
    Debian,
    DebianUser,
    Packages,
    Windows,
    megabytes,
    run,
)
from tests.support.daemons.browser import FLAGS, keep_picture, open_settings, open_view
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.pdfs import pdf
from tests.support.replicas.moved_vaults import save_files
from tests.support.runs.requirements import require

NOTES = {"Rex.md": "The puppy barks at the postman.\n", "Family/Roof.md": "Of slate.\n"}
LONG_PATH = ";".join(rf"%USERPROFILE%\tool {number}" for number in range(100))
"""It is longer than a string of NSIS."""
CURRENT_VERSION = r"HKCU\Software\Microsoft\Windows\CurrentVersion"
PATIENCE_MS = 60_000


class ModelHub(SimpleHTTPRequestHandler):
    """Serves the model of this checkout."""

    def translate_path(self, path):
        name = re.sub(r".*/resolve/\w+/", "", path)
        return f"{sys.prefix}/share/fractality/models/english/{name}"


@pytest.fixture(scope="module")
def hub():
    with ThreadingHTTPServer(("127.0.0.1", 0), ModelHub) as server:
        Thread(target=server.serve_forever).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


@pytest.fixture(scope="module")
def page(screen):
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=require("chromium"), args=FLAGS, headless=False
        )
        page = browser.new_page(reduced_motion="reduce")
        page.set_default_timeout(PATIENCE_MS)
        expect.set_options(timeout=PATIENCE_MS)
        yield page
        keep_picture(page, "package-last")
        browser.close()


@pytest.fixture(scope="module")
def debian(packages, tmp_path_factory):
    computer = Debian(tmp_path_factory.mktemp("debian") / "root")
    computer.install(packages.deb)
    yield computer
    run("umount", "--lazy", computer.root / "proc")


@pytest.fixture(scope="module")
def ada(debian, screen, hub):
    user = DebianUser(debian, "ada", 7400, HF_ENDPOINT=hub)
    vault = user.folder / "notes"
    if real := os.environ.get("VAULT"):
        shutil.copytree(real, vault, ignore=shutil.ignore_patterns(".*"))
    save_files(vault, NOTES)
    (vault / "Offer.pdf").write_bytes(pdf(1, word="Scaffolding"))
    debian.run("chown", "--recursive", "ada:", "/home/ada")
    return user


@pytest.fixture(scope="module")
def windows(packages, screen, tmp_path_factory):
    computer = Windows(tmp_path_factory.mktemp("windows"))
    value = "/v", "Path", "/t", "REG_EXPAND_SZ", "/d", LONG_PATH
    computer.run("reg", "add", r"HKCU\Environment", *value, "/f")
    yield computer
    run("wineserver", "--kill", env=computer.variables)


@pytest.fixture(scope="module")
def second_build(tmp_path_factory):
    folder = tmp_path_factory.mktemp("dist")
    return Packages(*build(PackOptions(folder, revision=99, is_uncompressed=True)))


@pytest.fixture(scope="module")
def kept(ada):
    """Values for later steps: the expected `notes`, and the recovery `phrase`."""
    return SimpleNamespace(notes=notes_of(ada))


def notes_of(user):
    """Return the content of the vault's visible files, or None while files move."""
    vault = user.folder / "notes"
    names = (str(e.relative_to(vault)) for e in vault.rglob("*") if e.is_file())
    with suppress(FileNotFoundError):
        return {e: (vault / e).read_bytes() for e in names if "/." not in f"/{e}"}


def user_path(windows):
    listing = windows.run("reg", "query", r"HKCU\Environment", "/v", "Path")
    return listing.partition("REG_EXPAND_SZ")[2].strip()


def finds(user, query, mode):
    """Return the best hit as text. There is none while the model is loading."""
    parameters = urlencode({"q": query, "mode": mode, "limit": 1})
    answer = user.api.request("GET", f"/v1/search?{parameters}")
    return "" if answer.status == 503 else str(answer.document["items"])


def give_access(page):
    """Give an assistant access, and return the command of its settings."""
    open_settings(page, "Advanced")
    press(page, "Give access…")
    page.get_by_label("Name").fill("assistant")
    press(page, "Give access")
    settings = json.loads(page.get_by_role("dialog").locator("pre").inner_text())
    press(page, "Done")
    server = settings["mcpServers"]["fractality"]
    return [server["command"], *server["args"]]


def search_by_assistant(query, program, *arguments, env=None):
    async def search():
        server = StdioServerParameters(command=program, args=arguments, env=env)
        async with (
            stdio_client(server, errlog=asyncio.subprocess.DEVNULL) as streams,
            ClientSession(*streams) as session,
        ):
            await session.initialize()
            return str(await session.call_tool("search", {"text": query}))

    with ThreadPoolExecutor() as pool:  # Playwright occupies this thread's event loop
        return pool.submit(asyncio.run, search()).result()


def test_the_menu_entry_leads_to_her_vault(debian, ada, page, kept):
    """Debian has no Python, git or Node.js. The log does not get the phrase."""
    assert debian.run("which", "python3", "git", "node", status=1) == ""
    page.goto(ada.click_menu_entry())
    page.get_by_label("Start when I log in").check()
    keep_picture(page, "package-welcome")
    page.get_by_role("button", name="Open a folder of notes").click()
    path = page.get_by_role("dialog").get_by_label("Path")
    expect(path).not_to_have_value("")
    path.fill("/home/ada/notes")
    press(page, "Keep in sync")
    kept.phrase = save_recovery_phrase(page)

    wait_until((ada.folder / ".config/autostart/fractality.desktop").exists)
    log = " ".join(re.findall("[a-z]+", (ada.home / "service.log").read_text()))
    assert kept.phrase not in log


def test_search_finds_by_meaning_and_in_a_pdf(ada, page):
    """The model is downloaded on request, and both worker processes run."""
    page.get_by_role("button", name="Download the model").click()
    expect(page.get_by_text("The model is installed.")).to_be_visible()
    wait_until(lambda: "Rex" in finds(ada, "a noisy dog", "vector"), 300)

    page.keyboard.press("/")
    for query, name in (("a noisy dog", "Rex"), ("scaffolding", "Offer.pdf")):
        page.get_by_role("textbox", name="Search notes").fill(query)
        expect(page.get_by_role("region", name="Results")).to_contain_text(name)


def test_an_assistant_reads_her_notes(ada, page):
    """The settings that the web app shows work as they are."""
    command = ada.command(*give_access(page))

    assert "Rex" in search_by_assistant("puppy", "chroot", str(ada.root), *command)


def test_she_shares_a_folder_and_founds_a_circle(page):
    """Neither needs a terminal."""
    page.locator('[data-path="notes/Family"]').click(button="right")
    page.get_by_role("menuitem", name="Share…").click()
    page.get_by_label("Your name in the space").fill("Ada")
    press(page, "Share")
    expect(page.get_by_role("region", name="Family")).to_be_visible()

    open_view(page, "Circles")
    page.get_by_label("Circle name").fill("Study")
    page.get_by_role("button", name="Create").click()
    expect(page.get_by_role("link", name="Study", exact=True)).to_be_visible()


def test_a_backup_is_restored_in_another_account(debian, page, kept):
    """Quit then ends that account's daemon."""
    open_settings(page, "Backup")
    with page.expect_download() as download:
        press(page, "Back up now")
    backup, spare = download.value.path(), DebianUser(debian, "spare", 7410)

    page.goto(spare.click_menu_entry())
    page.get_by_role("button", name="Restore a backup").click()
    page.get_by_label("Backup file").set_input_files(backup)
    page.get_by_label("Your recovery phrase").fill(kept.phrase)
    press(page, "Restore")
    open_settings(page, "General")
    wait_until(lambda: "Rex" in finds(spare, "puppy", "text"))

    page.get_by_role("button", name="Quit").click()
    page.get_by_role("dialog").get_by_role("button", name="Quit").click()
    wait_until(lambda: not spare.running())


def test_the_windows_installer_leads_to_the_welcome_screen(
    packages, windows, screen, page
):
    """The command is on PATH, whose other entries stay."""
    windows.run("start", "/unix", packages.installer)
    click_through(screen, "Fractality Setup")
    page.goto(windows.opened_address())

    expect(page.get_by_role("button", name="my other computer")).to_be_visible()
    scripts = r"C:\users\Ada King\AppData\Local\Programs\Fractality\Scripts"
    assert user_path(windows) == f"{scripts};{LONG_PATH}"
    with windows.start("cmd", "/c", "fractality --version") as command:
        assert VERSION in command.communicate()[0].decode()
    assert megabytes(windows.program) <= 300


def test_the_computers_pair_and_sync_the_vault(ada, windows, page, kept):
    """Every file arrives with the same bytes."""
    page.goto(ada.click_menu_entry())
    open_settings(page, "Devices")
    press(page, "Show pairing code")
    code = page.get_by_text(re.compile(r"^\d+-[a-z]+-[a-z]+$")).first.inner_text()

    page.goto(windows.click_menu_entry())
    page.get_by_label("Start when I log in").check()
    page.get_by_role("button", name="my other computer").click()
    page.get_by_label("Pairing code").fill(code)
    page.get_by_label("Address, if").fill(f"127.0.0.1:{ada.port + 1}")
    press(page, "Connect")
    page.get_by_role("button", name="Put it on this computer").first.click()
    press(page, "Sync this folder")

    wait_until(lambda: notes_of(windows) == kept.notes, 300)
    keep_picture(page, "package-windows")


def test_the_native_libraries_load_on_windows(windows, page):
    """An assistant finds the text of the PDF, and the fast encoder is there."""
    wait_until(lambda: "Offer" in finds(windows, "scaffolding", "text"))
    command = "wine", *give_access(page)

    assert "Offer" in search_by_assistant(
        "scaffolding", *command, env=windows.variables
    )
    code = "import os; os.environ['ORT_DISABLE_TELEMETRY'] = '1'; import onnxruntime"
    with windows.start(windows.program / "python.exe", "-c", code) as python:
        assert python.wait() == 0, python.stderr.read()


def test_an_upgrade_restarts_the_daemons_that_ran(
    debian, ada, windows, second_build, kept
):
    """They keep their account and settings, and sync again."""
    before = ada.running(), (windows.home / "run.json").stat().st_mtime_ns

    debian.install(second_build.deb)
    assert windows.install_silently(second_build.installer) == 0

    assert f"{VERSION}-99" in debian.run("dpkg-query", "--show", "fractality")
    listing = windows.run("reg", "query", rf"{CURRENT_VERSION}\Uninstall\Fractality")
    assert f"{VERSION}-99" in listing
    assert ada.running()["pid"] != before[0]["pid"]
    assert ada.running()["port"] == ada.port
    assert (windows.home / "run.json").stat().st_mtime_ns != before[1]
    assert debian.run("find", "/home/ada", "-not", "-user", "ada") == ""
    assert debian.run("find", "/home/spare", "-name", "run.json") == ""
    assert "Fractality" in windows.run("reg", "query", rf"{CURRENT_VERSION}\Run")
    for user, name in ((ada, "From Debian.md"), (windows, "From Windows.md")):
        kept.notes[name] = f"{name} came after the upgrade.\n".encode()
        (user.folder / "notes" / name).write_bytes(kept.notes[name])
    wait_until(lambda: notes_of(ada) == notes_of(windows) == kept.notes, 120)


def test_a_program_in_use_is_not_replaced(windows, second_build):
    """The installer fails before it changes a file, and starts the daemon again."""
    marker = windows.program / "packaged"
    before = marker.stat().st_ctime_ns
    code = "print(flush=True); input()"
    with windows.start(windows.program / "python.exe", "-c", code) as python:
        python.stdout.readline()
        assert windows.install_silently(second_build.installer) == 2

    assert marker.stat().st_ctime_ns == before
    assert "Rex" in finds(windows, "puppy", "text")


def test_removal_leaves_notes_and_homes(debian, ada, windows, screen, kept):
    """The daemons stop, and only installed files are deleted."""
    own_file = windows.program / "Lib/mine.txt"
    own_file.write_text("Not of the installer.")

    debian.run("dpkg", "--purge", "fractality")
    windows.run("start", "/unix", windows.program / "uninstall-fractality.exe")
    click_through(screen, "Fractality Uninstall")

    assert (ada.running(), windows.running()) == (None, None)
    assert (
        debian.run("find", "/usr", "/run", "/home/ada/.config", "-name", "fractality*")
        == ""
    )
    assert set(windows.program.rglob("*")) == {own_file, own_file.parent}
    assert not windows.menu_entry.exists()
    assert user_path(windows) == LONG_PATH
    assert "Fractality" not in windows.run("reg", "query", CURRENT_VERSION, "/s")
    assert notes_of(ada) == notes_of(windows) == kept.notes


def test_a_new_installation_opens_the_old_homes(debian, ada, windows, second_build):
    """Their keys have survived the removal."""
    debian.install(second_build.deb)
    assert windows.install_silently(second_build.installer) == 0

    for user in (ada, windows):
        user.click_menu_entry()
        assert "Rex" in finds(user, "puppy", "text")
