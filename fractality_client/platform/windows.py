"""Windows. `posix` and `linux` say what each name does."""

import ctypes
import errno
import io
import os
import re
import signal
import stat
import sys
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from ctypes import byref, c_void_p
from pathlib import Path
from typing import IO, TYPE_CHECKING, Any, Final

if TYPE_CHECKING:
    import socket

assert sys.platform == "win32"  # noqa: S101  # for the type checker

import msvcrt  # noqa: E402

from fractality_client.platform import windows_home  # noqa: E402
from fractality_client.platform.not_linux import *  # noqa: E402, F403
from fractality_client.platform.windows_files import *  # noqa: E402, F403
from fractality_client.platform.windows_files import (  # noqa: E402
    _ME,
    _check,
    _kernel,
    _user_of,
)

NAME: Final[str] = "windows"
GUARDS_FOLDERS: Final[bool] = False
DETACHED: Final[Mapping[str, Any]] = {"creationflags": 0x08000200}
"""`CREATE_NO_WINDOW` and `CREATE_NEW_PROCESS_GROUP`."""
END_SIGNALS: Final = (signal.SIGTERM, signal.SIGBREAK)
PORT_TAKEN: Final = frozenset({errno.EADDRINUSE, errno.EACCES, errno.WSAEACCES})
RUNS_RELAY: Final[bool] = False
COMMANDS: Final[Mapping[str, str]] = {
    "close file": f'icacls {{}} /inheritance:r /grant:r "*{_ME}:F"',
    "close folder": f'icacls {{}} /inheritance:r /grant:r "*{_ME}:(OI)(CI)F"',
    "close content": f'icacls {{}} /inheritance:r /grant:r "*{_ME}:F" /t',
    "remove folder": "Remove-Item -Recurse -LiteralPath {}",
    "end processes": 'Stop-Process (-split "{}")',
}
_STOP_EVENT: Final = "Local\\fractality-stop-{}"
_QUERY_AND_WAIT, _MAY_SET, _STILL_WAITING, _FOR_EVER = 0x00101000, 2, 258, -1
_BELOW_NORMAL: Final = 0x4000
_EXECUTABLE: Final = 2
_IS_PROTOCOL: Final = 0x1000
_MAX_SOCKETS: Final = 512
"""The limit of `select`: more sockets would crash the event loop."""
for _function in (_kernel.OpenProcess, _kernel.CreateEventW, _kernel.OpenEventW):
    _function.restype = c_void_p


default_home: Final = windows_home.default_home
models_folder: Final = windows_home.models_folder
home_warning: Final = windows_home.home_warning


@contextmanager
def _opened(handle: int | None) -> Iterator[c_void_p]:
    _check(handle)
    try:
        yield c_void_p(handle)
    finally:
        _kernel.CloseHandle(c_void_p(handle))


def watched_path(folder: Path) -> str:
    return long_path(folder)  # noqa: F405  # of `windows_files`


def user_id() -> int:
    return -1


def is_alive(process: int) -> bool:
    # `os.kill` would end the process, whatever the signal is.
    with (
        suppress(OSError),
        _opened(_kernel.OpenProcess(_QUERY_AND_WAIT, 0, process)) as handle,
    ):
        has_ended = _kernel.WaitForSingleObject(handle, 0) != _STILL_WAITING
        return not has_ended and _user_of(handle) == _ME
    return False


def ask_to_stop(process: int) -> None:
    with _opened(_kernel.OpenEventW(_MAY_SET, 0, _STOP_EVENT.format(process))) as event:
        _check(_kernel.SetEvent(event))


@contextmanager
def stop_requests(stop: Callable[[], None]) -> Iterator[None]:
    import asyncio

    loop, is_over = asyncio.get_running_loop(), threading.Event()
    name = _STOP_EVENT.format(os.getpid())
    with _opened(_kernel.CreateEventW(None, 0, 0, name)) as event:

        def wait() -> None:
            while not (
                _kernel.WaitForSingleObject(event, _FOR_EVER) or is_over.is_set()
            ):
                loop.call_soon_threadsafe(stop)

        def console_ends(cause: int) -> int:
            _kernel.SetEvent(event)
            if cause > 1:  # the window closes: the process ends when this returns
                is_over.wait()
            return 1

        handler = ctypes.WINFUNCTYPE(ctypes.c_int, ctypes.c_uint)(console_ends)
        waiting = threading.Thread(target=wait, name="stop", daemon=True)
        waiting.start()
        _kernel.SetConsoleCtrlHandler(handler, 1)
        try:
            yield
        finally:
            is_over.set()
            _kernel.SetConsoleCtrlHandler(handler, 0)
            _kernel.SetEvent(event)
            waiting.join()


def lower_priority() -> None:
    _kernel.SetPriorityClass(c_void_p(-1), _BELOW_NORMAL)


def notification_commands(title: str, text: str) -> list[list[str]]:
    script = (
        "Add-Type -AssemblyName System.Windows.Forms, System.Drawing;"
        " $n = New-Object System.Windows.Forms.NotifyIcon;"
        " $n.Icon = [System.Drawing.SystemIcons]::Information; $n.Visible = $true;"
        f" $n.ShowBalloonTip(8000, '{title}', '{text}', 'Info');"
        " Start-Sleep 8; $n.Dispose()"
    )
    return [["powershell", "-NoProfile", "-WindowStyle", "Hidden", "-Command", script]]


def user_language() -> str:
    import locale

    return locale.windows_locale.get(_kernel.GetUserDefaultUILanguage() & 0xFFFF, "")


