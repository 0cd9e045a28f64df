"""Decides which files of a transfer folder a device should read next.

1. Only files with new data are read: opening one may make the sync service download it.
2. A checkpoint is read only if the envelopes, including those in transit, fall short.
"""

from collections.abc import Collection, Iterable

from crdt.ids import DeviceId
from crdt.vectors import VersionVector, covers
from transport.folder_sync.manifest import (
    CheckpointFiles,
    EnvelopeFile,
    Manifest,
    StoredFile,
)
from transport.folder_sync.view import FolderView, covered, reached


def next_statements(
    manifests: Iterable[Manifest],
    found: Collection[tuple[bytes, int]],
    roster: bytes,
    tried: Collection[bytes],
) -> tuple[DeviceId, StoredFile] | None:
    """Return the writer and file of roster statements that may be new here, if any.

    `manifests` may include devices not yet in the roster. `found` has each present
    file's name and size, `roster` is our roster's fingerprint, and `tried` has names to
    skip.
    """
    for manifest in manifests:
        if manifest.roster != roster:
            for each in manifest.statements:
                if (each.name, each.size) in found and each.name not in tried:
                    return manifest.device, each
    return None


def next_envelopes(
    view: FolderView, held: VersionVector, tried: Collection[bytes]
) -> tuple[DeviceId, EnvelopeFile] | None:
    """Return the writer and file that advance the version vector `held` furthest, if
    any, skipping the file names in `tried`.
    """
    wanted = [
        (each.last - held.get(DeviceId(each.device), 0), each.name, writer, each)
        for writer, manifest in view.manifests.items()
        for each in manifest.envelopes
        if each.first <= held.get(DeviceId(each.device), 0) + 1 <= each.last
        and each.name not in tried
        and view.is_here(each)
    ]
    return max(wanted, key=lambda each: each[:2])[2:] if wanted else None


def needed_checkpoint(view: FolderView, held: VersionVector) -> CheckpointFiles | None:
    """Return a checkpoint with missing changes that the folder's envelopes lack."""
    found = view.checkpoint(is_here=True)
    if found is None or covers(reached(view.envelopes(), held), covered(found)):
        return None
    return found
