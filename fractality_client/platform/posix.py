"""The platform code that Linux and macOS share."""

import errno
import os
import signal
import stat
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

if TYPE_CHECKING:
    import socket

assert sys.platform != "win32"  # noqa: S101  # for the type checker

DETACHED: Final[Mapping[str, Any]] = {"start_new_session": True}
"""Arguments of `Popen` for a process that lives on without the terminal."""
END_SIGNALS: Final = (signal.SIGTERM, signal.SIGHUP)
"""The signals that end a command, as Ctrl-C does."""
NO_FOLLOW: Final = os.O_NOFOLLOW | os.O_NONBLOCK
"""Flags of `open_file` that neither follow a symbolic link nor wait at a pipe."""
PORT_TAKEN: Final = frozenset({errno.EADDRINUSE})
"""The errors of `bind` after `claim_port`, if another program has the port."""
RUNS_RELAY: Final[bool] = True
COMMANDS: Final[Mapping[str, str]] = {
    "close file": "chmod 600 {}",
    "close folder": "chmod 700 {}",
    "close content": "chmod -R go= {}",
    "remove folder": "rm -r {}",
    "end processes": "kill {}",
}
"""Templates of shell commands suggested to users; fill them in through `quote`."""
_LINE_BYTES: Final = 4096
_START_SECONDS: Final = 2.0
"""An opener that still runs after this time has started the browser and waits
for it.
"""

read_at: Final = os.pread
write_at: Final = os.pwrite
user_id: Final = os.geteuid


def open_file(path: str | Path, flags: int, mode: int = 0o600) -> int:
    """Like `os.open`, in binary mode. The file can be renamed and deleted
    while open.
    """
    return os.open(path, flags, mode)


def patiently(change: Callable[[], object]) -> None:
    """Run `change`, a rename or deletion; on Windows, retry while the file is
    in use.
    """
    change()


def lock(file: int, *, wait: bool = False) -> None:
    """Lock a file until it is closed. If it is locked, wait or
    raise `BlockingIOError`.
    """
    import fcntl

    fcntl.flock(file, fcntl.LOCK_EX | (0 if wait else fcntl.LOCK_NB))


def home_warning(home: Path, environment: Mapping[str, str]) -> str | None:
    """Return a warning if the system may delete a home by itself."""
    return None


def make_private_folder(folder: Path) -> None:
    """Create a folder that only its owner can enter; an existing one is not changed."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)


def make_private(file: Path) -> None:
    """Let only its owner use a file."""
    file.chmod(0o600)


def is_private(file: int | Path) -> bool:
    """Whether no other person has rights to a file or folder."""
    return not os.stat(file).st_mode & (stat.S_IRWXG | stat.S_IRWXO)


def set_mode(file: int, mode: int) -> None:
    """Give an open file these permission bits, where the system has them."""
    os.fchmod(file, mode)


def give_to_owner(top: Path) -> None:
    """Change the owner of root's files below `top` to the owner of `top`."""
    owner = top.stat()
    ids = owner.st_uid, owner.st_gid
    # By descriptors, and never through a link: the owner can change these folders.
    for _, folders, files, folder in os.fwalk(top):
        for name in (*folders, *files):
            with suppress(FileNotFoundError):
                found = os.stat(name, dir_fd=folder, follow_symlinks=False)
                is_here_alone = stat.S_ISDIR(found.st_mode) or found.st_nlink == 1
                if found.st_uid == 0 and is_here_alone:
                    os.chown(name, *ids, dir_fd=folder, follow_symlinks=False)


def may_change(folder: Path) -> bool:
    """Whether this process may list a folder and write into it."""
    return os.access(folder, os.R_OK | os.W_OK | os.X_OK, effective_ids=True)


def allows_path(path: str) -> bool:
    """Whether each part of a `/`-separated path is a valid file name on this system."""
    return True


def long_path(path: str | Path) -> str:
    """Return a path in the form that lifts the system's length limit (Windows).

    Appended parts must use the system's own separators. The result is not for display.
    """
    return str(path)


def touched_ns(file: str, found: os.stat_result) -> int:
    """Return when a file's content or metadata last changed; `found` is its `lstat`."""
    return found.st_ctime_ns


def means_held(error: OSError) -> bool:
    """Whether an error means that another program has the file open."""
    return False


def is_alive(process: int) -> bool:
    """Whether a process lives, and is this user's."""
    try:
        os.kill(process, 0)
    except OSError:
        return False
    return True


def ask_to_stop(process: int) -> None:
    """Ask a daemon to shut down cleanly, or raise `OSError`."""
    os.kill(process, signal.SIGTERM)


