"""The service on macOS: an agent of launchd, which runs the `supervisor`.

Specification: launchd.plist(5), launchctl(1).
"""

import plistlib
import re
import shlex
import sys
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Final, Self

import msgspec

from daemon.system.system_service.manager import (
    ServiceError,
    ServiceState,
    call,
    check_program,
    read_file,
    wait_until,
    write_file,
)
from daemon.system.system_service.menu_entry import set_icon
from daemon.system.system_service.supervisor import (
    LOG_NAME,
    start_detached,
    start_supervisor,
    stop_supervisor,
    supervisor_state,
)
from fractality_client import platform

LABEL: Final = "local.fractality"
_ADVICE: Final = (
    "It runs while you are logged in.\n"
    "macOS 15 and later may keep a service from the local network without asking. If"
    " 'fractality peers' no longer finds your devices at home, allow Python in System"
    " Settings > Privacy & Security > Local Network. If that does not help, use a"
    " relay, or remove the service and keep 'fractality run' open in Terminal.\n"
    "A service does not have Terminal's access to Documents, Desktop, Downloads and"
    " other disks. If 'fractality status' says that a folder may not be read, allow"
    " Python in System Settings > Privacy & Security > Files and Folders.\n"
    "When sync waits for your answer, a notification comes from Script Editor. Allow"
    " that app in System Settings > Notifications, and answer in Fractality.\n"
    "If a folder in iCloud or another cloud reports files that are only in the cloud,"
    " choose Keep Downloaded for it in the Finder."
)
_APPLICATION: Final = {
    "CFBundleExecutable": "open-page",
    "CFBundleIconFile": "icon.icns",
    "CFBundleIdentifier": f"{LABEL}.page",
    "CFBundleName": "Fractality",
    "CFBundlePackageType": "APPL",
    "LSArchitecturePriority": ["arm64", "x86_64"],  # else a script asks for Rosetta
    "LSUIElement": True,
}


class Launchd(msgspec.Struct, frozen=True):
    """The `ServiceManager` for macOS, which uses a launchd agent."""

    home: Path
    own_folder: Path
    """The user's home directory, which has Library and Applications."""
    program: Path
    launchctl: Path = Path("/bin/launchctl")
    advice: str = _ADVICE

    @classmethod
    def of(cls, home: Path, environment: Mapping[str, str]) -> Self:
        """Return the manager for `home`, with this machine's paths."""
        own_folder = Path(environment.get("HOME") or Path.home())
        return cls(home, own_folder, Path(sys.prefix, "bin", "fractality"))

    @property
    def place(self) -> str:
        return str(self.own_folder / "Library" / "LaunchAgents" / f"{LABEL}.plist")

    @property
    def log(self) -> str:
        return str(self.home / LOG_NAME)

    @property
    def _domain(self) -> str:
        return f"gui/{platform.user_id()}"

    def check(self, *, is_change: bool) -> None:
        try:
            call(self.launchctl, "print", self._domain)
        except ServiceError as error:
            advice = "Log in at the screen of this Mac, and try again without sudo."
            raise ServiceError(f"launchd is not responding: {error} {advice}") from None

    def define(self, folders: Iterable[Path]) -> str:
        check_program(self.program, self.home)
        agent = {
            "Label": LABEL,
            "ProgramArguments": self._command("service", "run"),
            "RunAtLoad": True,
            "KeepAlive": {"Crashed": True},  # the supervisor decides about the daemon
            "ExitTimeOut": 20,
            "MaterializeDatalessFiles": True,  # else files in iCloud cannot be read
            "ProcessType": "Interactive",  # others are throttled, but a person waits
            "StandardErrorPath": self.log,
            "Umask": 0o077,
        }
        return plistlib.dumps(agent).decode()

    def is_ours(self, definition: str) -> bool:
        with suppress(Exception):  # plistlib names no kinds of errors
            agent = plistlib.loads(definition.encode(errors="surrogateescape"))
            return str(self.home) in agent["ProgramArguments"]
        return False

    def read(self) -> str | None:
        return read_file(Path(self.place))

    def write(self, definition: str | None) -> None:
        write_file(Path(self.place), definition)

    def start(self) -> None:
        self.stop()
        call(self.launchctl, "enable", f"{self._domain}/{LABEL}")
        bootstrap = ("bootstrap", self._domain, self.place)
        start_supervisor(self.home, lambda: call(self.launchctl, *bootstrap))

    def launch(self) -> None:
        if self.state().starts_itself:
            self.start()
        else:  # launchd loads no disabled agent
            start_detached(self.home)

    def set_autostart(self, *, is_on: bool) -> None:
        switch = "enable" if is_on else "disable"
        call(self.launchctl, switch, f"{self._domain}/{LABEL}")

    def stop(self) -> None:
        stop_supervisor(self.home)
        if self._is_loaded():
            call(self.launchctl, "bootout", f"{self._domain}/{LABEL}")
        # It may return before launchd has let go; a bootstrap would fail then.
        if not wait_until(lambda: not self._is_loaded(), 30):
            raise ServiceError(f"launchd did not unload {LABEL}.")

    def state(self) -> ServiceState:
        switches = call(self.launchctl, "print-disabled", self._domain)
        is_off = re.search(rf'"{re.escape(LABEL)}" => (disabled|true)', switches)
        return supervisor_state(self.home, starts_itself=not is_off)

    def set_menu_entry(self, *, is_there: bool) -> None:
        contents = self.own_folder / "Applications" / "Fractality.app" / "Contents"
        script = f"#!/bin/sh\nexec {shlex.join(self._command('open', '--start'))}\n"
        about = plistlib.dumps(_APPLICATION).decode()
        write_file(contents / "MacOS/open-page", script if is_there else None, 0o755)
        write_file(contents / "Info.plist", about if is_there else None)
        icon = contents / "Resources" / "icon.icns"
        set_icon(icon, is_there=is_there)
        for folder in (contents / "MacOS", icon.parent, contents, contents.parent):
            with suppress(OSError):  # it is not empty
                folder.rmdir()

    def _command(self, *words: str) -> list[str]:
        return [str(self.program), "--home", str(self.home), *words]

    def _is_loaded(self) -> bool:
        with suppress(ServiceError):
            call(self.launchctl, "print", f"{self._domain}/{LABEL}")
            return True
        return False
