"""Files on Windows: bytes, locks, durability and rights. See `posix` and `linux`."""

import ctypes
import errno
import os
import re
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, Final

assert sys.platform == "win32"  # noqa: S101  # for the type checker

import msvcrt  # noqa: E402
from ctypes import byref, c_void_p, wintypes  # noqa: E402

NO_FOLLOW: Final = 1 << 30

_kernel: Final = ctypes.WinDLL("kernel32", use_last_error=True)
_security: Final = ctypes.WinDLL("advapi32", use_last_error=True)
_kernel.CreateFileW.restype = ctypes.c_ssize_t
_READ, _WRITE, _SHARE_ALL, _ALSO_FOLDERS = 0x80000000, 0x40000000, 7, 0x02000000
_CREATE_NEW, _CREATE_ALWAYS, _OPEN_EXISTING, _OPEN_ALWAYS = 1, 2, 3, 4
_RIGHTS, _NOT_INHERITED, _OF_FILE, _LOCKED = 4, 0x80000000, 1, 33
_OTHERS: Final = re.compile(r"NO_ACCESS_CONTROL|\(A;[^)]*;(WD|AU|BU|BG|IU|AN|DU)\)")
"""In SDDL: no list of rights at all, or a right for a group such as Everyone."""
_NO_NAME: Final = re.compile(
    r'[<>:"\\|?*\x00-\x1f]|[. ](/|$)|(^|/)[^/.]{1,6}~\d/'
    r"|(^|/)(con|prn|aux|nul|con(in|out)\$|(com|lpt)[\d¹²³]) *([./]|$)",
    re.IGNORECASE,
)
"""Matches paths that are invalid on Windows: forbidden characters, a trailing dot or
space, a folder's 8.3 short name, or a device name.
"""
_PAUSES_SECONDS: Final = (0.01, 0.02, 0.05, 0.1, 0.3, 0.5, 1.0)
_LOOK, _DELETE, _DENIED, _SHARED = 0x80, 0x10000, 5, 32
_SET_TIMES: Final = 0x100
"""`FILE_WRITE_ATTRIBUTES`."""
_seeking: Final = threading.Lock()


class _Attributes(ctypes.Structure):
    _fields_ = (("size", wintypes.DWORD), ("rights", c_void_p), ("heir", wintypes.BOOL))


def _check(result: Any) -> None:
    if not result:
        raise ctypes.WinError(ctypes.get_last_error())


def _user_of(process: c_void_p) -> str:
    """Return the SID of the user of a process."""
    token, text, size = c_void_p(), wintypes.LPWSTR(), wintypes.DWORD()
    user = (c_void_p * 64)()
    _check(_security.OpenProcessToken(process, 8, byref(token)))
    try:
        room = ctypes.sizeof(user)
        _check(_security.GetTokenInformation(token, 1, user, room, byref(size)))
        _check(_security.ConvertSidToStringSidW(c_void_p(user[0]), byref(text)))
        return str(text.value)
    finally:
        _kernel.LocalFree(text)
        _kernel.CloseHandle(token)


_ME: Final = _user_of(c_void_p(-1))


@contextmanager
def _own_rights() -> Iterator[_Attributes]:
    """Yield inheritable security attributes that allow only this user and
    the system.
    """
    rights, text = c_void_p(), f"D:P(A;OICI;FA;;;{_ME})(A;OICI;FA;;;SY)"
    read = _security.ConvertStringSecurityDescriptorToSecurityDescriptorW
    _check(read(text, 1, byref(rights), None))
    try:
        yield _Attributes(ctypes.sizeof(_Attributes), rights, 0)
    finally:
        _kernel.LocalFree(rights)


def open_file(path: str | Path, flags: int, mode: int = 0o600) -> int:
    if flags & NO_FOLLOW and os.path.islink(path):
        raise OSError(errno.ELOOP, os.strerror(errno.ELOOP), str(path))
    access = {os.O_RDONLY: _READ, os.O_WRONLY: _WRITE}.get(flags & 3, _READ | _WRITE)
    how = {
        0: _OPEN_EXISTING,
        os.O_CREAT: _OPEN_ALWAYS,
        os.O_CREAT | os.O_TRUNC: _CREATE_ALWAYS,
    }.get(flags & (os.O_CREAT | os.O_EXCL | os.O_TRUNC), _CREATE_NEW)
    with _own_rights() as own:
        rights = None if mode & 0o077 else byref(own)
        handle = _kernel.CreateFileW(
            str(path), access, _SHARE_ALL, rights, how, _ALSO_FOLDERS, None
        )
        if handle == -1:
            number = ctypes.get_last_error()
            raise OSError(0, ctypes.FormatError(number), str(path), number)
    return msvcrt.open_osfhandle(handle, os.O_NOINHERIT | flags & os.O_APPEND)


def read_at(file: int, size: int, offset: int, /) -> bytes:
    with _seeking:
        os.lseek(file, offset, os.SEEK_SET)
        return os.read(file, size)


def write_at(file: int, content: bytes, offset: int, /) -> int:
    with _seeking:
        os.lseek(file, offset, os.SEEK_SET)
        return os.write(file, content)


def flush(file: int) -> None:
    os.fsync(file)


def flush_in_group(file: int) -> None:
    flush(file)


def end_group_flush(file: int) -> None:
    pass


