"""The service on a Linux desktop without systemd: the login starts the `supervisor`.

Specification: freedesktop.org, Desktop Application Autostart Specification 0.5.
"""

from collections.abc import Iterable
from pathlib import Path
from typing import Final, Self

import msgspec

from daemon.system.system_service.manager import (
    ServiceState,
    check_program,
    read_file,
    write_file,
)
from daemon.system.system_service.menu_entry import (
    MENU_ENTRY,
    desktop_entry,
    exec_line,
    menu_entry,
)
from daemon.system.system_service.supervisor import (
    LOG_NAME,
    start_detached,
    stop_supervisor,
    supervisor_state,
)
from daemon.system.system_service.systemd import Systemd

_TURNED_OFF: Final = frozenset({"Hidden=true", "X-GNOME-Autostart-enabled=false"})
"""The lines by which a desktop's settings disable an autostart entry."""


class XdgAutostart(msgspec.Struct, frozen=True):
    """The `ServiceManager` for Linux without systemd, which uses an autostart entry."""

    home: Path
    program: Path
    place: str
    menu_folder: Path
    advice: str = "It starts when you log in to your desktop."

    @classmethod
    def instead_of(cls, systemd: Systemd) -> Self:
        """Return the manager for the same user, program and home as a user unit."""
        entry = systemd.unit.parents[2] / "autostart" / MENU_ENTRY
        return cls(systemd.home, systemd.program, str(entry), systemd.menu_folder)

    @property
    def log(self) -> str:
        return str(self.home / LOG_NAME)

    def check(self, *, is_change: bool) -> None:
        pass

    def define(self, folders: Iterable[Path]) -> str:
        check_program(self.program, self.home)
        return desktop_entry(self.program, self.home, "service", "run")

    def is_ours(self, definition: str) -> bool:
        return exec_line("--home", str(self.home)) in definition

    def read(self) -> str | None:
        return read_file(Path(self.place))

    def write(self, definition: str | None) -> None:
        write_file(Path(self.place), definition)

    def start(self) -> None:
        self.stop()
        self.launch()

    def launch(self) -> None:
        start_detached(self.home)

    def set_autostart(self, *, is_on: bool) -> None:
        self.write(self.define(()) if is_on else None)

    def stop(self) -> None:
        stop_supervisor(self.home)

    def state(self) -> ServiceState:
        is_on = _TURNED_OFF.isdisjoint((self.read() or "").splitlines())
        return supervisor_state(self.home, starts_itself=is_on)

    def set_menu_entry(self, *, is_there: bool) -> None:
        entry = menu_entry(self.program, self.home) if is_there else None
        write_file(self.menu_folder / MENU_ENTRY, entry)
