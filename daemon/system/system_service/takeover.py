"""Lets a packaged program take a home over from another installation, such as uv's.

Rule: nothing is taken from a newer version. The home and its key are not touched.
"""

import re
import sys
from contextlib import suppress
from pathlib import Path
from typing import Final

from daemon.client import (
    AnswerError,
    DaemonAbsentError,
    ProblemError,
    connect,
    default_home,
)
from daemon.system.system_service.launching import stop_daemon
from daemon.system.system_service.login_start import LoginStart
from daemon.system.system_service.service import usable_service

_PROGRAM: Final = re.compile(r'^(?:ExecStart=:?|Exec=)?"(.+?)" ', re.MULTILINE)
"""The program in a unit, autostart entry or registry value. macOS has no package."""
_METADATA: Final = (
    "../lib/python*/site-packages/fractality-*.dist-info",
    "../Lib/site-packages/fractality-*.dist-info",
    "Lib/site-packages/fractality-*.dist-info",
)
"""Paths of package metadata, relative to the folder of an installation's program."""
_PACKAGE_ENTRY: Final = Path("/usr/share/applications/fractality-app.desktop")


def take_over(home: Path) -> None:
    """Point the service and the menu entry to this program; stop the former daemon."""
    running = _running_version(home)
    if running and running > _own_version():
        return
    service = usable_service(home)
    if service is not None and _is_superseded(service.read() or ""):
        definition, is_on = service.define(()), service.state().starts_itself
        stop_daemon(home)
        service.write(definition)
        service.set_autostart(is_on=is_on)
        if not isinstance(service, LoginStart):  # the installer replaced that shortcut
            is_duplicate = _PACKAGE_ENTRY.exists() and home == default_home()
            service.set_menu_entry(is_there=not is_duplicate)
    elif running and running < _own_version():
        stop_daemon(home)


def _is_superseded(definition: str) -> bool:
    """Whether a service runs another installation, which is gone or not newer."""
    found = _PROGRAM.search(definition)
    if found is None:
        return False
    program = Path(found[1].replace("%%", "%"))
    if not program.exists():
        return True
    if program.parent.resolve().is_relative_to(Path(sys.prefix).resolve()):
        return False
    names = [path.name for each in _METADATA for path in program.parent.glob(each)]
    return bool(names) and max(map(_numbers, names)) <= _own_version()


def _running_version(home: Path) -> tuple[int, ...] | None:
    with suppress(DaemonAbsentError, AnswerError, ProblemError):
        return _numbers(connect(home).get("/v1/status")["version"])
    return None


def _own_version() -> tuple[int, ...]:
    from daemon.core.version import VERSION  # slow, and rarely needed

    return _numbers(VERSION)


def _numbers(version: str) -> tuple[int, ...]:
    return tuple(map(int, re.findall(r"\d+", version)[:3]))
