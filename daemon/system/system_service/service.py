"""Installs, removes and shows the daemon's service, by the manager of this system.

Rules of this file:

1. A service is installed when its definition exists and it has started. If it does not
   start, the previous definition and service are restored.
2. A definition belongs to one home; that of another home is never changed.
3. Removing the service changes no data in the home.
"""

import os
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Final

from crdt.errors import ConflictError, InvalidError, NotFoundError
from daemon.client import default_home
from daemon.core.home.home import has_store
from daemon.system.system_service.launchd import Launchd
from daemon.system.system_service.login_start import LoginStart
from daemon.system.system_service.manager import (
    Scope,
    ServiceError,
    ServiceManager,
    is_packaged,
)
from daemon.system.system_service.systemd import Systemd
from daemon.system.system_service.xdg_autostart import XdgAutostart
from fractality_client import platform


def _linux_manager(home: Path, environment: Mapping[str, str]) -> ServiceManager:
    systemd = Systemd.of("user", home, environment)
    autostart = XdgAutostart.instead_of(systemd)
    return autostart if is_installed(autostart) else systemd


_MANAGERS: Final[Mapping[str, Callable[[Path, Mapping[str, str]], ServiceManager]]] = {
    "linux": _linux_manager,
    "macos": Launchd.of,
    "windows": LoginStart.of,
}


def this_manager(
    scope: Scope, home: Path, environment: Mapping[str, str] = os.environ
) -> ServiceManager:
    """Return the manager of this system for the service of `home`."""
    if scope == "user":
        return _MANAGERS[platform.NAME](home, environment)
    if _MANAGERS[platform.NAME] is not _linux_manager:
        raise InvalidError("--system", "needs Linux; leave it out")
    return Systemd.of(scope, home, environment)


def install(manager: ServiceManager, folders: Iterable[Path] = ()) -> str:
    """Install and start the service, or restart it; return a report.

    `folders` stay writable if it has a sandbox. Raises `ServiceError`, `ConflictError`
    if the service runs another home, or `InvalidError` for a home that it cannot use.
    """
    manager.check(is_change=True)
    previous = _installed(manager)
    definition = manager.define(folders)
    if not has_store(manager.home):
        option = "" if manager.home == default_home() else f' --home "{manager.home}"'
        raise ServiceError(
            f"There is no device in {manager.home} yet, so nothing was installed."
            f" Create one: fractality{option} init (or join, restore or recover). Then"
            " install the service."
        )
    try:
        manager.write(definition)
        manager.start()
    except ServiceError as error:
        cause = _last_words(manager) or str(error)
        _roll_back(manager, previous)
        before = (
            "Nothing was installed"
            if previous is None
            else "The previous service was restored"
        )
        msg = f"The service did not start: {cause} {before}; see {manager.log}."
        raise ServiceError(msg) from None
    except BaseException:
        _roll_back(manager, previous)
        raise
    if not is_packaged():
        manager.set_menu_entry(is_there=True)
    done = f"Installed {manager.place}, and started it."
    return "\n".join(filter(None, (done, _last_words(manager), manager.advice)))


def remove(manager: ServiceManager) -> str:
    """Stop and remove the service; return a report. Raises what `status` does."""
    _check_installed(manager)
    manager.check(is_change=True)
    manager.stop()
    manager.write(None)
    if not is_packaged():
        manager.set_menu_entry(is_there=False)
    return f"Removed {manager.place}.\nThe data in {manager.home} is kept."


def status(manager: ServiceManager) -> str:
    """Return a report on the service.

    Raises `NotFoundError` if there is none, `ConflictError` if it runs another home, or
    `ServiceError`.
    """
    _check_installed(manager)
    manager.check(is_change=False)
    found = manager.state()
    return "\n".join(
        [
            f"{found.state}{found.text and ': '}{found.text}",
            f"restarts: {found.restarts}",
            f"starts by itself: {'yes' if found.starts_itself else 'no'}",
            f"unit: {manager.place}",
            f"home: {manager.home}",
            f"log: {manager.log}",
        ]
    )


def is_installed(manager: ServiceManager) -> bool:
    """Whether there is a service, and it runs the manager's home."""
    definition = manager.read()
    return definition is not None and manager.is_ours(definition)


def usable_service(home: Path) -> ServiceManager | None:
    """Return the manager of the home's user service, if it has one that responds."""
    manager = this_manager("user", home)
    return manager if is_installed(manager) and _responds(manager) else None


def starts_at_login(home: Path) -> bool:
    """Whether the user's next login starts the daemon of `home`."""
    manager = usable_service(home)
    return manager is not None and manager.state().starts_itself


def set_start_at_login(manager: ServiceManager, *, is_on: bool) -> None:
    """Turn the start at login on or off, without starting or stopping a daemon.

    Raises the errors of `install`.
    """
    if isinstance(manager, Systemd) and not _responds(manager):
        manager = XdgAutostart.instead_of(manager)
    if is_on and _installed(manager) is None:
        manager.write(manager.define(()))
        if not is_packaged():
            manager.set_menu_entry(is_there=True)
    if is_installed(manager):
        manager.set_autostart(is_on=is_on)


def _responds(manager: ServiceManager) -> bool:
    with suppress(ServiceError):
        manager.check(is_change=False)
        return True
    return False


def _installed(manager: ServiceManager) -> str | None:
    definition = manager.read()
    if definition is not None and not manager.is_ours(definition):
        msg = (
            f"{manager.place} belongs to another home: run `service remove` for that"
            " home first."
        )
        raise ConflictError(msg)
    return definition


def _check_installed(manager: ServiceManager) -> None:
    if _installed(manager) is None:
        raise NotFoundError(f"There is no service: {manager.place} does not exist.")


def _roll_back(manager: ServiceManager, previous: str | None) -> None:
    """Restore the previous definition and its service, or remove the new ones."""
    # The caller reports the first failure, so later ones are suppressed.
    if previous is None:
        with suppress(ServiceError):
            manager.stop()
    with suppress(ServiceError):
        manager.write(previous)
        if previous is not None:
            manager.start()


def _last_words(manager: ServiceManager) -> str:
    with suppress(ServiceError):
        return manager.state().text
    return ""
