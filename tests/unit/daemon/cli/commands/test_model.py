"""The command that shows and changes the model for search by meaning."""

import os
from pathlib import Path

import pytest

from consensus.embedding import model_folder
from consensus.embedding.published_models import ENGLISH
from daemon.embeddings.meaning import TURNED_OFF
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.fake_daemon import STATUS, FakeDaemon, ok


def test_the_models_are_shown(command_line: CommandLine) -> None:
    """Who never chose one uses the English model."""
    english, multilingual, granite = command_line.run("model").stdout.splitlines()

    assert english.startswith("english")
    assert english.endswith("installed, used")
    assert multilingual.endswith("installed")
    assert "479.7 MB" in multilingual
    assert "223.1 MB" in granite


def test_a_model_is_chosen(command_line: CommandLine) -> None:
    """The choice is a setting like any other, so it holds from the next start on."""
    command_line.home.mkdir(exist_ok=True)

    told = command_line.run("model", "multilingual").stdout

    assert "next time" in told
    command_line.run("model", "--download", "english")  # chooses nothing
    used = {each["name"]: each["is_used"] for each in command_line.json("model")}
    assert used == {"english": False, "multilingual": True, "granite": False}


def test_a_running_daemon_changes_over(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """It needs no restart, and the command tells how many texts are left."""
    state = {"state": "embedding", "model": ENGLISH.tag.hex(), "queued": 1200}
    daemon.answers["GET", "/v1/status"] = ok(STATUS | {"embeddings": state})
    daemon.answers["PUT", "/v1/model"] = ok({"name": "multilingual"})

    told = command_line.run("model", "multilingual").stdout
    shown = command_line.run("model").stdout

    assert "now embedding all texts with the model multilingual" in told
    assert "Still to embed: 1,200 texts." in shown
    assert "searches use the model english" in shown


def test_nothing_is_promised_if_embeddings_are_off(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """The person is told why the model that they chose does nothing."""
    state = {"state": "off", "model": None, "queued": 3, "cause": TURNED_OFF}
    daemon.answers["GET", "/v1/status"] = ok(STATUS | {"embeddings": state})
    daemon.answers["PUT", "/v1/model"] = ok({"name": "multilingual"})

    told = command_line.run("model", "multilingual").stdout

    assert told == f"The model multilingual is chosen. {TURNED_OFF}\n"


def test_a_daemon_with_another_setting_keeps_its_model(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """The person is told what goes before their choice."""
    daemon.answers["PUT", "/v1/model"] = ok({"name": "/mine"})

    told = command_line.run("model", "multilingual").stdout

    assert "The model /mine is still used" in told


def test_a_download_without_a_name_is_of_the_used_model(command_line) -> None:
    """It does not only show the list."""
    told = command_line.run("model", "--download").stdout

    assert told == "The model english is installed.\n"


def test_an_unknown_model_is_refused(command_line: CommandLine) -> None:
    """The names of those that there are stand in the answer."""
    refused = command_line.run("model", "latin")

    assert refused.exit_code == 2
    assert "english or multilingual or granite" in refused.stderr


def test_offline_nothing_changes(
    command_line: CommandLine, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The person is told what failed, what works, and how to try again."""
    command_line.home.mkdir(exist_ok=True)
    monkeypatch.setattr(model_folder, "MODELS", tmp_path / "models")
    monkeypatch.setattr(model_folder, "BESIDE_PROGRAM", tmp_path / "beside")
    monkeypatch.setitem(os.environ, "HF_ENDPOINT", "http://127.0.0.1:9")

    refused = command_line.run("model", "multilingual")

    assert refused.exit_code == 1
    assert "all else works" in refused.stderr
    assert "fractality model --download multilingual" in refused.stderr
    assert not (command_line.home / "config.toml").exists()
