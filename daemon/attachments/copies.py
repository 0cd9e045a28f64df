"""Remembers the files that each other device last announced, also while offline."""

import asyncio
from collections.abc import Collection
from typing import Final

from crdt.ids import DeviceId
from crdt.store.settings import HeldFiles
from transport.file_sync.fetching import MAX_HELD
from transport.file_sync.frames import FileHash, FilesDropped, FilesHeld
from transport.file_sync.piece_tree import HASH_BYTES


class Copies:
    """The files that each other device has."""

    def __init__(self) -> None:
        self._held: dict[DeviceId, set[FileHash]] = {}
        self._keepers: set[DeviceId] = set()
        """Devices that remove no file as long as the graph has it."""
        self._met: set[DeviceId] = set()
        """Devices that have connected since the daemon started."""
        self.unsaved: Final[set[DeviceId]] = set()
        self.has_news: Final = asyncio.Event()
        """Set whenever a device announces its files."""

    def load(self, stored: dict[DeviceId, HeldFiles]) -> None:
        """Load the stored file lists of other devices."""
        for device, known in stored.items():
            joined = known.joined
            self._held[device] = {
                FileHash(joined[at : at + HASH_BYTES])
                for at in range(0, len(joined), HASH_BYTES)
            }
            if known.keeps_all:
                self._keepers.add(device)

    def stored(self, device: DeviceId) -> HeldFiles:
        """Return a device's file list in its stored form."""
        joined = b"".join(sorted(self._held.get(device, ())))
        return HeldFiles(device in self._keepers, joined)

    def told_held(self, device: DeviceId, told: FilesHeld) -> None:
        """Record the files that a device announces it has."""
        held = self._held.setdefault(device, set())
        if told.is_first:
            held.clear()
            self._met.add(device)
        held.update(told.files[: MAX_HELD - len(held)])
        self._keepers.discard(device)
        if told.keeps_all:
            self._keepers.add(device)
        self._note_news(device)

    def told_dropped(self, device: DeviceId, told: FilesDropped) -> None:
        """Record the files that a device announces it does not have."""
        self._held.setdefault(device, set()).difference_update(told.files)
        self._note_news(device)

    def told_lacked(self, device: DeviceId, told: FilesDropped) -> None:
        """Record the files that a device lacks, and that it wants all files."""
        self._keepers.add(device)
        self.told_dropped(device, told)

    def _note_news(self, device: DeviceId) -> None:
        self.unsaved.add(device)
        self.has_news.set()

    def holders(
        self, file: FileHash, among: Collection[DeviceId]
    ) -> frozenset[DeviceId]:
        """Return the devices in `among` that have a file."""
        return frozenset(each for each in among if file in self._held.get(each, ()))

    def is_kept(self, file: FileHash, among: Collection[DeviceId]) -> bool:
        """Whether a device in `among` has a file and will not remove it.

        Announcements from before this start do not count. Otherwise two devices that
        both got a size limit could remove the last copies, each relying on the other.
        """
        return not self._keepers.isdisjoint(self.holders(file, self._met & {*among}))

    def lacks(self, file: FileHash, among: Collection[DeviceId]) -> bool:
        """Whether a device in `among` lacks a file that it wants.

        A device that has never announced its files may want it, too.
        """
        return any(
            file not in self._held.get(each, ())
            and (each in self._keepers or each not in self._held)
            for each in among
        )
