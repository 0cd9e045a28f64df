"""Remembers the files that each other device last announced, also while offline."""

import asyncio
from collections.abc import Callable, Collection
from collections.abc import Set as AbstractSet
from typing import Final

from crdt.ids import DeviceId
from crdt.store.settings import HeldFiles
from transport.file_sync.fetching import MAX_HELD
from transport.file_sync.frames import FileHash, FilesDropped, FilesHeld
from transport.file_sync.piece_tree import HASH_BYTES


class Copies:
    """The files that each other device has."""

    def __init__(self, changed: Callable[[], None] = lambda: None) -> None:
        """`changed` is called after each announcement."""
        self._changed = changed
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

    def confirmed(
        self,
        device: DeviceId,
        held: Collection[FileHash],
        lacked: Collection[FileHash],
        *,
        keeps_all: bool,
    ) -> None:
        """Record the files that a device has confirmed at a relay or in a folder.

        A confirmation may be older than a connection since the start. It is ignored if
        it contradicts the setting announced there, on which `is_kept` relies.
        """
        if device not in self._met:
            (self._keepers.add if keeps_all else self._keepers.discard)(device)
        elif keeps_all != (device in self._keepers):
            return
        known = self._held.setdefault(device, set())
        known.update(held)
        if device not in self._met or not keeps_all:
            known.difference_update(lacked)
        self._note_news(device)

    def _note_news(self, device: DeviceId) -> None:
        self.unsaved.add(device)
        self.has_news.set()
        self._changed()

    def held_by(self, device: DeviceId) -> AbstractSet[FileHash]:
        return self._held.get(device, frozenset())

    def wants_all(self, device: DeviceId) -> bool:
        """Whether a device keeps all files, or has never announced its files."""
        return device in self._keepers or device not in self._held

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
        """Whether a device in `among` lacks a file that it wants."""
        return any(file not in self.held_by(e) and self.wants_all(e) for e in among)
