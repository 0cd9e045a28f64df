"""Starts the daemon of a home in the background, and stops it, however it was started.

Rule: a caller holds `launch_lock`, so two clicks start one daemon.
"""

import json
import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Final

from crdt.errors import StoreInUseError
from daemon.client import AnswerError, DaemonAbsentError, connect
from daemon.core.home.home import RUN_NAME, has_store, locked, make_private
from daemon.system.system_service.manager import (
    ServiceError,
    ServiceManager,
    ServiceState,
    wait_until,
)
from daemon.system.system_service.service import usable_service
from daemon.system.system_service.supervisor import (
    LOG_NAME,
    start_detached,
    stop_supervisor,
    supervisor_pid,
    supervisor_state,
)
from daemon.system.system_service.systemd import Systemd
from fractality_client import platform

_LOCK_NAME: Final = "launch.lock"
_WAIT_SECONDS: Final = 60
_EXIT_SECONDS: Final = 10


@contextmanager
def launch_lock(home: Path) -> Iterator[None]:
    """Take turns with other commands that start or stop the daemon."""
    make_private(home)
    file = platform.open_file(home / _LOCK_NAME, os.O_RDWR | os.O_CREAT)
    try:
        platform.lock(file, wait=True)
        yield
    finally:
        os.close(file)


def is_serving(home: Path) -> bool:
    """Whether a daemon answers, if only with the welcome or unlock screen."""
    with suppress(DaemonAbsentError, AnswerError):
        connect(home).get("/v1/setup")
        return True
    return False


def start_daemon(home: Path) -> None:
    """Return once a daemon serves the home, or raise `ServiceError` with the cause."""
    if is_serving(home):
        return
    service = usable_service(home) if has_store(home) else None
    if _is_busy(home):  # a daemon is starting or stopping
        _settle(home)
    if not _is_busy(home):
        _launch(home, service)
        _settle(home)  # it may wait for the keyring
    if not is_serving(home):
        raise _failure(home, service, "It does not answer.")


def stop_daemon(home: Path) -> bool:
    """Stop the daemon and its supervisor, and wait; return whether one was running."""
    processes = [supervisor_pid(home), _daemon_pid(home)]
    was_running = _halt(home, usable_service(home))
    _settle(home)
    if pid := _daemon_pid(home):  # it runs in a terminal
        processes.append(pid)
        with suppress(OSError):  # it has just ended
            platform.ask_to_stop(pid)
        wait_until(lambda: not _is_busy(home), _WAIT_SECONDS)
    if _is_busy(home):
        raise ServiceError(f"A process still uses {home}. End it where it was started.")
    ended = [pid for pid in processes if pid]
    # A timeout is no failure: a process counts as alive until its parent reaps it.
    wait_until(lambda: not any(map(platform.is_alive, ended)), _EXIT_SECONDS)
    return was_running or bool(ended)


def _launch(home: Path, service: ServiceManager | None) -> None:
    try:
        if service is None:
            start_detached(home)
        else:
            service.launch()
    except ServiceError as error:
        failure = _failure(home, service, str(error))
        if "auto-restart" in _state(home, service).state:
            _halt(home, service)  # the next click starts afresh
        raise failure from None


def _halt(home: Path, service: ServiceManager | None) -> bool:
    """Stop the supervisor and the systemd unit; return whether the unit was running."""
    stop_supervisor(home)
    return isinstance(service, Systemd) and service.halt()


def _state(home: Path, service: ServiceManager | None) -> ServiceState:
    return service.state() if service else supervisor_state(home, starts_itself=False)


def _failure(home: Path, service: ServiceManager | None, fallback: str) -> ServiceError:
    cause = _state(home, service).text or fallback
    return ServiceError(f"{cause} Log: {service.log if service else home / LOG_NAME}")


def _settle(home: Path) -> None:
    wait_until(lambda: is_serving(home) or not _is_busy(home), _WAIT_SECONDS)


def _is_busy(home: Path) -> bool:
    if supervisor_pid(home):
        return True
    with suppress(StoreInUseError), locked(home):
        return False
    return True


def _daemon_pid(home: Path) -> int:
    """Return the daemon's pid, or 0 unless it answers: a stale pid may be reused."""
    with suppress(FileNotFoundError):
        if is_serving(home):
            return int(json.loads((home / RUN_NAME).read_bytes())["pid"])
    return 0
