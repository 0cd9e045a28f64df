"""Renames files so that nothing is overwritten which another program has just written.

Linux and macOS can do that in one step, but not on every disk. Elsewhere, a file that
appears between a look and the renaming is lost.
"""

import ctypes
import errno
import os
import sys
from typing import Final

_HERE: Final = -100
"""Linux's `AT_FDCWD`: paths begin in the working directory."""
_UNSUPPORTED: Final = (errno.EINVAL, errno.ENOSYS, errno.ENOTSUP)
_ONLY_IF_FREE, _EXCHANGE = (4, 2) if sys.platform == "darwin" else (1, 2)
"""From macOS's `renamex_np(2)` and Linux's `renameat2(2)`."""


def exchange(path: str, other: str) -> bool:
    """Let two files swap their names; return False if this disk cannot do that.

    Raises `OSError`, also if one of them is gone.
    """
    return _rename(path, other, _EXCHANGE)


def rename_if_free(path: str, to: str) -> None:
    """Give a file a name that no file has; raise `FileExistsError` if one has it."""
    if not _rename(path, to, _ONLY_IF_FREE):
        if os.path.lexists(to):
            raise FileExistsError(errno.EEXIST, os.strerror(errno.EEXIST))
        os.rename(path, to)


def _rename(path: str, to: str, how: int) -> bool:
    library = ctypes.CDLL(None, use_errno=True)
    old, new = os.fsencode(path), os.fsencode(to)
    if hasattr(library, "renameat2"):
        failed = library.renameat2(_HERE, old, _HERE, new, how)
    elif hasattr(library, "renamex_np"):
        failed = library.renamex_np(old, new, how)
    else:
        return False
    number = ctypes.get_errno()
    if failed and number not in _UNSUPPORTED:
        raise OSError(number, os.strerror(number))
    return not failed
