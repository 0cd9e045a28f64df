"""The home on Windows outlives the Python from the Microsoft Store."""

import os
import sys
from pathlib import Path

import pytest
from click.testing import CliRunner

from daemon.cli.root import cli
from daemon.core.home.home import DATABASE_NAME, JOINED_NAME
from daemon.system.doctor.doctor import examine
from fractality_client import platform
from fractality_client.platform import windows_home

PACKAGE = "PythonSoftwareFoundation.Python.3.{}_qbz5n2kfra8p0"
USUAL = "AppData/Local/fractality/home"
SAFE = ".fractality/home"
PRIVATE = (
    f"AppData/Local/Packages/{PACKAGE.format(11)}/LocalCache/Local/fractality/home"
)


@pytest.fixture
def environment(tmp_path: Path) -> dict[str, str]:
    local = tmp_path / "AppData" / "Local"
    return {"USERPROFILE": str(tmp_path), "LOCALAPPDATA": str(local)}


def use_store_python(monkeypatch: pytest.MonkeyPatch) -> None:
    prefix = rf"C:\Program Files\WindowsApps\{PACKAGE.format('12_3.12.2800.0_x64_')}"
    monkeypatch.setattr(sys, "base_prefix", prefix)


def make_store(home: Path) -> None:
    home.mkdir(parents=True)
    (home / DATABASE_NAME).touch()


@pytest.mark.parametrize(
    ("is_store", "existing", "wanted", "warns"),
    [
        (False, [], USUAL, False),
        (True, [], SAFE, False),
        (False, [SAFE], SAFE, False),
        (False, [f"{SAFE}/{JOINED_NAME}"], SAFE, False),
        (False, [USUAL], USUAL, False),
        (True, [USUAL], USUAL, True),
        (False, [PRIVATE], PRIVATE, True),
        (True, [PRIVATE], PRIVATE, True),
        (False, [USUAL, PRIVATE], USUAL, False),
        (False, [SAFE, PRIVATE], SAFE, False),
    ],
)
def test_a_new_home_is_safe_and_an_existing_one_is_found(
    monkeypatch, tmp_path, environment, *, is_store, existing, wanted, warns
) -> None:
    """Also under the next Python. One that Windows may delete comes with a warning."""
    if is_store:
        use_store_python(monkeypatch)
    for each in existing:
        make_store(tmp_path / each)

    home = windows_home.default_home(environment)
    assert home == tmp_path / wanted
    assert windows_home.models_folder(environment) == home.with_name("models")
    assert (windows_home.home_warning(home, environment) is not None) is warns


def test_the_warning_names_the_real_folder(monkeypatch, tmp_path, environment) -> None:
    """The Explorer does not show it at the usual path. Moving it ends the warning."""
    use_store_python(monkeypatch)
    usual, private, safe = (tmp_path / each for each in (USUAL, PRIVATE, SAFE))
    make_store(private)
    with monkeypatch.context() as patch:
        patch.setattr(os.path, "realpath", lambda e: private if e == usual else e)
        warning = windows_home.home_warning(usual, environment)
    assert f"move the folder {private} to {safe}." in warning

    os.renames(private, safe)
    assert windows_home.default_home(environment) == safe
    assert windows_home.home_warning(safe, environment) is None


def test_commands_and_the_doctor_warn(monkeypatch, tmp_path: Path) -> None:
    """The warning is on stderr, so that scripts keep their output."""
    monkeypatch.setattr(platform, "home_warning", windows_home.home_warning)
    home = tmp_path / PRIVATE
    home.mkdir(parents=True)

    result = CliRunner().invoke(cli, ["--home", str(home), "completion", "bash"])
    assert result.exit_code == 0
    assert "Microsoft Store" in result.stderr
    assert "Microsoft Store" not in result.stdout
    assert "location" in {each.title for each in examine(home) if not each.ok}
