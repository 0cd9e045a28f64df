"""Decides which files a device writes to a transfer folder, and which it deletes.

1. The folder alone can restore an empty device: it has a checkpoint and all later
   envelopes, or all envelopes. So the recovery phrase is enough to start over.
2. A device deletes only its own files, and envelopes only if a checkpoint covers them.
3. Several devices may write the same data at once, which only costs space for a while.
4. Files that may hold erased content are deleted once a checkpoint replaces them.
"""

from collections.abc import Mapping, Sequence
from functools import reduce
from typing import Final

import msgspec

from crdt.ids import DeviceId
from crdt.vectors import VersionVector, covers, merged
from transport.folder_sync.manifest import CheckpointFiles, EnvelopeFile, Manifest
from transport.folder_sync.sealed_file import FILE_BYTES
from transport.folder_sync.view import FolderView, available, covered

MANY_BYTES: Final = 4 * 1024 * 1024
"""Bytes of envelopes that a folder may always hold, however small its checkpoint."""
SMALL_BYTES: Final = 4 * 1024
"""A smaller file costs the disk and the sync service as much as one of this size."""
PATIENCE: Final = 4
"""A device that is not in charge of a folder's checkpoint writes a new one only after
this many times the usual amount of envelopes.
"""


class ErasedFiles(msgspec.Struct, frozen=True):
    """Says which files may hold erased content."""

    envelopes: VersionVector
    """Envelopes up to this vector may hold erased content."""
    erasures: VersionVector
    """A checkpoint may hold erased content unless it covers this vector."""

    def has(self, file: EnvelopeFile) -> bool:
        """Whether an envelope file may hold erased content."""
        return file.first <= self.envelopes.get(DeviceId(file.device), 0)

    def to_replace(self, manifest: Manifest) -> VersionVector | None:
        """Return the vector that a checkpoint must cover to replace the manifest's
        files that may hold erased content; None if there are no such files.
        """
        parts: list[VersionVector] = [
            {DeviceId(each.device): each.last}
            for each in manifest.envelopes
            if self.has(each)
        ]
        own = manifest.checkpoint
        if own is not None and not covers(covered(own), self.erasures):
            parts.append(covered(own))
        return reduce(merged, parts, self.erasures) if parts else None


def is_covered(view: FolderView, vector: VersionVector) -> bool:
    """Whether the folder's best checkpoint has arrived whole, and covers `vector`."""
    best = view.checkpoint()
    is_here = best is not None and all(map(view.is_here, best.files))
    return best is not None and is_here and covers(covered(best), vector)


def lacking(view: FolderView, held: VersionVector) -> Mapping[DeviceId, int]:
    """Return the folder's last sequence for each device where it trails `held`."""
    there = available(view)
    return {
        device: there.get(device, 0)
        for device, count in held.items()
        if count > there.get(device, 0)
    }


def is_checkpoint_due(view: FolderView, me: DeviceId) -> bool:
    """Whether `me` should write a checkpoint, as the envelopes after the last are
    large.
    """
    checkpoint = view.checkpoint()
    start = {} if checkpoint is None else covered(checkpoint)
    later = sum(
        each.size
        for each in view.envelopes()
        if each.last > start.get(DeviceId(each.device), 0)
    )
    size = 0 if checkpoint is None else checkpoint.size
    own = view.manifests.get(me)
    is_mine = own is not None and own.checkpoint == checkpoint
    is_my_turn = me == min((me, *view.manifests)) if checkpoint is None else is_mine
    return later > max(MANY_BYTES, size // 2) * (1 if is_my_turn else PATIENCE)


def kept_checkpoint(view: FolderView, own: Manifest) -> CheckpointFiles | None:
    """Return the device's own checkpoint if it is the best one that is there."""
    return own.checkpoint if own.checkpoint == view.checkpoint() else None


def kept_envelopes(
    view: FolderView, own: Manifest, readers: Sequence[VersionVector]
) -> tuple[EnvelopeFile, ...]:
    """Return the envelope files of the manifest `own` that must not be deleted yet.

    `readers` are the version vectors of all devices that read. Covered envelopes stay
    for those that lack them, unless reading the checkpoint is cheaper.
    """
    there = [each for each in own.envelopes if view.is_here(each)]
    checkpoint = view.checkpoint(is_here=True)
    if checkpoint is None:
        return tuple(there)
    start = covered(checkpoint)
    spare = [each for each in there if each.last <= start.get(DeviceId(each.device), 0)]
    is_too_much = sum(each.size for each in spare) > checkpoint.size
    return tuple(
        each
        for each in there
        if each not in spare or not (is_too_much or _is_held_by_all(each, readers))
    )


def mergeable(
    files: Sequence[EnvelopeFile], device: DeviceId, after: int, new_bytes: int
) -> tuple[EnvelopeFile, ...]:
    """Return a device's newest envelope files, ending at sequence `after`, to merge
    with `new_bytes` of new envelopes.

    A file is joined with newer ones as soon as these are half as large. So their number
    grows only with the logarithm of their size, and each envelope is seldom rewritten.
    """
    found: list[EnvelopeFile] = []
    size, following = max(new_bytes, SMALL_BYTES), after + 1
    for each in sorted(files, key=lambda file: file.last, reverse=True):
        if each.device != device:
            continue
        is_small = each.size <= 2 * size and each.size + size <= FILE_BYTES
        if each.last + 1 != following or not is_small:
            break
        found.insert(0, each)
        size += each.size
        following = each.first
    return tuple(found)


def _is_held_by_all(file: EnvelopeFile, readers: Sequence[VersionVector]) -> bool:
    return all(each.get(DeviceId(file.device), 0) >= file.last for each in readers)
