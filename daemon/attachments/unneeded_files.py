"""Selects the attachments to delete: unreferenced ones, or any above the limit."""

from collections.abc import Callable, Collection, Iterable
from typing import Final

from crdt.read_model.past.node_past import TRASH_MS
from daemon.attachments.file_store import HeldFile
from transport.file_sync.frames import FileHash

GRACE_MS: Final = TRASH_MS
"""How long an unreferenced file stays after its last use: the history can restore a
replaced one, and the note of a new one may yet arrive.
"""


def unneeded(
    held: Iterable[HeldFile], described: Collection[FileHash], now_ms: int
) -> list[FileHash]:
    """Return the stored files not in `described` and unused for over `GRACE_MS`."""
    return [
        file.hash
        for file in held
        if file.hash not in described and file.used_ms < now_ms - GRACE_MS
    ]


def superfluous_files(
    held: Iterable[HeldFile], limit: int, is_kept: Callable[[FileHash], bool]
) -> list[FileHash]:
    """Return the files to delete to fit `limit` bytes, least recently used first.

    A file is deleted only if another device keeps it permanently (`is_kept`).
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