@contextmanager
def stop_requests(stop: Callable[[], None]) -> Iterator[None]:
    """Call `stop` in the running loop when the user or the system requests
    a shutdown.
    """
    import asyncio

    for number in (signal.SIGTERM, signal.SIGINT):
        asyncio.get_running_loop().add_signal_handler(number, stop)
    yield  # the loop removes them when it closes


def lower_priority() -> None:
    """Let interactive programs go before this process, if the system allows it."""
    with suppress(OSError):
        os.nice(5)


def is_reserved(connection: socket.socket, part: int) -> bool:
    """Whether a socket's descriptor is in the top `1 / part` of the open file limit."""
    import resource

    limit, _ = resource.getrlimit(resource.RLIMIT_NOFILE)
    first_reserved = limit - limit // part
    return limit != resource.RLIM_INFINITY and connection.fileno() >= first_reserved


def claim_port(listening: socket.socket) -> None:
    """Set up a socket to rebind its port at once after a restart, and exclusively."""
    import socket

    listening.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)


def prepare_command() -> None:
    """Configure the standard streams to handle any Unicode text."""


def quote(text: str) -> str:
    """Return a text as one word of a command that a person can paste into a shell."""
    import shlex

    return shlex.quote(text)


def means_unread(error: OSError) -> bool:
    """Whether an error says that nobody reads the standard output any more."""
    return error.errno == errno.EPIPE


def terminal_name() -> str:
    """Return a name that the commands in one terminal share."""
    return str(os.getsid(0))


def is_foreground() -> bool:
    """Whether this process gets what a person types into its terminal."""
    try:
        return os.tcgetpgrp(sys.stdin.fileno()) == os.getpgrp()
    except OSError, ValueError:
        return False


def drop_typed() -> None:
    """Throw away what was typed into the terminal and is not read yet."""
    import termios

    with suppress(termios.error):
        termios.tcflush(sys.stdin, termios.TCIFLUSH)


@contextmanager
def typed_lines(typed: Callable[[bytes], None]) -> Iterator[None]:
    """Call `typed` in the running loop with each line that comes from the terminal."""
    import asyncio

    loop, terminal = asyncio.get_running_loop(), sys.stdin.fileno()

    def read() -> None:
        try:
            line = os.read(terminal, _LINE_BYTES)
        except OSError:
            line = b""  # This process is in the background.
        if line:
            typed(line)
        else:
            loop.remove_reader(terminal)

    # Otherwise the system stops a process in the background that reads.
    before = signal.signal(signal.SIGTTIN, signal.SIG_IGN)
    loop.add_reader(terminal, read)
    try:
        yield
    finally:
        loop.remove_reader(terminal)
        signal.signal(signal.SIGTTIN, before)


def _opening_by(
    words: Sequence[str], environment: Mapping[str, str]
) -> Callable[[Path], bool] | None:
    """Return a function that runs a command with a file's address in place of `%u`;
    None if the command is missing.
    """
    import shutil
    import subprocess

    command = shutil.which(words[0], path=environment.get("PATH"))
    if command is None:
        return None

    def open_(file: Path) -> bool:
        process = subprocess.Popen(  # noqa: S603  # the system's command, our own file
            [command, *(each.replace("%u", file.as_uri()) for each in words[1:])],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            env=dict(environment),
            start_new_session=True,
        )
        try:
            return process.wait(_START_SECONDS) == 0
        except subprocess.TimeoutExpired:
            return True

    return open_


@cache
def _c_library() -> object:
    import ctypes

    return ctypes.CDLL(None, use_errno=True)


def _renamed(function: str, *arguments: object) -> bool:
    """Rename by a function of the C library; return False if it is unsupported."""
    import ctypes

    rename = getattr(_c_library(), function, None)
    if rename is None:
        return False
    failed, number = rename(*arguments), ctypes.get_errno()
    if failed and number not in {errno.EINVAL, errno.ENOSYS, errno.ENOTSUP}:
        raise OSError(number, os.strerror(number))
    return not failed


def _xdg_folder(environment: Mapping[str, str], variable: str, usual: str) -> Path:
    """Return a folder of the XDG base directories (0.8)."""
    given = Path(environment.get(variable, ""))
    # An account of a service may have no home folder; then `Path.home` raises.
    home = Path("/", os.path.expanduser("~"))
    return (given if given.is_absolute() else home / usual) / "fractality"


def _forbid_core_files() -> None:
    import resource

    if resource.getrlimit(resource.RLIMIT_CORE) != (0, 0):
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