def is_on_battery() -> bool:
    # `SYSTEM_POWER_STATUS` begins with `ACLineStatus`: 0 offline, 255 unknown.
    status = (ctypes.c_ubyte * 12)()
    return bool(_kernel.GetSystemPowerStatus(byref(status))) and status[0] == 0


def forbid_core_files() -> None:
    _kernel.SetErrorMode(_kernel.GetErrorMode() | 2)  # no report of a crash


def allow_many_files() -> None:
    pass


def resident_bytes() -> int:
    counters = (ctypes.c_size_t * 9)()  # PROCESS_MEMORY_COUNTERS
    _kernel.K32GetProcessMemoryInfo(c_void_p(-1), counters, ctypes.sizeof(counters))
    return int(counters[2])


def used_memory() -> int:
    return resident_bytes()


def steady_ns() -> int:
    return time.perf_counter_ns()


def prepare_command() -> None:
    for stream in (sys.stdin, sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            # In a pipe or a file they would use a code page, which lacks most letters.
            if "PYTHONIOENCODING" not in os.environ:
                stream.reconfigure(encoding="utf-8", errors=stream.errors)
            if stream is not sys.stdin:  # else the CR LF of a text would get two CR
                stream.reconfigure(newline="")
            if not _is_console(stream):  # Python takes NUL for a terminal
                vars(stream)["isatty"] = lambda: False


def quote(text: str) -> str:
    # For PowerShell. Unlike single quotes, double quotes also keep cmd from running a
    # part.
    if re.fullmatch(r"[\w./:\\-]+", text):
        return text
    escaped = re.sub("[`$\u201c-\u201e]", r"`\g<0>", text).replace('"', '""')
    return f'"{escaped}"'


def means_unread(error: OSError) -> bool:
    is_plain = error.filename is None and error.winerror is None
    is_piped = stat.S_ISFIFO(os.fstat(1).st_mode) if is_plain else False
    return error.errno == errno.EPIPE or (error.errno == errno.EINVAL and is_piped)


def terminal_name() -> str:
    return str(_kernel.GetConsoleWindow())


def is_foreground() -> bool:
    return _is_console(sys.stdin)


def _is_console(stream: IO[str]) -> bool:
    with suppress(OSError, ValueError):
        terminal = c_void_p(msvcrt.get_osfhandle(stream.fileno()))
        return bool(_kernel.GetConsoleMode(terminal, byref(ctypes.c_uint())))
    return False


def drop_typed() -> None:
    while msvcrt.kbhit():
        msvcrt.getwch()


@contextmanager
def typed_lines(typed: Callable[[bytes], None]) -> Iterator[None]:
    import asyncio

    async def read() -> None:
        line = ""
        while True:  # the loop can wait for sockets only
            await asyncio.sleep(0.1)
            while msvcrt.kbhit():
                line += msvcrt.getwche()
                if line.endswith("\r"):
                    typed(line.encode(errors="replace"))
                    line = ""

    reading = asyncio.get_running_loop().create_task(read())
    try:
        yield
    finally:
        reading.cancel()


def file_opener(environment: Mapping[str, str]) -> Callable[[Path], bool] | None:
    def open_(file: Path) -> bool:
        with suppress(OSError):
            browser = _program_for("http")
            if browser and browser != _program_for(".html"):
                os.startfile(browser, arguments=file.as_uri())  # noqa: S606  # the user's
            else:
                os.startfile(file)  # noqa: S606  # our own file
            return True
        return False

    return None if "SSH_CONNECTION" in environment else open_


def _program_for(kind: str) -> str:
    """Return the program that opens a URL scheme or file extension, if any."""
    path, size = ctypes.create_unicode_buffer(1024), ctypes.c_ulong(1024)
    query = ctypes.WinDLL("shlwapi").AssocQueryStringW
    flags = 0 if kind.startswith(".") else _IS_PROTOCOL
    has_failed = query(flags, _EXECUTABLE, kind, "open", path, byref(size))
    return "" if has_failed else path.value


def is_reserved(connection: socket.socket, part: int) -> bool:
    import asyncio

    selector = getattr(asyncio.get_running_loop(), "_selector", None)
    watched = 0 if selector is None else len(selector.get_map())
    return watched >= _MAX_SOCKETS - _MAX_SOCKETS // part


def claim_port(listening: socket.socket) -> None:
    import socket

    # With SO_REUSEADDR, any program could take the port away.
    listening.setsockopt(socket.SOL_SOCKET, socket.SO_EXCLUSIVEADDRUSE, 1)


def limit_unsent(connection: socket.socket, size: int) -> None:
    pass


def is_denied_locally(error: OSError) -> bool:
    return False


def gateways() -> list[tuple[str, str]]:
    import socket

    route = (ctypes.c_uint32 * 14)()  # MIB_IPFORWARDROW; this only looks up the route
    anywhere = int.from_bytes(socket.inet_aton("192.0.2.1"), "little")
    if ctypes.WinDLL("iphlpapi").GetBestRoute(anywhere, 0, route) or not route[3]:
        return []
    return [(str(route[4]), socket.inet_ntoa(route[3].to_bytes(4, "little")))]


def hardware_address(interface: str, neighbour: str) -> str | None:
    import socket

    found, size = ctypes.create_string_buffer(8), ctypes.c_uint32(8)
    ip = int.from_bytes(socket.inet_aton(neighbour), "little")
    if ctypes.WinDLL("iphlpapi").SendARP(ip, 0, found, byref(size)) or not size.value:
        return None
    return found.raw[: size.value].hex(":")
