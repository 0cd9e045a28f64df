"""Keeps the home on Windows out of reach of the Microsoft Store's Python.

What that Python writes below AppData goes into a private folder of its package, one for
each minor version, and Windows deletes that folder with the package. Specification:
"Using Python on Windows", "Redirection of local data".
"""

import os
import sys
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Final

_PACKAGE: Final = "PythonSoftwareFoundation.Python."
_STORES: Final = ("store.db", "joined/store.db")


def is_store_python() -> bool:
    """Whether this Python is the Microsoft Store's, or in an environment made by it."""
    return _PACKAGE.lower() in sys.base_prefix.lower()


def default_home(environment: Mapping[str, str]) -> Path:
    """Return the home that exists, whichever Python made it, or a safe new one."""
    local = _local_data(environment)
    usual, safe = local / "fractality" / "home", _safe_home(environment)
    for home in (usual, safe):
        if _has_store(home):
            return home
    with suppress(OSError):
        pattern = f"{_PACKAGE}*/LocalCache/Local/fractality/home"
        if private := [*filter(_has_store, (local / "Packages").glob(pattern))]:
            return max(private, key=os.path.getmtime)
    return safe if is_store_python() else usual


def models_folder(environment: Mapping[str, str]) -> Path:
    """Return the folder of the models: the usual one, or that beside the home."""
    usual = _local_data(environment) / "fractality" / "models"
    return usual if usual.exists() else default_home(environment).with_name("models")


def home_warning(home: Path, environment: Mapping[str, str]) -> str | None:
    """Return a warning if Windows may delete files of a home together with a Python."""
    real = Path(os.path.realpath(home))
    parts = [part.lower() for part in real.parts]
    is_private = any(part.startswith(_PACKAGE.lower()) for part in parts)
    # In a folder that another Python made there, only new files are redirected.
    is_local = real.is_relative_to(os.path.realpath(_local_data(environment)))
    if not is_private and not (is_store_python() and is_local):
        return None
    return (
        "Windows deletes files of this home when the Python from the Microsoft Store is"
        " removed or reset. To keep them, make a backup with attachments, stop the"
        " daemon ('fractality service remove'), and move the folder"
        f" {real} to {_safe_home(environment)}."
    )


def _has_store(home: Path) -> bool:
    return any(os.path.exists(home / each) for each in _STORES)


def _safe_home(environment: Mapping[str, str]) -> Path:
    profile = environment.get("USERPROFILE") or os.path.expanduser("~")
    return Path(profile, ".fractality", "home")


def _local_data(environment: Mapping[str, str]) -> Path:
    if given := environment.get("LOCALAPPDATA"):
        return Path(given)
    from platformdirs import user_data_path

    return user_data_path()
