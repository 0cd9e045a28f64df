"""The program as a process of its own that begins with everything imported.

Imports take most of a start. So they are done once, by a process that forks for each
start. What begins then has its own arguments, variables and streams, and ends and is
killed like any other process. Only /proc shows those of the first. It is in the network
namespace of the thread that asked for it.

Run as a program, this is the process that forks; the argument is its socket.
"""

import atexit
import gc
import importlib
import json
import os
import pkgutil
import runpy
import selectors
import signal
import socket
import subprocess
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cache
from pathlib import Path
from tempfile import NamedTemporaryFile, TemporaryFile
from typing import IO, Final

from tests.support.daemons.namespaces import enter, present_namespace
from transport.links.lean_libraries import lean_libraries
from transport.pairing.password_agreement import load_spake2

REPOSITORY: Final = Path(__file__).parents[3]
PACKAGES: Final = ("consensus", "crdt", "daemon", "relay", "transport")
_MAX_BYTES: Final = 128 * 1024
_NUMBER_BYTES: Final = 4


class ForkedProcess:
    """One start of the program; used like `subprocess.Popen`, as far as tests do."""

    def __init__(self, status: int, stdout: IO[str]) -> None:
        """Take the pipe that tells the process id now, and at the end how it ended."""
        self._status = open(status, "rb", buffering=0)  # noqa: SIM115  # until the end
        self.pid: Final = int.from_bytes(self._status.read(_NUMBER_BYTES))
        self.stdout: Final = stdout
        self.returncode: int | None = None

    def wait(self, timeout: float | None = None) -> int:
        """Return the exit status, or raise `subprocess.TimeoutExpired`."""
        if self.returncode is None:
            with selectors.DefaultSelector() as selector:
                selector.register(self._status, selectors.EVENT_READ)
                if not selector.select(timeout):
                    raise subprocess.TimeoutExpired("fractality", timeout or 0)
            told = int.from_bytes(self._status.read(_NUMBER_BYTES))
            self._status.close()
            self.returncode = os.waitstatus_to_exitcode(told)
        return self.returncode

    def poll(self) -> int | None:
        """Return the exit status, None while the process runs."""
        try:
            return self.wait(0)
        except subprocess.TimeoutExpired:
            return None

    def send_signal(self, number: signal.Signals) -> None:
        """Send a signal if the process runs."""
        if self.poll() is None:
            os.kill(self.pid, number)

    def terminate(self) -> None:
        """Ask the process to end."""
        self.send_signal(signal.SIGTERM)

    def kill(self) -> None:
        """End the process at once."""
        self.send_signal(signal.SIGKILL)

    def communicate(self) -> tuple[str, None]:
        """Return all that is printed until the end."""
        with self.stdout:
            said = self.stdout.read()
        self.wait()
        return said, None


def fork_program(
    command: Sequence[str],
    variables: Mapping[str, str],
    errors: IO[str],
    typed: Path = Path(os.devnull),
) -> ForkedProcess:
    """Start `command`: `fractality` or a module of the tests, with its arguments."""
    ours, stdout = os.pipe()
    told, status = os.pipe()
    request = json.dumps([command, dict(variables), str(Path.cwd())]).encode()
    with typed.open("rb") as stdin, present_namespace() as network:
        streams = [stdin.fileno(), stdout, errors.fileno(), network, status]
        socket.send_fds(_forking_process(), [request], streams)
    os.close(stdout)
    os.close(status)
    return ForkedProcess(told, open(ours, encoding="utf-8"))  # until the end


def run_forked(
    command: Sequence[object], variables: Mapping[str, str], typed: str = ""
) -> subprocess.CompletedProcess[str]:
    """Run `command` to its end, as `subprocess.run` does with captured text."""
    words = [*map(str, command)]
    with (
        TemporaryFile("w+", encoding="utf-8") as errors,
        NamedTemporaryFile("w", encoding="utf-8") as keys,
    ):
        keys.write(typed)
        keys.flush()
        process = fork_program(words, variables, errors, Path(keys.name))
        try:
            printed, _ = process.communicate()
        finally:
            process.kill()  # if the test has run out of time
        errors.seek(0)
        return subprocess.CompletedProcess(
            words, process.wait(), printed, errors.read()
        )


