"""Distinguishes the marker file of a shared folder from its copies."""

import os
from pathlib import Path

from daemon.formats.folder_marker import MARKER_FILE
from fractality_client import platform

type MarkerStamp = tuple[int, int]
"""A marker's inode and change time. Renaming its folder keeps both; copying doesn't."""


def marker_stamp(folder: Path) -> MarkerStamp | None:
    """Return the stamp of a folder's marker, if it has one."""
    path = os.path.join(folder, MARKER_FILE)
    try:
        found = os.lstat(path)
    except OSError:
        return None
    return found.st_ino % 2**64, platform.touched_ns(path, found)


def is_same_marker(known: MarkerStamp, found: MarkerStamp) -> bool:
    """Whether two stamps from one path are of one file.

    FAT and some network disks number their files anew at each mount, and a `chmod`
    changes the time.
    """
    has_inode = found[0] != 0 and not platform.REUSES_INODES
    return known[1] == found[1] or (has_inode and known[0] == found[0])


def has_moved_marker(folder: Path, known: MarkerStamp) -> bool:
    """Whether a folder at another path has the very marker that had this stamp."""
    try:  # a hard link has the same stamp
        is_single = os.lstat(folder / MARKER_FILE).st_nlink <= 1
    except OSError:
        return False
    return is_single and marker_stamp(folder) == known
