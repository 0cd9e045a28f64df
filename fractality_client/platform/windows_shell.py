"""Windows only: the user's registry, shortcuts and background processes."""

import ctypes
import subprocess
import sys
from collections.abc import Mapping
from contextlib import ExitStack, suppress
from ctypes import byref, c_void_p, c_wchar_p
from pathlib import Path
from typing import Any, Final
from uuid import UUID

from fractality_client import platform

_SHELL_LINK, _LINK_INTERFACE, _FILE_INTERFACE = (
    UUID(f"{number:08x}-0000-0000-c000-000000000046").bytes_le
    for number in (0x21401, 0x214F9, 0x10B)
)
_QUERY, _RELEASE, _SAVE, _SET_ARGUMENTS, _SET_ICON, _SET_PATH = 0, 2, 6, 11, 17, 20
"""The vtable indices of methods in `IUnknown`, `IPersistFile` and `IShellLinkW`."""
_IN_PROCESS: Final = 1


def read_value(key: str, name: str) -> object:
    """Return a value below HKEY_CURRENT_USER, None if there is none."""
    if sys.platform == "win32":
        import winreg

        user = winreg.HKEY_CURRENT_USER
        with suppress(FileNotFoundError), winreg.OpenKey(user, key) as opened:
            return winreg.QueryValueEx(opened, name)[0]
    return None


def write_value(key: str, name: str, text: str | None) -> None:
    """Set a value below HKEY_CURRENT_USER; None removes it."""
    if sys.platform == "win32":
        import winreg

        with winreg.CreateKey(winreg.HKEY_CURRENT_USER, key) as opened:
            if text is not None:
                winreg.SetValueEx(opened, name, 0, winreg.REG_SZ, text)
            elif read_value(key, name) is not None:
                winreg.DeleteValue(opened, name)


def write_shortcut(
    file: Path, program: Path, arguments: str, icon: Path | None = None
) -> None:
    """Write a file .lnk, or raise `OSError`."""
    if sys.platform == "win32":
        ole, link, saving = ctypes.OleDLL("ole32"), c_void_p(), c_void_p()

        def call(of: c_void_p, place: int, *given: Any) -> None:
            methods = ctypes.cast(of, ctypes.POINTER(ctypes.POINTER(c_void_p)))[0]
            kind = ctypes.WINFUNCTYPE(ctypes.HRESULT, *[c_void_p] * (1 + len(given)))
            kind(methods[place])(of, *given)

        with ExitStack() as stack:
            ole.CoInitialize(None)
            stack.callback(ctypes.WinDLL("ole32").CoUninitialize)
            wanted = (_SHELL_LINK, None, _IN_PROCESS, _LINK_INTERFACE)
            ole.CoCreateInstance(*wanted, byref(link))
            stack.callback(call, link, _RELEASE)
            call(link, _SET_PATH, c_wchar_p(str(program)))
            call(link, _SET_ARGUMENTS, c_wchar_p(arguments))
            if icon is not None:
                call(link, _SET_ICON, c_wchar_p(str(icon)), 0)
            call(link, _QUERY, _FILE_INTERFACE, byref(saving))
            stack.callback(call, saving, _RELEASE)
            call(saving, _SAVE, c_wchar_p(str(file)), 1)


def launch(command: str, environment: Mapping[str, str]) -> None:
    """Start a command line as the login does: it lives on, and has no terminal."""
    subprocess.Popen(  # noqa: S603  # our own command, and no shell
        command,
        cwd=Path.home(),
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        **platform.DETACHED,
    )
