"""A question gives one notification."""

import sys

import pytest

from daemon.system.system_service.desktop_notice import announce_questions
from fractality_client import platform


@pytest.mark.skipif(sys.platform != "linux", reason="notify-send")
async def test_it_comes_once_until_all_is_answered(tmp_path, monkeypatch):
    """A script stands in for the desktop's program."""
    script, shown = tmp_path / "notify-send", tmp_path / "shown"
    script.write_text(f'#!/bin/sh\necho "$1" >> "{shown}"\n')
    script.chmod(0o700)
    monkeypatch.setenv("PATH", str(tmp_path))
    states = [True, True, False, True, True, True, False]

    with pytest.raises(IndexError):
        await announce_questions(states.pop, seconds=0)

    assert shown.read_text() == "Fractality\n" * 2


async def test_it_opens_no_console(monkeypatch):
    """On Windows, the flags for a detached process include `CREATE_NO_WINDOW`."""
    flags = []
    monkeypatch.setattr(platform, "DETACHED", {"creationflags": 0x08000200})
    monkeypatch.setattr(platform, "notification_commands", lambda *_: [["show"]])
    monkeypatch.setattr(
        "subprocess.run", lambda _, **given: flags.append(given.get("creationflags"))
    )

    with pytest.raises(IndexError):
        await announce_questions([True].pop, seconds=0)

    assert flags == [0x08000200]
