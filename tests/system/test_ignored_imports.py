"""An import leaves out what `.fractalityignore` names, and trashes none of it."""

import base64
import shutil
from pathlib import Path

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Daemon, node_path, serving
from tests.support.daemons.device_groups import QUIET

KEPT = ["tea", "milk", "salt", "rye"]


@pytest.fixture
def daemon(tmp_path: Path):
    with serving(tmp_path / "home", *QUIET) as daemon:
        yield daemon


def fill(folder: Path, *paths: str) -> None:
    for path in paths:
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text(f"All about {path}.\n")


def keys(daemon: Daemon) -> set[str]:
    return {each["key"] for each in daemon.api.get("/v1/nodes")["items"]}


@pytest.mark.parametrize("way", ["same folder", "other folder", "zip"])
def test_a_new_ignore_file_trashes_nothing(daemon, tmp_path: Path, way: str) -> None:
    """What is really gone goes to the trash, and edits come when they are let in."""
    line, folder = CommandLine(daemon.home), tmp_path / "notes"

    def imported() -> str:
        path = (
            shutil.make_archive(str(folder), "zip", folder) if way == "zip" else folder
        )
        result = line.run("import", str(path), "--source", "notes")
        assert result.exit_code == 0, result.stderr
        return result.stdout

    fill(folder, *(f"{key}.md" for key in KEPT), "old.md", "diary/a.md", "scan.png")
    imported()
    if way == "other folder":
        folder = folder.rename(tmp_path / "moved")
    (folder / ".fractalityignore").write_bytes(b"\xef\xbb\xbfdiary/\r\n*.png\r\n")
    (folder / "old.md").unlink()
    (folder / "diary/a.md").write_text("Private.\n")
    fill(folder, "diary/b.md")

    assert "Left out by .fractalityignore" in imported()
    assert keys(daemon) == {*KEPT, "diary/a", "scan.png"}
    assert b"Private" not in daemon.api.export()

    (folder / ".fractalityignore").unlink()
    imported()
    assert keys(daemon) == {*KEPT, "diary/a", "diary/b", "scan.png"}
    assert (
        daemon.api.request("GET", node_path("diary/a", "/body")).content
        == b"Private.\n"
    )


def test_an_export_with_an_ignore_file_trashes_nothing(daemon, tmp_path: Path) -> None:
    """Its notes are known by their keys, not by their paths."""
    line, folder = CommandLine(daemon.home), tmp_path / "export"
    for key in KEPT:
        daemon.api.put_node(key)
    assert line.run("export", f"{folder}/").exit_code == 0
    assert line.run("import", str(folder)).exit_code == 0
    (folder / ".fractalityignore").write_text("[Tt]ea*.md\n")

    assert "Left out by" in line.run("import", str(folder)).stdout
    assert keys(daemon) == {*KEPT}


def test_an_ignore_file_that_cannot_be_read_stops_the_import(daemon, tmp_path) -> None:
    """Nothing is sent, as it may name what is private."""
    fill(tmp_path / "notes", "café.md")
    (tmp_path / "notes/.fractalityignore").write_bytes(b"caf\xe9.md\n")

    result = CommandLine(daemon.home).run("import", str(tmp_path / "notes"))

    assert ".fractalityignore cannot be read: it is not UTF-8" in result.stderr
    assert (result.exit_code != 0, keys(daemon)) == (True, set())


def test_a_client_is_told_which_files_to_send(daemon: Daemon) -> None:
    """The ignore file is among them, whatever it says."""
    asked = {
        "paths": [".fractalityignore", "tea.md", "cup.png", "diary/a.md"],
        "ignore_file": base64.b64encode(b"*\n!*.md\n").decode(),
    }

    answer = daemon.api.request("POST", "/v1/import/paths", asked).document

    assert answer == {"paths": [".fractalityignore", "tea.md"]}


def test_a_client_gets_one_ignore_file_for_all_subfolders(daemon):
    """It uploads that one, so that what was imported before is not trashed."""
    inner = {"Life": base64.b64encode(b"diary/\n").decode()}
    asked = {"paths": ["Life/diary/a.md", "diary/b.md"], "inner_ignore_files": inner}

    answer = daemon.api.request("POST", "/v1/import/paths", asked).document

    assert answer["paths"] == ["diary/b.md"]
    assert base64.b64decode(answer["ignore_file"]).split() == [b"/Life/**/diary/"]


@pytest.mark.parametrize("is_zipped", [False, True])
def test_the_ignore_file_of_a_subfolder_holds_and_trashes_nothing(
    daemon, tmp_path, is_zipped
):
    """Its patterns do not reach beyond that subfolder."""
    line, folder = CommandLine(daemon.home), tmp_path / "notes"
    fill(folder, *(f"{key}.md" for key in KEPT), "Life [1]/old/diary/a.md")
    assert line.run("import", str(folder), "--source", "notes").exit_code == 0
    before = keys(daemon)
    (folder / "Life [1]/.fractalityignore").write_text("diary/\n")
    fill(folder, "Life [1]/diary/b.md", "diary/c.md")
    path = shutil.make_archive(str(folder), "zip", folder) if is_zipped else folder

    assert line.run("import", str(path), "--source", "notes").exit_code == 0

    assert keys(daemon) == {*before, "diary/c"}
