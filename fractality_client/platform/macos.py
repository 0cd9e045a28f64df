"""macOS. `posix` and `linux` say what each name does."""

import errno
import fcntl
import os
import re
import struct
import sys
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Final

from fractality_client.platform import posix
from fractality_client.platform.not_linux import *  # noqa: F403
from fractality_client.platform.posix import *  # noqa: F403

if TYPE_CHECKING:
    import socket

assert sys.platform != "win32"  # noqa: S101  # for the type checker

NAME: Final[str] = "macos"
GUARDS_FOLDERS: Final[bool] = True
_FULL_FSYNC: Final = 51
"""`F_FULLFSYNC` of fcntl(2)."""
_GET_PATH, _MAX_PATH_BYTES = 50, 1024
"""`F_GETPATH` of fcntl(2), and `MAXPATHLEN`."""
_COPY_ATTRIBUTES: Final = 1 << 2 | 1 << 18 | 1 << 19
"""`COPYFILE_XATTR` and `COPYFILE_NOFOLLOW` of copyfile(3)."""
_CREATION_TIME: Final = struct.pack("=HH5I", 5, 0, 0x200, 0, 0, 0, 0)
"""A `struct attrlist` of getattrlist(2) that names only `ATTR_CMN_CRTIME`."""
_LENGTH_BYTES, _TIME_BYTES = 4, 16
"""The sizes of getattrlist(2)'s result: a length and a `struct timespec`.
setattrlist(2) takes no length.
"""
_NOT_THROUGH_LINK: Final = 1
"""`FSOPT_NOFOLLOW`."""
_IPPROTO_TCP, _TCP_NOTSENT_LOWAT = 6, 0x201
_LSOF: Final = "/usr/sbin/lsof"
_OPEN_FILES: Final = 10_240
"""`OPEN_MAX`; a program starts with 256."""
_HANDLERS: Final = (
    "Library/Preferences/com.apple.LaunchServices/com.apple.launchservices.secure.plist"
)


def default_home(environment: Mapping[str, str]) -> Path:
    former = posix._xdg_folder(environment, "XDG_STATE_HOME", ".local/state")
    return _folder(former, "XDG_STATE_HOME" in environment, "home")


def models_folder(environment: Mapping[str, str]) -> Path:
    former = posix._xdg_folder(environment, "XDG_DATA_HOME", ".local/share") / "models"
    return _folder(former, "XDG_DATA_HOME" in environment, "models")


def _folder(former: Path, is_named: bool, name: str) -> Path:  # noqa: FBT001
    """Return `former`, a folder at Linux's path, if it exists or is
    configured; else `name` in the user's data folder.
    """
    if is_named or former.exists():
        return former
    from platformdirs.macos import MacOS

    return MacOS("fractality").user_data_path / name


def flush(file: int) -> None:
    try:  # fsync leaves the bytes in the cache of the drive
        fcntl.fcntl(file, _FULL_FSYNC)
    except OSError as error:
        if error.errno not in {errno.ENOTSUP, errno.ENOTTY, errno.EINVAL}:
            raise
        os.fsync(file)  # a disk on the network


def flush_in_group(file: int) -> None:
    os.fsync(file)


def end_group_flush(file: int) -> None:
    flush(file)  # by fcntl(2), it covers each earlier fsync on the same device


def copy_creation_time(source: str, target: str) -> None:
    import ctypes

    with suppress(OSError, AttributeError):
        system = ctypes.CDLL(None)
        found = ctypes.create_string_buffer(_LENGTH_BYTES + _TIME_BYTES)
        rest = ctypes.c_size_t(len(found)), _NOT_THROUGH_LINK
        if system.getattrlist(os.fsencode(source), _CREATION_TIME, found, *rest):
            return
        if int.from_bytes(found.raw[:_LENGTH_BYTES], sys.byteorder) == len(found):
            created = found.raw[_LENGTH_BYTES:]
            rest = ctypes.c_size_t(_TIME_BYTES), _NOT_THROUGH_LINK
            system.setattrlist(os.fsencode(target), _CREATION_TIME, created, *rest)


