"""Commands about shared folders."""

from pathlib import Path
from typing import Any, Final

import pytest

from daemon.sync.store_and_forward.paths import as_folder
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.fake_daemon import STATUS, FakeDaemon, ok

DROP: Final[dict[str, Any]] = {
    "path": "/home/ada/drop",
    "complete": True,
    "last_read": "2024-05-01T12:00:00Z",
    "devices": ["phone"],
    "cause": None,
    "fix": None,
}
ABSENT: Final[dict[str, Any]] = DROP | {
    "path": "/media/stick",
    "complete": False,
    "last_read": None,
    "devices": [],
    "cause": "the folder is not there now",
    "fix": "Plug in its disk.",
}


@pytest.mark.parametrize(
    "place", ["~/drop", "./drop", "../drop", "/media/stick", "Nextcloud/drop", "."]
)
def test_a_path_is_a_folder(place: str) -> None:
    """Whether it is there or not; the daemon gets an absolute path."""
    found = as_folder(place)

    assert found is not None
    assert found.is_absolute()


@pytest.mark.parametrize(
    "place", ["https://relay.example.org/path", "relay.example.org:7375", "box:7375"]
)
def test_an_address_is_no_folder(place: str) -> None:
    """URLs and `host:port` are left to others."""
    assert as_folder(place) is None


def test_the_name_of_a_folder_is_enough(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """If it is in the present folder."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "drop").mkdir()

    assert as_folder("drop") == tmp_path / "drop"


def test_add_sends_the_path(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """And says what to do next."""
    daemon.answers["POST", "/v1/folders"] = ok(DROP, 201)

    result = command_line.run("relay", "add", "/home/ada/drop")

    assert daemon.requests[-2].document == {
        "path": str(Path("/home/ada/drop").absolute())
    }
    assert "on your other devices, too" in " ".join(result.stdout.split())


def test_add_says_what_keeps_a_folder_from_working(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """The person would look for the changes on the other device in vain."""
    daemon.answers["POST", "/v1/folders"] = ok(ABSENT, 201)

    shown = command_line.run("relay", "add", "/media/stick").stdout

    assert shown.endswith("But the folder is not there now.\nPlug in its disk.\n")


def test_the_command_for_other_devices_names_no_home(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """Their homes are not where this one is, so they can take it as it stands."""
    (folder := tmp_path / "notes").mkdir()
    answer = {"path": str(folder), "source": "notes"}
    daemon.answers["POST", "/v1/notes-folders"] = ok(answer, 201)

    result = command_line.run("folder", "add", str(folder))

    said = result.stderr.splitlines()
    assert said[0] == "On your other devices: fractality folder add FOLDER"


def test_a_folder_that_is_missing_is_not_made_in_silence(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """Perhaps its name was mistyped."""
    answer = {"path": "/notse", "source": "notse"}
    daemon.answers["POST", "/v1/notes-folders"] = ok(answer, 201)

    result = command_line.run("folder", "add", str(tmp_path / "notse"))

    assert "does not exist. Creating it." in result.stderr


def test_a_file_is_no_notes_folder(command_line: CommandLine, tmp_path: Path) -> None:
    """The refusal says what to do instead."""
    (tmp_path / "Home.md").touch()

    result = command_line.run("folder", "add", str(tmp_path / "Home.md"))

    assert result.exit_code == 2
    assert "Choose a folder, not a file." in result.stderr


def test_list_shows_state_and_trouble(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """One line for each folder."""
    daemon.answers["GET", "/v1/relays"] = ok({"items": [], "next": None})
    daemon.answers["GET", "/v1/folders"] = ok({"items": [DROP, ABSENT], "next": None})

    rows = command_line.run("relay", "list").stdout.splitlines()[1:]

    assert rows[0].startswith("/home/ada/drop")
    assert rows[0].endswith("has all changes")
    assert rows[1].endswith("the folder is not there now")


def test_list_without_folders(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """Tells how to get one."""
    for kind in ("relays", "folders"):
        daemon.answers["GET", f"/v1/{kind}"] = ok({"items": [], "next": None})

    assert "relay add" in command_line.run("relay", "list").stdout


def test_remove_keeps_the_files(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """The daemon is told the path, and the person what stays."""
    daemon.answers["DELETE", "/v1/folders"] = ok(None, 204)

    result = command_line.run("relay", "remove", "/home/ada/drop")

    assert "Its files stay" in " ".join(result.stdout.split())


def test_status_and_why_tell_of_folders(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """`status` has the cause, `why` also what to do."""
    daemon.answers["GET", "/v1/status"] = ok(STATUS | {"folders": [ABSENT]})
    daemon.answers["GET", "/v1/devices"] = ok({"items": [], "next": None})

    assert "the folder is not there now" in command_line.run("status").stdout
    assert "Plug in its disk." in command_line.run("why").stdout
