"""The service on Windows: the person's login starts the `supervisor`, without a window.

A service of Windows would need an administrator, and would not have the person's
credential store. Specification: Microsoft, "Run and RunOnce Registry Keys".
"""

import os
import struct
import subprocess
import sys
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Final, Protocol, Self

import msgspec

from daemon.system.system_service.manager import (
    ServiceError,
    ServiceState,
    check_program,
)
from daemon.system.system_service.menu_entry import set_icon
from daemon.system.system_service.supervisor import (
    LOG_NAME,
    start_supervisor,
    stop_supervisor,
    supervisor_state,
)
from fractality_client.platform.windows_home import is_store_python

_NAME: Final = "Fractality"
_RUN: Final = r"Software\Microsoft\Windows\CurrentVersion\Run"
_APPROVED: Final = (
    r"Software\Microsoft\Windows\CurrentVersion\Explorer\StartupApproved\Run"
)
"""The registry key in which Windows disables a login entry, by an odd first byte."""
_MAX_CHARACTERS: Final = 260
_CONSOLE: Final = (
    "This pythonw.exe opens a console window at each login, and closing it ends the"
    " daemon. Update uv to 0.12.4 or newer, and install Fractality again."
)
_NO_MENU_ENTRY: Final = (
    "With the Python from the Microsoft Store, the Start menu may not show the entry."
    " Use 'fractality open'."
)
_CONSOLE_SUBSYSTEM: Final = 3


class WindowsShell(Protocol):
    """The interface of `platform.windows_shell`."""

    def read_value(self, key: str, name: str) -> object: ...
    def write_value(self, key: str, name: str, text: str | None) -> None: ...
    def write_shortcut(
        self, file: Path, program: Path, arguments: str, icon: Path
    ) -> None: ...
    def launch(self, command: str, environment: Mapping[str, str]) -> None: ...


class LoginStart(msgspec.Struct, frozen=True):
    """The `ServiceManager` for Windows, which uses a registry entry for the login."""

    home: Path
    python: Path
    """The Python executable that opens no console."""
    menu_folder: Path
    shell: WindowsShell
    place: str = rf"HKEY_CURRENT_USER\{_RUN}\{_NAME}"

    @classmethod
    def of(cls, home: Path, environment: Mapping[str, str]) -> Self:
        """Return the manager for `home`, with this machine's paths."""
        from fractality_client.platform import windows_shell

        roaming = environment.get("APPDATA") or Path.home() / "AppData" / "Roaming"
        menu = Path(roaming, "Microsoft", "Windows", "Start Menu", "Programs")
        python = Path(sys.executable).with_name("pythonw.exe")
        return cls(home, python, menu, windows_shell)

    @property
    def log(self) -> str:
        return str(self.home / LOG_NAME)

    @property
    def advice(self) -> str:
        lines = ["It runs while you are logged in."]
        if _opens_console(self.python):
            lines.append(_CONSOLE)
        if is_store_python():
            lines.append(_NO_MENU_ENTRY)
        return "\n".join(lines)

    def check(self, *, is_change: bool) -> None:
        pass

    def define(self, folders: Iterable[Path]) -> str:
        check_program(self.python, self.home)
        command = f'"{self.python}" {self._arguments("service", "run")}'
        if len(command) > _MAX_CHARACTERS:
            raise ServiceError(
                f"Windows cannot run a command longer than {_MAX_CHARACTERS}"
                f" characters at login. Choose shorter paths: {command}"
            )
        return command

    def is_ours(self, definition: str) -> bool:
        ours = " " + self._arguments("service", "run")
        return definition.lower().endswith(ours.lower())

    def read(self) -> str | None:
        found = self.shell.read_value(_RUN, _NAME)
        return None if found is None else str(found)

    def write(self, definition: str | None) -> None:
        self.shell.write_value(_RUN, _NAME, definition)
        self.shell.write_value(_APPROVED, _NAME, None)

    def start(self) -> None:
        self.stop()
        # At the next login it will not have the settings of this terminal either.
        variables = {
            name: value
            for name, value in os.environ.items()
            if not name.startswith("FRACTALITY_")
        }
        start_supervisor(
            self.home, lambda: self.shell.launch(self.read() or "", variables)
        )

    def launch(self) -> None:
        self.start()

    def set_autostart(self, *, is_on: bool) -> None:
        self.write(self.read() if is_on else None)

    def stop(self) -> None:
        stop_supervisor(self.home)

    def state(self) -> ServiceState:
        switch = self.shell.read_value(_APPROVED, _NAME)
        is_off = isinstance(switch, bytes) and int.from_bytes(switch[:1]) % 2 == 1
        return supervisor_state(self.home, starts_itself=not is_off)

    def set_menu_entry(self, *, is_there: bool) -> None:
        file = self.menu_folder / f"{_NAME}.lnk"
        file.unlink(missing_ok=True)
        icon = self.home / "icon.ico"
        set_icon(icon, is_there=is_there)
        if is_there:
            self.menu_folder.mkdir(parents=True, exist_ok=True)
            arguments = self._arguments("open", "--start")
            self.shell.write_shortcut(file, self.python, arguments, icon)

    def _arguments(self, *words: str) -> str:
        program = ["-P", "-m", "fractality", "--home", str(self.home)]
        return subprocess.list2cmdline([*program, *words])


def _opens_console(program: Path) -> bool:
    """Whether a program is marked for the console. See Microsoft, "PE Format"."""
    with suppress(OSError, struct.error):
        content = program.read_bytes()
        (start,) = struct.unpack_from("<I", content, 0x3C)
        signature, subsystem = struct.unpack_from("<4s88xH", content, start)
        return bool(signature == b"PE\0\0" and subsystem == _CONSOLE_SUBSYSTEM)
    return False