@contextmanager
def _handle(file: str, access: int) -> Iterator[c_void_p]:
    handle = _kernel.CreateFileW(
        file, access, _SHARE_ALL, None, _OPEN_EXISTING, 0, None
    )
    _check(handle != -1)
    try:
        yield c_void_p(handle)
    finally:
        _kernel.CloseHandle(c_void_p(handle))


def copy_creation_time(source: str, target: str) -> None:
    created = wintypes.FILETIME()
    with suppress(OSError):
        with _handle(source, _LOOK) as old:
            _check(_kernel.GetFileTime(old, byref(created), None, None))
        with _handle(target, _SET_TIMES) as new:
            _check(_kernel.SetFileTime(new, byref(created), None, None))


def copy_attributes(source: str, target: str) -> None:  # it has streams instead
    pass


def write_back(file: int) -> None:  # no call does this for one disk
    return


def flush_path(path: Path) -> None:
    # Not every disk flushes a folder, and a file that is read-only has nothing new.
    is_needed = not path.is_dir() and os.access(path, os.W_OK)
    with suppress(*(() if is_needed else (OSError,))):
        descriptor = open_file(path, os.O_WRONLY)
        try:
            flush(descriptor)
        finally:
            os.close(descriptor)


def patiently(change: Callable[[], object]) -> None:
    for pause in _PAUSES_SECONDS:  # a command, a virus scanner or Dropbox may read it
        with suppress(PermissionError):
            change()
            return
        time.sleep(pause)
    change()


def lock(file: int, *, wait: bool = False) -> None:
    # Locked bytes cannot be read, so lock one byte far beyond the end.
    place = (ctypes.c_uint64 * 4)(0, 0, 1 << 62, 0)
    handle = c_void_p(msvcrt.get_osfhandle(file))
    is_locked = _kernel.LockFileEx(handle, 2 if wait else 3, 0, 1, 0, place)
    if not is_locked and ctypes.get_last_error() == _LOCKED:
        raise BlockingIOError(errno.EAGAIN, os.strerror(errno.EAGAIN))
    _check(is_locked)


def rename_at_once(path: str, to: str, *, is_swap: bool) -> bool:
    if not is_swap:
        os.rename(path, to)  # it replaces nothing
    return not is_swap


def make_private_folder(folder: Path) -> None:
    if not folder.is_dir():
        folder.parent.mkdir(parents=True, exist_ok=True)
        with _own_rights() as own:
            _check(_kernel.CreateDirectoryW(str(folder), byref(own)) or folder.is_dir())


def make_private(file: Path) -> None:
    with _own_rights() as own:
        parts = _RIGHTS | _NOT_INHERITED
        _check(_security.SetFileSecurityW(str(file), parts, c_void_p(own.rights)))


def is_private(file: int | Path) -> bool:
    rights, text = c_void_p(), wintypes.LPWSTR()
    asked = (_OF_FILE, _RIGHTS, None, None, None, None, byref(rights))
    if isinstance(file, int):
        fault = _security.GetSecurityInfo(c_void_p(msvcrt.get_osfhandle(file)), *asked)
    else:
        fault = _security.GetNamedSecurityInfoW(str(file), *asked)
    if fault:
        raise ctypes.WinError(fault)
    try:
        write = _security.ConvertSecurityDescriptorToStringSecurityDescriptorW
        _check(write(rights, 1, _RIGHTS, byref(text), None))
        return bool(text.value) and not _OTHERS.search(str(text.value))
    finally:
        _kernel.LocalFree(text)
        _kernel.LocalFree(rights)


def allows_path(path: str) -> bool:
    return _NO_NAME.search(path) is None


def long_path(path: str | Path) -> str:
    # Without the prefix, a path of 260 characters is "not found" (MAX_PATH).
    whole = os.path.abspath(path)
    if whole.startswith(("\\\\?\\", "\\\\.\\")):
        return whole
    return rf"\\?\UNC{whole[1:]}" if whole.startswith("\\\\") else rf"\\?\{whole}"


def touched_ns(file: str, found: os.stat_result) -> int:
    times = (ctypes.c_int64 * 5)()  # FILE_BASIC_INFO; `st_ctime` is when it was made
    handle = _kernel.CreateFileW(file, _LOOK, _SHARE_ALL, None, _OPEN_EXISTING, 0, None)
    if handle != -1:
        _kernel.GetFileInformationByHandleEx(c_void_p(handle), 0, times, 40)
        _kernel.CloseHandle(c_void_p(handle))
    return int(times[3])  # in other units, but it is only compared


def is_held(file: Path) -> bool:
    handle = _kernel.CreateFileW(
        str(file), _DELETE, _SHARE_ALL, None, _OPEN_EXISTING, 0, None
    )
    if handle == -1:
        return ctypes.get_last_error() == _SHARED
    _kernel.CloseHandle(c_void_p(handle))
    return False


def means_held(error: OSError) -> bool:
    # Replacing a file that is open for reading fails with "access denied".
    is_replacing = error.winerror == _DENIED and error.filename2 is not None
    is_open = is_replacing and os.access(error.filename2, os.W_OK)
    return is_open or error.winerror in {_SHARED, _LOCKED}


def set_mode(file: int, mode: int) -> None:
    pass  # a new file inherits the permissions of its folder


def give_to_owner(top: Path) -> None:
    pass  # a new file inherits the rights of its folder


def may_change(folder: Path) -> bool:
    try:
        os.close(open_file(folder, os.O_RDWR))
    except OSError:
        return False
    return True
