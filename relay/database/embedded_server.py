"""Runs the relay's own PostgreSQL server, as long as the relay runs.

The folder of the server holds `data`, `socket`, the password and the log; there is no
other way to the server. If root starts the relay, the server owns only the first two:
if it is taken over by somebody, it cannot make root write elsewhere (by links).

Two locks (flock) say who uses the folder. The relay holds `relay.lock`. The server
inherits `server.lock`: as long as that is taken, a process of the server lives, even if
the relay that started it was killed.
"""

import asyncio
import logging
import os
import re
import secrets
import shutil
import signal
import subprocess
from contextlib import AsyncExitStack, suppress
from pathlib import Path
from typing import Final
from urllib.parse import quote

from crdt.errors import StoreError, StoreInUseError
from crdt.store.private_files import write_private
from fractality_client import platform
from relay.database.server_programs import can_reach, server_account, server_programs

_log: Final = logging.getLogger(__name__)

USER: Final = "relay"
_SOCKET: Final = ".s.PGSQL.5432"
_MAX_SOCKET_BYTES: Final = 103
"""The limit for a Unix socket path on macOS; Linux allows a few more bytes."""
RESERVE_BYTES: Final = 256 * 1024 * 1024
"""Disk space to leave free, which is more than one transaction needs.

If its disk were really full, PostgreSQL would end, and could not even be read.
"""
_POLL_SECONDS: Final = 0.02
_STOP_SECONDS: Final = 60.0
_PAUSE_SECONDS: Final = 0.1
_MAX_PAUSE_SECONDS: Final = 30.0
_ENVIRONMENT: Final = {"PATH": os.defpath, "LC_ALL": "C"}
_SETTINGS: Final = {
    "listen_addresses": "",
    "max_connections": "64",
    "max_wal_size": "256MB",
    "log_error_verbosity": "terse",  # details would name rows
    "log_min_error_statement": "panic",
    "log_checkpoints": "off",
}


