"""Obsidian's filters for excluded files."""

import pytest

from daemon.notes.moving import excluded_files
from daemon.notes.moving.excluded_files import excluded_keys

ITEMS = [
    "Archive/a.md",
    "Archives.md",
    "x/Archive/b.md",
    "Café/c.png",
    "a" * 60 + "!.md",
]


@pytest.fixture(autouse=True)
def files(monkeypatch):
    found = [(f"notes/{each}", each) for each in ITEMS]
    monkeypatch.setattr(excluded_files, "read_files", lambda *_: found)


@pytest.mark.parametrize(
    ("filters", "folder", "expected"),
    [
        (["archive/"], "", ITEMS[:1]),
        (["Archive"], "", ITEMS[:2]),
        (["/archive\\//"], "", [ITEMS[0], ITEMS[2]]),
        (["Cafe\u0301/"], "", ITEMS[3:4]),
        (["", "/", "//", "/(/", "/a{999999999}/"], "", []),
        (["Archive/", "Club/x/"], "Club", ITEMS[2:3]),
        (["/^(a|aa)+$/", "/png$/"], "", ITEMS[3:4]),
    ],
)
def test_filters_match_as_in_obsidian(filters, folder, expected):
    """An invalid or slow expression excludes nothing, and the others still apply."""
    assert excluded_keys(None, "notes", (*filters,), folder) == expected
