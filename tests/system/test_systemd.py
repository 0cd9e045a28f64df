"""systemd itself reads the units as they are meant, and finds little to complain of."""

import re
import subprocess
import sys
from pathlib import Path
from typing import Final

import pytest

from daemon.cli.commands.devices.relay_running import ROOTS_FOLDER
from daemon.system.system_service.unit_file import fill
from tests.support.runs.requirements import require

REPOSITORY: Final = Path(__file__).parents[2]
SCOPES: Final = ("user", "system")
RELAY: Final = "system/fractality-relay"
UNITS: Final = ("user/fractality", "system/fractality", RELAY)
RELAY_PROGRAM: Final = "/opt/fractality/.venv/bin/fractality"
EXPOSED_AT_MOST: Final = dict(zip(UNITS, (6.3, 1.4, 1.3), strict=True))
"""As `systemd-analyze security` counts, 0 to 10. A person's manager has no privileges
to drop, and that is what most of the user unit's figure is made of."""


def analyze(*arguments: str | Path) -> subprocess.CompletedProcess[str]:
    """Run systemd's examiner of units."""
    command = require("systemd-analyze")
    return subprocess.run(
        [command, *arguments], capture_output=True, text=True, check=False, timeout=60
    )


def rendered(name: str, folder: Path) -> Path:
    """Write a unit whose paths have everything that is hard to quote.

    The relay's unit has paths of its own; only its program is here.
    """
    home = folder / """a "b" 'c' d\\e 100%n $HOME"""
    program = folder / "a b 100%n $HOME" / "fractality"
    program.parent.mkdir()
    program.write_text("#!/bin/sh\n")
    program.chmod(0o755)
    template = (REPOSITORY / "systemd" / f"{name}.service").read_text()
    if name == RELAY:
        program = program.rename(folder / "fractality")
        template = template.replace(RELAY_PROGRAM, str(program))
    unit = folder / f"{Path(name).name}.service"
    unit.write_text(fill(template, {"EXECUTABLE": program, "HOME": home}))
    return unit


@pytest.mark.parametrize("name", UNITS)
def test_systemd_accepts_the_unit(name: str, tmp_path: Path) -> None:
    """The unit has no fault that systemd knows, and its program is found."""
    unit = rendered(name, tmp_path)

    examined = analyze("verify", "--man=no", unit)

    assert (examined.returncode, examined.stderr) == (0, "")


@pytest.mark.parametrize("name", UNITS)
def test_systemd_would_find_a_fault(name: str, tmp_path: Path) -> None:
    """The examination is one: a unit with a program that is not there fails it."""
    unit = rendered(name, tmp_path)
    unit.write_text(
        re.sub(r'("?) ((relay )?run)\n', r"-absent\1 \2\n", unit.read_text())
    )

    assert analyze("verify", "--man=no", unit).returncode != 0


@pytest.mark.parametrize("name", UNITS)
def test_the_service_is_fenced_in(name: str, tmp_path: Path) -> None:
    """The exposure that systemd counts stays at what was reached."""
    unit = rendered(name, tmp_path)

    examined = analyze("security", "--offline=yes", "--no-pager", unit)

    found = re.search(r"exposure level .*: ([0-9.]+)", examined.stdout)
    assert found is not None, examined.stderr
    assert float(found[1]) <= EXPOSED_AT_MOST[name]


def test_the_watchdog_is_told_in_time() -> None:
    """Each unit is watched, has more time to stop than the daemon takes, no dump."""
    for scope in SCOPES:
        unit = (REPOSITORY / "systemd" / scope / "fractality.service").read_text()
        lines = set(unit.splitlines())

        assert {
            "Type=notify",
            "NotifyAccess=main",
            "WatchdogSec=30s",
            "TimeoutStopSec=15s",
            "LimitCORE=0",
        } <= lines


def test_the_relay_has_its_folder() -> None:
    """The unit's folder is the one that systemd makes, and root's relay uses, too."""
    unit = (REPOSITORY / "systemd" / f"{RELAY}.service").read_text()
    page = (REPOSITORY / "docs" / "reference" / "relay.md").read_text()
    (folder,) = re.findall(
        r"^Environment=FRACTALITY_RELAY_FOLDER=(.*)$", unit, re.MULTILINE
    )

    assert folder == str(ROOTS_FOLDER)
    assert f"\nStateDirectory={ROOTS_FOLDER.name}\n" in unit
    assert f"`{folder}` if root starts the relay" in page


@pytest.mark.parametrize("name", UNITS)
def test_the_installed_units_are_these(name: str) -> None:
    """What `service install` fills in is what stands in this repository."""
    path = Path("systemd", f"{name}.service")
    installed = Path(sys.prefix, "share", "fractality", path)

    assert installed.exists(), "not installed: run `make install`"
    assert installed.read_text() == (REPOSITORY / path).read_text()
