"""Makes and removes the folders inside a notes folder, never through a link."""

import os
from contextlib import suppress
from pathlib import Path
from posixpath import dirname
from typing import Final

from daemon.notes_folders.note_paths import item_at
from daemon.sources.arranging.folder_tree import folders_of
from fractality_client import platform

FINDER_FILE: Final = ".DS_Store"
"""A folder with only this file is empty."""


class Subfolders:
    """All methods block. What fails is left as it is."""

    def __init__(self, root: Path) -> None:
        """Touch nothing yet."""
        self._root = root
        self.kept: set[str] = set()
        """Folders that stay without a file."""
        self.empty: set[str] = set()
        """Those that the last scan found empty."""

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
        """Return what a folder has, None if it cannot be listed."""
        with suppress(OSError):
            if self._is_direct(path):
                return [e for e in os.listdir(self._root / path) if e != FINDER_FILE]
        return None

    def make(self, path: str) -> bool:
        """Make a folder; return whether it is there now."""
        with suppress(OSError):
            if self._is_direct(path):
                (self._root / path).mkdir(parents=True, exist_ok=True)
                return not self.is_gone(path)
        return False

    def prune(self, path: str) -> None:
        """Remove a folder and those around it, while they are empty and not kept."""
        with suppress(OSError):
            while path and item_at(path) not in self.kept and self._is_direct(path):
                whole = self._root / path
                if (whole / FINDER_FILE).exists():
                    with os.scandir(whole) as entries:
                        if any(each.name != FINDER_FILE for each in entries):
                            return
                    (whole / FINDER_FILE).unlink()
                whole.rmdir()  # fails unless it is empty
                path = dirname(path)

    def _is_direct(self, path: str) -> bool:
        way = (self._root / each for each in (path, *folders_of(path)))
        return platform.allows_path(path) and not any(map(Path.is_symlink, way))
