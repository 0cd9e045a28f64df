"""Renames files without overwriting a file that another program has just written.

This is atomic only on some file systems. On others, a file that appears between the
check and the rename is lost.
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
    """Rename a file; raise `FileExistsError` if the new name is taken."""
    if not platform.rename_at_once(path, to, is_swap=False):
        if os.path.lexists(to):
            raise FileExistsError(errno.EEXIST, os.strerror(errno.EEXIST))
        os.rename(path, to)
