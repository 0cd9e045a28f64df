"""Makes and removes the folders inside a notes folder, never through a link.

A folder with only a file manager's files, such as `Thumbs.db`, is empty.
"""

import os
import stat
from contextlib import suppress
from pathlib import Path
from posixpath import dirname
from typing import TYPE_CHECKING

from daemon.notes.folders.disk.inner_mounts import InnerMounts
from daemon.notes.folders.note_paths import item_at
from daemon.notes.foreign_files import is_folder_view
from daemon.notes.moving.folder_tree import folders_of
from fractality_client import platform

if TYPE_CHECKING:
    from collections.abc import Callable


class Subfolders:
    """Creates and removes subfolders. All methods block, and ignore failures."""

    def __init__(self, root: Path, mounts: InnerMounts) -> None:
        self._root = root
        self._mounts = mounts
        self.is_synced: Callable[[str], bool] = lambda _: False
        """Whether a file is in the baseline. Then it is never removed here."""
        self.kept: set[str] = set()
        """Folders that are not pruned when empty."""
        self.empty: set[str] = set()
        """The folders that the last scan found empty."""
        self._last_entry = "", ""
        """The folder that `prune` last found not empty, and the path of an entry."""

    def is_gone(self, path: str) -> bool:
        """Whether a folder is certainly not there, or only under another case."""
        whole = self._root / path
        try:
            if not self._is_direct(path):
                return False
            if not whole.is_dir():
                return True
            if not whole.with_name(whole.name.swapcase()).exists():
                return False
            return item_at(whole.name) not in map(item_at, os.listdir(whole.parent))
        except OSError:
            return False

    def names(self, path: str) -> list[str] | None:
        """Return the names of a folder's entries, None if it cannot be listed."""
        with suppress(OSError):
            if self._is_direct(path):
                with os.scandir(self._root / path) as entries:
                    return [e.name for e in entries if not self._is_spare(path, e)]
        return None

    def make(self, path: str) -> bool:
        """Make a folder; return whether it is there now."""
        with suppress(OSError):
            if self._is_direct(path) and self._root.is_dir():
                (self._root / path).mkdir(parents=True, exist_ok=True)
                return not self.is_gone(path)
        return False

    def prune(self, path: str) -> None:
        """Remove a folder and its parents, while they are empty and not in `kept`."""
        # Listing a large folder for each file that leaves it would be slow.
        if self._last_entry[0] == path and os.path.lexists(self._last_entry[1]):
            return
        with suppress(OSError):
            while path and item_at(path) not in self.kept and self._is_direct(path):
                whole, spare = self._root / path, list[str]()
                with os.scandir(whole) as entries:
                    for each in entries:
                        if not is_folder_view(each.name):
                            self._last_entry = path, each.path
                        if not self._is_spare(path, each):
                            return
                        spare.append(each.name)
                for name in spare:
                    (whole / name).unlink()
                if spare and not (mode := whole.stat().st_mode) & stat.S_IWUSR:
                    # Explorer marks a folder with `desktop.ini` as read-only.
                    whole.chmod(mode | stat.S_IWUSR)
                whole.rmdir()  # fails unless it is empty
                path = dirname(path)

    def _is_spare(self, folder: str, entry: os.DirEntry[str]) -> bool:
        return (
            is_folder_view(entry.name)
            and entry.is_file(follow_symlinks=False)
            and not self.is_synced(f"{folder}/{entry.name}")
        )

    def _is_direct(self, path: str) -> bool:
        if self._mounts.concerns(path):
            return False
        way = (self._root / each for each in (path, *folders_of(path)))
        return platform.allows_path(path) and not any(map(Path.is_symlink, way))
