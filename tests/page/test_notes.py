"""Import, notes folders, export and backups need no terminal."""

import gzip
import tarfile
from pathlib import Path

from playwright.sync_api import Browser, Page, expect

from tests.support.daemons.browser import (
    barriers,
    keep_picture,
    open_settings,
    signed_in,
)
from tests.support.daemons.daemons import Api, node_path, wait_until
from tests.support.replicas.app_exports import enex, enex_note
from tests.system.test_api_tree import zipped


def written(folder: Path, files: dict[str, bytes]) -> Path:
    for path, content in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(content)
    return folder


def choose(page: Page, button: str, files) -> None:
    with page.expect_file_chooser() as chooser:
        page.get_by_role("button", name=button).click()
    chooser.value.set_files(files)


def drop(page: Page, *paths: Path) -> None:
    """Drop files of the disk as a file manager does."""
    browser = page.context.new_cdp_session(page)
    data = {"items": [], "files": [*map(str, paths)], "dragOperationsMask": 1}
    for kind in ("dragEnter", "dragOver", "drop"):
        event = {"type": kind, "x": 600, "y": 400, "data": data}
        browser.send("Input.dispatchDragEvent", event)


def report(page: Page, name: str):
    return (
        page.get_by_role("region", name="Import").locator(".entry", has_text=name).first
    )


def test_a_folder_is_imported_and_exported(
    browser: Browser, api: Api, tmp_path: Path
) -> None:
    """The bytes come back. If most notes are gone the next time, the page asks."""
    files = {
        "Mühle/Dach.md": b"\xef\xbb\xbfSlate.\r\n![[plan.png]]\r\n",
        "Mühle/plan.png": bytes(range(256)) * 3,
        "Rye.md": b"[[Dach]]",
        "Salt.md": b"Little.",
    }
    others = {
        ".obsidian/app.json": b"{}",
        ".fractalityignore": "/Tagebücher/\n".encode(),
        "Tagebücher/Montag.md": b"Rain.",
        "Rye.sync-conflict-20260101-101010-ABCDEFG.md": b"x",
    }
    folder = written(tmp_path / "Mill notes", files | others)
    with signed_in(browser, api) as page:
        page.get_by_role("button", name="Import notes").click()
        choose(page, "Import a copy of a folder", folder)
        expect(report(page, "Mill notes")).to_contain_text("4 new.3 files skipped")
        assert barriers(page) == []
        keep_picture(page, "import")

        with page.expect_download() as download:
            page.get_by_role("button", name="Markdown notes").click()
        with tarfile.open(download.value.path()) as archive:
            assert {path: archive.extractfile(path).read() for path in files} == files
        with page.expect_download():
            page.get_by_role("button", name="JSON Lines").click()
        expect(page.get_by_text("Not in this export")).to_contain_text("one attachment")

        for path in ("Mühle/Dach.md", "Mühle/plan.png", "Salt.md"):
            (folder / path).unlink()
        drop(page, folder)
        expect(report(page, "Mill notes")).to_contain_text(
            "3 of 4 are missing from the source"
        )
        page.get_by_role("button", name="Move them to the trash").click()
        expect(report(page, "Mill notes")).to_contain_text("3 moved to the trash")
        report(page, "Mill notes").get_by_role("button", name="Undo").click()
        wait_until(lambda: api.request("GET", node_path("Salt")).status == 200)


def test_dropped_files_are_told_apart(
    browser: Browser, api: Api, tmp_path: Path
) -> None:
    """Each has its report, and one that cannot be read hinders no other."""
    files = {
        "garden.zip": zipped(
            {"Garden/Quince.md": "Graft it.", "Garden/Pear.md": "Wait."}
        ),
        "trees.csv.gz": gzip.compress(b"id,label\n1,Oak\n2,Ash\n3,Elm\n"),
        "Beds.enex": enex(enex_note("Beans"), enex_note("Peas")),
        "broken.zip": b"PK but no more",
        "letter.docx": b"PK",
    }
    written(tmp_path, files)
    with signed_in(browser, api) as page:
        drop(page, *(tmp_path / name for name in files))

        expect(report(page, "garden.zip")).to_contain_text("2 new.")
        expect(report(page, "trees.csv.gz")).to_contain_text("3 new.")
        expect(report(page, "Beds.enex")).to_contain_text("2 new.")
        expect(report(page, "broken.zip")).to_contain_text("is not a ZIP file")
        expect(report(page, "letter.docx")).to_contain_text("cannot be imported")


