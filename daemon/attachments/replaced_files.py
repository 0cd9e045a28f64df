"""Selects the replaced versions of an attachment to delete before their 30 days end.

Rules of this file, which hold whatever the sizes are:
1. The last version from each device stays. After a stale or concurrent save, it may be
   the only copy of that device's work.
2. The version from before a run of saves stays, as does one that was then halved.
"""

from collections.abc import Hashable, Mapping, Sequence
from itertools import pairwise
from typing import Final

import msgspec

from crdt.read_model.past.history import HistoryEntry
from daemon.attachments.described import hash_of
from transport.file_sync.frames import FileHash

MAX_VERSIONS: Final = 32
_ROOM_IN_SIZES: Final = 2
_LEAST_ROOM_BYTES: Final = 1_500_000
_PAUSE_MS: Final = 10 * 60 * 1000
"""A pause of this length ends a run of saves."""
_DAY_MS: Final = 24 * 3600 * 1000


class PastFile(msgspec.Struct, frozen=True):
    """A file that a node has described, and the device and time of that change."""

    hash: FileHash
    device: Hashable
    time_ms: int


def file_versions(current: FileHash, history: Sequence[HistoryEntry]) -> list[PastFile]:
    """Return the versions of a node's file, the current one first."""
    versions: list[PastFile] = []
    after: FileHash | None = current
    for entry in history:
        before = None if entry.former_file is None else hash_of(entry.former_file)
        if after is not None and before != after:
            versions.append(PastFile(after, entry.device, entry.time_ms))
        after = before
    return versions


def thinned_versions(
    versions: Sequence[PastFile], sizes: Mapping[FileHash, int], size: int
) -> set[FileHash]:
    """Return the replaced versions to delete.

    `sizes` has the stored ones that nothing else needs, and `size` is that of the
    current one. The newest stays; then, while they fit, the
    last of each day and others.
    """
    stored = [each for each in versions[1:] if each.hash in sizes]
    of_devices = {each.device: each.hash for each in reversed(versions)}
    of_days = {each.time_ms // _DAY_MS: each.hash for each in reversed(versions)}
    kept = {*of_devices.values(), *(each.hash for each in stored[:1])} & sizes.keys()
    kept |= _before_runs(versions, sizes, size)
    room = max(_ROOM_IN_SIZES * max([size, *sizes.values()]), _LEAST_ROOM_BYTES)
    room -= sum(sizes[each] for each in kept)
    last_of_day = {*of_days.values()}
    for each in sorted(stored, key=lambda each: each.hash not in last_of_day):
        fits = sizes[each.hash] <= room and len(kept) < MAX_VERSIONS
        if fits and each.hash not in kept:
            kept.add(each.hash)
            room -= sizes[each.hash]
    return {each.hash for each in stored} - kept


def _before_runs(
    versions: Sequence[PastFile], sizes: Mapping[FileHash, int], size: int
) -> set[FileHash]:
    """Return the stored versions from before a run of saves or a loss of half the size:
    the newest `MAX_VERSIONS` of them, and the first that was replaced on each day.
    """
    found: list[FileHash] = []
    of_days: dict[int, FileHash] = {}
    for later, each in pairwise(versions):
        if each.hash in sizes:
            has_lasted = (
                each is versions[-1] or later.time_ms - each.time_ms >= _PAUSE_MS
            )
            if has_lasted or sizes[each.hash] > 2 * size:
                found.append(each.hash)
                of_days[later.time_ms // _DAY_MS] = each.hash
            size = sizes[each.hash]
    return {*found[:MAX_VERSIONS], *of_days.values()}
