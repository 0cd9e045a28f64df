"""One device's current view of a transfer folder: a listing, and manifests.

1. The view derives only from the files present, so lost files or a rollback need no
   special handling.
2. A file that another device lists counts as in transit until it is overdue. Then its
   writer is notified, and writes it again.
3. A forked device's envelopes are ignored, as is a checkpoint that covers them: it has
   ids that were since replaced.
"""

from collections.abc import Collection, Iterable, Mapping

import msgspec

from crdt.ids import DeviceId
from crdt.vectors import EMPTY_VECTOR, VersionVector
from transport.folder_sync.manifest import (
    CheckpointFiles,
    EnvelopeFile,
    Manifest,
    StoredFile,
)


class FolderView(msgspec.Struct, frozen=True):
    """The files of one space in a folder."""

    manifests: Mapping[DeviceId, Manifest]
    """The newest one of each member, this device included."""
    found: frozenset[tuple[bytes, int]] = frozenset()
    """The name and size of each file in the folder."""
    lost: frozenset[bytes] = frozenset()
    """Names of this device's files that are missing, or that do not reach others."""
    late: frozenset[bytes] = frozenset()
    """Names of other devices' files that are long overdue."""

    def is_here(self, file: StoredFile | EnvelopeFile) -> bool:
        """Whether the transfer folder has the file in full size, and it is
        not `lost`.
        """
        return (file.name, file.size) in self.found and file.name not in self.lost

    def is_kept(self, file: StoredFile | EnvelopeFile) -> bool:
        """Whether the file is in the folder, or still expected to arrive."""
        return self.is_here(file) or file.name not in self.lost | self.late

    def envelopes(self) -> list[EnvelopeFile]:
        """Return all files with envelopes that are there or on their way."""
        return [
            each
            for manifest in self.manifests.values()
            for each in manifest.envelopes
            if self.is_kept(each)
        ]

    def checkpoint(self, *, is_here: bool = False) -> CheckpointFiles | None:
        """Return the checkpoint that covers most, None if there is none.

        With `is_here`, all of its files must have arrived.
        """
        is_usable = self.is_here if is_here else self.is_kept
        whole = [
            (sum(found.covered.values()), device, found)
            for device, manifest in self.manifests.items()
            if (found := manifest.checkpoint) is not None
            and all(map(is_usable, found.files))
        ]
        return max(whole, key=lambda each: each[:2])[2] if whole else None

    def without(self, epochs: Collection[bytes]) -> FolderView:
        """Return the view without the changes that manifests of these epochs list."""
        manifests = {
            device: msgspec.structs.replace(each, checkpoint=None, envelopes=())
            for device, each in self.manifests.items()
            if each.epoch in epochs
        }
        return msgspec.structs.replace(self, manifests={**self.manifests, **manifests})

    def missing(self) -> list[StoredFile | EnvelopeFile]:
        """Return the files that some manifest lists and that are not there."""
        listed = (each for found in self.manifests.values() for each in found.files)
        return [each for each in listed if not self.is_here(each)]


def view_of(
    manifests: Iterable[Manifest],
    found: frozenset[tuple[bytes, int]],
    me: DeviceId,
    members: Collection[DeviceId],
    late: Iterable[bytes],
    *,
    chainless: Collection[DeviceId] = (),
) -> FolderView:
    """Return the view of device `me`.

    `manifests` are all that are there, `found` has name and size of each file, and
    `late` the names of files that did not come for a long time. `chainless` are the
    devices with several histories.
    """
    newest: dict[DeviceId, Manifest] = {}
    for each in sorted(manifests, key=lambda manifest: manifest.number):
        if each.device in members:
            newest[each.device] = _counted(each, chainless)
    own = newest[me].files if me in newest else []
    missed = {name for each in newest.values() for name in each.missing}
    lost = frozenset(
        each.name
        for each in own
        if each.name in missed or (each.name, each.size) not in found
    )
    return FolderView(newest, found, lost, frozenset(late).difference(lost))


def _counted(manifest: Manifest, chainless: Collection[DeviceId]) -> Manifest:
    """Return a manifest without the files that involve `chainless` devices: removed
    ones whose envelopes no longer count.
    """
    if not chainless:
        return manifest
    checkpoint = manifest.checkpoint
    is_former = checkpoint is not None and any(
        each in checkpoint.covered for each in chainless
    )
    return msgspec.structs.replace(
        manifest,
        checkpoint=None if is_former else checkpoint,
        envelopes=tuple(
            each for each in manifest.envelopes if each.device not in chainless
        ),
    )


def reached(files: Iterable[EnvelopeFile], start: VersionVector) -> VersionVector:
    """Return the version vector that `files` reach from `start` without a gap."""
    found = dict(start)
    for each in sorted(files, key=lambda file: file.first):
        device = DeviceId(each.device)
        if each.first <= found.get(device, 0) + 1:
            found[device] = max(found.get(device, 0), each.last)
    return found


def available(view: FolderView) -> VersionVector:
    """Return the vector that an empty device can reach from the folder alone."""
    checkpoint = view.checkpoint()
    start = EMPTY_VECTOR if checkpoint is None else covered(checkpoint)
    return reached(view.envelopes(), start)


def covered(checkpoint: CheckpointFiles) -> VersionVector:
    """Return the version vector that a checkpoint covers."""
    return {DeviceId(each): count for each, count in checkpoint.covered.items()}
