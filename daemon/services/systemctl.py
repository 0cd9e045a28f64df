"""Calls `systemctl` to control and query systemd.

Specification: systemctl(1).
"""

import shutil
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Final, Literal, TypeAlias

import msgspec

from crdt.errors import FractalityError
from fractality_client import platform

Scope: TypeAlias = Literal["user", "system"]

UNIT: Final = "fractality.service"
MAX_SECONDS: Final = 180
"""Longer than the unit's own limits for stopping and starting together."""


class ServiceError(FractalityError):
    """Systemd could not be asked, or refused."""


class Machine(msgspec.Struct, frozen=True):
    """The paths and rights of this machine that a service depends on."""

    scope: Scope
    systemctl: Path | None
    unit_folder: Path
    template: Path
    program: Path
    user_id: int
    menu_folder: Path | None = None
    """Where the desktop looks for entries of its menu; None for the whole machine."""

    @property
    def unit(self) -> Path:
        """The path of the unit file, which need not exist."""
        return self.unit_folder / UNIT

    @property
    def journal(self) -> str:
        """The command that shows what the service logged."""
        return f"journalctl {'--user ' * (self.scope == 'user')}--unit fractality"


def this_machine(scope: Scope, environment: Mapping[str, str]) -> Machine:
    """Return the paths and rights for a service of this kind on this machine."""
    systemctl = shutil.which("systemctl", path=environment.get("PATH"))
    configuration = Path(environment.get("XDG_CONFIG_HOME") or Path.home() / ".config")
    data = Path(environment.get("XDG_DATA_HOME") or Path.home() / ".local" / "share")
    folders = {
        "user": configuration / "systemd" / "user",
        "system": Path("/etc/systemd/system"),
    }
    return Machine(
        scope=scope,
        systemctl=Path(systemctl) if systemctl else None,
        unit_folder=folders[scope],
        template=Path(sys.prefix, "share", "fractality", "systemd", scope, UNIT),
        program=Path(sys.prefix, "bin", "fractality"),
        user_id=platform.user_id(),
        menu_folder=data / "applications" if scope == "user" else None,
    )


def check_answers(machine: Machine) -> None:
    """Raise a `ServiceError` that says what to do if systemd does not answer."""
    if machine.systemctl is None:
        msg = "This machine has no systemd: start `fractality run` in your own way."
        raise ServiceError(msg)
    try:
        systemctl(machine, "show", "--property=Version")
    except ServiceError as error:
        advice = {
            "user": "Log in as yourself, not by way of sudo or su, and try again.",
            "system": "Is this machine run by systemd?",
        }
        msg = f"systemd does not answer: {error} {advice[machine.scope]}"
        raise ServiceError(msg) from None


def systemctl(machine: Machine, *arguments: str) -> str:
    """Return the output of systemctl, or raise `ServiceError` with its error text."""
    scope = ["--user"] if machine.scope == "user" else []
    try:
        ended = subprocess.run(  # noqa: S603  # our own words to systemd's own command
            [str(machine.systemctl), *scope, "--no-pager", *arguments],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            errors="replace",
            timeout=MAX_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        msg = f"systemctl did not end within {MAX_SECONDS} s."
        raise ServiceError(msg) from None
    if ended.returncode != 0:
        complaint = ended.stderr.strip().split("\n")[0]
        complaint = complaint or f"systemctl ended with status {ended.returncode}"
        raise ServiceError(complaint.rstrip(".") + ".")
    return ended.stdout.strip()