@cache
def _forking_process() -> socket.socket:
    """Start the process that forks; return the socket that it listens to."""
    ours, theirs = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
    with theirs:
        process = subprocess.Popen(
            [sys.executable, "-m", __name__, str(theirs.fileno())],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            pass_fds=[theirs.fileno()],
            cwd=REPOSITORY,
            # Threads do not live on in a fork, and numpy would begin some.
            env={"PATH": os.environ["PATH"], "OPENBLAS_NUM_THREADS": "1"},
        )

    def end() -> None:
        ours.close()
        process.wait()

    atexit.register(end)
    return ours


def import_everything(packages: Sequence[str] = PACKAGES) -> None:
    with lean_libraries():  # as a daemon does
        for package in packages:
            found = importlib.import_module(package)
            for each in pkgutil.walk_packages(found.__path__, f"{package}."):
                with suppress(ModuleNotFoundError):  # it may need a library of an extra
                    importlib.import_module(each.name)
    load_spake2()
    # The programs of the tests import this, and with it pytest.
    importlib.import_module("tests.support.daemons.device_groups")
    _prepare_routes()
    gc.freeze()  # no process has to look at all this when it ends


def _prepare_routes() -> None:
    """Fill the caches of `re` and msgspec for the API, a large part of a start."""
    from aiohttp import web

    from daemon.api.routes import ROUTES
    from daemon.api.routing import aiohttp_handler

    router = web.UrlDispatcher()
    for route in ROUTES:
        handler = aiohttp_handler(None, route, None)
        router.add_route(route.method, route.path.replace("}", ":[^/]+}"), handler)


def _reap_children(*_: object) -> None:
    """Ignoring SIGCHLD would do, but then their CPU time would be counted nowhere."""
    with suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass


def _next_start(requests: socket.socket) -> list[str] | None:
    """Return a command in a process that is to run it; None when there are no more."""
    signal.signal(signal.SIGCHLD, _reap_children)
    while True:
        request, received, _, _ = socket.recv_fds(requests, _MAX_BYTES, 5)
        if not request:
            return None
        if os.fork() == 0:
            signal.signal(signal.SIGCHLD, signal.SIG_DFL)
            *streams, network, status = received
            enter(network)
            os.close(network)
            if (process := os.fork()) == 0:
                os.close(status)
                return _dressed(request, streams)
            for each in (*streams, requests.fileno()):
                os.close(each)
            os.write(status, process.to_bytes(_NUMBER_BYTES))
            os.write(status, os.waitpid(process, 0)[1].to_bytes(_NUMBER_BYTES))
            os._exit(0)
        for each in received:
            os.close(each)


def _dressed(request: bytes, streams: Sequence[int]) -> list[str]:
    """Give this process the streams, variables and folder of a request."""
    command, variables, folder = json.loads(request)
    for number, each in enumerate(streams):
        os.dup2(each, number)
        os.close(each)
    sys.stdout = open(1, "w", encoding="utf-8", closefd=False)  # noqa: SIM115  # until the end
    sys.stderr = open(2, "w", 1, encoding="utf-8", closefd=False)  # noqa: SIM115  # until the end
    os.environ.clear()
    os.environ.update(variables)
    os.chdir(folder)
    found: list[str] = command
    return found


def main() -> None:
    """Fork for each request; in a new process, run what was asked for."""
    import_everything()
    with socket.socket(fileno=int(sys.argv[1])) as requests:
        command = _next_start(requests)
    if command is None:
        return
    program, *sys.argv = command
    if sys.argv[0] == "-m":
        del sys.argv[0]
        runpy.run_module(sys.argv[0], run_name="__main__", alter_sys=True)
    else:
        sys.argv.insert(0, program)
        importlib.import_module("daemon.cli").main()


if __name__ == "__main__":
    main()
