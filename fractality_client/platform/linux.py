"""The Linux implementation. It also documents the names that `posix` lacks."""

import errno
import fcntl
import os
import re
import signal
import stat
import sys
import time
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING, Final

from fractality_client.platform import posix
from fractality_client.platform.posix import *  # noqa: F403

if TYPE_CHECKING:
    import socket

assert sys.platform == "linux"  # noqa: S101  # for the type checker

NAME: Final[str] = "linux"
REUSES_INODES: Final[bool] = True
"""Whether a new file often gets the inode of one that was just deleted."""
WATCHES_TREES: Final[bool] = False
"""Whether one watch covers all subfolders. On Windows, a watch of a subfolder would
keep people from renaming the folders around it."""
GUARDS_FOLDERS: Final[bool] = False
"""Whether a program needs the person's consent to read folders such as Documents."""
_MOUNTS: Final = Path("/proc/self/mounts")
_MOUNT_INFO: Final = Path("/proc/self/mountinfo")
_POWER_SUPPLIES: Final = Path("/sys/class/power_supply")
_DELEGATING: Final = frozenset({"nfs", "nfs4", "cifs", "smb3"})
_HERE: Final = -100
"""`AT_FDCWD`: paths begin in the working directory."""
_PR_SET_DUMPABLE: Final = 4
_M_ARENA_MAX: Final = -8
_GET_FLAGS, _POINT_TO_POINT, _RUNNING = 0x8913, 0x10, 0x40
"""`SIOCGIFFLAGS`, `IFF_POINTOPOINT` and `IFF_RUNNING` of netdevice(7)."""
_IPPROTO_TCP, _TCP_NOTSENT_LOWAT = 6, 25
"""Of tcp(7). A Python that was built for an old glibc lacks the name of the option."""
_NEWS_OF_ADDRESSES: Final = 0x1 | 0x10 | 0x100
"""The groups `RTMGRP_LINK`, `_IPV4_IFADDR` and `_IPV6_IFADDR` of rtnetlink(7)."""
_IS_COMPLETE: Final = 0x2
"""The flag `ATF_COM` of arp(7)."""


def default_home(environment: Mapping[str, str]) -> Path:
    """Return the home that is used if none is named."""
    return posix._xdg_folder(environment, "XDG_STATE_HOME", ".local/state")


def models_folder(environment: Mapping[str, str]) -> Path:
    """Return where the person's models lie."""
    return posix._xdg_folder(environment, "XDG_DATA_HOME", ".local/share") / "models"


def flush(file: int) -> None:
    """Return when all that was written to a file would survive a power cut."""
    os.fsync(file)


def flush_in_group(file: int) -> None:
    """Flush one of many files; that is complete only after `end_group_flush`."""
    flush(file)


def end_group_flush(file: int) -> None:
    """Complete `flush_in_group` for all files on the same disk as `file`."""


def copy_creation_time(source: str, target: str) -> None:
    """Give a file the creation time of another one if possible. Linux cannot."""


def copy_attributes(source: str, target: str) -> None:
    """Copy a file's extended attributes as far as possible, but no access rights."""
    with suppress(OSError):
        for name in os.listxattr(source, follow_symlinks=False):
            if name.startswith("user."):
                value = os.getxattr(source, name, follow_symlinks=False)
                os.setxattr(target, name, value, follow_symlinks=False)


def write_back(file: int) -> None:
    """Write out the file system of a file, so that `flush` has little left to do.

    It promises nothing: on FUSE, `syncfs` does nothing.
    """
    import ctypes

    ctypes.CDLL(None).syncfs(file)


def flush_path(path: Path) -> None:
    """Make a closed file, or the entries of a folder, durable (fsync)."""
    descriptor = os.open(path, os.O_RDONLY)
    try:
        flush(descriptor)
    finally:
        os.close(descriptor)


def rename_at_once(path: str, to: str, *, is_swap: bool) -> bool:
    """Atomically swap two paths, or rename without replacing; return False if the file
    system cannot.
    """
    old, new = os.fsencode(path), os.fsencode(to)
    return posix._renamed("renameat2", _HERE, old, _HERE, new, 2 if is_swap else 1)


@contextmanager
def mount_watch() -> Iterator[Callable[[], bool]]:
    """Yield a function that returns whether any mount changed since its last call."""
    import select

    changes = select.poll()
    with ExitStack() as stack:
        with suppress(OSError):
            mounts = stack.enter_context(_MOUNTS.open("rb"))
            changes.register(mounts, select.POLLPRI)
        yield lambda: bool(changes.poll(0))


