"""Starts, pairs and stops the daemons of the demonstration.

Rule: all homes are in one temporary folder. When the context ends, also by an error or
Ctrl-C, the processes are stopped and the folder is removed, unless `is_kept` is set.
"""

import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from types import TracebackType
from typing import Any, Final, Self

import msgspec

from crdt.errors import FractalityError
from daemon.client import Client, DaemonAbsentError, connect
from fractality_client import platform

PROGRAM: Final = (sys.executable, "-P", "-c", "from daemon.cli import main; main()")
_PREFIX: Final = "fractality-demo-"
_START_SECONDS: Final = 60.0
_STEP_SECONDS: Final = 90.0
_STOP_SECONDS: Final = 5.0
_POLL_SECONDS: Final = 0.05
_LOG_END: Final = 2_000
_INTERRUPTS: Final = (signal.SIGINT, *platform.END_SIGNALS)


class StuckError(FractalityError):
    """An expected step of the demonstration did not happen in time."""


class TownPlan(msgspec.Struct, frozen=True):
    """The settings of one device."""

    person: str
    name: str
    embeds: bool
    """Whether the device computes embeddings; each such device loads the model."""


class DemoDevice(msgspec.Struct):
    """A running daemon."""

    plan: TownPlan
    home: Path
    process: subprocess.Popen[bytes]
    client: Client
    peer_port: int
    is_paused: bool = False
    """Whether sync is paused, so that the device has no connections."""

    @property
    def title(self) -> str:
        """The person and the device, such as `Ada's laptop`."""
        return f"{self.plan.person}'s {self.plan.name}"


class Town:
    """All devices of the demonstration; they exist as long as the context."""

    def __init__(self, place: Path | None = None) -> None:
        """`place` is the parent of the temporary folder; None for the default."""
        self._place = place
        self._processes: list[subprocess.Popen[bytes]] = []
        self.devices: list[DemoDevice] = []
        self.is_kept = False
        """Whether the daemons and homes stay when the context ends."""

    def __enter__(self) -> Self:
        """Make the temporary folder."""
        self.folder = Path(tempfile.mkdtemp(prefix=_PREFIX, dir=self._place))
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """End all processes and remove the folder."""
        if self.is_kept and error is None:
            return
        # A second Ctrl-C must not interrupt the cleanup.
        before = {each: signal.signal(each, signal.SIG_IGN) for each in _INTERRUPTS}
        try:
            self._end()
        finally:
            shutil.rmtree(self.folder, ignore_errors=True)
            for number, handler in before.items():
                signal.signal(number, handler)

    def found_person(self, plan: TownPlan) -> DemoDevice:
        """Make a person with one device, and start it."""
        home = self._home(plan)
        self._command(plan, home, "init", "--name", plan.name, "--yes", "--key-file")
        return self._start(plan, home)

    def add_device(self, plan: TownPlan, inviter: DemoDevice) -> DemoDevice:
        """Pair a new home with a device of the same person, and start it."""
        home = self._home(plan)
        code = inviter.client.call("POST", "/v1/pairing")["code"]
        place = f"127.0.0.1:{inviter.peer_port}"
        joining = ("join", code, "--at", place, "--name", plan.name, "--key-file")
        self._command(plan, home, *joining)
        return self._start(plan, home)

    def _home(self, plan: TownPlan) -> Path:
        return self.folder / f"{plan.person.lower()}-{plan.name}"

    def _command(self, plan: TownPlan, home: Path, *arguments: str) -> None:
        """Run a command of this program and wait for its end."""
        ran = subprocess.run(  # noqa: S603  # our own program
            [*PROGRAM, "--home", str(home), "--json", *arguments],
            env=self._environment(plan),
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            check=False,
            timeout=_STEP_SECONDS,
        )
        if ran.returncode:
            message = f"`fractality {arguments[0]}` failed: {_detail(ran)}"
            raise StuckError(message)

    def _start(self, plan: TownPlan, home: Path) -> DemoDevice:
        """Start a daemon and wait until its API answers."""
        flags = ("run", "--port", "0", "--peer-port", "0", "--no-discovery")
        log = home.with_suffix(".log")
        with log.open("ab") as written:
            process = subprocess.Popen(  # noqa: S603  # our own program
                [*PROGRAM, "--home", str(home), *flags],
                env=self._environment(plan),
                stdin=subprocess.DEVNULL,
                stdout=written,
                stderr=written,
                **platform.DETACHED,
            )
        self._processes.append(process)

        def serving() -> Client | None:
            if process.poll() is not None:
                end = log.read_text("utf-8", errors="replace")[-_LOG_END:]
                message = f"The daemon of {home} stopped while it was starting: {end}"
                raise StuckError(message)
            try:
                return connect(home)
            except DaemonAbsentError:
                return None

        client = wait_for(serving, f"the daemon of {home}", _START_SECONDS)
        record = json.loads((home / "run.json").read_bytes())
        device = DemoDevice(plan, home, process, client, int(record["peer_port"]))
        self.devices.append(device)
        return device

    def _environment(self, plan: TownPlan) -> dict[str, str]:
        """Return the environment without the Fractality settings of this user."""
        kept = {
            name: value
            for name, value in os.environ.items()
            if not name.startswith("FRACTALITY_")
        }
        return {
            **kept,
            "USER": plan.person,
            "TMPDIR": str(self.folder),
            "FRACTALITY_EMBEDDINGS": "true" if plan.embeds else "false",
        }

    def _end(self) -> None:
        """Ask all processes to stop; kill those that do not within five seconds."""
        for process in self._processes:
            process.terminate()
        deadline = time.monotonic() + _STOP_SECONDS
        for process in self._processes:
            try:
                process.wait(max(0.0, deadline - time.monotonic()))
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()


def wait_for(
    check: Callable[[], Any], what: str, seconds: float = _STEP_SECONDS
) -> Any:
    """Call `check` until it returns something true, and return that.

    Raises `StuckError`, which names `what`, after `seconds`.
    """
    deadline = time.monotonic() + seconds
    while not (result := check()):
        if time.monotonic() > deadline:
            message = f"The demo timed out after {seconds:.0f} s waiting for {what}."
            raise StuckError(message)
        time.sleep(_POLL_SECONDS)
    return result


def _detail(ran: subprocess.CompletedProcess[str]) -> str:
    """Return the error message of a command that failed."""
    try:
        return str(json.loads(ran.stdout)["detail"])
    except ValueError, KeyError, TypeError:
        return (ran.stderr or ran.stdout)[-_LOG_END:].strip()
