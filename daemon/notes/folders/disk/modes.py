"""Computes the modes of files from the shared modes of their nodes."""

import stat
from typing import Final

from crdt.graph.file_modes import READABLE

PERMISSIONS: Final = 0o777
"""Setuid, setgid and the sticky bit are never set."""
_EXECUTE: Final = 0o111
_CLASSES: Final = {stat.S_IRGRP: stat.S_IRWXG, stat.S_IROTH: stat.S_IRWXO}


def first_mode(replaced: int | None, shared: int) -> int:
    """Return the mode for a new file; the system then applies the umask.

    `replaced` is the mode of the file that it replaces, if there is one.
    """
    usual = PERMISSIONS if shared & stat.S_IXUSR else PERMISSIONS & ~_EXECUTE
    mode = usual if replaced is None else replaced & PERMISSIONS
    return mode & ~_classes(READABLE & ~shared)


def changed_mode(mode: int, changed: int, shared: int, allowed: int) -> int:
    """Return a file's `mode` with the `changed` bits taken from its node's mode
    `shared`.

    It gets no bit that is not `allowed` by the umask.
    """
    mode &= PERMISSIONS & ~_classes(changed & ~shared)
    if changed & stat.S_IXUSR:
        readers = (mode & 0o444) >> 2
        mode = mode | (readers & allowed) if shared & stat.S_IXUSR else mode & ~_EXECUTE
    as_owner = (mode >> 6) * _EXECUTE
    return mode | (_classes(changed & shared) & as_owner & allowed)


def closed_by(folder_mode: int) -> int:
    """Return the permission bits of each class that cannot enter a folder."""
    return sum(e for e in _CLASSES.values() if not folder_mode & e & _EXECUTE)


def _classes(readable: int) -> int:
    """Return all permission bits of each class (group, others) whose read bit is in
    `readable`.
    """
    return sum(bits for read, bits in _CLASSES.items() if readable & read)
