"""The supervisor restarts a failed daemon, bounds its log, and leaves none behind."""

import json
import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from daemon.system.system_service import supervisor
from daemon.system.system_service.manager import wait_until
from daemon.system.system_service.supervisor import (
    keep,
    stop_supervisor,
    supervisor_state,
)
from tests.support.daemons.daemons import PROGRAM, environment
from tests.support.replicas.homes import new_home

pytestmark = pytest.mark.posix("scripts and SIGKILL; see tests/windows")


def state(home: Path) -> tuple[str, int]:
    found = supervisor_state(home, starts_itself=True)
    return found.state, found.restarts


def test_a_killed_daemon_comes_back_and_a_killed_supervisor_leaves_none(
    tmp_path: Path,
) -> None:
    """A second supervisor of the same home is refused."""
    home = tmp_path / "home"
    new_home(home)
    (home / "config.toml").write_text("port = 0\npeer_port = 0\ndiscovery = false")
    command = [PROGRAM, "--home", home, "service", "run"]
    with subprocess.Popen(command, env=environment()) as process:
        try:
            assert wait_until(lambda: state(home) == ("active (running)", 0), 60)
            assert subprocess.call(command, env=environment()) == 4
            os.kill(json.loads((home / "run.json").read_text())["pid"], signal.SIGKILL)
            assert wait_until(lambda: state(home) == ("active (running)", 1), 60)

            process.kill()

            assert wait_until(lambda: not (home / "run.json").exists(), 60)
            assert state(home) == ("inactive (dead)", 0)
        finally:
            stop_supervisor(home)


@pytest.mark.parametrize(("status", "restarts"), [(1, 4), (4, 0)])
def test_it_gives_up_and_its_log_stays_small(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, status: int, restarts: int
) -> None:
    """It does so after five starts, or at once if the home is refused."""
    home, noisy = tmp_path / "home", tmp_path / "noisy"
    new_home(home)
    noisy.write_text(
        f"#!/bin/sh\nprintf '%0900000d\\377\\n\\036STATUS=No room.\\n'; exit {status}"
    )
    noisy.chmod(0o755)
    monkeypatch.setattr(sys, "executable", str(noisy))
    monkeypatch.setattr(supervisor, "_PAUSE_SECONDS", 0)
    monkeypatch.setattr(os, "umask", lambda _: 0)

    keep(home)

    found = supervisor_state(home, starts_itself=True)
    assert (found.state, found.text) == ("failed (failed)", "No room.")
    assert found.restarts == restarts
    assert sum(path.stat().st_size for path in home.glob("service.log*")) <= 2 << 20
    assert (home / "service.log").read_text().endswith(f"with status {status}.\n")
