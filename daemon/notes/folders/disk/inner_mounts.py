"""Remembers the subfolders at which disks are mounted.

Rule: while such a disk is missing, nothing below its mount point is read, written or
treated as deleted. Only the person can confirm that it is gone for good.
"""

import os
from collections.abc import Collection, Iterable
from posixpath import basename, dirname

from daemon.notes.folders.note_paths import item_at
from daemon.notes.moving.folder_tree import is_within
from fractality_client import platform


class InnerMounts:
    """The mount points inside one notes folder. All methods block."""

    def __init__(self, root: str, known: Iterable[str]) -> None:
        """`root` is no `long_path`: Python sees no mount point in those."""
        self._root = root
        self.known = frozenset(known)
        """The relative paths of all mount points, whether mounted or not."""

    def missing(self) -> list[str]:
        """Return the known mount points whose disks are absent."""
        return sorted(filter(self._is_missing, self.known))

    def missing_around(self, path: str) -> str | None:
        """Return the mount point of a missing disk on which a path is, if any."""
        for each in self.known:
            if is_within(item_at(path), item_at(each)) and self._is_missing(each):
                return each
        return None

    def concerns(self, folder: str) -> bool:
        """Whether a folder is on a missing disk, or contains its mount point."""
        inside = (each for each in self.known if is_within(each, folder))
        return any(map(self._is_missing, inside)) or bool(self.missing_around(folder))

    def learn(self, folders: Collection[str]) -> None:
        """Record which of `folders` are mount points now."""
        if new := platform.mounts_among(self._root, folders) - self.known:
            # A disk moves along when a folder around it is renamed.
            names = {*map(basename, new)}
            moved = {
                each
                for each in self.known
                if basename(each) in names
                and not os.path.lexists(os.path.join(self._root, dirname(each)))
            }
            self.known = (self.known - moved) | new

    def forget(self, path: str) -> None:
        """Forget the mount points at or below `path` whose disks are absent."""
        self.known -= {each for each in self.missing() if is_within(each, path)}

    def _is_missing(self, path: str) -> bool:
        is_plain_mount = os.path.ismount(os.path.join(self._root, path))  # is quicker
        return not (is_plain_mount or platform.mounts_among(self._root, [path]))
