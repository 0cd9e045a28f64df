"""Flushes many new files together, which takes a fraction of the time."""

import os
from typing import Final, Self

from fractality_client import platform

MOST_FILES: Final = 50
"""The most files per flush group. Each stays open until it is flushed, and macOS allows
a process 256.
"""
_MANY: Final = 8


class FlushGroup:
    """Files that are written but not durable yet. Its context closes them."""

    def __init__(self) -> None:
        self._files: dict[str, int] = {}

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        while self._files:
            os.close(self._files.popitem()[1])

    def add(self, path: str, file: int) -> None:
        """Keep a file open to flush it later; the caller closes its own descriptor."""
        self._files[path] = os.dup(file)

    def flush(self) -> dict[str, OSError]:
        """Flush and close each file; return those that failed, with the errors."""
        failed: dict[str, OSError] = {}
        if len(self._files) >= _MANY:
            platform.write_back(next(iter(self._files.values())))
        by_disk: dict[int, list[str]] = {}
        for path, file in self._files.items():
            try:
                platform.flush_in_group(file)
                by_disk.setdefault(os.fstat(file).st_dev, []).append(path)
            except OSError as error:
                failed[path] = error
        for paths in by_disk.values():
            try:
                platform.end_group_flush(self._files[paths[-1]])
            except OSError as error:
                failed |= dict.fromkeys(paths, error)
        while self._files:
            path, file = self._files.popitem()
            try:
                os.close(file)
            except OSError as error:
                failed.setdefault(path, error)
        return failed