def mounts_among(root: str, folders: Collection[str]) -> set[str]:
    """Return the mount points among `folders`, which are `/`-separated paths
    in `root`.
    """
    try:
        lines = _MOUNT_INFO.read_bytes().splitlines() if folders else []
    except OSError:
        return {each for each in folders if os.path.ismount(os.path.join(root, each))}
    start, found = os.path.join(os.path.realpath(root), ""), set[str]()
    for line in lines:
        source, place = (os.fsdecode(_unescaped(e)) for e in line.split(b" ")[3:5])
        # `ismount` misses a bind mount from the same disk. A folder mounted onto itself
        # does not count: systemd does that for the service's sandbox.
        if place.startswith(start) and (
            not place.endswith(source) or os.path.ismount(place)
        ):
            found.add(place.removeprefix(start))
    return found.intersection(folders)


def _unescaped(path: bytes) -> bytes:
    return re.sub(rb"\\([0-7]{3})", lambda e: bytes([int(e[1], 8)]), path)


def watched_path(folder: Path) -> str:
    """Return the path by which to watch a folder; all event paths begin with it."""
    return str(folder)


def needs_polling(folder: Path) -> bool:
    """Whether a folder gets no change events, as on a Windows drive under WSL."""
    is_wsl = "microsoft" in os.uname().release.lower()
    return is_wsl and _file_system(folder) in {"9p", "drvfs", "virtiofs"}


def is_held(file: Path) -> bool:
    """Whether a program has a file open for writing, so that it must not be replaced.

    The kernel refuses a read lease on such a file.
    """
    try:
        descriptor = os.open(file, os.O_RDONLY | posix.NO_FOLLOW)
    except OSError:
        return False
    try:
        # A writer that comes during the lease causes a signal, and SIGIO would kill us.
        fcntl.fcntl(descriptor, fcntl.F_SETSIG, signal.SIGURG)
        fcntl.fcntl(descriptor, fcntl.F_SETLEASE, fcntl.F_RDLCK)
        fcntl.fcntl(descriptor, fcntl.F_SETLEASE, fcntl.F_UNLCK)
    except OSError as error:
        real = Path(os.path.realpath(file))
        # A network disk also refuses if its server has not delegated the file.
        if error.errno == errno.EAGAIN and _file_system(real) not in _DELEGATING:
            return True
        return _has_writer(str(real))
    finally:
        os.close(descriptor)
    return False


def _has_writer(file: str) -> bool:
    """Whether a process that this user may inspect has a file open for writing."""
    for descriptors in Path("/proc").glob("[0-9]*/fd"):
        with suppress(OSError), os.scandir(descriptors) as links:
            for link in links:
                with suppress(OSError):  # it was closed meanwhile
                    is_same = os.readlink(link) == file
                    if is_same and os.lstat(link).st_mode & stat.S_IWUSR:
                        return True
    return False


def _file_system(path: Path) -> str:
    kind, longest = "", -1
    with suppress(OSError):
        for line in _MOUNTS.read_bytes().splitlines():
            _, escaped, found, *_ = line.split()
            place = _unescaped(escaped)
            if len(place) >= longest and path.is_relative_to(os.fsdecode(place)):
                kind, longest = os.fsdecode(found), len(place)
    return kind


def forbid_core_files() -> None:
    """Keep the memory of this process out of core files, because keys are in it.

    Linux also passes cores to programs such as Apport, whatever the limit is. It does
    not if the process is not dumpable. Then other programs of the same user cannot read
    the memory, either.
    """
    import ctypes

    posix._forbid_core_files()
    ctypes.CDLL(None).prctl(_PR_SET_DUMPABLE, 0, 0, 0, 0)


def allow_many_files() -> None:
    """Raise the limit of open files, if the system's is too low for a daemon."""


def share_heap() -> None:
    """Let all threads allocate from one heap; call it before any starts.

    glibc gives each thread an arena, whose free memory the others cannot use. They
    would gain little by that, as only one runs Python at a time.
    """
    import ctypes

    set_option = getattr(ctypes.CDLL(None), "mallopt", None)
    if set_option is not None:
        set_option(_M_ARENA_MAX, 1)


def return_free_memory() -> None:
    """Return free memory of the C library to the system, where it supports that."""
    import ctypes

    trim = getattr(ctypes.CDLL(None), "malloc_trim", None)
    if trim is not None:
        trim(0)


def resident_bytes() -> int:
    """Return the resident memory of this process; 0 if the system does not tell."""
    try:
        with open("/proc/self/statm", encoding="ascii") as file:
            pages = int(file.read().split()[1])
    except OSError:
        return 0
    return pages * os.sysconf("SC_PAGE_SIZE")  # 16 KiB on some ARM machines


def used_memory() -> int:
    """Return `resident_bytes`, or its peak where the system tells only that."""
    return resident_bytes()


def steady_ns() -> int:
    """Return the time of a monotonic clock that also runs during sleep."""
    return time.clock_gettime_ns(time.CLOCK_BOOTTIME)


