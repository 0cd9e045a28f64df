"""Keeps the daemon running, and keeps its log, where no systemd does that.

launchd neither bounds a log nor gives up, and a program that Windows starts at login
has nobody who looks after it. The limits are those of the systemd units.

Rule: the supervisor holds the lock of its state file as long as it lives.
"""

import asyncio
import logging
import os
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import closing, suppress
from functools import partial
from logging.handlers import RotatingFileHandler
from pathlib import Path
from threading import Thread
from typing import Final

import msgspec

from crdt.errors import ConflictError, NotFoundError
from daemon.core.home.home import has_store
from daemon.system.system_service.manager import (
    MAX_SECONDS,
    ServiceError,
    ServiceState,
    wait_until,
)
from daemon.system.system_service.notify import (
    READY,
    SUPERVISOR_MARK,
    SUPERVISOR_VARIABLE,
)
from fractality_client import platform

LOG_NAME: Final = "service.log"
STATE_NAME: Final = "service.json"
_LOG_BYTES: Final = 1 << 20
_STATE_BYTES: Final = 4096
_STOP_SECONDS: Final = 15
_PAUSE_SECONDS: Final = 2
_STARTS, _WITHIN_SECONDS = 5, 300
_LASTING: Final = (2, 4)
"""Exit statuses that no restart fixes: wrong usage, and a refused home."""
_STARTING: Final = "activating (start)"
_RUNNING: Final = "active (running)"
_PAUSING: Final = "activating (auto-restart)"
_FAILED: Final = "failed (failed)"


class _StateFile(msgspec.Struct):
    """The content of the state file."""

    pid: int = 0
    """The supervisor's process id; 0 if none is running."""
    state: str = ServiceState().state
    text: str = ""
    restarts: int = 0


def keep(home: Path) -> None:
    """Run the daemon of `home` until it is stopped, or has failed too often."""
    if not has_store(home):
        raise NotFoundError(f"There is no device in {home}: fractality init")
    _supervise(home)


def _supervise(home: Path) -> None:
    os.umask(0o077)
    file = platform.open_file(home / STATE_NAME, os.O_RDWR | os.O_CREAT)
    try:
        # A reader of the state also takes the lock briefly.
        if not wait_until(lambda: _has_locked(file), 1):
            raise ConflictError(f"The service of {home} is already running.")
        log = RotatingFileHandler(home / LOG_NAME, "a", _LOG_BYTES, 1, "utf-8")
        with closing(log):
            log.setFormatter(logging.Formatter("%(asctime)s %(message)s"))
            platform.make_private(home / LOG_NAME)  # launchd may have made it
            asyncio.run(_Supervisor(home, file, log).run())
    finally:
        os.close(file)


def supervisor_state(home: Path, *, starts_itself: bool) -> ServiceState:
    """Return the state of a home's supervisor."""
    found = _read(home)
    return ServiceState(found.state, found.text, found.restarts, starts_itself)


def start_supervisor(home: Path, launch: Callable[[], object]) -> None:
    """Start a supervisor by `launch`, wait until ready, or raise `ServiceError`."""
    (home / STATE_NAME).unlink(missing_ok=True)
    launch()
    wait_until(lambda: _read(home) != _StateFile(), 60)
    while not wait_until(lambda: _read(home).state != _STARTING, MAX_SECONDS):
        if not _read(home).text:  # an upgrade takes as long as it takes
            break
    if _read(home).state != _RUNNING:
        raise ServiceError("The daemon did not become ready.")


def start_detached(home: Path) -> None:
    """Start a supervisor that outlives this process, as `start_supervisor` does.

    Unlike a service, it accepts a home without a device, for the welcome screen.
    """
    launch = partial(
        subprocess.Popen,
        [sys.executable, "-P", "-m", __name__, str(home)],
        cwd=Path.home() if Path.home().is_dir() else home,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        **platform.DETACHED,
    )
    start_supervisor(home, launch)


def supervisor_pid(home: Path) -> int:
    """Return the process id of the home's supervisor, 0 if none lives."""
    return _read(home).pid


def stop_supervisor(home: Path) -> None:
    """Stop the supervisor and its daemon gracefully, or raise `ServiceError`."""
    if pid := _read(home).pid:
        with suppress(OSError):  # it has just ended
            platform.ask_to_stop(pid)
    if not wait_until(lambda: not _read(home).pid, 2 * _STOP_SECONDS):
        raise ServiceError(f"The service's process {pid} did not exit.")


