"""Follows the ignore file of a folder while it is edited."""

import os
from pathlib import Path
from typing import Final

from daemon.interchange.ignore_rules import IGNORE_FILE, IgnoreRules, read_rules

SETTLED_MS: Final = 1_000
"""Some editors empty or remove a file before they write it. That lets nothing out."""


def ignore_stamp(root: Path) -> tuple[int, ...]:
    """Return what changes whenever the ignore file of a folder does."""
    try:
        found = os.stat(root / IGNORE_FILE)
    except OSError:
        return ()
    return found.st_ino, found.st_size, found.st_mtime_ns, found.st_ctime_ns


class IgnoreFile:
    """The ignore file of one folder. All methods block."""

    def __init__(self, root: Path) -> None:
        """Read nothing yet."""
        self._root = root
        self.rules = IgnoreRules()
        self._stamp: tuple[int, ...] | None = None
        """Of the file that `rules` are from."""
        self._seen: tuple[tuple[int, ...], int] | None = None
        """Another one, and since when the file has it."""

    def read(self) -> None:
        """Read the file now. Raises `IgnoreFileError`."""
        stamp = ignore_stamp(self._root)
        self.rules = read_rules(self._root)
        self._stamp, self._seen = stamp, None

    def is_outdated(self) -> bool:
        """Whether the file has changed since it was read; then all else must wait."""
        return self._stamp != ignore_stamp(self._root)

    def follow(self, now_ms: int) -> bool:
        """Read the file if it is new, or changed and settled; return whether it was.

        Raises `IgnoreFileError`.
        """
        stamp = ignore_stamp(self._root)
        if self._stamp == stamp:
            return False
        if self._seen is None or self._seen[0] != stamp:
            self._seen = stamp, now_ms
        if self._stamp is not None and now_ms - self._seen[1] < SETTLED_MS:
            return False
        self.read()
        return True
