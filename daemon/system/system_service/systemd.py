"""The service on Linux: a unit of systemd, for a person or for the machine.

Specification: systemctl(1), systemd.exec(5).
"""

import os
import shutil
import stat
import sys
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Final, Self

import msgspec

import crdt
from crdt.errors import InvalidError
from daemon.core.home.machine_home import SYSTEM_HOME
from daemon.system.system_service.manager import (
    Scope,
    ServiceError,
    ServiceState,
    call,
    check_program,
    read_file,
    write_file,
)
from daemon.system.system_service.menu_entry import MENU_ENTRY, menu_entry
from daemon.system.system_service.unit_file import fill
from fractality_client import platform

UNIT: Final = "fractality.service"
_HIDDEN: Final = (Path("/home"), Path("/root"), Path("/run/user"))
"""Folders that the system's unit cannot read (`ProtectHome=`)."""
_UNSTARTABLE: Final = frozenset("\"'\\")
"""Characters that systemd does not allow in the path of a program."""
_NEXT_SECTION: Final = "\n[Install]\n"
_WRITABLE: Final = 'ReadWritePaths="-@FOLDER@"\n'


class Systemd(msgspec.Struct, frozen=True):
    """The `ServiceManager` for Linux, which uses a systemd unit."""

    scope: Scope
    home: Path
    systemctl: Path | None
    unit: Path
    template: Path
    program: Path
    is_root: bool
    menu_folder: Path

    @classmethod
    def of(cls, scope: Scope, home: Path, environment: Mapping[str, str]) -> Self:
        """Return the manager for `home`; raise `InvalidError` if it cannot run it."""
        if scope == "system" and home != SYSTEM_HOME:
            detail = f"the system service keeps it in {SYSTEM_HOME}"
            raise InvalidError("home", detail)
        systemctl = shutil.which("systemctl", path=environment.get("PATH"))
        own = Path(environment.get("XDG_CONFIG_HOME") or Path.home() / ".config")
        data = Path(environment.get("XDG_DATA_HOME") or Path.home() / ".local/share")
        return cls(
            scope=scope,
            home=home,
            systemctl=Path(systemctl) if systemctl else None,
            unit=Path(own if scope == "user" else "/etc", "systemd", scope, UNIT),
            template=Path(sys.prefix, "share", "fractality", "systemd", scope, UNIT),
            program=Path(sys.prefix, "bin", "fractality"),
            is_root=platform.user_id() == 0,
            menu_folder=data / "applications",
        )

    @property
    def place(self) -> str:
        return str(self.unit)

    @property
    def log(self) -> str:
        return f"journalctl {'--user ' * (self.scope == 'user')}--unit fractality"

    @property
    def advice(self) -> str:
        if self.scope == "system":
            return f"Run commands as root: fractality --home {self.home} status"
        return "It runs while you are logged in; with `loginctl enable-linger`, always."

    def check(self, *, is_change: bool) -> None:
        if is_change and self.scope == "system" and not self.is_root:
            msg = "Only root can install or remove a system service: use sudo."
            raise ServiceError(msg)
        if self.systemctl is None:
            msg = (
                "This machine has no systemd: start `fractality run` with your own"
                " supervisor."
            )
            raise ServiceError(msg)
        try:
            self._call("show", "--property=Version")
        except ServiceError as error:
            advice = {
                "user": "Log in directly, not through sudo or su, and try again.",
                "system": "Is systemd the init system of this machine?",
            }
            msg = f"systemd is not responding: {error} {advice[self.scope]}"
            raise ServiceError(msg) from None

    def define(self, folders: Iterable[Path]) -> str:
        from daemon.core.home.config import load_config  # slow, for the menu entry

        self._check_program()
        paths = {"EXECUTABLE": self.program, "HOME": self.home}
        text = fill(self.template.read_text("utf-8"), paths)
        backups = load_config(self.home, {}, {}).backup_folder
        if self.scope == "user":
            return text
        if backups is not None:
            folders = (*folders, Path(backups).expanduser())
        places = dict.fromkeys(map(_writable_place, folders))
        writable = "".join(fill(_WRITABLE, {"FOLDER": each}) for each in places)
        return text.replace(_NEXT_SECTION, writable + _NEXT_SECTION)

    def is_ours(self, definition: str) -> bool:
        line = '\nEnvironment="FRACTALITY_HOME=@HOME@"\n'
        return fill(line, {"HOME": self.home}) in definition

    def read(self) -> str | None:
        return read_file(self.unit)

    def write(self, definition: str | None) -> None:
        write_file(self.unit, definition)
        self._call("daemon-reload")
        with suppress(ServiceError):  # it does not know a unit that never failed
            self._call("reset-failed", UNIT)

    def start(self) -> None:
        self._call("enable", UNIT)
        self._call("restart", UNIT)

    def launch(self) -> None:
        with suppress(ServiceError):  # it does not know a unit that never failed
            self._call("reset-failed", UNIT)
        self._call("start", UNIT)

    def set_autostart(self, *, is_on: bool) -> None:
        self._call("enable" if is_on else "disable", UNIT)

    def halt(self) -> bool:
        """Stop the unit, but leave it enabled; return whether it was running."""
        was_running = self.state().state.startswith(("active", "activating"))
        self._call("stop", UNIT)
        return was_running

    def stop(self) -> None:
        self._call("disable", "--now", UNIT)

    def state(self) -> ServiceState:
        names = ("ActiveState", "SubState", "StatusText", "UnitFileState", "NRestarts")
        shown = self._call("show", UNIT, "--property=" + ",".join(names))
        found = dict(line.split("=", 1) for line in shown.splitlines() if "=" in line)
        state, step, text, enabled, restarts = (found.get(name, "") for name in names)
        return ServiceState(
            f"{state} ({step})", text, int(restarts or 0), enabled == "enabled"
        )

    def set_menu_entry(self, *, is_there: bool) -> None:
        if self.scope == "user":
            entry = menu_entry(self.program, self.home) if is_there else None
            write_file(self.menu_folder / MENU_ENTRY, entry)

    def _call(self, *arguments: str) -> str:
        scope = ["--user"] if self.scope == "user" else []
        return call(self.systemctl or Path(), *scope, "--no-pager", *arguments)

    def _check_program(self) -> None:
        """Raise `ServiceError` if the service could not start the program."""
        check_program(self.program, self.home)
        check_program(self.template, self.home)
        if not _UNSTARTABLE.isdisjoint(str(self.program)):
            msg = f"Install the program elsewhere: systemd cannot start {self.program}."
            raise ServiceError(msg)
        package = Path(crdt.__file__).parent
        for path in (self.program, package, Path(sys.base_prefix)):
            if self.scope == "system" and not _is_seen_by_all(path.resolve()):
                raise ServiceError(
                    f"{path} cannot be read by the service's own account. Install the "
                    "program where everybody may read it, such as in /opt/fractality."
                )


def _is_seen_by_all(path: Path) -> bool:
    if any(path.is_relative_to(folder) for folder in _HIDDEN):
        return False
    return all(each.stat().st_mode & stat.S_IXOTH for each in (path, *path.parents))


def _writable_place(folder: Path) -> Path:
    """Return a folder's writable path in the sandbox: on another disk, its mount point.

    systemd bind-mounts each such path. Below a mount point, that would keep a stick in
    use after it was unmounted, and hide the next one.
    """
    above = (folder, *folder.parents[:-1])
    mounted = next((each for each in above if os.path.ismount(each)), None)
    return mounted or next((each for each in above if each.exists()), folder)
