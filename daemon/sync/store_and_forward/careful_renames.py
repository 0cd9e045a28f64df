"""Renames files so that nothing is overwritten which another program has just written.

Systems can do that in one step, but not on every disk. Elsewhere, a file that
appears between a look and the renaming is lost.
"""

import errno
import os

from fractality_client import platform


def exchange(path: str, other: str) -> bool:
    """Let two files swap their names; return False if this disk cannot do that.

    Raises `OSError`, also if one of them is gone.
    """
    return platform.rename_at_once(path, other, is_swap=True)


def rename_if_free(path: str, to: str) -> None:
    """Give a file a name that no file has; raise `FileExistsError` if one has it."""
    if not platform.rename_at_once(path, to, is_swap=False):
        if os.path.lexists(to):
            raise FileExistsError(errno.EEXIST, os.strerror(errno.EEXIST))
        os.rename(path, to)
