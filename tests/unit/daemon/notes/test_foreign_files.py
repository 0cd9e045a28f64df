"""An import and a folder that is kept in step take the same files."""

from pathlib import Path

import pytest

from daemon.notes.folders.note_paths import is_kept_attachment, is_kept_note
from daemon.notes.foreign_files import PLACEHOLDER, is_conflict_copy
from daemon.notes.imports.packing.folder import find_notes

COPIES = [
    "tea (Ada Miller's conflicted copy 2026-03-04).md",
    "tea (Ada's conflicted copy 2026-03-04 (1)).md",
    "tea (In Konflikt stehende Kopie von Ada 2026-03-04).md",
    "tea (conflicted copy 2026-03-04 101500).png",
    "tea (Conflicted copy Phone 202603041015).md",
    "tea (conflicted copy abcdef).md",
    "tea.sync-conflict-20261223-120000-ABCDEFG.md",
    "map.excalidraw.sync-conflict-20261223-120000-ABCDEFG.png",
    "tea_conflict-20260304-101500.md",
    "tea (SFConflict ada@example.org 2026-03-04-10-15-00).md",
    "tea_LAPTOP_Mar-04-101500-2026_Conflict.md",
    "tea [conflicted].md",
    "tea [Conflict 1].md",
    "tea.md.conflict1",
    "tea-DESKTOP-4F9K2LQ.md",
]
OTHERS = [
    "logseq/bak/pages/Weir/2026-03-01T10_00_00.000Z.Desktop.md",
    "vault/logseq/version-files/local/pages/Weir.md",
    "tea.md~",
    "tea.md___jb_tmp___",
    "tea.md.tmp.4711.9f3a61c2d0b4",
    "tea.md.tmp.4711.1767225600000",
    "film.mp4.part",
]
OWN = [
    "Conflict.md",
    "War (conflict).md",
    "What a conflicted copy is.md",
    "merge.conflict.md",
    "my-laptop-settings.md",
    "tea 2.md",
    "tea.tmp.2026.md",
    "bak/tea.md",
    "logseq/config.edn",
]


@pytest.mark.parametrize("path", [*COPIES, *OTHERS, *OWN])
def test_both_ways_take_the_files_of_the_person(tmp_path: Path, path: str) -> None:
    """Second versions, backups and unfinished files of programs are no thoughts."""
    (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
    (tmp_path / path).write_text("Green.\n")
    is_kept = is_kept_note(path) or is_kept_attachment(path)
    assert is_kept == bool(find_notes(tmp_path).files) == (path in OWN)
    assert is_conflict_copy(path) == (path in COPIES)


@pytest.mark.parametrize("name", [".tea.md.icloud", "tea.md.nextcloud"])
def test_an_import_names_a_file_that_is_only_in_the_cloud(
    tmp_path: Path, name: str
) -> None:
    """It is sent as an unreadable one, so that it does not count as deleted."""
    (tmp_path / name).write_text(" ")
    notes = find_notes(tmp_path)
    assert b"tea.md\0" in b"".join(notes.stream())
    assert notes.unreadable == {"tea.md": PLACEHOLDER}
