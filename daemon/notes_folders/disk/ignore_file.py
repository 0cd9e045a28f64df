"""Follows the ignore file of a folder while it is edited."""

from pathlib import Path
from typing import Final

from daemon.interchange.ignore_rules import (
    IgnoreFileError,
    IgnoreRules,
    ignore_bytes,
    read_rules,
)

SETTLED_MS: Final = 1_000
"""Some editors empty or remove a file before they write it. That lets nothing out."""


def ignore_stamp(root: Path) -> bytes | str:
    """Return the bytes of the ignore file of a folder, or why there are none.

    Its time would not do: on FAT, an edit may keep it.
    """
    try:
        return ignore_bytes(root)
    except IgnoreFileError as error:
        return error.reason


class IgnoreFile:
    """The ignore file of one folder. All methods block."""

    def __init__(self, root: Path) -> None:
        """Read nothing yet."""
        self._root = root
        self.rules = IgnoreRules()
        self._stamp: bytes | str | None = None
        """Of the file that `rules` are from."""
        self._seen: tuple[bytes | str, int] | None = None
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
