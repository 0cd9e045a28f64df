"""A vault's settings are read as people save them, and never lead out of it."""

import json

import pytest
from msgspec.structs import replace

from daemon.notes.moving.obsidian import (
    APP_FILE,
    CORE_PLUGINS_FILE,
    DAILY_FILE,
    PERIODIC_FILE,
    PLUGINS_FILE,
    DailySettings,
    VaultSettings,
    read_settings,
)

APP = {"newFileLocation": "folder", "newFileFolderPath": "Eingänge", "other": [1]}


def app(**fields):
    found = read_settings({APP_FILE: json.dumps(fields).encode()})
    return replace(found, daily_plugin=None)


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
    found = read_settings({APP_FILE: content, DAILY_FILE: daily, PLUGINS_FILE: b"3"})
    assert (found.unusable, found.unusable_in_plugins) == ((APP_FILE,), (PLUGINS_FILE,))
    assert found.daily_notes == DailySettings(None, "YYYY/MM-DD", "Forms/Day")


def test_the_folder_for_new_notes_counts_only_if_it_is_chosen():
    """Obsidian keeps it when the person chooses another location."""
    found = [app(**APP | {"newFileLocation": e}).notes for e in ("root", "current")]
    assert found == ["", "./"]


CORE, PERIODIC = (
    DailySettings("Diary"),
    DailySettings("Days", "", "T", is_periodic=True),
)
ON = {PLUGINS_FILE: ["periodic-notes"]}
DAYS = {"enabled": True, "folder": "Days/", "template": "T.md", "templatePath": "T"}
SETS = [{"id": "Work"}, {"id": "Home", "day": DAYS}]


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({}, CORE),
        ({DAILY_FILE: {}}, DailySettings()),
        ({DAILY_FILE: {"folder": "/"}}, DailySettings("")),
        ({CORE_PLUGINS_FILE: ["daily-notes"]}, CORE),
        ({CORE_PLUGINS_FILE: ["graph"]}, DailySettings()),
        ({CORE_PLUGINS_FILE: {"daily-notes": False}}, DailySettings()),
        ({PERIODIC_FILE: {"daily": DAYS}}, CORE),
        (ON | {PERIODIC_FILE: {"daily": DAYS}}, PERIODIC),
        (ON | {PERIODIC_FILE: {"daily": DAYS | {"enabled": False}}}, CORE),
        (ON | {PERIODIC_FILE: {"daily": {"enabled": True}}}, CORE),
        (ON | {PERIODIC_FILE: {"daily": 3}}, CORE),
        (
            ON | {PERIODIC_FILE: {"calendarSets": SETS, "activeCalendarSet": "Home"}},
            PERIODIC,
        ),
        (
            ON | {PERIODIC_FILE: {"calendarSets": SETS, "activeCalendarSet": "Work"}},
            CORE,
        ),
    ],
)
def test_daily_notes_follow_the_plugin_that_is_on(files, expected):
    """The settings of the core plugin do not depend on the other plugins."""
    files = {DAILY_FILE: {"folder": "Diary"}} | files
    found = read_settings({name: json.dumps(e).encode() for name, e in files.items()})
    assert found.daily_notes == expected
    assert found.daily == (files[DAILY_FILE].get("folder", "").strip("/") or None)
