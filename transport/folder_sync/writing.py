"""Decides what a device should write into a folder, and which of its files may go.

Rules of this file:

1. The folder alone brings everything to a device that has nothing: a checkpoint and all
   envelopes after it, or all envelopes. So a person can begin anew with the 24 words.
2. A device deletes only its own files, and envelopes only if a checkpoint covers them.
3. Several devices may do the same at once. That costs room for a while, nothing else.
4. Files that may hold erased content go as soon as a checkpoint replaces them.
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
"""So many envelopes may lie in the folder, whatever the size of the checkpoint."""
SMALL_BYTES: Final = 4 * 1024
"""A smaller file costs a disk and a carrier as much as one of this size."""
PATIENCE: Final = 4
"""So many times more may lie there before a device replaces another's checkpoint."""


class ErasedFiles(msgspec.Struct, frozen=True):
    """Says which files may hold erased content."""

    envelopes: VersionVector
    """The envelopes up to these may."""
    erasures: VersionVector
    """A checkpoint may, unless it covers these."""

    def has(self, file: EnvelopeFile) -> bool:
        """Whether a file with envelopes is one of them."""
        return file.first <= self.envelopes.get(DeviceId(file.device), 0)

    def to_replace(self, manifest: Manifest) -> VersionVector | None:
        """Return what a checkpoint must cover to replace those that a manifest lists.

        Returns None if it lists none.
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
    """Whether the best checkpoint has arrived whole, and covers these envelopes."""
    best = view.checkpoint()
    is_here = best is not None and all(map(view.is_here, best.files))
    return best is not None and is_here and covers(covered(best), vector)


def lacking(view: FolderView, held: VersionVector) -> Mapping[DeviceId, int]:
    """Return after which number the folder lacks envelopes, for each such device."""
    there = available(view)
    return {
        device: there.get(device, 0)
        for device, count in held.items()
        if count > there.get(device, 0)
    }


def is_checkpoint_due(view: FolderView, me: DeviceId) -> bool:
    """Whether the envelopes take so much room that a new checkpoint is better."""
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
    """Return which of its files with envelopes a device keeps.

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
    """Return the last files of a device that should be written anew with what follows.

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