class _Supervisor:
    def __init__(self, home: Path, file: int, log: logging.Handler) -> None:
        self._home, self._file, self._log = home, file, log
        self._kept = _StateFile(os.getpid())
        self._daemon = 0
        """The ready daemon's pid; on Windows it is not the process that we started."""

    async def run(self) -> None:
        stop, starts = asyncio.Event(), []
        with platform.stop_requests(stop.set):
            stopped = asyncio.create_task(stop.wait())
            while not stop.is_set():
                starts.append(time.monotonic())
                self._set(state=_STARTING, text="", restarts=len(starts) - 1)
                status = await self._run_daemon(stopped)
                self._write(f"The daemon exited with status {status}.")
                if status == 0 or stop.is_set():
                    break
                lately = sum(time.monotonic() - at < _WITHIN_SECONDS for at in starts)
                if status in _LASTING or lately >= _STARTS:
                    self._set(state=_FAILED)
                    return
                self._set(state=_PAUSING)
                await asyncio.wait([stopped], timeout=_PAUSE_SECONDS)
            self._set(state=_StateFile().state, text="")

    async def _run_daemon(self, stopped: asyncio.Task[bool]) -> int:
        self._daemon = 0
        process = subprocess.Popen(  # noqa: S603, ASYNC220  # this program
            [sys.executable, "-P", "-m", "fractality", f"--home={self._home}", "run"],
            stdin=subprocess.PIPE,  # Windows takes its null device for a terminal
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            env=os.environ | {SUPERVISOR_VARIABLE: "1", "PYTHONIOENCODING": "utf-8"},
        )
        hearing = Thread(target=self._hear, args=(process,), daemon=True)
        hearing.start()
        ended = asyncio.create_task(asyncio.to_thread(process.wait))
        await asyncio.wait([ended, stopped], return_when=asyncio.FIRST_COMPLETED)
        if self._daemon and not ended.done():
            with suppress(OSError):
                platform.ask_to_stop(self._daemon)
                await asyncio.wait([ended], timeout=_STOP_SECONDS)
        process.kill()
        await asyncio.to_thread(hearing.join, 1)  # its children may hold the pipe
        return await ended

    def _hear(self, process: subprocess.Popen[bytes]) -> None:
        with process:  # closes its pipes
            while process.stdout and (read := process.stdout.readline(_STATE_BYTES)):
                self._take(read.decode(errors="replace"))

    def _take(self, read: str) -> None:
        line, _, told = read.partition(SUPERVISOR_MARK)
        if line.strip():
            self._write(line.rstrip())
        match told.rstrip().partition("="):
            case "STATUS", _, text:
                self._set(text=text[: _STATE_BYTES // 8])
            case "MAINPID", _, pid:
                self._daemon = int(pid)
            case _ if told.rstrip() == READY:
                self._set(state=_RUNNING)

    def _write(self, line: str) -> None:
        self._log.handle(logging.makeLogRecord({"msg": line}))

    def _set(self, **changes: object) -> None:
        self._kept = msgspec.structs.replace(self._kept, **changes)
        # In place and of one size: Windows does not replace a file that is open.
        content = msgspec.json.encode(self._kept).ljust(_STATE_BYTES)
        with suppress(OSError):  # a full disk must not end the daemon
            platform.write_at(self._file, content, 0)


def _read(home: Path) -> _StateFile:
    try:
        file = platform.open_file(home / STATE_NAME, os.O_RDONLY)
    except FileNotFoundError:
        return _StateFile()
    try:
        lives = not _has_locked(file)
        found = msgspec.json.decode(
            platform.read_at(file, _STATE_BYTES, 0), type=_StateFile
        )
    except msgspec.DecodeError:  # it has not written yet
        return _StateFile()
    finally:
        os.close(file)
    if lives:
        return found
    is_failed = found.state == _FAILED
    return (
        _StateFile(0, _FAILED, found.text, found.restarts)
        if is_failed
        else _StateFile()
    )


def _has_locked(file: int) -> bool:
    with suppress(BlockingIOError):
        platform.lock(file)
        return True
    return False


if __name__ == "__main__":  # for `start_detached`: the command line loads slowly
    _supervise(Path(sys.argv[1]))
