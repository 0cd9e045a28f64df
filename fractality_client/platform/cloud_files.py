"""Recognises files that a sync client lists, but has not downloaded.

Some clients put a placeholder with another name there. On macOS and Windows the file
keeps its name and is *dataless*: reading it fails unless the system can download it.
"""

import errno
import os
from pathlib import Path
from typing import Final

_ICLOUD: Final = ".icloud"
PLACEHOLDER_SUFFIXES: Final = (".nextcloud", ".owncloud")
_DATALESS_FLAG: Final = 0x40000000
"""`SF_DATALESS` of chflags(2) on macOS."""
_DATALESS_ATTRIBUTES: Final = 0x1000 | 0x40000 | 0x400000
"""`FILE_ATTRIBUTE_OFFLINE`, `_RECALL_ON_OPEN` and `_RECALL_ON_DATA_ACCESS`."""


def original_name(name: str) -> str | None:
    """Return the name of the file that a placeholder replaces; None if it is none."""
    if name.startswith(".") and name.endswith(_ICLOUD):
        return name[1 : -len(_ICLOUD)] or None
    if name.endswith(PLACEHOLDER_SUFFIXES):
        return name.rpartition(".")[0] or None
    return None


def placeholder_names(name: str) -> list[str]:
    """Return the names that a placeholder for a file can have."""
    return [f".{name}{_ICLOUD}", *(name + each for each in PLACEHOLDER_SUFFIXES)]


def means_dataless(error: OSError, path: str | Path) -> bool:
    """Whether a file or folder could not be read because it is only in the cloud."""
    if error.errno == errno.EDEADLK:  # see getiopolicy_np(3)
        return True
    try:  # a failed download can raise any error
        found = os.lstat(path)
    except OSError:
        return False
    return bool(
        getattr(found, "st_flags", 0) & _DATALESS_FLAG
        or getattr(found, "st_file_attributes", 0) & _DATALESS_ATTRIBUTES
    )
