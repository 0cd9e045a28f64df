"""A vault's files include those of its shared folders."""

import pytest

from daemon.formats.folder_marker import MARKER_FILE
from daemon.formats.ignore_rules import IGNORE_FILE
from daemon.notes.folders import crossing
from daemon.notes.folders.crossing import VaultFiles


@pytest.fixture
def vault(tmp_path):
    (tmp_path / "work/lab").mkdir(parents=True)
    for path in ("Diary.md", "work/Pay.md", "work/lab/Run.md"):
        (tmp_path / path).write_text("Text\n")
    (tmp_path / "work/lab" / MARKER_FILE).write_text("")
    return tmp_path


def test_a_vault_is_walked_once(vault, monkeypatch):
    """That walk also finds the shared folders."""
    monkeypatch.delattr(crossing, "marked_folders")

    assert VaultFiles(vault).paths == {"Diary.md", "work/Pay.md", "work/lab/Run.md"}


def test_a_shared_folder_in_an_ignored_one_is_listed(vault):
    """The vault's patterns do not apply to it."""
    (vault / IGNORE_FILE).write_text("work/\n")

    assert VaultFiles(vault).paths == {"Diary.md", "work/lab/Run.md"}


def test_a_copied_attachment_is_numbered_unless_its_bytes_are_there(vault):
    """Two attachments of one name get two numbers."""
    files = {"a": "new", "b": "newer", "c": "old", "work/attachments": "old"}
    for folder, content in files.items():
        (vault / folder).mkdir()
        (vault / folder / "scan.png").write_text(content)

    places = VaultFiles(vault).places_in("work", [f"{x}/scan.png" for x in "abc"])

    names = [each.removeprefix("work/attachments/") for each in places.values()]
    assert names == ["scan 1.png", "scan 2.png", "scan.png"]


def test_notes_without_embeds_are_shared_without_a_walk_of_the_vault(vault):
    """The work follows the folder's size."""
    files = VaultFiles(vault, [vault / "work"])

    assert files.embedded(files.to_share(vault / "work"), "work") == []
    assert "paths" not in vars(files)