def enter_path(page, path):
    """Confirm the open dialog that chooses a folder with a typed path."""
    page.get_by_role("dialog").get_by_role("textbox").fill(str(path))
    page.locator(".dialog-ways > button").last.click()


def add_notes_folder(page, path):
    page.get_by_role("button", name="Choose a notes folder").click()
    page.get_by_role("checkbox", name="Save new notes").uncheck()
    enter_path(page, path)


def test_a_pasted_path_replaces_the_one_that_has_just_appeared(browser, api):
    """The field has the focus before the daemon has listed the first directory."""
    with signed_in(browser, api) as page:
        open_settings(page, "Folders")
        held = []
        page.route("**/v1/directories?*", held.append)
        page.get_by_role("button", name="Choose a notes folder").click()
        field = page.get_by_role("dialog").get_by_role("textbox")
        expect(field).to_be_focused()
        wait_until(lambda: page.evaluate("1") and held)
        held[0].continue_()
        expect(field).not_to_have_value("")

        page.keyboard.insert_text("/media/stick/notes")

        expect(field).to_have_value("/media/stick/notes")


def test_a_notes_folder_asks_on_the_page(
    browser: Browser, api: Api, tmp_path: Path
) -> None:
    """Its files are gone, and the person wants them back."""
    folder = written(tmp_path / "boats", {"Oar.md": b"Ash.", "Sail.md": b"Linen."})
    with signed_in(browser, api) as page:
        open_settings(page, "Folders")
        part = page.get_by_role("region", name="Notes folders")
        add_notes_folder(page, f'"{folder}"')
        expect(part).to_contain_text("Up to date: 2 notes.")
        part.get_by_role("button", name="Pause").click()
        expect(part).to_contain_text("Paused on this device.")
        for file in folder.glob("*.md"):
            file.unlink()
        part.get_by_role("button", name="Resume").click()
        expect(part).to_contain_text("2 of 2 files are gone")
        keep_picture(page, "folder-asks")

        page.get_by_role("link", name="Fractality").click()
        page.get_by_role(
            "link", name="The notes folder “boats” needs attention."
        ).click()
        part.get_by_role("button", name="Restore them").click()

        expect(part).to_contain_text("Up to date: 2 notes.")
        assert (folder / "Sail.md").read_bytes() == b"Linen."


def test_the_page_asks_where_notes_belong(
    browser: Browser, api: Api, tmp_path: Path
) -> None:
    """Half of the notes are equal: one folder is imported, and one is kept in step."""
    folders = [
        written(tmp_path / name, {"Hive.md": b"Of straw.", f"{name}.md": name.encode()})
        for name in ("bees", "honey", "wax")
    ]
    with signed_in(browser, api) as page:
        open_settings(page, "Import")
        choose(page, "Import a copy of a folder", folders[0])
        expect(report(page, "bees")).to_contain_text("2 new.")
        choose(page, "Import a copy of a folder", folders[1])
        part = page.get_by_role("region", name="Notes folders")
        expect(report(page, "honey")).to_contain_text("Nothing has changed yet.")
        report(page, "honey").get_by_role("button", name="Keep separate").click()
        expect(report(page, "honey")).to_contain_text("2 new.")
        open_settings(page, "Folders")
        add_notes_folder(page, folders[2])
        expect(part).to_contain_text("Nothing has changed yet.")
        keep_picture(page, "which-source")
        assert barriers(page) == []

        part.get_by_role("button", name="Sync with “bees”").click()

        expect(part).to_contain_text("Up to date: 3 notes.")
        assert (folders[2] / "bees.md").read_bytes() == b"bees"


def test_backups_are_set_up(browser: Browser, api: Api, tmp_path: Path) -> None:
    """A folder that is not there is refused."""
    with signed_in(browser, api) as page:
        open_settings(page, "Backup")
        part = page.get_by_role("region", name="Backup")
        part.get_by_role("button", name="Choose a backup folder").click()
        enter_path(page, tmp_path / "unplugged")
        expect(page.get_by_role("dialog")).to_contain_text("a folder that exists")
        enter_path(page, tmp_path)

        expect(part).to_contain_text("Last backup:")
        assert len([*tmp_path.glob("*.backup")]) == 1
