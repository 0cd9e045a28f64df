"""The service by the real registry, login and shortcuts of Wine."""

import getpass
import os
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from daemon.system.system_service.manager import wait_until
from tests.support.daemons.wine import WINE, on_windows, wine_environment

LOG_IN = "import subprocess; subprocess.run('wineboot', check=True)"
"""Wine's own program does what Windows does at a login."""
KILL = """import json, os, sys
os.kill(json.load(open(sys.argv[1] + '/run.json'))['pid'], 9)"""
STOP = """import pathlib, sys
from daemon.system.system_service.supervisor import stop_supervisor
stop_supervisor(pathlib.Path(sys.argv[1]))"""
MENU = r"""import os, pathlib
entry = pathlib.Path(os.environ['APPDATA'], r'Microsoft\Windows\Start Menu\Programs\Fractality.lnk')
"""  # noqa: E501


def python(*arguments: str, status: int = 0) -> str:
    """Run Python to its end. The service that it starts may keep the pipe open."""
    with subprocess.Popen(
        [WINE, *arguments],
        env=wine_environment(BROWSER="true", USER=getpass.getuser()),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
    ) as process:
        process.wait(200)
        os.set_blocking(process.stdout.fileno(), False)
        said = (process.stdout.read() or b"").decode().replace("\r", "")
    assert process.returncode == status, said
    return said


def fractality(home: Path, *words: str, status: int = 0) -> str:
    return python("-m", "fractality", "--home", on_windows(home), *words, status=status)


@pytest.fixture
def home(tmp_path: Path) -> Iterator[Path]:
    home = tmp_path / "Jürgen & Zoë"
    fractality(home, "init", "--yes")
    (home / "config.toml").write_text("port = 0\npeer_port = 0\nembeddings = false")
    yield home
    if (home / "run.json").exists():
        fractality(home, "service", "remove")


def test_it_starts_at_once_and_at_a_login_and_stops_in_order(home: Path) -> None:
    """Its key is in the credential store; the menu entry signs a browser in."""
    log, place = home / "service.log", on_windows(home)

    def has_started(times: int) -> bool:
        return wait_until(lambda: log.read_text().count(" serves ") == times, 120)

    assert r"CurrentVersion\Run\Fractality" in fractality(home, "service", "install")
    fractality(home, "add", "The old mill")
    said = fractality(home, "service", "status")
    assert said.startswith("active (running)\nrestarts: 0\nstarts by itself: yes\n")
    assert f"log: {on_windows(log)}\n" in said

    python("-c", KILL, place)
    assert has_started(2)
    python("-c", STOP, place)
    assert fractality(home, "service", "status").startswith("inactive")
    python("-c", LOG_IN)
    assert has_started(3)
    assert "The old mill" in fractality(home, "list")

    python("-c", MENU + "os.startfile(entry)")
    assert wait_until((home / "open.html").exists, 120)

    fractality(home, "service", "remove")
    assert log.read_text().endswith("The daemon exited with status 0.\n")
    assert "mill" not in log.read_text()
    assert not (home / "run.json").exists()
    assert "There is no service" in fractality(home, "service", "status", status=5)
    assert python("-c", MENU + "print(entry.exists())") == "False\n"
