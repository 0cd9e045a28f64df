"""Turns errors into exit statuses and into messages for people.

status   problem of the API    error of this machine
0        any 2xx
1        413 429 5xx, others   any other `FractalityError`; a file cannot be read
2        400 422               `InvalidError`; the arguments are not a valid command
3                              `DaemonAbsentError`
4        403 409               `ConflictError`, `StoreInUseError`, `WrongKeyError`,
                               `TokenError`, `AmbiguousSpaceError`
5        404                   `NotFoundError`, `UnknownSpaceError`
130                            Ctrl-C

400 and 422 mean wrong usage, whether this program or the daemon notices it.

Rule: a failure is one short text on stderr. With `--json` it is a problem document on
stdout instead: the daemon's own if there is one. A usage error found while the
arguments are parsed is always printed as text.
"""

from enum import IntEnum
from pathlib import Path
from typing import Final

from crdt.errors import (
    ConflictError,
    FractalityError,
    InvalidError,
    NotFoundError,
    StoreInUseError,
    WrongKeyError,
)
from daemon.client import DaemonAbsentError, Document, ProblemError, TokenError
from daemon.core.home.machine_home import SYSTEM_HOME
from fractality_client import platform
from fractality_client.spaces import AmbiguousSpaceError, UnknownSpaceError


class Exit(IntEnum):
    """The exit statuses of every command."""

    DONE = 0
    FAILED = 1
    WRONG_USAGE = 2
    NOT_RUNNING = 3
    REFUSED = 4
    NOT_FOUND = 5
    INTERRUPTED = 130


_BY_PROBLEM: Final = {
    400: Exit.WRONG_USAGE,
    403: Exit.REFUSED,
    404: Exit.NOT_FOUND,
    409: Exit.REFUSED,
    422: Exit.WRONG_USAGE,
}
_BY_ERROR: Final[dict[type[FractalityError], Exit]] = {
    DaemonAbsentError: Exit.NOT_RUNNING,
    InvalidError: Exit.WRONG_USAGE,
    NotFoundError: Exit.NOT_FOUND,
    ConflictError: Exit.REFUSED,
    StoreInUseError: Exit.REFUSED,
    WrongKeyError: Exit.REFUSED,
    TokenError: Exit.REFUSED,
    UnknownSpaceError: Exit.NOT_FOUND,
    AmbiguousSpaceError: Exit.REFUSED,
}


def exit_status(error: FractalityError) -> Exit:
    """Return the exit status for `error`."""
    if isinstance(error, ProblemError):
        return _BY_PROBLEM.get(error.status, Exit.FAILED)
    found = (status for kind, status in _BY_ERROR.items() if isinstance(error, kind))
    return next(found, Exit.FAILED)


def sentence(error: FractalityError, default_home: Path) -> str:
    """Return the message for the person. It still has to be made safe to print."""
    if isinstance(error, DaemonAbsentError):
        return f"{error} Start it with: {start_command(error.home, default_home)}"
    if isinstance(error, ProblemError) and (field := error.document.get("field")):
        return f"{field}: {error}"
    return str(error)


def start_command(home: Path, default_home: Path) -> str:
    """Return the command that starts the daemon of `home`."""
    if home == SYSTEM_HOME:
        return "fractality service install --system"
    return f"fractality{home_option(home, default_home)} run"


def home_option(home: Path, default_home: Path) -> str:
    """Return the option that names a home, short if it is below the present folder."""
    if home == default_home:
        return ""
    here = Path.cwd()
    shown = home.relative_to(here) if home.is_relative_to(here) else home
    return f" --home {platform.quote(str(shown))}"


def problem(error: FractalityError, default_home: Path) -> Document:
    """Return `error` as a problem document (RFC 9457)."""
    if isinstance(error, ProblemError):
        return error.document
    title = exit_status(error).name.replace("_", " ").capitalize()
    detail = sentence(error, default_home)
    return {"type": "about:blank", "title": title, "detail": detail}
