"""A vault's settings are read as people save them, and never lead out of it."""

import json

import pytest

from daemon.notes.moving.obsidian import (
    APP_FILE,
    DAILY_FILE,
    VaultSettings,
    read_settings,
)

APP = {"newFileLocation": "folder", "newFileFolderPath": "Eingänge", "other": [1]}


def app(**fields):
    return read_settings({APP_FILE: json.dumps(fields).encode()})


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_each_encoding_gives_the_same(encoding):
    """Also with the line ends of Windows."""
    text = json.dumps(APP, indent=2, ensure_ascii=False).replace("\n", "\r\n")
    assert read_settings({APP_FILE: text.encode(encoding)}).notes == "Eingänge"


@pytest.mark.parametrize(
    ("written", "folder"),
    [
        *((each, "") for each in ("/", "", None)),
        *((each, "./") for each in ("./", ".")),
        *((each, "./sub") for each in ("./sub", ".\\sub\\")),
        *((each, "A/B") for each in ("A/B", "/A//B/", " A\\B ")),
        ("Bu\u0308cher", "Bücher"),
    ],
)
def test_the_forms_of_a_folder(written, folder):
    """Slashes and the form of Unicode do not matter."""
    assert app(attachmentFolderPath=written) == VaultSettings(attachments=folder)


@pytest.mark.parametrize(
    "written",
    ["..", "./../x", "a/../../x", ".trash", "C:\\x", "~/x", "a\0", "\ud800", 3, ["a"]],
)
def test_a_setting_that_is_no_folder_in_the_vault_is_named(written):
    """The others still count."""
    found = app(**APP, attachmentFolderPath=written)
    assert found == VaultSettings("Eingänge", unusable=("attachmentFolderPath",))


@pytest.mark.parametrize(
    "content", [b"{", b"[]", b'{"a": "\xe4"}', b"[" * 100_000], ids=len
)
def test_a_broken_file_is_named(content):
    """The other file still counts."""
    daily = b'{"format": "YYYY/MM-DD", "template": "Forms/Day.md"}'
    assert read_settings({APP_FILE: content, DAILY_FILE: daily}) == VaultSettings(
        "", "", "", "YYYY/MM-DD", "Forms/Day", (APP_FILE,)
    )


def test_the_folder_for_new_notes_counts_only_if_it_is_chosen():
    """Obsidian keeps it when the person chooses another location."""
    found = [app(**APP | {"newFileLocation": e}).notes for e in ("root", "current")]
    assert found == ["", "./"]
