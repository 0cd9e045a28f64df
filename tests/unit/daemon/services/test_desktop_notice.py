"""A question gives one notification."""

import sys

import pytest

from daemon.services.desktop_notice import announce_questions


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