class EmbeddedServer:
    """A PostgreSQL server in a folder; `async with` gives its address (DSN)."""

    def __init__(
        self,
        folder: Path,
        programs: Path | None = None,
        reserve_bytes: int = RESERVE_BYTES,
    ) -> None:
        """Use `folder` exclusively, and create it if it is missing.

        `programs` is the directory of PostgreSQL's binaries; with None they are
        searched.
        """
        self._given_programs = programs
        self._reserve_bytes = reserve_bytes
        self._folder = folder.absolute()
        self._data = self._folder / "data"
        self._sockets = self._folder / "socket"
        self._stack = AsyncExitStack()

    async def __aenter__(self) -> str:
        """Start the server and wait until it answers; return its address.

        The address contains the password. Raises `StoreInUseError` if another relay
        uses the folder, and `StoreError` if the server cannot run.
        """
        async with AsyncExitStack() as stack:
            await asyncio.to_thread(self._prepare, stack)
            self._process = await self._start()
            stack.push_async_callback(self._stop)
            tasks = await stack.enter_async_context(asyncio.TaskGroup())
            stack.callback(tasks.create_task(self._keep_running()).cancel)
            self._stack = stack.pop_all()
        return self.address()

    def address(self) -> str:
        """Return the address of the server, whichever process has started it."""
        password = (self._folder / "password").read_text()
        host = quote(str(self._sockets), safe="")
        return f"postgresql://{USER}:{password}@/postgres?host={host}"

    async def __aexit__(self, *error: object) -> None:
        """Stop the server; everything is on the disk then."""
        await self._stack.aclose()

    def has_room(self) -> bool:
        """Whether the disk has room for more than the reserve."""
        return shutil.disk_usage(self._folder).free > self._reserve_bytes

    def _prepare(self, stack: AsyncExitStack) -> None:
        """Lock and check the folder, and create the database if there is none."""
        if len(os.fsencode(self._sockets / _SOCKET)) > _MAX_SOCKET_BYTES:
            message = f"The path {self._folder} is too long: choose a shorter one."
            raise StoreError(message)
        self._account = server_account()
        self._folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        if self._account.is_other:
            self._folder.chmod(0o711)
        self._make_folder(self._sockets)
        if not can_reach(self._sockets, self._account):
            message = (
                f"The relay runs as root, but PostgreSQL cannot, and {self._folder} is"
                " closed to other accounts. Choose a folder like"
                " /var/lib/fractality-relay, or start the relay as another user."
            )
            raise StoreError(message)
        lock = _locked(self._folder / "relay.lock")
        if lock is None:
            message = (
                f"Another relay uses {self._folder}. Nothing was changed: stop the"
                " other one, or give this one a folder of its own."
            )
            raise StoreInUseError(message)
        stack.callback(os.close, lock)
        self._programs = server_programs(
            self._folder, self._account, self._given_programs
        )
        if not self._data.exists():
            self._make_database()

    def _make_database(self) -> None:
        """Make an empty database; a crash leaves it whole or absent."""
        unfinished = self._folder / "data.unfinished"
        shutil.rmtree(unfinished, ignore_errors=True)
        self._make_folder(unfinished)
        password = self._folder / "password"
        write_private(password, secrets.token_urlsafe(32).encode())
        self._account.own(password)
        made = subprocess.run(  # noqa: S603  # our own arguments to our own program
            [
                self._programs / "initdb",
                *("--pgdata", unfinished, "--pwfile", password, "--username", USER),
                *("--auth=scram-sha-256", "--encoding=UTF8", "--locale=C"),
                "--data-checksums",
            ],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
            text=True,
            errors="replace",
            check=False,
            cwd=self._folder,
            env=_ENVIRONMENT,
            **self._account.options(),
        )
        if made.returncode != 0:
            raise _no_start(made.stderr)
        unfinished.rename(self._data)
        platform.flush_path(self._folder)

    async def _start(self) -> asyncio.subprocess.Process:
        """Start the server and return when it answers, however long it recovers.

        Raises `StoreError` if it ends instead.
        """
        lock = await self._end_leftover()
        log_path = self._folder / "server.log"
        with os.fdopen(lock), log_path.open("wb") as log:
            process = await asyncio.create_subprocess_exec(
                self._programs / "postgres",
                *("-D", self._data, "-k", self._sockets),
                *(f"--{name}={value}" for name, value in _SETTINGS.items()),
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                cwd=self._folder,
                env=_ENVIRONMENT,
                pass_fds=(lock,),
                start_new_session=True,  # Ctrl+C in a terminal is for the relay only
                **self._account.options(),
            )
        try:
            while process.returncode is None:
                if self._is_ready(process.pid):
                    return process
                await asyncio.sleep(_POLL_SECONDS)
        except BaseException:
            await _end(process)
            raise
        raise _no_start(log_path.read_text(errors="replace"))

    async def _end_leftover(self) -> int:
        """Stop a killed relay's leftover server; return the locked `server.lock`.

        Once its processes are gone, PostgreSQL's own lock files are stale: their
        process ids may be dead or reused.
        """
        if (lock := self._server_lock()) is None:
            _log.warning(
                "Processes of the previous database server are still running;"
                " stopping them."
            )
            stopping = await asyncio.create_subprocess_exec(
                self._programs / "pg_ctl",
                *("stop", "--mode=fast", "--no-wait", "--silent", "-D", self._data),
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
                stderr=subprocess.DEVNULL,  # it may have ended by itself
                cwd=self._folder,
                env=_ENVIRONMENT,
                **self._account.options(),
            )
            await stopping.wait()
        while lock is None:
            await asyncio.sleep(_POLL_SECONDS)
            lock = self._server_lock()
        (self._data / "postmaster.pid").unlink(missing_ok=True)
        (self._sockets / f"{_SOCKET}.lock").unlink(missing_ok=True)
        return lock

    def _server_lock(self) -> int | None:
        return _locked(self._folder / "server.lock")

    def _make_folder(self, folder: Path) -> None:
        """Make a folder that only the server's account can open."""
        folder.mkdir(mode=0o700, exist_ok=True)
        self._account.own(folder)

    def _is_ready(self, process_id: int) -> bool:
        """Whether PostgreSQL's lock file reports the server as ready."""
        try:
            status = self._status()
        except FileNotFoundError:
            return False
        return status[:1] == [str(process_id)] and status[7:8] == ["ready"]

    def _status(self) -> list[str]:
        """Return the lines of the server's lock file: process id, …, state."""
        lines = (self._data / "postmaster.pid").read_text().splitlines()
        return [line.strip() for line in lines]

    async def _keep_running(self) -> None:
        """Start the server again whenever it ends."""
        clock = asyncio.get_running_loop().time
        pause = _PAUSE_SECONDS
        while True:
            started = clock()
            await self._process.wait()
            _log.warning("The relay's database server exited; restarting it.")
            if clock() - started > _MAX_PAUSE_SECONDS:
                pause = _PAUSE_SECONDS
            await asyncio.sleep(pause)
            pause = min(2 * pause, _MAX_PAUSE_SECONDS)
            try:
                self._process = await self._start()
            except (OSError, StoreError) as error:
                _log.error("%s", error)  # the message is sufficient

    async def _stop(self) -> None:
        await _end(self._process)


def _locked(path: Path) -> int | None:
    """Return an open file with an exclusive lock, None if another process has it."""
    descriptor = os.open(path, os.O_RDWR | os.O_CREAT, 0o600)
    try:
        platform.lock(descriptor)
    except BlockingIOError:
        os.close(descriptor)
        return None
    return descriptor


async def _end(process: asyncio.subprocess.Process) -> None:
    """Shut the server down cleanly, or forcibly after a minute.

    Unflushed changes are then recovered from its log at the next start.
    """
    with suppress(ProcessLookupError):
        process.send_signal(signal.SIGINT)
    try:
        async with asyncio.timeout(_STOP_SECONDS):
            await process.wait()
    except TimeoutError:
        process.send_signal(signal.SIGQUIT)
        await process.wait()


def _no_start(output: str) -> StoreError:
    """Return the error that quotes the last complaint of a program of PostgreSQL."""
    faults = re.findall(r"(?:FATAL|PANIC|error): +(.+)", output)
    complaint = (faults or output.splitlines() or ["it gives no reason"])[-1]
    return StoreError(
        f"The relay's database server does not start: {complaint.rstrip('.')}. Nothing"
        " was deleted. Is its disk full, or may it not write to its folder?"
    )