def file_opener(environment: Mapping[str, str]) -> Callable[[Path], bool] | None:
    """Return a function that opens a file in the browser; None without a desktop.

    The program for HTML files can be another one, such as an editor.
    """
    from fractality_client.platform.desktop_entries import browser_command

    if not environment.get("DISPLAY") and not environment.get("WAYLAND_DISPLAY"):
        return None
    commands = filter(None, (browser_command(environment), ["xdg-open", "%u"]))
    return next(
        filter(None, (posix._opening_by(e, environment) for e in commands)), None
    )


def is_denied_locally(error: OSError) -> bool:
    """Whether an error may mean that the system denies access to the local network."""
    return False


def address_news() -> socket.socket | None:
    """Return a socket that becomes readable when network addresses change, or None."""
    import socket

    with suppress(OSError), ExitStack() as failing:
        kind = socket.SOCK_RAW | socket.SOCK_NONBLOCK
        news = socket.socket(socket.AF_NETLINK, kind, socket.NETLINK_ROUTE)
        failing.callback(news.close)
        news.bind((0, _NEWS_OF_ADDRESSES))
        failing.pop_all()
        return news
    return None


def interface_state(name: str) -> tuple[bool, bool]:
    """Return whether an interface is connected, and whether it is known as a tunnel."""
    import fcntl
    import socket
    import struct

    with socket.socket(type=socket.SOCK_DGRAM) as probe:
        asked = struct.pack("16s24x", name.encode(errors="surrogateescape"))
        try:
            (flags,) = struct.unpack_from("16xH", fcntl.ioctl(probe, _GET_FLAGS, asked))
        except OSError as error:  # it has just gone, or the system does not tell
            return error.errno != errno.ENODEV, False
    return bool(flags & _RUNNING), bool(flags & _POINT_TO_POINT)


def keep_to_interface(hearing: socket.socket, name: str) -> None:
    """Bind a socket to one interface. Otherwise Linux also delivers the multicast that
    other sockets joined on other networks.
    """
    import socket

    with suppress(OSError):  # before Linux 5.7, only root may
        hearing.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, os.fsencode(name))


def routed_interfaces() -> list[str]:
    """Return the interfaces with a gateway, the best first, if that is cheap to find
    out.
    """
    return [name for name, _ in gateways()]


def gateways() -> list[tuple[str, str]]:
    """Return interface and IPv4 address of each router, the best first. May wait."""
    import socket

    found = sorted(
        (int(metric), name, int(gateway, 16).to_bytes(4, sys.byteorder))
        for name, _, gateway, _, _, _, metric, mask, *_ in _table("route")
        if int(gateway, 16) and not int(mask, 16)
    )
    return [(name, socket.inet_ntoa(gateway)) for _, name, gateway in found]


def hardware_address(interface: str, neighbour: str) -> str | None:
    """Return the MAC address of a neighbour, if the system knows it. May wait."""
    for ip, _, flags, hardware, *_, name in _table("arp"):
        if int(flags, 16) & _IS_COMPLETE and (ip, name) == (neighbour, interface):
            return hardware
    return None


def notification_commands(title: str, text: str) -> list[list[str]]:
    """Return alternative commands that show a desktop notification. The texts must
    contain no quotes.
    """
    name = "org.freedesktop.Notifications"
    call = ["busctl", "--user", "--", "call", name, "/" + name.replace(".", "/"), name]
    values = ["susssasa{sv}i", title, "0", "", title, text, "0", "0", "-1"]
    return [["notify-send", title, text], [*call, "Notify", *values]]


def user_language() -> str:
    """Return the user's language, such as `de_AT`, where no variable has it."""
    return ""


def is_on_battery() -> bool:
    """Whether the machine runs on its battery; False if that is unknown. May wait."""
    return _is_discharging(_POWER_SUPPLIES)


def _is_discharging(supplies: Path) -> bool:
    def read(supply: Path, name: str) -> str:
        with suppress(OSError):
            return (supply / name).read_text("utf-8", "replace").strip()
        return ""

    # The battery of a mouse has the scope "Device".
    own = [each for each in supplies.glob("*") if read(each, "scope") != "Device"]
    batteries = [each for each in own if read(each, "type") == "Battery"]
    is_plugged = any(
        read(each, "online") in {"1", "2"} for each in own if each not in batteries
    )
    return not is_plugged and any(
        read(each, "status") == "Discharging" for each in batteries
    )


def _table(name: str) -> list[list[str]]:
    try:  # under systemd, /proc/net may be hidden
        lines = Path("/proc/self/net", name).read_text("utf-8", "replace").splitlines()
    except OSError:
        return []
    return [line.split() for line in lines[1:]]


def limit_unsent(connection: socket.socket, size: int) -> None:
    """Limit the unsent data that the kernel buffers for a TCP connection to `size`
    bytes.
    """
    connection.setsockopt(_IPPROTO_TCP, _TCP_NOTSENT_LOWAT, size)