def copy_attributes(source: str, target: str) -> None:
    import ctypes

    with suppress(OSError, AttributeError):
        paths = os.fsencode(source), os.fsencode(target)
        ctypes.CDLL(None).copyfile(*paths, None, _COPY_ATTRIBUTES)


def is_held(file: Path) -> bool:
    # macOS has no leases. The field `a` is the access mode: r, w, or u for both.
    listed = _output(_LSOF, "-w", "-F", "a", "--", os.path.realpath(file))
    return not {"aw", "au"}.isdisjoint(listed.split())


def write_back(file: int) -> None:  # no call does this for one disk
    return


def flush_path(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        flush(descriptor)
    finally:
        os.close(descriptor)


def rename_at_once(path: str, to: str, *, is_swap: bool) -> bool:
    old, new = os.fsencode(path), os.fsencode(to)
    return posix._renamed("renamex_np", old, new, 2 if is_swap else 4)


def watched_path(folder: Path) -> str:
    # Events have the case and Unicode form of the disk; `resolve` keeps the typed ones.
    with suppress(OSError):
        descriptor = os.open(folder, os.O_RDONLY)
        try:
            found = fcntl.fcntl(descriptor, _GET_PATH, bytes(_MAX_PATH_BYTES))
        finally:
            os.close(descriptor)
        return os.fsdecode(found.partition(b"\0")[0])
    return str(folder)


def forbid_core_files() -> None:
    posix._forbid_core_files()


def allow_many_files() -> None:
    import resource

    now, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    if 0 <= now < _OPEN_FILES:
        wanted = _OPEN_FILES if most < 0 else min(most, _OPEN_FILES)
        resource.setrlimit(resource.RLIMIT_NOFILE, (wanted, most))


def resident_bytes() -> int:
    return 0


def used_memory() -> int:
    import resource

    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss  # bytes on macOS


def steady_ns() -> int:
    return time.clock_gettime_ns(time.CLOCK_MONOTONIC)


def file_opener(environment: Mapping[str, str]) -> Callable[[Path], bool] | None:
    import plistlib

    path = Path(environment.get("HOME", "/"), _HANDLERS)
    try:
        handlers = plistlib.loads(path.read_bytes())["LSHandlers"]
    except OSError, ValueError, KeyError:  # no default program was ever changed
        return posix._opening_by(["open", "%u"], environment)
    by_scheme = {
        e.get("LSHandlerURLScheme"): e.get("LSHandlerRoleAll") for e in handlers
    }
    browser = by_scheme.get("http") or "com.apple.Safari"
    return posix._opening_by(["open", "-b", browser, "%u"], environment)


def is_denied_locally(error: OSError) -> bool:
    return error.errno == errno.EHOSTUNREACH


def gateways() -> list[tuple[str, str]]:
    said = _output("/usr/sbin/netstat", "-rn", "-f", "inet")
    found = re.findall(r"^default +([\d.]+) +\S+ +(\w+)", said, re.MULTILINE)
    return [(name, ip) for ip, name in found]


def hardware_address(interface: str, neighbour: str) -> str | None:
    said = _output("/usr/sbin/arp", "-n", "-i", interface, neighbour)
    found = re.search(r" at ((?:[0-9a-f]{1,2}:){5}[0-9a-f]{1,2}) ", said)
    return found and ":".join(each.zfill(2) for each in found[1].split(":"))


def notification_commands(title: str, text: str) -> list[list[str]]:
    script = f'display notification "{text}" with title "{title}"'
    return [["/usr/bin/osascript", "-e", script]]


@cache
def user_language() -> str:
    return _output("/usr/bin/defaults", "read", "-g", "AppleLocale").strip()


def is_on_battery() -> bool:
    return "'Battery Power'" in _output("/usr/bin/pmset", "-g", "batt")


def limit_unsent(connection: socket.socket, size: int) -> None:
    connection.setsockopt(_IPPROTO_TCP, _TCP_NOTSENT_LOWAT, size)


def _output(*command: str) -> str:
    import subprocess

    with suppress(OSError, subprocess.SubprocessError):
        return subprocess.check_output(command, encoding="utf-8", timeout=5)  # noqa: S603  # the system's own
    return ""
