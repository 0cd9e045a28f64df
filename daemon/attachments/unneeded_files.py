"""Decides which files this device deletes: those that nobody needs, or too many."""

from collections.abc import Callable, Collection, Iterable
from typing import Final

from daemon.attachments.file_store import HeldFile
from transport.file_sync.frames import FileHash

GRACE_MS: Final = 7 * 24 * 3600 * 1000
"""A file that no thought has stays so long after its last use: a thought may come."""


def unneeded(
    held: Iterable[HeldFile], described: Collection[FileHash], now_ms: int
) -> list[FileHash]:
    """Return the files that no node describes, visible or in the trash."""
    return [
        file.hash
        for file in held
        if file.hash not in described and file.used_ms < now_ms - GRACE_MS
    ]


def superfluous_files(
    held: Iterable[HeldFile], limit: int, is_kept: Callable[[FileHash], bool]
) -> list[FileHash]:
    """Return what to delete to have at most `limit` bytes, the longest unused first.

    A file goes only if another device keeps it for good (`is_kept`).
    """
    latest_last = sorted(held, key=lambda file: file.used_ms)
    excess = sum(file.size for file in latest_last) - limit
    found = []
    for file in latest_last:
        if excess <= 0:
            break
        if is_kept(file.hash):
            found.append(file.hash)
            excess -= file.size
    return found
