"""Defines the interface of the systems' service managers, and runs their tools."""

import subprocess
import sys
import time
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Final, Literal, Protocol

import msgspec

from crdt.errors import FractalityError, InvalidError

type Scope = Literal["user", "system"]

MAX_SECONDS: Final = 180
"""Longer than the limits for stopping and starting a service together."""


class ServiceError(FractalityError):
    """The service manager could not be asked, or refused."""


class ServiceState(msgspec.Struct, frozen=True):
    """The state of a service, in systemd's terms."""

    state: str = "inactive (dead)"
    text: str = ""
    """The daemon's last status message: why it waits, or why it ended."""
    restarts: int = 0
    starts_itself: bool = True


class ServiceManager(Protocol):
    """The service of one home. Each method may raise `ServiceError`."""

    @property
    def place(self) -> str:
        """Where the definition of the service is kept."""

    @property
    def log(self) -> str:
        """The file with the log, or the command that shows it."""

    @property
    def advice(self) -> str:
        """The advice to show after the service is installed."""

    @property
    def home(self) -> Path:
        """The home that the service runs."""

    def check(self, *, is_change: bool) -> None:
        """Raise `ServiceError` with a fix if the manager cannot be read or changed."""

    def define(self, folders: Iterable[Path]) -> str:
        """Return the definition of a service that may also write into `folders`."""

    def is_ours(self, definition: str) -> bool:
        """Whether a definition runs this home."""

    def read(self) -> str | None:
        """Return the definition that is installed, None if there is none."""

    def write(self, definition: str | None) -> None:
        """Install a definition as a whole; None removes it."""

    def start(self) -> None:
        """Start the service anew, and wait until the daemon runs or waits."""

    def launch(self) -> None:
        """Start the stopped service, without changing whether it starts at login."""

    def set_autostart(self, *, is_on: bool) -> None:
        """Choose whether the installed service starts at login; a daemon runs on."""

    def stop(self) -> None:
        """Stop the daemon gracefully, and wait for it."""

    def state(self) -> ServiceState:
        """Return the service's current state."""

    def set_menu_entry(self, *, is_there: bool) -> None:
        """Add or remove the entry of the system's menu that opens the page."""


def call(tool: Path, *arguments: str) -> str:
    """Return the output of a tool, or raise `ServiceError` with its error text."""
    try:
        ended = subprocess.run(  # noqa: S603  # our own words to the system's own tool
            [tool, *arguments],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="locale",
            errors="replace",
            timeout=MAX_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise ServiceError(
            f"{tool.name} did not finish within {MAX_SECONDS} s."
        ) from None
    if ended.returncode != 0:
        complaint = ended.stderr.strip().split("\n")[0]
        complaint = complaint or f"{tool.name} exited with status {ended.returncode}"
        raise ServiceError(complaint.rstrip(".") + ".")
    return ended.stdout.strip()


def is_packaged() -> bool:
    """Whether this program came as a package, which has its own menu entry."""
    return Path(sys.prefix, "packaged").exists()


def check_program(program: Path, home: Path) -> None:
    """Raise an error if a definition could not start `program` for `home`."""
    if not program.exists():
        raise ServiceError(f"{program} is not fully installed: install it again.")
    if not str(home).isprintable():
        raise InvalidError(
            "home", "must contain only printable characters, for a service"
        )


def wait_until(condition: Callable[[], bool], seconds: float) -> bool:
    """Return whether a condition comes true in time."""
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.02)
    return True


def read_file(path: Path) -> str | None:
    """Return the text of a file, None if there is none."""
    return path.read_text("utf-8", "surrogateescape") if path.exists() else None


def write_file(path: Path, text: str | None, mode: int = 0o644) -> None:
    """Write a file atomically; None removes it."""
    if text is None:
        path.unlink(missing_ok=True)
        return
    path.parent.mkdir(parents=True, exist_ok=True)
    draft = path.with_suffix(".new")
    try:
        draft.write_text(text, "utf-8", "surrogateescape")
        draft.chmod(mode)
        draft.replace(path)
    finally:
        draft.unlink(missing_ok=True)
