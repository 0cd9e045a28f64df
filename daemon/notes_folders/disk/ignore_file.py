"""Follows the ignore file of a folder while it is edited."""

from collections.abc import Sequence
from pathlib import Path
from typing import Final

from daemon.interchange.folder_marker import has_marker
from daemon.interchange.ignore_rules import (
    IGNORE_FILE,
    IgnoreFileError,
    IgnoreRules,
    ignore_bytes,
    read_rules,
)
from fractality_client.messages import Message

SETTLED_MS: Final = 1_000
"""Some editors empty or remove a file before they write it. That lets nothing out."""
_INHERITED: Final = Message(
    "ignore_file.inherited", "what it ignores in this folder is not shared"
)


def ignore_stamp(root: Path) -> bytes | str:
    """Return the bytes of the ignore files of a folder, or why there are none.

    Its time would not do: on FAT, an edit may keep it.
    """
    try:
        return b"\0".join(map(ignore_bytes, (root, *_outer_folders(root))))
    except IgnoreFileError as error:
        return error.reason


def _outer_folders(root: Path) -> Sequence[Path]:
    """Return the folders whose rules apply too: those around that of a shared space."""
    return root.parents if has_marker(root) else ()


class IgnoreFile:
    """The ignore file of one folder. All methods block."""

    def __init__(self, root: Path) -> None:
        """Read nothing yet."""
        self._root = root
        self.rules = IgnoreRules()
        self.remarks: dict[str, str] = {}
        """Names the ignore files of outer folders, of which nobody may think."""
        self._stamp: bytes | str | None = None
        """Of the file that `rules` are from."""
        self._seen: tuple[bytes | str, int] | None = None
        """Another one, and since when the file has it."""

    def read(self) -> None:
        """Read the file now. Raises `IgnoreFileError`."""
        stamp = ignore_stamp(self._root)
        rules, remarks = read_rules(self._root), dict[str, str]()
        for steps, folder in enumerate(_outer_folders(self._root), start=1):
            if (outer := read_rules(folder)).text:
                rules.inherit(outer, f"{self._root.relative_to(folder).as_posix()}/")
                remarks["../" * steps + IGNORE_FILE] = _INHERITED
        self.rules, self.remarks = rules, remarks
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
