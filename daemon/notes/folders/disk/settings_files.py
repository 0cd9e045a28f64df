"""Reads the files in which Obsidian keeps the settings of a vault."""

import stat
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from daemon.notes.moving.obsidian import (
    MAX_SETTINGS_BYTES,
    SETTINGS_FILES,
    VaultSettings,
    read_settings,
)


def settings_stamp(root: Path) -> dict[str, tuple[int, int, int]]:
    """Return a stat fingerprint of each settings file, which may be a link."""
    stamp: dict[str, tuple[int, int, int]] = {}
    for name in SETTINGS_FILES:
        with suppress(OSError):
            found = (root / name).stat()
            if stat.S_ISREG(found.st_mode):
                stamp[name] = found.st_ino, found.st_size, found.st_mtime_ns
    return stamp


class SettingsFiles:
    """The settings of one vault."""

    def __init__(self, root: Path) -> None:
        self._root = root
        self._last: VaultSettings | None = None

    def follow(self, tell: Callable[[VaultSettings], None]) -> None:
        """Call `tell` with the settings if they changed since the last call. Blocks.

        It is not called if the folder never had settings files: another device may have
        them.
        """
        files: dict[str, bytes] = {}
        for name in settings_stamp(self._root):
            try:
                with (self._root / name).open("rb") as file:
                    files[name] = file.read(MAX_SETTINGS_BYTES)
            except OSError:
                return
        settings = read_settings(files)
        if settings != self._last and (files or self._last is not None):
            tell(settings)
            self._last = settings
