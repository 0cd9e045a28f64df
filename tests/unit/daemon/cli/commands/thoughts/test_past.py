"""Histories and undo at the command line."""

from typing import Any

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.fake_daemon import FakeDaemon, ok

PLAN = {
    "step": 7,
    "time": "2026-01-02T03:04:05.000Z",
    "nodes": 1,
    "edges": 1,
    "first": [{"key": "mill", "label": "Mill", "effect": "change"}],
}


def change(
    number: int, device: str | None, *changed: str, text: Any = None
) -> dict[str, Any]:
    """Return a change as the API tells it."""
    time = "2026-01-02T03:04:05.000Z"
    return {
        "id": number,
        "time": time,
        "device": device,
        "changed": changed,
        "lost": False,
        "text": text,
    }


def test_no_undoes_nothing(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """The plan is shown, with its edges; a no is an answer, and changes nothing."""
    daemon.answers["GET", "/v1/undo"] = ok(PLAN)

    result = command_line.run("undo", input="n\n")

    assert result.exit_code == 1
    assert "reverts mill  Mill\n  removes 1 edge" in result.stdout
    assert result.stderr.endswith("Nothing was changed.\n")
    assert [request.method for request in daemon.requests] == ["GET"]


def test_programs_are_asked_too(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """Only --yes undoes without a question; JSON alone goes to the standard output."""
    daemon.answers["GET", "/v1/undo"] = ok(PLAN)

    result = command_line.run("--json", "undo", input="n\n")

    assert (result.exit_code, result.stdout) == (1, "")
    assert "reverts mill" in result.stderr
    assert [request.method for request in daemon.requests] == ["GET"]


@pytest.mark.parametrize(
    ("are_moved", "act"),
    [(False, "deleted 40 of 90 notes"), (True, "moved 40 of 90 notes out")],
)
def test_a_mass_deletion_is_answered_by_the_command_shown(
    daemon: FakeDaemon, command_line: CommandLine, are_moved, act
) -> None:
    """It can be pasted, also if the name of the device has blanks."""
    held = {"device": "7f", "name": "old phone", "nodes": 40, "all_nodes": 90}
    daemon.answers["GET", "/v1/deletions"] = ok(
        {"items": [held | {"are_moved": are_moved}]}
    )

    result = command_line.run("deletions")

    assert result.stdout == f"old phone {act}.\n"
    assert "deletions 'old phone' --keep" in result.stderr.replace('"', "'")


def test_a_history_says_what_became_of_a_text(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """What was removed and added stands below, each on a line that is safe to print."""
    daemon.answers["GET", "/v1/devices"] = ok({"items": []})
    words = {"removed": "", "added": "oak\x1b[2J"}
    items = [change(6, "local", "body", text=words)]
    daemon.answers["GET", "/v1/nodes/mill/history"] = ok({"items": items})

    lines = command_line.run("history", "mill").stdout.splitlines()

    assert len(lines) == 2
    assert lines[1].startswith("        + oak")
    assert "\x1b" not in lines[1]


def test_a_history_names_whom_it_knows(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """And it shows how to see the version before the last change, if there is one."""
    path = "/v1/nodes/mill/history"
    daemon.answers["GET", "/v1/devices"] = ok({"items": []})
    created = change(0, None, "created")
    daemon.answers["GET", path] = ok({"items": [change(6, "local", "label"), created]})
    changed = command_line.run("history", "mill")
    daemon.answers["GET", path] = ok({"items": [created]})
    new = command_line.run("history", "mill")

    assert "here: label\n" in changed.stdout
    assert changed.stderr.endswith("history mill --show 6\n")
    assert "unknown device: created\n" in new.stdout
    assert new.stderr == ""
