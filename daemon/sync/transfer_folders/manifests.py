"""Reads the manifests in a folder, each once, and keeps those that are there.

Rule: a device that is not in the roster yet may have a manifest, because its statements
can add it. A former device knows the keys of the folder and can make up many such
devices, so only a few of them are read.
"""

import logging
from collections.abc import Collection
from typing import Final

from crdt.errors import PeerError
from crdt.ids import DeviceId, SpaceId
from daemon.sync.store_and_forward.sealed_folder import SealedFolder
from transport.folder_sync.manifest import Manifest, NewerManifestError, read_manifest
from transport.folder_sync.sealed_file import FileKind

logger = logging.getLogger(__name__)

MAX_STRANGERS: Final = 8
MAX_READ: Final = 64
"""Maximum number of new manifests read per scan."""


class FolderManifests:
    """The manifests of one space that are in a folder."""

    def __init__(self, folder: SealedFolder, space: SpaceId, device: DeviceId) -> None:
        """`device` is this device."""
        self._folder = folder
        self._space = space
        self._device = device
        self._read: dict[bytes, Manifest] = {}
        """Manifests by file name, including the manifests of other spaces."""
        self._own_number: int | None = None
        self.newer: dict[DeviceId, int] = {}
        """The members whose protocol is too new to read, with their numbers."""
        self.is_copied = False
        """Whether another device writes in the name of this one."""

    @property
    def all(self) -> list[Manifest]:
        """The manifests of this space, also older ones and those of strangers."""
        return [each for each in self._read.values() if each.space == self._space]

    def names(self, manifest: Manifest) -> set[bytes]:
        """Return the names of the files that hold this manifest."""
        wanted = manifest.public_key, manifest.number
        return {
            name
            for name, each in self._read.items()
            if (each.public_key, each.number) == wanted
        }

    def add(self, name: bytes, manifest: Manifest) -> None:
        """Note a manifest that this device has written."""
        self._read[name] = manifest
        self._own_number = manifest.number

    async def look(self, members: Collection[DeviceId], wall_ms: int) -> None:
        """Read new manifests, and forget those that are gone; `wall_ms` is the time."""
        there = self._folder.manifests
        self._read = {name: self._read[name] for name in self._read.keys() & there}
        self.newer = {}
        for name in sorted(there - self._read.keys())[:MAX_READ]:
            try:
                records = await self._folder.open(name, FileKind.MANIFEST)
                self._keep(name, read_manifest(records), members)
            except NewerManifestError as error:
                writer = error.writer
                if writer.space == self._space and writer.device in members:
                    self.newer[writer.device] = writer.protocol
            except PeerError:
                logger.debug("a manifest is still incomplete")
        own = [each.number for each in self.all if each.device == self._device]
        if self._own_number is None:
            # An earlier manifest of this device may still be syncing back to the
            # folder.
            self._own_number = max((wall_ms, *own))
        # Only a copy with this device's keys can have written a later manifest.
        self.is_copied |= max(own, default=0) > self._own_number

    def _keep(
        self, name: bytes, manifest: Manifest, members: Collection[DeviceId]
    ) -> None:
        strangers = {each.device for each in self._read.values()}.difference(members)
        if manifest.device in members or len(strangers) < MAX_STRANGERS:
            self._read[name] = manifest
